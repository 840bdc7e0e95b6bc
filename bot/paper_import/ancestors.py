"""Builds what a file is compared with: its draft, plus its versions already imported.

Editors go on working in a file that they have sent. Against the draft alone, their
second thoughts would conflict with their first, and a reversal would not show at all.
"""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from itertools import takewhile

from bot.domain.common.comparing.merging import merge_order, moved_items
from bot.domain.whitepaper import Snapshot
from bot.domain.whitepaper.markup.markers import EditedDraft, short_sha
from bot.domain.whitepaper.outline import STANDARD_SECTIONS
from bot.domain.whitepaper.paper_import.conflicts import Conflict
from bot.domain.whitepaper.paper_import.outline_changes import (
    YES,
    Aspect,
    OutlineChange,
)
from bot.domain.whitepaper.states import ConflictState
from bot.paper_import.outline import (
    COVER,
    Block,
    Outline,
    Part,
    PartKind,
    markdown_blocks,
)
from bot.paper_import.sections import SectionText, purpose_blocks
from bot.paper_import.structure import anchor_of

_TITLES = {Aspect.TITLE, Aspect.CHAPTER_TITLE, Aspect.THEME_LABEL}
_REMOVALS = {Aspect.REMOVED, Aspect.LEFT_OUT}
_CONTENTS = {Aspect.TEXT, Aspect.REVISION, Aspect.PICTURE}


@dataclass(frozen=True, slots=True, kw_only=True)
class Ancestor:
    """A draft's parts and subtitle; ``removed`` parts stay in, as they may return.

    ``analysis`` stays as it was printed, whatever versions have been imported since.
    """

    outline: Outline
    subtitle: str
    removed: frozenset[str] = frozenset()
    analysis: str = ""


@dataclass(frozen=True, kw_only=True)
class ImportedVersion:
    """An earlier version of a file, with what its import changed and left open."""

    file: EditedDraft
    journal: Sequence[OutlineChange]
    conflicts: Sequence[Conflict]

    def changes(self, *aspects: Aspect) -> list[OutlineChange]:
        """Return the journal's entries of these aspects."""
        return [change for change in self.journal if change.aspect in aspects]

    @property
    def added_themes(self) -> set[str]:
        """The slugs of the themes that it added."""
        return {c.key for c in self.changes(Aspect.THEME_LABEL) if not c.before}

    def without_additions(self, snapshot: Snapshot) -> Snapshot:
        """Drop the chapters and themes it added, so they get the same keys again."""
        added = {c.key for c in self.changes(Aspect.REMOVED) if c.before}
        added.difference_update(STANDARD_SECTIONS)
        sections = tuple(s for s in snapshot.paper.sections if s.key not in added)
        themes = tuple(t for t in snapshot.themes if t.slug not in self.added_themes)
        paper = replace(snapshot.paper, sections=sections)
        return replace(snapshot, paper=paper, themes=themes)


def with_version(
    ancestor: Ancestor,
    version: ImportedVersion,
    *,
    file: Outline,
    texts: Mapping[str, SectionText],
    purposes: Collection[str],
) -> Ancestor:
    """Return an ancestor with those of a version's edits that were taken.

    ``file`` is the version's outline, and ``texts`` its written text by anchor. An edit
    that was refused or awaits the chair stays an edit in the next version.
    """
    return _Builder(ancestor, version, file, texts, purposes).build()


def _anchor(change: OutlineChange) -> str:
    match change.aspect:
        case Aspect.TITLE:
            return COVER
        case Aspect.THEME_LABEL:
            return anchor_of("theme", change.key)
        case Aspect.CHAPTER_TITLE | Aspect.REMOVED:
            return anchor_of("sec", change.key)
    return change.key.lower()


def _owner(key: str) -> str:
    """Return a section's key, or the anchor of the record that a field belongs to."""
    record, _, _ = key.lower().partition(":")
    return record if record[:2] in {"p-", "r-"} else key


