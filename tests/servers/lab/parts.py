"""Finds the programs that scripts/lab-install has installed."""

import functools
import importlib
import os
import pathlib
import re
import shutil
import socket
import subprocess
import sys
import sysconfig

NEWEST = "5.0.0"
MODERN = "4.1.6"  # the default
OLD = "0.90"
ETCD_OF_KUBERNETES = "3.6.16"
REPOSITORY = pathlib.Path(__file__).resolve().parents[3]


class Missing(Exception):
    """A part of the lab is not installed. The message has the solution."""


def home():
    """The directory of lab-install."""
    if os.environ.get("PATRONI_LAB"):
        return pathlib.Path(os.environ["PATRONI_LAB"])
    if os.geteuid() == 0:
        return pathlib.Path("/var/cache/libpatroni-lab")
    cache = os.environ.get("XDG_CACHE_HOME") or pathlib.Path.home() / ".cache"
    return pathlib.Path(cache) / "libpatroni-lab"


def loopback_only():
    """For tests with addresses of other hosts, such as those of pods: no packet may leave this machine."""
    if [name for _, name in socket.if_nameindex()] != ["lo"]:
        raise Missing("this network reaches other hosts: run the test with scripts/lib/offline")


def program(name):
    path = shutil.which(name)
    if not path:
        raise Missing(f"no {name} on PATH (scripts/lab-install installs it)")
    return path


def venv(version):
    """Returns the virtual environment of a Patroni version."""
    folder = home() / f"patroni-{version}"
    if not (folder / ".complete").exists():
        raise Missing(f"no Patroni {version} in {home()} (scripts/lab-install --patroni {version})")
    return folder


def library(name):
    """Imports a module of requirements.txt from the lab, such as kazoo.client or psycopg2."""
    folder = sysconfig.get_path("platlib", "venv", {"platbase": home() / "libraries"})
    if folder not in sys.path:
        sys.path.append(folder)
    try:
        return importlib.import_module(name)
    except ImportError:
        raise Missing(f"no {name} for {sys.executable} in the lab (scripts/lab-install installs it for the Python of scripts/test)") from None


def installed_versions():
    """Returns all installed Patroni versions, oldest first."""
    names = [marker.parent.name.removeprefix("patroni-") for marker in home().glob("patroni-*/.complete")]
    return sorted(names, key=lambda version: [int(part) for part in version.split(".")])


@functools.cache
def system_postgres() -> pathlib.Path:
    """Returns the directory with the programs of this system's PostgreSQL, whichever version that is."""
    found = subprocess.run([REPOSITORY / "scripts/lib/find_postgres"], stdout=subprocess.PIPE, text=True, check=False)
    if found.returncode:
        raise Missing("no PostgreSQL server (scripts/lab-install installs it)")
    return pathlib.Path(found.stdout.strip())


def postgres(major):
    """Returns the directory with the programs of a major version. Debian's is used if lab-install has not installed that version."""
    folder = home() / f"postgresql-{major}"
    if (folder / ".complete").exists():
        return folder / "bin"
    debian = pathlib.Path(f"/usr/lib/postgresql/{major}/bin")
    if not (debian / "postgres").exists():
        raise Missing(f"no PostgreSQL {major} in {home()} (scripts/lab-install --postgres {major})")
    return debian


def postgres_96():
    folder = home() / "postgresql-9.6"
    if not (folder / ".complete").exists():
        raise Missing(f"no PostgreSQL 9.6 in {home()} (scripts/lab-install --only 0.90 installs it, only for x86_64)")
    return folder / "bin"


def consul():
    """Returns $CONSUL, the consul in PATH, or that of the lab."""
    path = os.environ.get("CONSUL") or shutil.which("consul") or home() / "consul-1.15.3/consul"
    if not os.access(path, os.X_OK):
        raise Missing("no Consul (scripts/lab-install --consul builds it; $CONSUL names another one)")
    return path


def etcd(version=None):
    """Returns the etcd of the system, or a newer one of the lab."""
    if not version:
        return program("etcd")
    path = home() / f"etcd-{version}/etcd"
    if not os.access(path, os.X_OK):
        raise Missing(f"no etcd {version} (scripts/lab-install --etcd builds it)")
    return path


@functools.cache
def etcd_has_v2(version: str | None = None) -> bool:
    """etcd 3.6 has dropped the v2 API."""
    usage = subprocess.run([etcd(version), "--help"], capture_output=True, text=True, check=False)
    return "--enable-v2" in usage.stdout + usage.stderr


def kubernetes(name):
    path = home() / "kubernetes-1.34/bin" / name
    if not os.access(path, os.X_OK):
        raise Missing("no Kubernetes (scripts/lab-install --kubernetes installs it)")
    return path


def server_version(bin_dir):
    """Returns server_version_num, such as 90624 for 9.6.24 and 150007 for 15.7."""
    text = subprocess.run([bin_dir / "postgres", "--version"], capture_output=True, text=True, check=True).stdout
    numbers = [int(part) for part in re.search(r"[0-9]+(\.[0-9]+)+", text)[0].split(".")]
    if numbers[0] >= 10:
        return numbers[0] * 10000 + numbers[1]
    return numbers[0] * 10000 + numbers[1] * 100 + numbers[2]


def patctl():
    """Returns the program under test: $PATCTL or the newest one in build*/."""
    if not os.environ.get("PATCTL"):
        return built("patctl")
    path = pathlib.Path(os.environ["PATCTL"]).resolve()
    if not os.access(path, os.X_OK):
        raise Missing(f"PATCTL={path} is not a program")
    return path


def built(name):
    """Returns a program of this project, next to $PATCTL or from the newest build*/. A release build has no test programs."""
    if os.environ.get("PATCTL") and os.access(neighbour := patctl().with_name(name), os.X_OK):
        return neighbour
    candidates = [*REPOSITORY.glob(f"build*/bin/{name}"), *REPOSITORY.glob(f"build*/*/bin/{name}")]
    found = [path for path in candidates if path.is_file() and os.access(path, os.X_OK)]
    if not found:
        raise Missing(f"no {name} (build it: scripts/build dev)")
    return max(found, key=lambda path: path.stat().st_mtime)
