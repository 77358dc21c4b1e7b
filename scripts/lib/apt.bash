# Installs packages of Debian and Ubuntu. It starts and enables no service, and creates no cluster. Sourced after common.bash.

system_release() { # prints "debian 12", for example. Debian testing has no number
    (. "${OS_RELEASE:-/etc/os-release}" && echo "${ID-} ${VERSION_ID-}") 2>/dev/null
}

has_recent_packages() { # Earlier releases lack Boost 1.81, and the Python 3.11 for the lab's Patronis.
    local name version
    type -P apt-get dpkg-query >/dev/null || return 1
    read -r name version < <(system_release)
    case $name in
        debian) [ -z "$version" ] || [ "$version" -ge 12 ] ;;
        ubuntu) [ "${version%%.*}" -ge 24 ] ;;
        *) return 1 ;;
    esac
}

as_root() {
    if [ "$(id -u)" = 0 ]; then "$@"; else sudo "$@"; fi
}

can_use_apt() { has_recent_packages && as_root true 2>/dev/null; }

installed_packages() {
    { dpkg-query -W -f '${db:Status-Status} ${Package}\n' 2>/dev/null || true; } | sed -n 's/^installed //p' | sort -u
}

absent_packages() { # PACKAGE...: prints those that are not installed
    if [ $# != 0 ]; then comm -23 <(printf '%s\n' "$@" | sort -u) <(installed_packages); fi
}

# One broken repository fails the update, although the others may have the packages.
apt_update() { as_root apt-get -q update || say "apt-get could not update all of its lists of packages" >&2; }

apt_offers() { apt-get --simulate satisfy "$1" >/dev/null 2>&1; } # DEPENDENCY, such as "cmake (>= 4.4)"

apt_install() { # ARGUMENT of apt-get install...
    local libc_before
    libc_before=$(dpkg-query -W libc6-dev 2>/dev/null || true)
    if ! as_root scripts/lib/install_packages "$@"; then
        say "apt-get could not install: $*" >&2
        return 1
    fi
    # A package can need a newer libc. Its headers have old dates, so Ninja would keep precompiled headers that clang refuses.
    if [ "$(dpkg-query -W libc6-dev 2>/dev/null)" != "$libc_before" ]; then rm -f build/*/CMakeFiles/patroni_precompiled.dir/*.pch; fi
}
