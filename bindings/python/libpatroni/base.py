"""The common base class of Monitor and AsyncMonitor, with all functions that do not wait."""

from __future__ import annotations

import logging
import math
import os
import sys
import weakref
from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import partial
from pathlib import Path
from typing import Any

from .channel import UNIX, SharedSocket, socket_path
from .credentials import Credentials
from .discovery import Response
from .errors import ConfigurationError, PatroniTimeout
from .follower import LONGEST_SOCKET_DELAY, Follower
from .fork import is_before_fork_of_uwsgi
from .log import log
from .model import Cluster, Selection, known_fields
from .process import Process
from .program import find_program
from .request import Request
from .single_server import SCHEMES, SingleServer, server_address

#: Seconds to wait for patctl after its own timeout. Its error has the reason for each member.
RESPONSE_MARGIN = 2.0
#: The limit in seconds for a request without its own timeout.
QUERY_LIMIT = 60.0


class BaseMonitor:
    """`source` is a URL, such as `etcd3://10.0.0.1,10.0.0.2`, `http://10.0.0.1:8008` or `registrator+etcd://10.0.0.1/DIRECTORY`, or the path of
    a Patroni configuration file. Without a `scope`, every cluster in the DCS is followed.

    `options` are further options of patctl, such as `["--namespace=/db"]`. They can replace the source:
    `Monitor(None, options=["-c", "/etc/patroni/patroni.yml"])`. `program` is the path of patctl. The default is $PATCTL, then the one in this
    package, then the one in PATH.

    `api_user` and `api_password` are the credentials for Patroni's REST API, and are used for every change. `dcs_user` and `dcs_password` are
    those for etcd or ZooKeeper, and `consul_token` is for Consul. The Monitor passes them to patctl through a pipe, so they do not appear in
    its arguments or its environment. `api_user` and `api_password_file` in a single call take precedence.

    `known_file` is a file from `save_known`. patctl reads it at each start, in addition to its cache. A missing file means a first run, and an
    invalid file raises ConfigurationError.

    `addresses` replaces published addresses that do not work on this host. It maps the name of a member to `HOST:POSTGRES_PORT[:REST_PORT]`, and
    stands for the option `--address`.

    With `sql`, `status_report` also logs in to each primary, with `PGUSER` and `~/.pgpass`. `test_write` implies that, and also commits a
    transaction that changes no data. They stand for the options `--sql` and `--test-write`; see docs/operations/write-checks.md.

    The source `unix:/PATH` is the socket of a shared `patctl follow --listen unix:/PATH`. The Monitor then starts no process, and refuses
    `options`, `program`, `known_file` and credentials. It connects again if the socket is missing or closed. Changes, `forget_member` and
    `forget_cluster` are not supported there.

    The source `postgres://HOST:PORT` is one server without Patroni, for development. It needs no patctl. Every selection returns that server,
    and its status is `unknown`. `options`, `program`, `known_file` and credentials are ignored.

    Read connections are closed when patctl finds that their server is hung. `hung_read_limit` closes them as soon as the server has not responded
    for this many seconds. Long statements on a healthy server continue. A read connection has any target but `primary`.

    After a fork, the child starts its own process at the first use, and connections of the parent are not current there. Iterators of `events`
    from before the fork end in the child. The parent is not affected. A Monitor that is created while uWSGI loads the application also starts
    at its first use, which then raises the errors in its arguments.
    """

    _is_async = False

    def __init__(self, source: str | os.PathLike[str] | None, scope: str | None = None, *, options: Iterable[str] = (),
                 program: str | None = None, hung_read_limit: float | None = None, known_file: str | os.PathLike[str] | None = None,
                 api_user: str | None = None, api_password: str | None = None,
                 dcs_user: str | None = None, dcs_password: str | None = None, consul_token: str | None = None,
                 sql: bool = False, test_write: bool = False, addresses: Mapping[str, str] | None = None) -> None:
        credentials = Credentials(api_user=api_user, api_password=api_password,
                                  dcs_user=dcs_user, dcs_password=dcs_password, consul_token=consul_token)
        if hung_read_limit is not None and not 0 < hung_read_limit < math.inf:
            raise ConfigurationError(f"hung_read_limit is {hung_read_limit}. Use a positive number of seconds, or None", "config")
        if hung_read_limit is not None and sys.platform != "linux":
            log(logging.WARNING, "hung_read_limit is ignored, because it needs Linux")
            hung_read_limit = None
        if isinstance(options, str):
            raise ConfigurationError('options is a string. Use a list, such as ["--user=app"]', "config")
        if sql or test_write:
            options = [*options, "--test-write" if test_write else "--sql"]
        if addresses:
            options = [*options, *(f"--address={member}={address}" for member, address in addresses.items())]
        source = None if source is None else os.fspath(source)
        if source and source.startswith(UNIX):
            socket_path(source)
            if list(options) or program:
                raise ConfigurationError(f"addresses, options and program have no effect with {source}. Pass them to the shared `patctl follow`", "config")
            if known_file:
                raise ConfigurationError(f"known_file has no effect with {source}. Pass --known-file to the shared `patctl follow`", "config")
            if credentials:
                raise ConfigurationError(f"credentials have no effect with {source}. Pass them to the shared `patctl follow`", "config")
            self._follower = Follower(source, partial(SharedSocket, source), scope=scope, hung_read_limit=hung_read_limit,
                                      longest_delay=LONGEST_SOCKET_DELAY)
        elif source and source.startswith(SCHEMES):
            self._follower = Follower(source, partial(SingleServer, server_address(source), scope), hung_read_limit=hung_read_limit)
        else:
            arguments, variables = _arguments(source, scope, options)
            if known_file:  # The working directory can change before a restart of patctl.
                arguments.insert(0, f"--known-file={Path(known_file).absolute()}")
            if credentials:
                credentials.check_types()
                arguments.insert(0, "--credentials-on-stdin")
            path = find_program(program)
            self._follower = Follower(path, partial(Process, [path, "follow", *arguments], variables, credentials), hung_read_limit=hung_read_limit)
        self._end = weakref.finalize(self, self._follower.close)  # also runs at the end of the interpreter
        if is_before_fork_of_uwsgi():
            return
        self._follower.start()
        if not self._is_async:
            self._follower.wait_for_start()

    @property
    def clusters(self) -> tuple[Cluster, ...]:
        """The last known state of every cluster. Empty at the start.

        Without a DCS, a Monitor that only selects the primary does not poll the replicas. The first use of `clusters`, `cluster` or `events`
        starts those polls, so its state of a replica can be outdated.
        """
        return self._follower.known_clusters()

    def cluster(self, scope: str | None = None, group: int | None = None) -> Cluster | None:
        """The last known state of one cluster, or None. The default is the only cluster, and the coordinator's group of a Citus cluster."""
        found = [one for one in self.clusters if scope in (None, one.scope) and (one.group or 0) == (group or 0)]
        return found[0] if len(found) == 1 else None

    def is_current(self, selection: Selection) -> bool:
        """Whether a connection that was opened for this selection is still valid. Sends no query."""
        return self._follower.is_current(selection)

    def report_error(self, selection: Selection, sqlstate: str = "", *, is_connected: bool = True) -> None:
        """Reports an error that has ended a connection: its SQLSTATE, or "" if its socket failed. Does not wait.

        Check first that the driver has closed the connection. A statement can fail with 08P01 or 08001 on a healthy server, and such a report
        makes all connections to it stale. The one error to report on an open connection is 25006, unless you have made the session read-only.

        After a failed connection attempt, set `is_connected=False`; 08001 then means that the server did not respond. Do not report a rejected
        login, because new writes would wait.
        """
        self._follower.report(selection, sqlstate, selection.generation if is_connected else 0)

    def _select(self, target: str, max_lag_seconds: float | None, max_lag_bytes: int | None, tags: Mapping[str, str] | None,
                names: Sequence[str] | None, or_primary: bool, wait: float, scope: str | None, group: int | None, backend_port: int | None,
                pooler: bool) -> Request[Selection]:
        check_age_limit(max_lag_seconds)
        check_pooler(backend_port, pooler)
        own = self._follower.scope
        if own and scope and scope != own:  # Its connections would never become stale.
            raise ConfigurationError(f"this Monitor follows only {own}. Create a Monitor without a scope to select from {scope}", "config")
        read = partial(self._follower.selection, is_for_writes=target == "primary", backend_port=backend_port)
        age_limit = "off" if max_lag_seconds == math.inf else max_lag_seconds  # JSON has no infinity.
        return Request("select", read, wait=wait, target=target, max_lag_seconds=age_limit, max_lag_bytes=max_lag_bytes, tags=tags, names=names,
                       or_primary=or_primary, scope=scope or own, group=group, backend_port=backend_port, pooler=pooler or None, reuse=True)

    def _status[T](self, convert: Callable[[Mapping[str, Any]], T]) -> Request[T]:
        own = self._follower.scope

        def read(report: Mapping[str, Any]) -> T:
            clusters = [one for one in report["clusters"] if not own or (one["scope"] or "").partition("/")[0] == own]  # Citus: "demo/0"
            return convert({**report, "clusters": clusters})

        return Request("status", read)

    def _record[T](self, ask: str, read: Callable[[Mapping[str, Any]], T], scope: str | None, group: int | None) -> Request[T]:
        return Request(ask, read, scope=scope or self._follower.scope, group=group)

    def _forget_member(self, member: str, scope: str | None, group: int | None) -> Request[bool]:
        return Request("forget", lambda answer: answer["forgotten"], member=member, scope=scope, group=group)

    def _forget_cluster(self, scope: str) -> Request[None]:
        return Request("forget_cluster", lambda _: None, scope=scope)

    def _get(self, member: str, path: str, scope: str | None, group: int | None) -> Request[Response]:
        return Request("get", partial(known_fields, Response), member=member, path=path, scope=scope or self._follower.scope, group=group)

    def _wait_for_members(self, count: int, wait: float, scope: str | None, group: int | None) -> Request[None]:
        return Request("wait", lambda _: None, wait=wait, min_members=count, scope=scope or self._follower.scope, group=group)

    def _known(self) -> Request[str]:
        return Request("known", lambda answer: answer["known"])

    def _overdue(self, wait: float) -> PatroniTimeout:
        reason = self._follower.last_error
        return PatroniTimeout(f"patctl did not respond within {wait:g} s{': ' if reason else ''}{reason}", "timeout")


