"""What an edited draft would change, before anything is changed.

Pure: the same file, edition and sections give the same plan. The bodies of the edition
are the common ancestor of what stands in the file and of what is stored today.
"""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from enum import StrEnum
from itertools import groupby
from typing import Self

from bot.domain.whitepaper.aligning import changed, merge, unchanged
from bot.domain.whitepaper.losses import Loss, LossKind
from bot.domain.whitepaper.markers import Incoming, Region, Text, rejected, split
from bot.domain.whitepaper.values import TITLE_PAGE, Edition, Section

UNPLACED = "unplaced"
_ANCHOR = re.compile(r"\{#(?P<id>[A-Za-z0-9_-]+)\}")
_SECTION = "sec-"
_BLANK = re.compile(r"\n(?:[ \t]*\n)+")
_ITALIC = re.compile(r"\*[^\s*].*\*", re.DOTALL)
_EMPHASIS = re.compile(r"(?<![\\*])\*(?!\*)")
_SPACE_AT_END = re.compile(r"[ \t]$", re.MULTILINE)


class Fate(StrEnum):
    """What becomes of an edited body.

    ``changed``: it becomes the text; ``merged``: together with what others wrote
    meanwhile; ``conflict``: others changed the same lines; ``locked`` and ``gone``: the
    section does not take any text. Of the last three both texts are kept.
    """

    CHANGED = "changed"
    MERGED = "merged"
    CONFLICT = "conflict"
    LOCKED = "locked"
    GONE = "gone"

    @property
    def is_clean(self) -> bool:
        """Whether the text can be taken without asking anybody."""
        return self in {Fate.CHANGED, Fate.MERGED}


@dataclass(frozen=True, slots=True, kw_only=True)
class BodyEdit:
    """One edited body: ``base`` as exported, ``current`` as stored, ``edited``.

    ``result`` is what the section says afterwards; ``revision`` is the one that
    ``current`` has. ``chapter`` is its heading in a paper that the group wrote
    elsewhere; ``is_new`` if the outline has no such section yet.
    """

    key: str
    title: str
    fate: Fate
    base: str
    current: str
    edited: str
    result: str
    revision: int
    chapter: str = ""
    is_new: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class GeneratedEdit:
    """Words changed where the paper is assembled: told, not taken.

    ``anchor`` is the id of the heading above them, for example ``p-7`` or
    ``sec-methodology``: from it follows what to edit instead. ``section`` is the key of
    the section they stand in. A Word file has no lines, but names: ``by`` is who
    tracked the change or wrote the comment ``said``, in any part of the paper.
    """

    line: int = 0
    before: str = ""
    after: str = ""
    anchor: str = ""
    section: str = TITLE_PAGE
    by: str = ""
    said: str = ""

    def below(self, anchors: Iterable[str]) -> Self:
        """Return the same further down, after headings with these ids."""
        anchor, section = self.anchor, self.section
        for anchor in anchors:
            if anchor.startswith(_SECTION):
                section = anchor.removeprefix(_SECTION)
        return replace(self, anchor=anchor, section=section)


@dataclass(frozen=True, slots=True, kw_only=True)
class Plan:
    """What an import does; ``unplaced`` is text that stood outside of all regions.

    A paper that the group wrote elsewhere may also give the paper its ``title`` and
    ``subtitle``, add ``sections`` or make them writable, and change their ``order``.
    """

    version: str
    bodies: tuple[BodyEdit, ...] = ()
    generated: tuple[GeneratedEdit, ...] = ()
    unplaced: str = ""
    losses: tuple[Loss, ...] = ()
    title: str = ""
    subtitle: str = ""
    sections: tuple[Section, ...] = ()
    order: tuple[str, ...] = ()

    @property
    def taken(self) -> tuple[BodyEdit, ...]:
        """The sections that change."""
        return tuple(each for each in self.bodies if each.fate.is_clean)

    @property
    def conflicts(self) -> tuple[BodyEdit, ...]:
        """The sections for which somebody has to choose."""
        return tuple(each for each in self.bodies if not each.fate.is_clean)

    @property
    def changes_nothing(self) -> bool:
        """Whether the import would leave everything as it is."""
        return not (self.bodies or self.unplaced or self.title or self.subtitle)


