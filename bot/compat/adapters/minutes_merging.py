"""Carry the edits of minutes over to a new text of their notes.

Words are only merged between two versions of one line, so no edit can pass to another.
Wherever else both have changed the same lines, the notes apply. With the two texts
swapped, the edits apply, so the difference between both results is what conflicts.
Only a person can tell which other lines belong to a conflict, so each can be switched.
"""

import re
from collections import Counter
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from enum import IntEnum, auto
from itertools import pairwise, takewhile

from bot.compat.adapters.minutes_counterparts import Line, counterparts, read_lines
from bot.domain.common import sentences
from bot.domain.common.comparing.diff import changed_ranges
from bot.domain.common.comparing.merging import (
    MIN_UNIQUE_LENGTH,
    merge_order,
    merge_texts,
)

_WORD = re.compile(r"\w+")
# A shorter sentence, such as "All agreed", may well be meant twice.
_MIN_WORDS = 3
_PARAGRAPH = "\n\n"
# A text's lines in order. A line has the same key in each version that has it.
_Lines = dict[int, Line]


class _Step(IntEnum):
    """What an added line starts. At one place, rows go first and new sections last."""

    NONE = auto()
    LINE = auto()
    PARAGRAPH = auto()
    SECTION = auto()


@dataclass(frozen=True, slots=True, kw_only=True)
class Items:
    """The decisions and actions in the texts, by which their lines are recognised.

    ``wordings`` maps the wordings that an item has had to its identity. Either side has
    ``removed`` some, and both have reworded the ``disputed`` ones.
    """

    wordings: Mapping[str, str] = field(default_factory=dict)
    disputed: frozenset[str] = frozenset()
    removed: frozenset[str] = frozenset()


@dataclass(frozen=True, slots=True, kw_only=True)
class LineChange:
    """A line without and with its edit, and whether that applies unless switched."""

    key: int
    before: str
    after: str
    is_default: bool


def merge_edits(original: str, edited: str, text: str, items: Items) -> Merge:
    """Merge a text with the edits that were made to the original."""
    texts = original, edited, text
    before, after, new = (read_lines(each, items.wordings) for each in texts)
    base = dict(enumerate(before))
    notes = _keyed(new, counterparts(before, new), first=len(before))
    origins = counterparts(before, after)
    origins |= _added_twice(after, origins, notes, base)
    edit = _keyed(after, origins, first=len(before) + len(new))
    edit = _without_repeats(edit, notes, base)
    return Merge(base, edit, notes, items)


def lines_only_in(text: str, other: str) -> tuple[str, ...]:
    """Return the lines of a text that another has nowhere, or less often."""
    own, others = (Counter(map(str.strip, each.split("\n"))) for each in (text, other))
    return tuple(filter(None, own - others))


def _keyed(lines: Sequence[Line], origins: Mapping[int, int], first: int) -> _Lines:
    return {origins.get(at, first + at): line for at, line in enumerate(lines)}


def _added_twice(
    edited: Sequence[Line], origins: Mapping[int, int], notes: _Lines, base: _Lines
) -> dict[int, int]:
    """Return the notes' keys for the edit's new lines that they have added too."""
    own = [at for at in range(len(edited)) if at not in origins]
    keys = [key for key in notes if key not in base]
    pairs = counterparts([notes[key] for key in keys], [edited[at] for at in own])
    candidates = {own[at]: keys[index] for at, index in pairs.items()}
    known = {**origins, **candidates}
    neighbours = set(pairwise(notes))
    found = {}
    for at, key in candidates.items():
        places = {(known.get(at - 1), key), (key, known.get(at + 1))}
        is_distinctive = len("".join(edited[at].words)) >= MIN_UNIQUE_LENGTH
        if is_distinctive or places & neighbours:
            found[at] = key
    return found


def _without_repeats(edit: _Lines, notes: _Lines, base: _Lines) -> _Lines:
    """Remove the edit's new sentences that the notes have added to another line."""
    known = _sentences(base)
    in_notes = _sentences(notes)
    lines = dict(edit)
    for sentence, key in _sentences(edit).items():
        if sentence not in known and in_notes.get(sentence, key) != key:
            rest = re.sub(rf"{re.escape(sentence)}\.?(?: |$)", "", lines[key].text)
            lines[key] = lines[key]._replace(text=rest.rstrip("- "))
    return lines


