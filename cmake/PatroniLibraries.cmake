# For the programs, the simulator and the tests. Each library sees only its own headers and those below it.
set(patroni_private_headers
    "${PROJECT_SOURCE_DIR}/src/client" "${PROJECT_SOURCE_DIR}/src/diagnostics" "${PROJECT_SOURCE_DIR}/src/maintenance")

# patroni_library(TARGET [STATIC]): adds a library with the public headers, and without sources.
function(patroni_library target)
    add_library(${target} ${ARGN})
    set_target_properties(${target} PROPERTIES LINKER_LANGUAGE CXX)
    target_compile_features(${target} PUBLIC cxx_std_20)
    target_compile_options(${target} INTERFACE ${patroni_public_flags})
    target_link_options(${target} INTERFACE ${patroni_public_flags})
    target_include_directories(${target} PUBLIC
        $<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}/include>
        $<INSTALL_INTERFACE:${CMAKE_INSTALL_INCLUDEDIR}>)
    target_link_libraries(${target} PRIVATE
        $<BUILD_INTERFACE:patroni_compiler> OpenSSL::SSL OpenSSL::Crypto patroni::cares patroni::yaml Threads::Threads ${CMAKE_DL_LIBS})
endfunction()

# patroni_part(NAME [USED_PART...]): builds src/NAME as patroni::NAME, and adds its objects to the whole library.
# scripts/check-layers checks the includes between its folders.
function(patroni_part name)
    set(libraries patroni)
    if(BUILD_SHARED_LIBS)
        # The parts use each other's private functions, so there is only one shared library.
        add_library(patroni::${name} ALIAS patroni)
        list(APPEND libraries patroni_whole)
    else()
        patroni_library(patroni_${name} STATIC EXCLUDE_FROM_ALL)
        add_library(patroni::${name} ALIAS patroni_${name})
        list(APPEND libraries patroni_${name})
        foreach(used IN LISTS ARGN)
            target_link_libraries(patroni_${name} PUBLIC patroni::${used})
        endforeach()
    endif()

    file(GLOB folders CONFIGURE_DEPENDS "${name}/*")
    foreach(folder IN LISTS folders)
        file(GLOB_RECURSE sources CONFIGURE_DEPENDS "${folder}/*.cpp")
        if(NOT sources)
            continue()
        endif()
        cmake_path(GET folder FILENAME layer)
        add_library(patroni_${layer} OBJECT ${sources})
        target_include_directories(patroni_${layer} PRIVATE "${PROJECT_SOURCE_DIR}/include" ${name} ${ARGN})
        target_link_libraries(patroni_${layer} PRIVATE patroni_compiler patroni_boost OpenSSL::SSL patroni::cares patroni::yaml)
        foreach(library IN LISTS libraries)
            target_sources(${library} PRIVATE $<TARGET_OBJECTS:patroni_${layer}>)
        endforeach()
    endforeach()
endfunction()
