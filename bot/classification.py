"""Decides what a file or a pasted text is, for Slack and for the command line."""

from bot import workbooks
from bot.documents import read_text
from bot.domain import returned
from bot.domain.content import Classification, ContentKind, kind_of_prose
from bot.domain.errors import InvalidInputError
from bot.domain.notes import looks_like_notes
from bot.domain.whitepaper.markers import looks_like_a_draft
from bot.sandbox import isolated
from templates.actions import files as action_files
from templates.documents.word import snapshot_of
from templates.practices import files as practice_files

# Only attendance reports and transcripts score this much, and they can be tables too.
_CERTAINLY_NOTES = 1.0


@isolated
def classify(name: str, data: bytes) -> Classification:
    """Return what it is. What the bot itself wrote is recognised first.

    Raises:
        InvalidInputError: it is nothing that can be read.
    """
    if looks_like_a_draft(data) or snapshot_of(data):
        return Classification(kind=ContentKind.PAPER)
    if name and _is_export(data):
        return Classification(kind=ContentKind.EXPORT)
    if name and workbooks.is_form(data):
        return Classification(kind=ContentKind.FORM)
    is_table = workbooks.is_table(data)
    try:
        text = read_text(name, data)
    except InvalidInputError:
        if is_table:
            return Classification(kind=ContentKind.TABLE)
        raise
    score = looks_like_notes(text)
    if is_table and score < _CERTAINLY_NOTES:
        return Classification(kind=ContentKind.TABLE)
    return Classification(kind=kind_of_prose(name, text, notes=score), text=text)


def read_as(kind: ContentKind, name: str, data: bytes) -> str:
    """Return the text of content whose sender has said what it is."""
    return "" if kind is ContentKind.TABLE else read_text(name, data)


def _is_export(data: bytes) -> bool:
    return (
        returned.is_table(data, practice_files.COLUMNS)
        or action_files.is_known(data)
        or practice_files.is_exchange(data)
        or practice_files.is_text(data)
    )
