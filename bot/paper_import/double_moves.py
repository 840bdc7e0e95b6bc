"""Prints a paragraph once if the file and a later change put it in two sections.

Each section is merged on its own, so both would keep it. The file's place wins.
"""

from collections.abc import Collection, Iterable, Sequence
from dataclasses import replace

from bot.domain.common.merging import MIN_UNIQUE_LENGTH
from bot.domain.whitepaper import Section
from bot.domain.whitepaper.reimport import BodyEdit, MergeOutcome
from bot.paper_import.footnotes import without_orphaned_notes
from bot.paper_import.outline import Outline, joined, markdown_blocks
from bot.paper_import.sections import SectionText


def without_doubles(
    edits: Iterable[BodyEdit],
    texts: Sequence[SectionText],
    sections: Iterable[Section],
    draft: Outline,
) -> tuple[BodyEdit, ...]:
    """Return the edits, and delete what they add from where the editor never saw it."""
    by_key = {edit.key: edit for edit in edits}
    added = set[str]()
    for edit in by_key.values():
        added |= _paragraphs(edit.result) - _paragraphs(edit.current)
    in_draft = {
        part.region.key: part.region.body for part in draft.parts if part.region
    }
    in_file = {text.region.key: text.edited for text in texts}
    for section in sections:
        if section.locked or not section.is_protected:
            continue
        doubles = added & _paragraphs(section.body or "")
        doubles -= _paragraphs(in_draft.get(section.key, ""))
        doubles -= _paragraphs(in_file.get(section.key, ""))
        if any(len(letters) >= MIN_UNIQUE_LENGTH for letters in doubles):
            edit = by_key.get(section.key) or _unchanged(section)
            by_key[section.key] = replace(
                edit,
                result=_without(edit.result, doubles),
                edited=_without(edit.edited, doubles),
            )
    return tuple(by_key.values())


def _paragraphs(text: str) -> set[str]:
    """Return the letters of each block; footnotes follow their marks instead."""
    blocks = markdown_blocks(text)
    return {b.letters for b in blocks if not b.text.startswith(("[^", "!["))} - {""}


def _without(text: str, doubles: Collection[str]) -> str:
    blocks = [block for block in markdown_blocks(text) if block.letters not in doubles]
    return without_orphaned_notes(joined(blocks), before=text)


def _unchanged(section: Section) -> BodyEdit:
    body = section.body or ""
    return BodyEdit(
        key=section.key,
        title=section.title,
        fate=MergeOutcome.MERGED,
        base=body,
        current=body,
        edited=body,
        result=body,
        revision=section.revision,
    )
