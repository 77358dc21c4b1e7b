"""Wheels and source distributions, from a copy of the package in a checkout with its own version."""

import email
import platform
import runpy
import shutil
import struct
import subprocess
import tarfile
import zipfile

import pytest
from conftest import PACKAGE, REPOSITORY

VERSION = "7.1.0+20300131030000.gabc1234"


@pytest.fixture
def checkout(tmp_path):
    shutil.copytree(PACKAGE, tmp_path / "bindings" / "python", ignore=shutil.ignore_patterns("tests", ".*", "__pycache__"))
    shutil.copy(REPOSITORY / "LICENSE", tmp_path)
    (tmp_path / "scripts").mkdir()
    set_version(tmp_path, VERSION)
    return tmp_path


def set_version(checkout, version):
    (checkout / "scripts" / "version").write_text(f"#!/bin/sh\necho {version}\n")
    (checkout / "scripts" / "version").chmod(0o755)


def build(checkout, package="bindings/python", **settings):
    """Returns the name of the wheel, and its files by their last name."""
    name = runpy.run_path(str(checkout / package / "backend.py"))["build_wheel"](str(checkout), settings)
    with zipfile.ZipFile(checkout / name) as wheel:
        return name, {path.rpartition("/")[2]: wheel.read(path) for path in wheel.namelist()}


def arm64_program(checkout, segment, text):
    """Creates an ELF file with one segment. It cannot run on any host."""
    header = struct.pack("<4sBB12xH12xQ14xHH6x", b"\x7fELF", 2, 1, 183, 64, 56, 1)
    (checkout / "patctl").write_bytes(header + struct.pack("<I52x", segment) + text.encode() + b"\0")
    return str(checkout / "patctl")


def test_the_metadata_has_the_version_and_the_extras(checkout):
    name, files = build(checkout, program="none")
    assert name == f"libpatroni-{VERSION}-py3-none-any.whl"
    metadata = email.message_from_bytes(files["METADATA"])
    assert metadata["Version"] == VERSION
    assert metadata.get_all("Provides-Extra") == ["psycopg", "sqlalchemy", "asyncpg", "django"]
    assert 'asyncpg>=0.32.0; extra == "asyncpg"' in metadata.get_all("Requires-Dist")
    assert 'SQLAlchemy[asyncio]>=2.1.11; extra == "sqlalchemy"' in metadata.get_all("Requires-Dist")
    assert all("; extra == " in one for one in metadata.get_all("Requires-Dist")), "the package has no dependencies"


def test_a_source_distribution_keeps_its_version(checkout):
    name = runpy.run_path(str(checkout / "bindings/python/backend.py"))["build_sdist"](str(checkout))
    with tarfile.open(checkout / name) as archive:
        for entry in archive:
            (checkout / "bindings" / entry.name).parent.mkdir(exist_ok=True)
            (checkout / "bindings" / entry.name).write_bytes(archive.extractfile(entry).read())
    set_version(checkout, "8.0.0")
    assert build(checkout, f"bindings/libpatroni-{VERSION}")[0] == f"libpatroni-{VERSION}-py3-none-any.whl"


def test_the_wheel_is_pure_outside_linux(checkout, monkeypatch):
    monkeypatch.setattr("sys.platform", "darwin")
    with zipfile.ZipFile(checkout / build(checkout)[0]) as wheel:
        assert wheel.filename.endswith("-none-any.whl")
        assert "libpatroni/django/base.py" in wheel.namelist()


def test_the_release_build_must_have_the_version_of_the_wheel(checkout, patctl):
    (checkout / "build/release/bin").mkdir(parents=True)
    (checkout / "build/release/bin/patctl").symlink_to(patctl)
    with pytest.raises(SystemExit, match=r"has version 7\.1\.0.* reports `patctl .*Run scripts/build again"):
        build(checkout)
    assert not list(checkout.glob("*.whl"))
    set_version(checkout, subprocess.check_output([patctl, "--version"], text=True).split()[1])
    backend = runpy.run_path(str(checkout / "bindings/python/backend.py"))  # Packing a program with debug information takes long.
    backend["check_version"](backend["find_program"](None), backend["project_version"]())
    assert backend["platforms_of"](backend["RELEASE"])[0].endswith(platform.machine())


@pytest.mark.parametrize(("segment", "tags"), [(1, ["manylinux_2_17_aarch64", "musllinux_1_1_aarch64"]), (3, ["manylinux_2_34_aarch64"])])
def test_a_program_for_another_host(checkout, segment, tags):
    program = arm64_program(checkout, segment, f"GLIBC_2.34\0GLIBC_2.28\0{VERSION}")
    assert "NOTICES" not in build(checkout, program=program)[1]
    (checkout / "NOTICES").write_text("OpenSSL")
    name, files = build(checkout, program=program)
    assert name.endswith(f"-py3-none-{'.'.join(tags)}.whl")
    assert email.message_from_bytes(files["WHEEL"]).get_all("Tag") == [f"py3-none-{tag}" for tag in tags]
    assert (files["patctl"], files["NOTICES"]) == ((checkout / "patctl").read_bytes(), b"OpenSSL")
    assert email.message_from_bytes(files["METADATA"]).get_all("License-File") == ["LICENSE", "NOTICES"]


def test_a_wrong_program_is_refused(checkout):
    set_version(checkout, "7.1.0")
    for program, reason in ((arm64_program(checkout, 1, VERSION), "does not contain that version"), ("patctl", "absolute path"),
                            (str(checkout / "none"), "absolute path"), (str(checkout / "scripts/version"), "not a Linux program")):
        with pytest.raises(SystemExit, match=reason):
            build(checkout, program=program)
