"""Finds a practice's labelled dates, money and organisation, and its web addresses.

A value with any other words, such as "per year" or "planned", is left in the text: a
field could not hold them.
"""

import re
from collections.abc import Iterator, Sequence
from contextlib import suppress

from bot.domain.common import money
from bot.domain.common.dates import cells, parse_partial
from bot.domain.common.files.documents import cells_of
from bot.domain.common.folding import fold
from bot.domain.common.personal_data.contact_details import contact_details
from bot.domain.practices.content import Funding, PracticeContent
from bot.domain.practices.extraction.outline import TextSection, as_text
from bot.domain.practices.extraction.sentences import is_reference
from bot.domain.practices.extraction.vocabulary import has_extra_words
from bot.domain.practices.validation import (
    LIMITS,
    MAX_LINKS,
    check_funding,
    is_web_link,
)

# A longer line under a label such as "Region" is a paragraph about it, not its name.
_MAX_VALUE_LENGTH = 300
_YEAR = r"(?:19[5-9]|20[0-5])\d"
_DATE = re.compile(
    rf"(?<![\w.,/])(?:{_YEAR}-[01]\d(?:-[0-3]\d)?(?!\d)|(?:\d\d?[./-] ?){{1,2}}{_YEAR}"
    rf"|(?:\d\d?(?:st|nd|rd|th|er|\.)? (?:de )?)?[^\W\d]{{3,12}}\.? (?:\d\d?, |de )?"
    rf"{_YEAR}|{_YEAR})(?!\d)"
)
# These are matched against text in lower case without accents; # stands for a date.
_FROM = r"(?:from|since|between|seit|ab|vo[nm]|d[eu]|depuis|desde|dal|van|sinds|od|fra)"
_TO = r"(?:-+|to|until|and|bis|und|au?|et|al|hasta|y|tot|do|till?|jusqu'(?:en|au?))"
_OPEN_END = r"(?:ongoing|present|today|now|heute|laufend|en cours|heden)"
_LENGTH = r"(?: ?\(\d+ \w+\))?"
_RANGE = re.compile(rf"(?:{_FROM} )?# ?{_TO} ?#{_LENGTH}")
_ONLY_START = re.compile(rf"{_FROM} #|# ?{_TO} ?{_OPEN_END}?")
_ONLY_END = re.compile(rf"{_TO} #")
# "Funding" and "Costs" may be a grant or a price, and not the whole budget.
_WHOLE_BUDGET = re.compile(
    r"bud[gz]|total|gesamt|volumen|presupuesto|orcamento|begroting|rozpocet|eelarve"
    r"|biudzetas|buget"
)
_NUMBER = r"\d{1,13}(?:[ .,'\u2019]\d{3}(?!\d)){0,4}(?:[.,]\d\d?)?"
_SCALE = r"(?: ?(?i:mil[a-zóõ]{0,8}|mio|mln|mrd|billion|thousand|tys|bn|m|k)\b\.?)?"
AMOUNT = re.compile(
    rf"(?:[€£$]|\b[A-Z]{{3}}) ?{_NUMBER}{_SCALE}"
    rf"|(?<![\w.,]){_NUMBER}{_SCALE} ?(?:d[e'i\u2019] ?)?(?:[€£$]|[^\W\d]{{2,8}}\b)"
)
_NO_CENTS = re.compile(r"(?<=\d{3})[.,](?:00|-+)(?!\d)")
_CENTS = re.compile(r"\d{3}[.,]\d\d?(?!\d)")
_PERSON = re.compile(r"(?:dr|prof|mr|mrs|ms|frau|herr|mme)\b")
_URL = re.compile(r"(?:https?://|(?<![\w.@/-])www\.)[^\s<>\"|]+", re.IGNORECASE)
_DOMAIN = re.compile(r"[a-z0-9-]+(?:\.[a-z0-9-]+)*\.[a-z]{2,10}(?:/\S*)?")
# Meeting links grant access, and Safe Links URLs contain the recipient's address.
_PRIVATE = re.compile(r"teams\.microsoft\.|zoom\.us/|meet\.google\.|safelinks\.")


def labelled_values(sections: Sequence[TextSection], *topics: str) -> Iterator[str]:
    """Yield the first line under each label for one of the topics."""
    for section in sections:
        line = section.body.partition("\n")[0].removeprefix("- ").strip()
        is_value = 0 < len(line) <= _MAX_VALUE_LENGTH and not cells_of(line)
        if section.topic in topics and is_value:
            yield line


def read_date(text: str) -> str | None:
    """Return the stored form of a year, month or day, if the text is exactly one."""
    with suppress(ValueError):
        return parse_partial(text)
    with suppress(ValueError):
        english, is_guess = cells.normalise_cell(text, ())
        return None if is_guess else parse_partial(english)
    return None


