if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 16)
    message(FATAL_ERROR "libpatroni needs GCC 16 or clang 22, but this is GCC ${CMAKE_CXX_COMPILER_VERSION}. Set CXX to a newer compiler")
endif()

# An interface target with the compiler settings of this project's own code.
add_library(patroni_compiler INTERFACE)
target_compile_features(patroni_compiler INTERFACE cxx_std_23)
if(NOT PROJECT_IS_TOP_LEVEL)
    # As a subproject: the parent may treat warnings as errors and use a newer compiler.
    target_compile_options(patroni_compiler INTERFACE -w)
else()
    target_compile_options(patroni_compiler INTERFACE
        -Wall -Wextra -Wpedantic -Wshadow -Wconversion -Wnon-virtual-dtor -Wold-style-cast
        -Woverloaded-virtual)
    # GCC warns falsely about variants and optionals that are moved at -O2.
    if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
        target_compile_options(patroni_compiler INTERFACE -Wno-maybe-uninitialized)
    endif()
endif()
if(PATRONI_WERROR)
    target_compile_options(patroni_compiler INTERFACE -Werror)
endif()
set(patroni_fuzzed_flags "")
if(PATRONI_BUILD_FUZZERS) # libFuzzer needs branch counters in the tested code. The tests compile faster without them.
    set(patroni_fuzzed_flags -fsanitize-coverage=inline-8bit-counters,pc-table,trace-cmp)
endif()

if(PATRONI_SANITIZE)
    target_compile_options(patroni_compiler INTERFACE
        -fsanitize=${PATRONI_SANITIZE} -fno-omit-frame-pointer -fno-sanitize-recover=all)
    target_link_options(patroni_compiler INTERFACE -fsanitize=${PATRONI_SANITIZE})
    if(PATRONI_SANITIZE STREQUAL "address,undefined")
        # These three check every access, as the address sanitizer does, and slow down compilation a lot. The decoders keep them.
        set(is_decoder "$<IN_LIST:$<TARGET_PROPERTY:NAME>,patroni_codec;patroni_dcs>")
        target_compile_options(patroni_compiler INTERFACE "$<$<NOT:${is_decoder}>:-fno-sanitize=null,alignment,object-size>")
    endif()
endif()

