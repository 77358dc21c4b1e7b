"""A Monitor forgets a member, and saves and loads the members that it remembers."""

import asyncio
import os
import socket

import pytest
from conftest import example

from libpatroni import AsyncMonitor, ConfigurationError, Monitor, PatroniError


@pytest.fixture(autouse=True)
def new_cache(tmp_path_factory, monkeypatch, patctl):
    """Returns a function that gives later Monitors an empty cache, as in a new container."""
    def replace():
        monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path_factory.mktemp("cache")))

    monkeypatch.setenv("PATCTL", patctl)
    replace()
    return replace


@pytest.fixture
def source(simulator):
    simulator.run("register postgres")
    return simulator.registrator("postgres")


def names(report):
    return [member.patroni_name for cluster in report.clusters for member in cluster.members]


def test_only_an_unreachable_member_of_the_given_cluster_is_forgotten(simulator, source):
    with Monitor(source) as monitor:
        assert not monitor.forget_member("pg3")
        simulator.run("kill pg3")
        assert not monitor.forget_member("pg4")
        assert not monitor.forget_member("pg3", scope="other")
        assert not monitor.forget_member("pg3", scope="demo", group=1)
        assert monitor.forget_member("pg3", scope="demo")
        assert monitor.forget_member("container-pg3")
        assert names(monitor.status_report()) == ["pg1", "pg2"]


def test_a_member_of_the_dcs_can_be_forgotten_before_its_key_expires(simulator):
    with Monitor(simulator.source, "demo") as monitor:
        monitor.status_report()
        simulator.run("kill pg3")
        assert monitor.forget_member("pg3")
        simulator.run("advance 40000")
        assert names(monitor.status_report()) == ["pg1", "pg2"]


def test_the_file_replaces_a_lost_cache(simulator, source, new_cache, tmp_path):
    path = tmp_path / "known"
    with Monitor(source, known_file=path) as monitor:
        monitor.status_report()
        monitor.save_known(path)
    assert (os.listdir(tmp_path), path.stat().st_mode & 0o777) == (["known"], 0o600)
    simulator.run("kill pg3", "advance 40000")
    new_cache()
    with Monitor(source) as monitor:
        assert "pg3" not in names(monitor.status_report())
    new_cache()
    with Monitor(source, known_file=path) as monitor:
        [cluster] = monitor.status_report().clusters
        assert (cluster.verdict, cluster.find("pg3").alias) == ("degraded", "container-pg3")


def test_an_async_monitor_saves_that_it_has_forgotten_a_member(simulator, source, new_cache, tmp_path):
    async def main():
        async with AsyncMonitor(source) as monitor:
            assert not await monitor.forget_member("pg3")
            await monitor.save_known(tmp_path / "known")
            simulator.run("kill pg3")
            assert await monitor.forget_member("pg3")
            await monitor.save_known(tmp_path / "known")
        new_cache()
        async with AsyncMonitor(source, known_file=tmp_path / "known") as monitor:
            assert names(await monitor.status_report()) == ["pg1", "pg2"]

    asyncio.run(main())


@pytest.mark.parametrize("own", ["pg1", "pg2"])
def test_the_member_of_patronis_file_lists_the_others_while_its_etcd_node_is_down(simulator, tmp_path, own):
    with Monitor(simulator.source, "demo") as monitor:
        [api] = [member for member in monitor.status()["clusters"][0]["members"] if member["name"] == own]
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        file = tmp_path / "patroni.yml"
        file.write_text(f"scope: demo\nname: {own}\netcd3:\n  host: 127.0.0.1:{closed.getsockname()[1]}\n"
                        f"restapi:\n  connect_address: {api['host']}:{api['port']}\n")
        with Monitor(str(file)) as monitor:
            assert monitor.select().member.name == "pg1"


def test_a_text_for_3000_members_is_saved_unchanged(fake, tmp_path):
    fake("works").save_known(tmp_path / "known")
    assert (tmp_path / "known").read_bytes() == '"ü"\n'.encode() * 300_000


def test_an_invalid_file_is_an_error(source, tmp_path):
    (tmp_path / "known").write_text("invalid")
    with pytest.raises(ConfigurationError):
        Monitor(source, known_file=tmp_path / "known")


def test_a_failed_save_leaves_no_file(source, tmp_path):
    (tmp_path / "directory").mkdir()
    with Monitor(source) as monitor:
        for name in ("directory", "missing/known"):
            with pytest.raises(ConfigurationError):
                monitor.save_known(tmp_path / name)
    with Monitor("postgres://localhost", known_file=tmp_path / "known") as monitor, pytest.raises(PatroniError) as caught:
        monitor.save_known(tmp_path / "known")
    assert (caught.value.kind, os.listdir(tmp_path)) == ("unsupported", ["directory"])


def test_the_example_runs(simulator, source, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    simulator.run("kill pg3")
    exec(example("save_known"), {"Monitor": Monitor, "source": source})  # noqa: S102
    assert os.listdir() == ["members.json"]
