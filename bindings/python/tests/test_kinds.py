"""The Literal types have every value of the schemas and headers, and every time is available as a datetime."""

import json
import re
from datetime import UTC, datetime
from typing import get_args

import pytest
from conftest import REPOSITORY

import libpatroni
from libpatroni import HistoryEntry, Member, MemberStatus, ScheduledSwitchover
from libpatroni.errors import error_from


def in_schema(name: str, path: str) -> set[str]:
    node = json.loads((REPOSITORY / "docs" / "schema" / f"{name}-1.json").read_text(encoding="utf-8"))
    for key in path.split("/"):
        node = node[key] if key in node else node["properties"][key]
    return set(node["enum"]) - {None}


def header(name: str) -> str:
    text = (REPOSITORY / "include" / "patroni" / f"{name}.hpp").read_text(encoding="utf-8")
    return re.sub(r"//.*", "", text)


def in_header(name: str, enum: str) -> set[str]:
    body = re.search(rf"enum class {enum} \{{(.*?)\}}", header(name), re.DOTALL)
    assert body
    return set(re.findall(r"\w+", body[1]))


def source_problems() -> set[str]:
    schema = json.loads((REPOSITORY / "docs" / "schema" / "status-1.json").read_text(encoding="utf-8"))
    return {entry["const"] for entry in schema["$defs"]["source_problem_kinds"]["anyOf"]}


VALUES = [
    ("MemberRole", in_schema("status", "$defs/member/role")),
    ("MemberRole", in_header("types/member_status", "Role")),
    ("Verdict", in_schema("status", "$defs/cluster/verdict")),
    ("WriteEvidence", in_schema("status", "$defs/cluster/write_evidence")),
    ("ClusterKind", in_schema("follow", "cluster/kind")),
    ("EventKind", in_schema("follow", "event") - {"alive", "answer", "clear", "reselect"}),  # The Monitor handles these itself.
    ("OutcomeKind", in_schema("operation", "outcome/kind")),
    ("OutcomeReason", in_header("outcome", "Reason")),
    ("ErrorKind", in_header("error", "ErrorKind")),
    ("Delivery", in_header("error", "Delivery")),
    ("ProblemKind", set(re.findall(r'= "(\w+)";', header("types/problem_kind")))),
    ("SourceProblemKind", source_problems()),
    ("Severity", in_schema("status", "$defs/cluster/problems/items/severity")),
    ("FactSource", in_schema("status", "$defs/member/role_source")),
    ("FactSource", in_schema("status", "$defs/member/lag_source")),
    ("SourceKind", in_header("seeds", "Kind") | {"postgres"}),
    ("SyncMode", in_schema("status", "$defs/cluster/sync/mode")),
    ("SynchronousModeSetting", in_schema("config", "synchronous_mode")),
]


@pytest.mark.parametrize(("name", "values"), VALUES, ids=[name for name, _ in VALUES])
def test_a_literal_has_the_values_of_patctl(name: str, values: set[str]) -> None:
    assert name in libpatroni.__all__
    assert set(get_args(getattr(libpatroni, name))) == values


def test_a_later_value_is_passed_on() -> None:
    member = Member.from_fields({"name": "pg1", "role": "witness", "state": "restart failed (stopped)"})
    assert (member.role, member.state) == ("witness", "restart failed (stopped)")
    error = error_from({"kind": "later", "message": "", "delivery": "queued"})
    assert (error.kind, error.delivery) == ("later", "queued")


THREE_O_CLOCK = datetime(2030, 1, 31, 3, tzinfo=UTC)


@pytest.mark.parametrize(("text", "expected"), [
    ("2030-01-31T03:00:00Z", THREE_O_CLOCK),
    ("2030-01-31T04:00+01", THREE_O_CLOCK),
    ("2030-01-31 08:30:00+0530", THREE_O_CLOCK),
    ("2030-01-30T23:30:00-03:30", THREE_O_CLOCK),
    ("2030-01-31 03:00:00.000 UTC", THREE_O_CLOCK),
    ("2030-01-31 06:00:00.000 +03", THREE_O_CLOCK),
    ("2030-01-31T03:00:00.5+00:00", THREE_O_CLOCK.replace(microsecond=500000)),
    ("2030-01-31T03:00:00.123456789Z", THREE_O_CLOCK.replace(microsecond=123456)),
    ("2030-01-31 03:00:00.407 CST", None),
    ("2030-01-31T03:00:00", None),
    ("2030-02-31T03:00:00Z", None),
    ("2030-01-31T03:00:00+99:00", None),
    ("tomorrow", None),
    (None, None),
    (17, None),
])
def test_each_time_that_is_text_has_a_datetime(text: str, expected: datetime) -> None:
    switchover = ScheduledSwitchover(text)
    entry = HistoryEntry(1, "0/3000148", "", text, None)
    member = MemberStatus("pg1", replayed_at=text, postmaster_start_time=text, scheduled_restart={"schedule": text})
    assert [switchover.at, entry.timestamp, member.replayed_at, member.postmaster_start_time] == [text] * 4
    assert [switchover.at_datetime, entry.timestamp_datetime, member.replayed_at_datetime,
            member.postmaster_start_datetime, member.scheduled_restart_datetime] == [expected] * 5
