"""A patctl that is installed, but cannot start."""

import pytest

from libpatroni import ConfigurationError, Monitor, program

OLD_GLIBC = """#!/bin/sh\necho "patctl: libc.so.6: version 'GLIBC_2.99' not found (required by patctl)" >&2; exit 1"""


@pytest.mark.parametrize("place", ["PATCTL", "PATH", "wheel"])
@pytest.mark.parametrize(("content", "mode", "remedy"), [
    ("#!/bin/sh\n", 0o644, "chmod"), ("#!/no/such/loader\n", 0o755, "without glibc"), ("\x7fELF", 0o755, "for this platform"),
    (OLD_GLIBC, 0o755, "static patctl")], ids=["mode", "loader", "format", "glibc"])
def test_the_error_has_the_remedy(tmp_path, monkeypatch, place, content, mode, remedy):
    file = tmp_path / "patctl"
    file.write_text(content)
    file.chmod(mode)
    monkeypatch.setenv("PATCTL", str(file) if place == "PATCTL" else "")
    monkeypatch.setenv("PATH", str(tmp_path if place == "PATH" else tmp_path / "none"))
    monkeypatch.setattr(program, "BUNDLED", file if place == "wheel" else tmp_path / "none")
    with pytest.raises(ConfigurationError, match=f"{file} cannot be started.*{remedy}"):
        Monitor("etcd3://127.0.0.1:1")
