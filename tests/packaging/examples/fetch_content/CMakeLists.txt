# A program that builds libpatroni from source. tests/packaging/examples/run names this checkout, so nothing is downloaded.
cmake_minimum_required(VERSION 4.4)
project(fetch_content_consumer LANGUAGES CXX)

set(URL https://patroni.invalid/libpatroni.git CACHE STRING "Of the git repository")
include(FetchContent)
FetchContent_Declare(patroni GIT_REPOSITORY "${URL}" GIT_TAG main)
FetchContent_MakeAvailable(patroni)

foreach(target patctl patctl-demo patroni_simulator test_base)
    if(TARGET ${target})
        message(SEND_ERROR "${target} is built although libpatroni is not the top level")
    endif()
endforeach()

add_executable(consumer "${patroni_SOURCE_DIR}/examples/01_status.cpp")
target_link_libraries(consumer PRIVATE patroni::patroni)
add_executable(asio_consumer "${patroni_SOURCE_DIR}/examples/07_asio.cpp")
target_link_libraries(asio_consumer PRIVATE patroni::asio)
