"""Creates the wheel with the program `patctl`. A PEP 517 backend without dependencies.

In a checkout, the wheel contains build/release/bin/patctl. If that does not exist, the backend builds a patctl without optimisation, in a third of the
time. Without the compiler and libraries, the build fails. Outside Linux, and from a source distribution, the wheel has no program.

`--config-settings program=/PATH` packs another patctl, such as a static or cross-built one. `program=none` creates a wheel without the program.
The program must have the version of the wheel. A file NOTICES beside the program is packed with it.
For a program of this checkout, scripts/lib/notices writes that text.
"""

from __future__ import annotations

import base64
import contextlib
import hashlib
import io
import pathlib
import re
import shutil
import struct
import subprocess
import sys
import tarfile
import tomllib
import zipfile
from typing import Any

HERE = pathlib.Path(__file__).resolve().parent
PROJECT = HERE.parents[1]
RELEASE = PROJECT / "build" / "release" / "bin" / "patctl"
#: Without optimisation, `patctl follow` still responds within 0.1 ms.
QUICK = PROJECT / "build" / "wheel" / "bin" / "patctl"
BUILD = (
    ["cmake", "--preset", "dev", "-B", "build/wheel", "-DPATRONI_STATIC_DEPENDENCIES=ON", "-DPATRONI_BUILD_SIMULATOR=OFF",
     "-DPATRONI_BUILD_TESTS=OFF", "-DCMAKE_EXE_LINKER_FLAGS="],  # without lld
    ["cmake", "--build", "build/wheel", "--target", "patctl"])
NEEDED = ("cmake", "ninja")
#: The architectures in platform tags, by the class (1: 32 bits), byte order (1: little-endian) and machine in the ELF header.
ARCHITECTURES = {(2, 1, 62): "x86_64", (2, 1, 183): "aarch64", (2, 1, 21): "ppc64le", (2, 2, 22): "s390x", (2, 1, 243): "riscv64",
                 (1, 1, 3): "i686", (1, 1, 40): "armv7l"}
#: The type of the ELF segment that names the dynamic loader.
PT_INTERP = 3


def build_wheel(wheel_directory: str, config_settings: dict[str, str] | None = None, metadata_directory: str | None = None) -> str:
    """Creates the wheel and returns its name."""
    fields = project()
    program = find_program((config_settings or {}).get("program"))
    files = {str(path.relative_to(HERE)): path.read_bytes() for path in package_files()}
    licences = {"LICENSE": licence()}
    platforms = ["any"]
    info = f"libpatroni-{fields['version']}.dist-info/"
    if program:
        platforms = platforms_of(program)
        check_version(program, fields["version"])
        files["libpatroni/bin/patctl"] = program.read_bytes()
        files[info + "entry_points.txt"] = b"[console_scripts]\npatctl = libpatroni.program:main\n"
        if notices := notices_of(program):
            licences["NOTICES"] = notices
        else:
            say(f"the wheel lacks the notices of the libraries in {program}. Before you distribute it, put a file NOTICES beside that program")
    files[info + "METADATA"] = metadata(fields, list(licences))
    files.update({f"{info}licenses/{name}": content for name, content in licences.items()})
    tags = "".join(f"Tag: py3-none-{platform}\n" for platform in platforms)
    files[info + "WHEEL"] = f"Wheel-Version: 1.0\nGenerator: libpatroni\nRoot-Is-Purelib: {str(not program).lower()}\n{tags}".encode()
    rows = [f"{name},sha256={digest(content)},{len(content)}\n" for name, content in files.items()]
    files[info + "RECORD"] = "".join([*rows, f"{info}RECORD,,\n"]).encode()
    name = f"libpatroni-{fields['version']}-py3-none-{'.'.join(platforms)}.whl"
    with zipfile.ZipFile(pathlib.Path(wheel_directory, name), "w", zipfile.ZIP_DEFLATED) as wheel:
        for path, content in files.items():
            entry = zipfile.ZipInfo(path)  # With the date 1980, equal files result in equal wheels.
            entry.compress_type = zipfile.ZIP_DEFLATED
            entry.external_attr = (0o100755 if path.endswith("/patctl") else 0o100644) << 16
            wheel.writestr(entry, content)
    return name


