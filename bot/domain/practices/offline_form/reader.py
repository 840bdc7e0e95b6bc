"""Reads the offline form that people without Slack fill in."""

import hashlib
from collections.abc import Sequence
from itertools import chain

from bot.domain.common.errors import file_error
from bot.domain.common.files.encodings import CODE_PAGES, decode
from bot.domain.common.files.file_positions import FilePosition, FileProblem
from bot.domain.common.pasting.wrapped_links import unwrap_links
from bot.domain.practices.offline_form import markdown, table
from bot.domain.practices.offline_form.answers import (
    FormQuestion,
    ParsedForm,
    SplitForm,
    parse_answers,
)

_UNANSWERED = "None of the questions in this form has been answered."
_EMPTY = f"{_UNANSWERED} The file is empty, so please save it again."
MAX_BYTES = 200_000
_SAVE_AS = "Please save the form as plain text (.md) or as CSV UTF-8 (.csv)."
_TEXTS = (".md", ".markdown", ".txt")
_TABLES = (".csv", ".tsv")


def require_form(name: str, size: int) -> None:
    """Check a form's name and size before it is downloaded.

    Raises:
        InvalidInputError: It has the wrong extension or is too large.
    """
    if not name.lower().endswith(_TEXTS + _TABLES):
        raise file_error(f"I can only read forms in .md or .csv files. {_SAVE_AS}")
    require_form_size(size)


def require_form_size(size: int) -> None:
    """Check that a file is small enough to be a form.

    Raises:
        InvalidInputError: It is too large.
    """
    if size > MAX_BYTES:
        raise file_error(
            f"This file is {size // 1000} kB, and the limit is {MAX_BYTES // 1000} "
            "kB. A completed form should be much smaller."
        )


def read(
    name: str,
    data: bytes,
    questions: Sequence[FormQuestion],
    *,
    page: str | None = None,
) -> ParsedForm:
    """Parse a completed form; invalid answers are reported in the result.

    ``page`` is the code page that the user chose for an ambiguous file.

    Raises:
        InvalidInputError: The file is too large, binary or has the wrong extension.
    """
    require_form(name, len(data))
    decoded = decode(data, _SAVE_AS, page=page)
    parsed = _split_answers(name, decoded.text, questions)
    results = [parse_answers(answers, questions) for answers in parsed.practices]
    country = next((practice.content.country for practice, _ in results), None)
    if decoded.code_page and country and page is None:
        decoded = decode(data, _SAVE_AS, country=country)
        parsed = _split_answers(name, decoded.text, questions)
        results = [parse_answers(answers, questions) for answers in parsed.practices]
    problems = [*parsed.problems, *chain(*(errors for _, errors in results))]
    if not results and not problems:
        message = _UNANSWERED if decoded.text.strip() else _EMPTY
        problems.append(FileProblem(FilePosition(), "", message))
    notes = [*parsed.notes]
    if decoded.code_page is not None and not decoded.candidates:
        encoding = CODE_PAGES[decoded.code_page.page]
        word = decoded.code_page.word
        notes.append(
            f"This file isn't UTF-8, so I read it as {encoding}. Is “{word}” spelt "
            "correctly?"
        )
    return ParsedForm(
        digest=hashlib.sha256(data).hexdigest(),
        practices=tuple(practice for practice, _ in results),
        problems=tuple(problems),
        notes=tuple(notes),
        encodings=decoded.candidates,
    )


def _split_answers(
    name: str, text: str, questions: Sequence[FormQuestion]
) -> SplitForm:
    if name.lower().endswith(_TABLES):
        return table.split(text, questions)
    parsed = markdown.split(unwrap_links(text), questions)
    # Excel's "Unicode text" format is a table with the extension .txt.
    other = parsed if parsed.practices else table.split(text, questions)
    return other if other.practices else parsed
