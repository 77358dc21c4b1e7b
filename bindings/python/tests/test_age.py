"""`max_lag_seconds`, with patctl."""

import math

import pytest

from libpatroni import ConfigurationError, Monitor
from libpatroni.psycopg_pool import ConnectionPool
from libpatroni.testing import FakeCluster


def test_patctl_takes_a_limit_or_none(simulator, patctl):
    with Monitor(simulator.source, program=patctl) as monitor:
        for limit in (0.5, 10):
            assert monitor.select("async", max_lag_seconds=limit).member.lag_seconds == 0
        assert monitor.select("async", max_lag_seconds=math.inf).member.role == "replica"


@pytest.mark.parametrize("limit", [-1, -math.inf, math.nan, "10", "off", False])
def test_a_wrong_limit_is_refused(limit):
    with FakeCluster() as fake, Monitor(fake.source) as monitor:
        with pytest.raises(ConfigurationError, match="max_lag_seconds"):
            monitor.select(max_lag_seconds=limit)
        with pytest.raises(ConfigurationError, match="max_lag_seconds"):
            ConnectionPool(monitor, select={"max_lag_seconds": limit}, open=False)
