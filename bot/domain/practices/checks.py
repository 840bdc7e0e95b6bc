"""What a practice must contain: limits, needed fields, dates, links, money, consent."""

import re
from collections.abc import Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, fields, replace
from datetime import date
from urllib.parse import urlsplit

from bot.domain import money, nuts
from bot.domain.contact_details import contact_details
from bot.domain.countries import COUNTRIES, to_nuts_prefix
from bot.domain.dates import first_day, partial
from bot.domain.errors import InvalidInputError
from bot.domain.money import CURRENCIES
from bot.domain.practices.choices import Attribution, Visibility
from bot.domain.practices.texts import readable_text, tidy_formatted
from bot.domain.practices.values import (
    FIELDS,
    FORMATTABLE,
    HIGHEST_TRL,
    Funding,
    PracticeContent,
)
from bot.domain.records import Line, Words, declared
from bot.domain.registers.clusters import check_nuts
from bot.domain.text import normalise, normalise_line, too_long

# These have no input of their own in which they are typed.
_PLACE = ("country", "nuts_name", "nuts_version")
# Characters as one reads them: after normalisation, before any escaping, without the
# signs of formatting. The title's limit and the summary as a sub-title follow Interreg
# Europe's good-practice form.
LIMITS: Mapping[str, int] = {
    name: getattr(each.kind, "rich", 0) or each.kind.limit
    for name, each in FIELDS.items()
    if isinstance(each.kind, Line | Words) and not each.is_date and name not in _PLACE
}
# What reads well; longer texts are taken too, as far as the limit.
ADVISED: Mapping[str, int] = {"description": 1500}
REQUIRED = tuple(name for name, each in FIELDS.items() if each.label.needed)
DATES = tuple(name for name, each in FIELDS.items() if each.is_date)
MAX_THEMES = 5
MAX_LINKS = 5
MAX_LINK_LENGTH = 500
_SHOWN = 60
# A link as Markdown writes it.
_NAMED_LINK = re.compile(r"\[[^\[\]\n]*\]\((\S{1,1000}?)\)(?=[\s,;.]|$)")
_BETWEEN_LINKS = re.compile(r"[,;]?\s+|[,;](?=https?://|www\.)", re.IGNORECASE)
_NO_LINKS = {"-", "*", "•", "and", "none", "n/a"}


@dataclass(frozen=True, slots=True, kw_only=True)
class Declaration:
    """What the author declares at submission.

    ``names_no_patient`` says that no patient can be recognised in the text.
    """

    has_rights: bool = False
    may_publish: bool = False
    names_no_patient: bool = False
    printed_name: str = ""


def tidy(content: PracticeContent) -> PracticeContent:
    """Return the content with every text normalised as it is stored."""
    changes: dict[str, object] = {}
    for name in LIMITS:
        is_formatted = name in FORMATTABLE and name in content.formatted
        if (value := getattr(content, name)) and not is_formatted:
            is_line = isinstance(FIELDS[name].kind, Line)
            changes[name] = normalise_line(value) if is_line else normalise(value)
    for name in DATES:
        if value := getattr(content, name):
            with suppress(ValueError):  # what is no date stays as it was typed
                changes[name] = partial(value)
    changes["links"] = tuple(filter(None, map(normalise_line, content.links)))
    changes["themes"] = tuple(dict.fromkeys(content.themes))
    return tidy_formatted(replace(content, **changes))  # type: ignore[arg-type]


def check_length(name: str, text: str, limit: int) -> dict[str, str]:
    """Return the problem of a field whose text is too long, if it is."""
    return {name: said} if (said := too_long(text, limit)) else {}


def check_lengths(content: PracticeContent) -> dict[str, str]:
    """Return the texts that are too long, even for a draft: field to sentence."""
    problems: dict[str, str] = {}
    for name, limit in LIMITS.items():
        problems |= check_length(name, readable_text(content, name), limit)
    return problems


def check_limits(content: PracticeContent) -> dict[str, str]:
    """Return everything that is wrong with what is there: field to sentence."""
    problems = check_lengths(content)
    if len(content.themes) > MAX_THEMES:
        problems["themes"] = f"Choose up to {MAX_THEMES} themes."
    if content.country is not None and content.country not in COUNTRIES:
        problems["country"] = "I do not know this country code (ISO 3166, e.g. GR)."
    return problems | _check_dates(content) | _check_links(content)


