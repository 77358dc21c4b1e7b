"""Watches an etcd with credentials: expired tokens, and users without permission."""

import contextlib
import os
import signal
import subprocess
import time

from lab.cutting_proxy import CuttingProxy
from lab.etcd import Etcd
from lab.testcase import LabTestCase
from lab.waiting import wait_until
from lab.watcher import Watcher


class EtcdOfUsers(LabTestCase):
    options = ()

    @classmethod
    def prepare(cls):
        cls.etcd = cls.started(Etcd(cls.workspace, options=cls.options))
        cls.etcd.require_login_v3("root-pass", "patroni", "etcd-pass", "/service/")

    def watch(self, *options, password="etcd-pass", address=None):
        secret = self.workspace.path / "password"
        secret.write_text(password)
        os.chmod(secret, 0o644)
        watcher = Watcher(self.patctl, "--etcd3", address or self.etcd.address, "--user", "patroni", "--password-file", secret, *options)
        self.addCleanup(watcher.stop)
        return watcher


class EtcdWithLogins(EtcdOfUsers):
    def test_an_expired_token_is_renewed(self):
        watcher = self.watch("auth").wait_current()
        self.etcd.control("put", "/service/auth/leader", "pg1")
        watcher.wait("the change", lambda one: one.of("cluster"))
        # etcd keeps tokens in memory, so a restart invalidates them.
        os.kill(self.etcd._process.pid, signal.SIGKILL)
        watcher.wait("the loss", lambda one: one.of("lost"))
        self.etcd.again()
        self.etcd.control("put", "/service/auth/leader", "pg2")
        watcher.wait("the watch continues", lambda one: one.of("cluster")[-1]["cluster"]["leader"] == "pg2", 30)
        self.assertEqual(watcher.of("gap"), [])

    def test_a_watch_ends_without_permission(self):
        for options, password in ((["--namespace", "other", "x"], "etcd-pass"), (["x"], "wrong-pass")):
            watcher = self.watch(*options, password=password)
            watcher.wait("the watch ends", lambda one: one.process.poll() is not None, 20)
            code, errors = watcher.stop()
            self.assertEqual(code, 5, errors)
            self.assertEqual([event["error"]["kind"] for event in watcher.of("ended")], ["unauthorized"])
            self.assertNotIn(password, errors)


class EtcdWithShortTokens(EtcdOfUsers):
    """Unused tokens expire after two seconds."""

    options = ("--auth-token-ttl", "2")
    key = "/service/tokens/leader"

    def put(self, value):
        """On a busy machine, etcdctl's own token can expire before its use. Then nothing is written."""
        def done():
            with contextlib.suppress(subprocess.CalledProcessError):
                return self.etcd.control("put", self.key, value)
        wait_until(f"{value} is written", done, 60)

    def test_a_watch_continues_with_a_new_token(self):
        with CuttingProxy(self.etcd.port) as proxy:
            watcher = self.watch("tokens", "--raw", address=proxy.address).wait_current()
            for count in range(2):
                time.sleep(4)
                self.put(f"idle {count}")
                watcher.wait("the change is reported", lambda one, count=count: one.changes()[-1:] == [(self.key, f"idle {count}")])
                proxy.cut_all()
                self.put(f"cut {count}")
                watcher.wait("the watch continues", lambda one, count=count: one.changes()[-1:] == [(self.key, f"cut {count}")])
        self.assertEqual([value for _, value in watcher.changes()], [f"{how} {count}" for count in range(2) for how in ("idle", "cut")])
        self.assertEqual(watcher.of("gap"), [])
