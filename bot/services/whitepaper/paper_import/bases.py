"""Finds the base of an edited file: an edition, an exported draft or sections."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import date
from typing import NamedTuple

from sqlmodel import Session

from bot.domain.common.personal_data.name_fingerprints import NameFingerprints
from bot.domain.common.personal_data.privacy import REDACTED
from bot.domain.whitepaper import Edition, Section, SectionMode, Snapshot
from bot.domain.whitepaper.editions import editions_before
from bot.domain.whitepaper.markup.bookkeeping import UNMARKED
from bot.domain.whitepaper.markup.markers import (
    EditedDraft,
    import_error,
    metadata_of,
    short_sha,
    split_regions,
    with_section_markers,
)
from bot.domain.whitepaper.models import opening_key
from storage.common import audit
from storage.common.database import Database
from storage.group import fingerprints
from storage.group import themes as theme_rows
from storage.whitepaper import editions as edition_rows
from storage.whitepaper import papers as paper_rows
from storage.whitepaper import redacted_editions
from storage.whitepaper import sections as section_rows

# Each one is a whole paper that has to be compared with the upload.
_MAX_RECENT_DRAFTS = 30
_MADE = ("drafted", "published")
_ERASED = ("erased", "redacted a name")
_UNKNOWN_BASE = (
    "It's a draft from another group, or from an edition that I don't have. Get the "
    "latest one with /whitepaper export md and copy your changes into it."
)


class RedactedBase(NamedTuple):
    """A draft from before an erasure, and the fingerprints to check its file with.

    ``imported`` are its imported files in which editors had added an erased name.
    """

    markdown: str
    fingerprints: NameFingerprints
    imported: tuple[str, ...] = ()


def find_base(
    session: Session, sig_id: int, incoming: EditedDraft
) -> tuple[Edition, bool]:
    """Return a file's base, and whether its generated parts are exact.

    Raises:
        ImportRejectedError: The base is unknown.
    """
    version = incoming.version
    snapshot = incoming.snapshot
    if snapshot and (base := _stored_base(session, sig_id, snapshot, version)):
        edition, is_exact = base
        # Only marked text could be imported, and the rest would be lost.
        if not is_exact and UNMARKED in metadata_of(incoming.texts[0].text):
            raise import_error(_UNKNOWN_BASE)
        return _with_pasted_sections(session, sig_id, edition, incoming), is_exact
    # Without its snapshot id, the edits in a whole draft cannot be determined.
    is_whole = snapshot or any(part.text.strip() for part in incoming.texts)
    if not is_whole and (exported := _exported_sections(session, sig_id, incoming)):
        return _edition("\n".join(map(with_section_markers, exported))), True
    raise import_error(_UNKNOWN_BASE)


def _with_pasted_sections(
    session: Session, sig_id: int, edition: Edition, incoming: EditedDraft
) -> Edition:
    """Give a section that was pasted from another draft the text that it had there."""
    markdown = edition.markdown
    marked = {body.key: body for body in incoming.bodies}
    for region in split_regions(markdown):
        if isinstance(region, str) or region.key not in marked:
            continue
        body = marked[region.key]
        if body.sha == region.sha:
            continue
        alone = replace(incoming, bodies=(body,))
        for section in _exported_sections(session, sig_id, alone) or ():
            if section.has_words:
                markdown = markdown.replace(
                    region.with_markers, with_section_markers(section)
                )
    return replace(edition, markdown=markdown)


def exported_drafts(db: Database, sig_id: int, snapshots: Sequence[str]) -> list[str]:
    """Return the drafts that a Word file has bookmarks of.

    Raises:
        ImportRejectedError: The group has no draft with one of these snapshot ids.
    """
    with db.read() as session:
        bases = [
            _stored_base(session, sig_id, snapshot, version)
            for snapshot in snapshots
            for version in edition_rows.versions_of(session, sig_id, snapshot) or [""]
        ]
    if drafts := [base[0].markdown for base in bases if base]:
        return drafts
    raise import_error(_UNKNOWN_BASE)


def named_draft(db: Database, sig_id: int, file: str) -> str | None:
    """Return the draft that a file's front matter names, if it is stored."""
    snapshot = metadata_of(file)["snapshot"]
    version = metadata_of(file).get("version", "")
    with db.read() as session:
        stored = _stored_base(session, sig_id, snapshot, version) if snapshot else None
    return stored[0].markdown if stored else None


def redacted_base(db: Database, sig_id: int, file: str) -> RedactedBase | None:
    """Return the base of a Markdown draft, if someone may have been erased since."""
    snapshot = metadata_of(file).get("snapshot")
    version = metadata_of(file).get("version", "")
    with db.read() as session:
        stored = _stored_base(session, sig_id, snapshot, version) if snapshot else None
        if stored is None:
            return None
        base = stored[0]
        edition = {"object_kind": "edition", "object_id": base.id}
        made = audit.last_event_id(session, sig_id, _MADE, **edition)
        erased = audit.last_event_id(session, sig_id, _ERASED)
        # The log does not date an imported edition, an export or a pasted section.
        if not _checksums(file) <= _checksums(base.markdown):
            made = 0
        if made < erased or (not made and REDACTED in base.markdown):
            known = fingerprints.for_draft(session, sig_id, made)
            imported = _files_with_own_gaps(session, sig_id, base.markdown)
            return RedactedBase(base.markdown, known, imported)
    return None


