# A program that links this runs in virtual time from its start: tests/README.md.
add_library(virtual_clock OBJECT other_threads.cpp real_time.cpp timed_calls.cpp virtual_clock.cpp)
target_include_directories(virtual_clock PRIVATE ..)
target_link_libraries(virtual_clock PRIVATE patroni_compiler)
# timed_calls.cpp replaces these functions. Some have another name with libc++.
foreach(function IN ITEMS clock_gettime nanosleep poll epoll_wait timerfd_settime sigtimedwait
        pthread_cond_clockwait pthread_cond_timedwait
        _ZNSt6chrono3_V212steady_clock3nowEv _ZNSt3__16chrono12steady_clock3nowEv
        _ZNSt6chrono3_V212system_clock3nowEv _ZNSt3__16chrono12system_clock3nowEv
        _ZNSt3__111this_thread9sleep_forERKNS_6chrono8durationIxNS_5ratioILl1ELl1000000000EEEEE
        _ZNSt3__118condition_variable15__do_timed_waitERNS_11unique_lockINS_5mutexEEENS_6chrono10time_pointINS5_12system_clockENS5_8durationIxNS_5ratioILl1ELl1000000000EEEEEEE
        _ZNSt28__atomic_futex_unsigned_base26_M_futex_wait_until_steadyEPjjbNSt6chrono8durationIlSt5ratioILl1ELl1EEEENS2_IlS3_ILl1ELl1000000000EEEE)
    target_link_options(virtual_clock INTERFACE "LINKER:--wrap=${function}")
endforeach()

add_library(date_of_each_test OBJECT date_of_each_test.cpp)
target_include_directories(date_of_each_test PRIVATE ..)
target_link_libraries(date_of_each_test PRIVATE patroni_compiler GTest::gtest)
