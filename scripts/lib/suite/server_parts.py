"""The parts of scripts/test that run tests/servers. Most have the name of their directory."""

import itertools
import pathlib
import shlex
import subprocess
import sys

import needs
from jobs import Job, Load, Step
from options import LAB_FILES, OFFLINE, Options

MODERN_PATRONI, OLD_PATRONI = "4.1.6", "0.90"
FURTHER_PATRONIS = ("1.0", "1.1", "1.2.5", "1.4.6", "1.5.6", "1.6.5", "2.0.2", "2.1.7", "3.0.4", "3.1.2", "3.2.2", "3.3.11", "4.0.11",
                    needs.NEWEST_PATRONI)
TOURS = "build/test-results/tours"
PYTEST = needs.python_tools("pytest for servers", "build/server-tests", "tests/servers/requirements.txt")
INTEGRATION_FILES = (*LAB_FILES, "bench/*.cpp", "bindings/python/libpatroni/*", "tests/compat/*", "tests/docs/*", "tests/servers/hosts/*", "tests/servers/one_host/*.py")
HOST_FILES = (*LAB_FILES, "bindings/*", "tests/servers/hosts/*")
# The long integration tests that do not apply. They run with Patroni 4.1, and with the other kinds of DCS.
INTEGRATION_SKIPS = ("*Tour33::test_5_demote_and_promote: needs Patroni 4.1", "*: a kubeconfig has only one server")
# The long integration tests that need the processors. A client of the router loses its slot if its response takes a second.
# Replicas keep pace with a bulk load only if they get their share.
BUSY_MODULES = ("test_replica_progress", "test_router_logins")
# These download packages, and then enter a network of their own.
DOWNLOADING = ("chaos", "leader_lock", "pods", "systemd")
# These start first. Otherwise the last one would run alone.
LONGEST_MODULES = ("test_changes", "test_incidents_kubernetes", "test_many_clusters", "test_ordinary_clusters", "test_pager", "test_patronictl_tour",
                   "test_situations")
PRODUCT_MODULES = ("test_changes", "test_many_clusters", "test_serve", "test_pool", "test_live_topology", "test_registrator", "test_router", "test_doctor")


def pytest(preset: str, tests: str, *arguments: str) -> str:
    """Returns the command for a path below tests/servers, with the programs of this build."""
    return shlex.join(["scripts/lib/pytest", "-v", "-s", f"--bindir=build/{preset}/bin", f"tests/servers/{tests}", *arguments])


def modules_of(directory: str) -> list[str]:
    return sorted(path.stem for path in pathlib.Path("tests/servers", directory).glob("test_*.py"))


def one_host_command(module: str, options: Options, *arguments: str) -> str:
    return f"{OFFLINE} env LAB_TOUR={TOURS} " + pytest(options.preset, f"one_host/{module}.py", *arguments)


def lab_step(name: str, tests: str, *arguments: str, servers: Job = needs.SERVERS, may_skip: tuple[str, ...] = (), plays_faults: bool = False) -> Step:
    """Returns a step in a lab with several hosts."""
    directory = name.partition("/")[0]
    command = pytest("dev", tests, *arguments)
    if directory not in DOWNLOADING:
        command = f"{OFFLINE} {command}"
    files = [*HOST_FILES, f"tests/servers/{directory}/*"]
    if directory in ("leader_lock", "pods"):
        files.append("tests/servers/chaos/*")  # for the writers
    return Step(name, command, Load.LAB, (needs.PROGRAMS, servers, PYTEST), tuple(files), may_skip, plays_faults)


def integration_step(module: str, options: Options) -> Step:
    if module not in PRODUCT_MODULES:
        options = options.for_long_tests
    command = one_host_command(module, options)
    needed = (options.whole_build, needs.SERVERS, PYTEST)
    if options.is_full and module != "test_tour":  # With --full, that module has only the tours of the part patronis.
        needed_for_all = (*needed, needs.HOSTS, needs.FURTHER_DCS)
        load = Load.TWO_LABS if module in BUSY_MODULES else options.load
        return Step(f"one_host/{module}", f"{command} --full", load, needed_for_all, INTEGRATION_FILES, INTEGRATION_SKIPS)
    return Step(f"one_host/{module}", command, options.load, needed, INTEGRATION_FILES)


