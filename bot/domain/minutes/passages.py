"""Find the passages of a Markdown text that have a wording."""

import html
import re
from collections.abc import Iterator
from functools import cached_property
from typing import NamedTuple

_WORD = re.compile(r"(?:[^\s:]|:(?=[\d/]))+:?")
# Before a small letter, a line break only wraps a sentence.
_SEPARATOR = re.compile(r" *(?:\Z|\n(?![a-z])|[|(]|[-\u2013\u2014] )")
_MARKS = "*_\"'“”\u2018\u2019()"
_STOPS = ".!?;:"
_BOLD = "**"
# A shorter start, as in "Budget: approved", may only be a heading or a label.
_MIN_CLAUSE = 4


class _Word(NamedTuple):
    key: str
    start: int
    end: int
    ends_clause: bool


class Words:
    """A text as its words. A passage is a range of their indexes."""

    def __init__(self, markdown: str) -> None:
        self.markdown = markdown
        self._words = list(_split(markdown))
        self.keys = [word.key for word in self._words]

    def find(self, wording: Words) -> Iterator[range]:
        """Yield the passages with this wording, except where a sentence runs on."""
        for start in self._starts.get("".join(wording.keys[:1]), ()):
            stop = start + len(wording.keys)
            if self.keys[start:stop] == wording.keys and self.is_boundary(stop):
                yield range(start, stop)

    def locate(self, wording: Words) -> list[range]:
        """Return the passages with a wording, or else the only one with its start.

        A motion is recorded without some of its sentences, such as who seconded it.
        """
        if found := [*self.find(wording)]:
            return found
        found = [*self.find(wording.first_clause())]
        return found if len(found) == 1 else []

    def first_clause(self) -> Words:
        """Return the words up to the first boundary after any label."""
        ends = (word.end for word in self._words[_MIN_CLAUSE - 1 :] if word.ends_clause)
        return Words(self.markdown[: next(ends, 0)])

    def is_boundary(self, index: int) -> bool:
        """Whether a sentence, label or table cell ends before this word."""
        return index == 0 or self._words[index - 1].ends_clause

    def offsets(self, passage: range) -> tuple[int, int]:
        """Return where a passage starts and ends in the text."""
        return self._words[passage[0]].start, self._words[passage[-1]].end

    @cached_property
    def _starts(self) -> dict[str, list[int]]:
        starts: dict[str, list[int]] = {}
        for index, key in enumerate(self.keys):
            starts.setdefault(key, []).append(index)
        return starts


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


def _has_stop(text: str) -> bool:
    return text.rstrip(_MARKS).endswith(tuple(_STOPS))


def _split(markdown: str) -> Iterator[_Word]:
    for match in _WORD.finditer(markdown):
        start, end = match.span()
        word = html.unescape(match[0]).replace("*", "").replace("\u2019", "'")
        key = word.strip(f"{_MARKS}{_STOPS},").casefold()
        if key.strip("-\u2013\u2014|#"):
            ends_clause = _has_stop(word) or bool(_SEPARATOR.match(markdown, end))
            yield _Word(key, start, end, ends_clause)
