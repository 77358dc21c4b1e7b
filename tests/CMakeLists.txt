if(PATRONI_GOOGLETEST_SOURCES) # The libraries of the system are for libstdc++.
    set(INSTALL_GTEST OFF)
    add_subdirectory("${PATRONI_GOOGLETEST_SOURCES}" googletest EXCLUDE_FROM_ALL SYSTEM) # needs CMake 3.25
else()
    find_package(GTest REQUIRED)
endif()
if(NOT TARGET patctl_console OR NOT TARGET patroni_simulator)
    message(FATAL_ERROR "PATRONI_BUILD_TESTS needs PATRONI_BUILD_APPS and PATRONI_BUILD_SIMULATOR")
endif()

# What tests of several layers share: recordings, helpers.
file(GLOB support_sources CONFIGURE_DEPENDS "${CMAKE_CURRENT_SOURCE_DIR}/support/*.cpp")
add_library(patroni_test_support STATIC ${support_sources})
target_include_directories(patroni_test_support PRIVATE
    ${patroni_private_headers} "${CMAKE_CURRENT_SOURCE_DIR}")
target_compile_definitions(patroni_test_support PRIVATE
    PATRONI_TEST_DATA="${CMAKE_CURRENT_SOURCE_DIR}/data")
target_link_libraries(patroni_test_support PUBLIC patroni_whole PRIVATE patroni_compiler patroni_boost)
add_subdirectory(virtual_clock)

# A program of tests, one library of objects for each folder below unit/ that is named. ctest runs it in PROCESSES
# processes, which share the tests among them.
function(patroni_tests program label processes)
    add_executable(${program})
    target_link_libraries(${program} PRIVATE GTest::gtest_main)
    foreach(folder IN LISTS ARGN)
        file(GLOB_RECURSE sources CONFIGURE_DEPENDS "unit/${folder}/*.cpp")
        add_library(tests_${folder} OBJECT ${sources})
        # To optimise tests costs more time than they run.
        target_compile_options(tests_${folder} PRIVATE -O0)
        target_include_directories(tests_${folder} PRIVATE
            ${patroni_private_headers} "${PROJECT_SOURCE_DIR}" "${CMAKE_CURRENT_SOURCE_DIR}")
        target_compile_definitions(tests_${folder} PRIVATE
            PATRONI_TEST_DATA="${CMAKE_CURRENT_SOURCE_DIR}/data"
            PATRONI_CONFORMANCE_FILES="${PROJECT_SOURCE_DIR}/conformance")
        target_link_libraries(tests_${folder} PUBLIC
            check_patroni_commands patctl_console patctl_follow patronictl_commands patroni_route patroni::simulator patroni_test_support
            patroni_compiler patroni_boost OpenSSL::SSL OpenSSL::Crypto GTest::gmock)
        target_link_libraries(${program} PRIVATE tests_${folder})
    endforeach()
    math(EXPR last "${processes} - 1")
    foreach(index RANGE ${last})
        add_test(NAME ${program}_${index} COMMAND ${program})
        set_tests_properties(${program}_${index} PROPERTIES LABELS ${label}
            ENVIRONMENT "GTEST_TOTAL_SHARDS=${processes};GTEST_SHARD_INDEX=${index}")
    endforeach()
endfunction()

# unit/ mirrors src/ and apps/.
file(GLOB folders CONFIGURE_DEPENDS RELATIVE "${CMAKE_CURRENT_SOURCE_DIR}/unit" "unit/*")
list(REMOVE_ITEM folders faults descriptors allocation)
patroni_tests(test_unit unit 32 ${folders})
# Every fault of a server, and of doctor's reads.
patroni_tests(test_faults unit-sweep 4 faults)
target_sources(tests_faults PRIVATE unit/dcs/zookeeper_server.cpp)
foreach(program IN ITEMS test_unit test_faults)
    target_link_libraries(${program} PRIVATE virtual_clock date_of_each_test)
endforeach()
# Every missing descriptor. These tests cannot run with the sanitizers, so they have a small program of their own.
patroni_tests(test_descriptors unit 1 descriptors)
target_sources(tests_descriptors PRIVATE unit/faults/fault_cell.cpp unit/faults/fault_lab.cpp)
# With an operator new of its own. The thread sanitizer of clang defines one too.
if(NOT PATRONI_SANITIZE STREQUAL "thread")
    patroni_tests(test_allocation unit-sweep 1 allocation)
    # GCC takes the replaced operators for calls that do not match.
    target_compile_options(tests_allocation PRIVATE $<$<CXX_COMPILER_ID:GNU>:-Wno-mismatched-new-delete>)
endif()

