"""The stored form of the analysis: the editors' own words, around two placeholders.

A text without the table's placeholder replaces the generated analysis.
"""

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Self

from bot.domain.practices.difficulties import DIFFICULTY_KINDS
from bot.domain.whitepaper.markup import syntax

TABLE = "[Table of obstacles]"
QUOTATIONS = "[Quotations]"
# Offered in the form, or a closing paragraph would move with the last obstacle.
CONCLUSIONS = "### Conclusions"
KINDS = {label.lower(): kind for kind, label in DIFFICULTY_KINDS.items()}
SUBSECTION = re.compile(r"(?m)^(?=### )")


@dataclass(frozen=True, slots=True)
class Commentary:
    """What editors wrote before the obstacles, under each kind, and after them."""

    opening: str
    obstacles: Mapping[str, str]
    closing: str

    @classmethod
    def parse(cls, text: str) -> Self:
        """Read a text. Obstacles change places, so other subsections go around them."""
        opening = list[str]()
        obstacles = dict[str, str]()
        closing = list[str]()
        for part in SUBSECTION.split(text):
            is_closing = obstacles or TABLE in "".join(opening)
            if kind := kind_of(part):
                body = part.partition("\n")[2]
                obstacles[kind] = joined([obstacles.get(kind, ""), body])
            elif part.strip() != CONCLUSIONS:
                (closing if is_closing else opening).append(part)
        for kind, body in obstacles.items():
            placed = body if QUOTATIONS in body else joined([QUOTATIONS, body])
            obstacles[kind] = _with_only(QUOTATIONS, placed) if written(body) else ""
        return cls(
            _with_only(TABLE, joined(opening)),
            {kind: body for kind, body in obstacles.items() if body},
            written(joined(closing)),
        )

    def text(self, kinds: Iterable[str] = ()) -> str:
        """Return the text, with a place to write under each of these kinds too."""
        parts = [self.opening]
        for kind in dict.fromkeys([*kinds, *sorted(self.obstacles)]):
            parts += [heading(kind), self.obstacles.get(kind, QUOTATIONS)]
        return joined([*parts, self.closing])


def is_commentary(text: str) -> bool:
    """Whether the generated analysis is printed with this text."""
    return TABLE in text or not text.strip()


def heading(kind: str) -> str:
    """Return an obstacle's heading."""
    return f"### {DIFFICULTY_KINDS[kind]}"


def kind_of(subsection: str) -> str:
    """Return the obstacle that a subsection's heading names, if any."""
    line = syntax.TRAILING_ID.sub("", subsection.partition("\n")[0])
    return KINDS.get(line.strip("#* ").lower(), "") if line.startswith("#") else ""


def written(text: str) -> str:
    """Return a text without its placeholders."""
    return filled(filled(text, TABLE, ""), QUOTATIONS, "")


def filled(text: str, placeholder: str, content: str) -> str:
    """Replace the first placeholder with paragraphs, and remove any others."""
    before, *after = text.split(placeholder)
    return joined([before, content, *after])


def joined(paragraphs: Iterable[str]) -> str:
    """Join the paragraphs that are not empty."""
    return "\n\n".join(each.strip("\n") for each in paragraphs if each.strip())


def _with_only(placeholder: str, text: str) -> str:
    before, _, after = text.partition(placeholder)
    return joined([written(before), placeholder, written(after)])
