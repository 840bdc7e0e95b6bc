"""The results of parsing meeting notes."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import date
from enum import StrEnum

from bot.domain.minutes.answers import UnclearRow

MAX_ITEMS = 200
MAX_GUESSES = 10
MAX_ITEM_LENGTH = 1000
STRUCK = "(struck through)"


class TextKind(StrEnum):
    """The type of a text. Reports and transcripts only provide attendance."""

    NOTES = "notes"
    ATTENDANCE_REPORT = "attendance_report"
    TRANSCRIPT = "transcript"


@dataclass(frozen=True, slots=True)
class Attendee:
    """A name and an organisation, both as written.

    ``is_excused`` is False for someone who is listed as absent without apologies.
    """

    name: str
    organisation: str = ""
    is_excused: bool = field(default=True, compare=False)


@dataclass(frozen=True, slots=True, kw_only=True)
class ProposedDecision:
    """A decision: ``selected`` if the notes mark it, ``has_failed`` if voted down."""

    text: str
    selected: bool = True
    agenda_item: str = ""
    has_failed: bool = False
    entry: str = field(default="", compare=False)


@dataclass(frozen=True, slots=True, kw_only=True)
class ProposedAction:
    """An action, ``selected`` if the notes mark it as still to be done.

    ``owners`` are as written. ``is_review`` means that it appears in a review of
    earlier actions. ``number`` is 13 if the notes call it A-13. ``is_done`` means
    that it is closed, and with ``is_cancelled`` that it was closed without being done.

    ``row`` is its number in a table, or empty if the table has no numbers. ``due_text``
    and ``remark`` are the due date and the status as written. ``is_open`` means that
    the notes say so. ``is_suggestion`` means that it must not be preselected.
    ``entry`` is its line or row in a template, and ``excluded`` are the keys of the
    clusters that "all" doesn't mean.
    """

    text: str
    owners: tuple[str, ...] = ()
    due: date | None = None
    selected: bool = True
    is_done: bool = False
    is_review: bool = False
    number: int | None = None
    is_cancelled: bool = False
    is_carried_forward: bool = False
    agenda_item: str = ""
    row: str | None = field(default=None, compare=False)
    due_text: str = field(default="", compare=False)
    remark: str = field(default="", compare=False)
    is_open: bool = field(default=False, compare=False)
    is_suggestion: bool = False
    entry: str = field(default="", compare=False)
    excluded: tuple[str, ...] = ()
    comment: str = field(default="", compare=False)


@dataclass(frozen=True, slots=True, kw_only=True)
class ParsedNotes:
    """Everything found in a text.

    ``held_on`` and ``meeting`` (4 for M-4) are None unless the text states them.
    ``is_truncated`` means that it has more than ``MAX_ITEMS`` actions or decisions.
    ``replies`` are later messages in an email thread, which may correct the notes.
    ``approvals`` maps the references to approve to whether they are clearly marked,
    and ``refused`` are those marked with No. ``unread`` quotes a template's entries
    that could not be read, and ``unclear`` are those of them that can be asked about.
    """

    kind: TextKind = TextKind.NOTES
    held_on: date | None = None
    meeting: int | None = None
    present: tuple[Attendee, ...] = ()
    absent: tuple[Attendee, ...] = ()
    decisions: tuple[ProposedDecision, ...] = ()
    actions: tuple[ProposedAction, ...] = ()
    is_truncated: bool = False
    replies: tuple[str, ...] = ()
    is_template: bool = False
    approvals: Mapping[str, bool] = field(default_factory=dict, hash=False)
    refused: tuple[str, ...] = ()
    unread: tuple[str, ...] = ()
    unclear: tuple[UnclearRow, ...] = ()
