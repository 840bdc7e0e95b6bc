"""Tells a group's own drafts from the other files that people share in its channel."""

import re

from bot import sandbox
from bot.documents.archive import is_office_file
from bot.domain.common.errors import ImportRejectedError
from bot.domain.whitepaper.markup.markers import (
    decode_draft,
    looks_like_a_draft,
    metadata_of,
    parse_draft,
)
from bot.paper_import import recognition
from bot.paper_import.word.bookmarks import snapshots_of
from bot.services.whitepaper.paper_import import bases as import_bases
from storage.common.database import Database
lazy from bot.paper_import import manuscript

_BEGIN_MARKER = re.compile(r"<!-- sig:begin .*-->")
_SUFFIXES = (".docx", ".md", ".markdown")


def has_draft_suffix(name: str) -> bool:
    """Whether a file's name shows a format in which drafts come back."""
    return name.lower().endswith(_SUFFIXES)


def is_draft(db: Database, sig_id: int, data: bytes) -> bool:
    """Whether a file derives from a draft of this group's paper; nothing is stored.

    Raises:
        LimitExceededError: Parsing takes too much time or memory.
    """
    try:
        if snapshots := snapshots_of(data):
            return bool(import_bases.exported_drafts(db, sig_id, snapshots))
        if not is_office_file(data) and looks_like_a_draft(decode_draft(data).encode()):
            return _has_base(db, sig_id, data)
        return _resembles_recent_draft(db, sig_id, data)
    except ImportRejectedError:  # it is unreadable, or another group's
        return False


def find_exported(db: Database, sig_id: int, text: str) -> str | None:
    """Return the stored draft that a Markdown file with markers was made from."""
    if "snapshot" in metadata_of(text):
        return import_bases.named_draft(db, sig_id, text)
    # Pandoc drops the front matter, but keeps the markers.
    markers = _BEGIN_MARKER.findall(text)
    drafts = [
        draft
        for draft in import_bases.recent_drafts(db, sig_id)
        if all(marker in draft for marker in markers)
    ]
    return sandbox.run(recognition.find_source_draft, text, drafts)


def _has_base(db: Database, sig_id: int, data: bytes) -> bool:
    """Whether the base of a Markdown draft is stored, or can be rebuilt."""
    try:
        incoming = sandbox.run(parse_draft, data)
    except ImportRejectedError:  # its sender should learn what is wrong with it
        snapshot = metadata_of(decode_draft(data)).get("snapshot")
        return bool(snapshot and import_bases.exported_drafts(db, sig_id, [snapshot]))
    if not incoming.snapshot and find_exported(db, sig_id, decode_draft(data)):
        return True
    if rebuilt := import_bases.rebuild_data(db, sig_id, incoming):
        _, bodies = rebuilt
        return any(bodies.values())  # empty sections are the same in every group
    with db.read() as session:
        return bool(import_bases.find_base(session, sig_id, incoming))


def _resembles_recent_draft(db: Database, sig_id: int, data: bytes) -> bool:
    drafts = import_bases.recent_drafts(db, sig_id)
    if not drafts:
        return False
    if is_office_file(data):
        source = sandbox.run(manuscript.from_word, data)
    else:
        source = sandbox.run(manuscript.from_markdown, decode_draft(data), {})
    return bool(sandbox.run(recognition.find_source_draft, source.markdown, drafts))
