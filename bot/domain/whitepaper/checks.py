"""The editor's check: problems that a careful reader would notice."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from enum import Enum, auto

from bot.domain.practices.content import FIELDS, FORMATTABLE
from bot.domain.practices.texts import readable_text
from bot.domain.whitepaper import prose
from bot.domain.whitepaper.document import (
    CaseBox,
    Document,
    GapKind,
    PrintedRecommendation,
)
from bot.domain.whitepaper.editions import sorted_recommendations
from bot.domain.whitepaper.models import SUMMARY, Section
from bot.domain.whitepaper.outline import INTERNAL

# About two printed pages.
LONG_DESCRIPTION = 6000
_MAX_NAME_WORDS = 8
_TEXT_FIELDS = ("summary", *FORMATTABLE, "difficulties")
_REFERENCE = re.compile(r"\b[PR]-\d{1,9}\b")
_NOTE_TO_SELF = re.compile(
    r"\b(?:TODO|TBD|TBC|XXX+|[Ll]orem ipsum|[Tt]o be written)\b|\?\?\?"
)


class PaperProblem(Enum):
    """The kinds of problem, most important first."""

    DEFAULT_TITLE = auto()
    TITLE_IS_LINK = auto()
    TITLE_CUT_OFF = auto()
    OTHER_LANGUAGE = auto()
    UNFINISHED = auto()
    NOTE_TO_SELF = auto()
    NOT_PRINTED = auto()
    WRONG_COUNT = auto()
    NO_EVIDENCE = auto()
    NO_SUMMARY = auto()
    NO_RECOMMENDATION = auto()
    NO_CONTACT = auto()
    NO_REASON = auto()
    TOO_LONG = auto()
    UNWRITTEN = auto()
    INTERNAL_SECTIONS = auto()


@dataclass(frozen=True, slots=True)
class EditorFinding:
    """A problem with a practice, recommendation, section or the whole paper.

    ``detail`` is the field or text in question.
    """

    problem: PaperProblem
    subject: CaseBox | PrintedRecommendation | Section | None = None
    detail: str = ""


def check(paper: Document) -> tuple[EditorFinding, ...]:
    """Return the problems to review before publishing, most important first."""
    printed = {box.ref for box in paper.register} | {
        item.ref for item in sorted_recommendations(paper)
    }
    findings = [*_check_paper(paper)]
    for box in paper.register:
        findings += _check_practice(box, paper.language)
    for item in sorted_recommendations(paper):
        findings += _check_recommendation(item, paper.language)
    for section in (section for section in paper.sections if section.is_protected):
        findings += _check_section(section, paper, printed)
    return tuple(sorted(findings, key=lambda finding: finding.problem.value))


def _check_paper(paper: Document) -> Iterator[EditorFinding]:
    if paper.has_default_title and not paper.subtitle:
        # The title modal also asks for the contact.
        yield EditorFinding(PaperProblem.DEFAULT_TITLE)
    elif not paper.contact and paper.has("about"):
        yield EditorFinding(PaperProblem.NO_CONTACT)
    counts = paper.counts
    if counts.practices and not (counts.recommendations or counts.recommendations_open):
        yield EditorFinding(PaperProblem.NO_RECOMMENDATION)
    if not paper.has("about") and any(map(paper.has, INTERNAL)):
        yield EditorFinding(PaperProblem.INTERNAL_SECTIONS)


def _check_practice(box: CaseBox, language: str) -> Iterator[EditorFinding]:
    content = box.content
    if prose.is_link(content.title):
        yield EditorFinding(PaperProblem.TITLE_IS_LINK, box)
    elif _is_truncated(content.title, content.description):
        yield EditorFinding(PaperProblem.TITLE_CUT_OFF, box)
    texts = {name: readable_text(content, name) for name in _TEXT_FIELDS}
    for name, text in (*texts.items(), ("title", content.title)):
        if prose.is_foreign(text, language):
            yield EditorFinding(PaperProblem.OTHER_LANGUAGE, box, name)
            break
    if unfinished := next(filter(prose.is_cut_off, texts.values()), None):
        yield EditorFinding(PaperProblem.UNFINISHED, box, unfinished)
    if len(content.description) > LONG_DESCRIPTION:
        yield EditorFinding(PaperProblem.TOO_LONG, box)


def _is_truncated(title: str, description: str) -> bool:
    """Whether a title trails off or was cut at the field's length limit."""
    is_full = len(title) >= FIELDS["title"].kind.limit
    after = description[len(title) : len(title) + 2]
    # The title is the start of the description, cut mid-word or mid-sentence.
    continues = description.startswith(title) and after.strip()[:1].islower()
    is_name = title.count(" ") < _MAX_NAME_WORDS
    return is_full or (continues and not is_name) or prose.is_cut_off(title)


def _check_recommendation(
    item: PrintedRecommendation, language: str
) -> Iterator[EditorFinding]:
    texts = (item.recommendation.statement, item.recommendation.rationale)
    if any(prose.is_foreign(text, language) for text in texts):
        yield EditorFinding(PaperProblem.OTHER_LANGUAGE, item)
    if unfinished := next(filter(prose.is_cut_off, texts), None):
        yield EditorFinding(PaperProblem.UNFINISHED, item, unfinished)
    if not item.evidence:
        yield EditorFinding(PaperProblem.NO_EVIDENCE, item)
    elif not item.recommendation.rationale:
        yield EditorFinding(PaperProblem.NO_REASON, item)


def _check_section(
    section: Section, paper: Document, printed: set[str]
) -> Iterator[EditorFinding]:
    body = (section.body or "").strip()
    if section.is_unwritten and section.key == SUMMARY:
        yield EditorFinding(PaperProblem.NO_SUMMARY, section)
    elif section.is_wanted:
        yield EditorFinding(PaperProblem.UNWRITTEN, section)
    is_prose = not section.key.startswith("annex_")
    if is_prose and any(
        prose.is_foreign(block, paper.language) for block in body.split("\n\n")
    ):
        yield EditorFinding(PaperProblem.OTHER_LANGUAGE, section)
    # A trailing colon may introduce the generated part below.
    if prose.is_cut_off(body.removesuffix(":")):
        yield EditorFinding(PaperProblem.UNFINISHED, section, body)
    if note := _NOTE_TO_SELF.search(body):
        yield EditorFinding(PaperProblem.NOTE_TO_SELF, section, note[0])
    if unprinted := sorted(set(_REFERENCE.findall(body)) - printed):
        yield EditorFinding(PaperProblem.NOT_PRINTED, section, ", ".join(unprinted))
    for gap in paper.missing:
        if gap.kind is GapKind.CONTRADICTION and gap.subject == section.title:
            detail = f"“{gap.detail}”, but the paper has {gap.count}"
            yield EditorFinding(PaperProblem.WRONG_COUNT, section, detail)
