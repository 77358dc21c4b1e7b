# Chooses the compiler of the preset dev: $CXX, otherwise clang 22 with lld, otherwise the default of the system.
find_program(clang_22 clang++-22 NO_CACHE)
find_program(lld_22 ld.lld-22 NO_CACHE)
if(NOT DEFINED CMAKE_CXX_COMPILER AND "$ENV{CXX}" MATCHES "^(clang\\+\\+-22)?$" AND clang_22 AND lld_22)
    set(CMAKE_C_COMPILER clang-22 CACHE STRING "C compiler")
    set(CMAKE_CXX_COMPILER clang++-22 CACHE STRING "C++ compiler")
    set(CMAKE_EXE_LINKER_FLAGS -fuse-ld=lld-22 CACHE STRING "Flags of the linker")
    set(PATRONI_PRECOMPILE ON CACHE BOOL "")
    # Another compiler can have warnings that this code has never seen. They must not stop the build.
    set(PATRONI_WERROR ON CACHE BOOL "")
endif()

# clang would take the standard library of the distribution's GCC, which can be older than the g++ on PATH.
if(CMAKE_CXX_COMPILER MATCHES "clang\\+\\+-22$")
    execute_process(COMMAND g++ -print-libgcc-file-name OUTPUT_VARIABLE libgcc COMMAND_ERROR_IS_FATAL ANY)
    cmake_path(GET libgcc PARENT_PATH gcc_directory)
    set(CMAKE_CXX_FLAGS_INIT "--gcc-install-dir=${gcc_directory}")
endif()
