"""Runs the scenarios of conformance/ with the output of `patctl follow`, and checks the primary and the generations."""

import itertools
import json
import os

import pytest

from libpatroni.follower import Follower


def test_scenarios():
    file = os.environ.get("FOLLOW_STORIES")
    if not file:
        pytest.skip("$FOLLOW_STORIES is not set. test_unit --gtest_filter=Conformance.ThroughFollow creates the file")
    count = 0
    with open(file) as phases:
        for story, lines in itertools.groupby(map(json.loads, phases), lambda phase: phase["story"]):
            follower = Follower("patctl", None)
            for phase in lines:
                for line in phase["lines"]:
                    follower._handle(line)
                cluster = follower.clusters["demo", None]
                assert (cluster.writable or "") == phase["writable"], story
                assert {member.name: member.generation for member in cluster.members} == phase["generations"], story
            count += 1
    assert count >= 150
