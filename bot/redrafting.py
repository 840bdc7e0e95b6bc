"""Parses a file for import: an edited draft, or a paper written outside Convenor."""

from collections.abc import Mapping, Sequence
from contextlib import suppress
from pathlib import PurePath

from bot import sandbox
from bot.domain.errors import NotSavedError
from bot.domain.pictures import Picture
from bot.domain.whitepaper import unmarked
from bot.domain.whitepaper.conflicts import as_note
from bot.domain.whitepaper.losses import Loss
from bot.domain.whitepaper.markers import (
    Region,
    decoded,
    looks_like_a_draft,
    read,
    split,
    with_bodies,
)
from bot.domain.whitepaper.roundtrip import GeneratedEdit
from bot.services import pictures
from bot.services.whitepaper import bases
from storage.database import Database
from templates import documents
from templates.documents.own_templates import NONE, Custom
from templates.documents.pages import read_facts
from templates.documents.word import is_packed, snapshot_of

# The text to import, and the file's suggestions and losses.
Received = tuple[bytes, Sequence[GeneratedEdit]]


def received(
    db: Database,
    sig_id: int,
    data: bytes,
    custom: Custom = NONE,
    *,
    name: str = "",
    beside: Mapping[str, bytes] | None = None,
) -> Received:
    """Convert a file to the form that the import expects, and store its images.

    ``beside`` holds the image files that a Markdown text references, by path.

    Raises:
        ImportRejectedError: It is another group's draft, or cannot be read.
        LimitExceededError: Parsing takes too much time or memory.
    """
    from templates.documents import manuscript  # noqa: PLC0415 - not at the start

    is_word = is_packed(data)
    if is_word and (snapshot := sandbox.run(snapshot_of, data)):
        return _returned(db, sig_id, data, bases.went_out(db, sig_id, snapshot))
    if not is_word and looks_like_a_draft(text := decoded(data).encode()):
        recall(db, sig_id, text, custom)
        return text, ()
    if is_word:
        source = sandbox.run(manuscript.from_word, data)
    else:
        source = sandbox.run(manuscript.from_markdown, decoded(data), beside or {})
    draft = sandbox.run(unmarked.recognised, source.markdown, bases.drafts(db, sig_id))
    if draft and is_word:
        return _returned(db, sig_id, data, draft)
    if draft:
        return sandbox.run(unmarked.with_markers, decoded(data), draft).encode(), ()
    parsed, losses = sandbox.run(manuscript.chapters_of, source, PurePath(name).stem)
    return parsed.stored(), _kept(db, sig_id, source.pictures, source.notes, losses)


def _returned(db: Database, sig_id: int, data: bytes, draft: str) -> Received:
    from templates.documents import word_return  # noqa: PLC0415 - not at the start

    # Two sandbox calls, so that each step of a very long paper has its own time limit.
    base = sandbox.run(word_return.went_out, draft)
    result = sandbox.run(word_return.returned, data, draft, base)
    notes = _kept(db, sig_id, result.pictures, result.notes, result.losses)
    return result.markdown.encode(), notes


def _kept(
    db: Database,
    sig_id: int,
    new: Sequence[Picture],
    notes: Sequence[GeneratedEdit],
    losses: Sequence[Loss],
) -> Sequence[GeneratedEdit]:
    pictures.keep_for(db, sig_id, new)
    return [*notes, *map(as_note, losses)]


def remember(db: Database, sig_id: int, markdown: str) -> None:
    """Store an exported draft that is not one of the group's editions.

    A failure to save is harmless: the draft is rebuilt on re-import.
    """
    with suppress(NotSavedError):
        bases.keep(db, sig_id, markdown, of=read(markdown.encode()))


def recall(db: Database, sig_id: int, data: bytes, custom: Custom = NONE) -> None:
    """Rebuild the base of an edited draft if it is not stored.

    It uses the section texts as of the export and today's records, so it is exact
    unless the records have changed.

    Raises:
        ImportRejectedError: The file is not a draft, or its markers are broken.
    """
    incoming = sandbox.run(read, data)
    rebuild_data, text = bases.lacking(db, sig_id, incoming), decoded(data)
    facts, _ = read_facts(text)
    if rebuild_data is None or facts.as_of is None:
        return
    snapshot, bodies = rebuild_data
    edition = documents.draft(snapshot, as_of=facts.as_of, custom=custom).edition
    base, is_exact = edition.markdown, edition.fingerprint.startswith(incoming.snapshot)
    keys = [each.key for each in split(base) if isinstance(each, Region)]
    if not is_exact and (
        keys != [*bodies] or facts.layout != read_facts(base)[0].layout
    ):
        base = with_bodies(text, bodies)  # it had a different outline or templates
    bases.keep(db, sig_id, base, of=incoming, is_exact=is_exact)
