"""Parses a file for import: an edited draft, or a paper written outside Convenor."""

from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import partial
from pathlib import PurePath

from bot import sandbox
from bot.documents import open_file, read_document
from bot.documents.archive import is_office_file
from bot.documents.reader import require_text_name
from bot.domain.common.errors import NotSavedError
from bot.domain.common.personal_data.privacy import REDACTED
from bot.domain.practices.images import Picture
from bot.domain.whitepaper.markup.markers import (
    Region,
    decode_draft,
    looks_like_a_draft,
    parse_draft,
    split_regions,
    with_bodies,
)
from bot.domain.whitepaper.paper_import.conflicts import as_note
from bot.domain.whitepaper.paper_import.reimport import GeneratedEdit, Loss, LossKind
from bot.domain.whitepaper.paper_import.tracking import KnownNames
from bot.domain.whitepaper.paper_import.word_authors import TRACKED_BY
from bot.paper_import import erased_authors, recognition
from bot.paper_import.erased_names import ErasedNames, find_erased
from bot.paper_import.word.bookmarks import snapshots_of
from bot.services.practices import images as image_service
from bot.services.whitepaper import editions as edition_service
from bot.services.whitepaper.paper_import import bases as import_bases
from bot.uploads.drafts import find_exported
from storage.common.database import Database
from templates.whitepaper.documents import drafts as paper_drafts
from templates.whitepaper.documents.customising.template_sources import (
    NO_CUSTOM_TEMPLATES,
    CustomTemplates,
)
from templates.whitepaper.documents.pages import read_front_matter
lazy from bot.paper_import import manuscript
lazy from bot.paper_import.word import drafts as word_drafts
lazy from bot.paper_import.word import tracking


@dataclass(frozen=True, slots=True, kw_only=True)
class FileVersion:
    """One way to import a file; it includes the tracked changes by ``authors``."""

    name: str
    data: bytes
    notes: Sequence[GeneratedEdit] = ()
    authors: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class PaperUpload:
    """A file without its tracked changes, and with the editors' ones if it has any.

    Each of the ``suggested`` versions has only the tracked changes of someone else.
    """

    plain: FileVersion
    tracked: FileVersion | None = None
    suggested: tuple[FileVersion, ...] = ()


def everyone() -> KnownNames:
    """Count all tracked changes as the sender's own."""
    return KnownNames(takes_all=True)


def read_upload(
    db: Database,
    sig_id: int,
    data: bytes,
    custom: CustomTemplates = NO_CUSTOM_TEMPLATES,
    *,
    name: str = "",
    sidecar_files: Mapping[str, bytes] | None = None,
    names: Callable[[], KnownNames] = KnownNames,
) -> PaperUpload:
    """Convert a file to the form that the import expects, and store its images.

    ``sidecar_files`` holds the image files that a Markdown text references, by path.
    ``names`` is called only for a Word draft.

    Raises:
        ImportRejectedError: It is another group's draft, or cannot be read.
        InvalidInputError: It is text that is only named like a document.
        LimitExceededError: Parsing takes too much time or memory.
    """
    is_word = is_office_file(data)
    if is_word:
        data = open_file(name, data)
    if is_word and (snapshots := snapshots_of(data)):
        exported = _ancestor(db, sig_id, data, snapshots)
        return _read_word_draft(db, sig_id, data, exported, name=name, names=names())
    if not is_word and looks_like_a_draft(text := decode_draft(data).encode()):
        rebuild_base(db, sig_id, text, custom)
        marked = text.decode()
        if source_draft := find_exported(db, sig_id, marked):
            marked = sandbox.run(recognition.as_exported, data, source_draft)
        return _read_markdown_draft(db, sig_id, marked, name=name)
    if is_word:
        source = sandbox.run(manuscript.from_word, data)
    else:
        require_text_name(name)
        source = sandbox.run(
            manuscript.from_markdown, decode_draft(data), sidecar_files or {}
        )
    draft = sandbox.run(
        recognition.find_source_draft,
        source.markdown,
        import_bases.recent_drafts(db, sig_id),
    )
    if draft and is_word:
        return _read_word_draft(db, sig_id, data, draft, name=name, names=names())
    if draft:
        marked = sandbox.run(recognition.with_front_matter, decode_draft(data), draft)
        return _read_markdown_draft(db, sig_id, marked, name=name)
    parsed, losses = sandbox.run(manuscript.split_chapters, source, PurePath(name).stem)
    image_service.save_all(db, sig_id, source.pictures)
    notes = [*source.notes, *map(as_note, losses)]
    return PaperUpload(plain=FileVersion(name=name, data=parsed.to_json(), notes=notes))


def _ancestor(db: Database, sig_id: int, data: bytes, snapshots: Sequence[str]) -> str:
    """Return the draft that a Word file was made from, storing it if it is a mix."""
    drafts = import_bases.exported_drafts(db, sig_id, snapshots)
    if len(drafts) == 1:
        return drafts[0]
    text = read_document("", data).text
    ancestor = sandbox.run(recognition.common_ancestor, text, drafts)
    import_bases.save_base(db, sig_id, ancestor, draft=parse_draft(ancestor.encode()))
    return ancestor


def _read_markdown_draft(
    db: Database, sig_id: int, text: str, *, name: str
) -> PaperUpload:
    upload = PaperUpload(plain=FileVersion(name=name, data=text.encode()))
    if base := import_bases.redacted_base(db, sig_id, text):
        erased = sandbox.run(find_erased, base.markdown, text, base.fingerprints)
        return _without_added_names(_without_erased(upload, erased, KnownNames()), base)
    return upload


