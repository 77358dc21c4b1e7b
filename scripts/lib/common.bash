# Shared by the scripts; sourced, not run. Sets $root and changes to it.
set -uo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
cd "$root" || exit 1
: "${CMAKE_BUILD_PARALLEL_LEVEL:=$(nproc)}" # cmake --build reads it
export CMAKE_BUILD_PARALLEL_LEVEL

say() { printf '%s: %s\n' "${0##*/}" "$*"; }
die() { say "$*" >&2; exit 1; }

usage() { # prints the comment at the top of the script
    sed -n '2,/^[^#]/{/^#/s/^# \{0,1\}//p}' "$0"
}

# Runs a command and shows its output only if it fails. For a build it shows the progress, "[123/300]":
# on a terminal in one updated line, elsewhere every ten seconds.
quietly() {
    local log line status shown=$SECONDS
    log=$(mktemp)
    "$@" 2>&1 | tee "$log" | while read -r line; do
        [[ $line =~ ^\[[0-9]+/[0-9]+\]\ [BL] ]] || continue # "Building" or "Linking"
        if [ -t 2 ]; then
            printf '\r%s: building %s ' "${0##*/}" "${line%% *}" >&2
        elif [ $((SECONDS - shown)) -ge 10 ]; then
            shown=$SECONDS
            say "building ${line%% *}" >&2
        fi
    done
    status=${PIPESTATUS[0]}
    if [ -t 2 ]; then printf '\r\e[K' >&2; fi
    if [ "$status" != 0 ]; then tail -n 100 "$log" >&2; fi
    rm -f "$log"
    return "$status"
}

# For the projects that use this one, such as the examples. Its own build has these settings in cmake/PatroniCompiler.cmake.
export CCACHE_BASEDIR=$root CCACHE_NOHASHDIR=1
