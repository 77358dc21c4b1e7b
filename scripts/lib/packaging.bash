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
library() { g++ -print-file-name="$1"; }

# The licences of the libraries linked into the programs, from their packages.
linked() {
    local name file
    echo /usr/include/boost/version.hpp
    for name in stdc++ $(pkg-config --static --libs-only-l libssl libcares yaml-0.1 sqlite3 zlib | sed 's/-l//g'); do
        file=$(library "lib$name.a")
        if [[ $file == /* ]]; then readlink -f "$file"; fi
    done
}
notices() { # [PACKAGE...]: of further libraries
    local package
    mapfile -t packages < <(packages_of $(linked) | grep -v '^libc6-dev$')
    packages+=("$@")
    printf 'These programs contain the libraries below, each under the licence that follows its name.\n'
    for package in "${packages[@]}"; do
        printf '\n\n======== %s %s\n\n' "$package" "$(installed_version "$package")"
        cat "/usr/share/doc/$package/copyright" || return 1
    done
}

archive() { # FILE PROGRAM...: with the licence, and $work/NOTICES
    local file=$1 content
    shift
    content=$(mktemp -d -p "$work") && cp -a "$@" LICENSE "$work/NOTICES" "$content" &&
        tar -C "$content" --sort=name --owner=0 --group=0 --numeric-owner --mtime="@$SOURCE_DATE_EPOCH" -c "${@##*/}" LICENSE NOTICES | gzip -9n >"$file"
}
