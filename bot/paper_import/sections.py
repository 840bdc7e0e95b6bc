"""Compares the text of chapters and themes, and merges it with the stored sections."""

import re
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, replace
from typing import NamedTuple

from bot.domain.common.comparing.diff import pair_paragraphs
from bot.domain.common.comparing.merging import Merged
from bot.domain.whitepaper import Section
from bot.domain.whitepaper.markup.markers import Region, short_sha
from bot.domain.whitepaper.numbering import restore_omitted
from bot.domain.whitepaper.paper_import.reimport import BodyEdit
from bot.domain.whitepaper.states import MergeOutcome
from bot.paper_import.footnotes import footnotes_where_cited, without_orphaned_notes
from bot.paper_import.moves import SectionVersions, merge_sections
from bot.paper_import.outline import Block, Part, markdown_blocks
from bot.paper_import.overviews import is_overview
from templates.whitepaper.documents.layout import without_placeholders

_ITALIC = re.compile(r"\*[^\s*].*\*", re.DOTALL)
_EMPHASIS = re.compile(r"(?<![\\*])\*(?!\*)")
# Allows for a lead-in before the purpose, but not for a paragraph that only quotes it.
_MAX_LABEL_LETTERS = 60


class DividedText(NamedTuple):
    """A part's blocks in the file: people's text, and the group's purpose."""

    written: list[Block]
    purpose: list[Block]


@dataclass(frozen=True, slots=True, kw_only=True)
class SectionText:
    """A section's text in the draft and in the file; ``section`` is None if removed.

    ``printed`` is what a draft would show today, if the others are as up to date.
    ``merged`` is the result for a section that is merged on its own.
    """

    region: Region
    edited: str
    section: Section | None
    is_new: bool = False
    printed_title: str = ""
    printed: str = ""
    merged: Merged | None = None

    @property
    def is_automatic(self) -> bool:
        """Whether the draft had a default text here, and nobody has replaced it."""
        is_empty = self.section is not None and not self.section.has_words
        return is_empty and self.region.has_default_text

    @property
    def current(self) -> str:
        """The text now. The draft may show more: a default text, or live lines."""
        if self.section is None:
            return self.region.body
        if self.printed:
            return self.printed
        stored = self.section.body or ""
        is_same = self.is_automatic or short_sha(stored) == self.region.sha
        return self.region.body if is_same else stored


def purpose_blocks(parts: Sequence[Part], purposes: Collection[str]) -> list[Block]:
    """Return the blocks that print the longest of the texts the purpose has had."""
    for purpose in sorted(purposes, key=len, reverse=True):
        paragraphs = [b.letters for b in markdown_blocks(purpose) if b.letters]
        for part in parts if paragraphs else ():
            fixed = [] if part.is_record else [b for b in part.blocks if not b.region]
            for start, first in enumerate(fixed):
                blocks = fixed[start : start + len(paragraphs)]
                label_length = len(first.letters) - len(paragraphs[0])
                is_start = paragraphs[0] in first.letters
                printed = "".join(block.letters for block in blocks)
                is_whole = "".join(paragraphs) in printed
                if is_start and is_whole and label_length <= _MAX_LABEL_LETTERS:
                    return blocks
    return []


def divide(
    old: Sequence[Block], new: Sequence[Block], purpose: Sequence[Block] = ()
) -> DividedText:
    """Separate people's text from the automatic text, edited or not.

    A paragraph that was added right below the ``purpose`` belongs to that.
    """
    if any(map(_is_overview, old)) and any(map(_is_overview, new)):
        # However much was cut from it, it must not become text that outlasts consent.
        old = [block for block in old if not _is_overview(block)]
        new = [block for block in new if not _is_overview(block)]
    if any(block.region for block in new):
        old = [block for block in old if not block.region]
    prompts = [block.text for block in old if block.is_prompt]
    old = [block for block in old if not block.is_prompt]
    outside = [block for block in new if not block.region]
    originals = dict(_originals(old, outside))
    divided = DividedText([], [])
    follows_purpose = False
    for block in new:
        original = originals.get(id(block))
        is_added = original is None and not block.region and not block.level
        follows_purpose = original in purpose or (follows_purpose and is_added)
        if follows_purpose:
            divided.purpose.append(block)
        elif original is None or original.region:
            text = block.text
            for prompt in prompts if not block.region else ():
                text = without_prompt(text, prompt)
            if text := without_placeholders(text):
                divided.written.append(replace(block, text=text))
    return divided


