"""Titles in place of the group's numbers, for publications that number nothing."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from functools import cached_property

from bot.domain.whitepaper.document import Document
from bot.domain.whitepaper.numbering import Numbering, references_in


@dataclass(frozen=True)
class _Titles(Numbering):
    titles: Mapping[str, str] = field(default_factory=dict)

    @cached_property
    def labels(self) -> Mapping[str, str]:
        return self.titles


def with_titles(
    text: str, paper: Document, *, escape: Callable[[str], str] = str
) -> str:
    """Replace each reference such as P-5 with the record's title, if it is printed."""
    refs = references_in(text)
    if not refs:
        return text
    titles = {box.ref: box.content.title for box in paper.register}
    titles |= {item.ref: item.recommendation.title for item in paper.recommendations}
    quoted = {ref: f"“{escape(titles[ref])}”" for ref in refs if ref in titles}
    return _Titles(tuple(refs), paper.unprinted, quoted).apply(text)
