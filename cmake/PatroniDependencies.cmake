# Boost (Asio, Beast's parser, JSON), OpenSSL, c-ares, libyaml, zlib, threads.
if(PATRONI_STATIC_DEPENDENCIES)
    set(OPENSSL_USE_STATIC_LIBS ON)
endif()

# Not Boost_ROOT: CMake prefers an installed Boost to an unpacked archive there, and the parent project may need its own.
set(PATRONI_BOOST_DIR "" CACHE PATH "A directory with the headers of Boost, instead of those of the system")
add_library(patroni_boost_headers INTERFACE)
set(boost_version 0)
if(PATRONI_BOOST_DIR)
    set(boost_headers "${PATRONI_BOOST_DIR}")
    if(EXISTS "${boost_headers}/include/boost")
        string(APPEND boost_headers /include)
    endif()
    if(NOT EXISTS "${boost_headers}/boost/version.hpp")
        message(FATAL_ERROR "PATRONI_BOOST_DIR: ${boost_headers} has no boost/version.hpp. Name the directory of the unpacked archive.")
    endif()
    file(STRINGS "${boost_headers}/boost/version.hpp" line REGEX "^#define BOOST_LIB_VERSION")
    string(REGEX REPLACE ".*\"([0-9]+)_([0-9]+).*" "\\1.\\2" boost_version "${line}")
    target_include_directories(patroni_boost_headers SYSTEM INTERFACE "${boost_headers}")
else()
    find_package(Boost 1.81 QUIET)
    if(NOT Boost_FOUND)
        find_package(Boost QUIET) # for the message
    endif()
    if(Boost_FOUND)
        set(boost_version "${Boost_VERSION}")
        set(boost_headers "${Boost_INCLUDE_DIRS}")
        target_link_libraries(patroni_boost_headers INTERFACE Boost::headers)
    endif()
endif()
if(boost_version VERSION_LESS 1.81)
    set(found "found none")
    if(boost_version)
        set(found "found ${boost_version} in ${boost_headers}")
    endif()
    message(FATAL_ERROR
        "libpatroni needs the headers of Boost 1.81 or newer; ${found}.\n"
        "Unpack a release from https://www.boost.org, and name its directory. It needs no build:\n"
        "    -DPATRONI_BOOST_DIR=/path/to/boost_1_81_0\n"
        "On Debian 12, you can install libboost1.81-dev instead.")
endif()
find_package(OpenSSL 3.0 REQUIRED)
find_package(Threads REQUIRED)

# The static OpenSSL of Debian 13 needs zstd. FindOpenSSL adds only that name, for which the linker would take the shared library.
foreach(library IN ITEMS OpenSSL::SSL OpenSSL::Crypto)
    get_target_property(needed ${library} INTERFACE_LINK_LIBRARIES)
    if(PATRONI_STATIC_DEPENDENCIES AND "zstd" IN_LIST needed)
        list(TRANSFORM needed REPLACE "^zstd$" "-l:libzstd.a")
        set_target_properties(${library} PROPERTIES INTERFACE_LINK_LIBRARIES "${needed}")
    endif()
endforeach()

include(PatroniFindLibrary)
patroni_find_library(cares ares.h cares)
patroni_find_library(yaml yaml.h yaml)
patroni_find_library(zlib zlib.h z)
if(NOT TARGET patroni::cares OR NOT TARGET patroni::yaml OR NOT TARGET patroni::zlib)
    message(FATAL_ERROR
        "libpatroni needs c-ares, libyaml and zlib: apt-get install libc-ares-dev libyaml-dev zlib1g-dev")
endif()

# All own code has a private copy of Boost: the macro `boost` renames its namespace. So a program that links the static
# library can use any version and settings of Boost, and the linker never mixes the two.
add_library(patroni_boost INTERFACE)
target_link_libraries(patroni_boost INTERFACE patroni_boost_headers)
target_compile_definitions(patroni_boost INTERFACE boost=patroni_private
    BOOST_ASIO_NO_DEPRECATED BOOST_ASIO_SEPARATE_COMPILATION BOOST_BEAST_SEPARATE_COMPILATION
    # These include headers through macros that contain the word `boost`.
    BOOST_NO_USER_CONFIG BOOST_ASIO_DISABLE_BOOST_DATE_TIME)
