"""Copies of published editions without the people who were erased since.

A published edition never changes, so a file made from it is compared with the copy.
Like an exported draft, the copy is a row of ``paper_import``, where erasure redacts it.
"""

from collections.abc import Sequence
from dataclasses import replace

from sqlmodel import Session

from bot.domain.common.personal_data.privacy import PersonIdentifiers
from bot.domain.whitepaper import Edition, EditionState
from bot.domain.whitepaper.paper_import.conflicts import PaperImport
from storage.common.queries import column, pairs
from storage.tables import PaperImportRow
from storage.whitepaper import editions as edition_rows
from storage.whitepaper.editions import REDACTED_COPY


def add_missing(session: Session, sig_id: int, identifiers: PersonIdentifiers) -> None:
    """Copy each published edition that may name a person, unless it has a copy."""
    for edition in edition_rows.all_editions(session, sig_id):
        if not edition.is_published or _text(session, sig_id, edition):
            continue
        text = edition.markdown
        if identifiers.doubtful_mentions(text) or identifiers.redact(text) != text:
            copy = PaperImport(name=edition.version, text=text, preview=REDACTED_COPY)
            edition_rows.add_import(session, sig_id, copy)


def as_redacted(session: Session, sig_id: int, edition: Edition) -> Edition:
    """Return an edition with the text of its copy, if it has one."""
    if edition.state is EditionState.DRAFT:
        return edition
    return replace(
        edition, markdown=_text(session, sig_id, edition) or edition.markdown
    )


def all_texts(
    session: Session, sig_id: int, editions: Sequence[Edition]
) -> dict[str, str]:
    """Return the texts of the group's copies, by version."""
    if all(edition.state is EditionState.DRAFT for edition in editions):
        return {}
    where = {"sig_id": sig_id, "preview": REDACTED_COPY}
    return pairs(session, PaperImportRow.name, PaperImportRow.text, **where)


def _text(session: Session, sig_id: int, edition: Edition) -> str:
    where = {"sig_id": sig_id, "name": edition.version, "preview": REDACTED_COPY}
    texts = column(session, PaperImportRow.text, **where)
    return texts[0] if texts else ""
