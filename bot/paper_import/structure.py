"""Compares the outlines of a draft and an edited copy, and plans the differences.

A change is planned only if the file differs from its draft, so that whatever has been
rearranged since stays as it is.
"""

import re
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date
from functools import cached_property

from bot.domain.common import names
from bot.domain.common.comparing.diff import similarity
from bot.domain.common.comparing.merging import merge_order, moved_items
from bot.domain.whitepaper import Section, SectionMode, Snapshot
from bot.domain.whitepaper import outline as outlines
from bot.domain.whitepaper.assembly import assemble
from bot.domain.whitepaper.paper_import.outline_changes import (
    YES,
    Aspect,
    OutlineChange,
)
from bot.domain.whitepaper.paper_import.reimport import UNPLACED
from bot.domain.whitepaper.sections import TITLE_LIMIT
from bot.paper_import.outline import COVER, Outline, Part, PartKind
from templates.whitepaper.documents import layout, words
from templates.whitepaper.documents.plain_text import plain_line

# Annexes are lettered when they are printed.
_ANNEX_LETTER = re.compile(r"^Annex(?: [A-Z])?\b")
# A longer paragraph on the cover is an abstract, not a subtitle.
_MAX_NEW_SUBTITLE = 120
_MIN_CORRECTION_SIMILARITY = 50  # per cent; less means a different text


@dataclass(frozen=True, kw_only=True)
class Versions:
    """A draft, its edited copy, and the group's records now, with removed sections.

    ``removed`` are the draft's parts that an earlier version of the file deleted.
    """

    base: Outline
    file: Outline
    snapshot: Snapshot
    is_excerpt: bool
    removed: frozenset[str] = frozenset()

    @cached_property
    def refs(self) -> set[str]:
        """The references of all practices and recommendations, printed or not."""
        practices = {practice.ref for practice in self.snapshot.practices}
        return practices | {item.ref for item in self.snapshot.recommendations}

    @cached_property
    def deleted_records(self) -> dict[str, str]:
        """The titles of the records that the file leaves out, by reference."""
        printed = self.refs.difference(self.snapshot.paper.left_out)
        return {
            part.anchor.upper(): part.title
            for part in self.base.parts
            if part.anchor.upper() in printed and self.is_deleted(part.anchor)
        }

    @property
    def shortened(self) -> Snapshot:
        """The snapshot without the records that the file leaves out."""
        left_out = (*self.snapshot.paper.left_out, *self.deleted_records)
        return replace(
            self.snapshot, paper=replace(self.snapshot.paper, left_out=left_out)
        )

    @property
    def is_edited(self) -> bool:
        """Whether the file differs from its draft at all."""
        before, after = (
            [part.markdown for part in outline.parts]
            for outline in (self.base, self.file)
        )
        return before != after or bool(self.removed)

    def is_deleted(self, anchor: str) -> bool:
        """Whether the editor has deleted a part of the draft."""
        is_missing = anchor not in self.file.by_anchor and anchor not in self.removed
        return is_missing and anchor in self.base.by_anchor and not self.is_excerpt

    def is_returning(self, anchor: str) -> bool:
        """Whether the file has a part that its draft or last version did not."""
        was_missing = anchor in self.removed or anchor not in self.base.by_anchor
        return was_missing and anchor in self.file.by_anchor

    def new_title(self, part: Part) -> str:
        """Return a part's heading if the editor has reworded it."""
        original = self.base.by_anchor.get(part.anchor)
        if original is None or original.heading is None or part.heading is None:
            return ""
        if part.heading.text == original.heading.text:
            return ""
        return "" if part.title == original.title else part.title


def anchor_of(kind: str, key: str) -> str:
    """Return the id of the heading of a section or theme."""
    return layout.anchor(key, kind).strip("{#}")


def sections_by_anchor(sections: Sequence[Section]) -> dict[str, Section]:
    """Return sections by the id that their heading has."""
    return {anchor_of("sec", section.key): section for section in sections}


