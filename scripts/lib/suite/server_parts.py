"""The parts of scripts/test that run tests/servers."""

import itertools
import pathlib
import shlex
import subprocess

import needs
from jobs import Load, Step
from options import LAB_FILES, OFFLINE, Options, offline_with

MODERN_PATRONI, OLD_PATRONI = "4.1.5", "0.90"
FURTHER_PATRONIS = ("1.0", "1.1", "1.2.5", "1.4.6", "1.5.6", "1.6.5", "2.0.2", "2.1.7", "3.0.4", "3.1.2", "3.2.2", "3.3.11", "4.0.11")
TOURS = "build/test-results/tours"
VENV = "build/server-tests"
PYTEST = needs.python_tools("pytest for servers", VENV, "tests/servers/requirements.txt")
INTEGRATION_FILES = (*LAB_FILES, "bench/*.cpp", "bindings/python/libpatroni/*", "tests/compat/*", "tests/docs/*", "tests/servers/hosts/*", "tests/servers/one_host/*.py")
HOST_FILES = (*LAB_FILES, "bindings/*", "tests/servers/hosts/*")
# The same for the long integration tests. They run with Patroni 4.1, and with the other kinds of DCS.
INTEGRATION_SKIPS = ("*Tour33::test_5_demote_and_promote: needs Patroni 4.1", "*: a kubeconfig has only one server")
# The long integration tests that need the processors. A client of the router loses its slot if its response takes a second.
# Replicas keep pace with a bulk load only if they get their share.
BUSY_MODULES = ("test_replica_progress", "test_router_logins")
# These start first. Otherwise the last one would run alone.
LONGEST_MODULES = ("test_changes", "test_incidents_kubernetes", "test_many_clusters", "test_pager", "test_patronictl_tour", "test_situations")
PRODUCT_MODULES = ("test_changes", "test_many_clusters", "test_serve", "test_pool", "test_live_topology", "test_registrator", "test_router", "test_doctor")


def pytest(preset: str, tests: str, *arguments: str) -> str:
    """Returns the command for a path below tests/servers, with the programs of this build."""
    return shlex.join([f"{VENV}/bin/python", "-B", "-m", "pytest", "-v", f"--bindir=build/{preset}/bin", f"tests/servers/{tests}", *arguments])


def one_host_command(module: str, options: Options, *arguments: str) -> str:
    return f"{OFFLINE} env LAB_TOUR={TOURS} " + pytest(options.preset, f"one_host/{module}.py", *arguments)


def listed_by(*command: str) -> list[str]:
    """Returns the first word of each line that a test program prints with --list."""
    output = subprocess.run([*command, "--list"], stdout=subprocess.PIPE, text=True, check=True).stdout
    return [line.split()[0] for line in output.splitlines()]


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
    modules = [path.stem for path in pathlib.Path("tests/servers/one_host").glob("test_*.py")]
    modules.remove("test_versions")  # The part patronis has that one.
    modules.sort(key=lambda module: (module not in LONGEST_MODULES, module))
    return [integration_step(module, options) for module in modules]


