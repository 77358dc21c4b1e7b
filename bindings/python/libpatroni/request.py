"""Requests to `patctl follow`, each with a future for the response."""

from __future__ import annotations

import json
import time
from collections.abc import Callable, Mapping
from concurrent.futures import Future
from typing import Any

from .errors import PatroniError
from .retry import mark


class Request[T]:
    """`read` converts the response to the result of the future. If a request with `wait` is repeated, it has the remaining time."""

    def __init__(self, ask: str, read: Callable[[Mapping[str, Any]], T], *, wait: float | None = None, is_repeatable: bool = True,
                 **fields: Any) -> None:
        self.future: Future[T] = Future()
        self.is_repeatable = is_repeatable
        self.is_sent = False
        #: The answer of patctl, before `read` has converted it.
        self.response: Mapping[str, Any] = {}
        self._fields = {"ask": ask, **{name: value for name, value in fields.items() if value is not None}}
        self._read = read
        self._deadline = None if wait is None else time.monotonic() + wait

    def line(self, number: int) -> bytes:
        """Returns the line to send now."""
        self.is_sent = True
        left = {} if self._deadline is None else {"wait": max(0.0, round(self._deadline - time.monotonic(), 3))}
        return json.dumps({"id": number, **self._fields, **left}).encode() + b"\n"

    @property
    def is_cancelled(self) -> bool:
        """Whether the caller has cancelled the request while patctl is still working on it."""
        return self.is_sent and self._fields["ask"] in ("select", "wait", "prepare", "execute") and self.future.cancelled()

    def finish(self, response: Mapping[str, Any] | None, error: PatroniError | None) -> None:
        """Completes the future, unless it was cancelled."""
        if self.future.done() or not self.future.set_running_or_notify_cancel():
            return
        if error:
            if self.is_repeatable:  # Then `delivery` concerns a request that changes nothing.
                mark(error, is_temporary=not error.is_lasting)
            self.future.set_exception(error)
            return
        self.response = response or {}
        try:
            self.future.set_result(self._read(self.response))
        except KeyError as missing:
            self.future.set_exception(PatroniError(f"the answer of patctl has no field {missing}", "decode",
                                                   "answered" if self.is_repeatable else "may_have_been_sent"))
        except Exception as failure:  # noqa: BLE001  The caller gets it from the future.
            self.future.set_exception(failure)
