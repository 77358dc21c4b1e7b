"""The parts of scripts/test, and their steps. The first line of a part's docstring is its help text."""

import dataclasses
import itertools
import pathlib
import subprocess
from collections.abc import Callable

import needs
from jobs import Job, Load, Step

OFFLINE = "scripts/lib/offline"  # runs a test without access to other hosts
MODERN_PATRONI, OLD_PATRONI = "4.1.5", "0.90"
FURTHER_PATRONIS = ("1.0", "1.1", "1.2.5", "1.4.6", "1.5.6", "1.6.5", "2.0.2", "2.1.7", "3.0.4", "3.1.2", "3.2.2", "3.3.11", "4.0.11")
TOURS = "$PWD/build/test-results/tours"

# What steps read, beside the files on which every step depends (inputs.py).
EVERYTHING = ("*",)
LAB_FILES = ("tests/servers/lab/*",)
UNIT_FILES = ("README.md", "docs/*", "tests/fuzz/*", "tests/compat/*", "tests/docs/*", "tests/simulation/*", "tests/support/*", "tests/unit/*")
INTEGRATION_FILES = (*LAB_FILES, "bench/*.cpp", "bindings/python/libpatroni/*", "tests/compat/*", "tests/docs/*", "tests/servers/hosts/*", "tests/servers/one_host/*.py")
HOST_FILES = (*LAB_FILES, "bindings/*", "tests/servers/hosts/*")
PACKAGED_FILES = ("README.md", "bindings/*", "scripts/lib/*.bash", "scripts/package*", "tests/packaging/examples/*")

# The unit tests that do not apply to a build. Each one runs elsewhere: with another Patroni, on Debian 13, or in another build.
UNIT_SKIPS = ("*: 0.90 has no standby clusters", "*: needs libpq 16")
ASAN_SKIPS = (*UNIT_SKIPS, "*: the address sanitizer opens descriptors itself")
TSAN_SKIPS = (*UNIT_SKIPS, "*: ThreadSanitizer allows no thread after a fork")
# The same for the long integration tests. They run with Patroni 4.1, and with the other kinds of DCS.
INTEGRATION_SKIPS = ("*Tour33.test_5_demote_and_promote *: needs Patroni 4.1", "*: a kubeconfig has only one server")
# The long integration tests that need the processors. A client of the router loses its slot if its response takes a second.
# Replicas keep pace with a bulk load only if they get their share.
BUSY_MODULES = ("test_replica_progress", "test_router_logins")
PRODUCT_MODULES = ("test_changes", "test_many_clusters", "test_serve", "test_pool", "test_live_topology", "test_registrator", "test_router", "test_doctor")


@dataclasses.dataclass(frozen=True)
class Options:
    preset: str  # the build with which most parts test: dev or asan
    is_full: bool  # whether the integration tests include the long ones, and those for Consul and Kubernetes; more random cases

    @property
    def whole_build(self) -> Job:
        if self.is_full and self.preset == "dev":  # The unit tests run with the sanitizers.
            return needs.PROGRAMS
        return needs.build(self.preset)

    @property
    def short_build(self) -> Job:
        """Returns the build for the default parts."""
        if self.preset == "dev":
            return needs.build("dev", "tests", f"patctl {needs.UNIT_TESTS} capability_table")
        return self.whole_build

    @property
    def for_long_tests(self) -> "Options":
        """With --full, these need no sanitizers, because shorter tests run the same code with them."""
        return dataclasses.replace(self, preset="dev") if self.is_full else self

    @property
    def load(self) -> Load:
        """Returns the load of a test on one host. Programs with sanitizers need so much time that four tests starve their servers."""
        return Load.WAITS if self.preset == "dev" else Load.LAB

    @property
    def offline(self) -> str:
        return offline_with(self.preset)


Part = Callable[[Options], list[Step]]


def offline_with(preset: str) -> str:
    """Returns the beginning of a command that tests the programs of this build."""
    return f"{OFFLINE} env PATCTL=$PWD/build/{preset}/bin/patctl"


def listed_by(*command: str) -> list[str]:
    """Returns the first word of each line that a test program prints with --list."""
    output = subprocess.run([*command, "--list"], stdout=subprocess.PIPE, text=True, check=True).stdout
    return [line.split()[0] for line in output.splitlines()]


def integration_step(module: str, options: Options) -> Step:
    if module not in PRODUCT_MODULES:
        options = options.for_long_tests
    command = f"{options.offline} LAB_TOUR={TOURS} tests/servers/one_host/run {module}"
    needed = (options.whole_build, needs.SERVERS)
    if options.is_full and module != "test_tour":  # With --full, that module has only the tours of the part patronis.
        needed_for_all = (*needed, needs.HOSTS, needs.FURTHER_DCS)
        load = Load.TWO_LABS if module in BUSY_MODULES else options.load
        return Step(f"servers/{module}", f"{command} --full", load, needed_for_all, INTEGRATION_FILES, INTEGRATION_SKIPS)
    return Step(f"servers/{module}", command, options.load, needed, INTEGRATION_FILES)


