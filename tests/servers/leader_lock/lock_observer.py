"""Records the holder of the leader lock, independently of the programs under test."""

import base64
import http.client
import json
import time

from chaos.witnesses import NOBODY
from hosts.machines import ADDRESS
from hosts.observer import History, Threads
from hosts.single_etcd import ETCD_PORT

INTERVAL = 0.1


class LockObserver(Threads):
    """Reads the leader key from the etcd on admin."""

    def __init__(self, lab):
        super().__init__()
        self._key = f"{lab.setup.namespace}{lab.setup.scope}/leader"
        self._read = self._read_v3 if "etcd3" in lab.setup.dcs_section() else self._read_v2
        self._link = http.client.HTTPConnection(ADDRESS["admin"], ETCD_PORT, timeout=5)
        self._holders = History()
        self.repeat(INTERVAL, self._look)

    def _look(self):
        try:
            self._holders.add(self._read())
        except (OSError, http.client.HTTPException):
            self._link.close()

    def _read_v2(self):
        self._link.request("GET", f"/v2/keys{self._key}")
        return json.load(self._link.getresponse()).get("node", {}).get("value", NOBODY)

    def _read_v3(self):
        self._link.request("POST", "/v3/kv/range", json.dumps({"key": base64.b64encode(self._key.encode()).decode()}))
        return "".join(base64.b64decode(one["value"]).decode() for one in json.load(self._link.getresponse()).get("kvs", []))

    def holder(self):
        return self._holders.last(time.time())[1]

    def reads(self, begin, end):
        """Returns each (time, holder)."""
        return self._holders.between(begin, end)

    def lost_at(self, host, begin, end):
        """Returns the first time at which the host did not have the lock, or None."""
        return next((at for at, holder in self.reads(begin, end) if holder != host), None)
