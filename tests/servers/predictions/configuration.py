"""Do patctl and Patroni interpret values of the dynamic configuration in the same way?

`edit-config` must accept a value exactly if it has the intended effect. If Patroni ignores the configuration because of a value in the DCS,
`status` must report a problem.
"""

import copy
import json
import logging
import pathlib
import tempfile
from types import SimpleNamespace

from patroni import global_config
from patroni.config import Config
from patroni.dcs import Cluster, ClusterConfig, Status, SyncState
from patroni.postgresql.rewind import Rewind
from patroni.utils import parse_bool, parse_int

from .shared import VERSION, patctl

logging.disable(logging.CRITICAL)

MEMBER = {"conn_url": "postgres://127.0.0.1:1/postgres", "api_url": "http://127.0.0.1:1/patroni", "state": "running",
          "role": "primary", "version": VERSION}
KEYS = {"initialize": "7", "leader": "pg1", "members/pg1": MEMBER}

# The unit of a number without one. `member_slots_ttl` exists since Patroni 4.0.
NUMBERS = {
    "ttl": "s", "loop_wait": "s", "retry_timeout": "s", "primary_start_timeout": "s", "master_start_timeout": "s",
    "primary_stop_timeout": "s", "master_stop_timeout": "s", "member_slots_ttl": "s", "maximum_lag_on_failover": "B",
    "maximum_lag_on_syncnode": "B", "synchronous_node_count": "", "max_timelines_history": "",
    "postgresql.parameters.max_connections": "", "postgresql.parameters.max_wal_senders": "",
    "postgresql.parameters.max_replication_slots": "", "postgresql.parameters.max_locks_per_transaction": "",
    "postgresql.parameters.max_worker_processes": "", "postgresql.parameters.max_prepared_transactions": "",
    "postgresql.parameters.wal_keep_segments": "", "postgresql.parameters.wal_keep_size": "MB",
}
if not hasattr(global_config, "member_slots_ttl"):
    del NUMBERS["member_slots_ttl"]
if hasattr(global_config, "primary_race_backoff"):  # since 5.0
    NUMBERS["primary_race_backoff"] = "s"
UNITS = {"s": {"s": 1, "min": 60, "h": 3600, "d": 86400}, "B": {"B": 1, "kB": 1 << 10, "MB": 1 << 20, "GB": 1 << 30},
         "MB": {"MB": 1, "GB": 1 << 10}}
# The default values.
SWITCHES = {
    "pause": False, "failsafe_mode": False, "check_timeline": False, "synchronous_mode": False, "synchronous_mode_strict": False,
    "postgresql.use_slots": True, "postgresql.use_pg_rewind": False, "postgresql.remove_data_directory_on_diverged_timelines": False,
    "postgresql.parameters.wal_log_hints": True, "postgresql.parameters.track_commit_timestamp": False,
    "postgresql.parameters.hot_standby": True,
}
NOTATIONS = {True: [True, 1, "on", "ON", "true", "True", "yes", "1", "y", "t", "tru"],
         False: [False, 0, "off", "Off", "false", "no", "0", "n", "f", "of"]}
SECTIONS = ["postgresql", "postgresql.parameters", "standby_cluster"]
# (intended type of a slot, its configuration). None: the configuration is invalid.
SLOTS = [
    ("physical", None), ("physical", {}), ("physical", {"type": "physical"}), (None, "physical"), (None, True), (None, ["physical"]),
    ("logical", {"type": "logical", "database": "app", "plugin": "pgoutput"}), ("logical", {"database": "app", "plugin": "pgoutput"}),
    ("logical", {"type": "logical", "database": "app"}), ("logical", {"plugin": "pgoutput"}), ("logical", {"typ": "logical"}),
    (None, {"type": "phisical"}), (None, {"type": None}),
]
INVALID = ["soon", "", " ", [], [1], {"a": 1}, "1 2", "-", "0x", "1.2.3", "e5", "."]


def local_configuration():
    folder = pathlib.Path(tempfile.mkdtemp(prefix="oracle-"))
    login = {"username": "a", "password": "b"}
    text = json.dumps({"scope": "demo", "name": "pg1", "postgresql": {
        "listen": "127.0.0.1:5432", "data_dir": str(folder / "data"), "authentication": {"superuser": login, "replication": login}}})
    file = folder / "patroni.yml"
    file.write_text(text)
    config = Config(str(file), validator=None)
    file.unlink()
    folder.rmdir()
    return config


LOCAL = local_configuration()


def slots_in(config):
    """Returns the permanent slots that a primary creates, with their types."""
    if not hasattr(global_config, "member_slots_ttl"):
        return {}  # The functions have other parameters before 4.0.
    cluster = Cluster(None, ClusterConfig(1, copy.deepcopy(config), 1), None, Status.empty(), [], None, SyncState.empty(), None, None)
    global_config.update(cluster)
    postgresql = SimpleNamespace(name="pg1", role="primary", can_advance_slots=True)
    found = cluster.get_replication_slots(postgresql, SimpleNamespace(nofailover=False, nostream=False, replicatefrom=None))
    return {f"slots.{name}": slot["type"] for name, slot in found.items()}


