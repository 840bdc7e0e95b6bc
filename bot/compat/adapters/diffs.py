"""The word diffs that ``bot.domain.common.comparing.diff.diff_texts`` replaces."""

import re
from dataclasses import dataclass

from bot.domain.common.comparing.diff import DiffKind, diff_texts

WORD = re.compile(r"\s+|\w+|[^\w\s]")


@dataclass(frozen=True, slots=True)
class DiffPiece:
    """A run of unchanged, removed or added words."""

    kind: DiffKind
    text: str


def word_diff(before: str, after: str) -> tuple[DiffPiece, ...]:
    """Return the diff of two texts, in pieces that name their change ``kind``."""
    return tuple(DiffPiece(*segment) for segment in diff_texts(before, after))
