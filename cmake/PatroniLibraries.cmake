# For the programs, the simulator and the tests. Each library sees only its own headers and those below it.
set(patroni_private_headers
    "${PROJECT_SOURCE_DIR}/src/client" "${PROJECT_SOURCE_DIR}/src/diagnostics" "${PROJECT_SOURCE_DIR}/src/maintenance")

# patroni_library(TARGET [STATIC]): adds a library with the public headers, and without sources.
function(patroni_library target)
    add_library(${target} ${ARGN})
    set_target_properties(${target} PROPERTIES LINKER_LANGUAGE CXX)
    target_compile_features(${target} PUBLIC cxx_std_23)
    target_include_directories(${target} PUBLIC
        $<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}/include>
        $<INSTALL_INTERFACE:${CMAKE_INSTALL_INCLUDEDIR}>)
    target_link_libraries(${target} PRIVATE
        $<BUILD_INTERFACE:patroni_compiler> OpenSSL::SSL OpenSSL::Crypto patroni::cares patroni::yaml patroni::zlib Threads::Threads ${CMAKE_DL_LIBS})
endfunction()

# patroni_part(NAME [USED_PART...]): adds the target patroni::NAME for src/NAME.
function(patroni_part name)
    set(patroni_${name}_headers ${name} ${ARGN} PARENT_SCOPE)
    if(BUILD_SHARED_LIBS)
        # The parts use each other's private functions, so there is only one shared library.
        add_library(patroni::${name} ALIAS patroni)
        return()
    endif()
    patroni_library(patroni_${name} STATIC EXCLUDE_FROM_ALL)
    add_library(patroni::${name} ALIAS patroni_${name})
    foreach(used IN LISTS ARGN)
        target_link_libraries(patroni_${name} PUBLIC patroni::${used})
    endforeach()
endfunction()

# patroni_folders(PART FOLDER...): compiles these folders of src/PART together, for that part and for the whole library.
# The target of the objects is named after the first folder.
function(patroni_folders part first)
    set(objects patroni_${first})
    add_library(${objects} OBJECT)
    foreach(folder IN ITEMS ${first} ${ARGN})
        file(GLOB_RECURSE sources CONFIGURE_DEPENDS "${part}/${folder}/*.cpp")
        target_sources(${objects} PRIVATE ${sources})
    endforeach()
    target_include_directories(${objects} PRIVATE "${PROJECT_SOURCE_DIR}/include" ${patroni_${part}_headers})
    target_link_libraries(${objects} PRIVATE patroni_compiler patroni_boost OpenSSL::SSL patroni::cares patroni::yaml patroni::zlib)

    target_sources(patroni PRIVATE $<TARGET_OBJECTS:${objects}>)
    if(BUILD_SHARED_LIBS)
        target_sources(patroni_whole PRIVATE $<TARGET_OBJECTS:${objects}>)
    else()
        target_sources(patroni_${part} PRIVATE $<TARGET_OBJECTS:${objects}>)
    endif()
endfunction()
