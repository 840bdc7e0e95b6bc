"""The text of notes and minutes: its limits, its spacing and its parts."""

import re
from collections.abc import Iterator, Sequence

from bot.domain.common.form_input import clean_field
from bot.domain.common.text import normalise

MAX_NOTE = 3000
MAX_PART = 3000
MAX_BODY = 1_000_000
# Slack shows at most a hundred blocks in a modal.
MAX_PARTS = 40
_HEADING = re.compile(r"(?<=\n\n)(?=## )")
_SECTION = re.compile(r"(?m)^(## .*)")
_BLANKS = re.compile(r"\n[^\S\n]*(?:\n[^\S\n]*)+\n?")
_PARAGRAPH = "\n\n"


def tidy_note(text: str) -> str:
    """Validate and normalise a note.

    Raises:
        InvalidInputError: It is empty or too long.
    """
    return clean_field("text", text, MAX_NOTE, empty="Please enter a note.")


def tidy_body(body: str) -> str:
    """Validate and normalise the text of minutes. Idempotent.

    Raises:
        InvalidInputError: It is empty or too long.
    """
    return clean_field(
        "file", normalise_spacing(body), MAX_BODY, empty="The minutes can't be empty."
    )


def normalise_spacing(body: str) -> str:
    """Normalise a text of any length to one blank line between paragraphs."""
    return _BLANKS.sub(_PARAGRAPH, normalise(body))


def sections(body: str) -> Iterator[tuple[str, str]]:
    """Yield each heading with the text below it; the first text has no heading."""
    parts = iter(["", *_SECTION.split(body)])
    for heading, text in zip(parts, parts, strict=True):
        yield heading.strip(), text.strip("\n")


def split(body: str) -> tuple[str, ...]:
    """Split normalised text into form fields, at headings and then paragraphs.

    ``join`` is the inverse. A paragraph longer than a field stays whole.
    """
    parts: list[str] = []
    for section in filter(str.strip, _HEADING.split(body)):
        first, *paragraphs = section.strip("\n").split(_PARAGRAPH)
        parts.append(first)
        for paragraph in paragraphs:
            if len(longer := f"{parts[-1]}{_PARAGRAPH}{paragraph}") <= MAX_PART:
                parts[-1] = longer
            else:
                parts.append(paragraph)
    return tuple(parts)


def join(parts: Sequence[str]) -> str:
    """Join the form's fields into one text."""
    return _PARAGRAPH.join(part.strip("\n") for part in parts if part.strip())


def fits_form(body: str) -> bool:
    """Whether the whole text can be edited in a modal."""
    parts = split(body)
    return len(parts) <= MAX_PARTS and all(len(part) <= MAX_PART for part in parts)
