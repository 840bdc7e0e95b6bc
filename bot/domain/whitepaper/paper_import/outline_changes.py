"""Changes to what the paper contains and in which order, as opposed to its texts."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from enum import StrEnum
from typing import Any

# The value of ``REMOVED`` and ``LEFT_OUT`` when they apply; otherwise it is empty.
YES = "yes"


class Aspect(StrEnum):
    """What a change is about. The values are stored in the journals of imports.

    Lists are keys separated by spaces. An import applies the aspects in this order,
    since a theme must exist before a practice can have it.
    """

    TITLE = "title"
    SUBTITLE = "subtitle"
    CHAPTER_TITLE = "chapter_title"
    CHAPTER_MODE = "chapter_mode"
    REMOVED = "removed"
    CHAPTER_ORDER = "chapter_order"
    THEME_LABEL = "theme_label"
    THEME_ORDER = "theme_order"
    PRACTICE_THEMES = "practice_themes"
    RECORD_ORDER = "record_order"
    LEFT_OUT = "left_out"
    PICTURE = "picture"
    # Only journals have these: a text, the number of a practice's revision, and
    # whether a recommendation's endorsements are outdated.
    TEXT = "text"
    REVISION = "revision"
    OUTDATED = "outdated"


# What only the chair or secretariat may change, as in ``/whitepaper outline``.
_FOR_LEADERS = frozenset(
    {
        Aspect.TITLE,
        Aspect.SUBTITLE,
        Aspect.CHAPTER_TITLE,
        Aspect.REMOVED,
        Aspect.CHAPTER_ORDER,
    }
)


@dataclass(frozen=True, slots=True, kw_only=True)
class OutlineChange:
    """A new value for one aspect of the chapter, theme or record with this ``key``.

    ``subject`` names it for the reader, and ``details`` say where it goes or what a
    picture shows. A change that ``is_held`` is passed on to the chair.
    """

    aspect: Aspect
    key: str = ""
    before: str = ""
    after: str = ""
    subject: str = ""
    details: tuple[str, ...] = ()
    is_held: bool = False

    @property
    def needs_leader(self) -> bool:
        """Whether only the chair or secretariat may make this change."""
        return self.aspect in _FOR_LEADERS

    @property
    def is_removal(self) -> bool:
        """Whether it removes a chapter."""
        return self.aspect is Aspect.REMOVED and self.after == YES

    @property
    def is_kept(self) -> bool:
        """Whether it only stores the default subtitle, which a new title would drop."""
        return self.aspect is Aspect.SUBTITLE and self.before == self.after


def is_outline_only(changes: Sequence[OutlineChange]) -> bool:
    """Whether there are changes, and only the chair or secretariat may make them."""
    return bool(changes) and all(change.needs_leader for change in changes)


def to_journal(changes: Iterable[OutlineChange]) -> list[dict[str, str]]:
    """Return changes in the form in which an import stores them."""
    return [
        {"aspect": c.aspect.value, "key": c.key, "before": c.before, "after": c.after}
        for c in changes
    ]


def from_journal(entries: Iterable[Mapping[str, Any]]) -> tuple[OutlineChange, ...]:
    """Return the changes that an import has stored."""
    return tuple(
        OutlineChange(**{**entry, "aspect": Aspect(entry["aspect"])})
        for entry in entries
    )
