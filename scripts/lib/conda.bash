# Environments from conda-forge; sourced.

conda_program() { # prints micromamba, mamba or conda, or fails
    type -P micromamba || type -P mamba || type -P conda
}

create_from_conda() { # DIRECTORY PACKAGE...
    rm -rf "$1"
    "$(conda_program)" create --quiet --yes --prefix "$1" --override-channels --channel conda-forge "${@:2}" >/dev/null
}
