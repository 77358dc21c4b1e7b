"""The limits of the checks, in seconds unless noted. README.md explains the allowances."""

from hosts.observer import INTERVAL, STALE

TTL, LOOP_WAIT, RETRY_TIMEOUT = 20, 4, 8  # of the lab

# ---- no harm: the budget of docs/contributors/requests.md

IDLE_RATE, WAITING_RATE = 0.5, 2  # requests in each second
BURST, MEMBER_BURST = 6, 2  # requests: at least, and for each member
MEMBER_OVERDRAFT, OVERDRAFT = 1, 8  # requests beyond the burst: for each member with a DCS, and in total without one
CONSOLE_POLL = 1.2  # its fastest steady pace
EARLY_POLL = 5  # between the rounds that errors of the DCS cause
STALL_REQUESTS = 2  # of a round, for each synchronous standby
CONSOLE_BURST_ROUNDS = 5 * 5  # five in each second, for 5 s of a leader change
UNNOTICED_DCS_LOSS = LOOP_WAIT + 4  # until a response of Patroni shows it
HANG_CHECK = 1  # between a client's check of PostgreSQL and its request
LOGINS = 1.5  # to etcd, for each program and round

# ---- no silent loss: for how long a client may commit rows after the leader lock has expired

LOCK_GRACE = 1
UNNOTICED_DCS_NODE = {"etcd": 8, "zookeeper": 15, "consul": 15}
NEXT_POLL, NEXT_POLL_PER_MEMBER = 7, 2.5  # with three members, and for each further one

# ---- status, forecasts and advice

OUTDATED = LOOP_WAIT  # the age of what Patroni reports
PROMOTION = 2 * LOOP_WAIT + RETRY_TIMEOUT
ADVISED_OUTAGE = 10

# ---- alerts and pages

ALERT = 52  # after writes have stopped
ALERT_AFTER_START = 37  # of the console
CONFIRMATION = 7  # after the end of a silence
EARLY_END = 1  # before the first commit
QUIET = 15  # after the servers have recovered
FRAGILE = 120  # without a node of etcd, until the warning
RESTLESS = 3  # failures of the primary, until the warning

# ---- outages

BUSY_POLL = 2  # A shorter outage can lie between two samples.

# ---- recovery

RECOVERY = 10
GROWTH_PERCENT, GROWTH_MEGABYTES, GROWTH_DESCRIPTORS = 50, 10, 20

# ---- no needless refusal

REFUSAL = 15  # in which the control is served, and a client is not
CONTROL_GAP = 3  # between two successes of a control that counts as served

# ---- the precision of the test

LATE_STAMP = INTERVAL  # The test notes a commit only when it has read the confirmation.
PRECISION = 3 * INTERVAL  # An observer needs a query and a commit to see a new primary, and its last commit is one interval old.
FIRST_COMMIT = STALE  # After a start of PostgreSQL, the login of an observer waits behind those of all clients.
NO_RESPONSE = 6  # GET /liveness is sent every 2 s, so a Patroni without a response for this time has missed two requests.
SLOW_REQUEST = 2  # Patroni repeats its query for about that long while PostgreSQL is down. A longer request blocks a thread.
LAST_HEARTBEAT = 1.5 * LOOP_WAIT  # An incident belongs to a round if it begins with the last HA loop before it.
