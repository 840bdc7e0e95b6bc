"""The former steps of reading a returned draft, on top of ``bot.paper_import``."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace

from sqlmodel import Session

from bot.domain.common.comparing.diff import DiffRange
from bot.domain.common.comparing.merging import merge
from bot.domain.common.rich_text import from_markdown, to_markdown
from bot.domain.whitepaper import Edition, Paper, Picture, Section, Snapshot
from bot.domain.whitepaper.markup.markers import (
    EditedDraft,
    Region,
    split_regions,
    with_bodies,
)
from bot.domain.whitepaper.paper_import.record_fields import PURPOSE, FieldKey
from bot.domain.whitepaper.paper_import.reimport import (
    UNPLACED_MARK,
    BodyEdit,
    GeneratedEdit,
    PaperImportPlan,
)
from bot.domain.whitepaper.paper_import.tracking import KnownNames
from bot.paper_import import check
from bot.paper_import import sections as section_texts
from bot.paper_import.matching import match_parts
from bot.paper_import.outline import (
    COVER,
    Block,
    Outline,
    is_prompt,
    markdown_blocks,
    split_at_anchors,
)
from bot.paper_import.planning import plan_draft
from bot.paper_import.records.lines import Line, document_from, lines_of
from bot.paper_import.word import tracking
from bot.paper_import.word.blocks import WordBlock, WordText
from bot.paper_import.word.drafts import (
    OriginalEdition,
    WordReimport,
    parse_original,
    read_edits,
)
from bot.paper_import.word.parts import WordDraft, block_edits, with_bracketed_notes
from bot.paper_import.word.reader import ImageCollector, WordFile, read_word
from bot.paper_import.word.rewriting import BlockEdits, apply_edits, label_footnotes
from bot.services.whitepaper.paper_import.bases import (
    exported_drafts,
    sections_with_openings,
)
from bot.uploads.whitepaper import everyone, read_upload
from storage.common.database import Database
from templates.whitepaper.documents.customising.template_sources import (
    NO_CUSTOM_TEMPLATES,
    CustomTemplates,
)
from templates.whitepaper.documents.plain_text import plain_lines


def plan_import(
    incoming: EditedDraft,
    edition: Edition,
    sections: Sequence[Section],
    *,
    is_exact: bool = True,
    purposes: Collection[str] = (),
) -> PaperImportPlan:
    """Plan a file's edits to these sections, and list those to automatic text."""
    paper = Paper(title="", sections=tuple(sections))
    snapshot = Snapshot(group_name="", objectives="", paper=paper)
    draft = plan_draft(
        incoming, edition, snapshot, is_exact=is_exact, purposes=purposes
    )
    plan = draft.plan
    base = draft.versions.base
    edits = check.differences(draft.versions, plan, current=base, following=base)
    texts = [text for edit in plan.bodies for text in (edit.base, edit.edited)]
    texts += [text for note in plan.generated for text in (note.before, note.after)]
    planned = {"", *(line for text in texts for line in plain_lines(text))}
    others = (
        edit
        for edit in edits
        if not planned.issuperset(f"{edit.before}\n{edit.after}".split("\n"))
    )
    return replace(plan, generated=(*plan.generated, *others))


def writable_sections(session: Session, sig_id: int) -> list[Section]:
    """Return the sections that an edited draft may contain text for."""
    return [
        replace(section, is_removed=False)
        for section in sections_with_openings(session, sig_id).values()
        if not section.is_removed or section.body is None
    ]


@dataclass(frozen=True, slots=True, kw_only=True)
class DraftBlock:
    """A paragraph, list or table as Markdown; only a heading has a ``level``."""

    text: str
    level: int = 0
    anchor: str = ""
    is_written: bool = False

    @property
    def letters(self) -> str:
        """The text without markup, spaces and punctuation."""
        return "".join(block.letters for block in markdown_blocks(self.text))


def _blocks(blocks: Sequence[DraftBlock]) -> list[Block]:
    return [
        Block(
            text=block.text,
            letters=block.letters,
            level=block.level,
            anchor=block.anchor,
            region="written" if block.is_written else "",
            position=at,
        )
        for at, block in enumerate(blocks)
    ]