# For a program that needs only libc at run time if its dependencies are linked statically.
function(patroni_program target)
    if(NOT PATRONI_STATIC_DEPENDENCIES OR PATRONI_SANITIZE)
        return()
    endif()
    if(PATRONI_STATIC_LIBC) # After -static-libstdc++, GCC would link libc dynamically.
        target_link_options(${target} PRIVATE -static-pie -s LINKER:--wrap=dlopen,--wrap=iconv_open)
        target_sources(${target} PRIVATE "${PROJECT_SOURCE_DIR}/cmake/static_libc.cpp")
        set_source_files_properties("${PROJECT_SOURCE_DIR}/cmake/static_libc.cpp" PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
        return()
    endif()
    target_link_options(${target} PRIVATE -static-libstdc++ -static-libgcc -s)
    target_sources(${target} PRIVATE "${PROJECT_SOURCE_DIR}/cmake/older_libc.cpp")
    set_source_files_properties("${PROJECT_SOURCE_DIR}/cmake/older_libc.cpp" PROPERTIES
        SKIP_UNITY_BUILD_INCLUSION ON SKIP_PRECOMPILE_HEADERS ON)
    if(PATRONI_LINK_SYSROOT)
        # With --sysroot alone, GCC prefers the start files and libraries beside its own directory.
        set(libraries "${PATRONI_LINK_SYSROOT}/usr/lib64")
        target_link_options(${target} PRIVATE "--sysroot=${PATRONI_LINK_SYSROOT}" "-B${libraries}" "-L${libraries}" -pthread)
    endif()
endfunction()

# All targets below a directory share one precompiled header. clang reads it six times faster than the headers in it;
# GCC gains nothing. Programs and libraries must then agree on -fPIC, so the presets leave it to the compiler.
function(patroni_precompile folder)
    if(NOT TARGET patroni_precompiled)
        file(CONFIGURE OUTPUT precompiled.cpp CONTENT "")
        add_library(patroni_precompiled OBJECT "${CMAKE_CURRENT_BINARY_DIR}/precompiled.cpp")
        target_link_libraries(patroni_precompiled PRIVATE patroni_compiler patroni_boost)
        target_include_directories(patroni_precompiled PRIVATE "${PROJECT_SOURCE_DIR}/include")
        if(PATRONI_BUILD_TESTS)
            if(NOT TARGET GTest::gmock)
                find_package(GTest REQUIRED)
            endif()
            target_link_libraries(patroni_precompiled PRIVATE GTest::gmock)
        endif()
        target_precompile_headers(patroni_precompiled PRIVATE "${PROJECT_SOURCE_DIR}/cmake/precompiled.hpp")
        target_compile_options(patroni_precompiled PRIVATE "SHELL:-Xclang -fno-pch-timestamp")
        # The compiled header contains the path of this clone, so ccache hashes this file instead. It can be constant,
        # because ccache also hashes the output of the preprocessor, which has the text of all these headers.
        file(CONFIGURE OUTPUT CMakeFiles/patroni_precompiled.dir/cmake_pch.hxx.pch.sum CONTENT "constant")
    endif()
    get_property(folders DIRECTORY "${folder}" PROPERTY SUBDIRECTORIES)
    list(REMOVE_ITEM folders "${PATRONI_GOOGLETEST_SOURCES}")
    foreach(below IN LISTS folders)
        patroni_precompile("${below}")
    endforeach()
    get_property(targets DIRECTORY "${folder}" PROPERTY BUILDSYSTEM_TARGETS)
    foreach(target IN LISTS targets)
        get_target_property(type ${target} TYPE)
        if(type MATCHES "^(EXECUTABLE|(OBJECT|STATIC)_LIBRARY)$" AND NOT target STREQUAL patroni_precompiled)
            target_precompile_headers(${target} REUSE_FROM patroni_precompiled)
        endif()
    endforeach()
endfunction()

# CMake's default of -O3 takes longer to compile. The packages and all figures use -O2. A parent project keeps its own flags.
if(CMAKE_CXX_FLAGS_RELEASE STREQUAL "-O3 -DNDEBUG")
    set(CMAKE_CXX_FLAGS_RELEASE "-O2 -DNDEBUG")
endif()
set(CMAKE_CXX_EXTENSIONS OFF)
if(NOT DEFINED CMAKE_POSITION_INDEPENDENT_CODE)
    set(CMAKE_POSITION_INDEPENDENT_CODE ON)
endif()
# A shared library exports only what include/patroni declares: the namespace there has default visibility.
set(CMAKE_CXX_VISIBILITY_PRESET hidden)
set(CMAKE_VISIBILITY_INLINES_HIDDEN ON)
if(PROJECT_IS_TOP_LEVEL)
    set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
    find_program(PATRONI_CCACHE ccache)
    if(PATRONI_CCACHE AND NOT CMAKE_CXX_COMPILER_LAUNCHER)
        # All clones and build directories share one cache.
        set(ccache_settings "CCACHE_BASEDIR=${PROJECT_SOURCE_DIR}" CCACHE_NOHASHDIR=1)
        if(PATRONI_PRECOMPILE)
            list(APPEND ccache_settings CCACHE_SLOPPINESS=pch_defines,time_macros CCACHE_PCH_EXTSUM=1)
            target_compile_options(patroni_compiler INTERFACE "-fmacro-prefix-map=${PROJECT_SOURCE_DIR}/=")
            # CMake names the header after -Xclang, where ccache keeps its absolute path. Without the header, ccache would miss its changes.
            set(CMAKE_CXX_COMPILE_OPTIONS_USE_PCH -Xclang -include-pch -Xclang <PCH_FILE>
                -include "${PROJECT_SOURCE_DIR}/cmake/precompiled.hpp")
        endif()
        set(CMAKE_C_COMPILER_LAUNCHER env ${ccache_settings} ${PATRONI_CCACHE})
        set(CMAKE_CXX_COMPILER_LAUNCHER ${CMAKE_C_COMPILER_LAUNCHER})
    endif()
endif()
