# The hardening flags that Debian uses for its packages. A parent project chooses its own flags, and a build for development has none.
if(NOT PROJECT_IS_TOP_LEVEL OR NOT CMAKE_SYSTEM_NAME STREQUAL "Linux" OR PATRONI_SANITIZE)
    return()
endif()
set(optimised_types Release RelWithDebInfo MinSizeRel)
if(NOT CMAKE_BUILD_TYPE IN_LIST optimised_types AND NOT PATRONI_STATIC_DEPENDENCIES)
    return()
endif()

include(CheckCXXCompilerFlag)
include(CheckCXXSymbolExists)
include(CheckPIESupported)
include(CMakePushCheckState)

# After this call, CMake links with -pie, which would cancel -static-pie. With the preset dev, it would link with -no-pie.
if(CMAKE_POSITION_INDEPENDENT_CODE AND NOT PATRONI_STATIC_LIBC)
    check_pie_supported(LANGUAGES CXX)
endif()
target_link_options(patroni_compiler INTERFACE LINKER:-z,relro,-z,now,-z,noexecstack)

foreach(flag IN ITEMS -fstack-protector-strong -fstack-clash-protection -fcf-protection -mbranch-protection=standard)
    string(MAKE_C_IDENTIFIER "PATRONI_HAS${flag}" is_supported)
    check_cxx_compiler_flag(${flag} ${is_supported})
    if(${is_supported})
        target_compile_options(patroni_compiler INTERFACE ${flag})
    endif()
endforeach()

# _FORTIFY_SOURCE needs the optimiser. The compiler or CXXFLAGS may have chosen a level already.
if(CMAKE_BUILD_TYPE IN_LIST optimised_types)
    cmake_push_check_state(RESET)
    set(CMAKE_REQUIRED_FLAGS -O2)
    check_cxx_symbol_exists(_FORTIFY_SOURCE version PATRONI_IS_FORTIFIED)
    cmake_pop_check_state()
    if(NOT PATRONI_IS_FORTIFIED)
        target_compile_definitions(patroni_compiler INTERFACE _FORTIFY_SOURCE=2)
    endif()
endif()
