#!/usr/bin/env python3
"""Compares the processor time of a first build with that of an earlier commit:  bench/build.py program|tests [COMMIT]

`program` builds the README's first program through add_subdirectory, with the build type Release. `tests` runs scripts/demo and
then scripts/test. Each commit gets a fresh clone and no compiler cache. Both run at the same time, because the speed of a shared
host changes within minutes. Install the packages and servers first.
"""

import argparse
import concurrent.futures
import os
import pathlib
import subprocess
import sys
import tempfile

ROOT = pathlib.Path(__file__).resolve().parents[1]
PROJECT = """cmake_minimum_required(VERSION 4.4)
project(first_program CXX)
add_subdirectory(libpatroni)
add_executable(program libpatroni/examples/01_status.cpp)
target_link_libraries(program PRIVATE $<IF:$<TARGET_EXISTS:patroni::client>,patroni::client,patroni::patroni>)
"""
COMMANDS = {
    "program": "cmake -G Ninja -B build -DCMAKE_BUILD_TYPE=Release && cmake --build build -j 2 && strip build/program",
    "tests": "cd libpatroni && scripts/demo && scripts/test",
}


def processor_seconds(commit: str, what: str) -> float:
    with tempfile.TemporaryDirectory() as name:
        directory = pathlib.Path(name)
        directory.chmod(0o755)  # The servers of the tests run as another user.
        subprocess.run(["git", "clone", "--quiet", ROOT, directory / "libpatroni"], check=True)
        subprocess.run(["git", "checkout", "--quiet", commit], cwd=directory / "libpatroni", check=True)
        (directory / "CMakeLists.txt").write_text(PROJECT, encoding="utf-8")
        log = directory / "log"
        with log.open("wb") as output:
            process = subprocess.Popen(["sh", "-c", COMMANDS[what]], cwd=directory, env=os.environ | {"CCACHE_DISABLE": "1"},
                                       stdout=output, stderr=output)
            _, status, usage = os.wait4(process.pid, 0)
        seconds = usage.ru_utime + usage.ru_stime
        print(f"{commit}: {seconds:.0f} s")
        if status != 0:
            sys.exit(f"{commit} has failed:\n{log.read_text(encoding='utf-8', errors='replace')[-5000:]}")
        if what == "program":
            print(f"{commit}: the stripped program has {(directory / 'build/program').stat().st_size / 1e6:.1f} MB")
        return seconds


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("what", choices=COMMANDS)
    parser.add_argument("commit", nargs="?", default="44b8e4a5")
    options = parser.parse_args()
    with concurrent.futures.ThreadPoolExecutor() as pool:
        now, before = pool.map(lambda commit: processor_seconds(commit, options.what), ("HEAD", options.commit))
    print(f"ratio: {now / before:.2f}")


if __name__ == "__main__":
    main()
