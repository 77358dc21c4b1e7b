add_compile_options(${patroni_fuzzed_flags})

patroni_library(patroni)
add_library(patroni::patroni ALIAS patroni)
set_target_properties(patroni PROPERTIES ${patroni_library_version})
target_link_options(patroni PRIVATE "LINKER:--version-script=${PROJECT_SOURCE_DIR}/cmake/public_api.map")

# A shared library shows its users only what include/patroni declares. The programs, the simulator and the
# tests reach further, so they link this: the same objects as a static library.
if(BUILD_SHARED_LIBS)
    patroni_library(patroni_whole STATIC)
else()
    add_library(patroni_whole ALIAS patroni)
endif()

# Each row is one run of the compiler. Folders with the same headers share a row, so that these are compiled once.
patroni_part(client)
patroni_folders(client base cluster_settings)
patroni_folders(client codec http_protocol)
patroni_folders(client transport)
patroni_folders(client dcs)
patroni_folders(client observe report routing roster advice postgres sql_check)
patroni_folders(client rest discovery client_config)
patroni_folders(client requests listing status entry_points)
patroni_folders(client monitor pool)

patroni_part(diagnostics client)
patroni_folders(diagnostics dcs_checks setting_checks server_files)
patroni_folders(diagnostics doctor)
patroni_folders(diagnostics postmortem)

patroni_part(maintenance diagnostics client)
patroni_folders(maintenance change_rules change_steps)

target_sources(patroni_base PRIVATE "${PROJECT_BINARY_DIR}/build_version.cpp")
add_dependencies(patroni_base patroni_version)
set_source_files_properties(
    "${PROJECT_BINARY_DIR}/build_version.cpp" # It changes with each commit.
    client/base/system.cpp # <linux/tcp.h> conflicts with the header of the C library.
    client/transport/asio_impl.cpp # It renames functions before it includes their headers.
    PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON SKIP_PRECOMPILE_HEADERS ON)

# include/patroni/asio.hpp: for programs whose own loop is Boost.Asio's. Only this needs Boost.
add_library(patroni_asio INTERFACE)
add_library(patroni::asio ALIAS patroni_asio)
set_target_properties(patroni_asio PROPERTIES EXPORT_NAME asio)
# An installation looks for Boost only if a program asks for the component `asio`.
target_link_libraries(patroni_asio INTERFACE patroni Threads::Threads
    $<BUILD_INTERFACE:patroni_boost_headers> $<INSTALL_INTERFACE:$<TARGET_NAME_IF_EXISTS:Boost::headers>>)
