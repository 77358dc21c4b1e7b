# The router is a library, for the tests.
file(GLOB sources CONFIGURE_DEPENDS "*.cpp")
list(FILTER sources EXCLUDE REGEX "/(patroni_router|control)\\.cpp$")
add_library(patroni_route STATIC ${sources})
target_link_libraries(patroni_route PUBLIC patroni_daemon_support PRIVATE patroni_compiler patroni_boost)

add_executable(patroni-router patroni_router.cpp control.cpp)
target_link_libraries(patroni-router PRIVATE patroni_route patroni_compiler)
patroni_program(patroni-router)
set_target_properties(patroni-router PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}/bin")
