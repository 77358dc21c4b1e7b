"""A lab whose REST API has no TLS. Registrator's entries have no scheme, so its clients use plain HTTP."""

import json

from lab import http_client

from .layout import PASSWORD, REST_PORT, merged
from .machines import ADDRESS
from .single_etcd import SingleEtcdLab, SingleEtcdSetup


class PlainSetup(SingleEtcdSetup):
    rest_scheme = "http"

    def local_config(self, host):
        return merged(super().local_config(host), {"restapi": {"certfile": None, "keyfile": None}})


class PlainLab(SingleEtcdLab):
    def request(self, host, method, path, body=None, seconds=10):
        text = None if body is None else json.dumps(body)
        return http_client.request(method, f"http://{ADDRESS[host]}:{REST_PORT}{path}", text, ("api", PASSWORD["api"]), timeout=seconds)
