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


def without_new_overviews(texts: Sequence[str]) -> list[str]:
    """Drop the tables from versions of a part, unless the first two have any.

    Drafts of earlier releases have none, which is not a change that someone made.
    """
    if any(map(_TABLE.search, texts[:2])):
        return [*texts]
    return [_TABLE.sub("", text) for text in texts]
