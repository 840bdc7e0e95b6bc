"""Recognises the counts, quotations and headings of the automatic analysis."""

import re

from bot.domain.practices.difficulties import DIFFICULTY_KINDS
from bot.domain.whitepaper.automatic_text.commentary import TABLE
from templates.whitepaper.documents.analysis import TABLE_HEAD

KINDS = {label.lower(): kind for kind, label in DIFFICULTY_KINDS.items()}
# The count also tells which obstacle a subsection is about, so even zero is printed.
COUNT = (
    r"\b[\w-]+ practices? (?:from [\w -]{1,40} )?reports? difficulties with "
    rf"(?P<label>{'|'.join(KINDS)}) (?:\([^()\n]*\)|in this edition)\."
)
CITATIONS = (
    r"Recommendations? that cites? (?:one or more of )?th\w+ practices?: "
    r".*?\(R-\d+\)\."
)
QUOTATION = re.compile(
    r"(?P<bullet>[ \t]*(?:[-*+]|\d{1,2}[.)])[ \t]+|)[^\n]*?\b(?P<ref>P-\d+)\): [“\"]"
)
# A quotation with its source, and with a remark such as "(our translation)".
_WHOLE_QUOTATION = re.compile(
    r"(?:\*[^*]+\*)?[^*.!?]*P-\d+\): "
    r'(?:“(?>(?:[^“”]|“[^“”]*”)*)”(?>(?:[^“”]*”)*)|"[^"]*"|.*)(?: \([^()]*\))?[.,;]?'
)
HEADING = re.compile(r"(?m)^(?=#{1,6} )")


def has_obstacles(text: str) -> bool:
    """Whether an analysis is the automatic one, or an edit of it."""
    return TABLE in text or TABLE_HEAD in text or bool(re.search(COUNT, text))


def title(subsection: str) -> str:
    """Return a subsection's heading in lower case."""
    return subsection.partition("\n")[0].strip("# ").lower()


def quotation_and_rest(line: str) -> tuple[str, str]:
    """Return a line with only its quotation, and with only the editor's own words."""
    start = QUOTATION.match(line)
    bullet = start["bullet"] if start else ""
    match = _WHOLE_QUOTATION.search(line, len(bullet))
    if match is None:
        return line, ""
    own = (line[len(bullet) : match.start()].rstrip() + line[match.end() :]).strip()
    return bullet + match[0].strip(), own and bullet + own