def story(options: Options) -> list[Step]:
    """discovery, monitoring, switchover and failover of real clusters: Patroni 4.1 and 0.90"""
    needed = (options.short_build, needs.SERVERS, PYTEST)
    return [Step(f"story/{version}", one_host_command(module, options), options.load, needed, INTEGRATION_FILES)
            for version, module in ((MODERN_PATRONI, "test_story_41"), (OLD_PATRONI, "test_story_090"))]


def products(options: Options) -> list[Step]:
    """one module of the part one_host for each product: changes, doctor, the console, the router, the pool, registrator"""
    return [integration_step(module, options) for module in PRODUCT_MODULES]


def one_host(options: Options) -> list[Step]:
    """every test with real servers on one host; with --full also newer etcds, Consul, Kubernetes and Prometheus"""
    modules = modules_of("one_host")
    modules.remove("test_versions")  # The part patronis has that one.
    modules.sort(key=lambda module: (module not in LONGEST_MODULES, module))
    return [integration_step(module, options) for module in modules]


def browser(options: Options) -> list[Step]:
    """the pages of patctl serve in Chromium; the rules for Prometheus"""
    return [Step("browser/pages", f"{OFFLINE} {pytest(options.preset, 'browser')}", Load.LAB,
                 (options.whole_build, PYTEST), (*LAB_FILES, "tests/servers/browser/*")),
            Step("browser/rules", "cd docs/monitoring && promtool check rules alerts.yml && promtool test rules alerts-test.yml", Load.WAITS)]


def patronis(options: Options) -> list[Step]:
    """every minor version of Patroni since 0.90; writes tests/servers/one_host/tour-results.md"""
    options = options.for_long_tests
    needed = (options.whole_build, needs.SERVERS, PYTEST)
    tours = [integration_step("test_tour", options)]
    for version in FURTHER_PATRONIS:
        command = one_host_command("test_tour", options, "--full", "-k", f"VersionsTour_{version.replace('.', '_')}")
        tours.append(Step(f"patronis/{version}", command, Load.WAITS, (*needed, needs.patroni(version)), INTEGRATION_FILES))
    # test_versions takes the versions that are installed. The tours prove that none is missing.
    return [*tours,
            Step("patronis/status", one_host_command("test_versions", options, "--full"), Load.WAITS, tuple(tours), INTEGRATION_FILES),
            Step("patronis/results", f"scripts/generate/tour_results {TOURS}", Load.WAITS, tuple(tours), INTEGRATION_FILES)]


def predictions(options: Options) -> list[Step]:
    """predictions of patctl, judged by the code of Patroni 5.0; with --sanitize, as in CI, also by that of 4.1; with --full also 3.3"""
    files = (*LAB_FILES, "tests/servers/predictions/*")
    command = pytest(options.preset, "predictions", "--cases=100")
    versions = [needs.NEWEST_PATRONI] if options.preset == "dev" else [needs.NEWEST_PATRONI, MODERN_PATRONI]
    steps = [Step(f"predictions/{version}", f"{OFFLINE} {command} --patroni={version}", options.load, (options.short_build, needs.SERVERS, PYTEST), files)
             for version in versions]
    if options.is_full:
        command = pytest("dev", "predictions", f"--patroni={needs.OLDER_PATRONI}")
        steps.append(Step(f"predictions/{needs.OLDER_PATRONI}", f"{OFFLINE} {command}", Load.WAITS, (needs.PROGRAMS, needs.HOSTS, PYTEST), files))
    return steps


def hosts(_options: Options) -> list[Step]:
    """the lab with four hosts itself, and whether its judge finds lost rows"""
    return [lab_step("hosts", "hosts")]


