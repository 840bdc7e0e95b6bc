"""The editor's check: problems that a careful reader would notice."""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from enum import Enum, auto

from bot.domain.common.pasting.wrapped_links import first_wrapper
from bot.domain.common.personal_data.contact_details import contact_details
from bot.domain.common.personal_data.privacy import REDACTED
from bot.domain.common.places.countries import COUNTRIES
from bot.domain.common.rich_text import from_markdown
from bot.domain.practices.content import FIELDS, FORMATTABLE
from bot.domain.practices.difficulties import DIFFICULTY_KINDS
from bot.domain.practices.images import image_name
from bot.domain.recommendations.rounds import OPEN
from bot.domain.whitepaper import prose
from bot.domain.whitepaper.automatic_text import commentary, obstacles
from bot.domain.whitepaper.automatic_text.commentary import Commentary
from bot.domain.whitepaper.automatic_text.quotations import quoted_refs
from bot.domain.whitepaper.automatic_text.whats_new import WhatsNew
from bot.domain.whitepaper.document import (
    CaseBox,
    Document,
    GapKind,
    PrintedRecommendation,
)
from bot.domain.whitepaper.editors_check import (
    claims,
    edited_lines,
    former_records,
    printed_texts,
)
from bot.domain.whitepaper.editors_check.country_lists import wrong_origins
from bot.domain.whitepaper.editors_check.outdated_prose import RecordHistory
from bot.domain.whitepaper.editors_check.sources import Source, SourceIndex
from bot.domain.whitepaper.editors_check.withheld_text import (
    WithheldText,
    sentence_checksum,
)
from bot.domain.whitepaper.models import (
    ANALYSIS,
    SUMMARY,
    Section,
    Snapshot,
    opening_key,
)
from bot.domain.whitepaper.numbering import CONSECUTIVE_NUMBER, references_in
from bot.domain.whitepaper.outline import INTERNAL

# About two printed pages.
LONG_DESCRIPTION = 6000
# A short title may rightly start the description: "Care at Home is a service that…".
_MAX_NAME_WORDS = 8
_TEXT_FIELDS = ("summary", *FORMATTABLE, "difficulties")
# Long numbers in a paper are mostly amounts, grant numbers or lists of years.
_PHONE_NUMBER = re.compile(
    r"\(?[+0].*|\(\d{2,3}\).*|\d\d(?:[ .-]\d\d){3,}|\d{3,4}(?:-\d{3,4}){2}"
)
_PHONE_WORD = r"\b(?:tel|(?:tele)?phone|call|mobile|contact|fax)\b\D{0,30}"
_QUOTED = re.compile(r"[“\"][^“”\"\n]*[”\"]")
_FIRST_EDITION = re.compile(
    r"\b[Tt]his (?:is (?:the|our) )?first (?:edition|(?:white )?paper)\b"
)
_NOT_ASCII = re.compile(r"[^\x00-\x7f]")
_NOTE_TO_SELF = re.compile(
    r"\b(?:TODO|TBD|TBC|XXX+|[Ll]orem ipsum|[Tt]o be written)\b|\?\?\?"
)


class PaperProblem(Enum):
    """The kinds of problem, most important first."""

    WITHHELD_TEXT = auto()
    CONTACT_DETAILS = auto()
    WRAPPED_LINK = auto()
    OUTDATED_LINE = auto()
    OUTDATED_TITLE = auto()
    DROPPED_RECORD = auto()
    OUTDATED_NEWS = auto()
    REPLACED_NEWS = auto()
    WRONG_FIGURE = auto()
    WRONG_QUOTATION = auto()
    DEFAULT_TITLE = auto()
    TITLE_IS_LINK = auto()
    TITLE_CUT_OFF = auto()
    OTHER_LANGUAGE = auto()
    FOREIGN_SENTENCE = auto()
    UNFINISHED = auto()
    NOTE_TO_SELF = auto()
    DELETED_NAME = auto()
    NOT_PRINTED = auto()
    FIXED_NUMBER = auto()
    OUTDATED_OBSTACLE = auto()
    QUOTATION_GONE = auto()
    WRONG_COUNT = auto()
    WRONG_COUNTRIES = auto()
    OUTDATED_PLAN = auto()
    NOT_FIRST_EDITION = auto()
    UNANSWERED_OBSTACLE = auto()
    NO_SUPPORT = auto()
    NO_EVIDENCE = auto()
    NO_COUNTRY = auto()
    NO_THEME = auto()
    NO_DIFFICULTY_KIND = auto()
    NO_SUMMARY = auto()
    NO_RECOMMENDATION = auto()
    NO_CONTACT = auto()
    NO_REASON = auto()
    TOO_LONG = auto()
    UNWRITTEN = auto()
    INTERNAL_SECTIONS = auto()
    SPECIAL_CHARACTERS = auto()


