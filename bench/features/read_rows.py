"""The rows that read simulated clusters."""

from collections.abc import Callable, Iterator
from dataclasses import replace

from .inputs import Input, Lab, Shape
from .programs import BY_HAND, PACKAGES, by_hand, curl, library, patctl
from .sides import Command, runs
from .table import Row

LISTING_SECONDS = 10  # For so long, a listing of registrator serves further commands.
MEMBER_LINE = r"\bpg\d+\b.*\b(?:running|streaming)\b"
RUNNING = r'\{[^{]*"state": "running"'


class Inputs:
    def __init__(self, lab: Lab) -> None:
        self.one = Input(lab, Shape())
        self.many = Input(lab, Shape(1000))
        self.hundred = Input(lab, Shape(size=100), "etcd3")
        self.few_large = Input(lab, Shape(3, 100))
        self.tls = Input(lab, Shape(30, uses_tls=True))
        self.old = Input(lab, Shape(100, version="0.90"))
        self.consul = Input(lab, Shape(100), "consul")
        self.long_config = Input(lab, Shape(hba_rules=4000), "etcd3")


def beside_by_hand(title: str, language: str, call: str, clusters: Input, expected: Callable[[Input], object], work: str, peer_call: str = "") -> Row:
    return Row(title, language, clusters, f"{BY_HAND[language]}: {work}", lambda: library(language, call, clusters, expected(clusters)),
               lambda: by_hand(language, peer_call or call, clusters, expected(clusters)))


def beside_command(title: str, clusters: Input, peer: str, ours: Callable[[Input], Command], theirs: Callable[[Input], Command], *,
                   is_cold: bool = False) -> Row:
    return Row(title, "patctl", clusters, peer, lambda: runs(ours(clusters), is_cold=is_cold), lambda: runs(theirs(clusters)))


def count(clusters: Input) -> int:
    return clusters.count


def patctl_status(clusters: Input) -> Command:
    return patctl(clusters, "status --check --timeout 30", MEMBER_LINE, clusters.count)


def curl_status(clusters: Input, *, reads_source: bool = True) -> Command:
    return curl(clusters, [member.api + "/patroni" for member in clusters.members], RUNNING, clusters.count, reads_source=reads_source)


def curl_members(clusters: Input) -> Command:
    """Counts registrator's entries, or the member keys, whose values begin with {"conn_url" in base64."""
    if clusters.kind == "registrator":
        return curl(clusters, [], ":patroni:8008", 3 * clusters.shape.clusters)
    return curl(clusters, [], '"eyJjb25uX3Vy', clusters.count)


def discover(inputs: Inputs) -> Iterator[Row]:
    for clusters in (inputs.one, inputs.many, inputs.many.through_dcs(), inputs.consul):
        for language in BY_HAND:
            yield beside_by_hand("discover", language, "discover", clusters, count, "the source")
        yield beside_command("`discover`", clusters, "curl: the source", lambda one: patctl(one, "discover --timeout 30", r"\bpg\d+\b.*\n", one.count),
                             curl_members)


def status_of_all(inputs: Inputs) -> Iterator[Row]:
    work = "the source and each member"
    for clusters in (inputs.one, inputs.many, inputs.many.through_dcs(), inputs.few_large, inputs.tls, inputs.old, inputs.consul):
        row = beside_by_hand("first status", "C++", "first_status", clusters, count, "the same HTTP requests")
        yield replace(row, target=0.85 if clusters == inputs.many else None)
    for clusters in (inputs.one, inputs.many, inputs.few_large, inputs.tls, inputs.old):
        yield beside_command("`status`", clusters, f"curl: {work}", patctl_status, curl_status)
        for language in PACKAGES:
            yield beside_by_hand("repeated status", language, "status", clusters, count, work)
    for clusters in (inputs.many.through_dcs(), inputs.consul):
        yield beside_command("`status --all`", clusters, "curl: the source",
                             lambda one: patctl(one, "status --all --timeout 30", r"customer\d+\s+ok\b", one.shape.clusters), curl_members)