def in_effect(config):
    """Returns the settings in effect, from Patroni's own functions. None: Patroni ignores the configuration."""
    local = copy.deepcopy(LOCAL)
    if config and not local.set_dynamic_configuration(copy.deepcopy(config)):
        return None
    shared = global_config.from_cluster(SimpleNamespace(config=ClusterConfig(1, copy.deepcopy(config), 1)))
    postgresql = local["postgresql"]
    parameters = postgresql["parameters"]
    rewind = SimpleNamespace(_postgresql=SimpleNamespace(config=postgresql))
    found = {name: local[name] for name in ("ttl", "loop_wait", "retry_timeout")}
    found |= {name: getattr(shared, name) for name in NUMBERS if hasattr(shared, name)}
    found |= {name: shared.check_mode(name) for name in ("pause", "failsafe_mode", "check_timeline", "synchronous_mode_strict")}
    is_quorum = getattr(shared, "is_quorum_commit_mode", None)  # Since 4.0.
    found["synchronous_mode"] = "quorum" if is_quorum else shared.is_synchronous_mode
    found["postgresql.use_slots"] = shared.use_slots
    found["postgresql.use_pg_rewind"] = Rewind.enabled.fget(rewind)
    found["postgresql.remove_data_directory_on_diverged_timelines"] = \
        Rewind.should_remove_data_directory_on_diverged_timelines.fget(rewind)
    for name in (*NUMBERS, *SWITCHES):
        parameter = name.removeprefix("postgresql.parameters.")
        if parameter != name:
            value = parameters.get(parameter)
            found[name] = parse_bool(value) if name in SWITCHES else parse_int(value, NUMBERS[name])
    return found | (slots_in(config) if isinstance(config.get("slots"), dict) else {})


def write_number(rng, unit):
    """Returns (intended number, its notation). None: the notation is invalid."""
    number = rng.choice([1, 3, 7, 12, 25, 45, 90, 1000, 4096])
    plain = [number, str(number), f" {number} ", f"+{number}", float(number), f"{number}.0", f"{number}e0", f"0{number}", hex(number)]
    kind = rng.random()
    if kind < 0.5:
        return number, rng.choice(plain)
    if kind < 0.6:
        return number + 0.4, rng.choice([number + 0.4, f"{number}.4"])
    if kind < 0.9 and unit:
        number += number == 1  # 1 MB is a default.
        name, size = rng.choice(list(UNITS[unit].items()))
        return number * size, f"{number}{rng.choice(['', ' '])}{name}"
    return None, rng.choice([*INVALID, True, "3s", "3 MB"])


def make(rng):
    """Returns (setting, intended value, its notation). None: the notation is invalid."""
    if hasattr(global_config, "member_slots_ttl") and rng.random() < 0.1:
        name = rng.choice(["reports", "reports", "a_1", "Reports", "re-ports"])
        return f"slots.{name}", *rng.choice(SLOTS)
    kind = rng.random()
    if kind < 0.6:
        name = rng.choice(list(NUMBERS))
        return name, *write_number(rng, NUMBERS[name])
    if kind < 0.9:
        name, default = rng.choice(list(SWITCHES.items()))
        if name == "synchronous_mode" and rng.random() < 0.4:
            return name, "quorum", rng.choice(["quorum", "Quorum", "QUORUM"])
        if rng.random() < 0.2:
            return name, None, rng.choice(INVALID)
        # Patroni replaces an invalid parameter with its default, so only another value shows whether the notation is valid.
        is_on = not default if name.startswith("postgresql.parameters.") else rng.choice([True, False])
        return name, is_on, rng.choice(NOTATIONS[is_on])
    return rng.choice(SECTIONS), "nothing", rng.choice(["text", "", 0, 5, 1.5, True, False, [], [1], {}])


def check(rng):
    """Returns the wrong result of patctl, or an empty text."""
    name, intended, value = make(rng)
    config = value
    for part in reversed(name.split(".")):
        config = {part: config}
    defaults, found = in_effect({}), in_effect(config)
    setting = f"{name}: {json.dumps(value)}"

    problems = json.loads(patctl(KEYS | {"config": config}, "status", "-f", "json").stdout)["clusters"][0]["problems"]
    is_reported = any(problem["kind"] == "bad_value" for problem in problems)
    if is_reported != (found is None):
        return f"{setting} in the DCS: Patroni {'ignores' if found is None else 'uses'} the configuration, " \
               f"status reports {'a bad value' if is_reported else 'no problem'}"

    expected = defaults if intended == "nothing" else defaults | {name.replace("master_", "primary_"): intended}
    is_valid = found is not None and intended is not None and found == expected
    done = patctl(KEYS | {"config": {"ttl": 30}}, "edit-config", "--apply", "-", "--dry-run", input=json.dumps(config))
    if (done.returncode == 0) != is_valid:
        effect = "ignored" if found is None else {key: now for key, now in found.items() if now != defaults[key]} or "the default"
        return f"edit-config {'accepts' if done.returncode == 0 else 'rejects'} {setting}. In Patroni it is {effect}: " \
               f"{done.stdout.strip() or done.stderr.strip()}"
    return ""
