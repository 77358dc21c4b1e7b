"""Communicates with `patctl follow` for all users of a Monitor. Restarts it, or connects again, if it ends or hangs."""

from __future__ import annotations

import contextlib
import copy
import json
import logging
import os
import threading
import time
import weakref
from collections.abc import Callable, Iterable, Mapping
from concurrent.futures import Future
from typing import Any

from .channel import SILENCE_LIMIT, Channel, Unresponsive
from .closing import Closing, Sleep
from .deadlines import Deadlines
from .errors import ConfigurationError, PatroniError, error_from
from .fork import notice_fork, register, registered
from .greenlets import halt_if_inherited
from .hung_reads import HungReads
from .kinds import EventKind
from .lifetimes import Lifetimes
from .log import log
from .model import Cluster, Event, HostPort, Member, Selection, time_from
from .release import check_line
from .request import Request
from .subscription import Subscription
from .watched import LINK_CHECK_INTERVAL, Watched
from .write_permission import READ_TIME, READ_TURNS, Moment, WritePermission

#: Seconds before a restart. The delay doubles after each restart, and is reset after the process has run for RESET_AFTER seconds.
FIRST_DELAY, LONGEST_DELAY, RESET_AFTER = 0.1, 10.0, 60.0
#: An attempt to connect to a shared process costs almost nothing.
LONGEST_SOCKET_DELAY = 0.5
#: Seconds to wait for the first line of the process, which usually takes milliseconds.
START_LIMIT = 5.0
#: No Request has this id. No caller waits for the answer to `observe`.
OBSERVE_ID = 0
UNKNOWN_COMMIT = "Repeat the transaction, unless it was being committed: that commit may have succeeded"

Key = tuple[str | None, int | None]


