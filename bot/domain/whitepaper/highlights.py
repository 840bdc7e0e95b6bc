"""What a summary can say about practices: their results and shared difficulties."""

import re
from collections.abc import Sequence
from typing import NamedTuple

from bot.domain.practices import EvidenceLevel
from bot.domain.practices.texts import readable_text
from bot.domain.whitepaper import prose
from bot.domain.whitepaper.document import CaseBox

LONGEST_QUOTE = 260
_FEWEST_WORDS = 4
# A number that is no year and no part of a name such as COVID-19 or M3.
_FIGURE = re.compile(r"(?<![\w.,/-])(?!(?:19|20)\d\d\b)\d")
_DAY = re.compile(
    r"\b\d{1,2} (?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)|\d{4}-\d\d"
    r"|\b\d{1,2}[./]\d{1,2}[./]\d{2,4}"
)
_CHANGE = re.compile(
    r"%|\b(?:per ?cent|fell|rose|fewer|cut|halved|doubled|reduced|increased|saved|"
    r"dropped|grew|down|from \d)",
    re.IGNORECASE,
)
_NOT_A_RESULT = re.compile(
    r"\b(?:will|aims?|plans?|planned|hopes?|expects?|expected|target|goal|should)\b"
    r"|https?://",
    re.IGNORECASE,
)
_LEVELS = {level: rank for rank, level in enumerate(EvidenceLevel)}
_TOPICS = {
    topic: re.compile(rf"\b(?:{pattern})", re.IGNORECASE)
    for topic, pattern in {
        "funding": r"funding|financing|budget|grants?\b",
        "reimbursement": r"reimburs|tariff",
        "procurement": r"procurement|tender",
        "data protection": r"data protection|GDPR|privacy",
        "legal and regulatory questions": r"legal\b|regulat|certification|liability"
        r"|state.aid|MDR\b|IVDR\b",
        "interoperability": r"interoperab",
        "staffing": r"staff|workforce|personnel",
        "training": r"training|skills?\b",
        "recruitment": r"recruit",
        "language": r"language",
    }.items()
}
_RECURRING = 2


class Result(NamedTuple):
    """A result in its contributor's own words."""

    box: CaseBox
    quote: str


def strongest_results(
    boxes: Sequence[CaseBox], *, language: str, most: int
) -> list[Result]:
    """Return results that have figures, the best supported first.

    Each country has its turn before any has a second one.
    """
    found = [Result(box, quote) for box in boxes if (quote := result_of(box, language))]
    found.sort(key=_strength, reverse=True)
    firsts = {each.box.content.country: each for each in reversed(found)}
    found.sort(key=lambda each: firsts[each.box.content.country] is not each)
    return found[:most]


def result_of(box: CaseBox, language: str) -> str:
    """Return the results of a practice if they can be quoted and have a figure.

    Short results are quoted whole, so that they keep their caveats.
    """
    if box.content.evidence_level is EvidenceLevel.NONE:
        return ""
    text = " ".join(readable_text(box.content, "evidence").split())
    candidates = [text] if len(text) <= LONGEST_QUOTE else prose.sentences(text)
    quotable = (each for each in candidates if _is_quotable(each))
    best = max(quotable, key=lambda each: bool(_CHANGE.search(each)), default="")
    return "" if prose.is_foreign(best, language) else best


def _is_quotable(text: str) -> bool:
    return (
        len(text) <= LONGEST_QUOTE
        and text.count(" ") >= _FEWEST_WORDS - 1
        and bool(_FIGURE.search(_DAY.sub("", text)))
        and not _NOT_A_RESULT.search(text)
        and not prose.is_cut_off(text)
    )


def _strength(result: Result) -> tuple[bool, int, int, int]:
    box, level = result.box, result.box.content.evidence_level
    rank = _LEVELS[level or EvidenceLevel.DESCRIPTIVE]
    return bool(_CHANGE.search(result.quote)), rank, len(box.carries), -box.number


def recurring_difficulties(boxes: Sequence[CaseBox]) -> list[tuple[str, int]]:
    """Return topics that several practices name as difficulties, with how many do."""
    texts = [box.content.difficulties for box in boxes if box.content.difficulties]
    counted = [
        (topic, sum(bool(pattern.search(text)) for text in texts))
        for topic, pattern in _TOPICS.items()
    ]
    recurring = (each for each in counted if each[1] >= _RECURRING)
    return sorted(recurring, key=lambda each: -each[1])


def lead(box: CaseBox) -> str:
    """Return what a practice is in a sentence: its summary, else how it begins."""
    if box.content.summary:
        return box.content.summary
    text = readable_text(box.content, "description")[: 4 * LONGEST_QUOTE]
    first = next(iter(prose.sentences(text)), "")
    is_new = not prose.repeats(first, box.content.title)
    return first if is_new and len(first) <= 2 * LONGEST_QUOTE else ""
