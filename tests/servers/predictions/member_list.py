"""Does the drop-in list the members as the patronictl of their version does?"""

import contextlib
import io
import json
import subprocess
from unittest import mock

from lab import parts
from patroni import ctl
from patroni.dcs import Cluster, ClusterConfig, Leader, Member, Status, SyncState

from .shared import DCS, VERSION
from .takeover import HAS_SITES

POSITION = 900 << 20


def make_member(rng, number):
    data = {"conn_url": f"postgres://10.0.0.{number}:5432/postgres", "api_url": f"http://10.0.0.{number}:8008/patroni", "version": VERSION,
            "role": "replica" if number > 1 else "primary", "state": "running", "timeline": 3}
    extras = {"xlog_location": POSITION - rng.choice([0, 100, 1 << 19, 3 << 19, 200 << 20]), "replication_state": "streaming",
              "pending_restart": True, "tags": {"nofailover": True}}
    return data | {name: value for name, value in extras.items() if rng.random() < 0.7}


def check(rng):
    """Returns the wrong result of the drop-in, or an empty text."""
    members = {f"pg{number}": make_member(rng, number) for number in range(1, rng.randint(2, 5))}
    if HAS_SITES:
        sites = rng.choice([[None], ["east"], ["east", "west"], ["east", None]])
        for data in members.values():
            data |= {"site": site} if (site := rng.choice(sites)) else {}
    members["pg1"]["role"] = rng.choice(["primary", "primary", "promoted"])
    form, is_extended = rng.choice(["pretty", "json", "tsv", "yaml"]), rng.random() < 0.3
    keys = {"initialize": "7", "leader": "pg1", "config": "{}", "status": json.dumps({"optime": POSITION})}
    keys |= {f"members/{name}": json.dumps(data) for name, data in members.items()}
    DCS.keys = {f"/service/demo/{key}": value for key, value in keys.items()}
    arguments = ["--compat", "-d", f"etcd3://{DCS.address}", "list", "demo", "-f", form, *["-e"] * is_extended]
    found = subprocess.run([parts.patctl(), *arguments], capture_output=True, text=True, timeout=60, check=False)

    listed = [Member(1, name, None, data) for name, data in members.items()]
    cluster = Cluster("7", ClusterConfig(1, {}, 1), Leader(1, None, listed[0]), Status.from_node(keys["status"]), listed, None, SyncState.empty(), None, None)
    with contextlib.redirect_stdout(io.StringIO()) as expected, mock.patch.object(ctl, "is_citus_cluster", return_value=False):
        ctl.output_members(cluster, "demo", is_extended, form)
    return "" if found.stdout == expected.getvalue() else f"patronictl prints:\n{expected.getvalue()}\nthe drop-in:\n{found.stdout}{found.stderr}"