# Many clients in virtual time: tests/simulation/README.md. These tests check the simulation itself.
file(GLOB simulation_sources CONFIGURE_DEPENDS "simulation/*.cpp")
add_executable(simulation ${simulation_sources})
target_include_directories(simulation PRIVATE ${patroni_private_headers} "${PROJECT_SOURCE_DIR}" "${CMAKE_CURRENT_SOURCE_DIR}")
target_link_libraries(simulation PRIVATE patroni::simulator patroni_test_support patroni_compiler patroni_boost)
set_target_properties(simulation PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}/bin")
# simulation/blocking_calls.cpp replaces these functions. Some have another name with libc++.
foreach(function IN ITEMS pthread_cond_clockwait
        _ZNSt6chrono3_V212steady_clock3nowEv _ZNSt3__16chrono12steady_clock3nowEv
        _ZNSt18condition_variable4waitERSt11unique_lockISt5mutexE _ZNSt3__118condition_variable4waitERNS_11unique_lockINS_5mutexEEE
        _ZNSt18condition_variable10notify_oneEv _ZNSt3__118condition_variable10notify_oneEv
        _ZNSt18condition_variable10notify_allEv _ZNSt3__118condition_variable10notify_allEv
        _ZNSt6thread4joinEv _ZNSt3__16thread4joinEv
        _ZN7patroni12start_threadENS_8CallbackIFvvEEE _ZN7patroni7Runtime4stopEv
        _ZN7patroni7Runtime7run_forENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE
        _ZN7patroni7Runtime7run_forENSt3__16chrono8durationIxNS1_5ratioILl1ELl1000EEEEE)
    target_link_options(simulation PRIVATE "LINKER:--wrap=${function}")
endforeach()
add_test(NAME simulation_repeats COMMAND simulation --check-repeat --seeds 1-12 --clients 3)
add_test(NAME simulation_finds_lost_rows COMMAND simulation --scenario careless-client)
set_tests_properties(simulation_finds_lost_rows PROPERTIES PASS_REGULAR_EXPRESSION "FAIL seed 1: invariant 1")
add_test(NAME simulation_finds_stale_reads COMMAND simulation --scenario careless-reader --clients 2)
set_tests_properties(simulation_finds_stale_reads PROPERTIES PASS_REGULAR_EXPRESSION "FAIL seed 1: invariant 6")
add_test(NAME simulation_finds_old_reads COMMAND simulation --scenario careless-default-reader --clients 1)
set_tests_properties(simulation_finds_old_reads PROPERTIES PASS_REGULAR_EXPRESSION "FAIL seed 1: invariant 18" LABELS unit)
add_test(NAME simulation_late_replicas COMMAND simulation --seed 608 --seed 808 --seed 1009 --seed 1044 --seed 1084 --seed 1297 --seed 1452 --seed 1605 --seed 2273)
set_tests_properties(simulation_late_replicas PROPERTIES LABELS unit)
add_test(NAME simulation_finds_wrong_servers COMMAND simulation --scenario careless-broker --seed 4)
set_tests_properties(simulation_finds_wrong_servers PROPERTIES PASS_REGULAR_EXPRESSION "FAIL seed 4: invariant 11" LABELS unit)
foreach(scenario archive-failover-etcd promotion-by-hand-api diverged-cascade-members standby-leader-etcd delayed-replica-api)
    add_test(NAME simulation_${scenario} COMMAND simulation --scenario ${scenario} --clients 2)
    set_tests_properties(simulation_${scenario} PROPERTIES LABELS unit)
endforeach()
add_test(NAME simulation_returning-keys COMMAND simulation --scenario returning-keys --clients 2 --seeds 1-8)
set_tests_properties(simulation_returning-keys PROPERTIES LABELS unit)
add_test(NAME simulation_finds_missed_writes COMMAND simulation --scenario careless-after)
set_tests_properties(simulation_finds_missed_writes PROPERTIES PASS_REGULAR_EXPRESSION "FAIL seed 1: invariant 17" LABELS unit)
add_test(NAME simulation_lost-write COMMAND simulation --scenario lost-write-api)
add_test(NAME simulation_crowd COMMAND simulation --scenario outage-members --crowd --clients 1 --seed 3)
set_tests_properties(simulation_lost-write simulation_crowd PROPERTIES LABELS unit)
foreach(client writer reader)
    add_test(NAME simulation_finds_refusing_${client} COMMAND simulation --scenario choosy-${client} --clients 1)
    set_tests_properties(simulation_finds_refusing_${client} PROPERTIES PASS_REGULAR_EXPRESSION "FAIL seed 1: invariant 15" LABELS unit)
endforeach()
set_tests_properties(simulation_repeats simulation_finds_lost_rows simulation_finds_stale_reads PROPERTIES LABELS unit)
add_dependencies(test_unit simulation)

