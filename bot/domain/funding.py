"""Funding schemes that finance companies or help them enter a market."""

from dataclasses import dataclass
from datetime import date
from typing import Annotated

from bot.domain.common.records import (
    Country,
    Day,
    FieldLabel,
    FormOptions,
    ShortText,
    UrlField,
)
from bot.domain.group.clusters import RegisterRecord

_COUNTRY_HINT = "Leave blank if it's open to several countries."
_DEADLINE_HINT = "The last day to apply. Leave blank if there's no deadline."


@dataclass(frozen=True, slots=True, kw_only=True)
class FundingScheme(RegisterRecord):
    """A funding scheme that members can apply for."""

    country: Annotated[str | None, Country(), FieldLabel("Country", _COUNTRY_HINT)] = (
        None
    )
    eligible: Annotated[
        str | None,
        ShortText(300),
        FieldLabel("Who can apply", asks="Who can apply?"),
        FormOptions(first=True),
    ] = None
    starts_on: Annotated[date | None, Day(), FieldLabel("Opens")] = None
    ends_on: Annotated[
        date | None,
        Day(),
        FieldLabel("Closes", _DEADLINE_HINT),
        FormOptions(first=True),
    ] = None
    website: Annotated[str | None, UrlField(), FieldLabel("Website")] = None
