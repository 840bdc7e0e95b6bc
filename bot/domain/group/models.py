"""The special interest group, its people and memberships, and quiet hours."""

from dataclasses import dataclass
from datetime import UTC, date, datetime, time, timedelta
from enum import StrEnum
from typing import Annotated
from zoneinfo import ZoneInfo

from bot.domain.common.errors import InvalidInputError
from bot.domain.common.outbox import mailbox
from bot.domain.common.permissions import Role
from bot.domain.common.places.zones import zone_of
from bot.domain.common.records import (
    LANGUAGE,
    FieldLabel,
    IntegerField,
    JsonKey,
    LongText,
    PatternText,
    ShortText,
    TextList,
    TimeOfDay,
    Zone,
)

DEFAULT_LICENCE = "CC-BY-4.0"
DEFAULT_ZONE = "Europe/Brussels"
DEFAULT_NAME = "Special interest group"


# Direct reminders are held until the recipient's morning.
QUIET_FROM = time(20)
QUIET_UNTIL = time(7)
QUORUM_PERCENT = 50
_QUIET_TIME = TimeOfDay("Please select a time, for example 20:00.")
SLACK_ID = PatternText(r"[A-Z0-9]{2,20}")
# The size recommended for special interest groups; other sizes only trigger a note.
USUAL_CLUSTERS = _LOW, _HIGH = 5, 10
_NAME_HINT = "As it should appear in the white paper, for example Digitalisation SIG."
_OBJECTIVES_HINT = (
    "A few sentences, used at the start of the white paper. Earlier versions are kept."
)
_LICENCE_HINT = "Authors agree to it when they share a practice."
_ZONE_HINT = "Meetings keep the same local time in this zone, summer and winter."
_SIZE_HINT = f"Most groups have {_LOW} to {_HIGH}, but any number is fine."
_HOLIDAYS_HINT = (
    "Select your members' countries. I'll avoid their public holidays when scheduling "
    "meetings."
)
_QUIET_HINT = (
    "In each person's time zone. Reminders are held until this time. To turn quiet "
    "hours off, set both times the same."
)
_QUORUM_HINT = (
    "The share of clusters that must attend for a decision to be valid. Each cluster "
    "has one vote, however many of its people attend."
)


class SigState(StrEnum):
    """Whether a group has a usable channel.

    ``archived`` means that its channel was archived or deleted, or the bot was removed.
    """

    ACTIVE = "active"
    ARCHIVED = "archived"


class ChannelStatus(StrEnum):
    """The state of a Slack channel from the bot's point of view."""

    OPEN = "open"
    ARCHIVED = "archived"
    DELETED = "deleted"
    LEFT = "left"


