"""The kinds of file or long text that people send to the bot."""

import re
from dataclasses import dataclass
from enum import StrEnum

from bot.domain.errors import InvalidInputError
from bot.domain.practices.checks import LIMITS
from bot.domain.practices.extraction import extract_practice

# Brochures and slides with photographs are the largest files that people upload.
MAX_BYTES = 25_000_000
# Thresholds for ``looks_like_notes``: probably notes, and possibly notes.
NOTES, _MAYBE_NOTES = 0.5, 0.3
# Word counts above which a text is more than a search, a request or a long request.
_DESCRIPTION, _PASTED, _LONG = 6, 18, 60
_PASTED_LINES = 3
_HEAD, _SAMPLE = 300, 3000
_LINK = re.compile(r"(?:https?://|www\.)\S+", re.IGNORECASE)
_REQUEST = re.compile(
    r"\?\s*$|\b(?:please|(?:can|could|would) you|bitte|s'il vous pla|por favor)",
    re.IGNORECASE,
)
_PAPER = re.compile(
    r"\b(?:(?:white|position|policy|discussion)[ _-]?paper|policy[ _-]brief"
    r"|livre blanc|wei(?:ß|ss)buch|positionspapier|libro b[il]anco|witboek)",
    re.IGNORECASE,
)
_PROJECT = re.compile(
    r"\b(?:pro[jy]e[ckt]|proget|pilot|program|plat+[af]|initiativ|iniciativ|iniziativ"
    r"|practice|pratique|pr[aá][ck]tic|praktijk|servi[cz]|voucher|scheme|accelerat"
    r"|we (?:run|offer|connect|help|built|developed|launched|organis|set up))",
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


@dataclass(frozen=True, slots=True, kw_only=True)
class Classification:
    """The result of classifying content; ``kind`` is None if it is unclear.

    ``text`` is the extracted text, if classification needed it.
    """

    kind: ContentKind | None
    text: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Source:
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
        sentence = (
            f"This file is over the {MAX_BYTES // 1_000_000} MB limit. Please send it "
            "without its images, or paste the text."
        )
        raise InvalidInputError({"file": sentence})


def is_description(text: str) -> bool:
    """Whether the text after ``/practice`` describes one, rather than naming it."""
    return len(text.split()) >= _DESCRIPTION or bool(_LINK.search(text))


def is_content(text: str) -> bool:
    """Whether a message to the bot is material for the group, not a request."""
    words, lines = len(text.split()), len(text.strip().splitlines())
    if words >= _LONG or (lines >= _PASTED_LINES and words >= _DESCRIPTION):
        return True
    if _REQUEST.search(text):
        return False
    return words >= _PASTED or bool(_LINK.fullmatch(text.strip()))


def kind_of_prose(name: str, text: str, *, notes: float) -> ContentKind | None:
    """Classify prose, or return None if its kind is unclear.

    ``notes`` scores its resemblance to meeting notes, from 0 to 1.
    """
    if notes >= NOTES:
        return ContentKind.NOTES
    if name and _PAPER.search(f"{name} {text[:_HEAD]}"):
        return ContentKind.PAPER
    if notes >= _MAYBE_NOTES or len(text) > LIMITS["description"]:
        return None
    if _LINK.fullmatch(text.strip()) or _PROJECT.search(text[:_SAMPLE]):
        return ContentKind.PRACTICE
    stated = extract_practice(text)
    return ContentKind.PRACTICE if stated.evidence or stated.problem else None
