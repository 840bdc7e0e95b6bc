"""Extracts quotable results for all publications.

A result is quoted whole or not at all, because any sentence may qualify the others.
Only a list is quoted by its first item, and the overview may mark an excerpt.
Other texts may be shortened, with a mark, but never in the middle of a result.
"""

import re
from collections.abc import Sequence
from itertools import groupby, islice, takewhile
from typing import NamedTuple

from bot.domain.common.files.documents import table_of
from bot.domain.common.sentences import split
from bot.domain.practices import EvidenceLevel
from bot.domain.practices.excerpts import overflow
from bot.domain.practices.extraction.outline import sections_of
from bot.domain.practices.extraction.vocabulary import is_results_heading
from bot.domain.practices.lists import bold_subheadings, on_one_line
from bot.domain.practices.texts import readable_text
from bot.domain.practices.validation import LIMITS
from bot.domain.whitepaper import prose
from bot.domain.whitepaper.document import CaseBox

MAX_QUOTE_LENGTH = 260
OMISSION = "(…)"
# Room for one more sentence than the field has, so that it isn't all that is cut.
_MAX_OVERVIEW_LENGTH = LIMITS["evidence"] + 100
# A fragment such as "About 40%." means nothing when it is quoted on its own.
_MIN_WORDS = 4
# The first sentence or two often state only the problem.
_LEAD_SENTENCES = 3
# A number in digits or words, but not a year or part of a name such as COVID-19 or M3.
_FIGURE = re.compile(
    r"(?<![\w.,/-])(?!(?:19|20)\d\d\b)\d"
    r"|\b(?:two|three|four|five|six|seven|eight|nine|ten|eleven|twelve|twenty|thirty"
    r"|forty|fifty|hundreds?|thousands?|half|halved|doubled|tripled"
    r"|a (?:third|quarter|fifth))\b",
    re.IGNORECASE,
)
_DATE = re.compile(
    r"\b\d{1,2} (?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)|\d{4}-\d\d"
    r"|\b\d{1,2}[./]\d{1,2}[./]\d{2,4}"
)
_CHANGE = re.compile(
    r"%|\b(?:per ?cent|fell|rose|fewer|cut|halved|doubled|reduced|increased|saved|"
    r"dropped|grew|down|from \d)"
)
_NOT_A_RESULT = re.compile(
    r"\b(?:will|aims?|plans?|planned|hopes?|expects?|expected|target|goal|should)\b"
    r"|https?://",
    re.IGNORECASE,
)
_FOOTNOTE_MARK = re.compile(r"\[\d+\]")
# Opening paragraphs without closing punctuation, such as "A project of X, 2024-2026".
_PREAMBLE = re.compile(r"\A(?:.*\w\n\n(?=[A-Z]))+")
_LIST_ITEM = re.compile(r"(?m)^ *(?:[-*•▪●\u2013]|1[.)]) ")
_LEVELS = {level: rank for rank, level in enumerate(EvidenceLevel)}


class QuotedResult(NamedTuple):
    """A result in its contributor's own words."""

    box: CaseBox
    quote: str


def ranked_results(boxes: Sequence[CaseBox]) -> list[QuotedResult]:
    """Return the results that contain figures, best supported first."""
    boxes = [box for box in boxes if box.may_be_highlighted]
    results = [QuotedResult(box, quote) for box in boxes if (quote := _quote(box))]
    return sorted(results, key=_strength, reverse=True)


def top_results(
    ranked: Sequence[QuotedResult], *, language: str, limit: int
) -> list[QuotedResult]:
    """Return the top results in the paper's language, spread across countries."""
    firsts = {result.box.content.country: result for result in reversed(ranked)}
    by_country = sorted(
        ranked, key=lambda result: firsts[result.box.content.country] is not result
    )
    readable = (
        result for result in by_country if not prose.is_foreign(result.quote, language)
    )
    return [*islice(readable, limit)]


def whole_result(box: CaseBox) -> str:
    """Return a practice's result, including any rest that is in its description."""
    return "\n".join(_result_passages(box)) or readable_text(box.content, "evidence")


def description_without_result(box: CaseBox) -> str:
    """Return the part of a description that can be shortened safely."""
    text = readable_text(box.content, "description")
    for passage in _result_passages(box):
        text = text.removesuffix(passage).replace(passage, OMISSION)
    return text.strip()


