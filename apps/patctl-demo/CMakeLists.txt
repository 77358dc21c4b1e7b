foreach(demo IN ITEMS "patctl-demo|patctl_demo.cpp|patctl_commands" "patctl-console-demo|console_demo.cpp|patctl_console")
    string(REPLACE "|" ";" demo "${demo}")
    list(GET demo 0 program)
    list(GET demo 1 source)
    list(GET demo 2 commands)
    add_executable(${program} ${source})
    target_link_libraries(${program} PRIVATE ${commands} patroni::simulator patroni_compiler)
    patroni_program(${program})
    set_target_properties(${program} PROPERTIES
        RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}/bin")
endforeach()

# scripts/demo FILE.cpp builds the file as demo-program, and runs it with cluster-demo.
add_executable(cluster-demo cluster_demo.cpp)
target_include_directories(cluster-demo PRIVATE "${PROJECT_SOURCE_DIR}/apps")
target_link_libraries(cluster-demo PRIVATE patroni::simulator patroni_compiler)
set_target_properties(cluster-demo PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}/bin")
if(DEFINED ENV{PATRONI_DEMO_SOURCE})
    add_executable(demo-program EXCLUDE_FROM_ALL "$ENV{PATRONI_DEMO_SOURCE}")
    target_link_libraries(demo-program PRIVATE patroni::patroni)
    # A user's program does not get the options of this project, which the precompiled header needs.
    set_target_properties(demo-program PROPERTIES
        RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}/bin" DISABLE_PRECOMPILE_HEADERS ON)
endif()
