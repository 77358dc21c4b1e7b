# Shared by the scripts that create packages; sourced after common.bash. Sets $version and the temporary directory $work.
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
version=$(scripts/version)
SOURCE_DATE_EPOCH=$(git log -1 --format=%ct 2>/dev/null || stat -c %Y CMakeLists.txt)
export SOURCE_DATE_EPOCH
umask 022

# Returns the packages that contain these files.
packages_of() { dpkg-query -S "$@" | sed -E 's/(:[a-z0-9]+)?: .*//' | sort -u; }
installed_version() { dpkg-query -W -f '${Version}' "$1"; }

# An updated library has the date of its package, which can be older than the programs. Ninja would then not link them again.
remove_programs() { rm -f "$1"/bin/{patctl,patroni-router}; } # BUILD

# The programs of an archive or a wheel are in $work/programs, with the licence, the notices and the manual.
collect_programs() { # BUILD [OPTION of scripts/lib/notices...]
    mkdir "$work/programs" && cp -a "$1"/bin/{patctl,patronictl,check_patroni,patroni-router} LICENSE "$work/programs" &&
        scripts/lib/notices "${@:2}" >"$work/programs/NOTICES" &&
        quietly cmake "-DMANUAL_DESTINATION=$work/programs/manual" -P cmake/install_manual.cmake
}

archive() { # FILE
    (cd "$work/programs" && export LC_ALL=C && tar --sort=name --owner=0 --group=0 --numeric-owner --mtime="@$SOURCE_DATE_EPOCH" -c -- *) |
        gzip -9n >"$1"
}

wheel() { # DIRECTORY PROGRAM: the path of patctl, or "none"
    if ! command -v python3 >/dev/null; then
        say "a wheel is left out, because python3 is missing"
        return
    fi
    PYTHONPATH=bindings/python python3 -B -c 'import sys, backend; backend.build_wheel(sys.argv[1], {"program": sys.argv[2]})' "$@"
}

write_checksums() { # DIRECTORY
    (cd "$1" && shopt -s nullglob && sha256sum -- *.deb *.rpm *.tar.gz *.whl | tee SHA256SUMS)
}
