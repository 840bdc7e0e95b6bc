"""Recognises the tables that only repeat the records: overview and key numbers."""

import re
from collections.abc import Sequence

_TABLE = re.compile(
    r"^\| Practice \| Where \| Reported result \|(?:\n\|.*)+"
    r"|^(?:\| \d+ )+\|\n\|.*\n.*\| practices \|.*",
    re.MULTILINE,
)


def is_overview(block: str) -> bool:
    """Whether a block is one of these tables, edited or not."""
    return _TABLE.match(block) is not None


def without_unedited_overviews(texts: Sequence[str]) -> list[str]:
    """Drop the tables from versions of a part, if the first two have the same ones.

    They change with almost every record, which is not worth reporting.
    """
    base, file, *_ = texts
    if _TABLE.findall(base) != _TABLE.findall(file):
        return [*texts]
    return [_TABLE.sub("", text) for text in texts]
