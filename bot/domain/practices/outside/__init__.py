"""Practices from people without Slack: a form file, and reading it back."""

import hashlib
from collections.abc import Sequence
from itertools import chain

from bot.domain.encodings import PAGES, Decoded, decode
from bot.domain.errors import InvalidInputError
from bot.domain.practices.outside import markdown, table
from bot.domain.practices.outside.answers import (
    Found,
    Kind,
    Outside,
    Place,
    Problem,
    Question,
    Reading,
    understand,
)

_UNANSWERED = "No question of this form is answered yet."
_EMPTY = f"{_UNANSWERED} The file is empty: please save it once more."
MAX_BYTES = 200_000
_SAVE_AS = "Please save the form as plain text (.md) or as CSV UTF-8 (.csv)."
_TEXTS, _TABLES = (".md", ".markdown", ".txt"), (".csv", ".tsv")


def require_form(name: str, size: int) -> None:
    """Let pass what may be a form, before its bytes are fetched.

    Raises:
        InvalidInputError: it has another ending, or is too large.
    """
    if not name.lower().endswith(_TEXTS + _TABLES):
        said = f"I read forms that end in .md or .csv. {_SAVE_AS}"
        raise InvalidInputError({"file": said})
    require_small(size)


def require_small(size: int) -> None:
    """Let pass what is not larger than a form can be.

    Raises:
        InvalidInputError: it is.
    """
    if size > MAX_BYTES:
        said = (
            f"This file has {size // 1000} kB; I read up to {MAX_BYTES // 1000} kB. A "
            "form that is filled in is far smaller."
        )
        raise InvalidInputError({"file": said})


def read(
    name: str, data: bytes, questions: Sequence[Question], *, page: str | None = None
) -> Reading:
    """Read a form that came back; what is wrong with an answer is in the result.

    ``page`` is the code page that a person chose, where the file could be in several.

    Raises:
        InvalidInputError: it is no form at all: too large, no text, another ending.
    """
    require_form(name, len(data))
    decoded = decode(data, _SAVE_AS, page=page)
    found = _found(name, decoded.text, questions)
    understood = [understand(each, questions) for each in found.practices]
    country = next((each.content.country for each, _ in understood), None)
    if decoded.way and country and page is None:
        decoded = decode(data, _SAVE_AS, country=country)
        found = _found(name, decoded.text, questions)
        understood = [understand(each, questions) for each in found.practices]
    problems = [*found.problems, *chain(*(wrong for _, wrong in understood))]
    if not understood and not problems:
        said = _UNANSWERED if decoded.text.strip() else _EMPTY
        problems.append(Problem(Place(), "", said))
    notes = [*found.notes]
    if decoded.way is not None and not decoded.ways:
        taken = f"This file is not UTF-8; I took it for {PAGES[decoded.way.page]}."
        notes.append(f"{taken} Is “{decoded.way.word}” right?")
    return Reading(
        digest=hashlib.sha256(data).hexdigest(),
        practices=tuple(outside for outside, _ in understood),
        problems=tuple(problems),
        notes=tuple(notes),
        ways=decoded.ways,
    )


def _found(name: str, text: str, questions: Sequence[Question]) -> Found:
    if name.lower().endswith(_TABLES):
        return table.split(text, questions)
    found = markdown.split(text, questions)
    # What Excel calls "Unicode text" is a table, and ends in .txt.
    other = found if found.practices else table.split(text, questions)
    return other if other.practices else found
