"""The faults of all tests with several hosts. Each function begins one, and returns a Fault that can end it.

A `service` is "patroni", "dcs", or another name of `Machines.start`.
"""

import contextlib
import time
from functools import partial


class Fault(contextlib.AbstractContextManager):
    """It lasts until `repair`, or until the end of a `with` statement."""

    def __init__(self, *repairs):
        self._repairs = repairs

    def repair(self):
        """Does not wait until the cluster has recovered."""
        for step in self._repairs:
            step()

    def repair_after(self, seconds):
        time.sleep(seconds)
        self.repair()

    def __exit__(self, *_):
        self.repair()


# ---- one service


def kill(lab, host, service):
    """The PostgreSQL of a killed Patroni keeps running."""
    lab.stop(host, service, "KILL")
    return Fault(partial(lab.start, host, service))


def stop(lab, host, service):
    """A regular shutdown. Patroni also stops its PostgreSQL, unless the cluster is paused."""
    lab.stop(host, service)
    return Fault(partial(lab.start, host, service))


def hang(lab, host, service):
    """Its ports accept connections and do not respond."""
    lab.signal(host, service, "STOP")
    return Fault(partial(lab.signal, host, service, "CONT"))


def replace_certificate(lab, host):
    """The REST API gets a self-signed certificate. Only clients verify it."""
    files = {"certfile": "/run/lab/other.crt", "keyfile": "/run/lab/other.key"}
    lab.must(host, "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN=other "
                   f"-out {files['certfile']} -keyout {files['keyfile']}")

    def configure(change=None):
        lab.write_config(host, change)
        if lab.process(host, "patroni"):
            lab.signal(host, "patroni", "HUP")

    configure({"restapi": files})
    return Fault(configure)


# ---- PostgreSQL


def _signal_postgres(lab, host, name):
    """Sends a signal to the postmaster and its children, if they are running."""
    lab.run(host, f"""pid=$(head -1 {lab.setup.data_dir}/postmaster.pid) && grep -q postgres /proc/$pid/comm &&
                      kill -{name} $pid $(cat /proc/$pid/task/$pid/children)""")


def kill_postgres(lab, host):
    """It needs no repair, because Patroni restarts PostgreSQL."""
    _signal_postgres(lab, host, "KILL")
    return Fault()


def hang_postgres(lab, host):
    _signal_postgres(lab, host, "STOP")
    return Fault(partial(_signal_postgres, lab, host, "CONT"))


def hang_process(lab, host, pid):
    """For one process, such as a WAL receiver. It may have ended before the repair."""
    lab.must(host, f"kill -STOP {pid}")
    return Fault(partial(lab.run, host, f"kill -CONT {pid}"))


# ---- hosts and links


def kill_member(lab, host):
    """Kills Patroni and PostgreSQL. The host continues, so connections are refused."""
    fault = kill(lab, host, "patroni")
    kill_postgres(lab, host)
    return fault


def lose_power(lab, *hosts):
    """Connections time out."""
    for host in hosts:
        lab.power_off(host)
    return Fault(*(partial(lab.power_on, host) for host in hosts))


def cut(lab, source, target, port=None, verdict="drop"):
    """See `Machines.cut`. The repair ends all cuts with this target."""
    lab.cut(source, target, port, verdict=verdict)
    return Fault(partial(lab.heal, target))


def repair_all(lab):
    """For faults that overlap. It does not start a service that has ended on a running host."""
    lab.heal()
    for host in lab.setup.db_hosts:
        if not lab.pid(host):
            lab.power_on(host)
        _signal_postgres(lab, host, "CONT")
        lab.run(host, "kill -CONT $(cat /run/lab/dcs.pid /run/lab/patroni.pid)")