def _sentences(lines: _Lines, min_words: int = _MIN_WORDS) -> dict[str, int]:
    """Return the key of each sentence's line, except in tables and headings."""
    found: dict[str, int] = {}
    for key, line in lines.items():
        if not line.text.startswith(("|", "#")):
            for each in sentences.split(line.text.lstrip("- ")):
                if len(each.split()) >= min_words:
                    found[each.removesuffix(".")] = key  # a bullet may have no stop
    return found


@dataclass(frozen=True, slots=True)
class Merge:
    """The lines of the original, edited and new text."""

    base: _Lines
    edit: _Lines
    notes: _Lines
    items: Items

    def result(self, switched: Collection[LineChange] = ()) -> str:
        """Return the merged text, with some changes the opposite of their default."""
        texts = self._default_texts()
        for change in set(self._changes(texts)).intersection(switched):
            texts[change.key] = change.before if change.is_default else change.after
        lines = self.edit | self.notes
        for key, rows in self._table_heads().items():
            texts[key] = lines[key].text if any(map(texts.get, rows)) else ""
        return self._joined(texts)

    def changes(self) -> tuple[LineChange, ...]:
        """Return every edit that the notes lack, in the order of the text."""
        return tuple(self._changes(self._default_texts()))

    def removed_by_both(self) -> tuple[str, ...]:
        """Return the original's lines that neither text has in a recognisable form."""
        remaining = self.edit | self.notes
        gone = (line for key, line in self.base.items() if key not in remaining)
        return tuple(line.text for line in gone if line.words)

    def own_lines(self) -> tuple[str, ...]:
        """Return the lines that only the new text has."""
        versions = map(self._versions, self.notes)
        return tuple(new for *others, new in versions if new not in others)

    def _changes(self, texts: Mapping[int, str]) -> Iterator[LineChange]:
        heads = self._table_heads()
        for key, merged in texts.items():
            old, edited, new = self._versions(key)
            if edited not in {old, new} and key not in heads:
                is_default = merged != new
                after = merged if is_default else edited
                yield LineChange(
                    key=key, before=new, after=after, is_default=is_default
                )

    def _table_heads(self) -> dict[int, list[int]]:
        """Return the rows under each header and rule that only one text has."""
        heads = {}
        for lines, others in ((self.edit, self.notes), (self.notes, self.edit)):
            for header, rule, *rows in _tables(lines):
                if rows and header not in others and rule not in others:
                    heads[header] = heads[rule] = rows
        return heads

    def _default_texts(self) -> dict[int, str]:
        overruled = {*self._overruled_rewrites(), *self._overruled_moves()}
        texts = {key: self._line(key, overruled) for key in self._order()}
        while keys := set(self._lines_with_losses(texts)):
            texts |= {key: self.notes[key].text for key in keys}
        return texts

    def _lines_with_losses(self, texts: Mapping[int, str]) -> Iterator[int]:
        """Yield the lines whose sentence has moved into an edit that was overruled."""
        in_edit = _sentences(self.edit, min_words=1)
        for sentence, key in _sentences(self.notes, min_words=1).items():
            is_changed = texts[key] != self.notes[key].text
            if is_changed and sentence in in_edit:
                places = texts[key], texts[in_edit[sentence]]
                if not any(sentence in each for each in places):
                    yield key

    def _versions(self, key: int) -> list[str]:
        texts = self.base, self.edit, self.notes
        return [lines[key].text if key in lines else "" for lines in texts]

    def _line(self, key: int, overruled: set[int]) -> str:
        """Return a line's merged text, which is empty if it is deleted."""
        old, edited, new = self._versions(key)
        if edited in {old, new} or key in overruled:
            return new
        if new == old:
            return edited
        if not (old and edited and new and self._has_same_items(key)):
            return new
        combined = _merge_line(old, edited, new)
        # Similar sentences may be about different things, unless they state one item.
        is_written = all(e in edited or e in new for e in sentences.split(combined))
        return combined if is_written or self.base[key].items else new

    def _has_same_items(self, key: int) -> bool:
        """Whether both sides' changes to a line are about the same things."""
        before = self.base[key].items
        edited = self.edit[key].items
        new = self.notes[key].items
        is_gone = before - (edited & new) or before & self.items.removed
        is_replaced = is_gone and (edited | new) - before
        return not (is_replaced or before & self.items.disputed)

    def _is_untouched(self, key: int) -> bool:
        return key in self.notes and self.notes[key].text == self.base[key].text

    def _overruled_moves(self) -> Iterator[int]:
        """Yield both lines of each moved sentence that the notes have in neither."""
        in_edit = _sentences(self.edit)
        in_notes = _sentences(self.notes)
        for sentence, key in _sentences(self.base).items():
            target = in_edit.get(sentence, key)
            if target != key and in_notes.get(sentence) not in {key, target}:
                yield from (key, target)

    def _overruled_rewrites(self) -> Iterator[int]:
        """Yield the old and new lines of rewritten passages that the notes change."""
        keys = list(self.edit)
        for span in changed_ranges(list(self.base), keys):
            old = [key for key in range(span.start, span.end) if key not in self.edit]
            new = keys[span.new_start : span.new_end]
            new = [key for key in new if key not in self.base]
            if new and not all(map(self._is_untouched, old)):
                yield from old + new

    def _order(self) -> list[int]:
        """Place each line that only one text has after the shared line above it."""
        notes, edit = map(self._with_deleted, (self.notes, self.edit))
        shared = merge_order(
            list(self.base),
            [key for key in notes if key in self.base or key in self.edit],
            [key for key in edit if key in self.base],
        )
        positions = {key: (at, _Step.NONE) for at, key in enumerate(shared)}
        for keys, lines in ((notes, self.notes), (edit, self.edit)):
            for above, key in pairwise([-1, *keys]):
                if key not in positions:
                    at, step = positions.get(above, (-1, _Step.NONE))
                    own = _step_to(lines[key]) if above in lines else _Step.NONE
                    positions[key] = at, max(step, own)
        return sorted(positions, key=positions.__getitem__)

    def _with_deleted(self, lines: _Lines) -> list[int]:
        """Return a text's keys, with deleted lines above whatever replaces them."""
        keys = list(lines)
        for span in reversed([*changed_ranges(list(self.base), keys)]):
            deleted = [key for key in range(span.start, span.end) if key not in lines]
            keys[span.new_start : span.new_start] = deleted
        return keys

    def _joined(self, texts: Mapping[int, str]) -> str:
        base, edit, notes = map(_gaps, (self.base, self.edit, self.notes))
        gaps = base | notes | dict(edit.items() - base.items())
        lines = self.edit | self.notes
        keys = [key for key, text in texts.items() if text]
        parts = [texts[key] for key in keys[:1]]
        for above, key in pairwise(keys):
            usual = _gap_between(lines[above], lines[key])
            parts += [gaps.get((above, key), usual), texts[key]]
        return "".join(parts)