@dataclass(frozen=True, slots=True, kw_only=True)
class _Habits:
    """What the program did to all lines without anybody wanting it."""

    strips: bool
    wraps: bool

    def same(self, before: str, after: str) -> bool:
        """Whether two texts differ by nothing but these habits."""
        if before == after:
            return True
        if self.wraps:
            return _words(before) == _words(after)
        return self.strips and _stripped(before) == _stripped(after)

    def undone(self, before: str, after: str) -> str:
        """Give lines that nobody changed the spaces at their ends back.

        Two of them are a line break in Markdown, so they would be missed.
        """
        if not self.strips:
            return after
        old, new = before.split("\n"), after.split("\n")
        stripped = [line.rstrip() for line in old]
        for same in unchanged(stripped, new):
            new[same.new_start : same.new_end] = old[same.start : same.end]
        return "\n".join(new)


def plan(
    incoming: Incoming,
    edition: Edition,
    sections: Sequence[Section],
    *,
    is_exact: bool = True,
) -> Plan:
    """Return what the import of a file would change; ``sections`` are today's.

    Where the edition is not the very one that went out (``is_exact``), a paragraph
    that it does not have may be an old record: it is told, and not taken as new text.

    Raises:
        ImportRejectedError: its regions are not those of the edition.
    """
    parts = split(edition.markdown)
    regions = [part for part in parts if isinstance(part, Region)]
    texts = [part for part in parts if isinstance(part, str)]
    _require_same_regions(incoming, regions)
    incoming = _with_prompts_answered(incoming, regions, texts)
    habits = _habits(incoming, edition.markdown, texts)
    today = {section.key: section for section in sections}
    pairs = zip(incoming.bodies, regions, strict=True)
    edits = [
        _body_edit(region, habits.undone(region.body, body.body), today.get(body.key))
        for body, region in pairs
        if not habits.same(region.body, body.body)
    ]
    generated, added = [], []
    known = (today[UNPLACED].body or "") if UNPLACED in today else ""
    for each in _outside(incoming.texts, texts, habits):
        if isinstance(each, GeneratedEdit):
            generated.append(each)
        elif not is_exact:
            generated.append(GeneratedEdit(line=each.line, after=each.text))
        elif each.text not in known:
            added.append(each.text)
    # A section without text of its own always shows the composed one.
    composed = {each.key for each in regions if each.is_composed}
    emptied = [e for e in edits if e.key in composed and not e.edited.strip()]
    losses = [Loss(LossKind.COMPOSED, each.title) for each in emptied]
    return Plan(
        version=edition.version,
        bodies=tuple(e for e in edits if e.edited != e.current and e not in emptied),
        losses=(*losses, *([] if is_exact else [Loss(LossKind.NO_BASE)])),
        generated=tuple(generated),
        unplaced="\n\n".join(added),
    )


def is_prompt(block: str) -> bool:
    """Whether a paragraph is the prompt that stands before an empty region."""
    return block.startswith("*To be written") and block.endswith("*")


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


def _with_prompts_answered(
    incoming: Incoming, regions: Sequence[Region], exported: Sequence[str]
) -> Incoming:
    """Move what stands in a prompt's place into the region that it is about."""
    texts, bodies = [*incoming.texts], [*incoming.bodies]
    for at, region in enumerate(regions):
        prompt = exported[at].rstrip().rpartition("\n")[2]
        anchor = f"{{#{_SECTION}{region.key}}}"
        above, found, below = texts[at].text.partition(anchor)
        if found and is_prompt(prompt) and below.split() != prompt.split():
            typed = [without_prompt(below.strip(), prompt), bodies[at].body]
            bodies[at] = replace(bodies[at], body="\n\n".join(filter(None, typed)))
            texts[at] = Text(texts[at].line, f"{above}{found}\n\n{prompt}\n\n")
    return replace(incoming, texts=tuple(texts), bodies=tuple(bodies))


def _require_same_regions(incoming: Incoming, regions: Sequence[Region]) -> None:
    expected = {region.key: region for region in regions}
    problems = list(_unknown(incoming, expected))
    there = {body.key for body in incoming.bodies}
    before = "at the beginning"
    for region in regions:
        if region.key not in there:
            problems.append(f"The section {region.key} is missing, {before}.")
        before = f"after the section {region.key}"
    if not problems and [body.key for body in incoming.bodies] != list(expected):
        problems.append(
            "The sections are not in the order of the edition. "
            "Use /whitepaper outline to move them."
        )
    if problems:
        raise rejected(*problems)