def missing_fields(content: PracticeContent) -> tuple[str, ...]:
    """Return the required fields that are empty; a place will do for a country."""
    empty = (name for name in REQUIRED if not getattr(content, name))
    return tuple(name for name in empty if name != "country" or not content.nuts_name)


def check_submission(content: PracticeContent) -> dict[str, str]:
    """Return everything that stands in the way of submitting it."""
    missing = {
        name: f"Please give {FIELDS[name].label.needed}."
        for name in missing_fields(content)
    }
    return missing | check_limits(content)


def require_valid(problems: Mapping[str, str]) -> None:
    """Pass when there are none.

    Raises:
        InvalidInputError: with a sentence per field.
    """
    if problems:
        raise InvalidInputError(problems)


def _check_dates(content: PracticeContent) -> dict[str, str]:
    problems = {}
    for name in DATES:
        try:
            if value := getattr(content, name):
                partial(value)
        except ValueError as error:
            problems[name] = str(error)
    if not problems and content.start and content.end:
        shorter = min(len(content.start), len(content.end))
        if content.end[:shorter] < content.start[:shorter]:
            problems["end"] = "The end lies before the start."
    return problems


def _check_links(content: PracticeContent) -> dict[str, str]:
    if len(content.links) > MAX_LINKS:
        return {"links": f"Up to {MAX_LINKS} links fit here, one per line."}
    for link in content.links:
        if not is_web_link(link):
            shown = link if len(link) <= _SHOWN else link[: _SHOWN - 1] + "…"
            if "." not in link or "@" in link:
                return {"links": f"Only web addresses fit here, not “{shown}”."}
            return {"links": f"Not a web address: {shown}. Start it with https://."}
    return {}


def read_links(typed: str) -> tuple[str, ...]:
    """Return the web addresses that somebody typed, whatever stands between them."""
    plain = _NAMED_LINK.sub(r"\1", typed)
    found = (part.strip("<>()\"'.,;") for part in _BETWEEN_LINKS.split(plain))
    return tuple(
        f"https://{link}" if link.lower().startswith("www.") else link
        for link in found
        if link and link.lower() not in _NO_LINKS
    )


def is_web_link(link: str) -> bool:
    """Whether it is an http(s) address with a host, without spaces or brackets."""
    if len(link) > MAX_LINK_LENGTH or re.search(r"[\s<>\"`{}|\\^\[\]]", link):
        return False
    try:
        parts = urlsplit(link)
        return parts.scheme in {"http", "https"} and bool(parts.hostname)
    except ValueError:
        return False


def is_slack_message(link: str) -> bool:
    """Whether it leads to a message of a workspace, which only its members can read."""
    if not is_web_link(link):
        return False
    parts = urlsplit(link)
    is_slack = (parts.hostname or "").endswith((".slack.com", ".slack-gov.com"))
    return is_slack and parts.path.startswith("/archives/")


def changed_fields(before: PracticeContent, after: PracticeContent) -> tuple[str, ...]:
    """Name the fields in which two texts differ, be it in formatting only."""
    reformatted = {*before.formatted} ^ {*after.formatted}
    return tuple(
        item.name
        for item in fields(PracticeContent)
        if item.name != "formatted"
        and (
            item.name in reformatted
            or getattr(before, item.name) != getattr(after, item.name)
        )
    )


def check_declaration(
    content: PracticeContent, declaration: Declaration
) -> dict[str, str]:
    """Return what is missing in the author's declaration: field to sentence."""
    problems = {}
    if missing := " ".join(_missing(content, declaration)):
        problems["consent"] = missing
    named = content.attribution is Attribution.NAME_AND_ORGANISATION
    if named and not normalise_line(declaration.printed_name):
        problems["printed_name"] = "Please write your name as it should be printed."
    return problems


def _missing(content: PracticeContent, declaration: Declaration) -> Iterator[str]:
    if not declaration.has_rights:
        yield "Please tick that you may share this text."
    elif content.visibility is Visibility.PUBLIC and not declaration.may_publish:
        yield (
            "Please tick that it may be printed, or choose above that only members "
            "may read it."
        )
    if not declaration.names_no_patient:
        yield (
            "Please tick that no patient can be recognised in it, or take out what "
            "tells who it is."
        )


