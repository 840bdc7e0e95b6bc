"""Find a wording in Markdown, and follow that passage through edits."""

import html
import re
from bisect import bisect_left
from collections.abc import Iterator
from functools import cached_property
from typing import NamedTuple

from bot.domain.common.comparing.diff import equal_ranges, pair_paragraphs, similarities

_WORD = re.compile(r"(?:[^\s:]|:(?=[\d/]))+:?")
# Before a small letter, a line break only wraps a sentence.
_SEPARATOR = re.compile(r" *(?:\Z|\n(?![a-z])|[|(]|[-\u2013\u2014] )")
_MARKS = "*_\"'“”\u2018\u2019()"
_STOPS = ".!?;:"
_BOLD = "**"
# Per cent; short lines that share only a label such as "Decision:" stay below it.
_MIN_SIMILARITY = 70


class _Word(NamedTuple):
    key: str
    start: int
    end: int
    line: int
    ends_clause: bool


class Words:
    """A text as its words. A passage is a range of their indexes."""

    def __init__(self, markdown: str) -> None:
        self.markdown = markdown
        self._words = list(_split(markdown))
        self.keys = [word.key for word in self._words]

    def find(self, wording: "Words") -> Iterator[range]:
        """Yield the passages with this wording, except where a sentence runs on."""
        for start in self._starts.get("".join(wording.keys[:1]), ()):
            stop = start + len(wording.keys)
            if self.keys[start:stop] == wording.keys and self.is_boundary(stop):
                yield range(start, stop)

    def is_boundary(self, index: int) -> bool:
        """Whether a sentence, label or table cell ends before this word."""
        return index == 0 or self._words[index - 1].ends_clause

    def starts_sentence(self, index: int) -> bool:
        """Whether a full stop comes before this word."""
        return index > 0 and self.markdown[self._words[index - 1].end - 1] == "."

    def offsets(self, passage: range) -> tuple[int, int]:
        """Return where a passage starts and ends in the text."""
        return self._words[passage[0]].start, self._words[passage[-1]].end

    def lines_of(self, passage: range) -> range:
        """Return the numbers of the lines that a passage is on."""
        return range(self._words[passage[0]].line, self._words[passage[-1]].line + 1)

    def on_lines(self, first: int, last: int) -> range:
        """Return the passage that fills these lines."""
        start = bisect_left(self._words, first, key=lambda word: word.line)
        stop = bisect_left(self._words, last + 1, key=lambda word: word.line)
        return range(start, stop)

    @cached_property
    def _starts(self) -> dict[str, list[int]]:
        starts: dict[str, list[int]] = {}
        for index, key in enumerate(self.keys):
            starts.setdefault(key, []).append(index)
        return starts


class Edit:
    """The change from one text to another."""

    def __init__(self, old: Words, new: Words) -> None:
        self._old = old
        self._new = new
        self._removed = [line.rstrip() for line in old.markdown.split("\n")]
        self._added = [line.rstrip() for line in new.markdown.split("\n")]
        pairs = pair_paragraphs(self._removed, self._added)
        self._in_place = {p.start: p.new_start for p in pairs if not p.is_empty}
        self._unchanged: dict[int, int] = {}
        for span in equal_ranges(self._removed, self._added):
            for target, line in enumerate(range(span.start, span.end), span.new_start):
                self._unchanged[line] = target
                self._removed[line] = ""
                self._added[target] = ""

    def follow(self, passage: range) -> range:
        """Return what a passage has become, which is empty if it was deleted."""
        lines = self._old.lines_of(passage)
        kept = [line for line in map(self._new_line, lines) if line is not None]
        if not kept:
            return range(0)
        old = self._old.on_lines(lines[0], lines[-1])
        new = self._new.on_lines(kept[0], kept[-1])
        same = dict(self._same_words(old, new))
        # It lies between the nearest words around it that are still there.
        start = max((same[i] + 1 for i in same if i < passage.start), default=new.start)
        stop = min((same[i] for i in same if i >= passage.stop), default=new.stop)
        # Whole sentences added before or after an intact passage are not part of it.
        own = [same[index] for index in passage if index in same]
        if len(own) == len(passage):
            if self._new.starts_sentence(own[0]):
                start = own[0]
            if self._new.starts_sentence(own[-1] + 1):
                stop = own[-1] + 1
        return range(start, stop)

    def _new_line(self, line: int) -> int | None:
        """Pair changed lines by their content first, as they may also have moved."""
        if line in self._unchanged:
            return self._unchanged[line]
        closest = _closest(self._removed[line], self._added)
        for target in (closest, self._in_place.get(line)):
            if target is None:
                continue
            if _closest(self._added[target], self._removed) in {line, None}:
                return target
        return None

    def _same_words(self, old: range, new: range) -> Iterator[tuple[int, int]]:
        before = self._old.keys[old.start : old.stop]
        after = self._new.keys[new.start : new.stop]
        for start, end, new_start, new_end in equal_ranges(before, after):
            yield from zip(old[start:end], new[new_start:new_end], strict=True)


def is_same_wording(markdown: str, text: str) -> bool:
    """Whether Markdown says a plain text, apart from case, markup and punctuation."""
    return Words(markdown).keys == Words(html.escape(text)).keys


def in_place_of(old: str, new: str) -> str:
    """Return a wording with the case, full stop and markup to replace another."""
    if old.split(maxsplit=1)[0] == new.split(maxsplit=1)[0].lower():
        new = new[0].lower() + new[1:]
    if old.rstrip(_MARKS).endswith(".") and not _has_stop(html.unescape(new)):
        new += "."
    if old.count(_BOLD) % 2:  # the bold text goes beyond the passage
        return _BOLD + new if old.startswith(_BOLD) else new + _BOLD
    return new


def _closest(line: str, others: list[str]) -> int | None:
    scores = similarities(line, others, _MIN_SIMILARITY) if line else {}
    return max(scores, key=scores.__getitem__, default=None)


def _has_stop(text: str) -> bool:
    return text.rstrip(_MARKS).endswith(tuple(_STOPS))


def _split(markdown: str) -> Iterator[_Word]:
    line = 0
    counted = 0
    for match in _WORD.finditer(markdown):
        start, end = match.span()
        line += markdown.count("\n", counted, start)
        counted = start
        word = html.unescape(match[0]).replace("*", "").replace("\u2019", "'")
        key = word.strip(f"{_MARKS}{_STOPS},").casefold()
        if key.strip("-\u2013\u2014|#"):
            ends_clause = _has_stop(word) or bool(_SEPARATOR.match(markdown, end))
            yield _Word(key, start, end, line, ends_clause)
