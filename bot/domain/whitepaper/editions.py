"""Editions: their number and date, their formats, and what else is made of them."""

import re
from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date

from bot.domain.errors import InvalidInputError, InvalidTransitionError
from bot.domain.records import Worded
from bot.domain.text import normalise_line
from bot.domain.whitepaper.document import Advice, CaseBox, Document
from bot.domain.whitepaper.values import Edition, EditionState, Section

# What the paper draws itself, by the names that its Markdown has for them.
OWN_PICTURES = COVERAGE, CONTRIBUTIONS = "coverage.png", "contributions.png"


SNAPSHOT_DIGITS = 16
_LONGEST_VERSION = 20
_NUMBERED = re.compile(r"(\d+)\.(\d+)", re.ASCII)


@dataclass(frozen=True, slots=True, kw_only=True)
class Stamp:
    """What is printed on one draft: number, date, and the editions before it.

    ``snapshot`` is the beginning of the content's fingerprint: by it an edited draft
    that comes back is known again, whatever number another group gave to theirs.
    """

    version: str
    as_of: date
    history: tuple[Edition, ...] = ()
    snapshot: str = ""


# Drafts are compared under this stamp, so that only their content counts.
BLANK = Stamp(version="", as_of=date.min)


def stamp(
    editions: Sequence[Edition], fingerprint: str, *, first: str, as_of: date
) -> Stamp:
    """Return what to print on a draft with this fingerprint.

    If nothing changed since the newest edition, it is that edition again, with its
    number and its date, unless that was withdrawn. Otherwise it is the number after the
    highest, or ``first`` where that is higher (a paper that becomes 1.0), dated
    ``as_of``.
    """
    version, history = first, tuple(editions)
    if editions:
        newest, highest = editions[-1], max((e.version for e in editions), key=_rank)
        version = max(next_version(highest), first, key=_rank)
        is_withdrawn = newest.state is EditionState.WITHDRAWN
        if newest.fingerprint == fingerprint and not is_withdrawn:
            version, as_of, history = newest.version, newest.as_of, history[:-1]
    snapshot = fingerprint[:SNAPSHOT_DIGITS]
    return Stamp(version=version, as_of=as_of, history=history, snapshot=snapshot)


def before(editions: Sequence[Edition], version: str) -> tuple[Edition, ...]:
    """Return the editions that there were when this one was drafted."""
    return tuple(each for each in editions if _rank(each.version) < _rank(version))


def _rank(version: str) -> tuple[int, ...]:
    """Order numbers as numbers: 0.10 comes after 0.9, and words before both."""
    match = _NUMBERED.fullmatch(version)
    return (int(match[1]), int(match[2])) if match else (-1,)


def next_version(version: str) -> str:
    """Return the number after it: 0.9 is followed by 0.10, 1.0 by 1.1."""
    match = _NUMBERED.fullmatch(version)
    if match is None:
        return f"{version}.1"
    return f"{match[1]}.{int(match[2]) + 1}"


class Format(Worded):
    """A form that an edition can be given in; the value is what people type."""

    MARKDOWN = "md", "Markdown"
    HTML = "html", "HTML"
    PDF = "pdf", "PDF"
    DOCX = "docx", "a Word document"
    CANVAS = "canvas", "a canvas"


_FORMATS = {str(each): each for each in Format} | {
    "markdown": Format.MARKDOWN,
    "htm": Format.HTML,
    "web": Format.HTML,
    "word": Format.DOCX,
    "doc": Format.DOCX,
}


def read_request(text: str) -> tuple[Format, str]:
    """Read `pdf`, `pdf 0.3` or `0.3 as pdf`: a format, and perhaps an edition.

    Raises:
        InvalidInputError: there is no format in it, or more than one or two words.
    """
    said = normalise_line(text).lower().replace(",", " ").split()
    words = [e for e in said if e not in {"as", "edition", "version", "the", "newest"}]
    forms = [form for word in words if (form := _FORMATS.get(word.removeprefix(".")))]
    others = [e.removeprefix("v") for e in words if e.removeprefix(".") not in _FORMATS]
    if len(forms) != 1 or len(others) > 1 or len("".join(others)) > _LONGEST_VERSION:
        message = (
            f"Say one format: {', '.join(Format)}; and an edition if it is not the "
            "newest. For example: /whitepaper export pdf 0.3"
        )
        raise InvalidInputError({"form": message})
    return forms[0], "".join(others)


def next_publication(editions: Sequence[Edition]) -> str:
    """Return the number of the next edition that is published: 1.0, then 2.0."""
    ranks = (_rank(e.version) for e in editions if e.state is not EditionState.DRAFT)
    return f"{max([(0, 0), *ranks])[0] + 1}.0"


def require_withdrawable(edition: Edition) -> None:
    """Let a published edition pass.

    Raises:
        InvalidTransitionError: it is a draft, or withdrawn already.
    """
    if edition.state is EditionState.WITHDRAWN:
        message = f"Edition {edition.version} is withdrawn already."
        raise InvalidTransitionError(message)
    if not edition.is_published:
        message = (
            f"Edition {edition.version} is a draft. Only what was published can be "
            "withdrawn; a draft is followed by the next one."
        )
        raise InvalidTransitionError(message)


# With more, a position paper is no short read any more.
MOST_LISTED = 36
_MESSAGES = ("executive_summary", "key_issues")
_PRACTICE = re.compile(r"\bp-?0*(\d{1,9})\b", re.IGNORECASE)


class Publication(Worded):
    """What can be drafted; the value is what people type."""

    REPORT = "report", "White paper"
    POSITION = "position", "Position paper"
    BOOKLET = "booklet", "Booklet of practices"
    SLIDES = "slides", "Slides"


_ALSO = {
    "short": Publication.POSITION,
    "brochure": Publication.BOOKLET,
    "pptx": Publication.SLIDES,
    "powerpoint": Publication.SLIDES,
    **{str(each): each for each in Publication},
}


def asked_for(text: str) -> tuple[Publication, tuple[int, ...]]:
    """Read `booklet` or `slides P-7`: what to draft, and of which practices."""
    named = (_ALSO[word] for word in text.lower().split() if word in _ALSO)
    return next(named, Publication.REPORT), tuple(map(int, _PRACTICE.findall(text)))


def messages(paper: Document) -> Sequence[Section]:
    """Return where the editors wrote down what the group has to say."""
    return [each for each in paper.sections if each.key in _MESSAGES and each.has_words]


def advice(paper: Document) -> Sequence[Advice]:
    """Return the recommendations by number."""
    found = (each for group in paper.addressees for each in group.advice)
    return sorted(found, key=lambda each: each.recommendation.number)


def listed(paper: Document) -> frozenset[int]:
    """Return the practices of a position paper: first what recommendations rest on."""
    ranked = sorted(paper.register, key=lambda box: -len(box.carries))
    return frozenset(box.number for box in ranked[:MOST_LISTED])


def by_country(paper: Document) -> Mapping[str, Sequence[CaseBox]]:
    """Return the practices by the code of their country."""
    found = defaultdict(list)
    for box in paper.register:
        if box.content.country:
            found[box.content.country].append(box)
    return dict(found)
