"""The set-up of a cluster in pods, as an operator lays it out."""

import dataclasses

from chaos.limits import TTL
from hosts.layout import POSTGRES_PORT, REST_PORT, Setup, merged
from hosts.machines import DB_HOSTS
from lab.operators import PGO, ZALANDO

OPERATORS = {"endpoints": PGO, "configmaps": ZALANDO}  # by the kind of object that has Patroni's state
NAMESPACE = "databases"
SCOPE, OTHER_SCOPE = "demo", "other"
STRANGER = "db4"  # the only pod of the other cluster
LOOP_WAIT = 2
TLS_FILES = {"certfile": "/etc/tls/server.crt", "keyfile": "/etc/tls/server.key"}
# Both clusters would share the archive. The default interval between connection attempts costs 5 s when a replication slot is late.
PARAMETERS = {"archive_mode": "off", "wal_retrieve_retry_interval": "200ms",
              "ssl": "on", "ssl_cert_file": TLS_FILES["certfile"], "ssl_key_file": TLS_FILES["keyfile"]}


def scope_of(pod: str) -> str:
    return OTHER_SCOPE if pod == STRANGER else SCOPE


def host_name(pod: str) -> str:
    """Returns the name that a pod of PGO publishes. It resolves only in the namespace of the cluster."""
    return f"{pod}.{scope_of(pod)}-pods"


@dataclasses.dataclass
class PodSetup(Setup):
    kind: str = "endpoints"
    has_restore_command: bool = False

    scope = SCOPE
    namespace = NAMESPACE
    db_hosts = (*DB_HOSTS, STRANGER)
    operator = property(lambda self: OPERATORS[self.kind])
    leader_object = property(lambda self: SCOPE if self.kind == "endpoints" else f"{SCOPE}-leader")

    def labels(self, scope: str) -> dict[str, str]:
        """Returns Patroni's setting `labels`. Those of PGO have the name of the cluster."""
        return {key: scope if value == SCOPE else value for key, value in self.operator["labels"].items()}

    def pod_labels(self, scope: str) -> dict[str, str]:
        return {**self.labels(scope), self.operator["scope_label"]: scope}

    def dcs_section(self, scope: str = SCOPE) -> dict:
        return {"kubernetes": {"namespace": NAMESPACE, "labels": self.labels(scope), "scope_label": self.operator["scope_label"],
                               "use_endpoints": self.operator["uses_endpoints"]}}

    def dynamic_config(self) -> dict:
        return merged(super().dynamic_config(), {"ttl": TTL, "loop_wait": LOOP_WAIT, "postgresql": {"parameters": PARAMETERS}})

    def pod_config(self, pod: str, address: str, publishes_name: bool) -> dict:
        """Returns the changes of Patroni's file. A member that publishes its name has a REST API with TLS, as with PGO."""
        published = host_name(pod) if publishes_name else address
        kubernetes = self.dcs_section(scope_of(pod))["kubernetes"]
        return {"scope": scope_of(pod),
                "kubernetes": {**kubernetes, "role_label": self.operator["role_label"], "pod_ip": address},
                "restapi": {"listen": f"0.0.0.0:{REST_PORT}", "connect_address": f"{published}:{REST_PORT}",
                            **(TLS_FILES if publishes_name else dict.fromkeys(TLS_FILES))},
                "postgresql": {"listen": f"0.0.0.0:{POSTGRES_PORT}", "connect_address": f"{published}:{POSTGRES_PORT}"}}
