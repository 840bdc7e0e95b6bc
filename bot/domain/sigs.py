"""The special interest group itself, the people in it, and their quiet hours."""

from dataclasses import dataclass
from datetime import UTC, date, datetime, time, timedelta
from enum import StrEnum
from typing import Annotated
from zoneinfo import ZoneInfo

from bot.domain.errors import InvalidInputError
from bot.domain.permissions import Role
from bot.domain.records import (
    LANGUAGE,
    Clock,
    Code,
    Count,
    Label,
    Line,
    Lines,
    Named,
    Words,
    Zone,
)
from bot.domain.zones import zone_of

DEFAULT_LICENCE = "CC-BY-4.0"
DEFAULT_ZONE = "Europe/Brussels"
DEFAULT_NAME = "Special interest group"


# Private nudges wait for the morning of the person who gets them.
QUIET_FROM = time(20)
QUIET_UNTIL = time(7)
QUORUM_PERCENT = 50
_QUIET = Clock("Please choose a time such as 20:00.")
SLACK_ID = Code(r"[A-Z0-9]{2,20}")
# What the guidance for special interest groups recommends; others only get a remark.
USUAL_CLUSTERS = _LOW, _HIGH = 5, 10
_NAME = "As the white paper should print it, for example: Digitalisation SIG."
_OBJECTIVES = (
    "A few sentences; they open the white paper. Earlier texts are kept with their day."
)
_LICENCE = "Authors agree to it when they share a practice."
_ZONE = "Meetings keep their time on the clocks of this place, in summer and in winter."
_USUAL = f"Most groups have {_LOW} to {_HIGH}. Other numbers are fine too."
_HOLIDAYS = (
    "The countries of your members: no meeting is planned on their public holidays."
)
_MORNING = (
    "In everybody's own time zone; private reminders wait until then. The same time "
    "twice: no quiet hours."
)
_QUORUM = (
    "So many have to be there for a decision to count; each cluster has one voice, "
    "however many of its people come."
)


class SigState(StrEnum):
    """Whether a group has a channel it can use.

    ``archived``: its channel was archived or deleted, or the bot removed from it.
    """

    ACTIVE = "active"
    ARCHIVED = "archived"


class ChannelStatus(StrEnum):
    """What became of a Slack channel, as far as the bot can use it."""

    OPEN = "open"
    ARCHIVED = "archived"
    DELETED = "deleted"
    LEFT = "left"