def edited_passages(
    old: Sequence[DraftBlock], new: Sequence[DraftBlock], purposes: Collection[str] = ()
) -> list[tuple[str, DiffRange]]:
    """Return the anchor and the blocks of each passage that differs."""
    base = split_at_anchors(_blocks(old))
    return _passages(base, match_parts(base, _blocks(new)), purposes)


def _passages(
    base: Outline, file: Outline, purposes: Collection[str]
) -> list[tuple[str, DiffRange]]:
    purpose = section_texts.purpose_blocks(base.parts, purposes)
    passages = list[tuple[str, Sequence[Block], Sequence[Block]]]()
    for part in file.parts:
        if original := base.by_anchor.get(part.anchor):
            if part.is_record:
                passages.append((part.anchor, original.all_blocks, part.all_blocks))
            elif edited := section_texts.divide(
                original.blocks, part.blocks, purpose
            ).purpose:
                passages.append((PURPOSE, purpose, edited))
    return [
        (anchor, DiffRange(*_range(before), *_range(after)))
        for anchor, before, after in passages
        if [block.text for block in before] != [block.text for block in after]
    ]


def _range(blocks: Sequence[Block]) -> tuple[int, int]:
    return blocks[0].position, blocks[-1].position + 1


def merge_lines(
    printed: Sequence[Line], stored: Sequence[Line], edited: Sequence[Line]
) -> list[Line] | None:
    """Apply the edits of a printed text to the stored one; None if they conflict."""
    texts = (to_markdown(document_from(lines)) for lines in (printed, stored, edited))
    merged = merge(*texts)
    return None if merged is None else lines_of(from_markdown(merged))


def reimport_of(
    file: WordFile,
    markdown: str,
    base: WordText,
    images: ImageCollector,
    purposes: Collection[str] = (),
) -> WordReimport:
    """Apply a file's untracked edits, and list its tracked changes as suggestions."""
    read = read_edits(file, WordDraft(markdown, base), base, images)
    text, notes = draft_with_edits(markdown, base, file.rejected.blocks, purposes)
    return replace(read, markdown=text, notes=(*notes, *read.notes))


def draft_with_edits(
    markdown: str,
    base: WordText,
    blocks: Sequence[WordBlock],
    purposes: Collection[str] = (),
) -> tuple[str, tuple[GeneratedEdit, ...]]:
    """Return the draft with its sections as in ``blocks``, and all other edits."""
    draft = WordDraft(markdown, base)
    old = base.blocks
    notes = []
    rest = list[WordBlock]()
    seen = 0
    for anchor, span in _passages(draft.outline, draft.match(blocks), purposes):
        before = old[span.start : span.end]
        after = blocks[span.new_start : span.new_end]
        if [block.key for block in before] != [block.key for block in after]:
            note = _note(draft, span.start, before, after)
            notes.append(replace(note, anchor=anchor, is_passage=True))
        rest += [*blocks[seen : span.new_start], *before]
        seen = span.new_end
    edits = block_edits(old, [*rest, *blocks[seen:]])
    text = _with_section_edits(markdown, base, edits)
    for at, new in sorted(edits.changed.items()):
        notes.append(_note(draft, at, [old[at]], new))
    unplaced = [with_bracketed_notes(new) for _, new in sorted(edits.added.items())]
    if unplaced and str(split_regions(markdown)[-1]).strip():
        unplaced.insert(0, UNPLACED_MARK)
    return "\n\n".join([text.rstrip(), *unplaced]) + "\n", tuple(notes)


def _note(
    draft: WordDraft, at: int, before: Sequence[WordBlock], after: Sequence[WordBlock]
) -> GeneratedEdit:
    parts = [part for part in draft.outline.parts for _ in part.all_blocks]
    return GeneratedEdit(
        anchor="" if parts[at].anchor == COVER else parts[at].anchor,
        section=parts[at].section_key,
        before=with_bracketed_notes(before),
        after=with_bracketed_notes(after),
    )