def _read_word_draft(
    db: Database, sig_id: int, data: bytes, draft: str, *, name: str, names: KnownNames
) -> PaperUpload:
    looks = edition_service.picture_looks(db, sig_id, draft)
    stored = image_service.checksums(db, sig_id) if looks else ()
    compare = partial(_compare_word, data, name=name, looks=looks, stored=stored)
    if base := import_bases.redacted_base(db, sig_id, draft):
        # Paragraphs are located by their letters, so a gap on its own needs some.
        first, _ = compare(base.markdown.replace(REDACTED, "gap"), everyone())
        text = first.plain.data.decode()
        names = replace(names, fingerprints=base.fingerprints)
        erased = sandbox.run(find_erased, base.markdown, text, base.fingerprints)
        erased = replace(erased, authors=erased_authors.find(first.plain.notes, names))
        names = replace(names, erased=erased.identifiers)
        # Compare again, so that the names alone do not count as edits.
        upload, pictures = compare(erased.exported_draft, names)
        upload = _without_added_names(_without_erased(upload, erased, names), base)
        pictures = [replace(new, alt=erased.redact(new.alt)) for new in pictures]
    else:
        upload, pictures = compare(draft, names)
    image_service.save_all(db, sig_id, pictures)
    return upload


def _without_added_names(
    upload: PaperUpload, base: import_bases.RedactedBase
) -> PaperUpload:
    """Remove the erased names that came with an earlier version of the file."""
    for earlier in base.imported:
        for version in (upload.tracked or upload.plain, *upload.suggested):
            text = version.data.decode()
            erased = sandbox.run(find_erased, earlier, text, base.fingerprints)
            upload = _without_erased(upload, erased, KnownNames())
    return upload


def _without_erased(
    upload: PaperUpload, erased: ErasedNames, names: KnownNames
) -> PaperUpload:
    """Remove erased people from a file's text, name, comments and tracked changes."""
    suggested = [each for each in upload.suggested if not names.is_erased(each.authors)]
    has_their_changes = len(suggested) < len(upload.suggested)
    redact = erased.redact

    def redacted(old: FileVersion) -> FileVersion:
        data = sandbox.run(ErasedNames.redact, erased, old.data.decode()).encode()
        notes = [*erased_authors.remaining_notes(old.notes, names, redact)]
        name = redact(old.name)
        is_changed = (name, data, notes) != (old.name, old.data, [*old.notes])
        if is_changed or has_their_changes:
            notes.append(as_note(Loss(LossKind.ERASED)))
        return FileVersion(
            name=name, data=data, notes=notes, authors=redact(old.authors)
        )

    return PaperUpload(
        plain=redacted(upload.plain),
        tracked=redacted(upload.tracked) if upload.tracked else None,
        suggested=tuple(map(redacted, suggested)),
    )


def _compare_word(
    data: bytes,
    draft: str,
    names: KnownNames,
    *,
    name: str,
    looks: Mapping[str, bytes],
    stored: Sequence[str],
) -> tuple[PaperUpload, Sequence[Picture]]:
    """Return the versions of a Word file, and its new pictures."""
    # Two sandbox calls, so that each step of a very long paper has its own time limit.
    base = sandbox.run(word_drafts.parse_original, draft)
    versions = sandbox.run(
        tracking.read_versions, data, draft, base, (), names, looks=looks, stored=stored
    )
    untracked = versions.untracked
    losses = [*map(as_note, untracked.losses)]
    changes = set(untracked.tracked)
    without_tracked = [note for note in untracked.notes if note not in changes]
    comments = [note for note in without_tracked if note.by]
    # Tracked changes that get a preview of their own need not be listed as well.
    has_previews = any(not names.is_erased(other.by) for other in versions.suggested)
    notes = without_tracked if has_previews else untracked.notes
    tracked = None
    if own := versions.own:
        tracked = FileVersion(
            name=name,
            data=own.markdown.encode(),
            notes=[*comments, *losses],
            authors=own.by,
        )
    upload = PaperUpload(
        plain=FileVersion(
            name=name, data=untracked.markdown.encode(), notes=[*notes, *losses]
        ),
        tracked=tracked,
        suggested=tuple(
            FileVersion(
                name=f"{name}{TRACKED_BY}{other.by}",
                data=other.markdown.encode(),
                authors=other.by,
            )
            for other in versions.suggested
        ),
    )
    return upload, untracked.pictures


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
    if rebuild_data is None:
        return
    text = decode_draft(data)
    facts, _ = read_front_matter(text)
    if facts.as_of is None:
        return
    snapshot, bodies = rebuild_data
    edition = paper_drafts.build_draft(
        snapshot, as_of=facts.as_of, custom=custom
    ).edition
    base = edition.markdown
    is_exact = edition.fingerprint.startswith(incoming.snapshot)
    keys = [part.key for part in split_regions(base) if isinstance(part, Region)]
    current, _ = read_front_matter(base)
    is_same_design = (facts.layout, facts.accent) == (current.layout, current.accent)
    if not is_exact and (keys != [*bodies] or not is_same_design):
        # It had a different outline or templates.
        fingerprints = import_bases.erased_fingerprints(db, sig_id)
        erased = sandbox.run(find_erased, base, text, fingerprints)
        base = with_bodies(erased.redact(text), bodies)
    import_bases.save_base(db, sig_id, base, draft=incoming, is_exact=is_exact)
