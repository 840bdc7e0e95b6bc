"""Works out which records a sentence is about, and how clear that is."""

import re
from collections.abc import Collection, Iterable, Mapping
from enum import IntEnum
from heapq import nlargest

from bot.domain.whitepaper import prose
from bot.domain.whitepaper.editors_check.sources import SourceIndex, Statement

_REFERS_BACK = re.compile(
    r"(?:(?:In|By|Since|After|Within) [\w ]{1,20}?,? )?"
    r"(?:it(?! is \w+ that)|its|they|their|th(?:is|ese|at)(?! paper| chapter| theme)|"
    r"the (?:same|scheme|project|programme|service|pilot|practice|initiative|team|"
    r"hospital|region|city))\b",
    re.IGNORECASE,
)
_PAST_TENSE = re.compile(rf"(?<!\bis )(?<!\bare )\b(?:{prose.PAST_TENSE})\b")
# Not "EUR 500", "AI" or "SMEs".
_OTHER_NAME = re.compile(r" (?![A-Z]{3} ?\d|[A-Z]{2}\b|[A-Z]+s\b)[A-Z]")
# One shared word, such as "voucher", may be chance.
_MIN_OVERLAP = 2
# Reading a practice's figures is the slow part, so only the likeliest are read.
_MAX_CANDIDATES = 5


class Link(IntEnum):
    """What ties a sentence to a record; the value is its weight in clues."""

    WORDING = 0
    # The sentence mentions the record's country, or follows one about the record.
    SETTING = 1
    # "It also…" follows a sentence that did not name the record either.
    PRONOUN = 2
    NAME = 3
    CITATION = 4


def subjects_of(
    statement: Statement,
    index: SourceIndex,
    previous: Mapping[str, Link],
    context: Collection[str],
) -> dict[str, Link]:
    """Return the records that a statement is about, by reference.

    ``previous`` are the subjects of the sentence before. If several records fit
    equally well, those in ``context`` are preferred.
    """
    preferred = {*previous, *context}
    subjects = mentioned_in(statement, index, preferred)
    if Link.CITATION in subjects.values():
        return subjects
    if not subjects and index.located(statement.text):
        return {}  # a country without practices
    is_explicit = bool(subjects or _REFERS_BACK.match(statement.text))
    subjects = subjects or _continued(statement.text, previous)
    known = max((_overlap(statement, index, ref) for ref in subjects), default=0)
    closer = {
        ref: Link.WORDING
        for ref in _closest(statement, index, index.similar(statement), preferred)
        if _overlap(statement, index, ref) >= max(_MIN_OVERLAP, known + 1)
    }
    return subjects | closer if is_explicit else closer or subjects


def mentioned_in(
    statement: Statement, index: SourceIndex, preferred: Collection[str]
) -> dict[str, Link]:
    """Return the records that a statement cites, names or mentions the country of."""
    subjects = dict.fromkeys(index.cited(statement.text), Link.CITATION)
    mentions = {
        Link.NAME: sorted(index.named(statement.text), key=len),
        Link.SETTING: index.located(statement.text),
    }
    for link, groups in mentions.items():
        for refs in groups:
            # In "MedBack in Tartu", Tartu does not stand for its other practices.
            if subjects.keys().isdisjoint(refs):
                closest = _closest(statement, index, refs, preferred)
                subjects |= dict.fromkeys(closest, link)
    return subjects


def _continued(text: str, previous: Mapping[str, Link]) -> dict[str, Link]:
    """Return the previous sentence's subjects, as far as this one continues it."""
    if not _REFERS_BACK.match(text):
        if _OTHER_NAME.search(text):
            return {}
        if not _PAST_TENSE.search(text):
            return dict.fromkeys(previous, Link.SETTING)
    return {
        ref: Link.NAME if link >= Link.NAME else Link.PRONOUN
        for ref, link in previous.items()
    }


def _closest(
    statement: Statement,
    index: SourceIndex,
    refs: Iterable[str],
    preferred: Collection[str],
) -> list[str]:
    stems = index.rare_stems(statement)
    likeliest = nlargest(
        _MAX_CANDIDATES,
        refs,
        key=lambda ref: len(stems & index[ref].stems) + (ref in preferred),
    )
    ranks = {
        ref: (_overlap(statement, index, ref), ref in preferred) for ref in likeliest
    }
    best = max(ranks.values(), default=None)
    return [ref for ref, rank in ranks.items() if rank == best]


def _overlap(statement: Statement, index: SourceIndex, ref: str) -> int:
    """Count the rare words and the figures that a statement shares with a record."""
    source = index[ref]
    stems = index.rare_stems(statement)
    # Words from all over a long practice would match by chance.
    in_title = stems & prose.stems(source.title)
    words = max(
        (stems & item.stems | in_title for item in source.statements),
        key=len,
        default=in_title,
    )
    figures = [
        claim for claim in statement.figures if any(map(claim.states, source.figures))
    ]
    return len(words) + len(figures)