def _with_section_edits(markdown: str, base: WordText, edits: BlockEdits) -> str:
    """Apply the edits to hand-written text, and remove them from ``edits``."""
    bodies = {}
    regions = [part for part in split_regions(markdown) if isinstance(part, Region)]
    for region, (start, end) in zip(regions, base.regions, strict=True):
        if start == end and start and is_prompt(prompt := base.blocks[start - 1].text):
            answer = "\n\n".join(edits.pop_range(start - 1, end).texts(0, 1))
            text = label_footnotes(section_texts.without_prompt(answer, prompt))
        else:
            own = edits.pop_range(start, end)
            text = apply_edits(region.body, base.blocks[start:end], own)
        bodies[region.key] = text if text or start < end else region.body
    return with_bodies(markdown, bodies)


def read_section_versions(
    data: bytes,
    markdown: str,
    original: OriginalEdition,
    purposes: Collection[str],
    names: KnownNames,
) -> tracking.WordVersions:
    """Like ``read_versions``, but edits outside the sections are only listed."""
    base, charts = original
    images = ImageCollector(markdown, dict(charts))
    file = read_word(data, images)
    authors = [*dict.fromkeys(author for author, _ in file.tracked)]
    editors = names.editors_among(authors)
    others = [author for author in authors if author not in editors]

    def version(group: Sequence[str]) -> tracking.TrackedDraft:
        blocks: Sequence[WordBlock]
        blocks = read_word(data, images, authors=group).accepted.blocks
        if group != editors:
            blocks = tracking.tracked_blocks(base.blocks, file.rejected.blocks, blocks)
        text, notes = draft_with_edits(markdown, base, blocks, purposes)
        by = tracking.author_names(group)
        return tracking.TrackedDraft(by=by, markdown=text, notes=notes)

    return tracking.WordVersions(
        own=version(editors) if editors else None,
        suggested=tuple(map(version, tracking.author_groups(others, names))),
        untracked=reimport_of(file, markdown, base, images, purposes),
    )


def apply_section_edits(
    data: bytes, markdown: str, original: OriginalEdition | None = None
) -> WordReimport:
    """Like ``apply_word_edits``, but edits outside the sections are only listed."""
    original = original or parse_original(markdown)
    return read_section_versions(data, markdown, original, (), everyone()).untracked


def readable_texts(edit: BodyEdit) -> tuple[str, str]:
    """Return a text as it was in the draft and as it is in the file."""
    key = FieldKey.parse(edit.key)
    if key is None:
        return edit.base, edit.edited
    return key.field.readable(edit.base), key.field.readable(edit.edited)


def field_label(edit: BodyEdit) -> str:
    """Name an edited text, and say so if it needs a decision."""
    key = FieldKey.parse(edit.key)
    label = key.field.label if key else edit.title
    return label if edit.fate.is_clean else f"{label} (needs a decision)"


@dataclass(frozen=True, slots=True, kw_only=True)
class Returned:
    """A draft with the edits applied, its suggestions and its new images."""

    markdown: str
    notes: tuple[GeneratedEdit, ...]
    pictures: tuple[Picture, ...]


def apply_word_edits(
    data: bytes, markdown: str, original: OriginalEdition | None = None
) -> WordReimport:
    """Apply a Word file's edits to the edition it was exported from."""
    original = original or parse_original(markdown)
    return tracking.read_versions(data, markdown, original, (), everyone()).untracked


def parse_upload(
    db: Database,
    sig_id: int,
    data: bytes,
    custom: CustomTemplates = NO_CUSTOM_TEMPLATES,
    *,
    name: str = "",
    sidecar_files: Mapping[str, bytes] | None = None,
) -> tuple[bytes, Sequence[GeneratedEdit]]:
    """Like ``read_upload``, but all tracked changes are only listed as suggestions."""
    plain = read_upload(
        db, sig_id, data, custom, name=name, sidecar_files=sidecar_files, names=everyone
    ).plain
    return plain.data, plain.notes


def exported_draft(db: Database, sig_id: int, snapshot: str) -> str:
    """Return the draft that a Word file was exported from."""
    return exported_drafts(db, sig_id, [snapshot])[0]


def past_headings(self: GeneratedEdit, anchors: Iterable[str]) -> GeneratedEdit:
    """Return a location advanced past the headings with these ids."""
    anchor = self.anchor
    section = self.section
    for anchor in anchors:
        if anchor.startswith("sec-"):
            section = anchor.removeprefix("sec-")
    return replace(self, anchor=anchor, section=section)
