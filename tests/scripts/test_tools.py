"""Tests how the scripts get their tools. The package managers only print their arguments; tests/scripts/places runs the real ones."""

import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
BASIC_PROGRAMS = ("bash", "cat", "chmod", "cksum", "comm", "cut", "dirname", "mkdir", "mv", "nproc", "rm", "sed", "sort", "touch")


class Ways(unittest.TestCase):
    """Each test begins as an ordinary user on Fedora, without any tool."""

    def setUp(self):
        self.top = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(" with space")))
        shutil.copytree(ROOT / "scripts", self.top / "scripts")
        shutil.copy(ROOT / "environment.yml", self.top)
        self.bin = self.top / "bin"
        self.bin.mkdir()
        for name in BASIC_PROGRAMS:
            (self.bin / name).symlink_to(shutil.which(name))
        self.add_program("id", "echo 1000")
        (self.top / "os-release").write_text("ID=fedora\nVERSION_ID=42\n")

    def add_program(self, name, body):
        (self.bin / name).write_text(f"#!/bin/sh\n{body}\n")
        (self.bin / name).chmod(0o755)

    def add_apt(self, name, version, installed=""):
        (self.top / "os-release").write_text(f"ID={name}\nVERSION_ID={version}\n")
        self.add_program("apt-get", "")
        self.add_program("dpkg-query", f"echo installed {installed}")
        self.add_program("sudo", 'echo "sudo $*"')

    def add_conda(self, name="micromamba"):
        self.add_program(name, f'echo "{name} $*" >&2; exit 1')

    def run_script(self, *command, **variables):
        environment = {"PATH": str(self.bin), "HOME": str(self.top)} | variables | {"OS_RELEASE": str(self.top / "os-release")}
        ended = subprocess.run(command, cwd=self.top, env=environment, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
        return ended.returncode, ended.stdout

    def output_of_demo(self):
        return self.run_script("scripts/demo")[1]

    def assert_only_conda_is_used(self):
        self.add_conda()
        output = self.output_of_demo()
        self.assertIn("micromamba create", output)
        self.assertNotIn("install_packages", output)

    def test_present_tools_come_first(self):
        self.add_apt("debian", "13")
        self.add_conda()
        _, output = self.run_script("scripts/demo", **os.environ | {"PATH": f"{self.bin}:{os.environ['PATH']}"})
        self.assertIn("building patctl-demo", output)
        self.assertNotIn("installing", output)

    def test_packages_of_the_system(self):
        for name, version, boost in (("debian", "12", "libboost1.81-dev"), ("debian", "13", "libboost-dev"), ("ubuntu", "24.04", "libboost-dev")):
            self.add_apt(name, version)
            self.assertRegex(self.output_of_demo(), f"sudo scripts/lib/install_packages --no-remove .* clang-22 .* {boost} .* libgmock-dev")

    def test_a_release_without_clang_22(self):
        self.add_apt("debian", "15")
        self.add_program("apt-get", 'case "$*" in *clang-22*) exit 100; esac')
        self.assertIn("install_packages --no-remove ccache cmake g++", self.output_of_demo())

    def test_each_kind_of_conda(self):
        for name in ("conda", "mamba", "micromamba"):
            self.add_conda(name)
            self.assertRegex(self.output_of_demo(), f"\n{name} create .*/libpatroni-conda/[0-9]+ --override-channels --channel conda-forge gcc.* etcd")

    def test_conda_if_sudo_refuses(self):
        self.add_apt("debian", "13")
        self.add_program("sudo", "exit 1")
        self.assert_only_conda_is_used()

    def test_conda_if_the_system_is_too_old(self):
        self.add_apt("ubuntu", "22.04")
        self.assert_only_conda_is_used()

    def test_conda_if_a_package_is_too_old(self):
        self.add_apt("debian", "13")
        for dependency in ("g++ (>= 4:16)", "cmake (>= 4.4)"):
            self.add_program("apt-get", f'[ "$*" != "--simulate satisfy {dependency}" ]')
            self.assert_only_conda_is_used()

    def test_conda_if_apt_would_remove_boost(self):
        self.add_apt("debian", "12", installed="libboost1.74-dev")
        self.assert_only_conda_is_used()

    def test_refusal_names_the_tools_and_both_ways(self):
        self.add_program("ninja", "")
        self.add_program("cmake", "echo cmake version 3.9.6")
        for script in ("scripts/demo", "scripts/test"):
            code, output = self.run_script(script)
            self.assertNotEqual(code, 0)
            self.assertRegex(output, "(?s)CMake 4.4.*packages of your system.*conda-forge")
            self.assertNotIn("Ninja", output)

    def test_further_postgres_versions(self):
        for version, reason in (("18", "micromamba is not on PATH"), ("12", "from 13 to 18")):
            code, output = self.run_script("scripts/lab-install", "--postgres", version)
            self.assertEqual(code, 1)
            self.assertIn(reason, output)


if __name__ == "__main__":
    result = unittest.main(exit=False).result
    wrong = len(result.failures) + len(result.errors)
    print(f"{result.testsRun - wrong} passed, {wrong} failed, {len(result.skipped)} skipped")
    sys.exit(wrong != 0)
