"""Reads the times that patctl passes on as a server or a user wrote them."""

from __future__ import annotations

import re
from datetime import datetime

#: `datetime.fromisoformat` accepts only a few of these forms before Python 3.11.
TIME = re.compile(
    r"(?P<date>\d{4}-\d\d-\d\d)[T ](?P<hour_and_minute>\d\d:\d\d)(:(?P<second>\d\d)([.,](?P<fraction>\d+))?)?"
    r" ?(Z|UTC|GMT|(?P<offset_hours>[+-]\d\d)(:?(?P<offset_minutes>\d\d))?)")


def aware_time(text: object) -> datetime | None:
    """Returns None unless the text is a time with a known time zone. An abbreviation such as CST is ambiguous."""
    if not isinstance(text, str):
        return None
    match = TIME.fullmatch(text)
    if not match:
        return None
    second = match["second"] or "00"
    microsecond = (match["fraction"] or "").ljust(6, "0")[:6]
    offset = f"{match['offset_hours'] or '+00'}:{match['offset_minutes'] or '00'}"
    try:
        return datetime.fromisoformat(f"{match['date']}T{match['hour_and_minute']}:{second}.{microsecond}{offset}")
    except ValueError:  # The date or the offset does not exist.
        return None
