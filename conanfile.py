"""The Conan 2 recipe of the library:  conan create . --test-folder tests/packaging/conan -s compiler.cppstd=23"""

import os
import subprocess
from typing import Any, ClassVar

from conan import ConanFile  # type: ignore[import-not-found]
from conan.tools.build import check_min_cppstd  # type: ignore[import-not-found]
from conan.tools.cmake import CMake, CMakeDeps, CMakeToolchain, cmake_layout  # type: ignore[import-not-found]
from conan.tools.env import Environment  # type: ignore[import-not-found]


class Libpatroni(ConanFile):  # type: ignore[misc]
    name = "libpatroni"
    description = "Client library for PostgreSQL clusters that Patroni manages"
    license = "Apache-2.0"
    package_type = "library"
    settings = "os", "arch", "compiler", "build_type"
    options: Any = {"shared": [True, False], "fPIC": [True, False], "simulator": [True, False]}  # noqa: RUF012 Conan replaces it
    default_options: ClassVar = {"shared": False, "fPIC": True, "simulator": True, "boost/*:header_only": True}
    implements = ("auto_shared_fpic",)
    exports_sources = "CMakeLists.txt", "VERSION", "scripts/version", "cmake/*", "src/*", "include/*", "simulator/*", "LICENSE", "README.md"

    def set_version(self) -> None:
        self.version = subprocess.check_output([os.path.join(self.recipe_folder, "scripts/version")], text=True).strip()

    def requirements(self) -> None:
        # The library has a private copy of Boost. A program that uses patroni::asio requires Boost itself.
        self.requires("boost/[>=1.81 <2]", visible=False, libs=False)
        self.requires("openssl/[>=3 <4]")
        self.requires("c-ares/[>=1.18 <2]")
        self.requires("libyaml/[>=0.2.5 <1]")
        self.requires("zlib/[>=1.2.11 <2]")

    def validate(self) -> None:
        check_min_cppstd(self, 23)

    def layout(self) -> None:
        cmake_layout(self)

    def generate(self) -> None:
        CMakeDeps(self).generate()
        toolchain = CMakeToolchain(self)
        toolchain.cache_variables.update({"PATRONI_BUILD_APPS": False, "PATRONI_BUILD_SIMULATOR": bool(self.options.simulator)})
        toolchain.generate()
        environment = Environment()
        environment.define("LIBPATRONI_VERSION", str(self.version))
        environment.vars(self).save_script("version")

    def build(self) -> None:
        cmake = CMake(self)
        cmake.configure()
        cmake.build()

    def package(self) -> None:
        CMake(self).install()

    def package_info(self) -> None:
        # find_package(patroni) uses the installed files, so its targets are the same as without Conan.
        self.cpp_info.set_property("cmake_find_mode", "none")
        self.cpp_info.builddirs = ["lib/cmake/patroni"]
        self.cpp_info.libs = ["patroni_simulator", "patroni"] if self.options.simulator else ["patroni"]
        self.cpp_info.system_libs = ["pthread", "dl"]
