"""Edition numbers and dates, export formats, and derived publications."""

import re
from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date

from bot.domain.common.errors import InvalidInputError, InvalidTransitionError
from bot.domain.common.records import LabelledEnum
from bot.domain.common.references import RecordKind
from bot.domain.common.text import normalise_line
from bot.domain.whitepaper.arrangement import has_kind
from bot.domain.whitepaper.document import CaseBox, Document, PrintedRecommendation
from bot.domain.whitepaper.models import Edition, EditionState, Section, Snapshot
from bot.domain.whitepaper.selection import printable

# The file names of the generated charts.
COVERAGE = "coverage.png"
CONTRIBUTIONS = "contributions.png"
MAP = "map.png"
CHART_FILES = (COVERAGE, CONTRIBUTIONS, MAP)


SNAPSHOT_DIGITS = 16
_MAX_VERSION_LENGTH = 20
_NUMBERED = re.compile(r"(\d+)\.(\d+)", re.ASCII)


@dataclass(frozen=True, slots=True, kw_only=True)
class Stamp:
    """A draft's number and date, and the editions before it.

    ``snapshot`` is a prefix of the content's fingerprint. It identifies a re-imported
    draft even if another group has an edition with the same number.
    """

    version: str
    as_of: date
    history: tuple[Edition, ...] = ()
    snapshot: str = ""


# Drafts are fingerprinted with this stamp, so that only their content counts.
BLANK = Stamp(version="", as_of=date.min)


def stamp(
    editions: Sequence[Edition], fingerprint: str, *, first: str, as_of: date
) -> Stamp:
    """Return the number and date for a draft with this fingerprint.

    If nothing has changed since the latest edition, its number and date are reused,
    unless it was withdrawn. Otherwise the draft is dated ``as_of`` and gets the next
    number, or ``first`` if that is higher (as when publishing 1.0).
    """
    version = first
    history = tuple(editions)
    if editions:
        newest = editions[-1]
        highest = max((edition.version for edition in editions), key=_rank)
        version = max(next_version(highest), first, key=_rank)
        is_withdrawn = newest.state is EditionState.WITHDRAWN
        if newest.fingerprint == fingerprint and not is_withdrawn:
            version = newest.version
            as_of = newest.as_of
            history = history[:-1]
    snapshot = fingerprint[:SNAPSHOT_DIGITS]
    return Stamp(version=version, as_of=as_of, history=history, snapshot=snapshot)


def editions_before(editions: Sequence[Edition], version: str) -> tuple[Edition, ...]:
    """Return the editions that precede this version."""
    return tuple(
        edition for edition in editions if _rank(edition.version) < _rank(version)
    )


def _rank(version: str) -> tuple[int, ...]:
    """Return a numeric sort key: 0.10 follows 0.9, and other labels come first."""
    match = _NUMBERED.fullmatch(version)
    return (int(match[1]), int(match[2])) if match else (-1,)


def next_version(version: str) -> str:
    """Return the next number: 0.10 after 0.9, 1.1 after 1.0."""
    match = _NUMBERED.fullmatch(version)
    if match is None:
        return f"{version}.1"
    return f"{match[1]}.{int(match[2]) + 1}"


class ExportFormat(LabelledEnum):
    """An export format; the value is what users type."""

    MARKDOWN = "md", "Markdown"
    HTML = "html", "HTML"
    PDF = "pdf", "PDF"
    DOCX = "docx", "a Word document"
    CANVAS = "canvas", "a canvas"
    GFM = "gfm", "Markdown"


def format_in_slack(form: ExportFormat, edition: Edition) -> ExportFormat:
    """Return GFM for a draft's Markdown; a published file must match its checksum."""
    is_draft = edition.state is EditionState.DRAFT
    return ExportFormat.GFM if is_draft and form is ExportFormat.MARKDOWN else form


_FORMATS = {str(form): form for form in ExportFormat} | {
    "markdown": ExportFormat.MARKDOWN,
    "htm": ExportFormat.HTML,
    "web": ExportFormat.HTML,
    "word": ExportFormat.DOCX,
    "doc": ExportFormat.DOCX,
}
_EXPORT_FILLERS = {
    "as",
    "to",
    "in",
    "edition",
    "version",
    "draft",
    "the",
    "newest",
    "latest",
}


def parse_export_request(text: str) -> tuple[ExportFormat, str]:
    """Parse `pdf`, `pdf 0.3` or `0.3 as pdf` into a format and optional edition.

    Raises:
        InvalidInputError: There is not exactly one format, or there are extra words.
    """
    tokens = normalise_line(text).lower().replace(",", " ").split()
    words = [token for token in tokens if token not in _EXPORT_FILLERS]
    forms = [form for word in words if (form := _FORMATS.get(word.removeprefix(".")))]
    others = [
        word.removeprefix("v")
        for word in words
        if word.removeprefix(".") not in _FORMATS
    ]
    if len(forms) != 1 or len(others) > 1 or len("".join(others)) > _MAX_VERSION_LENGTH:
        message = (
            f"Please choose one format ({', '.join(ExportFormat)}), and add the "
            "edition if you don't want the latest. For example: /whitepaper export "
            "pdf 0.3"
        )
        raise InvalidInputError({"form": message})
    return forms[0], "".join(others)


