# Builds the examples with an installed libpatroni:
#     cmake -S examples -B build/examples -DCMAKE_PREFIX_PATH=DIR && cmake --build build/examples
cmake_minimum_required(VERSION 4.4)
project(patroni_examples LANGUAGES CXX)

find_package(patroni REQUIRED OPTIONAL_COMPONENTS asio)

foreach(example 01_status 02_callback 03_discover_registrator)
    add_executable(${example} ${example}.cpp)
    target_link_libraries(${example} PRIVATE patroni::client)
endforeach()

foreach(example 06_switchover 11_maintenance 15_broker)
    add_executable(${example} ${example}.cpp)
    target_link_libraries(${example} PRIVATE patroni::maintenance)
endforeach()

if(CMAKE_SYSTEM_NAME STREQUAL "Linux")
    add_executable(12_epoll 12_epoll.cpp)
    target_link_libraries(12_epoll PRIVATE patroni::client)
endif()

# The simulator is an optional part of the installation.
if(TARGET patroni::simulator)
    foreach(example 04_test_with_simulator 05_test_with_faults)
        add_executable(${example} ${example}.cpp)
        target_link_libraries(${example} PRIVATE patroni::simulator)
    endforeach()
endif()

# For programs that use Boost.Asio: needs the headers of Boost 1.81 or newer.
if(patroni_asio_FOUND)
    add_executable(07_asio 07_asio.cpp)
    target_link_libraries(07_asio PRIVATE patroni::asio)
endif()

# For programs that connect to PostgreSQL, with its client library libpq or with libpqxx (C++).
find_package(PkgConfig)
if(PkgConfig_FOUND)
    pkg_check_modules(libpq IMPORTED_TARGET libpq)
    pkg_check_modules(libpqxx IMPORTED_TARGET libpqxx)
endif()
if(libpq_FOUND)
    foreach(example 08_always_write 10_near_replica 13_failover)
        add_executable(${example} ${example}.cpp)
        target_link_libraries(${example} PRIVATE patroni::client PkgConfig::libpq)
    endforeach()
endif()
if(libpq_FOUND AND patroni_asio_FOUND)
    add_executable(14_http_server 14_http_server.cpp)
    target_link_libraries(14_http_server PRIVATE patroni::asio PkgConfig::libpq)
endif()
if(libpq_FOUND AND libpqxx_FOUND)
    add_executable(09_pool 09_pool.cpp)
    target_link_libraries(09_pool PRIVATE patroni::client PkgConfig::libpqxx PkgConfig::libpq)
endif()