def _tables(lines: _Lines) -> Iterator[list[int]]:
    """Yield the keys of each table's header, rule and rows."""

    def is_row(key: int) -> bool:
        return lines[key].text.startswith("|") and _PARAGRAPH not in lines[key].gap

    keys = list(lines)
    for at, (header, rule) in enumerate(pairwise(keys)):
        if is_row(rule) and "--" in lines[rule].text and not lines[rule].words:
            yield [header, *takewhile(is_row, keys[at + 1 :])]


def _merge_line(old: str, edited: str, new: str) -> str:
    """Return a line with both sides' changes, unless those may not fit together."""
    for one, other in ((edited, new), (new, edited)):
        if any(sentence not in other for sentence in _replaced_sentences(old, one)):
            return new
    merged = merge_texts(old, edited, new).theirs
    # Both may have added the same thing to a list, in different places.
    repeated = _words(merged) - (_words(edited) | _words(new))
    if repeated.keys() - _words(old).keys():
        return new
    return merged


def _replaced_sentences(old: str, new: str) -> list[str]:
    """Return the sentences of a paragraph that are gone, rather than reworded."""
    before, after = (read_lines("\n".join(sentences.split(e)), {}) for e in (old, new))
    remaining = set(counterparts(before, after).values())
    gone = [each.text for at, each in enumerate(before) if at not in remaining]
    return gone if len(before) > 1 else []


def _words(text: str) -> Counter[str]:
    return Counter(_WORD.findall(text))


def _step_to(line: Line) -> _Step:
    if line.text.startswith("#"):
        return _Step.SECTION
    return _Step.PARAGRAPH if _PARAGRAPH in line.gap else _Step.LINE


def _gap_between(above: Line, line: Line) -> str:
    """Return the break between two lines that are neighbours in no version."""
    starts = {each.text.lstrip()[:1] for each in (above, line)}
    if starts in ({"|"}, {"-"}):
        return "\n"
    return line.gap if line.gap and starts.isdisjoint("|-#") else _PARAGRAPH


def _gaps(lines: _Lines) -> dict[tuple[int, int], str]:
    return {(above, key): lines[key].gap for above, key in pairwise(lines)}
