add_compile_options(${patroni_fuzzed_flags})

# What patroni-router, `patctl serve` and `patctl follow` have in common: listeners, pages over HTTP, runs of patctl, systemd.
file(GLOB daemon_sources CONFIGURE_DEPENDS "daemon_support/*.cpp")
add_library(patroni_daemon_support STATIC ${daemon_sources})
target_include_directories(patroni_daemon_support PUBLIC "${CMAKE_CURRENT_SOURCE_DIR}" ${patroni_private_headers})
target_link_libraries(patroni_daemon_support PUBLIC patroni_whole patroni_boost OpenSSL::SSL PRIVATE patroni_compiler)
target_compile_options(patroni_daemon_support PRIVATE -Wno-deprecated-declarations) # Beast 1.81 uses std::aligned_storage.

add_subdirectory(patctl)
add_subdirectory(compat)
add_subdirectory(console)
add_subdirectory(follow)
add_subdirectory(patroni-router)
if(PATRONI_BUILD_SIMULATOR)
    add_subdirectory(patctl-demo)
endif()

# patctl has the commands of all but the router. By other names it is a drop-in for Patroni's own command line, and for a
# plugin of Nagios.
add_executable(patctl main.cpp)
target_link_libraries(patctl PRIVATE check_patroni_commands patctl_console patctl_follow patroni_compiler)
patroni_program(patctl)
set_target_properties(patctl PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}/bin")
add_custom_command(TARGET patctl POST_BUILD
    COMMAND ${CMAKE_COMMAND} -E create_symlink patctl patronictl
    COMMAND ${CMAKE_COMMAND} -E create_symlink patctl check_patroni
    COMMAND ${CMAKE_COMMAND} -E create_symlink patctl kubectl-patroni
    COMMAND ${CMAKE_COMMAND} -E create_symlink patctl kubectl_complete-patroni
    WORKING_DIRECTORY "${PROJECT_BINARY_DIR}/bin" VERBATIM)