def name_new_chapters(versions: Versions) -> tuple[Outline, list[Section]]:
    """Give each new chapter a section, and return the sections to add or restore.

    A heading such as "Foreword" may be that of a section which the draft did not show.
    """
    stored = outlines.current(versions.snapshot.paper.sections)
    free = {
        section.key: section
        for anchor, section in sections_by_anchor(stored).items()
        if anchor not in versions.file.by_anchor
        and anchor not in versions.base.by_anchor
        and section.mode is SectionMode.HANDWRITTEN
        and not (section.is_opening or (section.is_removed and section.has_words))
    }
    taken = [*(s.key for s in stored), *outlines.STANDARD_SECTIONS, UNPLACED]
    parts = []
    added = [
        replace(section, is_removed=False)
        for section in _returning(versions)
        if section.mode is SectionMode.HANDWRITTEN
    ]
    for part in versions.file.parts:
        if part.kind is not PartKind.CHAPTER or part.anchor or not part.heading:
            parts.append(part)
            continue
        title = part.title[:TITLE_LIMIT]
        key = names.same_as(title, [(s.title, s.key) for s in free.values()])
        section = free.pop(key or "", None) or Section(
            key=outlines.new_key(title, taken),
            title=title,
            position=0,
            mode=SectionMode.HANDWRITTEN,
        )
        if section.is_removed or key is None:
            added.append(replace(section, title=title, is_removed=False))
        taken.append(section.key)
        parts.append(replace(part, anchor=anchor_of("sec", section.key)))
    return Outline.of(parts), added


def _returning(versions: Versions) -> Iterator[Section]:
    """Yield the chapters that the file's last version removed, and this one has."""
    for anchor, section in sections_by_anchor(versions.snapshot.paper.sections).items():
        part = versions.file.by_anchor.get(anchor)
        if part and section.is_removed and anchor in versions.removed:
            title = versions.new_title(part)[:TITLE_LIMIT]
            yield replace(section, title=title or section.title)


def with_new_chapters(versions: Versions, added: Sequence[Section]) -> list[str]:
    """Return the keys of the outline, with the new chapters placed as in the file."""
    present = [section.key for section in _present(versions.snapshot)]
    new = {section.key for section in added}
    in_file = _keys(versions, versions.file, added)
    return merge_order([key for key in in_file if key not in new], present, in_file)


def chapter_changes(
    versions: Versions, added: Sequence[Section], emptied: Collection[str]
) -> Iterator[OutlineChange]:
    """Yield the chapters that were renamed, deleted or moved.

    ``emptied`` are the keys of the sections that the import leaves without text.
    """
    stored = sections_by_anchor(_present(versions.snapshot))
    for part in versions.file.of_kind(PartKind.CHAPTER):
        if section := stored.get(part.anchor):
            yield from _renaming(versions, part, section)
    for part in versions.base.of_kind(PartKind.CHAPTER):
        section = stored.get(part.anchor)
        if section and _is_removable(versions, part, section, emptied):
            yield OutlineChange(
                aspect=Aspect.REMOVED, key=section.key, after=YES, subject=part.title
            )
    for section in _returning(versions):
        if section.mode is not SectionMode.HANDWRITTEN:  # others count as added
            yield OutlineChange(
                aspect=Aspect.REMOVED,
                key=section.key,
                before=YES,
                subject=section.title,
            )
    before = with_new_chapters(versions, added)
    in_file = _keys(versions, versions.file, added)
    new = {section.key for section in added}
    in_base = _keys(versions, versions.base, ())
    after = merge_order(in_base, before, in_file)
    if [k for k in after if k in in_file] != [k for k in before if k in in_file]:
        titles = {s.key: s.title for s in (*stored.values(), *added)}
        moved = moved_items(in_base, in_file) or [
            key for key in moved_items(before, after) if key not in new
        ]
        yield OutlineChange(
            aspect=Aspect.CHAPTER_ORDER,
            before=" ".join(before),
            after=" ".join(after),
            details=tuple(new_places(moved, in_file, titles)),
        )


def new_places(
    moved: Sequence[str], order: Sequence[str], titles: dict[str, str]
) -> Iterator[str]:
    """Say where each moved item now stands."""
    for key in (key for key in moved if key in order and len(order) > 1):
        at = order.index(key)
        if at:
            yield f"“{titles[key]}” moves after “{titles[order[at - 1]]}”"
        else:
            yield f"“{titles[key]}” moves before “{titles[order[1]]}”"


def _present(snapshot: Snapshot) -> list[Section]:
    sections = [s for s in snapshot.paper.sections if not s.is_removed]
    return [*outlines.current(sections)]


