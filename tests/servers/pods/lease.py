"""Records the leader lock, independently of the programs under test."""

import time

from chaos.limits import TTL
from chaos.witnesses import NOBODY
from hosts.observer import History, Threads
from lab.kubernetes import Kubernetes

from .layout import PodSetup


class LeaseObserver(Threads):
    """Watches the leader object at the API server that Patroni uses."""

    def __init__(self, kubernetes: Kubernetes, setup: PodSetup) -> None:
        super().__init__()
        self._kubernetes, self._setup = kubernetes, setup
        self._renewals = History()  # (holder, renewTime)
        self.repeat(0.5, self._follow)

    def _follow(self) -> None:
        for _, changed in self._kubernetes.watch(self._setup.kind):
            if changed["metadata"]["name"] == self._setup.leader_object:
                annotations = changed["metadata"].get("annotations", {})
                lease = (annotations.get("leader", NOBODY), annotations.get("renewTime"))
                if lease != self._renewals.last(time.time())[1]:
                    self._renewals.add(lease)

    def holder(self, at: float, has_failsafe: bool = False) -> str:
        """Returns the member that may accept writes, or NOBODY. Kubernetes removes no expired lock. In failsafe mode, the primary needs none."""
        renewed_at, lease = self._renewals.last(at)
        has_expired = at - renewed_at > TTL and not has_failsafe
        return NOBODY if not lease or has_expired else lease[0]
