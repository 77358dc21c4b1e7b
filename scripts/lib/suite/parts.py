"""The parts of scripts/test, and their steps. The first line of a part's docstring is its help text."""

from collections.abc import Callable

import needs
from jobs import Job, Load, Step
from options import EVERYTHING, LAB_FILES, OFFLINE, Options
from package_parts import headers, installs, release
from server_parts import (
    HOST_FILES,
    INTEGRATION_FILES,
    PYTEST,
    browser,
    chaos,
    failover,
    hosts,
    incidents,
    leader_lock,
    one_host,
    patronis,
    pods,
    predictions,
    products,
    status_reports,
    story,
    systemd,
    write_checks,
)

UNIT_FILES = ("README.md", "docs/*", "tests/fuzz/*", "tests/compat/*", "tests/docs/*", "tests/simulation/*", "tests/support/*", "tests/unit/*")

# The unit tests that do not apply to a build. Each one runs elsewhere: with another Patroni, on Debian 13, or in another build.
UNIT_SKIPS = ("*: 0.90 has no standby clusters", "*: needs libpq 16")
ASAN_SKIPS = (*UNIT_SKIPS, "*: the address sanitizer opens descriptors itself")
TSAN_SKIPS = (*UNIT_SKIPS, "*: ThreadSanitizer allows no thread after a fork")


Part = Callable[[Options], list[Step]]


# ---------------------------------------------------------------- the default parts

def source(_options: Options) -> list[Step]:
    """includes between directories; the scripts; the judges of the tests with servers"""
    files = ("scripts/*", "tests/scripts/*")
    return [Step("source/scripts", "tests/scripts/run", Load.WAITS, reads=files),
            Step("source/suite", "python3 -B tests/scripts/test_suite.py", Load.WAITS, reads=files),
            Step("source/tools", "python3 -B tests/scripts/test_tools.py", Load.WAITS, reads=files),
            Step("source/cache", "tests/scripts/compiler_cache", Load.WAITS, reads=files),
            Step("source/judges", "scripts/lib/pytest tests/servers/{lab,chaos} --deselect=chaos/test_seeds.py::test_seed", Load.WAITS,
                 (PYTEST,), (*HOST_FILES, "tests/servers/chaos/*")),
            Step("source/layers", "scripts/check-layers && scripts/check-layers --self-test", Load.WAITS, reads=EVERYTHING, is_lint=True)]


def unit(options: Options) -> list[Step]:
    """the unit tests; with --sanitize, as in CI, also the sweeps and the corpora of the fuzzers"""
    if options.preset == "dev":
        return [Step("unit", "scripts/lib/unit_tests dev -L unit -LE sweep", Load.WAITS, (options.short_build,), UNIT_FILES, UNIT_SKIPS)]
    return [Step("unit", "scripts/lib/unit_tests asan", Load.TWO_LABS, (options.short_build,), UNIT_FILES, ASAN_SKIPS)]


def recorded(options: Options) -> list[Step]:
    """recorded runs of patronictl and check_patroni; the manual; promises of releases"""
    built = (options.short_build,)
    golden = (*LAB_FILES, "tests/recorded/drop_ins/*")
    return [Step("recorded/patronictl", f"{options.offline} tests/recorded/drop_ins/run --jobs 4", options.load, built, golden),
            Step("recorded/documents", f'{options.offline} CXX="$PATRONI_DEV_COMPILER" tests/docs/run', options.load, built, EVERYTHING),
            Step("recorded/promises", f"{options.offline} tests/compat/run", options.load, built, EVERYTHING),
            Step("recorded/check_patroni", f"{options.offline} tests/recorded/drop_ins/run_check_patroni", options.load, built, golden)]


def postmortem(options: Options) -> list[Step]:
    """patctl postmortem with recorded logs, and with 200 random changes of them; with --full 2,000"""
    cases, load = (2000, Load.TWO_LABS) if options.is_full else (200, options.load)
    return [Step("postmortem", f"{options.offline} tests/recorded/postmortem/run --cases {cases}", load, (options.short_build,), (*LAB_FILES, "tests/recorded/postmortem/*"))]


