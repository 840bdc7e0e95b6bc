"""Finds a draft's parts in an edited copy by their identity, wherever they stand.

The evidence is used in order of strength: a heading's id, a record's number, the words
of the heading, and last the text below it.
"""

import re
from collections import Counter, defaultdict
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from functools import cache, cached_property, partial
from itertools import pairwise

from bot.domain.common.comparing.diff import similarity
from bot.domain.whitepaper.markup import syntax
from bot.domain.whitepaper.paper_import.reimport import Loss, LossKind
from bot.paper_import.outline import (
    CHAPTER_LEVEL,
    COVER,
    Block,
    Outline,
    Part,
    PartKind,
    kind_of,
)

_REFERENCE = re.compile(r"\b(?:[PR][-\u2010\u2011]|Practice |Recommendation )[0-9]+\b")
_OWN_NUMBER = re.compile(
    rf"\((?P<kind>[PR])-(?P<number>[0-9]{{1,9}})\)(?: {syntax.ANY_ID})?\s*\Z"
)
_WORD = re.compile(r"\w+")
# Unrelated chapters share under a tenth of their word pairs. One that has lost half of
# its text to a split still has 0.5.
_MIN_OVERLAP = 0.3
# "Outlook" and "Outlook for 2028" score 64 per cent.
_MIN_TITLE_SIMILARITY = 60
_WordPairs = frozenset[tuple[str, str]]


def match_parts(base: Outline, blocks: Sequence[Block]) -> Outline:
    """Split a file into the parts of ``base`` that it has, and new ones."""
    return Outline.of(_Matcher(base, blocks).parts())


def without_remnants(base: Outline, file: Outline) -> Outline:
    """Drop the recommendations of which only unedited, labelled lines are left.

    Editors strike out the title and wording, and leave "Addressed to" and the like.
    """

    def is_remnant(part: Part) -> bool:
        if part.kind is not PartKind.RECOMMENDATION or part.heading:
            return False
        printed = base.by_anchor[part.anchor].blocks
        labelled = {block.letters for block in printed if block.text.startswith("**")}
        return all(block.letters in labelled for block in part.blocks)

    return Outline(tuple(part for part in file.parts if not is_remnant(part)))


def changed_levels(base: Outline, file: Outline) -> Iterator[Loss]:
    """Yield the headings whose level was changed, as it follows from their kind."""
    # A heading can take this level by accident, when the practice above it is deleted.
    accidents = {p.heading.level for p in base.of_kind(PartKind.PRACTICE) if p.heading}
    for part in file.parts:
        old = base.by_anchor.get(part.anchor, part).heading
        new = part.heading
        if not (old and new and new.level) or part.kind is PartKind.COVER:
            continue
        is_lowered = new.level > old.level and new.level not in accidents
        if new.level < old.level or (is_lowered and not part.is_record):
            yield Loss(LossKind.HEADING_LEVEL, part.title)


def is_excerpt(base: Outline, file: Outline) -> bool:
    """Whether a file is only a piece of its draft, so that what it lacks stays.

    No editor cuts the cover, all practices or half of the chapters from a paper, or
    everything from one practice on.
    """
    lacks_cover = COVER in base.by_anchor and COVER not in file.by_anchor
    homes = {part.chapter for part in base.of_kind(PartKind.PRACTICE)}
    has_practices = file.of_kind(PartKind.PRACTICE) or homes & file.by_anchor.keys()
    chapters = len(file.of_kind(PartKind.CHAPTER))
    is_short = 2 * chapters <= len(base.of_kind(PartKind.CHAPTER))
    practices = base.of_kind(PartKind.PRACTICE)
    tail = base.parts[base.parts.index(practices[-1]) :] if practices else ()
    is_cut_off = len(tail) > 1 and not any(p.anchor in file.by_anchor for p in tail)
    return lacks_cover or bool(homes and not has_practices) or is_short or is_cut_off


def _reference(heading: Block) -> str:
    references: list[str] = _REFERENCE.findall(heading.text)
    return "".join(_WORD.findall(references[-1])) if references else ""


def _below(blocks: Sequence[Block], start: int) -> Iterator[int]:
    """Yield the indexes below a heading, up to the next one of its rank."""
    level = blocks[start].level or CHAPTER_LEVEL
    for at in range(start + 1, len(blocks)):
        if 0 < blocks[at].level <= level:
            break
        yield at


def _word_pairs(blocks: Sequence[Block], start: int) -> _WordPairs:
    """Return the word pairs below a heading, up to the next one of its rank."""
    words = list[str]()
    for at in _below(blocks, start):
        words += _WORD.findall(blocks[at].text.casefold())
    return frozenset(pairwise(words))