# `scripts/test day`, and no test for ctest: it takes minutes, and the whole machine.
add_executable(console_day console_day.cpp)
target_include_directories(console_day PRIVATE ${patroni_private_headers})
target_link_libraries(console_day PRIVATE patctl_console patroni::simulator patroni_compiler patroni_boost GTest::gmock
    GTest::gtest_main)
set_target_properties(console_day PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}/bin")

# The examples of the last release (tests/compat): they must build without a new warning, and work, today.
file(GLOB compat_examples CONFIGURE_DEPENDS "compat/*/examples/*.cpp")
if(NOT compat_examples)
    message(FATAL_ERROR "tests/compat lacks the examples of the last release")
endif()
foreach(source IN LISTS compat_examples)
    file(READ "${source}" text)
    if(text MATCHES "include <(pqxx|libpq|boost|patroni/drivers)")
        continue() # What else they need is not always here.
    endif()
    string(REGEX REPLACE ".*/([^/]+)/examples/([^/]+)\\.cpp$" "compat_\\1_\\2" program "${source}")
    add_executable(${program} "${source}")
    target_link_libraries(${program} PRIVATE patroni::simulator patroni_compiler)
    if(PATRONI_SANITIZE) # CI also checks that their own includes are still enough.
        set_target_properties(${program} PROPERTIES DISABLE_PRECOMPILE_HEADERS ON)
    endif()
    add_dependencies(test_unit ${program})
    if(program MATCHES "_test_with_")
        target_link_libraries(${program} PRIVATE virtual_clock)
        add_test(NAME ${program} COMMAND ${program})
        set_tests_properties(${program} PROPERTIES LABELS unit)
    endif()
endforeach()

