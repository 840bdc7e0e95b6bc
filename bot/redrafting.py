"""Drafts that went out as files only: known again when they come back edited."""

from collections.abc import Sequence
from contextlib import suppress

from bot.domain.errors import NotSavedError
from bot.domain.whitepaper.markers import decoded, read, rejected
from bot.domain.whitepaper.roundtrip import GeneratedEdit
from bot.services import pictures
from bot.services.whitepaper import bases
from storage.database import Database
from templates import documents
from templates.documents.own_templates import NONE, Custom
from templates.documents.pages import read_facts
from templates.documents.word import is_packed, snapshot_of

_NO_MARK = (
    "This file does not say which draft it was made from. Export the newest one and "
    "put your changes into it: /whitepaper export docx"
)


def received(
    db: Database, sig_id: int, data: bytes, custom: Custom = NONE
) -> tuple[bytes, Sequence[GeneratedEdit]]:
    """Return an edited draft as Markdown, and what a Word file says beside its text.

    Raises:
        ImportRejectedError: the file is no draft of this group, or it is broken.
    """
    if not is_packed(data):
        recall(db, sig_id, data, custom)
        return data, ()
    from templates.documents import word_changes, word_return  # noqa: PLC0415 - late

    snapshot = snapshot_of(data)
    if not snapshot:
        word_changes.read_word(data)  # says more, if it cannot be opened at all
        raise rejected(_NO_MARK)
    found = word_return.returned(data, bases.went_out(db, sig_id, snapshot))
    pictures.keep_for(db, sig_id, found.pictures)
    return found.markdown.encode(), found.notes


def remember(db: Database, sig_id: int, markdown: str) -> None:
    """Keep a draft that goes out as a file and is no edition of the group.

    Where nothing can be saved the file is as good: it is drafted again when it is back.
    """
    with suppress(NotSavedError):
        bases.keep(db, sig_id, markdown, of=read(markdown.encode()))


def recall(db: Database, sig_id: int, data: bytes, custom: Custom = NONE) -> None:
    """Draft once more what an edited draft was made from, where it is not kept.

    From the texts of that time and the records of today: what came out then comes out
    again, or as near to it as the group's records still are.

    Raises:
        ImportRejectedError: the file is no draft, or its markers are broken.
    """
    incoming = read(data)
    material = bases.lacking(db, sig_id, incoming)
    facts, _ = read_facts(decoded(data))
    if material is None or facts.as_of is None:
        return
    edition = documents.draft(material, as_of=facts.as_of, custom=custom).edition
    is_exact = edition.fingerprint.startswith(incoming.snapshot)
    bases.keep(db, sig_id, edition.markdown, of=incoming, is_exact=is_exact)