@dataclass(frozen=True)
class _Builder:
    ancestor: Ancestor
    version: ImportedVersion
    file: Outline
    texts: Mapping[str, SectionText]
    purposes: Collection[str]

    def build(self) -> Ancestor:
        parts = self.file.by_anchor | self.ancestor.outline.by_anchor
        removals = dict.fromkeys(self.ancestor.removed, YES)
        removals |= {_anchor(c): c.after for c in self.version.changes(*_REMOVALS)}
        return Ancestor(
            outline=self._in_order([*map(self._part, parts.values())]),
            subtitle=self._subtitle,
            analysis=self.ancestor.analysis,
            removed=frozenset(anchor for anchor in removals if removals[anchor]),
        )

    @cached_property
    def _subtitle(self) -> str:
        changes = self.version.changes(Aspect.SUBTITLE)
        return changes[-1].after if changes else self.ancestor.subtitle

    @cached_property
    def _settled(self) -> set[str]:
        """The sections and records whose edits were saved, or decided against."""
        decided = (
            c for c in self.version.conflicts if c.state is not ConflictState.OPEN
        )
        keys = [change.key for change in self.version.changes(*_CONTENTS)]
        keys += [conflict.key for conflict in decided]
        return {*map(_owner, keys)}

    def _is_changed(self, part: Part, *aspects: Aspect) -> bool:
        return part.anchor in map(_anchor, self.version.changes(*aspects))

    def _part(self, part: Part) -> Part:
        sent = self.file.by_anchor.get(part.anchor, part)
        heading = replace(sent.heading, region="") if sent.heading else part.heading
        if part.is_record:
            if self._is_changed(part, Aspect.PRACTICE_THEMES):
                part = replace(part, group=sent.group)
            if part.anchor in self._settled:
                part = replace(part, heading=heading, blocks=sent.blocks)
            return part
        if part.anchor not in self.ancestor.outline.by_anchor:
            part = replace(part, heading=heading, blocks=())
        elif self._is_changed(part, *_TITLES):
            part = replace(part, heading=heading)
        part = replace(part, blocks=self._fixed_blocks(part, sent))
        text = self.texts.get(part.anchor)
        return self._with_text(part, sent, text) if text else part

    def _fixed_blocks(self, part: Part, sent: Part) -> tuple[Block, ...]:
        """Return a part's blocks with the subtitle or purpose that was taken."""
        blocks = [*part.blocks]
        if part.anchor == COVER and self._subtitle != self.ancestor.subtitle:
            blocks[: bool(self.ancestor.subtitle)] = sent.blocks[: bool(self._subtitle)]
        old = purpose_blocks([part], self.purposes)
        new = purpose_blocks([sent], self.purposes)
        if old and new and old[0] in blocks:
            at = blocks.index(old[0])
            blocks[at : at + len(old)] = new
        return tuple(blocks)

    def _with_text(self, part: Part, sent: Part, text: SectionText) -> Part:
        key = text.region.key
        is_settled = key in self._settled
        is_waiting = any(conflict.key == key for conflict in self.version.conflicts)
        # A chapter that is removed as a whole keeps its text.
        is_missing = part.anchor not in self.file.by_anchor
        is_same = text.edited == text.region.body
        if is_same or (not is_settled and (is_waiting or is_missing)):
            return part
        region = replace(text.region, body=text.edited)
        if is_settled or not text.region.has_default_text:
            region = replace(region, sha=short_sha(text.edited))
        written = [replace(b, region=key) for b in markdown_blocks(text.edited)]
        own = {block.letters for block in written}
        at = len([*takewhile(lambda block: block.letters not in own, sent.blocks)])
        fixed = [block for block in part.blocks if not block.region]
        return replace(part, region=region, blocks=(*fixed[:at], *written, *fixed[at:]))

    def _in_order(self, parts: Sequence[Part]) -> Outline:
        orders = self.version.changes(Aspect.CHAPTER_ORDER)
        is_approved = any(
            moved_items(c.before.split(), c.after.split()) for c in orders
        )
        groups = {PartKind.THEME, PartKind.ADDRESSEE}
        others = set(PartKind) - groups - {PartKind.CHAPTER}
        chapter = self._ranks({PartKind.CHAPTER}, takes_moves=is_approved)
        group = self._ranks(groups, takes_moves=True)
        other = self._ranks(others, takes_moves=True)

        def rank(part: Part) -> tuple[int, int, int]:
            return (
                chapter.get(part.chapter, -1),
                group.get(part.group, -1),
                other.get(part.anchor, -1),
            )

        return Outline(tuple(sorted(parts, key=rank)))

    def _ranks(self, kinds: set[PartKind], *, takes_moves: bool) -> dict[str, int]:
        old, new = (
            [*dict.fromkeys(p.anchor for p in o.parts if p.anchor and p.kind in kinds)]
            for o in (self.ancestor.outline, self.file)
        )
        unmoved = old if takes_moves else [anchor for anchor in new if anchor in old]
        return {anchor: at for at, anchor in enumerate(merge_order(unmoved, old, new))}
