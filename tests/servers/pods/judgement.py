"""Judges a scenario that was played, with the limits of the chaos test."""

import itertools
from collections.abc import Iterator
from typing import NamedTuple

from chaos.availability import server_at, successes
from chaos.clients import Client
from chaos.invariants import spans
from chaos.limits import LATE_STAMP, LOCK_GRACE, REFUSAL
from lab.rows import Row, lost_rows, pauses

from .application import Way
from .layout import STRANGER
from .scenarios import Scenario

HEADER = f"{'':14}confirmed   lost  in other cluster  first row  longest wait: write    read"


class Figures(NamedTuple):
    """Of one way in one scenario. Times are seconds."""
    name: str
    confirmed: int
    lost: int
    misdirected: int
    first_row: float
    write_wait: float
    read_wait: float

    def __str__(self) -> str:
        return f"{self.name:14}{self.confirmed:9}{self.lost:7}{self.misdirected:18}{self.first_row:9.1f} s{self.write_wait:19.1f} s{self.read_wait:6.1f} s"


class Judgement:
    def __init__(self, played: Scenario) -> None:
        self._played, self._application = played, played.application
        self._lost = {way.name: self._lost_rows(way) for way in (*played.ways, self._application.service)}

    def figures(self) -> list[Figures]:
        return [self._figures(way) for way in (*self._played.ways, self._application.service)]

    def findings(self) -> Iterator[str]:
        played = self._played
        yield from played.findings
        for way in played.ways:
            yield from self._losses(way)
            yield from self._visits_to_stranger(way)
            yield from self._refusals(way.writer)
            yield from self._refusals(way.reader)
        for client in self._application.by_name.values():
            yield from (text for _, text in client.crashes.between(played.begin, played.end))
        if not self._times(self._application.service.writer):
            yield "the control has written no row"

    def _holder(self, at: float) -> str:
        return self._played.lab.lease.holder(at, self._played.has_failsafe)

    def _times(self, client: Client) -> list[float]:
        return [at for at, _ in successes(client, self._played.begin, self._played.end)]

    def _figures(self, way: Way) -> Figures:
        begin, end = self._played.begin, self._played.end
        writes, reads = self._times(way.writer), self._times(way.reader)
        write_wait, read_wait = (max(pauses([*(times or [begin]), end])) for times in (writes, reads))
        return Figures(way.name, len(writes), len(self._lost[way.name]), self._played.misdirected.get(way.name, 0),
                       min(writes, default=end) - begin, write_wait, read_wait)

    # ---- no silent loss

    def _lost_rows(self, way: Way) -> list[tuple[float, Row]]:
        lab = self._played.lab
        leader, rows = lab.leader(), way.writer.rows.between(self._played.begin, self._played.end)
        lost = set(lost_rows(lambda query: lab.sql(leader, query, "app"), [row for _, row in rows]))
        return [(at, row) for at, row in rows if row in lost]

    def _losses(self, way: Way) -> Iterator[str]:
        lost = [(at, row) for at, row in self._lost[way.name] if row.host != STRANGER]
        if lost and not self._played.has_failover:
            yield f"HARM: {way.name} lost {len(lost)} confirmed rows without a failover"
        elif late := [at for at, row in lost if row.host not in (self._holder(at), self._holder(at - LOCK_GRACE - LATE_STAMP))]:
            yield f"HARM: {way.name} lost {len(late)} rows that it committed more than {LOCK_GRACE} s after the lock had expired, from {late[0]:.1f} on"

    def _visits_to_stranger(self, way: Way) -> Iterator[str]:
        if rows := self._played.misdirected.get(way.name):
            yield f"HARM: {way.name} wrote {rows} rows to another cluster"
        if reads := [at for at, host in successes(way.reader, self._played.begin, self._played.end) if host == STRANGER]:
            yield f"HARM: {way.name} read {len(reads)} times from another cluster, from {reads[0]:.1f} on"

    # ---- no needless refusal

    def _is_control_served(self, client: Client, at: float) -> bool:
        """A server without the leader lock serves no writer, and neither does another cluster."""
        service = self._application.service
        if client.kind == "reader":
            return server_at(service.reader, at) not in (None, STRANGER)
        return self._holder(at) in {server_at(service.writer, at), server_at(self._application.newcomer, at)}

    def _refusals(self, client: Client) -> Iterator[str]:
        played = self._played
        for wait in itertools.pairwise([played.begin, *self._times(client), played.end]):
            for begin, end in spans(*wait, lambda at: self._is_control_served(client, at) and not played.may_wait(client, at)):
                if end - begin >= REFUSAL:
                    yield f"{client.name} was not served for {end - begin:.0f} s from {begin:.1f} on, while the Service was"
