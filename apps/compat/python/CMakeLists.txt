# Formats of Python and its packages, for both drop-ins.
patroni_find_library(utf8proc utf8proc.h utf8proc)
if(NOT TARGET patroni::utf8proc)
    message(FATAL_ERROR "patctl needs utf8proc: apt-get install libutf8proc-dev")
endif()
file(GLOB_RECURSE sources CONFIGURE_DEPENDS "*.cpp")
add_library(patroni_python STATIC ${sources})
target_include_directories(patroni_python PUBLIC
    "${PROJECT_SOURCE_DIR}/apps/compat" ${patroni_private_headers})
target_link_libraries(patroni_python
    PUBLIC patroni_whole PRIVATE patroni_compiler patroni::utf8proc)
