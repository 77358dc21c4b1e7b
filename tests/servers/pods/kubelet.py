"""A stand-in for the kubelet, which writes the status of a pod."""

import contextlib
import threading
from collections.abc import Callable

from lab.kubernetes import Kubernetes
from lab.operators import now

PERIOD, TIMEOUT, FAILURE_THRESHOLD = 2, 2, 3  # of the readiness probe


def timestamp() -> str:
    return now()[:19] + "Z"


class PodStatus:
    """Reports a running pod until `stop`. `probe` returns the HTTP status of Patroni's /readiness, or raises OSError."""

    def __init__(self, kubernetes: Kubernetes, name: str, container: str, address: str, probe: Callable[[], int]) -> None:
        self.is_ready = False  # as the API server has it
        self._kubernetes, self._name, self._container, self._address, self._probe = kubernetes, name, container, address, probe
        self._started_at = timestamp()
        self._is_stopped = threading.Event()
        self._write_running(is_ready=False)
        self._thread = threading.Thread(target=self._run, daemon=True)
        self._thread.start()

    def stop(self) -> None:
        self._is_stopped.set()

    def report_end(self) -> None:
        """The container has ended after SIGTERM."""
        self.stop()
        self._thread.join()
        self._write("Succeeded", {"terminated": {"exitCode": 0, "reason": "Completed", "finishedAt": timestamp()}}, is_ready=False)

    def _run(self) -> None:
        failures = FAILURE_THRESHOLD
        while not self._is_stopped.wait(PERIOD):
            failures = 0 if self._passes_probe() else failures + 1
            is_ready = failures < FAILURE_THRESHOLD
            if is_ready != self.is_ready and not self._is_stopped.is_set():
                with contextlib.suppress(OSError, RuntimeError):  # The API server is down. The next probe repeats the write.
                    self._write_running(is_ready)

    def _passes_probe(self) -> bool:
        try:
            return self._probe() == 200
        except OSError:
            return False

    def _write_running(self, is_ready: bool) -> None:
        self._write("Running", {"running": {"startedAt": self._started_at}}, is_ready)

    def _write(self, phase: str, state: dict, is_ready: bool) -> None:
        condition = {"status": str(is_ready), "lastTransitionTime": timestamp()}
        if not is_ready:
            condition["reason"] = "ContainersNotReady" if phase == "Running" else "PodCompleted"
        self._kubernetes.patch("pods", f"{self._name}/status", {"status": {
            "phase": phase, "startTime": self._started_at, "podIP": self._address, "podIPs": [{"ip": self._address}],
            "conditions": [{"type": kind, **condition} for kind in ("Ready", "ContainersReady")],
            "containerStatuses": [{"name": self._container, "image": "none", "imageID": "none", "ready": is_ready, "state": state}]}})
        self.is_ready = is_ready
