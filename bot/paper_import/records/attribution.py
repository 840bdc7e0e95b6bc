"""Assigns each line of an edited passage to the field that it belongs to."""

import re
from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cache
from itertools import zip_longest
from typing import NamedTuple

from bot.domain.common.comparing.diff import (
    DiffRange,
    changed_ranges,
    equal_ranges,
    pair_paragraphs,
    similarity,
)
from bot.domain.whitepaper.paper_import.record_fields import TITLE
from bot.paper_import.records.lines import Line, as_first
from bot.paper_import.records.placement import Slot

_TOKEN = re.compile(r"\w+|[^\w\s]")
_NUMBER = re.compile(r"[0-9]+")
# What may be a label that was retyped without its bold.
_PLAIN_LABEL = re.compile(r"[^\W\d]+(?: [^\W\d]+){0,3}(?: \([^()]{1,60}\))?[.:](?= \S)")
_LAST_BRACKETS = re.compile(r" ?\([^()]*\)$")
_MIN_SIMILARITY = 50  # per cent
_MIN_LABEL_SIMILARITY = 70
_MIN_LENGTH_SHARE = 0.6
# Comparing every line with every other takes about a second at this size.
_MAX_COMPARISONS = 20_000
# Scores for pairing two lines, on top of their similarity in per cent.
_SAME_LABEL = 200
_SAME_SHAPE = 30
_NEVER = -1.0
# An old line and the new one that it became; None for one that was added or deleted.
_Pair = tuple[int | None, int | None]


@dataclass(frozen=True, slots=True, kw_only=True)
class PassageLayout:
    """A printed passage and where its fields are.

    ``paragraphs`` are the fields that can take more lines, and ``labels`` maps printed
    labels to fields. A paragraph that is added away from these goes to the last one
    before it that is ``open_ended``, or else to the field ``default``. One that is
    added right below the heading goes to ``opening``, if that is set.
    """

    lines: Sequence[Line]
    slots: Sequence[Slot]
    paragraphs: Collection[str]
    open_ended: Collection[str]
    labels: Mapping[str, str]
    default: str
    opening: str = ""


class Leftover(NamedTuple):
    """A change to text that belongs to no field."""

    before: str
    after: str


@dataclass(slots=True)
class FieldChanges:
    """The lines of each field as printed and as edited, and all other changes."""

    printed: dict[str, list[Line]] = field(default_factory=lambda: defaultdict(list))
    edited: dict[str, list[Line]] = field(default_factory=lambda: defaultdict(list))
    leftovers: list[Leftover] = field(default_factory=list)

    @property
    def fields(self) -> list[str]:
        """The fields that were edited, in reading order."""
        names = dict.fromkeys((*self.printed, *self.edited))
        return [name for name in names if self.printed[name] != self.edited[name]]


def attribute(layout: PassageLayout, edited: Sequence[Line]) -> FieldChanges:
    """Divide an edited passage into its fields; no new text is left unaccounted for."""
    return _Reader(layout, edited).read()


def _append(lines: list[Line], line: Line) -> None:
    if line.text:
        lines.append(line if lines else as_first(line))


