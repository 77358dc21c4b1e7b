# Runs a simulated cluster for an example. It is built against an installation.
cmake_minimum_required(VERSION 4.4)
project(simulated_cluster LANGUAGES CXX)

find_package(patroni 0.1 REQUIRED)
add_executable(simulated_cluster main.cpp)
target_link_libraries(simulated_cluster PRIVATE patroni::simulator)