def _unknown(incoming: Incoming, expected: Mapping[str, Region]) -> Iterator[str]:
    for body in incoming.bodies:
        region = expected.get(body.key)
        if region is None:
            yield (
                f"Line {body.line}: there is no section {body.key} in edition "
                f"{incoming.version}."
            )
        elif (body.revision, body.sha) != (region.revision, region.sha):
            yield (
                f"Line {body.line}: rev or sha of {body.key} is not the one that was "
                "exported."
            )


def _habits(incoming: Incoming, markdown: str, texts: Sequence[str]) -> _Habits:
    """Tell from the parts that nobody means to edit what the program does to lines."""
    now = [text.text for text in incoming.texts]
    everything = [*now, *(body.body for body in incoming.bodies)]
    had_spaces = _SPACE_AT_END.search(markdown) is not None
    has_spaces = any(_SPACE_AT_END.search(text) for text in everything)
    return _Habits(
        strips=had_spaces and not has_spaces,
        wraps=any(
            _stripped(before) != _stripped(after) and _words(before) == _words(after)
            for before, after in zip(texts, now, strict=True)
        ),
    )


def _stripped(text: str) -> str:
    return "\n".join(line.rstrip() for line in text.strip("\n").split("\n"))


def _words(text: str) -> list[list[str]]:
    """Return the words of each paragraph: what is left when lines break elsewhere."""
    return [block.split() for block in _BLANK.split(text.strip())]


def _body_edit(region: Region, edited: str, section: Section | None) -> BodyEdit:
    current = (section.body or "") if section else region.body
    if region.is_composed and not current.strip():
        current = region.body
    merged = merge(region.body, current, edited)
    fate = _fate(region.body, current, merged, section)
    return BodyEdit(
        key=region.key,
        title=section.title if section else region.key,
        fate=fate,
        base=region.body,
        current=current,
        edited=edited,
        result=merged if fate.is_clean and merged is not None else current,
        revision=section.revision if section else 0,
    )


def _fate(base: str, current: str, merged: str | None, section: Section | None) -> Fate:
    if section is None or not section.is_protected:
        return Fate.GONE
    if section.locked:
        return Fate.LOCKED
    if merged is None:
        return Fate.CONFLICT
    return Fate.CHANGED if current == base else Fate.MERGED


def _blocks(text: str, line: int) -> list[Text]:
    """Return the lines between blank ones."""
    found = []
    for is_text, group in groupby(text.split("\n"), lambda each: bool(each.strip())):
        lines = [*group]
        found += [Text(line, "\n".join(lines))] if is_text else []
        line += len(lines)
    return found


def _outside(
    now: Sequence[Text], before: Sequence[str], habits: _Habits
) -> Iterator[GeneratedEdit | Text]:
    """Yield what was changed, and blocks that were added, where nobody writes."""
    place = GeneratedEdit()
    for text, exported in zip(now, before, strict=True):
        if not habits.same(exported, text.text):
            old, new = _blocks(exported, 1), _blocks(text.text, text.line)
            yield from _changes(old, new, place)
        place = place.below(_ANCHOR.findall(exported))


def _changes(
    old: Sequence[Text], new: Sequence[Text], place: GeneratedEdit
) -> Iterator[GeneratedEdit | Text]:
    words = ([tuple(block.text.split()) for block in each] for each in (old, new))
    seen = 0
    for start, end, new_start, new_end in changed(*words):
        if start == end:
            yield from new[new_start:new_end]
            continue
        place = place.below(_ANCHOR.findall("\n".join(_lines(old[seen : start + 1]))))
        seen = start + 1
        # Without the lines that stayed at both ends.
        before, after = _lines(old[start:end]), _lines(new[new_start:new_end])
        for edge in (0, -1):
            while before and after and before[edge] == after[edge]:
                del before[edge], after[edge]
        line = new[min(new_start, len(new) - 1)].line if new else 0
        yield replace(
            place, line=line, before="\n".join(before), after="\n".join(after)
        )


def _lines(blocks: Sequence[Text]) -> list[str]:
    return [line for block in blocks for line in block.text.split("\n")]
