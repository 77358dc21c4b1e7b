"""Changes to a cluster with patctl: the plan and the result."""

from __future__ import annotations

import logging
from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from typing import Any

from .errors import (
    EXIT_USAGE,
    ConfigurationError,
    PatroniError,
    change_error_from,
    error_from,
)
from .log import log
from .model import Outcome, known_fields
from .request import Request

#: Seconds to wait for the result of a stopped change. A withdrawal takes up to 5 s.
STOP_LIMIT = 10.0
#: By command: the value that patctl takes as an argument, not as an option.
POSITIONAL = {"drain": "host", "flush": "scheduled_change"}


@dataclass(frozen=True)
class Change:
    """A command of patctl with its options."""

    arguments: tuple[str, ...]
    scope: str | None = None
    #: Those of the plan. patctl refuses the change if the cluster no longer matches them.
    fingerprints: tuple[str, ...] = ()

    @classmethod
    def of(cls, command: str, scope: str | None, options: Mapping[str, Any]) -> Change:
        """`candidate="pg2"` becomes `--candidate=pg2`, `pending=True` becomes `--pending`, and a list repeats the option."""
        arguments, options = [command], dict(options)
        positional = options.pop(POSITIONAL[command], None) if command in POSITIONAL else None
        for name, value in options.items():
            option = "--" + name.replace("_", "-")
            for one in value if isinstance(value, (list, tuple)) else [value]:
                if one is True:
                    arguments.append(option)
                elif one is not None and one is not False:
                    arguments.append(f"{option}={one}")
        if positional is not None:
            arguments += ["--", positional]
        return cls(tuple(arguments), scope)

    def prepare[P](self, make_plan: Callable[..., P]) -> Request[P]:
        """Requests a plan. `make_plan` gets the fields of BasePlan, `notes` and `is_doubtful`."""

        def read(response: Mapping[str, Any]) -> P:
            # A failed check is a refusal like any other.
            conflicts = [step["error"]["message"] for step in response["steps"] if step["error"] and step["error"]["kind"] == "conflict"]
            if conflicts:
                return make_plan(replace(self, fingerprints=("none",)), "", (), "; ".join(conflicts))
            steps = _steps(response)
            results = [(step["outcome"]["kind"] == "done", step["outcome"]["message"]) for step in steps if step["outcome"]]
            refusals = [message for is_done, message in results if not is_done]
            # A refused step has no fingerprint, and must match no later plan.
            fingerprints = tuple(step["fingerprint"] or "none" for step in steps)
            planned = replace(self, fingerprints=fingerprints if steps else ("none",))
            # A change without an effect has no summary, but a message.
            return make_plan(planned, "; ".join([step["summary"] for step in steps if step["summary"]] or [message for is_done, message in results if is_done]),
                        tuple(warning for step in steps for warning in (*step["notices"], *step["warnings"])), "; ".join(refusals) or None,
                        notes=tuple(note for step in steps for note in step["notes"]),
                        is_doubtful=response["exit_code"] != 0 and not refusals)

        return Request("prepare", read, scope=self.scope, command=self.arguments)

    def execute(self) -> Request[Outcome]:
        """Requests the change. Never repeated automatically, because it may have been carried out."""
        command = (*self.arguments[:1], *(f"--if-plan={one}" for one in self.fingerprints), *self.arguments[1:])
        return Request("execute", _outcome, is_repeatable=False, scope=self.scope, command=command)

    def apply(self) -> Request[Outcome]:
        """Like `execute`, but without an earlier plan. The request fails unless the whole change succeeds."""
        return Request("execute", _result, is_repeatable=False, scope=self.scope, command=self.arguments)


@dataclass(frozen=True)
class BasePlan:
    """Like `Plan`, without `execute`."""

    change: Change
    #: One line; empty if the change is refused.
    summary: str
    #: Side effects and risks.
    warnings: tuple[str, ...]
    #: Why the change is impossible, or None.
    refusal: str | None


def report_stop(change: Request[Outcome]) -> BaseException:
    """Logs what a stopped change has done, and returns it as an exception."""
    report = _stop_as_error(change)
    log(logging.WARNING, "a change was stopped: %s", report)
    return report


def _stop_as_error(change: Request[Outcome]) -> BaseException:
    """The outcome of the last step would hide the steps that did not begin."""
    if change.future.cancelled():
        return PatroniError("cancelled before anything was sent", "cancelled")
    if not change.future.done():
        return PatroniError("patctl has not reported the result. Check the cluster", "cancelled", "may_have_been_sent")
    if change.response.get("failure"):
        return change_error_from(change.response["failure"])
    return change.future.exception() or PatroniError("it was complete before the stop", "cancelled", "answered")


def _steps(response: Mapping[str, Any]) -> list[Mapping[str, Any]]:
    """Returns the steps of a response. Raises an exception if patctl has no plan."""
    steps: list[Mapping[str, Any]] = response["steps"]
    for step in steps:
        if step["error"]:
            raise error_from(step["error"])
    if not steps and response["exit_code"] != 0:  # A drain of a replica carries out no step.
        message = response["message"] or f"patctl exited with code {response['exit_code']}"
        if response["exit_code"] == EXIT_USAGE:
            raise ConfigurationError(message, "config")
        raise PatroniError(message, delivery="may_have_been_sent")
    return steps


def _outcome(response: Mapping[str, Any]) -> Outcome:
    """Returns the outcome of the last step, unless its success would hide a failure. patctl stops after a failed step."""
    steps = _steps(response)
    if not steps:
        return _result(response)
    step = steps[-1]
    if not step["outcome"]:
        return Outcome("unknown", message=response["message"] or "")
    if response.get("failure") and step["outcome"]["kind"] in ("done", "scheduled"):
        raise change_error_from(response["failure"])
    return known_fields(Outcome, step["outcome"], verified=step["verified"], warnings=tuple(step["notices"]))


def _result(response: Mapping[str, Any]) -> Outcome:
    """Returns the result of a whole command, or raises its failure."""
    if response.get("failure"):
        raise change_error_from(response["failure"])
    return known_fields(Outcome, response["result"], warnings=tuple(response["result"]["warnings"]))
