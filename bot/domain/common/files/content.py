"""The kinds of file or long text that people send to the bot."""

import re
from dataclasses import dataclass
from enum import StrEnum

from bot.domain.common.errors import file_error

# A published Word file with 250 photos has 60 MB. The parser holds three copies.
MAX_BYTES = 80_000_000
# Word counts above which a text is more than a search, a request or a long request.
_DESCRIPTION_WORDS = 6
_PASTED_WORDS = 18
_LONG_WORDS = 60
_PASTED_LINES = 3
LINK = re.compile(r"(?:https?://|www\.)\S+", re.IGNORECASE)
_REQUEST = re.compile(
    r"\?(?!\S)|\b(?:please|(?:can|could|would) you|bitte|s'il vous pla|por favor)",
    re.IGNORECASE,
)


class ContentKind(StrEnum):
    """The kind of a file or pasted text.

    A ``FORM`` is a completed offline practice form; an ``EXPORT`` is an edited copy of
    one of the bot's own spreadsheets.
    """

    PRACTICE = "practice"
    NOTES = "notes"
    PAPER = "paper"
    TABLE = "table"
    FORM = "form"
    EXPORT = "export"
    AGENDA = "agenda"


@dataclass(frozen=True, slots=True, kw_only=True)
class Classification:
    """The result of classifying content; ``kind`` is None if it is unclear.

    ``text`` is the extracted text, if classification needed it. ``is_guess`` is false
    if the format leaves no doubt, as for a workbook or one of the bot's own files.
    ``may_be_notes`` means that an unclear text has some signs of a meeting's notes.
    """

    kind: ContentKind | None
    text: str = ""
    is_guess: bool = False
    may_be_notes: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class ContentSource:
    """Where content is stored in Slack: a file id, or a message's channel and ts."""

    file_id: str = ""
    channel: str = ""
    ts: str = ""
    thread_ts: str = ""

    @property
    def is_known(self) -> bool:
        """Whether it can be fetched again; text pasted into a modal cannot."""
        return bool(self.file_id or self.ts)


def require_size(size: int) -> None:
    """Check the overall size limit for uploads; ``size`` is in bytes.

    Raises:
        InvalidInputError: The file is too large.
    """
    if size > MAX_BYTES:
        raise file_error(
            f"This file is too large: the limit is {MAX_BYTES // 1_000_000} MB. Please "
            "make it smaller, for example with Compress Pictures in Word."
        )


def is_description(text: str) -> bool:
    """Whether the text after ``/practice`` describes one, rather than naming it."""
    return len(text.split()) >= _DESCRIPTION_WORDS or bool(LINK.search(text))


def is_content(text: str) -> bool:
    """Whether a message to the bot is material for the group, not a request."""
    words = len(text.split())
    lines = len(text.strip().splitlines())
    if words >= _LONG_WORDS or (lines >= _PASTED_LINES and words >= _DESCRIPTION_WORDS):
        return True
    if _REQUEST.search(text):
        return False
    return words >= _PASTED_WORDS or bool(LINK.fullmatch(text.strip()))