def next_publication(editions: Sequence[Edition]) -> str:
    """Return the number of the next published edition: 1.0, then 2.0."""
    ranks = (
        _rank(edition.version)
        for edition in editions
        if edition.state is not EditionState.DRAFT
    )
    return f"{max([(0, 0), *ranks])[0] + 1}.0"


def require_withdrawable(edition: Edition) -> None:
    """Check that an edition is published.

    Raises:
        InvalidTransitionError: It is a draft, or already withdrawn.
    """
    if edition.state is EditionState.WITHDRAWN:
        message = f"Edition {edition.version} has already been withdrawn."
        raise InvalidTransitionError(message)
    if not edition.is_published:
        message = (
            f"Edition {edition.version} is a draft, and only published editions can "
            "be withdrawn. To replace it, create a new draft."
        )
        raise InvalidTransitionError(message)


# More practices would make a position paper too long.
MAX_LISTED = 36
_KEY_MESSAGE_SECTIONS = ("executive_summary", "key_issues")
_PRACTICE = re.compile(r"\bp-?0*(\d{1,9})\b", re.IGNORECASE)


class PublicationKind(LabelledEnum):
    """The kinds of publication; the value is what users type."""

    REPORT = "report", "White paper"
    POSITION = "position", "Position paper"
    BOOKLET = "booklet", "Booklet of practices"
    SLIDES = "slides", "Slides"


_PUBLICATION_ALIASES = {
    "short": PublicationKind.POSITION,
    "brochure": PublicationKind.BOOKLET,
    "pptx": PublicationKind.SLIDES,
    "powerpoint": PublicationKind.SLIDES,
    **{str(kind): kind for kind in PublicationKind},
}


def parse_publication(text: str) -> tuple[PublicationKind, tuple[int, ...]]:
    """Parse `booklet` or `slides P-7` into a publication and practice numbers."""
    kinds = (
        _PUBLICATION_ALIASES[word]
        for word in text.lower().split()
        if word in _PUBLICATION_ALIASES
    )
    return next(kinds, PublicationKind.REPORT), tuple(map(int, _PRACTICE.findall(text)))


def unused_in_publication(text: str) -> str:
    """Return the words that ``parse_publication`` makes no use of."""
    kind, _ = parse_publication(text)
    if kind is not PublicationKind.REPORT:
        text = _PRACTICE.sub("", text)
    known = {*_PUBLICATION_ALIASES, "pdf", "word", "docx"}
    return " ".join(word for word in text.split() if word.lower() not in known)


def names_version(text: str) -> bool:
    """Whether a request contains an edition's number, such as 1.0."""
    return _NUMBERED.search(text) is not None


def is_empty(snapshot: Snapshot, kind: PublicationKind) -> bool:
    """Whether a publication would have no practice, recommendation or written text."""
    paper = snapshot.paper
    if printable(snapshot.practices, paper.licence, left_out=paper.left_out):
        return False
    written = {s.key for s in paper.sections if s.has_words and s.is_protected}
    if kind is not PublicationKind.REPORT:
        written.intersection_update(_KEY_MESSAGE_SECTIONS)
    has_text = written or snapshot.printed_recommendations
    return kind is PublicationKind.BOOKLET or not has_text


def key_message_sections(paper: Document) -> Sequence[Section]:
    """Return the sections that hold the group's key messages, if written."""
    return [
        section
        for section in paper.sections
        if section.key in _KEY_MESSAGE_SECTIONS and section.has_words
    ]


def sorted_recommendations(paper: Document) -> Sequence[PrintedRecommendation]:
    """Return the recommendations in the editors' order, or by printed number."""
    if paper.numbering.order or has_kind(paper.order, RecordKind.RECOMMENDATION):
        return paper.recommendations
    items = (item for group in paper.addressees for item in group.advice)
    return sorted(items, key=lambda item: item.recommendation.number)


def position_paper_practices(paper: Document) -> frozenset[int]:
    """Select the practices for a position paper, most cited first."""
    ranked = sorted(paper.register, key=lambda box: -len(box.carries))
    return frozenset(box.number for box in ranked[:MAX_LISTED])


def by_country(paper: Document) -> Mapping[str, Sequence[CaseBox]]:
    """Group the practices by country code."""
    boxes = defaultdict(list)
    for box in paper.register:
        if box.content.country:
            boxes[box.content.country].append(box)
    return dict(boxes)