class _Matcher:
    def __init__(self, base: Outline, blocks: Sequence[Block]) -> None:
        self._base = base
        self._blocks = blocks
        self._old = [block for part in base.parts for block in part.all_blocks]
        self._old_index = {id(block): at for at, block in enumerate(self._old)}
        self._subheadings = {
            (block.level, block.letters)
            for part in base.parts
            for block in part.blocks
            if block.level
        }
        # Earlier releases printed those of a theme's introduction one level higher.
        self._subheadings |= {
            (block.level - 1, block.letters)
            for part in base.of_kind(PartKind.THEME)
            for block in part.blocks
            if block.level
        }
        self._old_pairs = cache(partial(_word_pairs, self._old))
        self._new_pairs = cache(partial(_word_pairs, blocks))
        # The base's part that starts at each index, and the starts without a heading.
        self._starts = dict[int, Part]()
        self._headless = set[int]()

    def parts(self) -> Iterator[Part]:
        self._match_by(lambda heading: heading.anchor)
        self._match_by(_reference, only_records=True)
        self._match_by(lambda heading: heading.letters)
        self._match_cover()
        self._match_renamed()
        self._match_headless()
        return self._split()

    # --- Finding the draft's parts ---

    def _missing(self) -> list[Part]:
        found = {part.anchor for part in self._starts.values()}
        return [part for part in self._base.parts if part.anchor not in found]

    def _free_headings(self) -> list[int]:
        return [
            at
            for at, block in enumerate(self._blocks)
            if block.level and at not in self._starts
        ]

    def _is_subheading(self, block: Block) -> bool:
        return (block.level, block.letters) in self._subheadings

    def _overlap(self, part: Part, at: int) -> float:
        """Return the share of the word pairs that both headings have below them."""
        old_at = self._old_index[id(part.heading)]
        old = self._old_pairs(old_at)
        new = self._new_pairs(at)
        return len(old & new) / max(len(old), len(new), 1)

    def _match_by(
        self, key_of: Callable[[Block], str], *, only_records: bool = False
    ) -> None:
        """Match headings with the same key; of several, the one with the most text."""
        by_key = defaultdict[str, list[int]](list)
        for at in self._free_headings():
            by_key[key_of(self._blocks[at])].append(at)
        by_key.pop("", None)
        for part in self._missing():
            if part.heading is None or (only_records and not part.is_record):
                continue
            candidates = [
                at
                for at in by_key.get(key_of(part.heading), ())
                if at not in self._starts and self._may_start(part, at)
            ]
            if len(candidates) > 1:
                candidates.sort(key=lambda at: -self._overlap(part, at))
            if candidates:
                self._starts[candidates[0]] = part

    def _may_start(self, part: Part, at: int) -> bool:
        block = self._blocks[at]
        if self._has_style_of_record(part, at):
            return True
        is_demoted = part.kind is PartKind.CHAPTER and block.level > CHAPTER_LEVEL
        if is_demoted and _is_only_written(part, self._base):
            return False  # it has been joined with the chapter above
        if part.heading and block.level == part.heading.level:
            is_clear = block.anchor == part.anchor or not self._is_subheading(block)
            return is_clear or self._overlap(part, at) >= _MIN_OVERLAP
        if self._is_subheading(block):
            return False
        is_same = part.heading and block.letters == part.heading.letters
        is_named = block.anchor == part.anchor or (is_same and part.is_record)
        return bool(is_named) or self._overlap(part, at) >= _MIN_OVERLAP

    def _has_style_of_record(self, part: Part, at: int) -> bool:
        """Whether a heading took the style of a record that was deleted above it."""
        block = self._blocks[at]
        is_same = part.heading and block.letters == part.heading.letters
        if not is_same or self._is_subheading(block):
            return False
        index = self._old_index[id(part.heading)]
        above = self._old[index - 1] if index else None
        return any(
            record.heading and record.heading.level == block.level
            for record in self._base.parts
            if record.is_record and record.all_blocks[-1] is above
        )

    def _match_cover(self) -> None:
        cover = self._base.by_anchor.get(COVER)
        if cover is None or cover.heading is None or cover not in self._missing():
            return
        for at in range(min(self._starts, default=len(self._blocks))):
            block = self._blocks[at]
            if block.level == 1 or block.letters == cover.heading.letters:
                self._starts[at] = cover
                return

    def _match_renamed(self) -> None:
        free = [
            at
            for at in self._free_headings()
            if not self._is_subheading(self._blocks[at])
        ]
        scores = [
            (self._rename_score(part, at), -at, part)
            for part in self._missing()
            for at in free
            if part.heading and part.heading.level == self._blocks[at].level
        ]
        found = set[str]()
        for score, rank, part in sorted(scores, key=lambda s: s[:2], reverse=True):
            if score and -rank not in self._starts and part.anchor not in found:
                self._starts[-rank] = part
                found.add(part.anchor)

    def _rename_score(self, part: Part, at: int) -> float:
        """Rate a heading as a part's new title; 0 means that it is something else."""
        heading = self._blocks[at]
        if part.is_record and _OWN_NUMBER.search(heading.text):
            return 0  # another record, perhaps from a newer draft
        if part.kind is PartKind.THEME and not self._is_same_theme(part, at):
            return 0
        if (overlap := self._overlap(part, at)) >= _MIN_OVERLAP:
            return overlap
        # A chapter that was rewritten entirely keeps its history, owner and comments.
        if part.kind is not PartKind.CHAPTER or not _is_only_written(part, self._base):
            return 0
        letters = part.heading.letters if part.heading else ""
        if similarity(letters, heading.letters) >= _MIN_TITLE_SIMILARITY:
            return _MIN_OVERLAP / 2
        return _MIN_OVERLAP / 4 if self._takes_place_of(part, at) else 0

    def _is_same_theme(self, theme: Part, at: int) -> bool:
        """Whether a heading has only a theme's practices, or stands in its place.

        Renaming affects the whole group, so anything else is taken for a new theme.
        """
        below = _below(self._blocks, at)
        groups = {self._starts[index].group for index in below if index in self._starts}
        ranks = {PartKind.CHAPTER, PartKind.THEME}
        return groups == {theme.anchor} or self._follows_same_part(theme, at, ranks)

    def _takes_place_of(self, chapter: Part, at: int) -> bool:
        """Whether a heading follows the same chapter, and the old text has gone."""
        old = {block.letters for block in chapter.blocks}
        is_gone = old.isdisjoint(block.letters for block in self._blocks)
        return is_gone and self._follows_same_part(chapter, at, {PartKind.CHAPTER})

    def _follows_same_part(self, part: Part, at: int, kinds: set[PartKind]) -> bool:
        """Whether a heading and a part have the same part of these kinds above them."""
        old = [other.anchor for other in self._base.parts if other.kind in kinds]
        above = [
            other.anchor
            for start, other in sorted(self._starts.items())
            if start < at and other.kind in kinds
        ]
        return above[-1:] == old[: old.index(part.anchor)][-1:]

    def _match_headless(self) -> None:
        """Find the parts that have lost only their heading.

        Otherwise a practice would become part of the one above it. A written chapter
        without its heading has been joined, unless there is no chapter above it.
        """
        counts = Counter(block.letters for block in self._old)
        places = {block.letters: at for at, block in enumerate(self._blocks)}
        regions = {block.region: at for at, block in [*enumerate(self._blocks)][::-1]}
        chapters = (
            at for at, p in self._starts.items() if p.kind is not PartKind.COVER
        )
        first = min(chapters, default=len(self._blocks))
        for part in self._missing():
            own = [
                block
                for block in part.blocks
                if block.letters and counts[block.letters] == 1 and not block.is_prompt
            ]
            fixed = [block for block in own if not block.region]
            start = _start_of(fixed, places)
            if part.heading is None and part.region:
                start = regions.get(part.region.key, _start_of(own, places))
            elif start is None and (written := _start_of(own, places)) is not None:
                is_unstyled = self._has_title_above(part, written)
                start = written if written < first or is_unstyled else None
            if start is not None and part.heading and start:
                # The heading may have lost only its style.
                start -= self._blocks[start - 1].letters == part.heading.letters
            if start is not None and start not in self._starts:
                self._starts[start] = part
                letters = part.heading.letters if part.heading else None
                if self._blocks[start].letters != letters:
                    self._headless.add(start)

    def _has_title_above(self, part: Part, at: int) -> bool:
        """Whether a part's heading has become the ordinary paragraph above a block."""
        if not at or part.heading is None:
            return False
        above = self._blocks[at - 1]
        return not above.level and above.letters == part.heading.letters

    # --- Cutting the file into parts ---

    def _split(self) -> Iterator[Part]:
        part = Part(kind=PartKind.STRAY)
        chapter = part
        own = list[Block]()
        for at, block in enumerate(self._blocks):
            following = self._part_at(at, part, chapter)
            if following is None:
                own.append(block)
                continue
            if part.heading or own:
                yield replace(part, blocks=tuple(own))
            part = following
            own = [] if part.heading else [block]
            if part.kind is PartKind.CHAPTER:
                chapter = part
        if part.heading or own:
            yield replace(part, blocks=tuple(own))

    @cached_property
    def _orphaned_introductions(self) -> set[str]:
        """The introductions of deleted theme headings, which no practice wrote."""
        themes = (part for part in self._missing() if part.kind is PartKind.THEME)
        own = {b.letters for p in self._base.parts if p.is_record for b in p.blocks}
        return {block.letters for part in themes for block in part.blocks} - own - {""}

    def _part_at(self, at: int, current: Part, chapter: Part) -> Part | None:
        """Return the part that a block starts, if it starts one."""
        block = self._blocks[at]
        if known := self._starts.get(at):
            heading = None if at in self._headless else block
            return Part(kind=known.kind, anchor=known.anchor, heading=heading)
        if current.is_record and self._resumes(chapter, current, block):
            return Part(kind=PartKind.CHAPTER, anchor=chapter.anchor)
        if current.is_record and block.letters in self._orphaned_introductions:
            return Part(kind=PartKind.STRAY)
        if not block.level or self._is_subheading(block):
            return None
        return self._new_part(at, current, chapter)

    def _new_part(self, at: int, current: Part, chapter: Part) -> Part | None:
        """Return the part that a new heading starts, unless it is a subheading."""
        block = self._blocks[at]
        if self._starts_chapter(block):
            return Part(kind=PartKind.CHAPTER, heading=block)
        own_number = _OWN_NUMBER.search(block.text)
        if own_number and (current.is_record or self._has_records(chapter)):
            anchor = f"{own_number['kind'].lower()}-{int(own_number['number'])}"
            return Part(kind=kind_of(anchor), anchor=anchor, heading=block)
        if self._starts_theme(at, chapter):
            return Part(kind=PartKind.THEME, heading=block)
        if current.is_record and current.heading:
            is_outside = block.level <= current.heading.level
            return Part(kind=PartKind.STRAY, heading=block) if is_outside else None
        return None

    def _resumes(self, chapter: Part, record: Part, block: Block) -> bool:
        """Whether a chapter's text goes on after a record that was pasted into it."""
        original = self._base.by_anchor.get(chapter.anchor)
        home = self._base.by_anchor.get(record.anchor)
        if original is None or home is None or home.chapter == chapter.anchor:
            return False
        return any(block.letters == other.letters for other in original.blocks)

    def _has_records(self, chapter: Part) -> bool:
        return any(
            part.is_record and part.chapter == chapter.anchor
            for part in self._base.parts
        )

    def _starts_chapter(self, block: Block) -> bool:
        if block.level != CHAPTER_LEVEL or not self._base.anchors(PartKind.CHAPTER):
            return False
        # Some people write their subheadings with ##, which are printed a level lower.
        return not block.region or not any(
            old.region == block.region and 0 < old.level <= CHAPTER_LEVEL
            for old in self._old
        )

    def _starts_theme(self, at: int, chapter: Part) -> bool:
        """Whether a new heading stands above practices, in their chapter."""
        practices = self._base.of_kind(PartKind.PRACTICE)
        if not practices or practices[0].heading is None:
            return False
        if practices[0].chapter != chapter.anchor:
            return False
        level = self._blocks[at].level
        for below in range(at + 1, len(self._blocks)):
            part = self._starts.get(below)
            if part and part.kind is PartKind.PRACTICE:
                if level < practices[0].heading.level:
                    return True
                # Without themes, practices have the level that a theme would have. A
                # theme has at most an introduction, where a new practice has more.
                return not practices[0].group and below <= at + 2
            if part or 0 < self._blocks[below].level <= level:
                return False
        return False


def _is_only_written(chapter: Part, base: Outline) -> bool:
    """Whether a chapter prints nothing from the records."""
    has_parts = any(
        part.chapter == chapter.anchor and part is not chapter for part in base.parts
    )
    is_written = all(block.region or block.is_prompt for block in chapter.blocks)
    return is_written and not has_parts


def _start_of(blocks: Sequence[Block], places: dict[str, int]) -> int | None:
    """Return where some blocks start in the file, if most of their text is there."""
    present = [block for block in blocks if block.letters in places]
    length = sum(len(block.letters) for block in present)
    if 2 * length <= sum(len(block.letters) for block in blocks):
        return None
    return min(places[block.letters] for block in present)
