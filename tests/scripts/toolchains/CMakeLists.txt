# The README's first program, as a user builds it.
cmake_minimum_required(VERSION 3.22)
project(first_program LANGUAGES CXX)

add_subdirectory(../../.. libpatroni)
add_executable(program ../../../examples/01_status.cpp)
target_link_libraries(program PRIVATE patroni::client)

# The unit tests of the code that depends most on the version of Boost.
if(PATRONI_BUILD_SIMULATOR)
    add_subdirectory(/usr/src/googletest googletest EXCLUDE_FROM_ALL)
    find_package(OpenSSL REQUIRED)
    add_executable(boost_tests ../../unit/codec/json_test.cpp)
    set_target_properties(boost_tests PROPERTIES UNITY_BUILD ON UNITY_BUILD_MODE GROUP)
    foreach(folder IN ITEMS support unit/http_protocol unit/transport)
        file(GLOB sources ../../${folder}/*.cpp)
        cmake_path(GET folder FILENAME group)
        set_source_files_properties(${sources} PROPERTIES UNITY_GROUP ${group})
        target_sources(boost_tests PRIVATE ${sources})
    endforeach()
    target_include_directories(boost_tests PRIVATE ../.. ../../.. ../../../src/client)
    target_compile_definitions(boost_tests PRIVATE PATRONI_TEST_DATA="${CMAKE_CURRENT_SOURCE_DIR}/../../data")
    target_link_libraries(boost_tests PRIVATE patroni::simulator patroni_boost OpenSSL::SSL gmock_main)
    target_link_options(boost_tests PRIVATE "LINKER:--wrap=_ZNSt6chrono3_V212steady_clock3nowEv") # for support/idle_clock.cpp
endif()
