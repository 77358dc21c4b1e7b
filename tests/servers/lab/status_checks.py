"""Checks that several stories share."""

import itertools
import re

from .waiting import TimedOut, wait_until

LSN = re.compile(r"^[0-9A-F]{1,8}/[0-9A-F]{1,8}$")
FORMATS = ("pretty", "tsv", "json", "yaml")


def status_until(patctl, source, condition, what, limit=60.0):
    """Repeats `patctl status SOURCE -f json` until the condition is true, and returns the Result."""
    seen = []

    def run():
        result = patctl("status", *source, "-f", "json")
        seen[:] = [result]
        return result if condition(result) else None

    try:
        return wait_until(what, run, limit, 0.25)
    except TimedOut as error:
        raise AssertionError(f"{error}\n{seen[0] if seen else ''}") from None


def caught_up(result):
    """True for exit code 0, verdict ok, and only healthy replicas without receive or replay lag."""
    if result.exit != 0:
        return False
    cluster = result.cluster()
    replicas = [row for row in cluster["members"] if row["name"] != cluster["primary"]]
    return cluster["verdict"] == "ok" and all(row["healthy"] and row["lag_bytes"] == 0 for row in replicas)


def assert_healthy(case, result, primary, names):
    """Checks the status of a cluster without problems. `primary` is the primary, and the other `names` are replicas without lag."""
    cluster, rows = result.cluster(), result.members()
    case.assertEqual(result.json["format"], "patroni.status/1")
    case.assertEqual(result.exit, 0, f"\n{result}")
    case.assertEqual(cluster["verdict"], "ok", f"\n{result}")
    case.assertEqual(cluster["primary"], primary)
    case.assertEqual(cluster["primaries_seen"], [primary])
    case.assertEqual([row["name"] for row in cluster["members"]], sorted(names))
    case.assertEqual(result.problems(), [])
    for name, row in rows.items():
        case.assertTrue(row["healthy"], f"{name}: {row['reasons']}\n{result}")
        case.assertEqual(row["reasons"], [])
        case.assertIsNone(row["error"])
        case.assertRegex(row["observed_at"], r"^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d")
        if name == primary:
            case.assertEqual(row["role"], "primary")
            case.assertRegex(row["lsn"], LSN)
            case.assertIsNone(row["lag_bytes"])
        else:
            case.assertIn(row["role"], ("replica", "sync_standby", "quorum_standby"))
            case.assertEqual((row["lag_bytes"], row["receive_lag_bytes"], row["replay_lag_bytes"]), (0, 0, 0))
            case.assertEqual(row["lag_source"], "live")
            case.assertRegex(row["received_lsn"], LSN)
            case.assertRegex(row["replayed_lsn"], LSN)


def assert_no_response(case, result, name, kind="connect_refused"):
    """The member is listed with the reason for its missing response, and without invented numbers."""
    row = result.members()[name]
    case.assertFalse(row["healthy"], f"\n{result}")
    case.assertEqual(row["error"]["kind"], kind, f"\n{result}")
    case.assertEqual(row["error"]["delivery"], "not_sent")
    case.assertTrue(row["reasons"])
    case.assertNotIn(name, result.cluster()["primaries_seen"])  # its role in the DCS is not evidence
    return row


def member_names(event):
    """Returns the members of the cluster in an event of a watch."""
    return [member["name"] for member in event["cluster"]["members"]]


def assert_kill_was_watched(test, watcher, killed, leader, names):
    """Checks the events of a watch that started before a kill -9 and ends after the recovery: the leader changes, and the member key
    expires and returns."""
    watcher.wait("all are members again", lambda one: member_names(one.of("cluster")[-1]) == names, 60)
    reported = watcher.of("cluster")
    leaders = [name for name, _ in itertools.groupby(event["cluster"]["leader"] for event in reported)]
    test.assertIn(leaders, ([killed, None, leader], [killed, leader]))
    test.assertTrue(any(killed not in member_names(event) for event in reported), "its member key expired")
    test.assertEqual((watcher.of("gap"), watcher.of("lost")), ([], []))
    test.assertEqual(watcher.stop(), (0, ""))
