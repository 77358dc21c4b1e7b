"""HTTP requests to servers of the lab."""

import base64
import json
import urllib.error
import urllib.request

_opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))  # ignores the proxy settings of the environment


def request(method, url, body=None, login=None, content_type="application/json", context=None, timeout=5, headers=None, text=True):
    """Returns (status, text), or bytes instead of the text. An error status is a response. Raises an OSError without one."""
    data = body.encode() if isinstance(body, str) else body
    message = urllib.request.Request(url, data=data, method=method)
    for name, value in (headers or {}).items():
        message.add_header(name, value)
    if data is not None:
        message.add_header("Content-Type", content_type)
    if login:
        message.add_header("Authorization", "Basic " + base64.b64encode(":".join(login).encode()).decode())
    opener = _opener
    if context:
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=context))
    try:
        with opener.open(message, timeout=timeout) as response:
            content = response.read()
            return response.status, content.decode(errors="replace") if text else content
    except urllib.error.HTTPError as response:
        return response.code, response.read().decode(errors="replace")


def get_json(url, **options):
    """Returns (status, document). The document is None if the body is not JSON."""
    status, text = request("GET", url, **options)
    try:
        return status, json.loads(text)
    except ValueError:
        return status, None
