"""Guests: their sponsor, the terms of their invitation and the expiry warning."""

from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from typing import Annotated
from zoneinfo import ZoneInfo

from dateutil.relativedelta import relativedelta

from bot.domain.common.errors import InvalidInputError, NotAllowedError
from bot.domain.common.form_input import FormReader
from bot.domain.common.permissions import LEADERS, REPRESENTATIVE_ROLES, Role
from bot.domain.common.records import FormOptions
from bot.domain.common.references import RecordKind, parse
from bot.domain.group.clusters import Cluster
from bot.domain.group.members import Member, MemberEntry, first_by_role
from bot.domain.group.models import Membership, Person, Sig

PURPOSE_LIMIT = 200
ORGANISATION_LIMIT = 150
DEFAULT_DURATION = relativedelta(months=6)
MAX_DURATION = relativedelta(months=24)
WARNED_BEFORE = timedelta(days=7)
_MORNING = time(9)
MEETINGS_LIMIT = 200
_NO_SPONSOR = "Please select the inviting cluster."


@dataclass(frozen=True, slots=True, kw_only=True)
class InvitationTerms:
    """A guest's invitation terms; ``meetings`` holds numbers, or None for all."""

    sponsor_cluster_id: Annotated[int, FormOptions("sponsor", says="invited by {}")]
    organisation: str
    purpose: str
    expires_on: Annotated[date, FormOptions(says="until {}")]
    may_submit: Annotated[bool, FormOptions()]
    meetings: Annotated[tuple[int, ...] | None, FormOptions(says="only {}")] = None


@dataclass(frozen=True, slots=True, kw_only=True)
class InvitationForm:
    """The data behind the invitation form.

    ``entry`` is the guest, if an existing invitation is being edited.
    """

    sponsors: Sequence[Cluster]
    usual_end: date
    latest_end: date
    entry: MemberEntry | None = None


def latest_end(today: date) -> date:
    """Return the latest end date allowed for guest access."""
    return today + MAX_DURATION


def extended(expires_on: date, today: date) -> date:
    """Return the end date extended by six months, capped at the maximum."""
    return min(max(expires_on, today) + DEFAULT_DURATION, latest_end(today))


def has_expired(place: Membership, today: date) -> bool:
    """Return whether a guest's access has expired."""
    last = place.expires_on
    return place.role is Role.EXTERNAL and last is not None and last < today


def read_terms(
    typed: FormReader, *, sponsors: Collection[int], today: date
) -> InvitationTerms:
    """Read an invitation's terms, recording any validation errors in ``typed``.

    ``sponsors`` are the clusters on whose behalf the sender may invite.
    """
    purpose = typed.line(
        "purpose", PURPOSE_LIMIT, missing="Please describe the purpose in a few words."
    )
    organisation = typed.line(
        "organisation", ORGANISATION_LIMIT, missing="Please enter their organisation."
    )
    last = (
        typed.day("expires_on", missing="Please select their last day of access.")
        or today
    )
    if last < today:
        message = "That date has passed. Please select a future date."
        typed.add_error("expires_on", message)
    if last > latest_end(today):
        message = (
            f"Access can last up to 24 months, so until {latest_end(today):%-d %B %Y} "
            "at the latest."
        )
        typed.add_error("expires_on", message)
    sponsor = typed.choice("sponsor", [*map(str, sponsors)], missing=_NO_SPONSOR)
    return InvitationTerms(
        sponsor_cluster_id=int(sponsor or 0),
        organisation=organisation or "",
        purpose=purpose or "",
        expires_on=last,
        may_submit=typed.raw("may_submit") == "yes",
        meetings=_meetings(typed),
    )


def is_sponsor(reader: Member, external: Membership) -> bool:
    """Return whether a member may manage a guest, as sponsor, inviter or leader."""
    membership = reader.place
    is_own = membership.cluster_id is not None and (
        membership.cluster_id == external.sponsor_cluster_id
    )
    invited = external.invited_by == reader.person.id
    return membership.role in LEADERS or is_own or invited


def require_sponsor(reader: Member, external: Membership) -> None:
    """Check that a member may manage a guest.

    Raises:
        NotAllowedError: Another cluster invited the guest.
    """
    if not is_sponsor(reader, external):
        raise NotAllowedError(
            "This guest was invited by another cluster. Only that cluster or the "
            "chair can change the invitation."
        )


def expiry_recipients(
    members: Iterable[Member], place: Membership
) -> tuple[Person, ...]:
    """Return who to warn that a guest's access is about to expire.

    This is the inviter or, failing that, the sponsoring cluster's members, then the
    chairs, then any other leaders.
    """
    everyone, sponsor = tuple(members), place.sponsor_cluster_id
    inviting = [each for each in everyone if each.person.id == place.invited_by]
    sponsors = [
        each for each in everyone if sponsor and each.place.cluster_id == sponsor
    ]
    return tuple(
        first_by_role(inviting, set(Role) - {Role.EXTERNAL})
        or first_by_role(sponsors, REPRESENTATIVE_ROLES)
        or first_by_role(everyone, {Role.CHAIR}, LEADERS)
    )


def warning_due(sig: Sig, person: Person, expires_on: date) -> datetime:
    """Return when to warn, in UTC: the reader's morning, a week before expiry."""
    zone = person.zone or sig.zone
    morning = datetime.combine(expires_on - WARNED_BEFORE, _MORNING, ZoneInfo(zone))
    return sig.when_awake(morning, zone)


def _meetings(typed: FormReader) -> tuple[int, ...] | None:
    """Parse meeting numbers such as "M-4, 7"; blank means all meetings."""
    text = typed.line("meetings", MEETINGS_LIMIT)
    if not text:
        return None
    parts = text.replace(",", " ").replace(";", " ").split()
    try:
        return tuple(sorted({parse(part, RecordKind.MEETING) for part in parts}))
    except InvalidInputError:
        typed.add_error(
            "meetings", "Please enter meeting numbers, for example M-4, M-7."
        )
        return None
