"""The calls as a program without libpatroni makes them: urllib, with 16 threads for several members."""

import base64
import concurrent.futures
import json
import ssl
import urllib.request
from typing import Any, NamedTuple

from . import Call, serve, setting

PRIMARY_ROLES = ("primary", "master")
TLS = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)  # It verifies the certificate and the name, but accepts the simulator's simple authority.
if setting("CA"):
    TLS.load_verify_locations(setting("CA"))
OPENER = urllib.request.build_opener(urllib.request.HTTPSHandler(context=TLS))
THREADS = concurrent.futures.ThreadPoolExecutor(16)


class Listed(NamedTuple):
    api: str
    postgres: str
    is_primary: bool = False  # Only a DCS shows that.


def fetch(url: str, body: str = "") -> Any:
    with OPENER.open(url, body.encode() or None, timeout=10) as response:
        return json.load(response)


def directory(port: int) -> dict[str, str]:
    nodes = fetch(f"{setting('DCS')}/v2/keys/patroni-{port}?recursive=true&quorum=true")["node"]["nodes"]
    return {node["key"].rpartition("/")[2].rpartition(":")[0]: node["value"] for node in nodes}


def listed_members() -> list[Listed]:
    if setting("KIND") == "registrator":
        servers, scheme = directory(5432), "https://" if setting("CA") else "http://"
        return [Listed(scheme + api, servers[container]) for container, api in directory(8008).items()]
    document = fetch(setting("DCS") + setting("KEYS_PATH"), setting("KEYS_BODY"))
    if setting("KIND") == "consul":
        values = [pair["Value"] for pair in document if "/members/" in pair["Key"]]
    else:
        values = [pair["value"] for pair in document["kvs"] if b"/members/" in base64.b64decode(pair["key"])]
    members = (json.loads(base64.b64decode(value)) for value in values)
    return [Listed(one["api_url"].removesuffix("/patroni"), one["conn_url"].split("/")[2], one["role"] in PRIMARY_ROLES) for one in members]


def statuses(members: list[Listed]) -> list[Any]:
    return list(THREADS.map(fetch, [member.api + "/patroni" for member in members]))


def discover() -> Call:
    return lambda: len(listed_members())


def status() -> Call:
    return lambda: sum(one["state"] == "running" for one in statuses(listed_members()))


def get() -> Call:
    url = setting("API") + "/patroni"
    return lambda: fetch(url)["role"]


def config() -> Call:
    url = setting("API") + "/config"
    return lambda: fetch(url)["ttl"]


def start() -> Call:
    scope = setting("SCOPE")

    def call() -> str:
        members = listed_members()
        if setting("KIND") != "registrator":
            return next(member.postgres for member in members if member.is_primary)
        return next(member.postgres for member, one in zip(members, statuses(members), strict=True)
                    if one["role"] in PRIMARY_ROLES and one["patroni"]["scope"] == scope)
    return call


serve(discover, status, get, config, start)
