"""Funding schemes that finance companies or help them enter a market."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date
from typing import Annotated

from bot.domain.common.records import (
    Country,
    Day,
    FieldLabel,
    FormOptions,
    LabelledEnum,
    LongText,
    ShortText,
    UrlField,
)
from bot.domain.group.clusters import RegisterRecord
from bot.domain.group.registers import RecordCard

_AMOUNT_HINT = "For example: Up to €20,000, covering 70% of costs."
_COUNTRY_HINT = "Leave blank if it's open to several countries."
_DEADLINE_HINT = "The last day to apply. Leave blank if there's no deadline."


class CallState(LabelledEnum):
    """Whether a scheme takes applications, in the order of the directory."""

    OPEN = "open", "Open calls"
    UPCOMING = "upcoming", "Upcoming calls"
    CLOSED = "closed", "Closed calls"


@dataclass(frozen=True, slots=True, kw_only=True)
class FundingScheme(RegisterRecord):
    """A funding scheme that members can apply for."""

    description: Annotated[
        str | None,
        LongText(400),
        FieldLabel("What it funds", asks="What does it fund?"),
        FormOptions(first=True),
    ] = None
    country: Annotated[str | None, Country(), FieldLabel("Country", _COUNTRY_HINT)] = (
        None
    )
    eligible: Annotated[
        str | None,
        ShortText(300),
        FieldLabel("Who can apply", asks="Who can apply?"),
        FormOptions(first=True),
    ] = None
    amount: Annotated[
        str | None,
        ShortText(100),
        FieldLabel("Amount", _AMOUNT_HINT),
        FormOptions(first=True),
    ] = None
    starts_on: Annotated[date | None, Day(), FieldLabel("Opens")] = None
    ends_on: Annotated[
        date | None,
        Day(),
        FieldLabel("Closes", _DEADLINE_HINT),
        FormOptions(first=True),
    ] = None
    website: Annotated[
        str | None, UrlField(), FieldLabel("Website"), FormOptions(first=True)
    ] = None

    def state(self, today: date) -> CallState:
        """Return the call's state; it is open on its first and last days."""
        if self.ends_on and self.ends_on < today:
            return CallState.CLOSED
        if self.starts_on and self.starts_on > today:
            return CallState.UPCOMING
        return CallState.OPEN


@dataclass(frozen=True, slots=True, kw_only=True)
class SchemeCard(RecordCard[FundingScheme]):
    """A funding scheme as of ``today``."""

    today: date


@dataclass(frozen=True, slots=True, kw_only=True)
class FundingDirectory:
    """A group's sorted schemes as of ``today``; ``accent`` is its paper's colour."""

    group_name: str
    today: date
    schemes: tuple[FundingScheme, ...]
    accent: str | None = None


def sort_schemes(
    schemes: Iterable[FundingScheme], today: date
) -> tuple[FundingScheme, ...]:
    """Sort schemes by their state, and then by the nearest deadline."""

    def rank(scheme: FundingScheme) -> tuple[int, int, str]:
        position = list(CallState).index(scheme.state(today))
        distance = (scheme.ends_on or date.max) - today
        return position, abs(distance.days), scheme.name.casefold()

    return tuple(sorted(schemes, key=rank))
