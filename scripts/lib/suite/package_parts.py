"""The parts of scripts/test that run tests/packaging."""

import needs
from jobs import Load, Step
from options import OFFLINE, Options

PACKAGED_FILES = ("README.md", "bindings/*", "scripts/lib/*.bash", "scripts/package*", "tests/packaging/examples/*")


def headers(_options: Options) -> list[Step]:
    """each public header by itself, with GCC and clang"""
    return [Step("headers/alone", "tests/packaging/headers/run", Load.COMPILES, reads=("tests/packaging/headers/*",))]


def release(_options: Options) -> list[Step]:
    """the release build with GCC; valgrind; the examples with an installed library; the packages; needs micromamba"""
    patctl, built = "build/release/bin/patctl", (needs.RELEASE,)
    return [Step("release/libc", rf"ldd {patctl} && ! ldd {patctl} | grep -vE 'linux-vdso|ld-linux|lib(c|m|dl|pthread)\.so'", Load.COMPILES, built),
            Step("release/valgrind", f"{OFFLINE} valgrind -q --error-exitcode=99 {patctl} status --members 127.0.0.1:1; [ $? = 5 ]", Load.COMPILES, built),
            Step("release/examples", f"{OFFLINE} tests/packaging/examples/run", Load.COMPILES, built, PACKAGED_FILES),
            Step("release/versions", "tests/packaging/versions/run", Load.WAITS),
            Step("release/packages", "tests/packaging/packages/run", Load.COMPILES, (*built, needs.PROGRAMS),
                 (*PACKAGED_FILES, "*.md", "tests/docs/check_links.py", "tests/packaging/packages/*"))]


def installs(_options: Options) -> list[Step]:
    """one set of packages on a bare Debian 12 and 13, with Python, Go and C++"""
    return [Step("installs", "tests/packaging/installs/run", Load.COMPILES, (needs.PROGRAMS, needs.RELEASE), (*PACKAGED_FILES, "tests/packaging/installs/*"))]