@dataclass(frozen=True, slots=True)
class GroupPurpose:
    """The group's purpose, as the subject of a finding."""


Subject = CaseBox | PrintedRecommendation | Section | GroupPurpose


@dataclass(frozen=True, slots=True)
class EditorFinding:
    """A problem with a practice, recommendation, section or the whole paper.

    ``detail`` is the field or text in question, and ``refs`` the records concerned.
    ``original`` is what the record says instead.
    """

    problem: PaperProblem
    subject: Subject | None = None
    detail: str = ""
    refs: tuple[str, ...] = ()
    original: str = ""


def check(
    paper: Document, snapshot: Snapshot | None = None
) -> tuple[EditorFinding, ...]:
    """Return the problems to review before publishing, most important first.

    The paper's ``snapshot`` is needed to find prose on dropped and changed records.
    """
    sources = SourceIndex(printed_texts.sources(paper))
    former: list[Source] = []
    if snapshot:
        former += former_records.dropped(snapshot, sources)
        former += former_records.as_published(snapshot, sources, paper.previous_version)
    history = RecordHistory(sources, tuple(former))
    findings = [
        *_check_paper(paper),
        *_check_outdated_text(paper),
        *_check_titles(paper, history),
        *_check_countries(paper),
        *_check_obstacles(paper, snapshot),
        *_check_commentary(paper, snapshot),
        *(_check_withheld(paper, snapshot) if snapshot else ()),
    ]
    for box in paper.register:
        texts = printed_texts.of_practice(box)
        findings += _check_practice(box, texts, paper.language)
        picture = paper.pictures.get(image_name(box.number))
        printed = [*texts.values(), picture.alt if picture else ""]
        printed += filter(first_wrapper, box.content.links)
        findings += _check_printed(box, printed, paper, sources)
    for item in paper.recommendations:
        texts = printed_texts.of_recommendation(item)
        evidence = [box.ref for box in paper.boxes(item.evidence)]
        findings += _check_recommendation(item, paper.language)
        findings += _check_printed(item, texts.values(), paper, sources)
        findings += _check_claims(item, texts["rationale"], history, evidence)
    for section in (section for section in paper.sections if section.is_protected):
        text = paper.written_text(section).strip()
        findings += _check_section(section, text, paper)
        findings += _check_printed(section, [text], paper, sources)
        if paper.previous_version and (first := _FIRST_EDITION.search(text)):
            problem = PaperProblem.NOT_FIRST_EDITION
            findings.append(EditorFinding(problem, section, first[0]))
        claimed = _without_outdated_lines(text, paper)
        news = paper.summary_edits.news_in(claimed)
        findings += _check_claims(
            section, claimed, history, _introduced(section, paper), news=news
        )
    if paper.has("about") or paper.has("methodology"):
        purpose = GroupPurpose()
        findings += _check_printed(purpose, [paper.objectives], paper, sources)
        findings += _check_sentences(purpose, [paper.objectives], paper.language)
    findings.sort(key=lambda finding: finding.problem.value)
    return tuple(_without_repeats(findings, snapshot))


def special_characters(paper: Document) -> tuple[EditorFinding, ...]:
    """Return the characters outside ASCII in each text, to compare with the fonts."""
    findings = []
    for subject, parts in _texts(paper):
        if characters := "".join(_NOT_ASCII.findall("".join(parts))):
            problem = PaperProblem.SPECIAL_CHARACTERS
            findings.append(EditorFinding(problem, subject, characters))
    return tuple(findings)


def _texts(paper: Document) -> Iterator[tuple[Subject | None, Iterable[str]]]:
    """Yield what people have written in the paper, each with its subject."""
    yield None, [paper.title, paper.subtitle, paper.contact]
    yield GroupPurpose(), [paper.objectives]
    for box in paper.register:
        yield box, printed_texts.of_practice(box).values()
    for item in paper.recommendations:
        yield item, printed_texts.of_recommendation(item).values()
    for section in paper.sections:
        text = paper.written_text(section) if section.is_protected else ""
        yield section, [section.title, text]


