"""The builds and the installations that steps need."""

from jobs import Job, Load

NEWEST_PATRONI = "5.0.0"
# Labs need these versions beside the usual ones, which are Patroni 5.0.0, 4.1.6 and 0.90, the system's PostgreSQL, and 9.6.
OLDER_PATRONI = "3.3.11"
POSTGRES_VERSIONS = ("13", "14", "15", "16", "17", "18")


def build(preset: str, title: str = "", targets: str = "all") -> Job:
    return Job(f"build {preset} {title}".rstrip(), f"cmake --preset {preset} && cmake --build --preset {preset} --target {targets}", Load.COMPILES)


def lab(title: str, options: str) -> Job:
    return Job(f"install {title}", f"scripts/lab-install {options}".rstrip(), Load.INSTALLS)


def patroni(version: str) -> Job:
    return lab(f"Patroni {version}", f"--only 4.1 --patroni {version}")


def python_tools(title: str, directory: str, requirements: str) -> Job:
    return Job(f"install {title}", f"scripts/lib/python_tools {directory} {requirements}", Load.INSTALLS)


def python_drivers(age: str) -> Job:
    return Job(f"install the {age} drivers for Python", f"bindings/python/tests/install_drivers {age}", Load.INSTALLS)


UNIT_TESTS = "test_unit test_descriptors"
# The labs with several hosts use no sanitizer, which would take the time of their servers. This build is short, so they start early.
PROGRAMS = build("dev", "programs", "test_programs test_descriptors")
RELEASE = build("release")
# It computes ten times faster than in the build dev, but takes six processor minutes to compile.
SIMULATION = build("simulation", targets="simulation")

SERVERS = lab("servers", f"--only 4.1 --patroni 0.90 --patroni {NEWEST_PATRONI}")
FURTHER_DCS = lab("further DCS", "--only 4.1 --consul --etcd --kubernetes")
HOSTS = lab("further servers", f"--pager --ssh --consul --patroni {OLDER_PATRONI} " + " ".join(f"--postgres {one}" for one in POSTGRES_VERSIONS))
LINTERS = python_tools("linters", "build/python-tools", "scripts/lib/linters.txt")
PYTEST = python_tools("pytest", "build/python-tests", "bindings/python/tests/requirements.txt")
