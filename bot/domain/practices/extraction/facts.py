"""Finds a practice's dates, money, organisation and web addresses."""

import re
from collections.abc import Iterator, Sequence
from contextlib import suppress

from bot.domain.common import money
from bot.domain.common.contact_details import contact_details
from bot.domain.common.dates import cells, parse_partial
from bot.domain.practices.content import Funding
from bot.domain.practices.extraction.outline import TextSection, as_text
from bot.domain.practices.extraction.vocabulary import fold
from bot.domain.practices.validation import (
    LIMITS,
    MAX_LINKS,
    check_funding,
    is_web_link,
)

_MAX_VALUE_LENGTH = 300
_YEAR = r"(?:19[5-9]|20[0-5])\d"
_DATE = re.compile(
    rf"(?<![\w.,/])(?:{_YEAR}-[01]\d(?:-[0-3]\d)?(?!\d)|(?:\d\d?[./-] ?){{1,2}}{_YEAR}"
    rf"|(?:\d\d?(?:st|nd|rd|th|er|\.)? (?:de )?)?[^\W\d]{{3,12}}\.? (?:\d\d?, |de )?"
    rf"{_YEAR}|{_YEAR})(?!\d)"
)
_UNTIL = re.compile(r" ?(?:-+|to|until|and|bis|und|au?|et|al|hasta|y|tot|do|till?) ?")
# These are matched against text in lower case without accents.
_SUBJECT = re.compile(
    r"\b(?:we|our|wir|unser\w*|nous|notre|wij|\w*pro[jgy]e[ck]?t\w*|\w*program\w*"
    r"|pilot\w*|servi[cz]\w+|initiative|platform|ran|runs|running|lauft|lief)\b"
)
_SINCE = re.compile(
    r"\b(?:since|seit|depuis|desde|dal|sinds|siden|sedan|od"
    r"|(?:launched|started|began|founded|established|introduced|set up) (?:in|on)"
    r"|startete(?: im)?|(?:lance|cree|demarre)e? en|(?:comenzo|inicio|lanzado) en"
    r"|(?:avviat|nat)[oa] nel|(?:gestart|startte) in) $"
)
_BUDGET = re.compile(
    r"\b(?:\w*budget|total cost|(?:project|pilot|programme|it) cost|gesamtkosten"
    r"|projektvolumen|cout total|presupuesto|costo totale|orcamento|begroting|budzet)"
)
_NUMBER = r"\d{1,13}(?:[ .,'\u2019]\d{3}(?!\d)){0,4}(?:[.,]\d\d?)?"
_SCALE = r"(?: ?(?i:mil[a-zóõ]{0,8}|mio|mln|mrd|billion|thousand|tys|bn|m|k)\b\.?)?"
_AMOUNT = re.compile(
    rf"(?:[€£$]|\b[A-Z]{{3}}) ?{_NUMBER}{_SCALE}"
    rf"|(?<![\w.,]){_NUMBER}{_SCALE} ?(?:d[e'i\u2019] ?)?(?:[€£$]|[^\W\d]{{2,8}}\b)"
)
_CENTS = re.compile(r"(?<=\d{3})[.,]\d\d(?!\d)")
_GRANT = re.compile(r"(?i:grant agreement) (?i:no\.?|number|id|n°):? ?(\d{6,9})\b")
_LED_BY = re.compile(
    r"\b(?:led|run|coordinated|managed|operated) by (?:the )?"
    r"([A-Z][\w&'-]*+(?: (?:(?:of|for|the) ){0,2}[A-ZÀ-Þ][\w&'-]*+){0,8})"
)
_INSTITUTION = re.compile(
    r"univers|hospital|clinic|cluster|institut|agency|council|ministry|cent(?:re|er)"
    r"|foundation|region|authority|trust|association|municipality|city|network"
)
_PERSON = re.compile(r"(?:dr|prof|mr|mrs|ms|frau|herr|mme)\b")
_URL = re.compile(r"(?:https?://|(?<![\w.@/-])www\.)[^\s<>\"|]+", re.IGNORECASE)
_DOMAIN = re.compile(r"[a-z0-9-]+(?:\.[a-z0-9-]+)*\.[a-z]{2,10}(?:/\S*)?")
# Meeting links grant access, and Safe Links URLs contain the recipient's address.
_PRIVATE = re.compile(r"teams\.microsoft\.|zoom\.us/|meet\.google\.|safelinks\.")


def labelled_values(sections: Sequence[TextSection], *topics: str) -> Iterator[str]:
    """Yield the first line under each label for one of the topics."""
    for section in sections:
        line = section.body.partition("\n")[0].removeprefix("- ").strip()
        if section.topic in topics and 0 < len(line) <= _MAX_VALUE_LENGTH:
            yield line


def read_date(text: str) -> str | None:
    """Return the stored form of a year, month or day, if the text is exactly one."""
    with suppress(ValueError):
        return parse_partial(text)
    with suppress(ValueError):
        english, is_guess = cells.normalise_cell(text, ())
        return None if is_guess else parse_partial(english)
    return None