def _check_paper(paper: Document) -> Iterator[EditorFinding]:
    if paper.has_default_title and not paper.subtitle:
        # The title modal also asks for the contact.
        yield EditorFinding(PaperProblem.DEFAULT_TITLE)
    elif not paper.contact and paper.has("about"):
        yield EditorFinding(PaperProblem.NO_CONTACT)
    counts = paper.counts
    if counts.practices and not _has_recommendations(paper):
        yield EditorFinding(PaperProblem.NO_RECOMMENDATION)
    if not paper.has("about") and any(map(paper.has, INTERNAL)):
        yield EditorFinding(PaperProblem.INTERNAL_SECTIONS)
    unthemed = tuple(box.ref for box in paper.register if not box.themes)
    if unthemed and counts.themes:
        yield EditorFinding(PaperProblem.NO_THEME, refs=unthemed)


def _has_recommendations(paper: Document) -> bool:
    """Whether any are adopted or proposed, or editors wrote a chapter of them."""
    counts = paper.counts
    adopted = counts.recommendations + counts.recommendations_left_out
    is_written = any(
        paper.written_text(section).strip()
        for section in paper.sections
        if section.is_protected and "recommendation" in section.title.lower()
    )
    return bool(adopted or counts.recommendations_open or is_written)


def _check_obstacles(
    paper: Document, snapshot: Snapshot | None
) -> Iterator[EditorFinding]:
    """Report what keeps the paper from leading from difficulties to recommendations."""
    difficult = [box for box in paper.register if box.content.difficulties]
    unsorted = tuple(box.ref for box in difficult if not box.content.difficulty_kinds)
    is_automatic = any(_commentaries(paper))
    if unsorted and is_automatic and len(difficult) > 1:
        yield EditorFinding(PaperProblem.NO_DIFFICULTY_KIND, refs=unsorted)
    evidence = [item.evidence for item in paper.recommendations]
    proposals = snapshot.recommendations if snapshot else ()
    evidence += [item.evidence for item in proposals if item.status in OPEN]
    for obstacle in obstacles.unanswered(obstacles.shared(paper.register), evidence):
        yield EditorFinding(
            PaperProblem.UNANSWERED_OBSTACLE,
            detail=obstacle.label.lower(),
            refs=tuple(box.ref for box in obstacle.boxes),
        )


def _commentaries(paper: Document) -> Iterator[tuple[Section, Commentary]]:
    """Yield the analysis, unless the editors have replaced it."""
    for section in (each for each in paper.sections if each.key == ANALYSIS):
        text = paper.analysis_text(section.body or "")
        if section.is_protected and commentary.is_commentary(text):
            yield section, Commentary.parse(text)


def _check_commentary(
    paper: Document, snapshot: Snapshot | None
) -> Iterator[EditorFinding]:
    """Report commentary that may refer to an obstacle or quotation that has gone."""
    for section, own in _commentaries(paper):
        if not own.obstacles:
            continue
        today = obstacles.quoted(obstacles.shared(paper.register), own.text())
        seen = former_records.analysis_as_seen(snapshot, section) if snapshot else ""
        earlier = Commentary.parse(seen).obstacles
        for kind, text in own.obstacles.items():
            label = DIFFICULTY_KINDS[kind].lower()
            gone = quoted_refs(earlier.get(kind, "")) - quoted_refs(text)
            if kind not in today:
                yield EditorFinding(PaperProblem.OUTDATED_OBSTACLE, section, label)
            elif refs := tuple(sorted(gone - {each.box.ref for each in today[kind]})):
                yield EditorFinding(PaperProblem.QUOTATION_GONE, section, label, refs)


def _check_withheld(paper: Document, snapshot: Snapshot) -> Iterator[EditorFinding]:
    withheld = WithheldText(snapshot)
    for subject, texts in _texts(paper):
        for ref, sentence in withheld.found_in("\n".join(texts)):
            yield EditorFinding(PaperProblem.WITHHELD_TEXT, subject, sentence, (ref,))


def _without_repeats(
    findings: Sequence[EditorFinding], snapshot: Snapshot | None
) -> Iterator[EditorFinding]:
    """Omit the warnings about a practice whose words block publishing in that place."""
    blocking = [
        (finding.subject, finding.refs)
        for finding in findings
        if finding.problem is PaperProblem.WITHHELD_TEXT
    ]
    for finding in findings:
        is_dropped = finding.problem is PaperProblem.DROPPED_RECORD
        is_own = snapshot and sentence_checksum(finding.detail) in snapshot.own_wording
        is_covered = is_own or (finding.subject, finding.refs) in blocking
        if not (is_dropped and is_covered):
            yield finding