def simulation(options: Options) -> list[Step]:
    """many clients in virtual time: 99 seeds; with --sanitize, as in CI, 199; with --full 1,000, crowds of commands, and chosen faults"""
    runs = {"start-in-outage": "--scenario start-in-outage --seeds 1-6", "containers": "--scenario containers --seeds 1-12"}
    if options.is_full:
        preset, built = "simulation", needs.SIMULATION
        runs |= {name: f"--scenario {name} --seeds 1-3" for name in ("killed-patroni", "hung-dcs")}
        runs |= {name: f"--scenario {name} --seeds 1-6" for name in ("return-members", "late-watch")}
        runs |= {"containers": "--scenario containers --seeds 1-300", "many-containers": "--scenario many-containers --seeds 1-4"}
        runs |= {name: f"--scenario {name} --clients 500" for name in ("switchover-etcd", "switchover-api", "failover-api")}
        runs |= {f"crowd-{name}": f"--scenario {name} --crowd --clients 2 --seeds 1-40"
                 for name in ("outage-api", "outage-members", "read-outage-api", "read-outage-members", "kill-api")}
        ranges = ["1-250", "251-500", "501-750", "751-1000"]
    else:
        preset, built = options.preset, options.short_build
        ranges = ["1-99"] if options.preset == "dev" else ["1-99", "100-199"]
    runs |= {seeds: f"--seeds {seeds}" for seeds in ranges}
    return [Step(f"simulation/{name}", f"{OFFLINE} build/{preset}/bin/simulation {arguments}", Load.LAB, (built,),
                 ("tests/simulation/*pp", "tests/support/*")) for name, arguments in runs.items()]


# ---------------------------------------------------------------- the parts of CI

BINDING_FILES = ("bindings/*", "tests/support/*", "tests/unit/*", *INTEGRATION_FILES)


def variables_for_bindings(options: Options) -> str:
    tree = f'"$PWD"/build/{options.preset}'
    return f"PATCTL={tree}/bin/patctl SIMULATED_ETCD={tree}/bin/simulated-etcd FOLLOW_STORIES={tree}/follow-stories.jsonl"


def follow_stories(options: Options) -> Job:
    record = f"build/{options.preset}/tests/test_unit --gtest_filter=Conformance.ThroughFollow"
    return Job(f"record the stories of follow, {options.preset}", f"{OFFLINE} env {variables_for_bindings(options)} {record}", options.load,
               (options.whole_build, options.short_build))  # With --full, the first build of dev lacks the unit tests.


def bindings(options: Options) -> list[Step]:
    """the packages for Python and Go, with a simulated cluster and during a failover of a real one"""
    tree = f'"$PWD"/build/{options.preset}'
    variables, stories = variables_for_bindings(options), follow_stories(options)
    print_plan = '"$PWD"/bindings/python/tests/print_plan'
    plans = f"env {variables} PLAN_PROGRAMS={print_plan}:{tree}/bin/printplan {tree}/tests/test_unit '--gtest_filter=*SameDecision*'"
    return [Step("bindings/decisions", f"go -C bindings/go build -o {tree}/bin/printplan ./internal/printplan && {OFFLINE} {plans}", options.load,
                 (options.whole_build,), BINDING_FILES),
            Step("bindings/python", f"{OFFLINE} env {variables} build/python-tests/bin/pytest -q -rs bindings/python", options.load,
                 (stories, needs.SERVERS, needs.PYTEST), BINDING_FILES),
            Step("bindings/go", f"env {variables} bindings/go/check --real", options.load, (stories, needs.SERVERS), BINDING_FILES)]


def demo(options: Options) -> list[Step]:
    """scripts/demo, and the output that the README shows"""
    offline, needed = f"{OFFLINE} env PATRONI_PRESET={options.preset}", (options.whole_build, needs.SERVERS)
    compared = f"{offline} python3 -B tests/docs/readme_output.py scripts/demo"
    command = f"{offline} scripts/demo && {compared} examples/01_status.cpp && {compared} failover"
    return [Step("demo", command, options.load, needed, (*LAB_FILES, "README.md"))]


def manual(_options: Options) -> list[Step]:
    """scripts/manual: the site with its links, and the API reference"""
    return [Step("manual", "scripts/manual", Load.COMPILES, reads=EVERYTHING)]


def lint(options: Options) -> list[Step]:
    """scripts/lint for the changes since the branch point from main, or since the last release"""
    command = "scripts/lint --quick" if options.is_full else "scripts/lint --branch"  # The part tidy has the rest.
    return [Step("lint", command, Load.COMPILES, (needs.LINTERS,), EVERYTHING, is_lint=True)]


