"""Funding schemes: who finances companies, or helps them into a market."""

from dataclasses import dataclass
from datetime import date
from typing import Annotated

from bot.domain.clusters import Listed
from bot.domain.records import Address, Asks, Country, Day, Label, Line

_ANYWHERE = "Leave it empty when it is open to several."
_ALWAYS = "The last day to apply. Leave it empty when it is always open."


@dataclass(frozen=True, slots=True, kw_only=True)
class Scheme(Listed):
    """A scheme that members can apply to."""

    country: Annotated[str | None, Country(), Label("Country", _ANYWHERE)] = None
    eligible: Annotated[
        str | None,
        Line(300),
        Label("Who may apply", asks="Who may apply?"),
        Asks(first=True),
    ] = None
    starts_on: Annotated[date | None, Day(), Label("From")] = None
    ends_on: Annotated[
        date | None, Day(), Label("Until", _ALWAYS), Asks(first=True)
    ] = None
    website: Annotated[str | None, Address(), Label("Web page")] = None