def period(
    sections: Sequence[TextSection], prose: Sequence[str]
) -> tuple[str | None, str | None]:
    """Return the start and the end, from labels or else from a sentence."""
    start, end = (
        next(
            (
                match[0]
                for line in labelled_values(sections, topic)
                for match in _dates(line)
            ),
            None,
        )
        for topic in ("start", "end")
    )
    for line in labelled_values(sections, "period"):
        dates = [date for date, _ in _dates(line)]
        if len(dates) == 1 and re.match(r"(?:until|bis|jusqu|hasta|tot)", fold(line)):
            end = end or dates[0]
        elif dates:
            start, end = start or dates[0], end or next(iter(dates[1:]), None)
    if not start and not end:
        start, end = next(filter(None, map(_period_in, prose)), (None, None))
    is_reversed = start and end and end[: len(start)] < start[: len(end)]
    return (None, None) if is_reversed else (start, end)


def _dates(text: str) -> list[tuple[str, str]]:
    """Return each date at its own precision, with the text that precedes it."""
    dates, position = [], 0
    for match in _DATE.finditer(text):
        date = read_date(match[0])
        is_year = not date or (len(date) == len("2021") and match[0][0].isalpha())
        start = (
            match.end() - len("2021")
            if is_year and not match[0][0].isdigit()
            else match.start()
        )
        year = re.findall(_YEAR, match[0])[0]
        dates.append((date or year, fold(text[position:start])))
        position = match.end()
    return dates


def _period_in(sentence: str) -> tuple[str, str | None] | None:
    if len(sentence) > 2 * _MAX_VALUE_LENGTH or not _SUBJECT.search(fold(sentence)):
        return None
    dates = _dates(sentence)
    for index, (date, before) in enumerate(dates):
        end, between = [*dates, ("", "")][index + 1]
        is_range = re.search(r"\b(?:from|vo[nm]|d[eu]|dal|van|desde|od|fra) $", before)
        if is_range and _UNTIL.fullmatch(between):
            return date, end
        if _SINCE.search(before):
            return date, None
    return None


def funding(
    sections: Sequence[TextSection], prose: Sequence[str], country: str | None
) -> Funding | None:
    """Return the budget, the EU's share, the programme and the grant number."""
    stated = [sentence for sentence in prose if _BUDGET.search(fold(sentence))]
    total, currency = _amount([*labelled_values(sections, "budget"), *stated], country)
    share, share_currency = _amount([*labelled_values(sections, "eu")], country)
    if total and share and (share > total or share_currency != currency):
        share = None
    grants = (grant[1] for sentence in prose if (grant := _GRANT.search(sentence)))
    result = Funding(
        total=total,
        eu=share,
        currency=currency or share_currency,
        programme=next(labelled_values(sections, "programme"), None),
        grant=next(labelled_values(sections, "grant"), None) or next(grants, None),
    )
    return None if result == Funding() or check_funding(result) else result


def _amount(texts: Sequence[str], country: str | None) -> tuple[int | None, str | None]:
    """Return the amount in the first text that names any, unless that is ambiguous."""
    for text in texts:
        amounts = []
        for match in _AMOUNT.finditer(text.replace("\xa0", " ").replace("\u202f", " ")):
            with suppress(ValueError):
                amount, currencies = money.read(_CENTS.sub("", match[0]), country)
                amounts += [(amount, currencies[0])] if len(currencies) == 1 else []
        # A second, smaller amount is a share of the first: "€2m (€1.5m from the EU)".
        if amounts and amounts[0] == max(amounts):
            return amounts[0]
    return None, None


def organisation(sections: Sequence[TextSection], prose: Sequence[str]) -> str:
    """Return the lead organisation; never a person or contact details."""
    leads = (str(name) for sentence in prose for name in _LED_BY.findall(sentence))
    institutions = (name for name in leads if _INSTITUTION.search(fold(name)))
    for name in (*labelled_values(sections, "organisation"), *institutions):
        is_personal = _PERSON.match(fold(name)) or contact_details(name)
        if len(name) <= LIMITS["organisation"] and not is_personal:
            return name
    return ""


def links(sections: Sequence[TextSection]) -> tuple[str, ...]:
    """Return the URLs; if there are many, only labelled or standalone ones."""
    labelled = [section.body for section in sections if section.topic == "link"]
    bare = [
        f"https://{value}"
        for value in labelled_values(sections, "link")
        if _DOMAIN.fullmatch(value)
    ]
    lines = as_text(sections).split("\n")
    urls = _urls([*bare, *labelled, *lines])
    if len(urls) > MAX_LINKS:
        urls = _urls([*bare, *labelled, *filter(_URL.fullmatch, lines)])
    return urls[:MAX_LINKS]


def _urls(texts: Sequence[str]) -> tuple[str, ...]:
    urls = []
    for raw_url in _URL.findall("\n".join(texts)):
        url = raw_url.rstrip(".,;:!?'”»]")
        if (extra := url.count(")") - url.count("(")) > 0:
            url = url.rsplit(")", extra)[0].rstrip(".")
        urls.append(url if "://" in url else f"https://{url}")
    usable = (url for url in urls if is_web_link(url) and not _PRIVATE.search(url))
    return tuple(dict.fromkeys(usable))
