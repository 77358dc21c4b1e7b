"""The address of a selection for asyncpg, which has no `hostaddr`."""

from __future__ import annotations

import asyncio
from typing import Any

from .model import Selection


class _LoopWithAddress:
    """An event loop that connects to an IP address instead of the host. asyncpg keeps the host for the certificate and the password file.

    It also keeps this loop with the connection, and so cancels statements at the same address.
    """

    def __init__(self, loop: asyncio.AbstractEventLoop, ip: str) -> None:
        self._loop = loop
        self._ip = ip

    def __getattr__(self, name: str) -> Any:
        return getattr(self._loop, name)

    async def create_connection(self, protocol_factory: Any, host: str, port: int, **options: Any) -> Any:
        if options.get("ssl"):  # direct_tls
            options.setdefault("server_hostname", host)
        return await self._loop.create_connection(protocol_factory, self._ip, port, **options)


def asyncpg_address(selection: Selection) -> dict[str, Any]:
    """Returns arguments for `asyncpg.connect`. Call it on the event loop of the connection."""
    address: dict[str, Any] = {"host": selection.host, "port": selection.port}
    if selection.ip:
        address["loop"] = _LoopWithAddress(asyncio.get_running_loop(), selection.ip)
    return address
