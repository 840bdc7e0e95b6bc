"""Externals: who invites them, what for, until when, and the word in time before."""

from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from typing import Annotated
from zoneinfo import ZoneInfo

from dateutil.relativedelta import relativedelta

from bot.domain.clusters import Cluster
from bot.domain.errors import InvalidInputError, NotAllowedError
from bot.domain.members import Entry, Member, first_with
from bot.domain.permissions import CLUSTER_VOICES, LEADERS, Role
from bot.domain.records import Asks
from bot.domain.references import Kind, parse
from bot.domain.registers.typed import Typed
from bot.domain.sigs import Membership, Person, Sig

PURPOSE_LIMIT = 200
ORGANISATION_LIMIT = 150
USUAL = relativedelta(months=6)
LONGEST = relativedelta(months=24)
WARNED_BEFORE = timedelta(days=7)
_MORNING = time(9)
MEETINGS_LIMIT = 200
_NO_SPONSOR = "Please choose the cluster that invites."


@dataclass(frozen=True, slots=True, kw_only=True)
class Terms:
    """What an external is invited for; ``meetings`` are numbers, None for all."""

    sponsor_cluster_id: Annotated[int, Asks("sponsor", says="invited by {}")]
    organisation: str
    purpose: str
    expires_on: Annotated[date, Asks(says="until {}")]
    may_submit: Annotated[bool, Asks()]
    meetings: Annotated[tuple[int, ...] | None, Asks(says="only {}")] = None


@dataclass(frozen=True, slots=True, kw_only=True)
class InvitationForm:
    """What the form of an invitation offers and shows.

    ``entry`` is the external it is about, where one is known already.
    """

    sponsors: Sequence[Cluster]
    usual_end: date
    latest_end: date
    entry: Entry | None = None


def latest_end(today: date) -> date:
    """Return the last day that anybody may be given."""
    return today + LONGEST


def extended(expires_on: date, today: date) -> date:
    """Return the last day after half a year more, within what is allowed."""
    return min(max(expires_on, today) + USUAL, latest_end(today))


def is_over(place: Membership, today: date) -> bool:
    """Say whether an external's last day is over."""
    last = place.expires_on
    return place.role is Role.EXTERNAL and last is not None and last < today


def read_terms(typed: Typed, *, sponsors: Collection[int], today: date) -> Terms:
    """Return what somebody is invited for; problems stay in ``typed``.

    ``sponsors`` are the clusters that whoever invites may speak for.
    """
    purpose = typed.line(
        "purpose", PURPOSE_LIMIT, missing="Please say in a few words what for."
    )
    organisation = typed.line(
        "organisation", ORGANISATION_LIMIT, missing="Please name their organisation."
    )
    last = typed.day("expires_on", missing="Please choose their last day.") or today
    if last < today:
        said = "This day is over. Choose one that is still to come."
        typed.complain("expires_on", said)
    if last > latest_end(today):
        said = f"At most 24 months: until {latest_end(today):%-d %B %Y}."
        typed.complain("expires_on", said)
    sponsor = typed.choice("sponsor", [*map(str, sponsors)], missing=_NO_SPONSOR)
    return Terms(
        sponsor_cluster_id=int(sponsor or 0),
        organisation=organisation or "",
        purpose=purpose or "",
        expires_on=last,
        may_submit=typed.raw("may_submit") == "yes",
        meetings=_meetings(typed),
    )


def is_sponsor(reader: Member, external: Membership) -> bool:
    """Say whether somebody may decide about an external: sponsor, or leads."""
    place = reader.place
    is_own = place.cluster_id is not None and (
        place.cluster_id == external.sponsor_cluster_id
    )
    invited = external.invited_by == reader.person.id
    return place.role in LEADERS or is_own or invited


def require_sponsor(reader: Member, external: Membership) -> None:
    """Let pass whoever may decide about an external.

    Raises:
        NotAllowedError: another cluster invited them.
    """
    if not is_sponsor(reader, external):
        raise NotAllowedError(
            "Another cluster invited this person. That cluster or the chair can "
            "change it."
        )


def warned(members: Iterable[Member], place: Membership) -> tuple[Person, ...]:
    """Return who hears that an external's access ends soon.

    Whoever invited them; when they are gone the people of the sponsoring cluster;
    when there are none the chairs, and then all who lead the group.
    """
    known, sponsor = tuple(members), place.sponsor_cluster_id
    inviting = [each for each in known if each.person.id == place.invited_by]
    theirs = [each for each in known if sponsor and each.place.cluster_id == sponsor]
    return tuple(
        first_with(inviting, set(Role) - {Role.EXTERNAL})
        or first_with(theirs, CLUSTER_VOICES)
        or first_with(known, {Role.CHAIR}, LEADERS)
    )


def warning_due(sig: Sig, person: Person, expires_on: date) -> datetime:
    """Return when to warn: the morning a week before, in the reader's zone, as UTC."""
    zone = person.zone or sig.zone
    morning = datetime.combine(expires_on - WARNED_BEFORE, _MORNING, ZoneInfo(zone))
    return sig.when_awake(morning, zone)


def _meetings(typed: Typed) -> tuple[int, ...] | None:
    """Read "M-4, 7": the numbers of meetings; nothing means all of them."""
    given = typed.line("meetings", MEETINGS_LIMIT)
    if not given:
        return None
    parts = given.replace(",", " ").replace(";", " ").split()
    try:
        return tuple(sorted({parse(part, Kind.MEETING) for part in parts}))
    except InvalidInputError:
        typed.complain("meetings", "Write numbers of meetings, like M-4, M-7.")
        return None
