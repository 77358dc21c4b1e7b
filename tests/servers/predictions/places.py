"""Does `edit-config` accept each setting of Patroni's own schema only at its place?"""

import json

from patroni.validator import Optional, schema

from .configuration import KEYS
from .shared import patctl


def names_in(section):
    for key, value in section.items():
        for name in key.args if hasattr(key, "args") else [key.name if isinstance(key, Optional) else key]:
            yield name, value


FILE = dict(names_in(schema.validator))
DYNAMIC = dict(names_in(dict(names_in(FILE["bootstrap"]))["dcs"]))
IN_POSTGRESQL = [name for name, _ in names_in(DYNAMIC["postgresql"])]
# (a place where Patroni ignores the setting, its right place)
PLACES = [
    *((f"postgresql.{name}", name) for name in DYNAMIC),
    *((name, f"postgresql.{name}") for name in IN_POSTGRESQL),
    *((name, f"{name} in the file of each member") for name in FILE if name not in ("bootstrap", "postgresql") and not name.startswith("thread_")),
    *((name, f"tags.{name} in the file of each member") for name, _ in names_in(FILE["tags"])),
]


def check(rng):
    """Returns the wrong result of patctl, or an empty text."""
    wrong, right = rng.choice(PLACES)
    done = patctl(KEYS | {"config": {"ttl": 30}}, "edit-config", "--apply", "-", "--dry-run", input=json.dumps({wrong: 1}))
    text = done.stdout + done.stderr
    return "" if done.returncode == 1 and f"use {right}" in text else f"{wrong} belongs to {right}, but edit-config says: {text}"
