add_compile_options(${patroni_fuzzed_flags})
add_library(patroni)
add_library(patroni::patroni ALIAS patroni)
set_target_properties(patroni PROPERTIES ${patroni_library_version})
target_compile_features(patroni PUBLIC cxx_std_20)
target_link_options(patroni PRIVATE
    "LINKER:--version-script=${PROJECT_SOURCE_DIR}/cmake/public_api.map")

# A shared library shows its users only what include/patroni declares. The programs, the simulator and the
# tests reach further, so they link this: the same objects as a static library.
if(BUILD_SHARED_LIBS)
    add_library(patroni_whole STATIC)
    set(patroni_libraries patroni patroni_whole)
else()
    add_library(patroni_whole ALIAS patroni)
    set(patroni_libraries patroni)
endif()
foreach(library IN LISTS patroni_libraries)
    set_target_properties(${library} PROPERTIES LINKER_LANGUAGE CXX)
    target_compile_options(${library} INTERFACE ${patroni_public_flags})
    target_link_options(${library} INTERFACE ${patroni_public_flags})
    target_include_directories(${library} PUBLIC
        $<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}/include>
        $<INSTALL_INTERFACE:${CMAKE_INSTALL_INCLUDEDIR}>)
    target_link_libraries(${library} PRIVATE
        $<BUILD_INTERFACE:patroni_compiler> OpenSSL::SSL OpenSSL::Crypto patroni::cares patroni::yaml Threads::Threads ${CMAKE_DL_LIBS})
endforeach()

patroni_layer(client/base)
target_sources(patroni_base PRIVATE "${PROJECT_BINARY_DIR}/build_version.cpp")
set_source_files_properties("${PROJECT_BINARY_DIR}/build_version.cpp" PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON SKIP_PRECOMPILE_HEADERS ON)
add_dependencies(patroni_base patroni_version)
# <linux/tcp.h> conflicts with the header of the C library.
set_source_files_properties(client/base/system.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON SKIP_PRECOMPILE_HEADERS ON
    COMPILE_DEFINITIONS $<$<BOOL:${PATRONI_POSIX_ONLY}>:PATRONI_POSIX_ONLY>)
patroni_layer(client/cluster_settings)
patroni_layer(client/codec patroni_boost patroni::yaml)
patroni_layer(client/http_protocol patroni_boost)
patroni_layer(client/topology)
patroni_layer(client/roster)
patroni_layer(client/transport patroni_boost OpenSSL::SSL OpenSSL::Crypto patroni::cares)
# Renames functions before it includes their headers.
set_source_files_properties(client/transport/asio_impl.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON SKIP_PRECOMPILE_HEADERS ON)
patroni_layer(client/rest)
patroni_layer(client/dcs patroni_boost)
patroni_layer(client/discovery)
patroni_layer(client/client_config)
patroni_layer(client/postgres)
patroni_layer(client/sql_check)
patroni_layer(client/advice)
patroni_layer(maintenance/change_rules)
patroni_layer(client/status patroni_boost)
patroni_layer(client/entry_points patroni_boost)
patroni_layer(client/monitor patroni_boost)
patroni_layer(client/pool patroni_boost)
patroni_layer(diagnostics/dcs_checks patroni_boost)
patroni_layer(diagnostics/setting_checks)
patroni_layer(diagnostics/server_files)
patroni_layer(diagnostics/doctor)
patroni_layer(diagnostics/postmortem)
patroni_layer(maintenance/change_steps patroni_boost)

# include/patroni/asio.hpp: for programs whose own loop is Boost.Asio's. Only this needs Boost.
add_library(patroni_asio INTERFACE)
add_library(patroni::asio ALIAS patroni_asio)
set_target_properties(patroni_asio PROPERTIES EXPORT_NAME asio)
# An installation looks for Boost only if a program asks for the component `asio`.
target_link_libraries(patroni_asio INTERFACE patroni Threads::Threads
    $<BUILD_INTERFACE:Boost::headers> $<INSTALL_INTERFACE:$<TARGET_NAME_IF_EXISTS:Boost::headers>>)