# ---------------------------------------------------------------- parts that compile

def descriptors(_options: Options) -> list[Step]:
    """unit tests with too few file descriptors, which are impossible with a sanitizer"""
    return [Step("descriptors", "scripts/lib/unit_tests dev -R test_descriptors", Load.WAITS, (needs.PROGRAMS,), UNIT_FILES)]


def sweeps(_options: Options) -> list[Step]:
    """unit tests that repeat a call with every fault of a server, every failed read of doctor, and every failed allocation"""
    built = needs.build("dev", "sweeps", "test_faults test_allocation")
    return [Step("sweeps", "scripts/lib/unit_tests dev -L sweep", Load.TWO_LABS, (built,), UNIT_FILES)]


def tidy(_options: Options) -> list[Step]:
    """clang-tidy for all sources of the product, and for the tests that have changed since the last release"""
    return [Step("tidy", "scripts/lint --product", Load.COMPILES, (needs.LINTERS,), ("*.[ch]pp", "scripts/lint", "scripts/lib/tidy"), is_lint=True)]


def tsan(_options: Options) -> list[Step]:
    """unit tests with the thread sanitizer and libc++"""
    # The sanitizer has its own operator new, and the libpqxx of the system needs libstdc++.
    built = needs.build("tsan", "tests", "test_unit test_faults test_descriptors patctl patroni-router")
    return [Step("tsan", "scripts/lib/unit_tests tsan -L unit", Load.TWO_LABS, (built,), UNIT_FILES, TSAN_SKIPS)]


def fuzz(_options: Options) -> list[Step]:
    """each fuzzer for 20 s (longer: scripts/fuzz). The results are random, so a change can fail because of an older defect"""
    return [Step("fuzz", f"{OFFLINE} scripts/fuzz --seconds 20", Load.COMPILES, (needs.build("asan", "fuzzers", "fuzzers"),), ("tests/fuzz/*", "scripts/fuzz"))]


def toolchains(_options: Options) -> list[Step]:
    """the README's program as a subproject; the client for musl; needs micromamba"""
    return [Step("toolchains", "tests/scripts/toolchains/run", Load.COMPILES, reads=("README.md", "tests/scripts/toolchains/*"))]


def places(_options: Options) -> list[Step]:
    """scripts/demo and scripts/test on a bare Debian 13, and as an ordinary user with conda-forge; needs micromamba"""
    steps = []
    for name in ("debian", "conda"):
        built = Job(f"build in the place {name}", f"tests/scripts/places/run {name} build", Load.COMPILES)
        steps.append(Step(f"places/{name}", f"tests/scripts/places/run {name} test", Load.TWO_LABS, (built,), ("scripts/*", "tests/*")))
    return steps


# ---------------------------------------------------------------- parts that wait

def drivers(options: Options) -> list[Step]:
    """the packages for Python and Go, with the oldest version of each driver and with today's newest"""
    options = options.for_long_tests
    variables, required = variables_for_bindings(options), (follow_stories(options), needs.SERVERS)
    steps = []
    for age in ("oldest", "newest"):
        steps += [Step(f"drivers/python-{age}", f"{OFFLINE} env {variables} build/python-{age}/bin/pytest -q -rs bindings/python", options.load,
                       (*required, needs.python_drivers(age)), BINDING_FILES),
                  Step(f"drivers/go-{age}", f"env {variables} bindings/go/check --drivers={age}", options.load, required, BINDING_FILES)]
    return steps


def day(_options: Options) -> list[Step]:
    """alerts of patctl serve during failures of sixty simulated clusters"""
    return [Step("day", f"{OFFLINE} build/dev/bin/console_day", Load.LAB, (needs.PROGRAMS,))]


# Earlier parts start first. The full test begins with a part that needs the short build of the programs.
DEFAULT: list[Part] = [source, unit, predictions, story, recorded, simulation, postmortem]
CI: list[Part] = [source, unit, bindings, products, recorded, predictions, simulation, postmortem, story, demo, manual, lint]
FULL: list[Part] = [descriptors, source, unit, bindings, recorded, predictions, simulation, postmortem, demo, manual, lint,  # one_host includes story and products
                    sweeps, headers, release, tidy, tsan, fuzz, installs, toolchains, places,
                    one_host, drivers, browser, day, hosts, status_reports, write_checks, leader_lock, pods, failover, patronis, incidents, systemd, chaos]
