"""The members that a source lists, as in docs/schema/discover-1.json, and the response of one of them."""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from .kinds import SourceKind
from .model import HostPort, known_fields
from .status import Container, SourceProblem


@dataclass(frozen=True)
class DiscoveredMember:
    """A member as the source lists it."""

    #: With registrator, that of the container. `host:port` if the source has no names.
    name: str
    scope: str | None
    api_url: str | None
    #: Of its REST API, like `port`.
    host: str | None
    port: int | None
    registrator: Container | None
    postgres: HostPort | None

    @classmethod
    def from_fields(cls, fields: Mapping[str, Any]) -> DiscoveredMember:
        """Reads the output of patctl."""
        container, postgres = fields["registrator"], fields["postgres"]
        return known_fields(cls, fields, registrator=container and known_fields(Container, container),
                            postgres=postgres and known_fields(HostPort, postgres))


@dataclass(frozen=True)
class Discovery:
    """The result of `Monitor.discover`."""

    #: Sorted by scope and name.
    members: tuple[DiscoveredMember, ...]
    problems: tuple[SourceProblem, ...]
    source: SourceKind

    @classmethod
    def from_fields(cls, fields: Mapping[str, Any]) -> Discovery:
        """Reads the output of patctl."""
        return known_fields(cls, fields, members=tuple(map(DiscoveredMember.from_fields, fields["members"])),
                            problems=tuple(known_fields(SourceProblem, one) for one in fields["problems"]))


@dataclass(frozen=True)
class Response:
    """The result of `Monitor.get`."""

    #: The HTTP status code.
    status: int
    #: The body. Its control characters are not escaped, and it can contain passwords.
    text: str = field(repr=False)

    def json(self) -> Any:
        """Parses `text`. Raises ValueError if it is not JSON."""
        return json.loads(self.text)
