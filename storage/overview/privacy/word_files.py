"""Exports and erases what a person wrote in the drafts that were uploaded.

Word identifies an author only by name, so in others' files no column refers to them.
"""

from collections.abc import Iterator, Sequence
from typing import Any

import sqlalchemy as sa
from sqlmodel import Session

from bot.domain.common.comparing.diff import DiffKind, diff_tokens
from bot.domain.common.personal_data.privacy import PersonalData, PersonIdentifiers
from bot.domain.whitepaper.markup.markers import metadata_of
from bot.domain.whitepaper.paper_import.word_authors import (
    TRACKED_BY,
    entries_of,
    without_author,
)
from bot.domain.whitepaper.states import ImportState
from storage.common.personal_data import retention_policy
from storage.overview.privacy.redaction import update_keeping_timestamp
from storage.tables import metadata
from storage.tables.columns import Json
from storage.tables.whitepaper import ERASED_IMPORT
from storage.whitepaper import editions as edition_rows
from storage.whitepaper.redacted_editions import as_redacted

_IMPORTS = metadata.tables["paper_import"]
_COMMENTS = metadata.tables["section_comment"]


def written_by(
    session: Session, sig_id: int, person_id: int, identifiers: PersonIdentifiers
) -> PersonalData:
    """Return the edits and comments that a person sent, or that bear their name."""
    files = []
    for upload in _imports(session, sig_id):
        is_sender = upload.person_id == person_id
        if is_sender or _has_only_their_changes(upload.name, identifiers):
            files.append({"name": upload.name, **_edits(session, sig_id, upload.id)})
        for note in upload.notes:
            files += (
                {"name": upload.name, "text": entry.text or note.get("after", "")}
                for entry in entries_of(note.get("said", ""), note.get("by", ""))
                if entry.author and (is_sender or identifiers.is_named(entry.author))
            )
    comments = [
        {"text": f"{entry.text}\n{comment.proposal}".strip()}
        for comment in _comments(session, sig_id)
        for entry in entries_of(comment.text)
        if comment.person_id != person_id and identifiers.is_named(entry.author)
    ]
    return {
        retention_policy(_IMPORTS).what: files,
        retention_policy(_COMMENTS).what: comments,
    }


def erase(session: Session, sig_id: int, identifiers: PersonIdentifiers) -> None:
    """Delete what bears a person's name, except the changes that have been applied."""
    for upload in _imports(session, sig_id):
        where = _IMPORTS.c.id == upload.id
        notes = [*_remaining_notes(upload.notes, identifiers)]
        is_applied = upload.state is ImportState.TAKEN
        if _has_only_their_changes(upload.name, identifiers) and not is_applied:
            update_keeping_timestamp(session, _IMPORTS, where, **ERASED_IMPORT)
        elif notes != upload.notes:
            update_keeping_timestamp(session, _IMPORTS, where, notes=notes)
    for comment in _comments(session, sig_id):
        where = _COMMENTS.c.id == comment.id
        text = without_author(comment.text, "", identifiers.is_named)
        if text is None:
            session.connection().execute(sa.delete(_COMMENTS).where(where))
        elif text != comment.text:
            update_keeping_timestamp(session, _COMMENTS, where, text=text)


def _edits(session: Session, sig_id: int, import_id: int) -> dict[str, str]:
    """Return the lines that a file adds and removes; all, if it has no edition."""
    text = edition_rows.get_import(session, sig_id, import_id).text
    old = []
    snapshot = metadata_of(text).get("snapshot")
    if snapshot and (
        edition := edition_rows.of_snapshot(session, sig_id, snapshot=snapshot)
    ):
        old = as_redacted(session, sig_id, edition).markdown.splitlines(keepends=True)
    segments = diff_tokens(old, text.splitlines(keepends=True))
    return {
        key: "".join(each.text for each in segments if each.change is kind).strip()
        for key, kind in (("text", DiffKind.ADDED), ("replaces", DiffKind.REMOVED))
    }


def _has_only_their_changes(name: str, identifiers: PersonIdentifiers) -> bool:
    return identifiers.is_named(name.partition(TRACKED_BY)[2])


def _remaining_notes(
    notes: Sequence[Json], identifiers: PersonIdentifiers
) -> Iterator[Json]:
    for note in notes:
        thread = note.get("said", "")
        rest = without_author(thread, note.get("by", ""), identifiers.is_named)
        if rest == thread:
            yield note
        elif rest is not None:
            yield note | {"said": rest}


def _imports(session: Session, sig_id: int) -> Sequence[sa.Row[Any]]:
    columns = _IMPORTS.c["id", "person_id", "name", "state", "notes"]
    query = sa.select(*columns).where(_IMPORTS.c.sig_id == sig_id)
    return session.connection().execute(query).all()


def _comments(session: Session, sig_id: int) -> Sequence[sa.Row[Any]]:
    columns = _COMMENTS.c["id", "person_id", "text", "proposal"]
    query = sa.select(*columns).where(_COMMENTS.c.sig_id == sig_id)
    return session.connection().execute(query).all()
