set(patroni_private_headers
    "${PROJECT_SOURCE_DIR}/src/client" "${PROJECT_SOURCE_DIR}/src/diagnostics" "${PROJECT_SOURCE_DIR}/src/maintenance")

# patroni_layer(NAME LIBRARY...): builds one directory of src/ as an object library. scripts/check-layers checks the
# allowed includes.
function(patroni_layer folder)
    cmake_path(GET folder FILENAME name)
    file(GLOB_RECURSE sources CONFIGURE_DEPENDS "${CMAKE_CURRENT_SOURCE_DIR}/${folder}/*.cpp")
    add_library(patroni_${name} OBJECT ${sources})
    target_include_directories(patroni_${name} PRIVATE
        "${PROJECT_SOURCE_DIR}/include" ${patroni_private_headers})
    target_link_libraries(patroni_${name} PRIVATE patroni_compiler ${ARGN})
    foreach(library IN LISTS patroni_libraries)
        target_sources(${library} PRIVATE $<TARGET_OBJECTS:patroni_${name}>)
    endforeach()
endfunction()