class _Reader:
    def __init__(self, layout: PassageLayout, edited: Sequence[Line]) -> None:
        self._layout = layout
        self._old = layout.lines
        self._new = edited
        self._slots = defaultdict[int, list[Slot]](list)
        for slot in sorted(layout.slots, key=lambda slot: (slot.line, slot.start)):
            self._slots[slot.line].append(slot)
        self._labels = set(layout.labels)
        for at, line in enumerate(self._old):
            # Bold words at the start of a field's own text are not labels.
            if line.label and all(slot.start for slot in self._slots[at]):
                self._labels.add(line.label)
        self._fixed_texts = {
            line.text for at, line in enumerate(self._old) if not self._slots[at]
        }
        self._changes = FieldChanges()

    def read(self) -> FieldChanges:
        # The field that the previous line belongs to, if it can take another line.
        adjacent = ""
        earlier = self._layout.default
        following = 0
        for at, new_at in self._pairs():
            if at is not None:
                self._read_pair(at, new_at)
                following = at + 1
                if new_at is None:
                    continue
                adjacent = self._paragraph_field(at)
                if at == 0 and self._layout.opening:
                    adjacent = self._layout.opening
            elif new_at is not None:
                nearest = adjacent or self._starting_at(following) or earlier
                adjacent = self._read_added(self._new[new_at], nearest)
            if adjacent in self._layout.open_ended:
                earlier = adjacent
        return self._changes

    def _paragraph_field(self, at: int) -> str:
        slots = self._slots[at]
        name = slots[-1].field if slots else ""
        return name if name in self._layout.paragraphs else ""

    def _starting_at(self, at: int) -> str:
        """Return the field that fills an old line from its first character."""
        name = self._paragraph_field(at)
        return name if name and self._slots[at][0].start == 0 else ""

    def _label_in(self, line: Line) -> str:
        labels = (label for label in self._labels if line.text.startswith(label))
        return max(labels, key=len, default="")

    def _read_added(self, line: Line, nearest: str) -> str:
        """Place an added line, and return the field that took it."""
        label = self._label_in(line)
        name = self._layout.labels.get(label, "" if label else nearest)
        if not name or line.text in self._fixed_texts:
            self._changes.leftovers.append(Leftover("", line.text))
            return ""
        text = line.part(len(label), len(line.text))
        if label and line.is_bold:
            text = text.without_bold()
        _append(self._changes.edited[name], text)
        return name if name in self._layout.paragraphs else ""

    def _read_pair(self, at: int, new_at: int | None) -> None:
        old = self._old[at]
        slots = self._slots[at]
        for slot in slots:
            _append(self._changes.printed[slot.field], old.part(slot.start, slot.end))
        ranges = [(slot.start, slot.end) for slot in slots]
        if new_at is None:
            if not self._is_text_line(at):
                self._changes.leftovers.append(Leftover(old.text, ""))
            return
        new = self._new[new_at]
        new_ranges = self._ranges_in(new, at)
        for slot, found in zip(slots, new_ranges, strict=True):
            text = new.part(*found) if found else old.part(slot.start, slot.end)
            # Text that is typed over a bold label becomes bold itself.
            if old.label and slot.start and new.is_bold:
                text = text.without_bold()
            _append(self._changes.edited[slot.field], text)
        before = _outside(old.text, ranges)
        after = _outside(new.text, [found for found in new_ranges if found])
        if before == after and all(new_ranges):
            return
        if self._is_text_line(at):
            self._changes.leftovers.append(Leftover(before, after))
        else:
            self._changes.leftovers.append(Leftover(old.text, new.text))

    def _is_text_line(self, at: int) -> bool:
        """Whether an old line is one field's text, perhaps with a label or a number."""
        slots = self._slots[at]
        if len(slots) != 1:
            return False
        line = self._old[at]
        rest = _outside(line.text, [(slots[0].start, slots[0].end)])
        has_own_line = slots[0].field in {TITLE, *self._layout.paragraphs}
        return has_own_line or rest in {"", line.label}

    def _ranges_in(self, new: Line, at: int) -> list[tuple[int, int] | None]:
        """Return where each field of an old line is in the new one, if clear."""
        old = self._old[at]
        slots = self._slots[at]
        if not self._is_text_line(at):
            return [*_ranges_between_words(old.text, slots, new.text)]
        prefix = old.text[: slots[0].start].strip()
        start = _prefix_length(prefix, old.text[slots[0].start :], new)
        suffix = _suffix_length(old.text[slots[0].end :].strip(), new.text[start:])
        return [(start, len(new.text) - suffix)]

    # --- Pairing old and new lines ---

    def _pairs(self) -> Iterator[_Pair]:
        old = [line.text for line in self._old]
        new = [line.text for line in self._new]
        if any(slot.field == TITLE for slot in self._slots[0]):
            new[0] = old[0]  # the headings belong together, whatever they say
        end = DiffRange(len(old), len(old), len(new), len(new))
        done = DiffRange(0, 0, 0, 0)
        for span in (*changed_ranges(old, new), end):
            same = range(done.end, span.start), range(done.new_end, span.new_start)
            yield from zip(*same, strict=True)
            size = (span.end - span.start) * (span.new_end - span.new_start)
            if size <= _MAX_COMPARISONS:
                yield from self._best_pairs(span)
            else:
                yield from _quick_pairs(old, new, span)
            done = span

    def _best_pairs(self, span: DiffRange) -> Iterator[_Pair]:
        """Pair the lines of a changed range in order, with the highest total score."""
        score = cache(self._score)
        totals = defaultdict[tuple[int, int], float](float)
        for at in reversed(range(span.start, span.end)):
            for new_at in reversed(range(span.new_start, span.new_end)):
                totals[at, new_at] = max(
                    totals[at + 1, new_at + 1] + score(at, new_at),
                    totals[at + 1, new_at],
                    totals[at, new_at + 1],
                )
        at = span.start
        new_at = span.new_start
        while at < span.end and new_at < span.new_end:
            if totals[at, new_at] == totals[at + 1, new_at + 1] + score(at, new_at):
                yield at, new_at
                at += 1
                new_at += 1
            elif totals[at, new_at] == totals[at + 1, new_at]:
                yield at, None
                at += 1
            else:
                yield None, new_at
                new_at += 1
        yield from ((deleted, None) for deleted in range(at, span.end))
        yield from ((None, added) for added in range(new_at, span.new_end))

    def _score(self, at: int, new_at: int) -> float:
        """Rate how likely a new line is the edited form of an old one.

        A translation has few words in common with its original, but it has a similar
        length, the same figures and the same kind of label.
        """
        old = self._old[at]
        new = self._new[new_at]
        alike = similarity(old.text, new.text)
        if label := self._label_in(new):
            return _SAME_LABEL + alike if old.text.startswith(label) else _NEVER
        is_split_off = any(new.text in line.text for line in self._old)
        is_labelled = bool(_label_of(new, old.label)) and not is_split_off
        has_same_start = bool(old.label) == is_labelled
        lengths = sorted((len(old.text), len(new.text)))
        length_share = lengths[0] / max(lengths[1], 1)
        figures = set(_NUMBER.findall(old.text))
        new_figures = set(_NUMBER.findall(new.text))
        figure_share = len(figures & new_figures) / max(len(figures | new_figures), 1)
        if alike < _MIN_SIMILARITY and not (old.label and is_labelled):
            if not self._is_text_line(at):
                return _NEVER
            # A labelled paragraph may have been deleted, and the one above extended.
            is_rewrite = figure_share or length_share >= _MIN_LENGTH_SHARE
            if old.label and (is_split_off or not is_rewrite):
                return _NEVER
        is_same_shape = has_same_start and old.block.kind is new.block.kind
        shares = (1.0 if is_same_shape else 0.0, length_share, figure_share)
        return alike + _SAME_SHAPE * sum(shares)


