# Each build asks scripts/version for the version. Only generated files contain it, so a commit recompiles one small source.

# patroni_versioned(NAME CONTENT): each build writes NAME into the build directory, with the version for @PATRONI_VERSION@.
function(patroni_versioned name content)
    file(WRITE "${PROJECT_BINARY_DIR}/versioned/${name}.in" "${content}")
endfunction()

patroni_versioned(build_version.cpp [[
#include "base/build_version.hpp"

const char* patroni::build_version() noexcept {
    return "@PATRONI_VERSION@";
}
]])
add_custom_target(patroni_version
    COMMAND ${CMAKE_COMMAND} "-DSOURCE_DIR=${PROJECT_SOURCE_DIR}" "-DBINARY_DIR=${PROJECT_BINARY_DIR}"
        -P "${PROJECT_SOURCE_DIR}/cmake/write_version.cmake"
    BYPRODUCTS "${PROJECT_BINARY_DIR}/build_version.cpp" VERBATIM)