def may_use_pooler(select: Mapping[str, Any]) -> bool:
    """`select` has arguments of `Monitor.select`."""
    return select.get("backend_port") is not None or bool(select.get("pooler"))


def check_age_limit(seconds: object) -> None:
    """Raises ConfigurationError if the argument `max_lag_seconds` is wrong."""
    if seconds is not None and (isinstance(seconds, bool) or not isinstance(seconds, (int, float)) or math.isnan(seconds) or seconds < 0):
        raise ConfigurationError(f"max_lag_seconds is {seconds!r}. Use a number of seconds, 0 or more, or math.inf for no limit", "config")


def check_pooler(port: object, pooler: object) -> None:
    """Raises ConfigurationError if the arguments `backend_port` and `pooler` are wrong."""
    if not isinstance(pooler, bool):
        raise ConfigurationError(f"pooler is {pooler!r}. Use True for the proxy_address of each member, or pass a port as backend_port", "config")
    if pooler and port is not None:
        raise ConfigurationError("pooler and backend_port are both set. Remove one of them", "config")
    if port is not None and (isinstance(port, bool) or not isinstance(port, int) or not 0 < port < 65536):
        raise ConfigurationError(f"backend_port is {port!r}. Use an integer from 1 to 65535, or None for the port of PostgreSQL", "config")


def _arguments(source: str | None, scope: str | None, options: Iterable[str]) -> tuple[list[str], dict[str, str]]:
    """Returns the arguments and the environment variables for `patctl follow`."""
    arguments = list(options)
    variables = {}
    if source and "://" not in source:
        if not os.path.exists(source):
            shown = source.rpartition("@")[2]  # It may be a URL without a scheme, but with a password.
            raise ConfigurationError(f"{shown}: no such file. A URL begins with its scheme, such as etcd3:// or http://", "config")
        arguments.append("--config-file=" + source)
        source = None
    elif source and "@" in source:  # All users of this host can read the arguments of a process, but not its environment.
        variables["PATCTL_SOURCE"] = source
        source = None
    positional = [argument for argument in (source, scope) if argument]
    return [*arguments, *(["--", *positional] if positional else [])], variables