def _check_outdated_text(paper: Document) -> Iterator[EditorFinding]:
    summary = paper.summary_section
    if paper.summary_edits.names_unprinted:
        yield EditorFinding(PaperProblem.REPLACED_NEWS, summary)
    for line in edited_lines.outdated(paper):
        text = _plain(line.text)
        refs = (line.ref,)
        if not line.ref and paper.whats_new:
            news = _describe_news(paper.whats_new)
            yield EditorFinding(PaperProblem.OUTDATED_NEWS, summary, news)
        elif line.source:
            problem = PaperProblem.OUTDATED_LINE
            yield EditorFinding(problem, summary, text, refs, line.source)
        else:
            yield EditorFinding(PaperProblem.DROPPED_RECORD, summary, text, refs)


def _check_titles(paper: Document, history: RecordHistory) -> Iterator[EditorFinding]:
    records: list[CaseBox | PrintedRecommendation] = [
        *paper.register,
        *paper.recommendations,
    ]
    for record in records:
        if text := history.against_title(record.ref):
            yield EditorFinding(PaperProblem.OUTDATED_TITLE, record, original=text)


def _check_countries(paper: Document) -> Iterator[EditorFinding]:
    by_ref = {box.ref: box.content.country or "" for box in paper.register}
    actual = {*by_ref.values()} - {""}
    names = ", ".join(sorted(COUNTRIES.get(code, code) for code in actual))
    for section in paper.sections:
        if not (actual and section.is_protected):
            continue
        of_theme = {by_ref[ref] for ref in _introduced(section, paper)} - {""}
        for places in wrong_origins(paper.written_text(section), actual, of_theme):
            problem = PaperProblem.WRONG_COUNTRIES
            yield EditorFinding(problem, section, places, original=names)


def _describe_news(news: WhatsNew) -> str:
    changes = {"adds": news.added, "revises": news.revised, "drops": news.dropped}
    parts = [f"{verb} {', '.join(refs)}" for verb, refs in changes.items() if refs]
    return "; ".join(parts) or "changes no record"


def _without_outdated_lines(text: str, paper: Document) -> str:
    """Remove the summary's lines that already have a finding with both wordings."""
    for line in edited_lines.outdated(paper):
        if line.ref:
            text = text.replace(line.text, "")
    return text


def _plain(markdown: str) -> str:
    return " ".join(block.text for block in from_markdown(markdown))


def _check_printed(
    subject: Subject,
    texts: Iterable[str],
    paper: Document,
    sources: Mapping[str, Source],
) -> Iterator[EditorFinding]:
    """Check for what no printed text should contain."""
    text = "\n;\n".join(texts)
    if details := _private_details(text, paper.contact):
        yield EditorFinding(PaperProblem.CONTACT_DETAILS, subject, ", ".join(details))
    if wrapper := first_wrapper(text):
        yield EditorFinding(PaperProblem.WRAPPED_LINK, subject, wrapper)
    if REDACTED in _QUOTED.sub("", text):  # in a quotation, it is an omission
        yield EditorFinding(PaperProblem.DELETED_NAME, subject)
    if unprinted := sorted({ref for ref in references_in(text) if ref not in sources}):
        yield EditorFinding(PaperProblem.NOT_PRINTED, subject, ", ".join(unprinted))
    if isinstance(subject, Section) and (number := CONSECUTIVE_NUMBER.search(text)):
        yield EditorFinding(PaperProblem.FIXED_NUMBER, subject, number[0])
    for plan in prose.outdated_plans(text, paper.as_of.year):
        yield EditorFinding(PaperProblem.OUTDATED_PLAN, subject, plan)


def _private_details(text: str, contact: str) -> list[str]:
    """Return email addresses and phone numbers, except the paper's own contact."""
    private = []
    for match in contact_details(text):
        detail = match.strip('*_[]“"')
        if detail in contact:
            continue
        if "@" in detail or _is_phone_number(detail, text):
            private.append(detail)
    return private


def _is_phone_number(number: str, text: str) -> bool:
    is_introduced = re.search(_PHONE_WORD + re.escape(number), text, re.IGNORECASE)
    return bool(is_introduced or _PHONE_NUMBER.fullmatch(number))


