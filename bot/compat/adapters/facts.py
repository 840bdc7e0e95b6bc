"""Adapters that also look for a practice's facts in unlabelled sentences."""

import re
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace

from bot.domain.common import money
from bot.domain.common.folding import fold
from bot.domain.practices.content import Funding
from bot.domain.practices.extraction import facts
from bot.domain.practices.extraction.outline import TextSection
from bot.domain.practices.validation import LIMITS, check_funding

# These are matched against text in lower case without accents; # stands for a date.
_SUBJECT = re.compile(
    r"\b(?:we|our|wir|unser\w*|nous|notre|wij|\w*pro[jgy]e[ck]?t\w*|\w*program\w*"
    r"|pilot\w*|servi[cz]\w+|initiative|platform|ran|runs|running|lauft|lief)\b"
)
_PERIOD = re.compile(
    r"\b(?:from|vo[nm]|d[eu]|dal|van|desde|od|fra) #"
    r" ?(?P<until>-+|to|until|and|bis|und|au?|et|al|hasta|y|tot|do|till?) ?#"
    r"|\b(?:since|seit|depuis|desde|dal|sinds|siden|sedan|od"
    r"|(?:launched|started|began|founded|established|introduced|set up) (?:in|on)"
    r"|startete(?: im)?|(?:lance|cree|demarre)e? en|(?:comenzo|inicio|lanzado) en"
    r"|(?:avviat|nat)[oa] nel|(?:gestart|startte) in) #"
)
_BUDGET = re.compile(
    r"\b(?:\w*budget|total cost|(?:project|pilot|programme|it) cost|gesamtkosten"
    r"|projektvolumen|cout total|presupuesto|costo totale|orcamento|begroting|budzet)"
)
_INSTITUTION = re.compile(
    r"univers|hospital|clinic|cluster|institut|agency|council|ministry|cent(?:re|er)"
    r"|foundation|region|authority|trust|association|municipality|city|network"
)
_CENTS = re.compile(r"(?<=\d{3})[.,]\d\d(?!\d)")
_GRANT = re.compile(r"(?i:grant agreement) (?i:no\.?|number|id|n°):? ?(\d{6,9})\b")
_LED_BY = re.compile(
    r"\b(?:led|run|coordinated|managed|operated) by (?:the )?"
    r"([A-Z][\w&'-]*+(?: (?:(?:of|for|the) ){0,2}[A-ZÀ-Þ][\w&'-]*+){0,8})"
)


def period(
    sections: Sequence[TextSection], prose: Sequence[str] = ()
) -> tuple[str | None, str | None]:
    """Return the start and the end, from labels or else from a sentence."""
    labelled = facts.labelled_period(sections)
    found = (labelled, *map(_period_in, prose))
    return next(filter(any, found), labelled)


def _period_in(sentence: str) -> tuple[str | None, str | None]:
    dates, shape = facts.dates_in(sentence)
    match = _PERIOD.search(shape)
    if not (match and _SUBJECT.search(shape)):
        return None, None
    start, *later = dates[shape.count("#", 0, match.start()) :]
    end = later[0] if match["until"] else None
    is_reversed = end and end[: len(start)] < start[: len(end)]
    return (None, None) if is_reversed else (start, end)


def funding(
    sections: Sequence[TextSection],
    prose: Sequence[str] = (),
    country: str | None = None,
) -> Funding | None:
    """Return the labelled funding, with any budget or grant that a sentence adds."""
    labelled = facts.labelled_funding(sections, country)
    result = labelled or Funding()
    budgets = (_budget_in(sentence, country) for sentence in prose)
    if result.total is None and (budget := next(filter(None, budgets), None)):
        result = replace(result, total=budget[0], currency=budget[1])
    grants = (grant[1] for sentence in prose if (grant := _GRANT.search(sentence)))
    result = replace(result, grant=result.grant or next(grants, None))
    return labelled if result == Funding() or check_funding(result) else result


def _budget_in(sentence: str, country: str | None) -> tuple[int, str] | None:
    amounts = []
    for match in facts.AMOUNT.finditer(" ".join(sentence.split())):
        with suppress(ValueError):
            amount, currencies = money.read(_CENTS.sub("", match[0]), country)
            if len(currencies) == 1:
                amounts.append((amount, currencies[0]))
    # A second, smaller amount is a share of the first: "€2m (€1.5m from the EU)".
    is_total = amounts and amounts[0] == max(amounts)
    return amounts[0] if is_total and _BUDGET.search(fold(sentence)) else None


def organisation(sections: Sequence[TextSection], prose: Sequence[str] = ()) -> str:
    """Return the labelled organisation, or the institution that is said to lead."""
    leads = (
        name
        for sentence in prose
        for name in _LED_BY.findall(sentence)
        if _INSTITUTION.search(fold(name)) and len(name) <= LIMITS["organisation"]
    )
    return facts.labelled_organisation(sections) or next(leads, "")
