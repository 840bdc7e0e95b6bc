"""What an invitation says of a meeting: identity, method, organiser, who gets it.

How it is written down (RFC 5545) is in ``templates.calendars.invitations``.
"""

import re
import uuid
from dataclasses import dataclass, field
from datetime import UTC, date, datetime
from enum import StrEnum

from bot.domain.errors import InvalidInputError
from bot.domain.meetings import AgendaState, Meeting
from bot.domain.sigs import Sig
from bot.domain.text import normalise_line

# For meetings that came without a UID, from an import or an older release.
_NAMESPACE = uuid.UUID("5b0e1b0a-4a7d-4c36-9f0e-6a0c2d5b7c11")
# Reserved: no such domain will ever exist, so nobody can get this mail (RFC 6761, 6.4).
_NOWHERE = "convenor.invalid"
# Changes are counted in seconds from here on: it fits 32 bits until 2088.
_FIRST_CHANGE = datetime(2020, 1, 1, tzinfo=UTC)
_ADDRESS = re.compile(
    r"[A-Za-z0-9.!#$%&'*+/=?^_{|}~-]{1,64}@"
    r"(?=.{1,253}$)[A-Za-z0-9](?:[A-Za-z0-9-]{0,61}[A-Za-z0-9])?"
    r"(?:\.[A-Za-z0-9](?:[A-Za-z0-9-]{0,61}[A-Za-z0-9])?)+",
    re.ASCII,
)
NAME_LIMIT = 100
# The longest that mail systems take (RFC 5321, 4.5.3.1.3).
EMAIL_LIMIT = 254
_MALFORMED = "This is no e-mail address. It looks like name@example.eu."


class Method(StrEnum):
    """What a calendar is to do with a file (RFC 5546, 1.4)."""

    REQUEST = "REQUEST"
    CANCEL = "CANCEL"
    PUBLISH = "PUBLISH"


@dataclass(frozen=True, slots=True, kw_only=True)
class Invitation:
    """A meeting as calendars are told of it.

    ``uid`` never changes. ``made_at`` is the time of this file for an invitation, of
    the last change for a feed; ``changed_at`` that of the last change of anything that
    it says. ``attendee`` is the one whom an e-mail invites; without it this is for
    everybody, and nobody is asked to answer.
    """

    meeting: Meeting
    sig: Sig
    uid: str
    made_at: datetime
    changed_at: datetime
    attendee: str = ""

    @property
    def method(self) -> Method:
        """What calendars are to do: a request is only for whom it names."""
        if self.meeting.is_cancelled:
            return Method.CANCEL
        return Method.REQUEST if self.attendee else Method.PUBLISH

    @property
    def sequence(self) -> int:
        """0 for a meeting as it was made, a higher number after each change.

        Calendars keep the entry they have where a new one has no higher number (RFC
        5546, 2.1.5). The meeting's own number only says how often people were told of
        a change, which they are not of a new agenda. The time of the change counts
        too, so that it goes on rising on another machine, or from a restored backup.
        """
        meeting = self.meeting
        said = [each for each in meeting.agenda if each.state != AgendaState.PROPOSED]
        if meeting.version == 1 and not meeting.sequence and not said:
            return 0
        seconds = int((self.changed_at - _FIRST_CHANGE).total_seconds())
        return max(seconds, 0) + meeting.sequence + sum(each.version for each in said)

    @property
    def file_name(self) -> str:
        """The name of its file: another one for each change of the meeting.

        By it a file is looked up before it is uploaded a second time.
        """
        ending = "-cancelled" if self.method is Method.CANCEL else ""
        change = f"-change-{self.meeting.sequence}" if self.meeting.sequence else ""
        return f"{self.meeting.ref}{change}{ending}.ics"


@dataclass(frozen=True, slots=True, kw_only=True)
class Calendar:
    """The meetings of a group that one person may see."""

    sig: Sig
    entries: tuple[Invitation, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class Given:
    """The meeting whose file is on its way to somebody; ``is_new``: it was not yet."""

    meeting: Meeting
    is_new: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class Feed:
    """A person's address of a calendar; ``secret`` only just after it was made.

    ``mark`` tells this address from others; empty where there is none.
    """

    sig: Sig
    mark: str = ""
    secret: str | None = field(default=None, repr=False)


@dataclass(frozen=True, slots=True, kw_only=True)
class MailGuest:
    """An external without Slack, as whoever invited them sees them."""

    person_id: int
    name: str
    email: str
    organisation: str
    purpose: str
    expires_on: date | None = None
    meetings: tuple[int, ...] | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Guests:
    """The guests of a group whom one person may decide about."""

    sig: Sig
    guests: tuple[MailGuest, ...] = ()


def uid_of(sig: Sig, meeting: Meeting) -> str:
    """Return the identity of a meeting in calendars.

    It has to be unique in the world and for ever (RFC 5545, 3.8.4.7). Where none is
    stored it is made from what never changes: workspace, group and the row's id.
    """
    if meeting.uid:
        return meeting.uid
    name = f"{sig.team_id}/{sig.id}/{meeting.id}"
    return str(uuid.uuid5(_NAMESPACE, name))


def is_told(meeting: Meeting, *, now: datetime) -> bool:
    """Say whether calendars still have to hear of a meeting: it has not begun."""
    return (meeting.is_coming or meeting.is_cancelled) and meeting.starts_at > now


def organiser_of(sig: Sig, mail_from: str | None) -> str:
    """Return the group's address: as set, else one that no mail can be sent to.

    A calendar address must be a URI (RFC 5545, 3.3.3). Mail programs take no other
    than ``mailto:``, so a group without an address gets one in a reserved domain.
    """
    return mail_from or f"group-{sig.id}@{_NOWHERE}"


def read_address(text: str) -> str:
    """Return an e-mail address as typed, without what could end a header.

    Only what mail systems take without quoting or another encoding (RFC 5321, 4.1.2).

    Raises:
        InvalidInputError: it is none.
    """
    address = normalise_line(text)
    local = address.partition("@")[0]
    is_dotted_badly = local.startswith(".") or local.endswith(".") or ".." in local
    if not _ADDRESS.fullmatch(address) or is_dotted_badly:
        raise InvalidInputError({"email": _MALFORMED})
    return address
