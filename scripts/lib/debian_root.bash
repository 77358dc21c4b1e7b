# A bare Debian in the directory $debian, with a clone of HEAD; sourced after checks.bash. Needs root.
debian=$work/debian

# Runs a bash command in a clone of HEAD. Its mounts and processes end with it.
inside() { # COMMAND
    # shellcheck disable=SC2016
    unshare --mount --pid --fork --kill-child bash -c '
        mount -t proc proc "$0/proc" && mount --rbind /dev "$0/dev" && mount --make-rslave "$0/dev" &&
            exec env -i HOME=/root TERM=dumb PATH=/usr/sbin:/usr/bin:/sbin:/bin chroot "$0" bash -c "cd /libpatroni && $1"' "$debian" "$1"
}
new_root() { # RELEASE
    debootstrap --variant=minbase "$1" "$debian" && git clone --quiet --no-hardlinks . "$debian/libpatroni" &&
        echo "127.0.0.1 localhost" >"$debian/etc/hosts" # as the installer of Debian does
}
