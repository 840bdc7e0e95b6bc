"""Compares a figure in written text with the records that the text is about."""

import re
from collections.abc import Iterator, Mapping, Sequence
from decimal import Decimal
from itertools import pairwise
from typing import NamedTuple

from bot.domain.whitepaper.editors_check.figures import Figure, Unit
from bot.domain.whitepaper.editors_check.sources import Source, Statement
from bot.domain.whitepaper.editors_check.subjects import Link

_DIFFERENCE = re.compile(
    r"\b(?:by|avoid\w*|sav\w+|fewer|less|more|faster|shorter|sooner|earlier|drop|fall|rise|"
    r"reduction|increase|cut|lower|higher|smaller|larger|longer|cheaper|down|halved)\b"
)
_OUTCOME = re.compile(r"\b(?:fell|fallen|dropped|down|rose|risen|grew|grown) to$")
_START = re.compile(r"\b(?:since|start|beg[aiu]n|launch|open|introduc|found|set up)")
# Counts that are further apart, such as 4 and 1,900 hospitals, are different facts.
_MAX_RATIO = 12
# 40 for 60 clinics, or 2019 for 2021, may be one fact misquoted; 1990 for 2021 is not.
_SIMILAR_RATIO = 3
_SIMILAR_YEARS = 5


class Counterpart(NamedTuple):
    """A record's sentence with a figure that a claim may be a wrong version of."""

    clues: int
    ref: str
    sentence: str


def is_supported(claim: Figure, clause: Statement, sources: Sequence[Source]) -> bool:
    """Whether the records state a figure, or it follows from them."""
    known = [figure for source in sources for figure in source.figures]
    equal = [figure for figure in known if claim.states(figure)]
    if not equal:
        return _is_derived(claim, sources)
    if claim.unit is Unit.YEAR:
        return not _is_misdated(clause, sources)
    if claim.unit is Unit.OTHER and any(_counts_same(claim, item) for item in known):
        # "12 hospitals" is wrong if the record has 4 hospitals and 12 consultants.
        return any(_may_count(item, clause) for item in equal)
    # "Fell to 23%" is wrong if it fell from 23%.
    is_outcome = _OUTCOME.search(claim.before)
    return not (is_outcome and all(item.before.endswith("from") for item in equal))


def counterpart(
    claim: Figure, clause: Statement, stems: set[str], sources: Mapping[Source, Link]
) -> Counterpart | None:
    """Return the likeliest origin of a figure; ``stems`` are the words that count."""
    candidates = []
    for source, link in sources.items():
        for statement in source.statements:
            shared = len(stems & statement.stems)
            shared += bool(stems & source.stems - statement.stems)
            shared += _shares_figure(clause, statement)
            for figure in _rivals(claim, clause, statement):
                clues = link + shared + _likeness(claim, figure)
                candidates.append(Counterpart(clues, source.ref, statement.text))
    return max(candidates, key=lambda item: item.clues, default=None)


def contradicts(title: Statement, statement: Statement) -> bool:
    """Whether a statement has another figure in place of one in its title."""
    if not statement.figures:
        return False
    return any(
        _counts_same(claim, rival) or claim.unit is rival.unit is not Unit.OTHER
        for claim in title.figures
        if not any(map(claim.states, statement.figures))
        for rival in _rivals(claim, title, statement)
    )


def _rivals(claim: Figure, clause: Statement, statement: Statement) -> Iterator[Figure]:
    """Yield a sentence's figures of the claim's kind that the clause leaves out."""
    for figure in statement.figures:
        is_stated = any(other.states(figure) for other in clause.figures)
        if not is_stated and _is_same_kind(claim, figure):
            yield figure


def _is_same_kind(claim: Figure, figure: Figure) -> bool:
    if claim.unit is not figure.unit:
        # A change is often given as a percentage.
        return claim.unit in {Unit.PERCENT, Unit.POINTS} and figure.is_range_end
    if claim.is_small_word and claim.nouns and figure.nouns:
        return _counts_same(claim, figure)
    is_near = _is_within(claim, figure, _MAX_RATIO)
    return is_near or claim.unit is Unit.PERCENT or _is_slip(claim, figure)


