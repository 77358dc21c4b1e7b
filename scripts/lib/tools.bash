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
    export PATRONI_LAB=${PATRONI_LAB:-$conda_environment/lab} # Its libraries need the Python of this environment.
}

# Makes one interpreter the python3 of all scripts, by its real path. Other users may be unable to follow a shim or a link in a home directory.
use_suitable_python() {
    local name python wrapper=$root/build/python/python3
    if [ "$(command -v python3)" = "$wrapper" ]; then return; fi
    for name in python3 python3.15; do
        if ! is_suitable_python "$name"; then continue; fi
        python=$("$name" -c 'import os, sys; print(os.path.realpath(sys.executable))')
        # Not a link, because virtual environments would then depend on this checkout.
        mkdir -p "${wrapper%/*}" && printf '#!/bin/sh\nexec %q "$@"\n' "$python" >"$wrapper.$$" &&
            chmod +x "$wrapper.$$" && mv "$wrapper.$$" "$wrapper" && PATH=${wrapper%/*}:$PATH
        return 0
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
