# `patctl serve`: a web page, metrics and an API for every cluster of one or several stores.
patroni_find_library(sqlite sqlite3.h sqlite3)
if(NOT TARGET patroni::sqlite)
    message(FATAL_ERROR "patctl serve needs SQLite: apt-get install libsqlite3-dev")
endif()
file(GLOB_RECURSE sources CONFIGURE_DEPENDS "*.cpp")
file(GLOB assets CONFIGURE_DEPENDS "assets/*")
set(embedded "${CMAKE_CURRENT_BINARY_DIR}/assets.cpp")
add_custom_command(OUTPUT "${embedded}"
    COMMAND ${CMAKE_COMMAND} "-DOUTPUT=${embedded}" -DNAMESPACE=console "-DFILES=${assets}"
        -P "${PROJECT_SOURCE_DIR}/cmake/embed.cmake"
    DEPENDS ${assets} "${PROJECT_SOURCE_DIR}/cmake/embed.cmake" VERBATIM)
add_custom_target(console_assets DEPENDS "${embedded}") # without it, the file would need the libraries of patctl_console
add_library(patctl_console STATIC ${sources} "${embedded}")
add_dependencies(patctl_console console_assets)
target_link_libraries(patctl_console
    PUBLIC patctl_commands patroni_daemon_support patroni_boost
    PRIVATE patroni_compiler patroni::zlib patroni::sqlite Threads::Threads ${CMAKE_DL_LIBS})