def _originals(
    old: Sequence[Block], new: Sequence[Block]
) -> Iterator[tuple[int, Block]]:
    """Yield the id of each new block that is an old one, edited or not, with that."""
    old_letters = [block.letters for block in old]
    new_letters = [block.letters for block in new]
    at = 0
    new_at = 0
    for span in pair_paragraphs(old_letters, new_letters):
        yield from zip(map(id, new[new_at:]), old[at : span.start], strict=False)
        if not span.is_empty:
            before = old[span.start]
            after = new[span.new_start]
            if _is_picture(before) == _is_picture(after):
                yield id(after), before
        at = span.end
        new_at = span.new_end
    yield from zip(map(id, new[new_at:]), old[at:], strict=False)


def _is_overview(block: Block) -> bool:
    return not block.region and is_overview(block.text)


def _is_picture(block: Block) -> bool:
    return block.text.startswith("![")


def without_prompt(text: str, prompt: str) -> str:
    """Return what was typed over or beside a prompt, without the prompt's italics."""
    blocks = []
    for block in text.replace(prompt, "").split("\n\n"):
        is_italic = _ITALIC.fullmatch(block)
        plain = _EMPHASIS.sub("", block) if is_italic else block
        blocks.append(
            plain.replace(prompt.strip("*"), "").strip() if is_italic else plain
        )
    return "\n\n".join(filter(str.strip, blocks)).strip()


def with_own_footnotes(texts: Sequence[SectionText]) -> list[SectionText]:
    """Move the definition of a footnote to the edited section that now cites it."""
    unedited = {at for at, text in enumerate(texts) if text.edited == text.region.body}
    moved = footnotes_where_cited([text.edited for text in texts], unedited)
    return [replace(text, edited=new) for text, new in zip(texts, moved, strict=True)]


def unseen_text(section: Section) -> SectionText:
    """Return the text of a section that neither the draft nor the file has."""
    region = Region(key=section.key, revision=0, sha=short_sha(""), body="")
    return SectionText(region=region, edited="", section=section)


def body_edits(texts: Sequence[SectionText]) -> Iterator[BodyEdit]:
    """Merge the texts with the stored ones, and yield those that change something."""
    by_key = {text.region.key: with_references(text) for text in texts}
    held = {key: _held_reason(text.section) for key, text in by_key.items()}
    present = [key for key in by_key if held[key] is not MergeOutcome.GONE]
    unmerged = {key: text for key, text in by_key.items() if text.merged is None}
    versions = SectionVersions(
        draft={key: text.region.body for key, text in unmerged.items()},
        stored={key: text.current for key, text in unmerged.items() if key in present},
        file={key: text.edited for key, text in unmerged.items()},
        locked={key for key in present if held[key]},
    )
    results = merge_sections(versions)
    for key, text in by_key.items():
        merged = text.merged or results[key]
        is_unchanged = merged == (text.current, text.current)
        if key not in present:
            is_unchanged = merged.is_clean or not merged.theirs.strip()
        if text.is_new or not is_unchanged:
            yield _body_edit(text, merged)


def with_references(text: SectionText) -> SectionText:
    """Restore the references to records that a published edition left out."""
    printed = text.region.body
    stored = (text.section.body or "") if text.section else printed
    body, edited = (
        restore_omitted(each, printed=printed, stored=stored)
        for each in (printed, text.edited)
    )
    return replace(text, region=replace(text.region, body=body), edited=edited)


def _held_reason(section: Section | None) -> MergeOutcome | None:
    if section is None or not section.is_protected:
        return MergeOutcome.GONE
    return MergeOutcome.LOCKED if section.locked else None


def _body_edit(text: SectionText, merged: Merged) -> BodyEdit:
    edited = text.edited
    section = text.section
    current = text.current
    held = _held_reason(section)
    is_as_sent = current == text.region.body and merged.ours == edited
    fate = MergeOutcome.CHANGED if is_as_sent else MergeOutcome.MERGED
    result = without_orphaned_notes(merged.ours, before=current)
    if held or not merged.is_clean:
        fate = held or MergeOutcome.CONFLICT
        # Whichever is chosen, the changes that do not conflict are kept.
        edited = merged.theirs
        result = current if held else merged.ours
    return BodyEdit(
        key=text.region.key,
        title=section.title if section else text.printed_title or text.region.key,
        fate=fate,
        base=text.region.body,
        current=current,
        edited=edited,
        result=result,
        revision=section.revision if section else 0,
        is_new=text.is_new,
        was_automatic=text.is_automatic,
    )
