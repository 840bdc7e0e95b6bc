"""Validation of practices: limits, required fields, dates, links, funding, consent."""

import re
from collections.abc import Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, fields, replace
from datetime import date
from urllib.parse import urlsplit

from bot.domain.common import money
from bot.domain.common.dates import first_day, parse_partial
from bot.domain.common.errors import InvalidInputError
from bot.domain.common.money import CURRENCIES
from bot.domain.common.personal_data.contact_details import contact_details
from bot.domain.common.places import nuts
from bot.domain.common.places.countries import COUNTRIES, to_nuts_prefix
from bot.domain.common.records import LongText, ShortText, declared_fields
from bot.domain.common.text import length_error, normalise, normalise_line
from bot.domain.group.cluster_profiles import check_nuts
from bot.domain.practices.content import (
    FIELDS,
    FORMATTABLE,
    MAX_TRL,
    Attribution,
    Funding,
    PracticeContent,
    Visibility,
)
from bot.domain.practices.texts import readable_text, tidy_formatted

# These have no text input of their own.
_PLACE = ("country", "nuts_name", "nuts_version")


def _text_limits() -> dict[str, int]:
    """Return each free-text field's limit, which is higher if it may be formatted."""
    limits = {}
    for name, spec in FIELDS.items():
        if spec.is_date or name in _PLACE:
            continue
        if isinstance(spec.kind, ShortText | LongText):
            limits[name] = getattr(spec.kind, "rich", 0) or spec.kind.limit
    return limits


# Limits count visible characters: after normalisation, before escaping, without
# Markdown syntax. The title's limit and the summary as a subtitle follow Interreg
# Europe's good practice form.
LIMITS: Mapping[str, int] = _text_limits()
# Recommended lengths; longer texts are accepted up to the limit.
RECOMMENDED_LENGTHS: Mapping[str, int] = {"description": 1500}
REQUIRED = tuple(name for name, spec in FIELDS.items() if spec.label.needed)
DATES = tuple(name for name, spec in FIELDS.items() if spec.is_date)
MAX_THEMES = 5
MAX_LINKS = 5
MAX_LINK_LENGTH = 500
_QUOTE_LIMIT = 60
_MARKDOWN_LINK = re.compile(r"\[[^\[\]\n]*\]\((\S{1,1000}?)\)(?=[\s,;.]|$)")
_BETWEEN_LINKS = re.compile(r"[,;]?\s+|[,;](?=https?://|www\.)", re.IGNORECASE)
_NO_LINKS = {"-", "*", "•", "and", "none", "n/a"}


@dataclass(frozen=True, slots=True, kw_only=True)
class Declaration:
    """The author's confirmation of rights and publication, and the name to print.

    ``names_no_patient`` confirms that no patient can be identified from the text.
    """

    has_rights: bool = False
    may_publish: bool = False
    names_no_patient: bool = False
    printed_name: str = ""


def tidy(content: PracticeContent) -> PracticeContent:
    """Return the content with every text normalised for storage."""
    changes: dict[str, object] = {}
    for name in LIMITS:
        is_formatted = name in FORMATTABLE and name in content.formatted
        if (value := getattr(content, name)) and not is_formatted:
            is_line = isinstance(FIELDS[name].kind, ShortText)
            changes[name] = normalise_line(value) if is_line else normalise(value)
    for name in DATES:
        if value := getattr(content, name):
            with suppress(ValueError):  # an invalid date is kept as entered
                changes[name] = parse_partial(value)
    changes["links"] = tuple(filter(None, map(normalise_line, content.links)))
    changes["themes"] = tuple(dict.fromkeys(content.themes))
    return tidy_formatted(replace(content, **changes))  # type: ignore[arg-type]


def check_length(name: str, text: str, limit: int) -> dict[str, str]:
    """Return an error for the field if its text is too long."""
    return {name: error} if (error := length_error(text, limit)) else {}


def check_lengths(content: PracticeContent) -> dict[str, str]:
    """Return length errors by field; these apply to drafts too."""
    problems: dict[str, str] = {}
    for name, limit in LIMITS.items():
        problems |= check_length(name, readable_text(content, name), limit)
    return problems


def check_limits(content: PracticeContent) -> dict[str, str]:
    """Return errors by field for the values present, ignoring missing ones."""
    problems = check_lengths(content)
    if len(content.themes) > MAX_THEMES:
        problems["themes"] = f"Select up to {MAX_THEMES} themes."
    if content.country is not None and content.country not in COUNTRIES:
        problems["country"] = (
            "I don't recognise this country code. Use ISO 3166, such as GR."
        )
    return problems | _check_dates(content) | _check_links(content)


