"""Parses a file for import: an edited draft, or a paper written outside Convenor."""

from collections.abc import Mapping, Sequence
from contextlib import suppress
from pathlib import PurePath

from bot import sandbox
from bot.domain.common.errors import NotSavedError
from bot.domain.practices.images import Picture
from bot.domain.whitepaper import unmarked
from bot.domain.whitepaper.conflicts import as_note
from bot.domain.whitepaper.markers import (
    Region,
    decode_draft,
    looks_like_a_draft,
    parse_draft,
    split_regions,
    with_bodies,
)
from bot.domain.whitepaper.reimport import GeneratedEdit, Loss
from bot.services.practices import images
from bot.services.whitepaper import import_bases
from storage.common.database import Database
from templates.whitepaper import documents
from templates.whitepaper.documents.pages import read_front_matter
from templates.whitepaper.documents.template_sources import (
    NO_CUSTOM_TEMPLATES,
    CustomTemplates,
)
from templates.whitepaper.documents.word import is_office_file, snapshot_of

# The text to import, and the file's suggestions and losses.
ParsedUpload = tuple[bytes, Sequence[GeneratedEdit]]


def parse_upload(
    db: Database,
    sig_id: int,
    data: bytes,
    custom: CustomTemplates = NO_CUSTOM_TEMPLATES,
    *,
    name: str = "",
    sidecar_files: Mapping[str, bytes] | None = None,
) -> ParsedUpload:
    """Convert a file to the form that the import expects, and store its images.

    ``sidecar_files`` holds the image files that a Markdown text references, by path.

    Raises:
        ImportRejectedError: It is another group's draft, or cannot be read.
        LimitExceededError: Parsing takes too much time or memory.
    """
    from templates.whitepaper.documents import manuscript  # noqa: PLC0415 - not at the start

    is_word = is_office_file(data)
    if is_word and (snapshot := sandbox.run(snapshot_of, data)):
        return _parse_word_draft(
            db, sig_id, data, import_bases.exported_draft(db, sig_id, snapshot)
        )
    if not is_word and looks_like_a_draft(text := decode_draft(data).encode()):
        rebuild_base(db, sig_id, text, custom)
        return text, ()
    if is_word:
        source = sandbox.run(manuscript.from_word, data)
    else:
        source = sandbox.run(
            manuscript.from_markdown, decode_draft(data), sidecar_files or {}
        )
    draft = sandbox.run(
        unmarked.find_source_draft,
        source.markdown,
        import_bases.recent_drafts(db, sig_id),
    )
    if draft and is_word:
        return _parse_word_draft(db, sig_id, data, draft)
    if draft:
        return sandbox.run(
            unmarked.restore_markers, decode_draft(data), draft
        ).encode(), ()
    parsed, losses = sandbox.run(manuscript.split_chapters, source, PurePath(name).stem)
    return parsed.to_json(), _store_images(
        db, sig_id, source.pictures, source.notes, losses
    )


def _parse_word_draft(
    db: Database, sig_id: int, data: bytes, draft: str
) -> ParsedUpload:
    from templates.whitepaper.documents import word_reimport  # noqa: PLC0415 - not at the start

    # Two sandbox calls, so that each step of a very long paper has its own time limit.
    base = sandbox.run(word_reimport.parse_original, draft)
    result = sandbox.run(word_reimport.apply_word_edits, data, draft, base)
    notes = _store_images(db, sig_id, result.pictures, result.notes, result.losses)
    return result.markdown.encode(), notes


def _store_images(
    db: Database,
    sig_id: int,
    pictures: Sequence[Picture],
    notes: Sequence[GeneratedEdit],
    losses: Sequence[Loss],
) -> Sequence[GeneratedEdit]:
    images.save_all(db, sig_id, pictures)
    return [*notes, *map(as_note, losses)]


def save_export_base(db: Database, sig_id: int, markdown: str) -> None:
    """Store an exported draft that is not one of the group's editions.

    A failure to save is harmless: the draft is rebuilt on re-import.
    """
    with suppress(NotSavedError):
        import_bases.save_base(
            db, sig_id, markdown, draft=parse_draft(markdown.encode())
        )


def rebuild_base(
    db: Database,
    sig_id: int,
    data: bytes,
    custom: CustomTemplates = NO_CUSTOM_TEMPLATES,
) -> None:
    """Rebuild the base of an edited draft if it is not stored.

    It uses the section texts as of the export and today's records, so it is exact
    unless the records have changed.

    Raises:
        ImportRejectedError: The file is not a draft, or its markers are broken.
    """
    incoming = sandbox.run(parse_draft, data)
    rebuild_data = import_bases.rebuild_data(db, sig_id, incoming)
    text = decode_draft(data)
    facts, _ = read_front_matter(text)
    if rebuild_data is None or facts.as_of is None:
        return
    snapshot, bodies = rebuild_data
    edition = documents.build_draft(snapshot, as_of=facts.as_of, custom=custom).edition
    base, is_exact = edition.markdown, edition.fingerprint.startswith(incoming.snapshot)
    keys = [part.key for part in split_regions(base) if isinstance(part, Region)]
    if not is_exact and (
        keys != [*bodies] or facts.layout != read_front_matter(base)[0].layout
    ):
        base = with_bodies(text, bodies)  # it had a different outline or templates
    import_bases.save_base(db, sig_id, base, draft=incoming, is_exact=is_exact)
