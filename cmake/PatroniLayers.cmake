# patroni_layer(NAME LIBRARY...): builds one directory of src/ as an object library. scripts/check-layers checks the
# allowed includes.
function(patroni_layer name)
    file(GLOB_RECURSE sources CONFIGURE_DEPENDS "${CMAKE_CURRENT_SOURCE_DIR}/${name}/*.cpp")
    add_library(patroni_${name} OBJECT ${sources})
    target_include_directories(patroni_${name} PRIVATE
        "${PROJECT_SOURCE_DIR}/include" "${PROJECT_SOURCE_DIR}/src")
    target_link_libraries(patroni_${name} PRIVATE patroni_compiler ${ARGN})
    foreach(library IN LISTS patroni_libraries)
        target_sources(${library} PRIVATE $<TARGET_OBJECTS:patroni_${name}>)
    endforeach()
endfunction()