def _result_passages(box: CaseBox) -> list[str]:
    """Return the passages of the description that the result was taken from."""
    result = readable_text(box.content, "evidence")
    description = readable_text(box.content, "description")
    if rest := overflow(result, description):
        return [rest]
    sentences = split(result)
    if not sentences or not all(sentence in description for sentence in sentences):
        return []
    starts = "|".join(map(re.escape, sentences))
    passages = re.findall(rf"(?m)(?:^|(?<=[.!?] ))(?:{starts}).*", description)
    is_complete = all(sentence in "".join(passages) for sentence in sentences)
    return [*dict.fromkeys(passages)] if is_complete else []


def short_result(box: CaseBox) -> str:
    """Return a practice's result on one line, or nothing if that cannot be."""
    line = _as_line(box, whole_result(box))
    return line if len(line) <= LIMITS["evidence"] else ""


def overview_result(box: CaseBox) -> str:
    """Like ``short_result``, but quote the field for a long section on results.

    Its author saw that excerpt in the form, unlike the cut in a long typed result.
    """
    line = _as_line(box, whole_result(box))
    if line and len(line) <= _MAX_OVERVIEW_LENGTH:
        return line
    sections = sections_of(readable_text(box.content, "description"))
    excerpt = _as_line(box, readable_text(box.content, "evidence"))
    has_section = any(is_results_heading(section.heading) for section in sections)
    return f"{excerpt} {OMISSION}" if excerpt and has_section else ""


def _as_line(box: CaseBox, text: str) -> str:
    """Return a result on one line, or nothing if it would lose its meaning."""
    has_table = any(map(table_of, text.splitlines()))
    headings = bold_subheadings(box.content).intersection(text.splitlines())
    line = on_one_line(text, headings)
    # A footnote may qualify the result, and so may a heading such as "Expected".
    is_qualified = _FOOTNOTE_MARK.search(line) or any(
        map(_NOT_A_RESULT.search, headings)
    )
    return "" if has_table or is_qualified else line


def _quote(box: CaseBox) -> str:
    """Return a practice's result if it is quotable and contains a figure."""
    if box.content.evidence_level is EvidenceLevel.NONE:
        return ""
    text = short_result(box)
    return text if _is_quotable(text) else ""


def _is_quotable(text: str) -> bool:
    return (
        len(text) <= MAX_QUOTE_LENGTH
        and text.count(" ") >= _MIN_WORDS - 1
        and bool(_FIGURE.search(_DATE.sub("", text)))
        and not _NOT_A_RESULT.search(text)
        and not prose.is_cut_off(text)
    )


def _strength(result: QuotedResult) -> tuple[bool, int, int, int]:
    box = result.box
    level = result.box.content.evidence_level
    rank = _LEVELS[level or EvidenceLevel.DESCRIPTIVE]
    return (
        bool(_CHANGE.search(result.quote.lower())),
        rank,
        len(box.carries),
        -box.number,
    )


def lead_sentence(box: CaseBox) -> str:
    """Return a practice's summary, or else the opening of its description."""
    if box.content.summary:
        return box.content.summary
    text, *further = _between_subheadings(box) or [""]
    opening, *listed = _LIST_ITEM.split(_PREAMBLE.sub("", text), maxsplit=1)
    if listed and not opening:
        opening = on_one_line(text.partition("\n\n")[0])
        further += listed
        listed = []
    sentences = prose.sentences(_as_running_text(opening))
    if listed and not opening.rstrip().endswith((".", "!", "?")):
        del sentences[-1:]  # it only introduces the list
    if sentences and prose.repeats(sentences[0], box.content.title):
        del sentences[0]
    result = prose.sentences(whole_result(box))
    if sentences[:1] == result:
        return " ".join(result)
    shown = [*takewhile(lambda each: each not in result, sentences[:_LEAD_SENTENCES])]
    while len(" ".join(shown)) > 2 * MAX_QUOTE_LENGTH:
        shown.pop()
    is_cut = listed or further or not set(result).issuperset(sentences[len(shown) :])
    if shown and is_cut:
        shown.append(OMISSION)
    return " ".join(shown)


def _between_subheadings(box: CaseBox) -> list[str]:
    """Return the passages of a description that its bold subheadings divide."""
    headings = bold_subheadings(box.content)
    lines = readable_text(box.content, "description").split("\n")
    groups = groupby(lines, lambda line: line in headings)
    texts = ("\n".join(group) for is_heading, group in groups if not is_heading)
    return [text.strip() for text in texts if text.strip()]


def _as_running_text(text: str) -> str:
    """Drop an opening subheading; later ones, such as "What to avoid", need to stay."""
    lines = [line.strip() for line in text.strip().split("\n")]
    headings = prose.subheadings(lines)
    if lines[0] in headings and not lines[0].endswith(":"):
        del lines[0]
    return " ".join(
        f"{line.rstrip(':')}:" if line in headings else line for line in lines
    )