def has_title(content: PracticeContent) -> bool:
    """Whether there is a title, other than a placeholder such as "-"."""
    return any(map(str.isalnum, content.title))


def missing_fields(content: PracticeContent) -> tuple[str, ...]:
    """Return the required fields that are empty; a place can replace the country."""
    if not has_title(content):
        content = replace(content, title="")
    empty = (name for name in REQUIRED if not getattr(content, name))
    return tuple(name for name in empty if name != "country" or not content.nuts_name)


def check_submission(content: PracticeContent) -> dict[str, str]:
    """Return all errors that prevent submission, by field."""
    missing = {
        name: f"Please enter {FIELDS[name].label.needed}."
        for name in missing_fields(content)
    }
    return missing | check_limits(content)


def require_valid(problems: Mapping[str, str]) -> None:
    """Raise if there are any errors.

    Raises:
        InvalidInputError: With one message per field.
    """
    if problems:
        raise InvalidInputError(problems)


def _check_dates(content: PracticeContent) -> dict[str, str]:
    problems = {}
    for name in DATES:
        try:
            if value := getattr(content, name):
                parse_partial(value)
        except ValueError as error:
            problems[name] = str(error)
    if not problems and content.start and content.end:
        shorter = min(len(content.start), len(content.end))
        if content.end[:shorter] < content.start[:shorter]:
            problems["end"] = "The end date is before the start date."
    return problems


def _check_links(content: PracticeContent) -> dict[str, str]:
    if len(content.links) > MAX_LINKS:
        return {"links": f"You can add up to {MAX_LINKS} links, one per line."}
    for link in content.links:
        if not is_web_link(link):
            excerpt = (
                link if len(link) <= _QUOTE_LIMIT else link[: _QUOTE_LIMIT - 1] + "…"
            )
            if "." not in link or "@" in link:
                return {"links": f"“{excerpt}” isn't a web address."}
            return {
                "links": f"“{excerpt}” isn't a full web address. Start it with https://."
            }
    return {}


def read_links(text: str) -> tuple[str, ...]:
    """Parse a list of URLs with any common separator."""
    plain = _MARKDOWN_LINK.sub(r"\1", text)
    links = (part.strip("<>()\"'.,;") for part in _BETWEEN_LINKS.split(plain))
    urls = []
    for link in links:
        if link.lower().startswith("www."):
            urls.append(f"https://{link}")
        elif link and link.lower() not in _NO_LINKS:
            urls.append(link)
    return tuple(urls)


def is_web_link(link: str) -> bool:
    """Return whether this is an http(s) URL with a host and no spaces or brackets."""
    if len(link) > MAX_LINK_LENGTH or re.search(r"[\s<>\"`{}|\\^\[\]]", link):
        return False
    try:
        parts = urlsplit(link)
        return parts.scheme in {"http", "https"} and bool(parts.hostname)
    except ValueError:
        return False


def is_slack_message(link: str) -> bool:
    """Return whether this links to a Slack message, which outsiders cannot open."""
    if not is_web_link(link):
        return False
    parts = urlsplit(link)
    is_slack = (parts.hostname or "").endswith((".slack.com", ".slack-gov.com"))
    is_permalink = re.fullmatch(r"/archives/[CDG][A-Z0-9]+/p\d{16}", parts.path)
    return bool(is_permalink) or (is_slack and parts.path.startswith("/archives/"))


def changed_fields(before: PracticeContent, after: PracticeContent) -> tuple[str, ...]:
    """Return the fields in which two revisions differ, even if only in formatting."""
    reformatted = {*before.formatted} ^ {*after.formatted}
    names = (item.name for item in fields(PracticeContent) if item.name != "formatted")
    return tuple(
        name
        for name in names
        if name in reformatted or getattr(before, name) != getattr(after, name)
    )


def check_declaration(
    content: PracticeContent, declaration: Declaration
) -> dict[str, str]:
    """Validate the author's declarations; return errors by field."""
    problems = {}
    if missing := " ".join(_missing_declarations(content, declaration)):
        problems["consent"] = missing
    is_named = content.attribution is Attribution.NAME_AND_ORGANISATION
    if is_named and not normalise_line(declaration.printed_name):
        problems["printed_name"] = "Please enter your name as it should appear."
    return problems


def _missing_declarations(
    content: PracticeContent, declaration: Declaration
) -> Iterator[str]:
    if not declaration.has_rights:
        yield "Please confirm that you have permission to share this text."
    elif content.visibility is Visibility.PUBLIC and not declaration.may_publish:
        yield (
            "Please confirm that it may be published, or restrict it to members above."
        )
    if not declaration.names_no_patient:
        yield (
            "Please remove anything that could identify a patient, and tick the box "
            "to confirm."
        )


