# A bare Debian in the directory $debian, with a clone of HEAD; sourced after checks.bash. Needs root.
debian=$work/debian
authorities=/etc/ssl/certs/ca-certificates.crt
[ -z "$(git status --porcelain)" ] || die "there are uncommitted changes, which a clone would not have. Commit or remove them"
compiler_cache=$(ccache --get-config cache_dir) && mkdir -p "$compiler_cache" || exit 1

inside() { # COMMAND: runs it with bash, in the clone
    scripts/lib/enter_root "$debian" "$compiler_cache" bash -c "cd /libpatroni && $1"
}
bare_root() { # RELEASE
    debootstrap --variant=minbase "$1" "$debian" && echo "127.0.0.1 localhost" >"$debian/etc/hosts" # as the installer of Debian does
}
add_micromamba() { # with the authorities of this host, which a mirror or a proxy of its network can need
    install "$(command -v micromamba)" "$debian/usr/bin" && install -D -m 644 $authorities "$debian$authorities" &&
        cp -r /usr/local/share/ca-certificates "$debian/usr/local/share"
}
new_root() { # RELEASE
    bare_root "$1" && git clone --quiet --no-hardlinks . "$debian/libpatroni"
}
