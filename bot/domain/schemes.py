"""Funding schemes that finance companies or help them enter a market."""

from dataclasses import dataclass
from datetime import date
from typing import Annotated

from bot.domain.clusters import Listed
from bot.domain.records import Address, Asks, Country, Day, Label, Line

_ANYWHERE = "Leave blank if it's open to several countries."
_ALWAYS = "The last day to apply. Leave blank if there's no deadline."


@dataclass(frozen=True, slots=True, kw_only=True)
class Scheme(Listed):
    """A funding scheme that members can apply for."""

    country: Annotated[str | None, Country(), Label("Country", _ANYWHERE)] = None
    eligible: Annotated[
        str | None,
        Line(300),
        Label("Who can apply", asks="Who can apply?"),
        Asks(first=True),
    ] = None
    starts_on: Annotated[date | None, Day(), Label("Opens")] = None
    ends_on: Annotated[
        date | None, Day(), Label("Closes", _ALWAYS), Asks(first=True)
    ] = None
    website: Annotated[str | None, Address(), Label("Website")] = None
