"""Each allowance of the invariants, with the sentence of the manual that states it. `self_test` looks these sentences up.

Times are in seconds. The precision of the test's own measurements is at the end.
"""

from typing import NamedTuple

from hosts.observer import INTERVAL, STALE

LOAD, ALERTS, CONSOLE = "docs/operations/load.md", "docs/operations/alerts.md", "docs/operations/console.md"
TOPOLOGY, STATUS, POSTMORTEM = "docs/library/topology.md", "docs/reference/status.md", "docs/operations/postmortem.md"


class Statement(NamedTuple):
    number: float | None
    page: str
    words: str  # {} stands for the number


STATEMENTS = []


def stated(number, page, words):
    STATEMENTS.append(Statement(number, page, words))
    return number


TTL, LOOP_WAIT, RETRY_TIMEOUT = 20, 4, 8  # of the lab

# ---- no harm

IDLE_RATE = stated(0.5, LOAD, "or the cluster is changing | at most {} a second")
WAITING_RATE = stated(2, LOAD, "the application waits for a primary | at most {} a second")
BURST = stated(6, LOAD, "A burst of {} requests")
MEMBER_BURST = stated(2, LOAD, "or {} for each member")
stated(None, LOAD, "For a client without a DCS, a restart of the primary counts as such a change")
MEMBER_OVERDRAFT = stated(1, LOAD, "can exceed the burst by {} request for each member")
OVERDRAFT = stated(8, LOAD, "can exceed the burst by {} requests")
CONSOLE_POLL = stated(1.2, LOAD, "a round every {} s while a member has the leader lock")  # its fastest steady pace
EARLY_POLL = stated(5, LOAD, "causes an early round, at most once in {} s")
STALL_REQUESTS = 2  # of a round, for each synchronous standby
stated(None, LOAD, "query a synchronous standby once more if it lacks WAL, and a third time")
CONSOLE_BURST_ROUNDS = stated(5, LOAD, "{} rounds a second") * stated(5, LOAD, "for {} s after a request for a leader change and after each change of the leader lock")
UNNOTICED_DCS_LOSS = LOOP_WAIT + stated(4, LOAD, "shows the loss of the DCS only after `loop_wait` plus {} s. If the primary fails in that time")
HANG_CHECK = stated(1, LOAD, "A hang that begins in the {} s before a request can be missed")
LOGINS = stated(1.5, LOAD, "at most {} logins for each program")

# ---- no silent loss: for how long a client may commit rows after the leader lock has expired

LOCK_GRACE = stated(1, TOPOLOGY, "after {} second (`lock_grace`)")
UNNOTICED_DCS_NODE = {"etcd": stated(8, TOPOLOGY, "after up to {} s with etcd v3"),
                      "zookeeper": stated(15, TOPOLOGY, "after up to {} s otherwise")}
UNNOTICED_DCS_NODE["consul"] = UNNOTICED_DCS_NODE["zookeeper"]
NEXT_POLL = stated(7, TOPOLOGY, "That takes about {} s with three members")
NEXT_POLL_PER_MEMBER = stated(2.5, TOPOLOGY, "and {} s longer for each further one")
stated(None, TOPOLOGY, "Writes continue after the expiry if no failover can follow")

# ---- true status, true forecasts, useful advice

OUTDATED = LOOP_WAIT * stated(1, STATUS, "They can be {} HA loop old")
stated(None, STATUS, "The synchronous standby has all WAL, but its confirmations do not reach the primary")
stated(None, STATUS, "The commits that were already waiting resume only with its next confirmation, up to 10 s later")
stated(None, STATUS, "After the repair of a cut link, TCP can also resend them later than the WAL")
stated(None, STATUS, "it disconnects before Patroni has named it in the DCS. Commits then wait until the next HA loop")
PROMOTION = stated(2, STATUS, "has become leader for {} × `loop_wait` + `retry_timeout`") * LOOP_WAIT + RETRY_TIMEOUT
ADVISED_OUTAGE = stated(10, STATUS, "interrupts writes for at most {} s")
stated(None, STATUS, "Within one `loop_wait` after a fault has ended, Patroni may begin a task of its own")

# ---- alerts and pages

ALERT = stated(52, ALERTS, "at most {} s after writes have stopped")
ALERT_AFTER_START = stated(37, ALERTS, "at most {} s after its start")
CONFIRMATION = stated(7, ALERTS, "at most {} s after the end of a silence")
EARLY_END = stated(1, ALERTS, "up to {} s before the first commit")
QUIET = stated(15, ALERTS, "at most {} s after the servers have recovered")
FRAGILE = 60 * stated(2, ALERTS, "etcd has a node down for {} minutes")
RESTLESS = stated(3, ALERTS, "the primary fails {} times within an hour")

