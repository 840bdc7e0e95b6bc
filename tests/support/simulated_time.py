"""The simulated time at which tests run, independent of the system clock.

Each test starts at the same moment, and time runs on from there. ``pytest --at`` sets
another moment, optionally with the machine's time zone: ``2028-02-29T12:00+00:00`` or
``2026-12-20T23:59 Pacific/Auckland``.
"""

import os
from datetime import datetime
from time import monotonic
from zoneinfo import ZoneInfo, ZoneInfoNotFoundError

import time_machine

from bot.domain.common.clock import system_clock

from support.paths import ROOT

_TESTS = ROOT / "tests"


def parse_moment(text: str) -> datetime:
    """Parse a moment given on the command line.

    Raises:
        ValueError: The format is invalid.
    """
    moment, _, place = text.partition(" ")
    parsed = datetime.fromisoformat(moment)
    try:
        zone = ZoneInfo(place) if place else None
    except ZoneInfoNotFoundError:
        raise ValueError(f"no such place: {place}") from None
    if (parsed.tzinfo is None) == (zone is None):
        raise ValueError("it needs either an offset or a place")
    return parsed.replace(tzinfo=zone) if zone else parsed


def subprocess_environment() -> dict[str, str]:
    """Return the environment that gives a Python subprocess the same simulated time."""
    if not time_machine.escape_hatch.is_travelling():
        return {"PYTHONPATH": str(_TESTS.parent)}
    path = os.pathsep.join((str(_TESTS.parent), str(_TESTS / "support/started")))
    timezone = {"TZ": os.environ["TZ"]} if "TZ" in os.environ else {}
    moment = f"{system_clock().timestamp()} {monotonic()}"
    return timezone | {"PYTHONPATH": path, "MOMENT": moment}
