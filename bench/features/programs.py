"""The command lines of the four interfaces and of their peers."""

from collections.abc import Mapping, Sequence

from measuring import ROOT, program

from .inputs import Input, Lab
from .sides import Calls, Command

PYTHON_DIRECTORY = ROOT / "build/python-tests"
BY_HAND = {"C++": "libcurl with simdjson", "Python": "urllib", "Go": "net/http"}  # for each language
PACKAGES = ("Python", "Go")


def calls(lab: Lab, language: str, group: str, call: str, expected: object, settings: Mapping[str, str]) -> Calls:
    """`group` is library, by_hand or sql."""
    commands: dict[str, list[object]] = {"C++": [lab.bin / f"bench_{group}"], "Go": [lab.bin / "bench_calls_go", group],
                                         "Python": [PYTHON_DIRECTORY / "bin/python", "-B", "-m", f"calls_python.{group}"]}
    variables = {f"BENCH_{name}": value for name, value in {**settings, "CALL": call, "EXPECTED": str(expected)}.items()}
    return Calls(commands[language], variables | {"PATCTL": str(lab.bin / "patctl"), "PYTHONPATH": f"{ROOT}/bench:{ROOT}/bindings/python"})


def library(language: str, call: str, clusters: Input, expected: object) -> Calls:
    return calls(clusters.lab, language, "library", call, expected, clusters.settings())


def by_hand(language: str, call: str, clusters: Input, expected: object) -> Calls:
    return calls(clusters.lab, language, "by_hand", call, expected, clusters.settings())


def patctl(clusters: Input, words: str, expected: str, matches: int = 1) -> Command:
    scope = [clusters.fleet.scope] if clusters.is_scoped else []
    authority = ["--cacert", clusters.fleet.ca_file] if clusters.shape.uses_tls else []
    return Command([clusters.lab.bin / "patctl", *words.split(), clusters.source, *scope, *authority], expected, matches)


def curl(clusters: Input, urls: Sequence[str], expected: str, matches: int = 1, *, reads_source: bool = True) -> Command:
    """One run of curl reads the members in the source, and the URLs. It gets these in advance, so it decodes nothing."""
    path, body = clusters.keys_request
    options = ["--fail", *(["--cacert", clusters.fleet.ca_file, "--capath", "/nonexistent"] if clusters.shape.uses_tls else [])]
    listing = ["--fail", *(["--data", body] if body else []), f"http://{clusters.dcs}{path}"] if reads_source else []
    requests = [*listing, *(["--next"] if listing and urls else []), *([*options, *urls] if urls else [])]
    return Command([program("curl"), "--no-progress-meter", "--fail-early", *(["--parallel"] if len(urls) > 3 else []), *requests], expected, matches)