# ---- true outages

SPREAD = stated(2, CONSOLE, "a busy primary stops or is hung, and its host responds | within {} s")
BUSY_POLL = stated(2, LOAD, "the primary is busy | a round every {} s or faster")
POLL_TIMEOUT = stated(3, LOAD, "and {} s for the console")
ABSENCE = stated(5, CONSOLE, "the console misses more than {} s of the time between two writes")
stated(None, CONSOLE, "That time is unknown: it proves neither an outage nor writes")
stated(None, CONSOLE, "the time until its first poll, which is some seconds if the DCS is down or a member is unreachable or hung")
stated(None, CONSOLE, "writes resume only between two polls | both outages get one entry. Its lower limit may cover only the longer one")
stated(None, CONSOLE, "the old primary accepts commits without the leader lock | further apart by the time without the lock")
stated(None, CONSOLE, "If that primary takes the lock again, this time is not recorded")
stated(None, CONSOLE, "a standby replays a commit that was made without the lock | further apart in the same way, but the lower limit can begin right after that commit")
stated(None, CONSOLE, "a new primary responds, but fails before the first commit | two entries")
stated(None, CONSOLE, "in quorum mode, a new primary waits for a standby | further apart by that wait")
stated(None, CONSOLE, "commits resume before the synchronous standby streams | further apart by the time from the first commit until the standby is streaming")
stated(None, CONSOLE, "the Patroni of the new primary responds late | further apart by that delay")
stated(None, CONSOLE, "no synchronous standby responds to the console, but one may still confirm commits to the primary | the lower limit can be 0")
stated(None, CONSOLE, "outage lies between two polls")
stated(None, CONSOLE, "not recorded, because a standby cluster has no outages")
stated(None, CONSOLE, "the only standby that streams without a delay is lost | the lower limit can be 0")
NEXT_CONFIRMATION = stated(10, CONSOLE, "waiting commits resume only with its next confirmation, up to {} s later")
stated(None, CONSOLE, "saves its state every 30 s. If it is killed, it also misses the time since then, unless it had seen that writes were down")
AFTER_EXPIRY = stated(1, CONSOLE, "so the lower limit begins {} s after the lock has expired, or when its Patroni responds again")
stated(None, CONSOLE, "the synchronous standby of a busy primary is lost | up to a poll interval further apart, plus the time that a poll waits for the lost standby to respond")
stated(None, CONSOLE, "further commits begin to wait for a lost standby that the primary still lists | the other standbys replay them, which looks like writes. The lower limit covers only the longest gap between these commits")
stated(None, CONSOLE, "the primary stops while its commits wait | the lower limit can begin only when its Patroni has reported that stop")
stated(None, CONSOLE, "the primary starts and fails again | its Patroni may not respond during that start, so the lower limit may cover only the longest gap between these starts")
stated(None, CONSOLE, "a one-way network fault drops only the confirmations of the synchronous standby | the cluster looks idle until that standby lacks WAL. The lower limit begins with the next poll. If writes resume before that poll, nothing is recorded")
stated(None, CONSOLE, "If TCP resends its confirmations later, the upper limit lacks that time")
stated(None, CONSOLE, "no standby without a delay responds to the console, the primary is cut off from its standbys, or the DCS is down | apart by")

# ---- true postmortem

stated(None, POSTMORTEM, "If two failures overlap, the report names only one of them")
stated(None, POSTMORTEM, "If Patroni and PostgreSQL are killed together, that looks like the end of their container")

# ---- recovery

RECOVERY = stated(10, TOPOLOGY, "writes again within {} s")
GROWTH_PERCENT = stated(50, LOAD, "grows by at most {} %")
GROWTH_MEGABYTES = stated(10, LOAD, "plus {} MB")
GROWTH_DESCRIPTORS = stated(20, LOAD, "by at most {} descriptors")

# ---- the precision of the test

LATE_STAMP = INTERVAL  # The test notes a commit only when it has read the confirmation.
PRECISION = 3 * INTERVAL  # An observer needs a query and a commit to see a new primary, and its last commit is one interval old.
FIRST_COMMIT = STALE  # After a start of PostgreSQL, the login of an observer waits behind those of all clients.
NO_RESPONSE = 6  # GET /liveness is sent every 2 s, so a Patroni without a response for this time has missed two requests.
SLOW_REQUEST = 2  # Patroni repeats its query for about that long while PostgreSQL is down. A longer request blocks a thread.
SAME_POLL = 0.3  # All members begin the requests of one poll within this time.
SEARCH = 10  # An entry without an upper limit belongs to an outage that is at most this far away.
LAST_HEARTBEAT = 1.5 * LOOP_WAIT  # An incident belongs to a round if it begins with the last HA loop before it.
