# The README's first program, as a user builds it.
cmake_minimum_required(VERSION 4.4)
project(first_program LANGUAGES CXX)

add_subdirectory(../../.. libpatroni)
add_executable(program ../../../examples/01_status.cpp)
target_link_libraries(program PRIVATE patroni::client)