class Follower:
    """Thread-safe. A separate thread communicates with the process."""

    def __init__(self, name: str, open_channel: Callable[[], Channel], *, scope: str | None = None, hung_read_limit: float | None = None,
                 longest_delay: float = LONGEST_DELAY) -> None:
        """`name` is the program or the socket. With a `scope`, events of other clusters are ignored."""
        self.name = name
        self.scope = scope
        self._open_channel = open_channel
        self._hung_read_limit = hung_read_limit
        self._longest_delay = longest_delay
        self._subscriptions: weakref.WeakSet[Subscription] = weakref.WeakSet()
        self._is_closed = False
        #: The program has used the cluster state or the events. A child process inherits this.
        self._observes_replicas = False
        #: The number of the process. Each process has its own generations, so connections of earlier ones are stale.
        self.run = 0
        self.lifetimes = Lifetimes()
        self._reset()
        register(self)

    def _reset(self) -> None:
        # RLock: the garbage collector may close another Monitor while this thread holds it.
        self._lock = threading.RLock()
        self._closing = Closing()
        self._thread: threading.Thread | None = None
        self._checks_links = False
        self._channel: Channel | None = None
        #: The first line of the last process has shown a suitable release. Requests wait until then.
        self._is_accepted = False
        self._requests: dict[int, Request[Any]] = {}
        self._last_id = 0
        self._has_started = threading.Event()
        self._rejection = ""
        #: The process of `run` has ended. Its connections stay valid until the next one can replace them, or `_permission` ends.
        self._has_run_ended = False
        #: The last error since the last response.
        self.last_error = ""
        #: Why patctl works without its DCS, or "".
        self._store_warning = ""
        self.clusters: dict[Key, Cluster] = {}
        #: The last stale generation of each server, and the last one that must be closed even in use.
        self._cleared: dict[tuple[Any, ...], int] = {}
        self._cleared_in_use: dict[tuple[Any, ...], int] = {}
        self._permission = WritePermission()
        #: It is replaced whenever the answers to earlier calls of `select` must no longer be reused.
        self.epoch = object()
        #: The thread that checks the links sees each one in time if it is more than LINK_CHECK_INTERVAL ahead.
        self.deadlines = Deadlines()
        self._watched: weakref.WeakSet[Watched] = weakref.WeakSet()
        self._hung_reads = HungReads(self._hung_read_limit, self._closing, self._report_hung) if self._hung_read_limit else None

    def start(self) -> None:
        """Starts the process if it is not running. Raises PatroniError after `close`."""
        notice_fork()
        with self._lock:
            if self._is_closed:
                raise PatroniError("the Monitor is closed", "cancelled")
            if not self._thread:
                self._thread = self._closing.start_thread("libpatroni", self._serve)

    def _resume(self) -> None:
        """Starts the process if it is not running, as after a fork. No effect after `close`."""
        notice_fork()
        if not self._thread and not self._is_closed:
            self.start()

    def known_clusters(self) -> tuple[Cluster, ...]:
        """Returns the last state of each cluster that this process has received."""
        self._resume()
        self._observe_replicas()
        return tuple(self.clusters.values())

    def _observe_replicas(self) -> None:
        if not self._observes_replicas:
            with self._lock:
                self._observes_replicas = True
                self._send_observe()

    def _send_observe(self) -> None:
        if self._channel:
            self._channel.send(json.dumps({"id": OBSERVE_ID, "ask": "observe", "replicas": self._observes_replicas}).encode() + b"\n")

    def wait_for_start(self) -> None:
        """Raises ConfigurationError and closes this object if the process rejects its arguments."""
        self._resume()
        self._has_started.wait(START_LIMIT)
        if self._rejection:
            self.close()
            raise ConfigurationError(self._rejection, "config")

    def close(self) -> None:
        """Ends the process and all waiting calls."""
        notice_fork()
        with self._lock:
            self._is_closed = True
            self.run += 1  # All connections are stale now, because there are no further reports.
            self._closing.set()
            thread = self._thread
            if self._channel:
                self._channel.stop()
        if thread and thread is not threading.current_thread():
            thread.join()
        self._fail_requests(lambda request: request.is_sent and not request.is_repeatable,
                            PatroniError("the Monitor was closed during a change. Check the cluster", "cancelled", "may_have_been_sent"))
        self._fail_requests(lambda _: True, PatroniError("the Monitor was closed", "cancelled"))
        for subscription in self._all(self._subscriptions):
            subscription.end()

    def forget_parent(self) -> None:
        """Called after a fork. The process and the connections belong to the parent, and its threads do not exist here."""
        if self._channel:
            self._channel.abandon()
        for subscription in list(self._subscriptions):
            subscription.forget_parent()
        self._subscriptions.clear()
        self.run += 1
        self._reset()

    def send[T](self, request: Request[T]) -> Future[T]:
        """Sends a request. The future is always completed, even if the process ends."""
        notice_fork()
        with self._lock:
            self.start()
            if self._rejection:
                raise ConfigurationError(self._rejection, "config")
            self._last_id += 1
            number = self._last_id
            self._requests[number] = request
            if self._channel and self._is_accepted:
                self._channel.send(request.line(number))
        request.future.add_done_callback(lambda _: self._forget(number))
        return request.future

    def _forget(self, number: int) -> None:
        with self._lock:
            request = self._requests.pop(number, None)
            if request and request.is_cancelled:
                self._send_cancel(number)

    def stop[T](self, request: Request[T]) -> None:
        """Stops a change. If it was sent, its future still gets the response."""
        with self._lock:
            if not request.is_sent:
                request.future.cancel()
            for number, waiting in self._requests.items():
                if waiting is request:
                    self._send_cancel(number)

    def _send_cancel(self, number: int) -> None:
        if self._channel:
            self._channel.send(json.dumps({"id": number, "ask": "cancel"}).encode() + b"\n")

    def subscribe(self) -> Subscription:
        """Returns the current state of each cluster, then all events."""
        notice_fork()
        subscription = Subscription()
        with self._lock:
            self.start()
            self._observe_replicas()
            for cluster in self.clusters.values():
                subscription.put(Event("current", cluster))
            self._subscriptions.add(subscription)
        return subscription

    # ---- connections

    def selection(self, response: Mapping[str, Any], is_for_writes: bool, backend_port: int | None = None) -> Selection:
        """Reads a response to `select`."""
        self._begin_run()
        if is_for_writes:
            self._permission.on_selected((response["scope"], response["group"]))
        postgres = response["postgres"]
        address = response["address"]
        behind_pooler = HostPort(postgres["host"], postgres["port"]) if backend_port or address != postgres else None
        return Selection(address["host"], address["port"], response["generation"], Member.from_fields(response["member"]),
                         response["scope"], response["group"], is_for_writes, self.run, self.lifetimes.of(response["scope"]),
                         response.get("checks_identity", False), address.get("ip"), behind_pooler, postgres.get("ip"),
                         response.get("last_generation", 0), response.get("system_identifier"))

    def may_reuse(self, selection: Selection, epoch: object) -> bool:
        """By the rules in docs/contributors/follow-protocol.md, "Reuse an answer". `epoch` is the one from before the question."""
        notice_fork()
        channel = self._channel
        return channel is not None and not channel.has_unhandled_output() and epoch is self.epoch and self.is_current(selection)

    def is_expected_server(self, selection: Selection, identifier: str) -> bool:
        """Whether a new connection needs no `identity_check`."""
        return identifier == selection._system_identifier and not self._has_run_ended and self.is_current(selection)

    def identity_check(self, selection: Selection, identifier: str) -> Request[None]:
        """Returns a request that fails unless a new connection may be used."""

        def read(_: Mapping[str, Any]) -> None:
            if selection.run != self.run or self._has_run_ended:  # The new process may not know the cluster yet.
                raise PatroniError("patctl has restarted during the connection attempt", "reset")

        scope, group, target = selection.pool
        return Request("check_identity", read, scope=scope, group=group, target=target,
                       postgres=_address_of(selection), system_identifier=identifier)

    def is_current(self, selection: Selection) -> bool:
        """Whether a connection is still valid, by the rules in docs/contributors/follow-protocol.md, "A pool"."""
        notice_fork()
        if self._permission.has_ended(selection) or _is_forgotten(selection):
            return False
        cleared = self._cleared.get((*selection.pool, *selection._postgres), 0)
        return selection.run == self.run and selection.generation > cleared and not self._has_other_primary(selection)

    def has_permission(self, selection: Selection) -> bool:
        """Whether the permission to write still lasts, by the lines that were handled. It only reads the clocks."""
        return not self._permission.has_ended(selection)

    def confirm_permission(self, selection: Selection) -> bool:
        """Whether a commit is safe, after the waiting lines were handled. Sends no request, and waits only if lines are waiting."""
        channel = self._channel
        if channel and selection.is_for_writes:
            arrived_bytes = channel.arrived_bytes()
            for turn in READ_TURNS:
                # While this thread waits for its turn, the permission can end again, and the next one can arrive.
                if channel.handled_bytes >= arrived_bytes and (self.has_permission(selection) or not channel.has_unhandled_output()):
                    break
                self._closing.wait(turn)
        return self.has_permission(selection) and not self._has_other_primary(selection)

    def cut(self, watched: Watched) -> None:
        """Closes one connection."""
        _cut([watched])

    def watch(self, watched: Watched) -> None:
        """Closes this connection when its writes could be lost or the server of its reads is hung, even while it is in use."""
        notice_fork()
        with self._lock:
            self._watched.add(watched)
            if not self._checks_links:
                self._closing.start_thread("libpatroni links", self._check_links)
                self._checks_links = True
        if self._is_lost_in_use(watched.selection):  # That was reported during the login.
            _cut([watched])
        if self._hung_reads and not watched.selection.is_for_writes:
            self._hung_reads.watch(watched)

    def report(self, selection: Selection, sqlstate: str, generation: int) -> None:
        """Reports an error of a connection. The generation of a failed connection attempt is 0."""
        notice_fork()
        if _is_forgotten(selection):  # A new cluster can have the same address and generation.
            return
        scope, group, target = selection.pool
        if selection.run == self.run and not self._has_run_ended:  # A later process does not know this generation.
            with contextlib.suppress(PatroniError):  # This error must not hide the reported one.
                self.send(Request("report", lambda _: None, is_repeatable=False, scope=scope, group=group, target=target, sqlstate=sqlstate,
                                  postgres=_address_of(selection), generation=generation))
        self.epoch = object()  # After the report, so that no answer from before it is reused.

    def _check_links(self, sleep: Sleep) -> None:
        due = time.monotonic() + LINK_CHECK_INTERVAL
        while not sleep(min(due, self.deadlines.cut_overdue()) - time.monotonic()):
            if time.monotonic() >= due:
                for watched in self._all(self._watched):
                    watched.check_link()
                self._check_permission(sleep)
                due = time.monotonic() + LINK_CHECK_INTERVAL
        self.deadlines.close()

    def _check_permission(self, sleep: Sleep) -> None:
        """Waits for a permission that ends before the next check, and closes its connections unless it was renewed."""
        now = Moment.now()
        left = min((self._permission.seconds_left(one.selection, now) for one in self._all(self._watched) if not one.is_cut),
                   default=LINK_CHECK_INTERVAL)
        if left < LINK_CHECK_INTERVAL and not sleep(max(left, 0) + READ_TIME):
            checked_at = self._await_handled_output(sleep)
            self._close_connections(lambda one: self._permission.seconds_left(one, checked_at) <= 0)

    def _await_handled_output(self, sleep: Sleep) -> Moment:
        """Returns a time up to which all output was handled. A busy greenlet, or a thread that holds the GIL, delays the reader for any time.

        If the reader does not catch up, this returns the time of the call. So a reader that is stuck in a log handler keeps no connection open.
        """
        called_at = Moment.now()
        for turn in READ_TURNS:
            now, channel = Moment.now(), self._channel
            if not channel or not channel.has_unhandled_output():
                return now
            sleep(turn)
        return called_at

    def _report_hung(self, selection: Selection) -> None:
        self.report(selection, "08001", 0)

    def _is_lost_in_use(self, selection: Selection) -> bool:
        last_cut = self._cleared_in_use.get((*selection.pool, *selection._postgres), -1)
        return _is_forgotten(selection) or self._has_other_primary(selection) or (selection.run == self.run and selection.generation <= last_cut)

    def _has_other_primary(self, selection: Selection) -> bool:
        cluster = self.clusters.get((selection.scope, selection.group))
        if not selection.is_for_writes or cluster is None or cluster.writable is None:
            return False
        if selection.member.alias:  # Each patctl process can give a container another name.
            primary = cluster.find(cluster.writable)
            if primary and primary.postgres:
                return (primary.postgres.host, primary.postgres.port) != selection._postgres
        return cluster.writable != selection.member.name

    def _close_connections(self, is_stale: Callable[[Selection], bool]) -> None:
        _cut(one for one in self._all(self._watched) if is_stale(one.selection))

    def _drop_placeholder(self) -> None:
        """While the source has no cluster, patctl reports an empty one without a name."""
        nameless = self.clusters.get((None, None))
        if nameless and not nameless.members:
            del self.clusters[None, None]

    def _drop_cluster(self, scope: str, group: int | None, *, was_only_cluster: bool) -> None:
        key = (scope, group)
        self.clusters.pop(key, None)
        self.lifetimes.end(scope, was_only_cluster=was_only_cluster)
        # A cluster that was forgotten just before the source dropped it was found again, and is unknown now.
        self.clusters = {name: one for name, one in self.clusters.items() if one.kind != "unknown" or self.lifetimes.is_in_use(one.scope)}
        self._cleared = {server: generation for server, generation in self._cleared.items() if server[:2] != key}
        self._cleared_in_use = {server: generation for server, generation in self._cleared_in_use.items() if server[:2] != key}
        self._permission.on_forgotten(key)
        for watched in self._all(self._watched):
            if _is_forgotten(watched.selection):
                watched.cut(f'the cluster "{scope}" was forgotten')

    # ---- the thread

    def _serve(self, sleep: Sleep) -> None:
        delay = 0.0
        while not sleep(delay):
            start = time.monotonic()
            error = self._follow()
            if self._closing.is_set():
                return
            delay = FIRST_DELAY if time.monotonic() - start > RESET_AFTER else min(max(FIRST_DELAY, delay * 2), self._longest_delay)
            if str(error) != self.last_error:
                log(logging.WARNING, "%s%s", error, "" if isinstance(error, ConfigurationError) else ". Trying again")
            with self._lock:
                self.last_error = str(error)
                if isinstance(error, ConfigurationError):
                    self._rejection = error.message
            self._has_started.set()
            self._fail_requests(lambda request: bool(self._rejection) or (request.is_sent and not request.is_repeatable), error)
            if not self._is_accepted:  # A change has no time limit, and the next start can fail as well.
                self._fail_requests(lambda request: not request.is_repeatable, PatroniError(error.message, error.kind))

    def _follow(self) -> PatroniError:
        """Runs one conversation until its end. Returns the reason for its end."""
        process, self._is_accepted = os.getpid(), False
        try:
            channel = self._open_channel()
        except PatroniError as error:
            return error
        finally:
            halt_if_inherited(process)
        self._attach(channel)
        line, why, is_hung = b"", "", False
        try:
            for line in channel.lines():
                self._handle(json.loads(line))
                if not self._is_accepted:
                    self._accept(channel)
        except ConfigurationError as error:
            return error
        except Unresponsive:
            why, is_hung = f"{self.name} has printed nothing for {SILENCE_LIMIT:g} s", True
        except (ValueError, LookupError, TypeError, AttributeError, OSError) as error:
            why = f"{self.name} printed a line that is not from patctl follow: {line[:100]!r} ({error!r})"
        finally:
            with self._lock:
                self._channel = None
                self._has_run_ended = True
                self.epoch = object()
            self._permission.on_process_ended()
            end = channel.end(is_hung=is_hung)
            halt_if_inherited(process)
        return PatroniError(why, "reset", "may_have_been_sent") if why else end

    def _begin_run(self) -> None:
        with self._lock:
            if self._has_run_ended:
                self.run += 1
                self._cleared.clear()
                self._cleared_in_use.clear()
                self._has_run_ended = False

    def _attach(self, channel: Channel) -> None:
        with self._lock:
            self._channel = channel
            self._send_observe()
            if self._closing.is_set():
                channel.stop()

    def _accept(self, channel: Channel) -> None:
        with self._lock:
            self._is_accepted = True
            for number, request in self._requests.items():
                channel.send(request.line(number))

    def _handle(self, line: Mapping[str, Any]) -> None:
        check_line(self.name, line)
        self._rejection = ""
        self._has_started.set()
        kind = line["event"]
        if kind == "answer":
            if line["id"] == OBSERVE_ID:  # It does not show that a restart has succeeded.
                return
            self.last_error = ""
            request = self._requests.get(line["id"])
            if request:
                request.finish(line["answer"], line["error"] and error_from(line["error"], is_lasting=bool(line.get("is_lasting"))))
        elif kind == "alive":
            self._permission.on_alive(time_from(line["at"]), line.get("write_permission"))
            self._log_store_warning(line.get("why") or "")
        elif kind == "reselect":
            self.epoch = object()
        elif self.scope and line["scope"] != self.scope:
            return
        elif kind == "clear":
            self._clear(line["scope"], line["group"], line["clear"])
        else:
            self._publish(kind, line)

    def _log_store_warning(self, warning: str) -> None:
        if warning == self._store_warning:
            return
        self._store_warning = warning
        if warning:
            log(logging.WARNING, "%s", warning)
        else:
            log(logging.INFO, "the DCS can be read again")

    def _clear(self, scope: str | None, group: int | None, clear: Mapping[str, Any]) -> None:
        key = (scope, group, clear["target"], clear["postgres"]["host"], clear["postgres"]["port"])
        generation = clear["generation"]
        self._cleared[key] = max(generation, self._cleared.get(key, 0))
        if clear["cut_in_use"]:
            self._cleared_in_use[key] = max(generation, self._cleared_in_use.get(key, 0))
            self._close_connections(lambda one: (*one.pool, *one._postgres) == key and one.run == self.run and one.generation <= generation)

    def _publish(self, kind: EventKind, line: Mapping[str, Any]) -> None:
        key = (line["scope"], line["group"])
        self._begin_run()
        with self._lock:
            is_only_cluster = kind == "forgotten" and self.clusters.keys() == {key}
            if line["cluster"]:
                self._drop_placeholder()
                self.clusters[key] = Cluster.from_fields(line["cluster"], *key)
            event = Event(kind, self.clusters.get(key) or Cluster(*key), line["member"], line["why"], time_from(line["at"]))
            if kind in ("writable", "current") and event.cluster.writable:
                self._permission.on_writable(key)
                log(logging.INFO, "%s: %s is the primary", line["scope"], event.cluster.writable)
            elif kind == "not_writable":
                log(logging.WARNING, "%s: no writable primary: %s", line["scope"], line["why"])
            elif kind == "forgotten":
                self._drop_cluster(*key, was_only_cluster=is_only_cluster)
            for subscription in self._all(self._subscriptions):
                subscription.put(event)
        # The ended process could not report stale connections, so they are compared with the new primary.
        self._close_connections(lambda one: one.run != self.run and self._has_other_primary(one))

    def _fail_requests(self, fails: Callable[[Request[Any]], bool], error: PatroniError) -> None:
        with self._lock:
            failed = [request for request in self._requests.values() if fails(request)]
        for request in failed:
            request.finish(None, copy.copy(error))  # Each thread adds its own traceback.

    def _all(self, objects: weakref.WeakSet[Any]) -> list[Any]:
        with self._lock:
            return list(objects)


def _address_of(selection: Selection) -> dict[str, Any]:
    """`postgres` as in the response to `select`."""
    host, port = selection._postgres
    address = {"host": host, "port": port}
    return {**address, "ip": selection._postgres_ip} if selection._postgres_ip else address


def _is_forgotten(selection: Selection) -> bool:
    return selection._lifetime.forgotten_scope is not None


def _cut(connections: Iterable[Watched]) -> None:
    closed = [one.selection for one in connections if one.cut(_why_cut(one.selection))]
    if closed:
        log(logging.WARNING, "closed %d connections to %s (%s:%d), because %s", len(closed), closed[0].member.name, closed[0].host, closed[0].port,
            "their writes could be lost" if closed[0].is_for_writes else "it is not responding")


def _why_cut(selection: Selection) -> str:
    if selection.is_for_writes:
        return f"writes to {selection.member.name} could be lost. {UNKNOWN_COMMIT}"
    return f"{selection.member.name} is not responding"


def followers_of(name: str) -> list[Follower]:
    """Returns the objects of this process that use a program or socket."""
    return [one for one in registered() if isinstance(one, Follower) and one.name == name]