def _files_with_own_gaps(session: Session, sig_id: int, draft: str) -> tuple[str, ...]:
    snapshot = metadata_of(draft).get("snapshot", "")
    files = edition_rows.applied_imports(session, sig_id, snapshot=snapshot)
    lines = set(draft.split("\n"))
    return tuple(
        file.text
        for file in files
        if REDACTED in "".join(set(file.text.split("\n")) - lines)
    )


def erased_fingerprints(db: Database, sig_id: int) -> NameFingerprints:
    """Return the fingerprints of erased names, for a file whose base is not stored."""
    with db.read() as session:
        return fingerprints.for_draft(session, sig_id)


def _checksums(markdown: str) -> set[str]:
    return {part.sha for part in split_regions(markdown) if not isinstance(part, str)}


def sections_with_openings(session: Session, sig_id: int) -> dict[str, Section]:
    """Return all sections by key, including theme introductions without a row."""
    by_hand = SectionMode.HANDWRITTEN
    openings = (
        Section(key=opening_key(theme), title=theme.label, position=0, mode=by_hand)
        for theme in theme_rows.themes(session, sig_id)
    )
    paper = paper_rows.paper(session, sig_id, with_removed=True)
    return {
        section.key: section
        for section in (*openings, *(paper.sections if paper else ()))
    }


def recent_drafts(db: Database, sig_id: int) -> list[str]:
    """Return the recent drafts that may have been exported, oldest first."""
    with db.read() as session:
        stored = [
            edition.markdown for edition in edition_rows.all_editions(session, sig_id)
        ]
        return (
            stored[-_MAX_RECENT_DRAFTS:]
            + edition_rows.bases(session, sig_id)[-_MAX_RECENT_DRAFTS:]
        )


def save_base(
    db: Database,
    sig_id: int,
    markdown: str,
    *,
    draft: EditedDraft,
    is_exact: bool = True,
) -> None:
    """Store a file's base that is not one of the group's editions.

    Raises:
        NotSavedError: The database is not accepting writes.
    """
    with db.begin() as session:
        if _stored_base(session, sig_id, draft.snapshot, draft.version) is None:
            edition_rows.add_base(session, sig_id, markdown, draft, is_exact=is_exact)


def rebuild_data(
    db: Database, sig_id: int, incoming: EditedDraft
) -> tuple[Snapshot, dict[str, str]] | None:
    """Return the data for rebuilding a file's base, if none is stored.

    This is today's snapshot with the section texts as of the export, and those texts by
    key. None means the base is known or belongs to another group.
    """
    version = incoming.version
    snapshot = incoming.snapshot
    with db.read() as session:
        if not snapshot or _stored_base(session, sig_id, snapshot, version):
            return None
        if (exported := _exported_sections(session, sig_id, incoming)) is None:
            return None
        today = paper_rows.snapshot(session, sig_id)
    by_key = {section.key: section for section in exported}
    old_sections = tuple(
        by_key.get(section.key, section) for section in today.paper.sections
    )
    paper = replace(today.paper, sections=old_sections)
    rebuilt = replace(
        today, paper=paper, editions=editions_before(today.editions, version)
    )
    return rebuilt, {key: section.body or "" for key, section in by_key.items()}


def _stored_base(
    session: Session, sig_id: int, snapshot: str, version: str = ""
) -> tuple[Edition, bool] | None:
    edition = edition_rows.of_snapshot(
        session, sig_id, version=version, snapshot=snapshot
    )
    if edition:
        return redacted_editions.as_redacted(session, sig_id, edition), True
    stored = edition_rows.base(session, sig_id, version=version, snapshot=snapshot)
    return (_edition(stored[0], version), stored[1]) if stored else None


def _edition(markdown: str, version: str = "") -> Edition:
    return Edition(
        version=version, as_of=date.min, sha256="", fingerprint="", markdown=markdown
    )


def _exported_sections(
    session: Session, sig_id: int, incoming: EditedDraft
) -> list[Section] | None:
    """Return the file's sections with their text at export time, if they are ours."""
    by_key = sections_with_openings(session, sig_id)
    result = []
    for body in incoming.bodies:
        if (part := by_key.get(body.key)) is None:
            return None
        texts = {
            revision.number: revision.body
            for revision in section_rows.revisions(session, part.id)
        }
        # A section has no revision until it is first written.
        is_early = body.revision <= min(texts, default=body.revision)
        text = texts.get(body.revision, "" if is_early else None)
        if text is None or short_sha(text) != body.sha:
            return None
        result.append(replace(part, revision=body.revision, body=text))
    return result
