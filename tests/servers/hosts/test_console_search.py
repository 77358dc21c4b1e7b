"""Tests the console's search by host, with each member on a host of its own."""

import json
import urllib.parse

from lab.waiting import wait_until

from .cluster import Lab
from .layout import POSTGRES_PORT, REST_PORT, Setup
from .machines import ADDRESS, DOMAIN


def test_the_search_by_host_follows_the_leader(current_lab):
    # db3 publishes its REST API under its name, and PostgreSQL under its IP address.
    setup = Setup(by_host={"db3": {"postgresql": {"connect_address": f"{ADDRESS['db3']}:{POSTGRES_PORT}"}}})
    lab = current_lab.use(Lab.running, setup)
    lab.start("admin", "console", "patctl serve")

    def get(path, words):
        return lab.run("admin", f"curl -sf 'http://127.0.0.1:8010{path}?q={urllib.parse.quote(words)}'").stdout

    def finds(words):
        return [cluster["scope"] for cluster in json.loads(get("/api/v1/fleet", words))["clusters"]] == [setup.scope]

    def hosts_found_with(word):
        return [host for host in setup.member_hosts if finds(f"host:{host}.{DOMAIN} {word}")]

    wait_until("the console has polled the members", lambda: '"verdict":"ok"' in get("/api/v1/fleet", ""), 60, 0.5)
    assert hosts_found_with("") == ["db1", "db2", "db3"]
    assert hosts_found_with("leads") == ["db1"]
    assert hosts_found_with("-leads") == ["db2", "db3"]
    for words in (f"host:{ADDRESS['db3']}", f"host:{ADDRESS['db3']}:{POSTGRES_PORT}", f"host:db3.{DOMAIN}:{REST_PORT}", f"host: db2.{DOMAIN}", "db1 leads"):
        assert finds(words), words
    for words in (f"host:admin.{DOMAIN}", f"host:db3.{DOMAIN}:1", "db2 leads"):
        assert not finds(words), words
    assert f"The hosts are db2.{DOMAIN}, " in get("/", "host:db2")

    status, text = lab.request("db1", "POST", "/switchover", {"leader": "db1", "candidate": "db3"}, 60)
    assert status == 200, text
    wait_until("the search finds the new leader", lambda: hosts_found_with("leads") == ["db3"], 60, 0.5)
    assert finds(f"host:{ADDRESS['db3']} leads")
    assert hosts_found_with("-leads") == ["db1", "db2"]
