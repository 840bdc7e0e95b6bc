"""The former steps of reading a returned draft, on top of ``bot.paper_import``."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace

from sqlmodel import Session

from bot.domain.common.comparing.diff import DiffRange
from bot.domain.common.comparing.merging import merge
from bot.domain.common.rich_text import from_markdown, to_markdown
from bot.domain.whitepaper import Edition, Paper, Picture, Section, Snapshot
from bot.domain.whitepaper.markup.markers import EditedDraft
from bot.domain.whitepaper.paper_import.record_fields import PURPOSE, FieldKey
from bot.domain.whitepaper.paper_import.reimport import (
    BodyEdit,
    GeneratedEdit,
    PaperImportPlan,
)
from bot.paper_import import check
from bot.paper_import import sections as section_texts
from bot.paper_import.matching import match_parts
from bot.paper_import.outline import Block, markdown_blocks, split_at_anchors
from bot.paper_import.planning import plan_draft
from bot.paper_import.records.lines import Line, document_from, lines_of
from bot.paper_import.word.blocks import WordBlock, WordText
from bot.paper_import.word.drafts import (
    OriginalEdition,
    WordReimport,
    parse_original,
    read_edits,
)
from bot.paper_import.word.parts import WordDraft
from bot.paper_import.word.reader import ImageCollector, WordFile
from bot.paper_import.word.tracking import read_versions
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
    purpose = section_texts.purpose_blocks(base.parts, purposes)
    passages = list[tuple[str, Sequence[Block], Sequence[Block]]]()
    for part in match_parts(base, _blocks(new)).parts:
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
    return read_edits(file, WordDraft(markdown, base), base, images)


def draft_with_edits(
    markdown: str,
    base: WordText,
    blocks: Sequence[WordBlock],
    purposes: Collection[str] = (),
) -> tuple[str, tuple[GeneratedEdit, ...]]:
    """Return the draft as in ``blocks``. It has all edits now, so no notes are left."""
    draft = WordDraft(markdown, base)
    return draft.markdown_of(draft.parts_of(blocks)), ()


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
    return read_versions(data, markdown, original, (), everyone()).untracked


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
