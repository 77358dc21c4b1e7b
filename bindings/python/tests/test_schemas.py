"""The types of results have the fields and types of docs/schema, and patctl's answers are valid."""

import dataclasses
import datetime
import json
import sys
import typing
from collections.abc import Mapping

import pytest
from conftest import REPOSITORY

from libpatroni import Config, Discovery, History, Monitor, Outcome, StatusReport

sys.path.insert(0, str(REPOSITORY / "tests" / "docs"))

NAMES = {str: "string", typing.Literal: "string", datetime.datetime: "string",
         int: "integer", float: "number", bool: "boolean", tuple: "array", Mapping: "object", type(None): "null"}
#: The names of fields whose own name is a keyword.
RENAMED = {("ScheduledSwitchover", "leader"): "from", ("ScheduledSwitchover", "candidate"): "to"}


def schema_of(name):
    return json.loads((REPOSITORY / "docs" / "schema" / f"{name}-1.json").read_text(encoding="utf-8"))


def compare(hint, schema, root, where):
    if "$ref" in schema:
        schema = root["$defs"][schema["$ref"].rpartition("/")[2]]
    hints = typing.get_args(hint) if typing.get_origin(hint) is typing.Union else [hint]
    expected = schema.get("type", "string")  # An enumeration has none.
    actual = {"object" if dataclasses.is_dataclass(one) else NAMES[typing.get_origin(one) or one] for one in hints}
    assert actual == ({expected} if isinstance(expected, str) else set(expected)), where
    if "items" in schema:
        compare(typing.get_args(hints[0])[0], schema["items"], root, where)
    elif "properties" in schema:
        fields = {RENAMED.get((hints[0].__name__, name), name): inner for name, inner in typing.get_type_hints(hints[0]).items()}
        assert fields.keys() == schema["properties"].keys() - {"format"}, where
        for name, inner in fields.items():
            compare(inner, schema["properties"][name], root, f"{where}.{name}")


@pytest.mark.parametrize(("kind", "name"), [(StatusReport, "status"), (History, "history"), (Config, "config"), (Outcome, "follow"),
                                            (Discovery, "discover")])
def test_a_type_matches_its_schema(kind, name):
    root = schema_of(name)
    compare(kind, root["$defs"]["result"] if name == "follow" else root, root, name)


def test_the_answers_match_the_schemas(simulator, patctl):
    from json_schema import errors

    from libpatroni.request import Request

    with Monitor(simulator.source, "demo", program=patctl) as monitor:
        def ask(question, **fields):
            return monitor._wait(Request(question, dict, **fields), 60)

        follow = schema_of("follow")["$defs"]
        for answer, schema in ((ask("execute", command=["switchover"])["result"], follow["result"]),
                               (ask("execute", command=["failover"])["failure"], follow["failure"]),
                               (ask("forget", member="pg3"), follow["forget"]), (ask("known"), follow["known"]),
                               (ask("get", member="pg3", path="/"), follow["get"]), (ask("discover"), schema_of("discover")),
                               (ask("history"), schema_of("history")), (ask("config"), schema_of("config"))):
            assert (errors(answer, schema), answer.keys()) == ([], schema["properties"].keys())
    with Monitor("postgres://localhost") as monitor:
        assert errors(monitor.status(), schema_of("status")) == []