# The tests that documents show.
find_package(Python3 REQUIRED COMPONENTS Interpreter)
file(GLOB_RECURSE documents CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/docs/*.md")
set(check_snippets "${CMAKE_CURRENT_SOURCE_DIR}/docs/check_snippets.py")
add_custom_command(OUTPUT documented_tests.cpp
    COMMAND Python3::Interpreter -B "${check_snippets}" --tests documented_tests.cpp
    DEPENDS "${check_snippets}" "${PROJECT_SOURCE_DIR}/README.md" ${documents} VERBATIM)
add_custom_target(documented_tests_source DEPENDS documented_tests.cpp) # without it, the file would need the libraries
add_executable(documented_tests "${CMAKE_CURRENT_BINARY_DIR}/documented_tests.cpp")
add_dependencies(documented_tests documented_tests_source)
target_link_libraries(documented_tests PRIVATE patroni::simulator patroni_compiler virtual_clock)
add_test(NAME documented_tests COMMAND documented_tests)
set_tests_properties(documented_tests PROPERTIES LABELS unit)
add_dependencies(test_unit documented_tests)

# The README shows this program with its output. It links every object of the client, which proves that none needs another part.
add_executable(01_status "${PROJECT_SOURCE_DIR}/examples/01_status.cpp" virtual_clock/always_real_time.cpp)
target_include_directories(01_status PRIVATE "${CMAKE_CURRENT_SOURCE_DIR}")
target_link_libraries(01_status PRIVATE -Wl,--whole-archive patroni::client -Wl,--no-whole-archive patroni_compiler virtual_clock)
add_test(NAME readme_program
    COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/docs/readme_output.py" $<TARGET_FILE:cluster-demo> $<TARGET_FILE:01_status>)
# patctl-demo in virtual time, so that its timeouts do not expire on a busy machine.
add_executable(readme_demo "${PROJECT_SOURCE_DIR}/apps/patctl-demo/patctl_demo.cpp")
target_link_libraries(readme_demo PRIVATE patctl_commands patroni::simulator patroni_compiler virtual_clock)
add_test(NAME readme_status
    COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/docs/readme_output.py" $<TARGET_FILE:readme_demo> status)
add_test(NAME readme_picture
    COMMAND Python3::Interpreter -B "${PROJECT_SOURCE_DIR}/scripts/generate/terminal_picture" --check $<TARGET_FILE:readme_demo>)
set_tests_properties(readme_program readme_status readme_picture PROPERTIES LABELS unit)
add_dependencies(test_unit cluster-demo readme_demo 01_status)

# The same proof for the other two parts.
foreach(part IN ITEMS diagnostics maintenance)
    add_executable(links_${part} "${PROJECT_SOURCE_DIR}/examples/01_status.cpp")
    target_link_libraries(links_${part} PRIVATE -Wl,--whole-archive patroni::${part} -Wl,--no-whole-archive patroni_compiler)
endforeach()

# Runs each example of the help in a shell.
add_executable(help_examples help_examples.cpp)
target_include_directories(help_examples PRIVATE ${patroni_private_headers} "${CMAKE_CURRENT_SOURCE_DIR}")
target_compile_definitions(help_examples PRIVATE
    PATRONI_PROGRAMS="$<TARGET_FILE_DIR:patctl>" PATRONI_TEST_DATA="${CMAKE_CURRENT_SOURCE_DIR}/data")
target_link_libraries(help_examples PRIVATE patroni::simulator patroni_test_support patroni_compiler GTest::gmock GTest::gtest_main)
add_dependencies(help_examples patctl)
add_test(NAME help_examples COMMAND help_examples)
set_tests_properties(help_examples PROPERTIES LABELS unit)
add_dependencies(test_unit help_examples)

# The demo ends at once when it cannot start.
add_test(NAME console_demo_refuses_options COMMAND patctl-console-demo --nonsense)
set_tests_properties(console_demo_refuses_options PROPERTIES LABELS unit TIMEOUT 10
    PASS_REGULAR_EXPRESSION "no such option: --nonsense")
add_dependencies(test_unit patctl-console-demo)

# What integration tests compare with a real etcd.
add_executable(simulated-etcd servers/programs/simulated_etcd.cpp)
target_link_libraries(simulated-etcd PRIVATE patroni::simulator patroni_compiler)
set_target_properties(simulated-etcd PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}/bin")

# The table of calls, from which scripts/generate/rest_api makes documents.
add_executable(capability_table "${PROJECT_SOURCE_DIR}/scripts/generate/capability_table.cpp")
target_include_directories(capability_table PRIVATE ${patroni_private_headers})
target_link_libraries(capability_table PRIVATE patroni_whole patroni_compiler)
set_target_properties(capability_table PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}/bin")

# One call of the library for each run: tests/servers/one_host/test_tour.py, test_store.py.
foreach(tour IN ITEMS directory_tour member_tour monitor_tour registrator_tour store_tour)
    file(GLOB tour_sources CONFIGURE_DEPENDS "${CMAKE_CURRENT_SOURCE_DIR}/servers/programs/${tour}/*.cpp")
    add_executable(${tour} ${tour_sources})
    target_include_directories(${tour} PRIVATE ${patroni_private_headers})
    target_link_libraries(${tour} PRIVATE patroni_whole patroni_compiler)
    set_target_properties(${tour} PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}/bin")
endforeach()

# Programs that stay connected during leader changes of a real cluster: examples for tests/servers/one_host/test_live_topology.py,
# and the programs of bench/failover.py and bench/pool.py.
find_package(PkgConfig REQUIRED)
pkg_check_modules(libpq REQUIRED IMPORTED_TARGET libpq)
pkg_check_modules(libpqxx REQUIRED IMPORTED_TARGET libpqxx)
foreach(source IN ITEMS examples/08_always_write examples/09_pool examples/10_near_replica examples/11_maintenance bench/failover_writer
        bench/pool_load bench/replica_reader examples/13_failover examples/15_broker)
    cmake_path(GET source FILENAME program)
    add_executable(${program} "${PROJECT_SOURCE_DIR}/${source}.cpp")
    target_link_libraries(${program} PRIVATE patroni_whole patroni_compiler PkgConfig::libpq PkgConfig::libpqxx)
    set_target_properties(${program} PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}/bin" UNITY_BUILD OFF)
endforeach()
target_link_libraries(pool_load PRIVATE patroni_boost_headers)

# The HTTP server of tests/servers/one_host/test_asio_pool.py. It has its own Boost, like the program of a user.
add_executable(14_http_server "${PROJECT_SOURCE_DIR}/examples/14_http_server.cpp")
target_link_libraries(14_http_server PRIVATE patroni::asio patroni_compiler PkgConfig::libpq)
set_target_properties(14_http_server PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}/bin" DISABLE_PRECOMPILE_HEADERS ON)

# What the tests with real servers run.
add_custom_target(test_programs)
add_dependencies(test_programs patctl patroni-router console_day simulation simulated-etcd capability_table
    broker_tour directory_tour member_tour monitor_tour pool_tour pool_hook_tour registrator_tour store_tour
    08_always_write 09_pool 10_near_replica 11_maintenance 13_failover 14_http_server 15_broker failover_writer replica_reader)

# The pool and its drivers, for tests/servers/one_host/test_broker.py and test_pool.py.
foreach(tour IN ITEMS broker_tour pool_tour pool_hook_tour)
    add_executable(${tour} servers/programs/${tour}/main.cpp)
    target_link_libraries(${tour} PRIVATE patroni_whole patroni_compiler PkgConfig::libpq PkgConfig::libpqxx)
    set_target_properties(${tour} PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}/bin" UNITY_BUILD OFF)
endforeach()

target_compile_options(pool_tour PRIVATE -Wno-cpp) # libpqxx 6 includes <ciso646>.
target_compile_options(pool_hook_tour PRIVATE -Wno-cpp)
target_link_libraries(pool_hook_tour PRIVATE patroni_boost_headers)