def read_funding(
    values: Mapping[str, str | None], country: str | None = None
) -> tuple[Funding | None, dict[str, str]]:
    """Parse the funding inputs; return the funding and any errors by field.

    If ``values`` has no currency code, it is taken from a symbol next to an amount.
    ``country`` disambiguates symbols such as "kr".
    """
    amounts: dict[str, int] = {}
    problems: dict[str, str] = {}
    currency = values.get("currency")
    for name in ("total", "eu"):
        text = values.get(name)
        if not text:
            continue
        try:
            amounts[name], currencies = money.read(text, country)
        except ValueError as error:
            problems[f"funding_{name}"] = str(error)
            continue
        if currencies and currency not in {None, *currencies}:
            problems[f"funding_{name}"] = f"This amount isn't in {currency}."
        elif len(currencies) > 1 and currency is None:
            codes = ", ".join(currencies)
            problems[f"funding_{name}"] = f"Please specify the currency: {codes}."
        elif currencies and currency is None:
            (currency,) = currencies
    if not any(values.values()):
        return None, problems
    return Funding(
        **amounts,
        currency=currency,
        programme=values.get("programme") or None,
        grant=values.get("grant") or None,
    ), problems


def check_funding(funding: Funding | None) -> dict[str, str]:
    """Validate the funding; return errors by input name."""
    if funding is None:
        return {}
    problems = {}
    has_amount = funding.total is not None or funding.eu is not None
    if has_amount and funding.currency is None:
        problems["funding_currency"] = "Please select a currency."
    elif funding.currency is not None and funding.currency not in CURRENCIES:
        problems["funding_currency"] = (
            "I don't recognise this currency. Use an ISO 4217 code."
        )
    if funding.total is not None and (funding.eu or 0) > funding.total:
        problems["funding_eu"] = "The EU contribution is larger than the total budget."
    for spec in declared_fields(Funding):
        if isinstance(spec.kind, ShortText):
            text = getattr(funding, spec.attribute) or ""
            problems |= check_length(f"funding_{spec.attribute}", text, spec.kind.limit)
    return problems


def check_as_of(content: PracticeContent, day: date) -> dict[str, str]:
    """Return an error if the "correct as of" date is in the future.

    A year or a month only needs to have started.
    """
    as_of = content.valid_as_of
    if as_of and first_day(as_of) and as_of > day.isoformat()[: len(as_of)]:
        today = f"{day.day}.{day.month}.{day.year}"
        message = f"This date can't be later than today ({today})."
        return {"valid_as_of": message}
    return {}


def check_details(content: PracticeContent) -> dict[str, str]:
    """Validate the optional details; return errors by field."""
    problems = check_lengths(content) | check_funding(content.funding)
    if content.nuts is not None:
        error = check_nuts(content.nuts, content.country, content.nuts_version)
        problems |= {"nuts": error} if error else {}
    if content.trl is not None and not 1 <= content.trl <= MAX_TRL:
        problems["trl"] = f"Enter a level from 1 to {MAX_TRL}."
    return problems


def with_region(content: PracticeContent, text: str | None) -> PracticeContent:
    """Return the content with a region, given by name or by its NUTS code."""
    text = normalise_line(text or "")
    if text and text in {content.nuts_name, content.nuts}:
        return content
    if not nuts.is_code(text):
        return replace(content, nuts=None, nuts_name=text or None, nuts_version=None)
    code = text.upper()
    if code == content.nuts:
        return content
    edition = nuts.edition_of(code)
    return replace(content, nuts=code, nuts_name=None, nuts_version=edition)


def without_other_region(content: PracticeContent) -> PracticeContent:
    """Clear the region if it is not in the practice's country."""
    prefix = to_nuts_prefix(content.country) if content.country else None
    if content.nuts is None or content.nuts[:2] == prefix:
        return content
    return with_region(content, None)


def contacts_in(
    content: PracticeContent, author: str = ""
) -> dict[str, tuple[str, ...]]:
    """Return possible contact details, ID numbers and the author's name, by field.

    Links and the grant number are exempt. The region's name is included because it
    holds the free-text place of an idea.
    """
    texts = {name: readable_text(content, name) for name in (*LIMITS, "nuts_name")}
    if content.funding is not None:
        texts["funding_programme"] = content.funding.programme or ""
    contacts = {name: contact_details(text) for name, text in texts.items() if text}
    if " " in author and content.attribution is not Attribution.NAME_AND_ORGANISATION:
        for name in (name for name in contacts if author in texts[name]):
            contacts[name] += (author,)
    return {name: details for name, details in contacts.items() if details}