def _keys(versions: Versions, outline: Outline, added: Sequence[Section]) -> list[str]:
    """Return the keys of an outline's chapters, as far as they are in the paper."""
    stored = sections_by_anchor([*_present(versions.snapshot), *added])
    anchors = outline.anchors(PartKind.CHAPTER)
    return [stored[anchor].key for anchor in anchors if anchor in stored]


def _renaming(
    versions: Versions, part: Part, section: Section
) -> Iterator[OutlineChange]:
    title = versions.new_title(part)
    if not title or title == section.title or len(title) > TITLE_LIMIT:
        return
    printed = versions.base.by_anchor[part.anchor].title
    is_unchanged = _ANNEX_LETTER.sub("", printed) == _ANNEX_LETTER.sub(
        "", section.title
    )
    if is_unchanged and not section.locked:
        yield OutlineChange(
            aspect=Aspect.CHAPTER_TITLE,
            key=section.key,
            before=section.title,
            after=title,
        )


def _is_removable(
    versions: Versions, part: Part, section: Section, emptied: Collection[str]
) -> bool:
    """Whether a chapter was deleted, and nothing that the editor did not see goes."""
    has_parts = any(
        other.chapter == part.anchor and other.anchor in versions.file.by_anchor
        for other in versions.base.parts
    )
    if not versions.is_deleted(part.anchor) or has_parts or section.locked:
        return False
    return not section.has_words or section.key in emptied


def cover_changes(
    versions: Versions, printed_subtitle: str
) -> tuple[Outline, list[OutlineChange]]:
    """Return the new title and subtitle, and the file with its old subtitle."""
    original = versions.base.by_anchor.get(COVER)
    cover = versions.file.by_anchor.get(COVER)
    if original is None or cover is None or cover.markdown == original.markdown:
        return versions.file, []
    paper = versions.snapshot.paper
    now = assemble(versions.snapshot, as_of=date.max)
    changes = []
    title = versions.new_title(cover)
    if title and now.title == original.title and _fits(title):
        changes.append(
            OutlineChange(aspect=Aspect.TITLE, before=now.title, after=title)
        )
    subtitle, rest = _split_subtitle(original, cover, printed_subtitle, now.group_name)
    is_current = words.subtitle(now) == printed_subtitle
    # The default subtitle would disappear with the default title.
    is_new = subtitle != printed_subtitle or (changes and subtitle != paper.subtitle)
    if is_new and is_current and subtitle != paper.subtitle and _fits(subtitle):
        changes.append(
            OutlineChange(
                aspect=Aspect.SUBTITLE, before=printed_subtitle, after=subtitle
            )
        )
    parts = (rest if part is cover else part for part in versions.file.parts)
    return Outline.of(parts), changes


def _fits(title: str) -> bool:
    return len(title) <= outlines.PAPER_TITLE_LIMIT


def _split_subtitle(
    original: Part, cover: Part, printed: str, group_name: str
) -> tuple[str, Part]:
    """Return the subtitle in the file, and the cover with the draft's in its place."""
    old = original.blocks[:1] if printed else ()
    if (
        old and plain_line(old[0].text) != printed
    ):  # a custom template puts it elsewhere
        return printed, cover
    if old and any(block.letters == old[0].letters for block in cover.blocks[1:]):
        return printed, cover
    others = {block.letters for block in original.blocks[len(old) :]}
    rest = {block.letters for block in cover.blocks[1:]}
    following = original.blocks[len(old) : len(old) + 1]
    first = cover.blocks[0] if cover.blocks else None
    text = plain_line(first.text) if first else ""
    # Without a subtitle before, an edit of the line below the title is not one.
    is_inserted = all(block.letters in rest for block in following)
    # But Word gives the group's name the style of a subtitle, so people type over it.
    if [plain_line(block.text) for block in following] == [group_name]:
        is_inserted |= similarity(text, group_name) < _MIN_CORRECTION_SIMILARITY
    is_subtitle = (
        first is not None
        and not (first.region or first.level or first.letters in others)
        and bool(old or (is_inserted and len(text) <= _MAX_NEW_SUBTITLE))
    )
    if not is_subtitle:
        return "", replace(cover, blocks=(*old, *cover.blocks))
    return text, replace(cover, blocks=(*old, *cover.blocks[1:]))
