# Formats of Python and its packages, for both drop-ins.
file(GLOB_RECURSE sources CONFIGURE_DEPENDS "*.cpp")
add_library(patroni_python STATIC ${sources})
target_include_directories(patroni_python PUBLIC
    "${PROJECT_SOURCE_DIR}/apps/compat" ${patroni_private_headers})
target_link_libraries(patroni_python
    PUBLIC patroni_whole PRIVATE patroni_compiler)
