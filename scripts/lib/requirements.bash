# The tools that each group of scripts/install-dependencies needs, and how to recognize them on any Linux; sourced.

has_programs() { type -P "$@" >/dev/null; }

clang_command() { # prints clang with the standard library of the g++ on PATH, instead of that of the distribution
    echo "clang++-22 --gcc-install-dir=$(dirname "$(g++ -print-libgcc-file-name)")"
}

compiler() { # prints the C++ compiler that cmake/dev_compiler.cmake chooses
    if [ -n "${CXX-}" ]; then
        echo "$CXX"
    elif has_programs clang++-22 ld.lld-22 g++; then
        clang_command
    else
        echo c++
    fi
}

preprocessor_confirms() { # CONDITION [HEADER]
    local command prefixes prefix
    read -ra command <<<"$(compiler) ${CXXFLAGS-}"
    IFS=: read -ra prefixes <<<"${CMAKE_PREFIX_PATH-}"
    for prefix in "${prefixes[@]}"; do command+=(-isystem "$prefix/include"); done
    printf '#include <%s>\n#if !(%s)\n#error\n#endif\n' "${2:-version}" "$1" | "${command[@]}" -std=c++23 -E -x c++ -
}

has_header() { preprocessor_confirms "__has_include(<$1>)"; }

has_cmake() { # MINIMUM
    local version
    read -r _ _ version < <(cmake --version) && printf '%s\n' "$1" "$version" | sort --version-sort --check
}

is_suitable_python() { "$1" -c 'import sys; sys.exit(sys.version_info < (3, 15))' 2>/dev/null; }

need() { # NAME 'PACKAGE...' PROBE...
    if ! "${@:3}" >/dev/null 2>&1; then printf '%s\t%s\n' "$1" "$2"; fi
}

missing_for_group() {
    case $1 in
        build)
            need "GCC 16+" g++ preprocessor_confirms '_GLIBCXX_RELEASE >= 16 || _LIBCPP_VERSION >= 220000'
            need "CMake 4.4+" cmake has_cmake 4.4
            need Ninja ninja-build has_programs ninja
            need "Boost 1.81+" libboost-dev preprocessor_confirms 'BOOST_VERSION >= 108100' boost/version.hpp
            need "OpenSSL 3+" libssl-dev preprocessor_confirms 'OPENSSL_VERSION_MAJOR >= 3' openssl/opensslv.h
            need c-ares libc-ares-dev has_header ares.h
            need libyaml libyaml-dev has_header yaml.h
            need zlib zlib1g-dev has_header zlib.h
            need SQLite libsqlite3-dev has_header sqlite3.h
            need utf8proc libutf8proc-dev has_header utf8proc.h
            ;;
        dev)
            need pkg-config pkg-config has_programs pkg-config
            need "GoogleTest with gMock" "libgtest-dev libgmock-dev" has_header gmock/gmock.h
            need libpq libpq-dev pkg-config --exists libpq
            need libpqxx libpqxx-dev pkg-config --exists libpqxx
            need "Python 3" python3 has_programs python3
            ;;
        test)
            missing_for_group dev
            missing_for_group python
            need "the program openssl" openssl has_programs openssl
            ;;
        python)
            need "Python 3.15+" python3 is_suitable_python python3
            need "Python's venv" python3-venv python3 -c 'import ensurepip'
            ;;
        docs)
            need "CMake 4.4+" cmake has_cmake 4.4
            ;;
        servers)
            need "a PostgreSQL server" postgresql scripts/lib/find_postgres
            need "etcd and etcdctl" "etcd-server etcd-client" has_programs etcd etcdctl
            ;;
    esac
}

missing_tools() { # GROUP...: prints a line for each missing tool, with its name, a tab, and its Debian packages
    local group
    for group; do missing_for_group "$group"; done
}
