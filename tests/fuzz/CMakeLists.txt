# With PATRONI_BUILD_FUZZERS (clang), the target fuzzers has a libFuzzer program for each file *_fuzz.cpp:
#     build/asan/tests/fuzz/fuzz_yaml tests/fuzz/corpus/yaml
# Each build with tests has one program that replays all corpora: ctest -L fuzz.
file(GLOB fuzz_sources CONFIGURE_DEPENDS "${CMAKE_CURRENT_SOURCE_DIR}/*_fuzz.cpp")

set(needs_apps options report patronictl config_patch given_time postgres_value greeting)

if(PATRONI_BUILD_FUZZERS)
    add_custom_target(fuzzers)
    foreach(source IN LISTS fuzz_sources)
        string(REGEX REPLACE "^.*/(.*)_fuzz.cpp$" "\\1" name "${source}")
        if(name IN_LIST needs_apps AND NOT TARGET patronictl_commands)
            continue()
        endif()
        add_executable(fuzz_${name} EXCLUDE_FROM_ALL "${source}")
        target_compile_options(fuzz_${name} PRIVATE ${patroni_fuzzed_flags})
        add_dependencies(fuzzers fuzz_${name})
        target_include_directories(fuzz_${name} PRIVATE ${patroni_private_headers} "${CMAKE_CURRENT_SOURCE_DIR}")
        if(name IN_LIST needs_apps)
            target_link_libraries(fuzz_${name} PRIVATE patronictl_commands patroni_route)
        endif()
        target_link_libraries(fuzz_${name} PRIVATE patroni_whole patroni_compiler)
        target_link_options(fuzz_${name} PRIVATE -fsanitize=fuzzer)
    endforeach()
endif()
if(NOT PATRONI_BUILD_TESTS)
    return()
endif()

set(targets "")
foreach(source IN LISTS fuzz_sources)
    string(REGEX REPLACE "^.*/(.*)_fuzz.cpp$" "\\1" name "${source}")
    set_source_files_properties("${source}" PROPERTIES COMPILE_DEFINITIONS
        $<$<STREQUAL:$<TARGET_PROPERTY:NAME>,fuzz_replay>:LLVMFuzzerTestOneInput=fuzz_${name}>)
    string(APPEND targets "TARGET(${name})\n")
endforeach()
file(CONFIGURE OUTPUT targets.inc CONTENT "${targets}")
add_executable(fuzz_replay replay.cpp ${fuzz_sources})
target_include_directories(fuzz_replay PRIVATE
    ${patroni_private_headers} "${CMAKE_CURRENT_SOURCE_DIR}" "${CMAKE_CURRENT_BINARY_DIR}")
target_link_libraries(fuzz_replay PRIVATE patronictl_commands patroni_route patroni_compiler)
add_test(NAME fuzz_replay COMMAND fuzz_replay "${CMAKE_CURRENT_SOURCE_DIR}/corpus")
set_tests_properties(fuzz_replay PROPERTIES LABELS fuzz)