def _likeness(claim: Figure, figure: Figure) -> int:
    """Count the signs that two figures measure the same thing."""
    if claim.unit is not figure.unit:
        return 0
    if claim.unit is Unit.YEAR:
        is_near = abs(claim.value - figure.value) <= _SIMILAR_YEARS
        return is_near + (_is_start(claim) and _is_start(figure))
    is_near = claim.unit is not Unit.OTHER or _is_within(claim, figure, _SIMILAR_RATIO)
    return is_near + _counts_same(claim, figure) + _is_slip(claim, figure)


def _is_within(claim: Figure, figure: Figure, ratio: int) -> bool:
    low, high = sorted([claim.value, figure.value])
    return high <= low * ratio


def _is_slip(claim: Figure, figure: Figure) -> bool:
    """Whether only zeros or the order of digits differ: 52,000 or 2,500 for 5,200."""
    own, other = (sorted(re.findall("[1-9]", item.text)) for item in (claim, figure))
    return len(own) > 1 and own == other


def _shares_figure(clause: Statement, statement: Statement) -> bool:
    claims = (claim for claim in clause.figures if claim.unit is not Unit.YEAR)
    return any(claim.states(item) for claim in claims for item in statement.figures)


def _is_start(year: Figure) -> bool:
    return bool(_START.search(year.before))


def _is_misdated(clause: Statement, sources: Sequence[Source]) -> bool:
    """Whether the records give the clause's result for another year."""
    years = [
        figure
        for source in sources
        for statement in source.statements
        if _shares_figure(clause, statement)
        for figure in statement.figures
        if figure.unit is Unit.YEAR
    ]
    is_stated = any(item.states(year) for item in clause.figures for year in years)
    is_start = _START.search(clause.text.lower()) or all(map(_is_start, years))
    return not is_stated and not is_start


def _may_count(figure: Figure, clause: Statement) -> bool:
    has_plural = figure.nouns and any(word.endswith("s") for word in figure.after)
    return not has_plural or bool(figure.nouns & clause.stems)


def _counts_same(claim: Figure, figure: Figure) -> bool:
    return claim.unit is figure.unit and bool(claim.nouns & figure.nouns)


def _is_derived(claim: Figure, sources: Sequence[Source]) -> bool:
    """Whether a figure follows from the records: a change, a share or a total."""
    values: list[Decimal] = []
    is_change = _DIFFERENCE.search(" ".join([claim.before, claim.text, *claim.after]))
    for source in sources:
        for first, second in pairwise(source.figures):
            if second.is_range_end and (is_change or claim.unit is Unit.POINTS):
                values += _changes(first, second, claim.unit)
            elif claim.unit is Unit.PERCENT and not claim.is_range_end:
                values += _shares(first, second)
    per_source = [
        [figure.value for figure in source.figures if _counts_same(claim, figure)]
        for source in sources
    ]
    counts = [own[0] for own in per_source if own]
    values += [sum(counts, Decimal(0))] if len(counts) > 1 else []
    return any(map(claim.allows, values))


def _changes(start: Figure, end: Figure, unit: Unit) -> list[Decimal]:
    before = start.value
    change = abs(end.value - before)
    if unit is Unit.PERCENT:
        return [100 * change / before] if before else []
    expected = Unit.POINTS if end.unit is Unit.PERCENT else end.unit
    return [change] if unit is expected else []


def _shares(first: Figure, second: Figure) -> list[Decimal]:
    """Return the percentage for neighbouring counts, as in "17 of 20"."""
    part, whole = sorted([first.value, second.value])
    are_counts = first.unit is second.unit is Unit.OTHER
    return [100 * part / whole] if are_counts and whole else []
