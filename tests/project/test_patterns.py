"""Regular expressions work on every supported Python."""

import re

from support.paths import ROOT

POSSESSIVE_GROUP = re.compile(r"(?<![\\(])\)(?:[*+?]|\{[\d,]+\})\+")


def test_no_group_is_possessive():
    """Python 3.11.2, in Debian 12, matches these wrongly. Use an atomic group."""
    found = [
        path.name
        for package in ("bot", "handlers", "storage", "templates")
        for path in (ROOT / package).rglob("*.py")
        if POSSESSIVE_GROUP.search(path.read_text("utf-8"))
    ]

    assert found == []
