"""Maps the keys of other DCS to Patroni's Kubernetes objects: /NAMESPACE/SCOPE/KEY, with Citus /NAMESPACE/SCOPE/GROUP/KEY."""

import datetime
import json
import re

from .kubernetes import LABELS

# {suffix of the object's name: {key: its annotations}}
OBJECTS = {
    "leader": {"leader": ["leader"], "status": ["optime", "retain_slots", "slots"], "failsafe": ["failsafe"]},
    "config": {"config": ["config"], "initialize": ["initialize"], "history": ["history"]},
    "failover": {"failover": ["leader", "member", "scheduled_at"]},
    "sync": {"sync": ["leader", "sync_standby", "quorum"]},
}


def split(key):
    """Returns (labels of the cluster, prefix of its object names, key without the path)."""
    scope, group, rest = re.fullmatch(r"/[^/]+/([^/]+)/(?:(\d+)/)?(.*)", key).groups()
    if group is None:
        return {**LABELS, "cluster-name": scope}, scope, rest
    return {**LABELS, "cluster-name": scope, "citus-group": group}, f"{scope}-{group}", rest


def place(key, uses_endpoints):
    """Returns (resource, name, labels) of the object with this key."""
    labels, begin, rest = split(key)
    if rest.startswith("members/"):
        return "pods", rest.removeprefix("members/"), labels
    end = next(end for end, keys in OBJECTS.items() if rest in keys)
    if uses_endpoints:
        return "endpoints", begin if end == "leader" else f"{begin}-{end}", labels
    return "configmaps", f"{begin}-{end}", labels


def _names(key):
    """Returns the annotations that contain the key's value."""
    rest = split(key)[2]
    return ["status"] if rest.startswith("members/") else next(keys[rest] for keys in OBJECTS.values() if rest in keys)


def annotations(key, value, ttl=None):
    """Returns the annotations that Patroni writes for this value. None removes them."""
    names = _names(key)
    if value is None:
        return dict.fromkeys(names)
    if names == ["leader"]:
        now = datetime.datetime.now(datetime.UTC).isoformat()
        return {"leader": value, "ttl": str(ttl), "acquireTime": now, "renewTime": now, "transitions": "0"}
    return {names[0]: value} if len(names) == 1 else _in_parts(names, value)


def value(kubernetes, key):
    """Returns the value of a key, or None."""
    resource, name, _ = place(key, kubernetes.uses_endpoints)
    found = kubernetes.get(resource, name).get("metadata", {}).get("annotations", {})
    names = _names(key)
    if len(names) == 1:
        return found.get(names[0])
    return json.dumps({name: found[name] for name in names if name in found})


def _in_parts(names, value):
    try:
        fields = json.loads(value)
    except ValueError:
        fields = {names[-1]: value}  # Only a part of the value can be invalid.
    texts = {name: field if isinstance(field, str) else json.dumps(field) for name, field in fields.items() if field is not None}
    return {name: texts.get(name) for name in names}