def _label_of(line: Line, former: str) -> str:
    """Return the label that an edited line starts with, in bold or retyped without.

    Without bold, more words than in the ``former`` label are taken for a sentence.
    """
    plain = _PLAIN_LABEL.match(line.text)
    if line.label or plain is None:
        return line.label
    return plain[0] if len(plain[0].split()) <= len(former.split()) else ""


def _quick_pairs(
    old: Sequence[str], new: Sequence[str], part: DiffRange
) -> Iterator[_Pair]:
    """Pair the lines of a range that is too long to compare each with each."""
    at = part.start
    new_at = part.new_start
    lines = old[part.start : part.end], new[part.new_start : part.new_end]
    for span in pair_paragraphs(*lines):
        olds = range(part.start + span.start, part.start + span.end)
        news = range(part.new_start + span.new_start, part.new_start + span.new_end)
        yield from zip(range(at, olds.start), range(new_at, news.start), strict=True)
        yield from zip_longest(olds, news)
        at = olds.stop
        new_at = news.stop
    yield from zip(range(at, part.end), range(new_at, part.new_end), strict=True)


def _outside(text: str, ranges: Sequence[tuple[int, int]]) -> str:
    """Return the words of a line that are in none of the ranges."""
    parts = []
    at = 0
    for start, end in ranges:
        parts.append(text[at:start])
        at = end
    return " ".join(" ".join([*parts, text[at:]]).split())


def _prefix_length(prefix: str, text: str, new: Line) -> int:
    """Return the length of the label before a field's ``text``, even if edited."""
    if new.text.startswith(prefix):
        return len(prefix)
    label = _label_of(new, prefix)
    # The field's own first words may look like a label.
    is_own_text = similarity(label, text[: len(label)]) >= _MIN_LABEL_SIMILARITY
    return 0 if is_own_text else len(label)


def _suffix_length(suffix: str, text: str) -> int:
    """Return the length of the fixed text after a field, such as a record's number."""
    if suffix and suffix in text:
        return len(text) - text.rindex(suffix)
    brackets = _LAST_BRACKETS.search(text) if suffix else None
    if brackets and similarity(brackets[0], suffix) >= _MIN_SIMILARITY:
        return len(brackets[0])
    return 0


def _ranges_between_words(
    old: str, slots: Sequence[Slot], new: str
) -> Iterator[tuple[int, int] | None]:
    """Find fields in a line with other text, by the unchanged words beside them."""
    tokens = [*_TOKEN.finditer(old)]
    new_tokens = [*_TOKEN.finditer(new)]
    # The new offset of each unchanged token's start and end, by the old one.
    starts = {len(old): len(new)}
    ends = {0: 0}
    for same in equal_ranges([t[0] for t in tokens], [t[0] for t in new_tokens]):
        pairs = tokens[same.start : same.end], new_tokens[same.new_start : same.new_end]
        for token, new_token in zip(*pairs, strict=True):
            starts[token.start()] = new_token.start()
            ends[token.end()] = new_token.end()
    for slot in slots:
        start = ends.get(len(old[: slot.start].rstrip()))
        end = starts.get(len(old) - len(old[slot.end :].lstrip()))
        yield None if start is None or end is None else (start, end)