def read_funding(
    said: Mapping[str, str | None], country: str | None = None
) -> tuple[Funding | None, dict[str, str]]:
    """Return the money as it was typed, and what is wrong with its amounts.

    ``said`` has the code of the currency; where it is missing, a sign at an amount
    says it. ``country`` tells whose crowns are meant.
    """
    amounts: dict[str, int] = {}
    problems: dict[str, str] = {}
    currency = said.get("currency")
    for name in ("total", "eu"):
        typed = said.get(name)
        if not typed:
            continue
        try:
            amounts[name], possible = money.read(typed, country)
        except ValueError as error:
            problems[f"funding_{name}"] = str(error)
            continue
        if possible and currency not in {None, *possible}:
            problems[f"funding_{name}"] = f"The currency is {currency}, not that here."
        elif len(possible) > 1 and currency is None:
            listed = ", ".join(possible)
            problems[f"funding_{name}"] = f"Please say the currency, one of: {listed}."
        elif possible and currency is None:
            (currency,) = possible
    if not any(said.values()):
        return None, problems
    return Funding(
        **amounts,
        currency=currency,
        programme=said.get("programme") or None,
        grant=said.get("grant") or None,
    ), problems


def check_funding(funding: Funding | None) -> dict[str, str]:
    """Return what is wrong with the money, by the names of its fields in the form."""
    if funding is None:
        return {}
    problems = {}
    has_amount = funding.total is not None or funding.eu is not None
    if has_amount and funding.currency is None:
        problems["funding_currency"] = "Please choose the currency of the amounts."
    elif funding.currency is not None and funding.currency not in CURRENCIES:
        problems["funding_currency"] = "I do not know this currency (ISO 4217)."
    if funding.total is not None and (funding.eu or 0) > funding.total:
        problems["funding_eu"] = "The part from the EU is larger than the total."
    for each in declared(Funding):
        if isinstance(each.kind, Line):
            text = getattr(funding, each.attribute) or ""
            problems |= check_length(f"funding_{each.attribute}", text, each.kind.limit)
    return problems


def check_as_of(content: PracticeContent, day: date) -> dict[str, str]:
    """Return a problem where the facts are said to be of a day that is still to come.

    Of a year or a month only the beginning has to be there.
    """
    said = content.valid_as_of
    if said and first_day(said) and said > day.isoformat()[: len(said)]:
        shown = f"{day.day}.{day.month}.{day.year}"
        sentence = f"Facts are of today ({shown}) at the latest, not of the future."
        return {"valid_as_of": sentence}
    return {}


def check_details(content: PracticeContent) -> dict[str, str]:
    """Return what is wrong with the facts that few people give."""
    problems = check_lengths(content) | check_funding(content.funding)
    if content.nuts is not None:
        said = check_nuts(content.nuts, content.country, content.nuts_version)
        problems |= {"nuts": said} if said else {}
    if content.trl is not None and not 1 <= content.trl <= HIGHEST_TRL:
        problems["trl"] = f"Levels go from 1 to {HIGHEST_TRL}."
    return problems


def with_region(content: PracticeContent, typed: str | None) -> PracticeContent:
    """Return the content with a region, given by name or by its NUTS code."""
    typed = normalise_line(typed or "")
    if typed and typed in {content.nuts_name, content.nuts}:
        return content
    if not nuts.is_code(typed):
        return replace(content, nuts=None, nuts_name=typed or None, nuts_version=None)
    code = typed.upper()
    if code == content.nuts:
        return content
    edition = nuts.edition_of(code)
    return replace(content, nuts=code, nuts_name=None, nuts_version=edition)


def without_other_region(content: PracticeContent) -> PracticeContent:
    """Return the content without a region that lies in another country."""
    prefix = to_nuts_prefix(content.country) if content.country else None
    if content.nuts is None or content.nuts[:2] == prefix:
        return content
    return with_region(content, None)


def contacts_in(content: PracticeContent) -> dict[str, tuple[str, ...]]:
    """Return what looks like contact details or numbers of people, by field.

    Links are addresses by nature, and a grant is a number. The name of the region is
    what somebody typed as the place of an idea.
    """
    texts = {name: readable_text(content, name) for name in (*LIMITS, "nuts_name")}
    if content.funding is not None:
        texts["funding_programme"] = content.funding.programme or ""
    found = {name: contact_details(text) for name, text in texts.items() if text}
    return {name: details for name, details in found.items() if details}
