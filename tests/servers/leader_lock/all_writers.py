"""The writers on admin: the router and three pools with each source, and the control."""

import contextlib
import time

from chaos.clients import PYTHON_WRITER, Router, Writer
from chaos.sources import REGISTRATOR, member_urls, register_members
from hosts.observer import Threads
from lab.waiting import TimedOut, wait_until

from .servers import PATIENCE, TTL

SOURCES = {"urls": member_urls("http"), "registrator": REGISTRATOR}
POOLS = {"cpp": "09_pool {source} {scope} '{login}'", "python": PYTHON_WRITER + " '{login}' {source}", "go": "go-writer '{login}' {source}"}
NO_CACHE = "XDG_CACHE_HOME=$(mktemp -d -p /run/lab)"  # A client knows no members from other clients, or from its earlier runs.


class Writers(Threads):
    """`active` has the writers that are judged. `by_name` has all clients."""

    timeline = None

    def __init__(self, lab):
        super().__init__()
        self.lab = lab
        self.dcs_url = lab.setup.dcs_url + lab.setup.namespace
        self.by_name = {}
        self.placeholders = {"{scope}": lab.setup.scope}
        self.active = []

    def add(self, client):
        self.by_name[client.name] = client
        return client

    def wait_for_rows(self, since, seconds, host=None):
        """Waits until each writer has confirmed a row after this time, on any host or on this one. Returns those that have not."""
        def silent():
            newest = {one: one.rows.last(time.time()) for one in self.active}
            return [one for one, (at, row) in newest.items() if at <= since or host not in (None, row.host)]
        with contextlib.suppress(TimedOut):
            wait_until("each writer has a row", lambda: not silent(), seconds, 0.25)
        return silent()

    def require_rows(self, since):
        if silent := self.wait_for_rows(since, PATIENCE):
            raise TimedOut(f"these writers cannot write to the healthy cluster: {', '.join(one.name for one in silent)}")


class AllWriters(Writers):
    def __init__(self, lab):
        super().__init__(lab)
        self._by_source = {name: self._add_source(name, 5000 + 10 * number) for number, name in enumerate(SOURCES)}
        self.control = self.add(Writer(self, "control", POOLS["cpp"].replace("{source}", self.dcs_url), "dcs"))

    def _add_source(self, name, port):
        """Returns the four writers with this source."""
        source, scope = SOURCES[name], self.lab.setup.scope
        ports = f"--primary 127.0.0.1:{port} --replica 127.0.0.1:{port + 1} --control /run/lab/{name}.control"
        self.add(Router(self, f"router_{name}", f"{source} {scope} {ports}", name, f"routed_{name}"))
        return [self.add(Writer(self, f"routed_{name}", f"{PYTHON_WRITER} 'host=127.0.0.1 port={port} {{login}}'", name)),
                *(self.add(Writer(self, f"{language}_{name}", command.replace("{source}", source), name)) for language, command in POOLS.items())]

    def start(self, optional_sources):
        """Returns when the writers are writing. Returns those of `optional_sources` that cannot write; they are stopped."""
        register_members()
        for client in self.by_name.values():
            client.start()
        writers = [*(one for found in self._by_source.values() for one in found), self.control]
        optional = [one for name in optional_sources for one in self._by_source[name]]
        self.active = [one for one in writers if one not in optional]
        self.require_rows(0)
        self.active = writers
        silent = self.wait_for_rows(0, TTL)
        self.active = [one for one in writers if one not in silent]
        for writer in silent:
            writer.stop()
        return silent