def labelled_period(sections: Sequence[TextSection]) -> tuple[str | None, str | None]:
    """Return the start and the end."""
    periods = [*map(_period_of, sections)]
    start = next((start for start, _ in periods if start), None)
    end = next((end for _, end in periods if end), None)
    is_reversed = start and end and end[: len(start)] < start[: len(end)]
    return (None, None) if is_reversed else (start, end)


def _period_of(section: TextSection) -> tuple[str | None, str | None]:
    line = next(labelled_values([section], "period", "start", "end"), "")
    dates, shape = dates_in(line)
    if _RANGE.fullmatch(shape):
        return dates[0], dates[1]
    if _ONLY_START.fullmatch(shape) or (shape, section.topic) == ("#", "start"):
        return dates[0], None
    if _ONLY_END.fullmatch(shape) or (shape, section.topic) == ("#", "end"):
        return None, dates[0]
    return None, None


def dates_in(text: str) -> tuple[list[str], str]:
    """Return each date at its own precision, and the text with # in their place."""
    dates = []

    def take(match: re.Match[str]) -> str:
        year = re.findall(_YEAR, match[0])[0]
        date = read_date(match[0]) or year
        dates.append(date)
        is_after_word = date == year and match[0][0].isalpha()
        return match[0].replace(year, "#") if is_after_word else "#"

    shape = _DATE.sub(take, text.replace("#", "?"))
    return dates, fold(shape).removesuffix(".")


def labelled_funding(
    sections: Sequence[TextSection], country: str | None
) -> Funding | None:
    """Return the budget, the EU's share, the programme and the grant number."""
    budgets = [s for s in sections if _WHOLE_BUDGET.search(fold(s.heading))]
    total, currency = _amount(budgets, "budget", country)
    share, share_currency = _amount(sections, "eu", country)
    if total and share and (share > total or share_currency != currency):
        share = None
    result = Funding(
        total=total,
        eu=share,
        currency=currency or share_currency,
        programme=next(labelled_values(sections, "programme"), None),
        grant=next(labelled_values(sections, "grant"), None),
    )
    return None if result == Funding() or check_funding(result) else result


def _amount(
    sections: Sequence[TextSection], topic: str, country: str | None
) -> tuple[int | None, str | None]:
    """Return the first value on a topic that is just a whole amount of money."""
    plain = [section for section in sections if not has_extra_words(section.heading)]
    for line in labelled_values(plain, topic):
        text = " ".join(_NO_CENTS.sub("", line).split()).removesuffix(".")
        if AMOUNT.fullmatch(text) and not _CENTS.search(text):
            with suppress(ValueError):
                amount, currencies = money.read(text, country)
                if len(currencies) == 1:
                    return amount, currencies[0]
    return None, None


def labelled_organisation(sections: Sequence[TextSection]) -> str:
    """Return the lead organisation; never a person or contact details."""
    for name in labelled_values(sections, "organisation"):
        is_personal = _PERSON.match(fold(name)) or contact_details(name)
        if len(name) <= LIMITS["organisation"] and not is_personal:
            return name
    return ""


def is_held_by(content: PracticeContent, section: TextSection) -> bool:
    """Whether the content's facts say all that a section does."""
    value = section.body.removesuffix(".")
    if not value or "\n" in value or has_extra_words(section.heading):
        return False
    if section.topic in {"period", "start", "end"}:
        return _holds_dates(content, section)
    money_values = content.funding or Funding()
    if section.topic in {"budget", "eu"}:
        amount, _ = _amount([section], section.topic, content.country)
        held = money_values.eu if section.topic == "eu" else money_values.total
        return amount is not None and amount == held
    values: dict[str, Sequence[str | None]] = {
        "organisation": [content.organisation],
        "place": [content.nuts_name],
        "region": [content.nuts_name],
        "programme": [money_values.programme],
        "grant": [money_values.grant],
        "link": content.links,
        "": content.links,
    }
    return bool({value, section.body} & {*values.get(section.topic, ())})


def _holds_dates(content: PracticeContent, section: TextSection) -> bool:
    stated = {*_period_of(section)} - {None}
    is_exact = all(map(read_date, _DATE.findall(section.body)))
    has_length = "(" in section.body
    return (
        bool(stated)
        and stated <= {content.start, content.end}
        and is_exact
        and not has_length
    )


def links(sections: Sequence[TextSection]) -> tuple[str, ...]:
    """Return the URLs; if there are many, only labelled or standalone ones."""
    labelled = [section.body for section in sections if section.topic == "link"]
    bare = [
        f"https://{value}"
        for value in labelled_values(sections, "link")
        if _DOMAIN.fullmatch(value)
    ]
    lines = [line for line in as_text(sections).split("\n") if not is_reference(line)]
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