# ---------------------------------------------------------------- the default parts

def source(_options: Options) -> list[Step]:
    """includes between directories; the scripts; the judges of the random test"""
    files = ("scripts/*", "tests/scripts/*")
    return [Step("source/scripts", "tests/scripts/run", Load.WAITS, reads=files),
            Step("source/suite", "/usr/bin/python3 -B tests/scripts/test_suite.py", Load.WAITS, reads=files),
            Step("source/cache", "tests/scripts/compiler_cache", Load.WAITS, reads=files),
            Step("source/chaos", "tests/servers/chaos/self_test", Load.WAITS, reads=(*HOST_FILES, "tests/servers/chaos/*")),
            Step("source/layers", "scripts/check-layers && scripts/check-layers --self-test", Load.WAITS, reads=EVERYTHING)]


def unit(options: Options) -> list[Step]:
    """the unit tests; with --sanitize, as in CI, also the sweeps and the corpora of the fuzzers"""
    if options.preset == "dev":
        return [Step("unit", "scripts/lib/unit_tests dev -L unit -LE sweep", Load.WAITS, (options.short_build,), UNIT_FILES, UNIT_SKIPS)]
    return [Step("unit", "scripts/lib/unit_tests asan", Load.TWO_LABS, (options.short_build,), UNIT_FILES, ASAN_SKIPS)]


def recorded(options: Options) -> list[Step]:
    """recorded runs of patronictl and check_patroni; the manual; promises of releases; predictions, judged by Patroni's code"""
    built = (options.short_build,)
    golden, oracle = (*LAB_FILES, "tests/recorded/drop_ins/*"), (*LAB_FILES, "tests/servers/predictions/*")
    return [Step("recorded/patronictl", f"{options.offline} tests/recorded/drop_ins/run --jobs 4", options.load, built, golden),
            Step("recorded/documents", f"{options.offline} CXX=clang++-19 tests/docs/run", options.load, built, EVERYTHING),
            Step("recorded/oracle", f"{options.offline} tests/servers/predictions/run --count 100", options.load, (*built, needs.SERVERS), oracle),
            Step("recorded/promises", f"{options.offline} tests/compat/run", options.load, built, EVERYTHING),
            Step("recorded/check_patroni", f"{options.offline} tests/recorded/drop_ins/run_check_patroni", options.load, built, golden)]


def postmortem(options: Options) -> list[Step]:
    """patctl postmortem with recorded logs, and with 200 random changes of them; with --full 2,000"""
    cases, load = (2000, Load.TWO_LABS) if options.is_full else (200, options.load)
    return [Step("postmortem", f"{options.offline} tests/recorded/postmortem/run --cases {cases}", load, (options.short_build,), (*LAB_FILES, "tests/recorded/postmortem/*"))]


def simulation(options: Options) -> list[Step]:
    """many clients in virtual time: 99 seeds; with --sanitize, as in CI, 199; with --full 1,000, and three faults seen on real servers"""
    runs = {"start-in-outage": "--scenario start-in-outage --seeds 1-6", "containers": "--scenario containers --seeds 1-12"}
    if options.is_full:
        options, built = options.for_long_tests, needs.PROGRAMS
        runs |= {name: f"--scenario {name} --seeds 1-3" for name in ("killed-patroni", "hung-dcs")}
        runs |= {"containers": "--scenario containers --seeds 1-300", "many-containers": "--scenario many-containers --seeds 1-4"}
        runs |= {name: f"--scenario {name} --clients 500" for name in ("switchover-etcd", "switchover-api", "failover-api")}
        ranges = ["1-250", "251-500", "501-750", "751-1000"]
    else:
        built = options.short_build
        ranges = ["1-99"] if options.preset == "dev" else ["1-99", "100-199"]
    runs |= {seeds: f"--seeds {seeds}" for seeds in ranges}
    return [Step(f"simulation/{name}", f"{OFFLINE} build/{options.preset}/bin/simulation {arguments}", Load.LAB, (built,),
                 ("tests/simulation/*pp", "tests/support/*")) for name, arguments in runs.items()]


def story(options: Options) -> list[Step]:
    """discovery, monitoring, switchover and failover of real clusters: Patroni 4.1 and 0.90"""
    return [Step("story", f"{options.offline} tests/servers/one_host/run -j 2 test_story_41 test_story_090", options.load,
                 (options.short_build, needs.SERVERS), INTEGRATION_FILES)]


# ---------------------------------------------------------------- the parts of CI