def status_reports(_options: Options) -> list[Step]:
    """reports about a failing cluster, judged by its servers. The situations take turns with Patroni 4.1, 3.3 and 0.90"""
    return [lab_step(f"status_reports/{version}", "status_reports", "-k", f"[{version}-", servers=needs.HOSTS)
            for version in (MODERN_PATRONI, needs.OLDER_PATRONI, OLD_PATRONI)]


def write_checks(_options: Options) -> list[Step]:
    """what status and the console report about writes, with and without a login, judged by real commits"""
    return [lab_step(f"write_checks/{module}", f"write_checks/{module}.py") for module in modules_of("write_checks")]


def incidents(_options: Options) -> list[Step]:
    """whether patctl names the cause of each incident, and its advice works. The incidents take turns with the versions"""
    names = subprocess.check_output([sys.executable, "-B", "-m", "incidents.catalog"], cwd="tests/servers", text=True).split()
    # The lengths of the cycles have no common divisor, so that no version always comes with the same other one.
    postgres = itertools.cycle(needs.POSTGRES_VERSIONS)
    variants = itertools.cycle(("", "--ssh", f"--patroni {needs.OLDER_PATRONI}", "", "--ssh"))
    steps = []
    for name, major, variant in zip(names, postgres, variants):
        if needs.OLDER_PATRONI in variant:
            major = min(major, "17")  # Patroni 3.3 does not support later versions.
        steps.append(lab_step(f"incidents/{name}", f"incidents/test_incidents.py::test_incident[{name}]", f"--postgres={major}", *variant.split(),
                              servers=needs.HOSTS, plays_faults=True))
    return steps


def systemd(_options: Options) -> list[Step]:
    """doctor with sudo on hosts with systemd, and each command that it prints; with Debian's Patroni and with 4.1"""
    return [lab_step(f"systemd/{name}", "systemd", f"--systemd-dir=build/systemd-lab/{name}", *arguments)
            for name, arguments in (("debian", []), (MODERN_PATRONI, [f"--patroni={MODERN_PATRONI}"]))]


def leader_lock(_options: Options) -> list[Step]:
    """no row is lost with member URLs or registrator when Patroni is killed or hung, and no writer is held without need"""
    # Each fault is played once, with all sources at the same time. The simulation has the other phases of the HA loop.
    impossible = ("*Patroni 0.90 cannot be paused", "*urls* cannot write to a healthy cluster of Patroni 0.90")
    steps = [lab_step(f"leader_lock/{version}", "leader_lock", f"--patroni={version}", "-k", "not test_crowd", may_skip=impossible)
             for version in (MODERN_PATRONI, OLD_PATRONI)]
    return [*steps,
            lab_step("leader_lock/crowd", "leader_lock", "-k", "test_crowd"),
            lab_step("leader_lock/crowd-start", "leader_lock", "-k", "test_crowd and start", "--clients=20")]


def pods(_options: Options) -> list[Step]:
    """a pool and the router on Kubernetes, beside the operator's Service; with Endpoints and with ConfigMaps. Needs micromamba"""
    return [lab_step(f"pods/{kind}", "pods", "-k", kind, servers=needs.FURTHER_DCS) for kind in ("endpoints", "configmaps")]


def chaos(_options: Options) -> list[Step]:
    """six seeds of random faults on four hosts, which are new after each release; needs micromamba"""
    last_release = pathlib.Path("scripts/lib/released").read_text(encoding="utf-8")
    seeds = [int(last_release[:5], 16) * 10 + number for number in range(1, 7)]
    return [lab_step(f"chaos/{seed}", "chaos/test_seeds.py::test_seed", f"--seed={seed}", servers=needs.HOSTS, plays_faults=True) for seed in seeds]


def failover(_options: Options) -> list[Step]:
    """no row is lost when the leader changes during writes, with Patroni's default timeouts"""
    return [Step("failover", f"{OFFLINE} bench/failover.py --times 1 --writer build/dev/bin/failover_writer", Load.LAB,
                 (needs.PROGRAMS, needs.SERVERS), (*HOST_FILES, "bench/*"))]
