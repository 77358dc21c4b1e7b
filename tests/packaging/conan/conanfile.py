"""Conan's test package: builds the examples, and runs one on a simulated cluster."""

import os

from conan import ConanFile
from conan.tools.cmake import CMake, cmake_layout


class Examples(ConanFile):
    settings = "os", "arch", "compiler", "build_type"
    generators = "CMakeToolchain", "CMakeDeps"

    def requirements(self):
        self.requires(self.tested_reference_str)

    def layout(self):
        cmake_layout(self)

    def build(self):
        cmake = CMake(self)
        cmake.configure(build_script_folder="../../../examples")
        cmake.build(target="04_test_with_simulator")

    def test(self):
        self.run(os.path.join(self.cpp.build.bindir, "04_test_with_simulator"), env="conanrun")
