"""Consecutive numbers for a published edition: "Practice 4" instead of P-5.

The group's own numbers have gaps, which mean nothing to outsiders. Heading ids keep
them, and the front matter records the order, so the change can be reversed.
"""

import re
from collections.abc import Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import Self

from bot.domain.whitepaper.markup import syntax

_NOUNS = {"P": "Practice", "R": "Recommendation"}
# Word may replace the hyphen. A further digit would make it a code, as in P-1.2.
_REFERENCE = r"(?<![\w/-])(?P<kind>[PR])[-\u2010\u2011](?P<number>\d{1,9})\b(?!\.\d)"
# Not the name of a legal act, such as Recommendation 2019/243.
CONSECUTIVE_NUMBER = re.compile(
    r"\b(?P<noun>Practice|Recommendation)[ \u00a0](?P<number>\d{1,4})\b(?![./]\d)"
)
# Addresses, ids and markers must stay as they are.
_VERBATIM = rf"https?://[^\s)>]+|{syntax.ANY_ID}|<!-- sig:[^\n]*"
# "Practice 4" replaces all of "the practice P-5".
_LEADING_NOUN = r"(?:\b(?:[Tt]he )?(?:[Pp]ractice|[Rr]ecommendation)s? )?"
_TO_REPLACE = re.compile(f"{_VERBATIM}|{_LEADING_NOUN}{_REFERENCE}")
# The last two references of a list, but not "Unlike P-1, P-6 failed".
_LIST_END = re.compile(r"(?m)\b[PR].\d+, [PR].\d+(?= ?(?:[).;|]|$))")
_OMITTED = "not included in this edition"
_ORDER_LINE = re.compile(r'^order: "(?P<ids>[pr\d -]*)"$', re.MULTILINE)


@dataclass(frozen=True)
class Numbering:
    """The references of the printed records, such as P-5, in reading order.

    Without any, as for a draft, texts are left unchanged. ``omitted`` are the group's
    other records: readers would mistake P-6 for Practice 6, so they get no number.
    """

    order: tuple[str, ...] = ()
    omitted: frozenset[str] = frozenset()

    @classmethod
    def of_edition(cls, markdown: str) -> Self:
        """Return the numbering that an edition was printed with."""
        front_matter = syntax.FRONT_MATTER.match(markdown)
        line = _ORDER_LINE.search(front_matter["yaml"]) if front_matter else None
        if line is None:
            return cls()
        ids = re.findall(r"[pr]-\d+", line["ids"])
        return cls(tuple(record_id.upper() for record_id in ids))

    @property
    def metadata(self) -> Mapping[str, str]:
        """The front matter that ``of_edition`` reads."""
        return {"order": " ".join(self.order).lower()} if self.order else {}

    @cached_property
    def labels(self) -> Mapping[str, str]:
        """What readers see instead of each reference."""
        labels = {}
        for kind, noun in _NOUNS.items():
            refs = [ref for ref in self.order if ref.startswith(kind)]
            for number, ref in enumerate(refs, start=1):
                labels[ref] = f"{noun} {number}"
        return labels

    @cached_property
    def _positions(self) -> Mapping[str, int]:
        return {ref: position for position, ref in enumerate(self.order)}

    def position(self, ref: str) -> int:
        """Return a sort key that puts references in reading order."""
        return self._positions.get(ref, len(self.order))

    def apply(self, text: str) -> str:
        """Replace the group's numbers."""

        def label(match: re.Match[str]) -> str:
            if not match["kind"]:
                return match[0]
            if _ref(match) in self.omitted:
                return f"a {_NOUNS[match['kind']].lower()} {_OMITTED}"
            return self.labels.get(_ref(match), match[0])

        if not self.order:
            return text
        return _TO_REPLACE.sub(label, _LIST_END.sub(self._with_and, text))

    def _with_and(self, pair: re.Match[str]) -> str:
        """Avoid "Practice 1, a practice not included", which reads as one practice."""
        if self.omitted.isdisjoint(references_in(pair[0])):
            return pair[0]
        return pair[0].replace(", ", " and ")

    def restore(self, text: str) -> str:
        """Turn consecutive numbers back into the group's own."""
        refs = {label: ref for ref, label in self.labels.items()}

        def ref(match: re.Match[str]) -> str:
            return refs.get(f"{match['noun']} {match['number']}", match[0])

        return CONSECUTIVE_NUMBER.sub(ref, text) if self.order else text


def references_in(text: str) -> list[str]:
    """Return the practices and recommendations that a text refers to, once each."""
    matches = _TO_REPLACE.finditer(text)
    return [*dict.fromkeys(_ref(match) for match in matches if match["kind"])]


def with_group_numbers(markdown: str) -> str:
    """Return an edition's Markdown with the group's own numbers."""
    return Numbering.of_edition(markdown).restore(markdown)


def restore_omitted(edited: str, *, printed: str, stored: str) -> str:
    """Put references to unprinted records back into the lines that were not edited."""
    described = [line for line in printed.split("\n") if _OMITTED in line]
    originals = {}
    for line in described:
        # The text around the description identifies the stored line.
        parts = re.split(rf"a \w+ {_OMITTED}", line)
        pattern = rf"{_LEADING_NOUN}[PR].\d+".join(map(re.escape, parts))
        pattern = pattern.replace(re.escape(" and "), "(?: and |, )")
        if original := re.search(f"^{pattern}$", stored, re.MULTILINE):
            originals[line] = original[0]
    return "\n".join(originals.get(line, line) for line in edited.split("\n"))


def _ref(match: re.Match[str]) -> str:
    return f"{match['kind']}-{int(match['number'])}"