def products(options: Options) -> list[Step]:
    """one module of the part servers for each product: changes, doctor, the console, the router, the pool, registrator"""
    return [integration_step(module, options) for module in PRODUCT_MODULES]


def bindings(options: Options) -> list[Step]:
    """the packages for Python and Go, with a simulated cluster and during a failover of a real one"""
    tree = f"$PWD/build/{options.preset}"
    variables = f"PATCTL={tree}/bin/patctl SIMULATED_ETCD={tree}/bin/simulated-etcd FOLLOW_STORIES={tree}/follow-stories.jsonl"
    stories = Job("record the stories of follow", f"{OFFLINE} env {variables} {tree}/tests/test_unit --gtest_filter=Conformance.ThroughFollow",
                  options.load, (options.whole_build,))
    files = ("bindings/*", "tests/support/*", "tests/unit/*", *INTEGRATION_FILES)
    plans = f"env {variables} PLAN_PROGRAMS=$PWD/bindings/python/tests/print_plan:{tree}/bin/printplan {tree}/tests/test_unit '--gtest_filter=*SameDecision*'"
    return [Step("bindings/decisions", f"go -C bindings/go build -o {tree}/bin/printplan ./internal/printplan && {OFFLINE} {plans}", options.load,
                 (options.whole_build,), files),
            Step("bindings/python", f"{OFFLINE} env {variables} build/python-tests/bin/pytest -q -rs bindings/python", options.load,
                 (stories, needs.SERVERS, needs.PYTEST), files),
            Step("bindings/go", f"env {variables} bindings/go/check --real", options.load, (stories, needs.SERVERS), files)]


def demo(options: Options) -> list[Step]:
    """scripts/demo, and the output that the README shows"""
    offline, needed = f"{OFFLINE} env PATRONI_PRESET={options.preset}", (options.whole_build, needs.SERVERS)
    compared = f"{offline} python3 -B tests/docs/readme_output.py scripts/demo"
    command = f"{offline} scripts/demo && {compared} examples/01_status.cpp && {compared} failover"
    return [Step("demo", command, options.load, needed, (*LAB_FILES, "README.md"))]


def lint(options: Options) -> list[Step]:
    """scripts/lint for the changes since the branch point from main, or since the last release"""
    command = "scripts/lint --quick" if options.is_full else "scripts/lint --branch"  # The part tidy has the rest.
    return [Step("lint", command, Load.COMPILES, (needs.LINTERS,), EVERYTHING)]


# ---------------------------------------------------------------- parts that compile

def descriptors(_options: Options) -> list[Step]:
    """unit tests with too few file descriptors, which are impossible with a sanitizer"""
    return [Step("descriptors", "scripts/lib/unit_tests dev -R test_descriptors", Load.WAITS, (needs.PROGRAMS,), UNIT_FILES)]


def sweeps(_options: Options) -> list[Step]:
    """unit tests that repeat a call with every fault of a server, every failed read of doctor, and every failed allocation"""
    built = needs.build("dev", "sweeps", "test_faults test_allocation")
    return [Step("sweeps", "scripts/lib/unit_tests dev -L sweep", Load.TWO_LABS, (built,), UNIT_FILES)]


def headers(_options: Options) -> list[Step]:
    """each public header by itself, with GCC and clang; the API reference"""
    return [Step("headers/alone", "tests/packaging/headers/run g++ clang++-19", Load.COMPILES, reads=("tests/packaging/headers/*",)),
            Step("headers/reference", "scripts/api-reference", Load.COMPILES, reads=("*.md", "scripts/api-reference"))]


def release(_options: Options) -> list[Step]:
    """the release build with GCC; valgrind; the examples with an installed library; the packages"""
    patctl, built = "build/release/bin/patctl", (needs.RELEASE,)
    return [Step("release/libc", rf"ldd {patctl} && ! ldd {patctl} | grep -vE 'linux-vdso|ld-linux|lib(c|m)\.so'", Load.COMPILES, built),
            Step("release/valgrind", f"{OFFLINE} valgrind -q --error-exitcode=99 {patctl} status --members 127.0.0.1:1; [ $? = 5 ]", Load.COMPILES, built),
            Step("release/examples", f"{OFFLINE} tests/packaging/examples/run", Load.COMPILES, built, PACKAGED_FILES),
            Step("release/packages", f"{OFFLINE} tests/packaging/packages/run", Load.COMPILES, built, (*PACKAGED_FILES, "tests/packaging/packages/*"))]


def tidy(_options: Options) -> list[Step]:
    """clang-tidy for all sources of the product, and for the tests that have changed since the last release"""
    return [Step("tidy", "scripts/lint --product", Load.COMPILES, (needs.LINTERS,), ("*.[ch]pp", "scripts/lint", "scripts/lib/tidy"))]


