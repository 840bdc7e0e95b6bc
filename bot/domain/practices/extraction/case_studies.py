"""Extracts a practice from a document: all of it, or the passages that are chosen."""

import re
from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace

from bot.domain.common.errors import InvalidInputError
from bot.domain.common.files.documents import Document
from bot.domain.practices.content import PracticeContent
from bot.domain.practices.extraction import facts
from bot.domain.practices.extraction.outline import TextSection
from bot.domain.practices.extraction.parts import TextParts, document_parts
from bot.domain.practices.extraction.passages import (
    Passage,
    as_sections,
    count_words,
    passages_of,
)
from bot.domain.practices.extraction.practice import practice_of
from bot.domain.practices.extraction.preselection import PAGE_WORDS

CHECKLIST = "passages"
# A form must list the passages, and answer within three seconds.
_MAX_LENGTH = 60_000
_MAX_PASSAGES = 200
_RAISED = "[⁰¹²³⁴⁵⁶⁷⁸⁹]+"
_FOOTNOTE = re.compile(rf"(?m)^{_RAISED}")
# After a digit or a short word, it may be a power, as in 10³ and km².
_FOOTNOTE_MARK = re.compile(rf"(?:(?<=[.,;:!?”]) ?|(?<=[a-z]{{4}}))({_RAISED})")


@dataclass(frozen=True, slots=True)
class Extraction:
    """A practice, and what its document has besides."""

    content: PracticeContent
    credit_lines: Sequence[str]
    asides: Sequence[str] = ()
    omitted: Sequence[Passage] = ()


def passages_to_choose(document: Document) -> list[Passage]:
    """Return a document's passages, or none if there is no need or way to choose."""
    text = document.text
    if count_words(text) <= PAGE_WORDS or len(text) > _MAX_LENGTH:
        return []
    passages = _passages(document, document_parts(document))
    return passages if 1 < len(passages) <= _MAX_PASSAGES else []


def extract_body(document: Document) -> Extraction:
    """Extract the running text, without page tabs, pull quotes and the like."""
    parts = document_parts(document)
    return Extraction(practice_of(parts), parts.credit_lines, parts.aside_lines)


def extract_whole(document: Document) -> Extraction:
    """Extract everything but the credits. The asides follow the running text."""
    parts = document_parts(document)
    asides = [TextSection(lines=[line]) for line in parts.aside_lines]
    return Extraction(practice_of(parts, parts.sections + asides), parts.credit_lines)


def extract_chosen(document: Document, indexes: Collection[int]) -> Extraction:
    """Extract some of ``passages_to_choose``, with the whole document's facts.

    Raises:
        InvalidInputError: None is chosen.
    """
    parts = document_parts(document)
    passages = dict(enumerate(_passages(document, parts)))
    chosen = [passages[at] for at in passages if at in indexes]
    omitted = [passages[at] for at in passages if at not in indexes]
    lost = _footnotes(omitted) - _footnotes(chosen)
    sections = as_sections(_without_marks(passage, lost) for passage in chosen)
    if not sections:
        raise InvalidInputError({CHECKLIST: "Please tick at least one passage."})
    labelled = [section for section in parts.sections if section.topic == "link"]
    parts = replace(parts, links=facts.links(labelled + sections))
    sections = [_without_addresses(section, parts.links) for section in sections]
    return Extraction(practice_of(parts, sections), parts.credit_lines, omitted=omitted)


def _without_addresses(section: TextSection, links: Sequence[str]) -> TextSection:
    """Remove the addresses in brackets that the paper lists as references anyway."""
    lines = section.lines
    for link in links:
        lines = [line.replace(f" ({link})", "") for line in lines]
    return replace(section, lines=lines)


def _footnotes(passages: Sequence[Passage]) -> set[str]:
    return {mark for passage in passages for mark in _FOOTNOTE.findall(passage.text)}


def _without_marks(passage: Passage, marks: Collection[str]) -> Passage:
    text = _FOOTNOTE_MARK.sub(lambda m: "" if m[1] in marks else m[0], passage.text)
    return replace(passage, text=text)


def _passages(document: Document, whole: TextParts) -> list[Passage]:
    parts = document_parts(document, sidebars=True)
    return passages_of(replace(parts, credit_lines=whole.credit_lines))
