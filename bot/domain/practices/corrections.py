"""An editor's corrections to a practice, and its author's objection to them."""

from collections.abc import Iterable
from dataclasses import dataclass, replace
from enum import StrEnum
from typing import Any

from bot.domain.common.comparing.merging import merge_texts
from bot.domain.practices.content import FORMATTABLE, PracticeContent
from bot.domain.practices.excerpts import for_editing
from bot.domain.practices.models import Practice
from bot.domain.practices.validation import LIMITS, changed_fields

OBJECTION_LIMIT = 1000
# The start of the batch name of corrections that undo an import.
UNDO_BATCH = "undo-"
# The fields that hold the author's own words.
TEXT_FIELDS = (*LIMITS, "nuts_name")


class CorrectionState(StrEnum):
    """Whether the author has objected, and what the chair decided."""

    APPLIED = "applied"
    OBJECTED = "objected"
    RESTORED = "restored"
    UPHELD = "upheld"


@dataclass(frozen=True, slots=True, kw_only=True)
class Correction:
    """A ``revision`` of a practice that was made in a draft of the white paper.

    Corrections with the same ``batch`` came from one file.
    """

    id: int = 0
    sig_id: int
    practice_id: int
    revision: int
    batch: str
    editor_id: int | None = None
    state: CorrectionState = CorrectionState.APPLIED
    objection: str = ""
    objector_id: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class CorrectionView:
    """A correction, the practice as it is now, and its content before and after."""

    correction: Correction
    practice: Practice
    before: PracticeContent
    after: PracticeContent

    @property
    def fields(self) -> tuple[str, ...]:
        """The fields that were corrected, as the editor saw them."""
        return corrected_fields(for_editing(self.before), for_editing(self.after))

    @property
    def is_reversed(self) -> bool:
        """Whether all corrected fields read as they did before."""
        different = corrected_fields(
            for_editing(self.before), for_editing(self.practice.content)
        )
        return bool(self.fields) and set(self.fields).isdisjoint(different)


def with_texts_of(
    content: PracticeContent,
    source: PracticeContent,
    names: Iterable[str] = TEXT_FIELDS,
) -> PracticeContent:
    """Return the content with these fields and their formatting from ``source``."""
    texts: dict[str, Any] = {name: getattr(source, name) for name in names}
    formatted = tuple(
        name
        for name in FORMATTABLE
        if name in (source if name in texts else content).formatted
    )
    return replace(content, formatted=formatted, **texts)


def without_correction(
    content: PracticeContent, *, before: PracticeContent, after: PracticeContent
) -> tuple[PracticeContent, bool]:
    """Take a correction back, and say if it all went; later edits are kept."""
    restored = content
    is_whole = True
    for name in corrected_fields(before, after):
        current = getattr(content, name)
        if current in (getattr(after, name), getattr(before, name)):
            restored = with_texts_of(restored, before, [name])
            continue
        merged = None
        # Plain and formatted text cannot be merged: “*” is a character in one and
        # markup in the other.
        if name in LIMITS and name not in {*before.formatted} ^ {*content.formatted}:
            texts = (getattr(each, name) or "" for each in (after, content, before))
            merged = merge_texts(*texts)
        if merged is None or not merged.is_clean:
            is_whole = False
        if merged is not None:
            changes: dict[str, Any] = {name: merged.ours}
            restored = replace(restored, **changes)
    return restored, is_whole


def corrected_fields(
    before: PracticeContent, after: PracticeContent
) -> tuple[str, ...]:
    """Return the fields that a correction changed; editors classify without one."""
    names = changed_fields(before, after)
    return tuple(name for name in names if name not in {"themes", "difficulty_kinds"})
