# Chooses the compiler of the preset dev: $CXX, otherwise clang 19 with lld, otherwise the default of the system.
if(DEFINED CMAKE_CXX_COMPILER OR (DEFINED ENV{CXX} AND NOT "$ENV{CXX}" STREQUAL "clang++-19"))
    return()
endif()
find_program(clang_19 clang++-19 NO_CACHE)
find_program(lld_19 ld.lld-19 NO_CACHE)
if(clang_19 AND lld_19)
    set(CMAKE_C_COMPILER clang-19 CACHE STRING "C compiler")
    set(CMAKE_CXX_COMPILER clang++-19 CACHE STRING "C++ compiler")
    set(CMAKE_EXE_LINKER_FLAGS -fuse-ld=lld CACHE STRING "Flags of the linker")
    set(PATRONI_PRECOMPILE ON CACHE BOOL "")
    # Another compiler can have warnings that this code has never seen. They must not stop the build.
    set(PATRONI_WERROR ON CACHE BOOL "")
endif()