def status_of_one(inputs: Inputs) -> Iterator[Row]:
    def beside_alone(language: str, clusters: Input) -> Row:
        return Row("repeated status", language, clusters, "that cluster alone", lambda: library(language, "status", clusters, 3),
                   lambda: library(language, "status", clusters.alone(), 3), target=1.2 if clusters.kind == "registrator" else None)

    for clusters in (inputs.hundred, replace(inputs.hundred, kind="members")):
        yield replace(beside_by_hand("first status", "C++", "first_status", clusters, count, "each member", "first_poll"), target=1.0)
        yield beside_by_hand("repeated status", "C++", "status", clusters, count, "each member, after the same probe of PostgreSQL", "poll_again")
    among_many = inputs.many.scoped()
    for language in BY_HAND:
        yield beside_alone(language, among_many)
        yield beside_alone(language, among_many.through_dcs())
    yield replace(beside_command("`status SCOPE`", among_many, "curl: its members, at known addresses", patctl_status,
                                 lambda one: curl_status(one, reads_source=False)), target=3)
    for clusters in (among_many, among_many.through_dcs(), inputs.hundred.scoped(), inputs.consul.scoped()):
        yield beside_command("`status SCOPE`", clusters, "curl: the source and its members", patctl_status, curl_status)
    yield Row("`status SCOPE` that must list again", "patctl", among_many, "curl: the source and its members",
              lambda: runs(patctl_status(among_many), pause=LISTING_SECONDS), lambda: runs(curl_status(among_many)), seconds=2.5 * LISTING_SECONDS)
    yield beside_command("`status SCOPE` without a cache", among_many, "curl: the source and each container", patctl_status,
                         lambda _: curl_status(inputs.many), is_cold=True)


def requests(inputs: Inputs) -> Iterator[Row]:
    def patctl_get(clusters: Input) -> Command:
        return patctl(clusters, f"api GET /patroni --member {clusters.primary_name}", '"role": "primary"')

    known = "a known address"
    for clusters in (inputs.one, inputs.tls):
        yield beside_by_hand("`Member::call`", "C++", "get", clusters, lambda _: "primary", known)
    for clusters in (inputs.one, inputs.many, inputs.many.through_dcs(), inputs.tls):
        for language in PACKAGES:
            row = beside_by_hand("`get`", language, "get", clusters, lambda _: "primary", known)
            yield replace(row, target=1.5 if (language, clusters) == ("Python", inputs.many) else None)
        yield beside_command("`api GET /patroni`", clusters.scoped(), "curl: the source and that member", patctl_get,
                             lambda one: curl(one, [one.primary.api + "/patroni"], '"role": "primary"'))


def configuration(inputs: Inputs) -> Iterator[Row]:
    ttl = r'ttl"?: 30'
    for clusters in (inputs.one, inputs.many, inputs.long_config):
        for language in PACKAGES if clusters == inputs.many else BY_HAND:  # In C++, a Member needs no source.
            yield beside_by_hand("read the configuration", language, "config", clusters, lambda _: 30, "`GET /config` at a known address")
        yield beside_command("`config show`", clusters.scoped(), "curl: the source and `GET /config`", lambda one: patctl(one, "config show", ttl),
                             lambda one: curl(one, [one.primary.api + "/config"], ttl))


def primary(inputs: Inputs) -> Iterator[Row]:
    def address(clusters: Input) -> str:
        return clusters.primary.postgres

    def selection(language: str, clusters: Input) -> Row:
        return Row("the primary's address from a running Monitor", language, clusters, f"{BY_HAND[language]}: the role of the known primary",
                   lambda: library(language, "primary", clusters, address(clusters)), lambda: by_hand(language, "get", clusters, "primary"))

    def dsn(clusters: Input) -> Command:
        return patctl(clusters, "dsn --timeout 30", "port=" + address(clusters).split(":")[1])

    small, large = inputs.one.through_dcs().scoped(), inputs.many.scoped()
    for language in BY_HAND:
        yield from (selection(language, clusters) for clusters in (small, large))
        for clusters in (small, large, inputs.consul.scoped()):
            work = "the source and each container" if clusters.kind == "registrator" else "the keys of the cluster"
            yield beside_by_hand("start a Monitor, until it has the primary", language, "start", clusters, address, work)
    for clusters in (small, large):
        yield beside_command("`dsn`", clusters, "curl: the source and its members", dsn, curl_status)


def rows(lab: Lab) -> Iterator[Row]:
    for feature in (discover, status_of_all, status_of_one, requests, configuration, primary):
        yield from feature(Inputs(lab))