def build_sdist(sdist_directory: str, config_settings: dict[str, str] | None = None) -> str:
    """Creates an archive with only the Python sources."""
    fields = project()
    directory = f"libpatroni-{fields['version']}"
    sources = [HERE / name for name in ("backend.py", "pyproject.toml", "README.md")] + package_files()
    files = {str(path.relative_to(HERE)): path.read_bytes() for path in sources}
    files["PKG-INFO"], files["LICENSE"] = metadata(fields, ["LICENSE"]), licence()
    with tarfile.open(pathlib.Path(sdist_directory, directory + ".tar.gz"), "w:gz") as archive:
        for name, content in files.items():
            entry = tarfile.TarInfo(f"{directory}/{name}")
            entry.size = len(content)
            archive.addfile(entry, io.BytesIO(content))
    return directory + ".tar.gz"


def package_files() -> list[pathlib.Path]:
    """Returns the sources of the package."""
    return sorted([*HERE.glob("libpatroni/**/*.py"), HERE / "libpatroni" / "py.typed"])


def find_program(setting: str | None) -> pathlib.Path | None:
    """Returns the patctl to pack, for the value of `--config-settings program=`."""
    if setting == "none":
        return None
    if setting is not None:
        # pip runs the backend in another directory than that of the user.
        if not pathlib.Path(setting).is_absolute() or not pathlib.Path(setting).is_file():
            raise SystemExit(f"libpatroni: program={setting} is not the absolute path of a file. Give the absolute path of patctl, or `none`.")
        return pathlib.Path(setting)
    if sys.platform != "linux" or (HERE / "PKG-INFO").exists():  # A source distribution does not contain the sources of patctl.
        return None
    if RELEASE.exists():
        return RELEASE
    missing = [name for name in NEEDED if not shutil.which(name)]
    if missing:
        raise no_program(f"cannot build patctl without {', '.join(missing)}. Run scripts/install-dependencies build dev, or install a wheel")
    say("building patctl, which takes about 7 minutes of CPU time. A wheel of a release installs in seconds")
    is_built = all(subprocess.run(command, cwd=PROJECT, stdout=sys.stderr, check=False).returncode == 0 for command in BUILD)
    if not is_built:
        raise no_program("patctl could not be built")
    return QUICK


def notices_of(program: pathlib.Path) -> bytes | None:
    """Returns the licences of the libraries in the program, if they are known."""
    if program.with_name("NOTICES").is_file():
        return program.with_name("NOTICES").read_bytes()
    if program not in (RELEASE, QUICK) or not shutil.which("dpkg-query"):
        return None
    listed = subprocess.run([PROJECT / "scripts" / "lib" / "notices"], stdout=subprocess.PIPE, check=False)
    return listed.stdout if listed.returncode == 0 else None


def no_program(reason: str) -> SystemExit:
    """The package needs patctl, but it can be installed in another way."""
    return SystemExit(f"libpatroni: {reason}. If patctl is installed separately: pip install --config-settings program=none ...")


def check_version(program: pathlib.Path, version: str) -> None:
    """Refuses a program of another version. A program that cannot run on this host must contain the version as a string."""
    printed = ""
    with contextlib.suppress(OSError, subprocess.SubprocessError):
        printed = subprocess.run([program, "--version"], capture_output=True, text=True, timeout=60, check=True).stdout.strip()
    if printed == f"patctl {version}":
        return
    if not printed and re.search(rb"(?<![\d.])" + re.escape(version.encode()) + rb"[\0\n]", program.read_bytes()):
        return
    found = f"reports `{printed}`" if printed else "does not run on this host and does not contain that version"
    remedy = "Run scripts/build again" if program == RELEASE else "Build it from the same commit"
    raise SystemExit(f"libpatroni: the wheel has version {version}, but {program} {found}. {remedy}.")


