"""The editor's check: problems that a careful reader would notice."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from enum import Enum, auto

from bot.domain.practices.texts import readable_text
from bot.domain.practices.values import FIELDS, FORMATTABLE
from bot.domain.whitepaper import prose
from bot.domain.whitepaper.document import Advice, CaseBox, Document, GapKind
from bot.domain.whitepaper.editions import advice
from bot.domain.whitepaper.outline import INTERNAL
from bot.domain.whitepaper.values import SUMMARY, Section

# About two printed pages.
LONG_DESCRIPTION = 6000
_WORDS_OF_A_NAME = 8
_TEXTS = ("summary", *FORMATTABLE, "difficulties")
_REFERENCE = re.compile(r"\b[PR]-\d{1,9}\b")
_NOTE_TO_SELF = re.compile(
    r"\b(?:TODO|TBD|TBC|XXX+|[Ll]orem ipsum|[Tt]o be written)\b|\?\?\?"
)


class Problem(Enum):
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
class Finding:
    """A problem with a practice, recommendation, section or the whole paper.

    ``detail`` is the field or text in question.
    """

    problem: Problem
    subject: CaseBox | Advice | Section | None = None
    detail: str = ""


def check(paper: Document) -> tuple[Finding, ...]:
    """Return the problems to review before publishing, most important first."""
    printed = {each.ref for each in paper.register} | {e.ref for e in advice(paper)}
    findings = [*_of_paper(paper)]
    for box in paper.register:
        findings += _of_practice(box, paper.language)
    for item in advice(paper):
        findings += _of_recommendation(item, paper.language)
    for section in (each for each in paper.sections if each.is_protected):
        findings += _of_section(section, paper, printed)
    return tuple(sorted(findings, key=lambda each: each.problem.value))


def _of_paper(paper: Document) -> Iterator[Finding]:
    if paper.has_default_title and not paper.subtitle:
        yield Finding(
            Problem.DEFAULT_TITLE
        )  # the title modal also asks for the contact
    elif not paper.contact and paper.has("about"):
        yield Finding(Problem.NO_CONTACT)
    counts = paper.counts
    if counts.practices and not (counts.recommendations or counts.recommendations_open):
        yield Finding(Problem.NO_RECOMMENDATION)
    if not paper.has("about") and any(map(paper.has, INTERNAL)):
        yield Finding(Problem.INTERNAL_SECTIONS)


def _of_practice(box: CaseBox, language: str) -> Iterator[Finding]:
    content = box.content
    if prose.is_link(content.title):
        yield Finding(Problem.TITLE_IS_LINK, box)
    elif _is_truncated(content.title, content.description):
        yield Finding(Problem.TITLE_CUT_OFF, box)
    texts = {name: readable_text(content, name) for name in _TEXTS}
    for name, text in (*texts.items(), ("title", content.title)):
        if prose.is_foreign(text, language):
            yield Finding(Problem.OTHER_LANGUAGE, box, name)
            break
    if unfinished := next(filter(prose.is_cut_off, texts.values()), None):
        yield Finding(Problem.UNFINISHED, box, unfinished)
    if len(content.description) > LONG_DESCRIPTION:
        yield Finding(Problem.TOO_LONG, box)


def _is_truncated(title: str, description: str) -> bool:
    """Whether a title trails off or was cut at the field's length limit."""
    is_full = len(title) >= FIELDS["title"].kind.limit
    after = description[len(title) : len(title) + 2]
    # The title is the start of the description, cut mid-word or mid-sentence.
    goes_on = description.startswith(title) and after.strip()[:1].islower()
    is_name = title.count(" ") < _WORDS_OF_A_NAME
    return is_full or (goes_on and not is_name) or prose.is_cut_off(title)


def _of_recommendation(item: Advice, language: str) -> Iterator[Finding]:
    texts = (item.recommendation.statement, item.recommendation.rationale)
    if any(prose.is_foreign(text, language) for text in texts):
        yield Finding(Problem.OTHER_LANGUAGE, item)
    if unfinished := next(filter(prose.is_cut_off, texts), None):
        yield Finding(Problem.UNFINISHED, item, unfinished)
    if not item.evidence:
        yield Finding(Problem.NO_EVIDENCE, item)
    elif not item.recommendation.rationale:
        yield Finding(Problem.NO_REASON, item)


def _of_section(
    section: Section, paper: Document, printed: set[str]
) -> Iterator[Finding]:
    body = (section.body or "").strip()
    if section.is_unwritten and section.key == SUMMARY:
        yield Finding(Problem.NO_SUMMARY, section)
    elif section.is_wanted:
        yield Finding(Problem.UNWRITTEN, section)
    is_prose = not section.key.startswith("annex_")
    if is_prose and any(
        prose.is_foreign(e, paper.language) for e in body.split("\n\n")
    ):
        yield Finding(Problem.OTHER_LANGUAGE, section)
    # A trailing colon may introduce the generated part below.
    if prose.is_cut_off(body.removesuffix(":")):
        yield Finding(Problem.UNFINISHED, section, body)
    if note := _NOTE_TO_SELF.search(body):
        yield Finding(Problem.NOTE_TO_SELF, section, note[0])
    if unprinted := sorted(set(_REFERENCE.findall(body)) - printed):
        yield Finding(Problem.NOT_PRINTED, section, ", ".join(unprinted))
    for gap in paper.missing:
        if gap.kind is GapKind.CONTRADICTION and gap.subject == section.title:
            detail = f"“{gap.detail}”, but the paper has {gap.count}"
            yield Finding(Problem.WRONG_COUNT, section, detail)
