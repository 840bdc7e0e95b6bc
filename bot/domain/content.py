"""What people send to the bot: a file or a long text, and the kinds it can be."""

from dataclasses import dataclass
from enum import StrEnum


class ContentKind(StrEnum):
    """What a file or a pasted text is.

    A ``FORM`` is the practice form for people without Slack, filled in; an ``EXPORT``
    is one of the bot's own tables that comes back with changes.
    """

    PRACTICE = "practice"
    NOTES = "notes"
    PAPER = "paper"
    TABLE = "table"
    FORM = "form"
    EXPORT = "export"


@dataclass(frozen=True, slots=True, kw_only=True)
class Classification:
    """What some content was found to be; ``kind`` is None when that is unclear.

    ``text`` is its readable text, where it had to be read to decide.
    """

    kind: ContentKind | None
    text: str = ""