@dataclass(frozen=True, slots=True, kw_only=True)
class Sighting:
    """How a channel was found; None is what Slack did not say.

    ``is_shared`` says that people of other workspaces are in it (Slack Connect).
    """

    status: ChannelStatus | None = None
    is_shared: bool | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Objectives:
    """One text of what a group is for, and since when it holds."""

    revision: int
    text: str
    set_on: date
    author_id: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Sig:
    """A special interest group; ``team_id`` is None until Slack is connected.

    ``holiday_countries`` are ISO 3166-1 alpha-2 codes. From ``quiet_from`` to
    ``quiet_until``, in the reader's zone, nobody gets a private nudge; the same time
    twice is no quiet hours.
    ``quorum_percent`` of the clusters must be there for a vote to count.
    ``chairs_channel_id`` is a private channel for those who lead the group;
    ``is_shared`` says that people of other workspaces are in the main channel.
    """

    id: int = 0
    name: Annotated[str, Line(150), Label("Name of the group", _NAME)] = DEFAULT_NAME
    objectives: Annotated[
        str, Words(3000), Label("What is the group for?", _OBJECTIVES)
    ] = ""
    licence: Annotated[str, Line(40), Label("Licence of the white paper", _LICENCE)] = (
        DEFAULT_LICENCE
    )
    zone: Annotated[str, Zone(), Named("tz"), Label("Home time zone", _ZONE)] = (
        DEFAULT_ZONE
    )
    language: Annotated[str, LANGUAGE, Label("Language of the white paper")] = "en"
    min_clusters: Annotated[
        int, Count(1, 1000), Label("Clusters you expect: at least")
    ] = 5
    max_clusters: Annotated[
        int, Count(1, 1000), Label("Clusters you expect: at most", _USUAL)
    ] = 10
    team_id: Annotated[str | None, SLACK_ID, Named("slack_team_id")] = None
    channel_id: Annotated[str | None, SLACK_ID, Named("slack_channel_id")] = None
    chairs_channel_id: str | None = None
    state: SigState = SigState.ACTIVE
    is_shared: bool = False
    holiday_countries: Annotated[
        tuple[str, ...], Lines(), Label("Public holidays to avoid", _HOLIDAYS)
    ] = ()
    quiet_from: Annotated[time, _QUIET, Label("Quiet hours: from")] = QUIET_FROM
    quiet_until: Annotated[time, _QUIET, Label("Quiet hours: until", _MORNING)] = (
        QUIET_UNTIL
    )
    quorum_percent: Annotated[
        int, Count(1, 100), Label("Quorum: percent of the clusters", _QUORUM)
    ] = QUORUM_PERCENT
    version: int = 1

    def end_of(self, day: date) -> datetime:
        """Return the moment at which a day is over in the home zone, in UTC."""
        after = datetime.combine(day + timedelta(days=1), time(), ZoneInfo(self.zone))
        return after.astimezone(UTC)

    def clock_of(self, zone: str | None) -> ZoneInfo:
        """Return somebody's time zone; the home zone where it is not known."""
        try:
            return zone_of(zone or self.zone)
        except InvalidInputError:  # Slack may know more zones than this machine
            return ZoneInfo(self.zone)

    def when_awake(self, moment: datetime, zone: str | None) -> datetime:
        """Return the moment or, in the quiet hours of a zone, when they end (UTC).

        The hours may span midnight; where both are the same there are none. Compared in
        wall time, because that is what a person's evening is.
        """
        local = moment.astimezone(self.clock_of(zone))
        hour, begin, end = local.time(), self.quiet_from, self.quiet_until
        is_quiet = begin <= hour < end if begin <= end else not end <= hour < begin
        if not is_quiet:
            return moment.astimezone(UTC)
        day = local.date() + timedelta(days=1 if hour >= end else 0)
        return datetime.combine(day, end, local.tzinfo).astimezone(UTC)


class ProposalState(StrEnum):
    """What became of a cluster that a newcomer proposed."""

    OPEN = "open"
    ACCEPTED = "accepted"
    DECLINED = "declined"


class PersonState(StrEnum):
    """Where a person stands; ``erased`` keeps no name and no Slack id."""

    ACTIVE = "active"
    LEFT = "left"
    ERASED = "erased"


@dataclass(frozen=True, slots=True, kw_only=True)
class Person:
    """A person, known by Slack id or, when imported, by a role name only.

    ``key`` is the identifier in the exchange format (``chair``, ``ext-hospital``);
    ``notice_version`` the privacy notice that the person was shown last.
    """

    id: int = 0
    key: str | None = None
    team_id: str | None = None
    user_id: str | None = None
    display_name: str = ""
    zone: str | None = None
    state: PersonState = PersonState.ACTIVE
    notice_version: str | None = None
    notice_seen_at: datetime | None = None
    is_reminded: bool = True


@dataclass(frozen=True, slots=True, kw_only=True)
class Membership:
    """A person's place in one group.

    ``cluster_id`` is the cluster the person speaks for. The remaining fields matter
    for externals: who invited them, why, until when (last day, inclusive), and to
    which meetings by number (None: all).
    """

    sig_id: int
    person_id: int
    role: Role
    cluster_id: int | None = None
    sponsor_cluster_id: int | None = None
    purpose: str = ""
    expires_on: date | None = None
    may_submit: bool = True
    meetings: tuple[int, ...] | None = None
    invited_by: int | None = None
    version: int = 1

    @property
    def home_cluster_id(self) -> int | None:
        """The cluster the person speaks for, or that invited them."""
        return self.cluster_id or self.sponsor_cluster_id
