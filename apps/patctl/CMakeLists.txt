# A library, so that the demo and the tests run the same commands.
file(GLOB_RECURSE sources CONFIGURE_DEPENDS "*.cpp")
add_library(patctl_commands STATIC ${sources})
target_include_directories(patctl_commands PUBLIC
    "${PROJECT_SOURCE_DIR}/apps" ${patroni_private_headers})
target_link_libraries(patctl_commands
    PUBLIC patroni_whole patroni_boost PRIVATE patroni_compiler)