def browser(options: Options) -> list[Step]:
    """the pages of patctl serve in Chromium; the rules for Prometheus"""
    variables = (f"CONSOLE_DEMO=$PWD/build/{options.preset}/bin/patctl-console-demo "
                 'AXE_CORE="$(echo $PWD/build/python-tools/lib/python3*/site-packages/axe_core_python/axe.min.js)"')
    return [Step("browser/pages", f"{OFFLINE} env {variables} /usr/bin/python3 -B tests/servers/browser/run", Load.LAB,
                 (options.whole_build, needs.LINTERS), ("tests/servers/browser/*",)),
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


def truth(_options: Options) -> list[Step]:
    """reports about a failing cluster, judged by its servers. The situations take turns with Patroni 4.1, 3.3 and 0.90"""
    versions = (OLD_PATRONI, needs.OLDER_PATRONI, MODERN_PATRONI)
    possible = {version: listed_by("tests/servers/status_reports/run", "--patroni", version) for version in versions}
    chosen: dict[str, list[str]] = {version: [] for version in versions}
    for situation, version in zip(possible[MODERN_PATRONI], itertools.cycle(versions)):
        chosen[version if situation in possible[version] else MODERN_PATRONI].append(situation)
    offline, needed = offline_with("dev"), (needs.PROGRAMS, needs.HOSTS)
    steps = [Step(f"truth/{version}", f"{offline} tests/servers/status_reports/run --patroni {version} {' '.join(situations)}", Load.LAB, needed, (*HOST_FILES, "tests/servers/status_reports/*"))
             for version, situations in chosen.items()]
    oracle = f"{offline} tests/servers/predictions/run --patroni {needs.OLDER_PATRONI}"
    return [*steps, Step("truth/oracle", oracle, Load.WAITS, needed, (*LAB_FILES, "tests/servers/predictions/*"))]


def evidence(_options: Options) -> list[Step]:
    """what status and the console report about writes, with and without a login, judged by real commits"""
    return [Step(f"evidence/{group}", f"{offline_with('dev')} tests/servers/write_checks/run {group}", Load.LAB, (needs.PROGRAMS, needs.SERVERS),
                 (*HOST_FILES, "tests/servers/write_checks/*")) for group in ("faults", "commits", "outages")]


def incidents(_options: Options) -> list[Step]:
    """whether patctl names the cause of each incident, and its advice works. The incidents take turns with the versions"""
    # The lengths of the cycles have no common divisor, so that no version always comes with the same other one.
    postgres = itertools.cycle(needs.POSTGRES_VERSIONS)
    variants = itertools.cycle(("", "--ssh", f"--patroni {needs.OLDER_PATRONI}", "", "--ssh"))
    steps = []
    for name, major, variant in zip(listed_by("tests/servers/incidents/run"), postgres, variants):
        if needs.OLDER_PATRONI in variant:
            major = min(major, "17")  # Patroni 3.3 does not support later versions.
        steps.append(Step(f"incidents/{name}", f"{offline_with('dev')} tests/servers/incidents/run --postgres {major} {variant} {name}", Load.LAB,
                          (needs.PROGRAMS, needs.HOSTS), (*HOST_FILES, "tests/servers/incidents/*"), plays_faults=True))
    return steps


def systemd(_options: Options) -> list[Step]:
    """doctor with sudo on hosts with systemd, and each command that it prints; with Debian's Patroni and with 4.1"""
    # The lab has its own network. It is not offline before that, because it downloads Debian.
    return [Step(f"systemd/{name}", f"tests/servers/systemd/run --dir build/systemd-lab/{name} test --bindir build/dev/bin {option}", Load.LAB,
                 (needs.PROGRAMS, needs.SERVERS), (*HOST_FILES, "tests/servers/systemd/*"))
            for name, option in (("debian", ""), (MODERN_PATRONI, f"--patroni {MODERN_PATRONI}"))]


def lease(_options: Options) -> list[Step]:
    """no row is lost with member URLs or registrator when Patroni is killed or hung, and no writer is held without need"""
    steps = []
    files = (*HOST_FILES, "tests/servers/chaos/*", "tests/servers/leader_lock/*")
    for version in (MODERN_PATRONI, OLD_PATRONI):
        # The lab has its own network. It is not offline before that, because the writers need their packages.
        run, needed = f"tests/servers/leader_lock/run --bindir build/dev/bin --patroni {version}", (needs.PROGRAMS, needs.SERVERS)
        impossible = ("*Patroni 0.90 cannot be paused", "*urls* cannot write to a healthy cluster of Patroni 0.90")
        steps += [Step(f"lease/failovers-{version}", f"{run} --times 2 kill hang", Load.LAB, needed, files, impossible),
                  Step(f"lease/faults-{version}", f"{run} --times 1 restart pause drop alone reject", Load.LAB, needed, files, impossible)]
    crowd = "tests/servers/leader_lock/run --bindir build/dev/bin --crowd"
    steps += [Step("lease/crowd", f"{crowd} --times 3", Load.LAB, needed, files),
              Step("lease/crowd-start", f"{crowd} --times 1 --clients 20 start", Load.LAB, needed, files)]
    return steps


def chaos(_options: Options) -> list[Step]:
    """six seeds of random faults on four hosts, which are new after each release; needs micromamba"""
    last_release = pathlib.Path("scripts/lib/released").read_text(encoding="utf-8")
    seeds = [int(last_release[:5], 16) * 10 + number for number in range(1, 7)]
    return [Step(f"chaos/{seed}", f"tests/servers/chaos/run --bindir build/dev/bin --seed {seed}", Load.LAB,
                 (needs.PROGRAMS, needs.HOSTS), (*HOST_FILES, "tests/servers/chaos/*"), plays_faults=True) for seed in seeds]


def failover(_options: Options) -> list[Step]:
    """no row is lost when the leader changes during writes, with Patroni's default timeouts"""
    return [Step("failover", f"{OFFLINE} bench/failover.py --times 1 --writer build/dev/bin/failover_writer", Load.LAB,
                 (needs.PROGRAMS, needs.SERVERS), (*HOST_FILES, "bench/*"))]
