"""Practices from people without Slack: a form file, and reading it back."""

import hashlib
from collections.abc import Sequence
from itertools import chain

from bot.domain.encodings import PAGES, Decoded, decode
from bot.domain.practices.outside import markdown, table
from bot.domain.practices.outside.answers import (
    MAX_BYTES,
    SAVE_AS,
    Found,
    Kind,
    Outside,
    Place,
    Problem,
    Question,
    Reading,
    Shape,
    require_small,
    shape_of,
    understand,
)

_SPLIT = {Shape.MARKDOWN: markdown.split, Shape.TABLE: table.split}
_UNANSWERED = "No question of this form is answered yet."
_EMPTY = f"{_UNANSWERED} The file is empty: please save it once more."


def require_form(name: str, size: int) -> None:
    """Let pass what may be a form, before its bytes are fetched.

    Raises:
        InvalidInputError: it has another ending, or is too large.
    """
    shape_of(name)
    require_small(size)


def read(
    name: str, data: bytes, questions: Sequence[Question], *, page: str | None = None
) -> Reading:
    """Read a form that came back; what is wrong with an answer is in the result.

    ``page`` is the code page that a person chose, where the file could be in several.

    Raises:
        InvalidInputError: it is no form at all: too large, no text, another ending.
    """
    shape = shape_of(name)
    require_small(len(data))
    decoded = decode(data, SAVE_AS, page=page)
    found = _found(shape, decoded.text, questions)
    understood = [understand(each, questions) for each in found.practices]
    country = next((each.content.country for each, _ in understood), None)
    if decoded.way and country and page is None:
        decoded = decode(data, SAVE_AS, country=country)
        found = _found(shape, decoded.text, questions)
        understood = [understand(each, questions) for each in found.practices]
    problems = [*found.problems, *chain(*(wrong for _, wrong in understood))]
    if not understood and not problems:
        said = _UNANSWERED if decoded.text.strip() else _EMPTY
        problems.append(Problem(Place(), "", said))
    return Reading(
        digest=hashlib.sha256(data).hexdigest(),
        practices=tuple(outside for outside, _ in understood),
        problems=tuple(problems),
        notes=(*found.notes, *_notes(decoded)),
        ways=decoded.ways,
    )


def _found(shape: Shape, text: str, questions: Sequence[Question]) -> Found:
    found = _SPLIT[shape](text, questions)
    if found.practices or shape is Shape.TABLE:
        return found
    # What Excel calls "Unicode text" is a table, and ends in .txt.
    other = table.split(text, questions)
    return other if other.practices else found


def _notes(decoded: Decoded) -> tuple[str, ...]:
    if decoded.way is None or decoded.ways:
        return ()
    page, word = PAGES[decoded.way.page], decoded.way.word
    return (f"This file is not UTF-8; I took it for {page}. Is “{word}” right?",)