@dataclass(frozen=True, slots=True, kw_only=True)
class ChannelState:
    """The result of a channel lookup; None means unknown.

    ``is_shared`` is set for a Slack Connect channel.
    """

    status: ChannelStatus | None = None
    is_shared: bool | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Objectives:
    """One revision of a group's objectives and the date it was set."""

    revision: int
    text: str
    set_on: date
    author_id: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Sig:
    """A special interest group; ``team_id`` is None until Slack is connected.

    ``holiday_countries`` are ISO 3166-1 alpha-2 codes. No direct reminders are sent
    from ``quiet_from`` to ``quiet_until`` in the reader's zone; equal times disable
    quiet hours. ``quorum_percent`` of the clusters must attend for a vote to be valid.
    ``chairs_channel_id`` is a private channel for the chair and secretariat.
    ``is_shared`` is set if the main channel is shared with another workspace.
    """

    id: int = 0
    name: Annotated[str, ShortText(150), FieldLabel("Group name", _NAME_HINT)] = (
        DEFAULT_NAME
    )
    objectives: Annotated[
        str, LongText(3000), FieldLabel("Objectives", _OBJECTIVES_HINT)
    ] = ""
    licence: Annotated[
        str, ShortText(40), FieldLabel("White paper licence", _LICENCE_HINT)
    ] = DEFAULT_LICENCE
    zone: Annotated[
        str, Zone(), JsonKey("tz"), FieldLabel("Group time zone", _ZONE_HINT)
    ] = DEFAULT_ZONE
    language: Annotated[str, LANGUAGE, FieldLabel("White paper language")] = "en"
    min_clusters: Annotated[
        int, IntegerField(1, 1000), FieldLabel("Minimum number of clusters")
    ] = 5
    max_clusters: Annotated[
        int, IntegerField(1, 1000), FieldLabel("Maximum number of clusters", _SIZE_HINT)
    ] = 10
    team_id: Annotated[str | None, SLACK_ID, JsonKey("slack_team_id")] = None
    channel_id: Annotated[str | None, SLACK_ID, JsonKey("slack_channel_id")] = None
    chairs_channel_id: str | None = None
    state: SigState = SigState.ACTIVE
    is_shared: bool = False
    holiday_countries: Annotated[
        tuple[str, ...],
        TextList(),
        FieldLabel("Public holidays to avoid", _HOLIDAYS_HINT),
    ] = ()
    quiet_from: Annotated[time, _QUIET_TIME, FieldLabel("Quiet hours start")] = (
        QUIET_FROM
    )
    quiet_until: Annotated[
        time, _QUIET_TIME, FieldLabel("Quiet hours end", _QUIET_HINT)
    ] = QUIET_UNTIL
    quorum_percent: Annotated[
        int, IntegerField(1, 100), FieldLabel("Quorum (% of clusters)", _QUORUM_HINT)
    ] = QUORUM_PERCENT
    version: int = 1

    def end_of(self, day: date) -> datetime:
        """Return the end of a day in the group's time zone, in UTC."""
        after = datetime.combine(day + timedelta(days=1), time(), ZoneInfo(self.zone))
        return after.astimezone(UTC)

    def zone_for(self, zone: str | None) -> ZoneInfo:
        """Return a person's time zone, falling back on the group's."""
        try:
            return zone_of(zone or self.zone)
        except InvalidInputError:  # Slack may know zones that this system does not
            return ZoneInfo(self.zone)

    def after_quiet_hours(self, moment: datetime, zone: str | None) -> datetime:
        """Return ``moment`` in UTC, deferred to the end of quiet hours if within them.

        Quiet hours may span midnight, and equal times disable them. The comparison uses
        local wall time.
        """
        local = moment.astimezone(self.zone_for(zone))
        hour = local.time()
        begin = self.quiet_from
        end = self.quiet_until
        is_quiet = begin <= hour < end if begin <= end else not end <= hour < begin
        if not is_quiet:
            return moment.astimezone(UTC)
        day = local.date() + timedelta(days=1 if hour >= end else 0)
        return datetime.combine(day, end, local.tzinfo).astimezone(UTC)


class ProposalState(StrEnum):
    """The state of a cluster proposed by a newcomer."""

    OPEN = "open"
    ACCEPTED = "accepted"
    DECLINED = "declined"


class PersonState(StrEnum):
    """A person's account state; ``erased`` people have no name or Slack id."""

    ACTIVE = "active"
    LEFT = "left"
    ERASED = "erased"


@dataclass(frozen=True, slots=True, kw_only=True)
class Person:
    """A person, identified by Slack id or, if imported, only by a role name.

    ``key`` is the identifier in the exchange format (``chair``, ``ext-hospital``).
    ``notice_version`` is the privacy notice they saw last. The last three fields are
    their notification settings, for all of their groups and for Slack and email alike.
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
    paused_until: date | None = None
    wants_digest: bool = True

    @property
    def recipient(self) -> str:
        """Their address in the outbox: their Slack account, or else their mailbox."""
        return self.user_id or mailbox(self.id)

    def is_paused(self, day: date) -> bool:
        """Whether their reminders are paused on a day; the last day is included."""
        return self.paused_until is not None and day <= self.paused_until


@dataclass(frozen=True, slots=True, kw_only=True)
class Membership:
    """A person's membership of one group.

    ``cluster_id`` is the cluster they represent. The remaining fields apply to guests:
    who invited them, why, until when (inclusive), and to which meetings by number (None
    for all). ``is_confirmed`` is False while the cluster is only their own claim.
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
    is_confirmed: bool = True
    version: int = 1

    @property
    def home_cluster_id(self) -> int | None:
        """The cluster the person represents, or the one that invited them."""
        return self.cluster_id or self.sponsor_cluster_id


@dataclass(frozen=True, slots=True, kw_only=True)
class GroupPage:
    """A group's canvas; ``canvas_id`` is empty while it is being created."""

    sig_id: int
    channel_id: str
    canvas_id: str = ""
    fingerprint: str = ""
