"""Reads a list item that quotes a practice."""

import re
from typing import NamedTuple, Self

_ITEM = re.compile(
    r"(?:[-*+]|\d{1,2}[.)]) (?P<before>(?:[^*]{1,2000}[.!?] )?)"
    r"(?P<source>.{0,500}?\b(?P<ref>P-\d+)\)): ?[“\"„«\u2018'](?P<rest>.+)"
)
# We end each quotation with a full stop, which an editor may move past the mark.
_END = re.compile(r"(?<=[.!?…])[)”\"]* ?[”\"“»\u2019']|[”\"“»\u2019'](?=[.,;]|$)")
_MAX_INNER = 20


class Quotation(NamedTuple):
    """A practice's ``words`` with their source, and any ``remark`` around them."""

    ref: str
    source: str
    words: str
    remark: str

    @classmethod
    def parse(cls, item: str) -> Self | None:
        """Read a list item, whichever quotation marks it has."""
        match = _ITEM.fullmatch(" ".join(item.split())) if "):" in item else None
        if match is None:
            return None
        rest = match["rest"]
        ends = [mark.end() - 1 for mark in _END.finditer(rest)] or [len(rest)]
        balanced = (at for at in ends[:_MAX_INNER] if _is_balanced(rest[:at]))
        end = next(balanced, ends[-1])
        remark = match["before"] + rest[end + 1 :].lstrip(".,; ")
        return cls(match["ref"], match["source"], rest[:end].strip(), remark.strip())


def quoted_refs(text: str) -> set[str]:
    """Return the practices that a text's list items quote."""
    return {item.ref for item in map(Quotation.parse, text.split("\n")) if item}


def _is_balanced(words: str) -> bool:
    """Whether every quotation within a quotation has ended."""
    opened = re.findall(r"(?<![^\s(])[“\"„«\u2018']", words)
    closed = re.findall(r"(?<=\S)[”\"“»\u2019'](?!\w)", words)
    return len(opened) <= len(closed)
