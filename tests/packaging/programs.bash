# Checks of packaged programs; sourced after checks.bash.

# Sets $source, which has the simulated cluster "demo".
start_simulator() {
    local etcd
    coproc simulator { exec "${SIMULATED_ETCD:-build/dev/bin/simulated-etcd}"; }
    read -r etcd <&"${simulator[0]}" || die "the simulator did not start. Run: scripts/build dev"
    printf 'cluster demo 4.1 etcd3\nrun 1\n' >&"${simulator[1]}"
    source=etcd3://$etcd
}
stop_simulator() { exec {simulator[1]}>&-; }

in_root() { env -i "$(command -v unshare)" --map-root-user --root "$@"; } # DIRECTORY COMMAND...

has() { # PATTERN TEXT
    grep -qE -- "$1" <<<"$2" || { printf '%s\n^ lacks: %s\n' "$2" "$1"; return 1; }
}

is_hardened() { # DIRECTORY of the programs, and the LIBRARY of their build
    local program headers symbols
    for program in "$1"/{patctl,patroni-router}; do
        headers=$(readelf --wide --program-headers --dynamic "$program") || return 1
        has 'FLAGS_1.* PIE' "$headers" && has GNU_RELRO "$headers" && has BIND_NOW "$headers" &&
            has 'GNU_STACK.* RW ' "$headers" && ! grep -E 'RPATH|RUNPATH|TEXTREL' <<<"$headers" || return 1
    done
    # In a program, these symbols could come from Debian's libraries alone.
    symbols=$(readelf --wide --symbols "$2" | grep -oE 'UND __\w+' | sort -u)
    has __stack_chk_fail "$symbols" && has '__\w+_chk$' "$symbols"
}

# Links patctl once more, and prints the archives that the linker takes from outside this project.
linked_archives() { # BUILD
    local command
    command=$(ninja -C "$1" -t commands -s bin/patctl | sed -E 's/^: && //; s/ && .*//') || return 1
    (cd "$1" && eval "$command -Wl,--trace -o '$work/linked'" | grep '\.a$' | grep -vE '^(src|apps)/' | xargs -d '\n' realpath | sort -u)
}
package_with() { # BUILD ARCHIVE
    local package
    case ${2##*/} in libstdc++.a | libgcc*.a | libatomic*.a) echo gcc; return ;; esac # The compiler need not be from a package.
    if [[ $2 != */"$1"/libraries/* ]]; then
        dpkg-query --search "$2" | cut -d : -f 1
        return
    fi
    for package in "$1"/libraries/debs/*.deb; do
        if dpkg-deb --contents "$package" | grep "/${2##*/}$" >/dev/null; then dpkg-deb --field "$package" Package; fi
    done
}
has_all_notices() { # BUILD NOTICES
    local archives archive titles
    titles=$(grep '^======== ' "$2") && archives=$(linked_archives "$1") && has libcrypto "$archives" || return 1
    while read -r archive; do
        if [[ $archive == *_nonshared.a ]]; then continue; fi # glibc permits linking these without any condition.
        has "^======== $(package_with "$1" "$archive" | sed 's/+/\\+/g') [0-9]" "$titles" || return 1
    done <<<"$archives"
    has libboost "$titles" && grep -q 'TERMS AND CONDITIONS FOR USE, REPRODUCTION' "$2" # OpenSSL's licence, not only its name
}
wheel_matches() { # WHEEL DIRECTORY: it has the patctl and the notices of that directory
    local content
    content=$(mktemp -d -p "$work") && python3 -m zipfile --extract "$1" "$content" &&
        cmp "$content/libpatroni/bin/patctl" "$2/patctl" && cmp "$content"/*.dist-info/licenses/NOTICES "$2/NOTICES"
}

# The program must query a server only while its certificate is among the authorities of RHEL or of Debian.
trusts_system_authorities() ( # ROOT PROGRAM
    cd "$(mktemp -d -p "$work")" && echo '{}' >patroni || exit 1
    openssl req -x509 -newkey ed25519 -nodes -subj /CN=member -addext subjectAltName=IP:127.0.0.1 -keyout key -out certificate || exit 1
    openssl s_server -accept 127.0.0.1:0 -key key -cert certificate -WWW >log 2>&1 &
    trap 'kill $!' EXIT
    until address=$(grep -soP '^ACCEPT \K.*' log); do kill -0 $! && sleep 0.1 || exit 1; done
    query=(in_root "$1" "$2" status --members "https://$address" --timeout 30)

    has certificate "$("${query[@]}" 2>&1)" && ! grep FILE: log || exit 1
    for bundle in /etc/pki/tls/certs/ca-bundle.crt /etc/ssl/certs/ca-certificates.crt; do
        requests=$(grep -c FILE: log)
        install -D certificate "$1$bundle"
        "${query[@]}"
        rm "$1$bundle"
        [ "$(grep -c FILE: log)" -gt "$requests" ] || die "the authority in $bundle is not trusted"
    done
)
