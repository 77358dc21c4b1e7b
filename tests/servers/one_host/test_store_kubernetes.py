"""patroni::Store on a Kubernetes API server, with lost responses and with users without permission."""

import os
import unittest

from lab.kubernetes import LABELS, Kubernetes
from lab.losing_relay import LosingRelay
from lab.store_calls import CONFIG, StoreCalls
from lab.testcase import LabTestCase


@unittest.skipUnless(os.environ.get("LAB_EXTENT") == "full", "only with --full")
class StoreKubernetes(StoreCalls, LabTestCase):
    """The namespace has the same name as in the other DCS."""

    api = "kubernetes"
    counts = False
    mine = "/service/demo/failsafe"

    @classmethod
    def make_store(cls):
        return Kubernetes(cls.workspace, "service")

    @classmethod
    def secure(cls):
        cls.login = ("", cls.store.tokens["patroni"])
        cls.secrets = tuple(cls.store.tokens.values())
        os.environ["SSL_CERT_FILE"] = str(cls.store.authority)
        cls.addClassCleanup(os.environ.pop, "SSL_CERT_FILE")

    def relay(self, *arguments, **options):
        return LosingRelay(*arguments, **options, tls=self.store.relay_tls())

    def assert_frozen(self, result):
        self.assertEqual((result["error"], result["delivery"]), ("timeout", "not_sent"), "without a TLS handshake nothing is sent")

    def test_missing_permission(self):
        before = self.fresh()
        for user, reason in {"reader": "access_denied", "no-rights": "access_denied", "unknown": "not_authenticated"}.items():
            login = ("", self.store.tokens.get(user, "unknown-s3cret"))
            refused = self.call("put_if", CONFIG, "{}", before["revision"], login=login)
            self.assertEqual((refused.get("kind"), refused.get("reason")), ("rejected", reason), (user, refused))
        self.assertEqual(self.key(), before)

    def test_unsupported_key(self):
        self.assertEqual(self.call("put", "/service/demo/other", "1")["error"], "unsupported")

    def test_remove_only_objects_of_patroni(self):
        """Only Patroni's own objects are removed, and the plan lists them. Endpoints inherit the labels of their Service, and applications
        can use the same labels."""
        others = {"configmaps": ["crowd", "crowd-settings"], "endpoints": ["crowd", "crowd-config", "crowd-repl"]}
        for resource, names in others.items():
            for name in names:
                self.store.annotate(resource, name, {**LABELS, "cluster-name": "crowd"}, {})
        self.store.annotate("configmaps", "crowd-leader", {**LABELS, "cluster-name": "crowd"}, {"optime": "1"})
        self.store.annotate("configmaps", "crowd-config", {**LABELS, "cluster-name": "crowd"}, {"config": "{}", "initialize": "7"})
        self.patctl.variables["KUBECONFIG"] = str(self.store.kubeconfig)
        source = ["-c", self.workspace.write("crowd.yml", "scope: crowd\n" + self.store.section())]
        plan = self.patctl("remove", *source, "crowd", "--dry-run")
        self.assertIn("delete ConfigMap service/crowd-config, ConfigMap service/crowd-leader\n", plan.out)
        self.assert_exit(self.patctl("remove", *source, "crowd", "--yes"), 0)
        for resource, names in others.items():
            left = self.store.call("GET", self.store.path(resource, labels={"cluster-name": "crowd"}))["items"]
            self.assertEqual([one["metadata"]["name"] for one in left], names)