def platforms_of(program: pathlib.Path) -> list[str]:
    """Returns the platform tags for the architecture of the program and the oldest C library that it supports."""
    content = program.read_bytes()
    try:
        magic, size, byte_order = struct.unpack_from("4sBB", content)
        order = "<" if byte_order == 1 else ">"
        machine, start, step, count = struct.unpack_from(order + ("18xH8xI10xHH" if size == 1 else "18xH12xQ14xHH"), content)
        architecture = ARCHITECTURES.get((size, byte_order, machine)) if magic == b"\x7fELF" else None
        segments = [struct.unpack_from(order + "I", content, start + number * step)[0] for number in range(count)] if architecture else []
    except struct.error:
        architecture = None
    if not architecture:
        raise SystemExit(f"libpatroni: {program} is not a Linux program for {', '.join(ARCHITECTURES.values())}. Give the path of patctl itself.")
    if PT_INTERP not in segments:  # A static program needs no C library. pip accepts these versions on every architecture.
        return [f"manylinux_2_17_{architecture}", f"musllinux_1_1_{architecture}"]
    versions = [int(minor) for minor in re.findall(rb"GLIBC_2\.(\d+)", content)]
    return [f"manylinux_2_{max(17, *versions)}_{architecture}" if versions else f"linux_{architecture}"]


def project() -> dict[str, Any]:
    """Returns the fields of pyproject.toml, and the version of the project."""
    fields = tomllib.loads((HERE / "pyproject.toml").read_text(encoding="utf-8"))["project"]
    return {**fields, "version": project_version()}


def project_version() -> str:
    """Returns the version in PKG-INFO of an sdist, or the output of scripts/version in a checkout."""
    if (HERE / "PKG-INFO").exists():
        return str(re.findall(r"\nVersion: (.*)", (HERE / "PKG-INFO").read_text(encoding="utf-8"))[0])
    script = PROJECT / "scripts" / "version"
    return subprocess.run([script], cwd=PROJECT, stdout=subprocess.PIPE, text=True, check=True).stdout.strip()


def metadata(fields: dict[str, Any], licences: list[str]) -> bytes:
    """Returns METADATA of the wheel, which is also PKG-INFO of the sdist."""
    lines = ["Metadata-Version: 2.4", f"Name: {fields['name']}", f"Version: {fields['version']}", f"Summary: {fields['description']}",
             f"License-Expression: {fields['license']}", *(f"License-File: {name}" for name in licences),
             f"Requires-Python: {fields['requires-python']}", "Description-Content-Type: text/markdown"]
    for extra, requirements in fields["optional-dependencies"].items():
        lines += [f"Provides-Extra: {extra}", *(f'Requires-Dist: {one}; extra == "{extra}"' for one in requirements)]
    return "\n".join([*lines, "", (HERE / fields["readme"]).read_text(encoding="utf-8")]).encode()


def licence() -> bytes:
    """Returns the licence of the project. An sdist has a copy."""
    return next(path for path in (HERE / "LICENSE", PROJECT / "LICENSE") if path.exists()).read_bytes()


def digest(content: bytes) -> str:
    """Returns the digest in the format of RECORD."""
    return base64.urlsafe_b64encode(hashlib.sha256(content).digest()).rstrip(b"=").decode()


def say(text: str) -> None:
    """pip hides the output of a build unless it fails, so the text also goes to the terminal."""
    print(f"libpatroni: {text}", file=sys.stderr, flush=True)
    with contextlib.suppress(OSError), open("/dev/tty", "w", encoding="utf-8") as terminal:
        print(f"\nlibpatroni: {text}", file=terminal)