def _check_claims(
    subject: Subject,
    text: str,
    history: RecordHistory,
    context: Sequence[str],
    *,
    news: str = "",
) -> Iterator[EditorFinding]:
    """Compare a text with the records; its ``news`` may speak of former ones."""
    titles = {source.title for source in history.former if source.title in news}
    mismatches = [
        mismatch
        for mismatch in claims.mismatches(text, history.today, context)
        if mismatch.text not in titles
    ]
    reported = {ref for mismatch in mismatches for ref in mismatch.cited}
    for sentence, ref, today in history.outdated_in(text.replace(news, "")):
        problem = PaperProblem.OUTDATED_LINE if today else PaperProblem.DROPPED_RECORD
        if ref not in reported:
            yield EditorFinding(problem, subject, sentence, (ref,), today)
    for mismatch in mismatches:
        problem = PaperProblem.WRONG_FIGURE
        if mismatch.is_quotation:
            problem = PaperProblem.WRONG_QUOTATION
        yield EditorFinding(
            problem, subject, mismatch.text, mismatch.cited, mismatch.original
        )


def _introduced(section: Section, paper: Document) -> list[str]:
    """Return the practices that a theme's introduction is about."""
    refs = []
    for group in paper.themes:
        if group.theme and opening_key(group.theme) == section.key:
            refs += [box.ref for box in group.boxes]
    return refs


def _check_sentences(
    subject: Subject, texts: Iterable[str], language: str
) -> Iterator[EditorFinding]:
    """Report the first sentence in another language."""
    if foreign := prose.foreign_sentences("\n".join(texts), language):
        yield EditorFinding(PaperProblem.FOREIGN_SENTENCE, subject, foreign[0])


def _check_practice(
    box: CaseBox, printed: Mapping[str, str], language: str
) -> Iterator[EditorFinding]:
    content = box.content
    if prose.is_link(content.title):
        yield EditorFinding(PaperProblem.TITLE_IS_LINK, box)
    elif _is_truncated(content.title, content.description):
        yield EditorFinding(PaperProblem.TITLE_CUT_OFF, box)
    texts = {name: printed[name] for name in _TEXT_FIELDS}
    for name, text in (*texts.items(), ("title", content.title)):
        if prose.is_foreign(text, language):
            yield EditorFinding(PaperProblem.OTHER_LANGUAGE, box, name)
            break
    else:
        all_prose = (printed[name] for name in printed_texts.PROSE_FIELDS)
        yield from _check_sentences(box, all_prose, language)
    if unfinished := next(filter(prose.is_cut_off, texts.values()), None):
        yield EditorFinding(PaperProblem.UNFINISHED, box, unfinished)
    if len(content.description) > LONG_DESCRIPTION:
        yield EditorFinding(PaperProblem.TOO_LONG, box)
    if not content.country:
        yield EditorFinding(PaperProblem.NO_COUNTRY, box)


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
    else:
        all_texts = printed_texts.of_recommendation(item).values()
        yield from _check_sentences(item, all_texts, language)
    if not item.endorsed_by:
        yield EditorFinding(PaperProblem.NO_SUPPORT, item, refs=(item.ref,))
    if unfinished := next(filter(prose.is_cut_off, texts), None):
        yield EditorFinding(PaperProblem.UNFINISHED, item, unfinished)
    if not item.evidence:
        yield EditorFinding(PaperProblem.NO_EVIDENCE, item)
    elif not item.recommendation.rationale:
        yield EditorFinding(PaperProblem.NO_REASON, item)


def _check_section(
    section: Section, body: str, paper: Document
) -> Iterator[EditorFinding]:
    if section.is_wanted and section.key == SUMMARY:
        if paper.refs:  # otherwise there is nothing to summarise yet
            yield EditorFinding(PaperProblem.NO_SUMMARY, section)
    elif section.is_wanted:
        yield EditorFinding(PaperProblem.UNWRITTEN, section)
    is_prose = not section.key.startswith("annex_")
    if is_prose and any(
        prose.is_foreign(block, paper.language) for block in body.split("\n\n")
    ):
        yield EditorFinding(PaperProblem.OTHER_LANGUAGE, section)
    elif is_prose:
        yield from _check_sentences(section, [body], paper.language)
    # A trailing colon may introduce the generated part below.
    if prose.is_cut_off(body.removesuffix(":")):
        yield EditorFinding(PaperProblem.UNFINISHED, section, body)
    if note := _NOTE_TO_SELF.search(body):
        yield EditorFinding(PaperProblem.NOTE_TO_SELF, section, note[0])
    for gap in paper.missing:
        if gap.kind is GapKind.CONTRADICTION and gap.subject == section.title:
            part = next(iter(gap.names), "the paper")
            scope = "the theme" if part == section.title else part
            detail = f"“{gap.detail}”, but {scope} has {gap.count}"
            yield EditorFinding(PaperProblem.WRONG_COUNT, section, detail)
