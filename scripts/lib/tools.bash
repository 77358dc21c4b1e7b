# Puts the chosen tools on PATH; sourced after common.bash. scripts/install-dependencies decides where they come from.
. scripts/lib/requirements.bash

conda_environment=$root/build/conda
if [[ $root == *" "* ]]; then # The GCC and pkg-config of conda-forge fail in such a path, so build/conda is only a link.
    conda_environment=${XDG_CACHE_HOME:-${HOME-}/.cache}/libpatroni-conda/$(cksum <<<"$root" | cut -d ' ' -f 1)
fi
no_way_to_install=3 # exit code of scripts/install-dependencies

uses_conda() { [ -e "$root/build/conda/.complete" ]; }

use_conda_environment() {
    if [[ :$PATH: != *":$conda_environment/bin:"* ]]; then PATH=$conda_environment/bin:$PATH; fi
    export CC=gcc CXX=g++ CMAKE_PREFIX_PATH=$conda_environment
    export PATRONI_LAB=${PATRONI_LAB:-$conda_environment/lab} # Its Patronis need the Python of this environment.
}

# Makes one interpreter the python3 of all scripts. That of the system comes first, because every user can run it.
use_suitable_python() {
    local name python wrapper=$root/build/python/python3
    if [ "$(command -v python3)" = "$wrapper" ]; then return; fi
    for name in /usr/bin/python3 python3 python3.{11..14}; do
        if ! python=$(command -v "$name") || ! is_suitable_python "$python"; then continue; fi
        if [ "$python" != "$(command -v python3)" ]; then
            # Not a link, because virtual environments would then depend on this checkout.
            mkdir -p "${wrapper%/*}" && printf '#!/bin/sh\nexec %q "$@"\n' "$python" >"$wrapper.$$" &&
                chmod +x "$wrapper.$$" && mv "$wrapper.$$" "$wrapper" && PATH=${wrapper%/*}:$PATH
        fi
        return
    done
}

use_tools() {
    if uses_conda; then use_conda_environment; else use_suitable_python; fi
}

require_tools() { # GROUP...: installs nothing if the tools that are present suffice
    if [ -z "$(missing_tools "$@")" ]; then return; fi
    scripts/install-dependencies "$@" >&2 && use_tools
}

use_tools
