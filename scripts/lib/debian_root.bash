# A bare Debian in the directory $debian, with a clone of HEAD; sourced after checks.bash. Needs root.
debian=$work/debian
[ -z "$(git status --porcelain)" ] || die "there are uncommitted changes, which a clone would not have. Commit or remove them"
compiler_cache=$(ccache --get-config cache_dir) && mkdir -p "$compiler_cache" || exit 1

# Runs a bash command in a clone of HEAD. Its mounts and processes end with it. It shares the compiler cache of this machine.
inside() { # COMMAND
    # shellcheck disable=SC2016
    unshare --mount --pid --fork --kill-child bash -c '
        mount -t proc proc "$0/proc" && mount --rbind /dev "$0/dev" && mount --make-rslave "$0/dev" &&
            mkdir -p "$0/ccache" && mount --bind "$2" "$0/ccache" &&
            exec env -i HOME=/root CCACHE_DIR=/ccache TERM=dumb PATH=/usr/sbin:/usr/bin:/sbin:/bin chroot "$0" bash -c "cd /libpatroni && $1"' \
        "$debian" "$1" "$compiler_cache"
}
new_root() { # RELEASE
    debootstrap --variant=minbase "$1" "$debian" && git clone --quiet --no-hardlinks . "$debian/libpatroni" &&
        echo "127.0.0.1 localhost" >"$debian/etc/hosts" # as the installer of Debian does
}