def tsan(_options: Options) -> list[Step]:
    """unit tests with the thread sanitizer, libc++, and the POSIX fallbacks for calls that only Linux has"""
    # The sanitizer has its own operator new, and the libpqxx of the system needs libstdc++.
    built = needs.build("tsan", "tests", "test_unit test_faults test_descriptors patctl patroni-router")
    return [Step("tsan", "scripts/lib/unit_tests tsan -L unit", Load.TWO_LABS, (built,), UNIT_FILES, TSAN_SKIPS)]


def fuzz(_options: Options) -> list[Step]:
    """each fuzzer for 20 s (longer: scripts/fuzz). The results are random, so a change can fail because of an older defect"""
    return [Step("fuzz", f"{OFFLINE} scripts/fuzz --seconds 20", Load.COMPILES, (needs.build("asan", "fuzzers", "fuzzers"),), ("tests/fuzz/*", "scripts/fuzz"))]


def toolchains(_options: Options) -> list[Step]:
    """builds with GCC 11 and CMake 3.22; the client for musl and macOS; needs micromamba"""
    return [Step("toolchains", "tests/scripts/toolchains/run", Load.COMPILES, reads=("README.md", "tests/scripts/toolchains/*"))]


def distributions(_options: Options) -> list[Step]:
    """scripts/demo and the unit tests on a bare Debian 13"""
    return [Step("distributions", "tests/scripts/distributions/run", Load.COMPILES, reads=(*UNIT_FILES, "scripts/lib/*", "scripts/test", "tests/scripts/distributions/*"))]


def installs(_options: Options) -> list[Step]:
    """one set of packages on a bare Debian 12 and 13, with several versions of Python and Go"""
    return [Step("installs", "tests/packaging/installs/run", Load.COMPILES, (needs.PROGRAMS, needs.RELEASE), (*PACKAGED_FILES, "tests/packaging/installs/*"))]


# ---------------------------------------------------------------- parts that wait

def servers(options: Options) -> list[Step]:
    """every test with real servers on one host; with --full also newer etcds, Consul, Kubernetes and Prometheus"""
    modules = [module for module in listed_by("tests/servers/one_host/run") if module != "test_versions"]  # The part patronis has that one.
    return [integration_step(module, options) for module in modules]


def browser(options: Options) -> list[Step]:
    """the pages of patctl serve in Chromium; the rules for Prometheus"""
    variables = (f"CONSOLE_DEMO=$PWD/build/{options.preset}/bin/patctl-console-demo "
                 'AXE_CORE="$(echo $PWD/build/python-tools/lib/python3*/site-packages/axe_core_python/axe.min.js)"')
    return [Step("browser/pages", f"{OFFLINE} env {variables} /usr/bin/python3 -B tests/servers/browser/run", Load.LAB,
                 (options.whole_build, needs.LINTERS), ("tests/servers/browser/*",)),
            Step("browser/rules", "cd docs/monitoring && promtool check rules alerts.yml && promtool test rules alerts-test.yml", Load.WAITS)]


def day(_options: Options) -> list[Step]:
    """alerts of patctl serve during failures of sixty simulated clusters"""
    return [Step("day", f"{OFFLINE} build/dev/bin/console_day", Load.LAB, (needs.PROGRAMS,))]


def patronis(options: Options) -> list[Step]:
    """every minor version of Patroni since 0.90; writes tests/servers/one_host/tour-results.md"""
    options = options.for_long_tests
    run, needed = f"{options.offline} LAB_TOUR={TOURS} tests/servers/one_host/run", (options.whole_build, needs.SERVERS)
    tours = [integration_step("test_tour", options)]
    for version in FURTHER_PATRONIS:
        tours.append(Step(f"patronis/{version}", f"{run} --full -k VersionsTour_{version.replace('.', '_')}. test_tour", Load.WAITS,
                          (*needed, needs.patroni(version)), INTEGRATION_FILES))
    # test_versions takes the versions that are installed. The tours prove that none is missing.
    return [*tours,
            Step("patronis/status", f"{run} --full test_versions", Load.WAITS, tuple(tours), INTEGRATION_FILES),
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


# Earlier parts start first. The full test begins with a part that needs the short build of the programs.
DEFAULT: list[Part] = [source, unit, story, recorded, simulation, postmortem]
CI: list[Part] = [source, unit, bindings, products, recorded, simulation, postmortem, story, demo, lint]
FULL: list[Part] = [descriptors, source, unit, bindings, recorded, simulation, postmortem, demo, lint,  # servers includes story and products
                    sweeps, headers, release, tidy, tsan, fuzz, installs, toolchains, distributions,
                    servers, browser, day, truth, evidence, lease, failover, patronis, incidents, systemd, chaos]
