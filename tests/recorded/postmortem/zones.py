"""Time zones with a fixed offset, and the times with a zone that PostgreSQL prints."""

import datetime
import re


def _zone(name, hours):
    return datetime.timezone(datetime.timedelta(hours=hours), name)


# By the name that PostgreSQL prints. For a zone without an abbreviation, such as Asia/Kathmandu, that is the offset.
ZONES = {name: _zone(name, hours) for name, hours in {
    "UTC": 0, "GMT": 0, "CET": 1, "CEST": 2, "MSK": 3, "IST": 5.5, "JST": 9, "AEST": 10, "NZDT": 13, "EST": -5, "PST": -8, "HST": -10,
    "+04": 4, "+0545": 5.75, "-03": -3}.items()}
OF_RECORDED_HOSTS = {"UTC": ZONES["UTC"], "America/New_York": ZONES["EST"], "Asia/Kolkata": ZONES["IST"]}  # in December

POSTGRES_TIME = re.compile(r"(?P<seconds>\d{4}-\d\d-\d\d \d\d:\d\d:\d\d)(?P<fraction>\.\d+)? (?P<zone>[A-Z]{3,5}\b|[-+]\d{2,4}\b)")


def seconds_of(text, zone):
    """Returns the Unix time of an ISO date and time. `zone` applies if the text has none."""
    moment = datetime.datetime.fromisoformat(text)
    return moment.replace(tzinfo=moment.tzinfo or zone).timestamp()


def local(seconds, zone):
    return datetime.datetime.fromtimestamp(seconds, zone)


def postgres_seconds(match):
    """Returns the Unix time of a match of POSTGRES_TIME. Any other zone is that of this machine, which the lab's hosts inherit."""
    return seconds_of(match["seconds"] + (match["fraction"] or ""), ZONES.get(match["zone"]))


def with_log_timezone(text, zone):
    """Returns a record of PostgreSQL as it would be with another log_timezone."""
    def converted(match):
        return f"{local(postgres_seconds(match), zone):%Y-%m-%d %H:%M:%S}{match['fraction'] or ''} {zone.tzname(None)}"
    return POSTGRES_TIME.sub(converted, text)
