"""Calendar invitations: a meeting's UID, method, organiser and attendee.

The RFC 5545 serialisation is in the templates layer.
"""

import re
import uuid
from dataclasses import dataclass, field
from datetime import UTC, date, datetime
from enum import StrEnum

from bot.domain.common.errors import InvalidInputError
from bot.domain.common.text import normalise_line
from bot.domain.group.models import Sig
from bot.domain.meetings.models import AgendaState, Meeting
from bot.domain.meetings.recurrence import Series

# For meetings without a UID, from an import or an older release.
_NAMESPACE = uuid.UUID("5b0e1b0a-4a7d-4c36-9f0e-6a0c2d5b7c11")
# A reserved domain, so no one can receive mail sent to it (RFC 6761, 6.4).
_RESERVED_DOMAIN = "convenor.invalid"
# Sequence numbers count seconds from here, which fits in 32 bits until 2088.
_SEQUENCE_EPOCH = datetime(2020, 1, 1, tzinfo=UTC)
_ADDRESS = re.compile(
    r"[A-Za-z0-9.!#$%&'*+/=?^_{|}~-]{1,64}@"
    r"(?=.{1,253}$)[A-Za-z0-9](?:[A-Za-z0-9-]{0,61}[A-Za-z0-9])?"
    r"(?:\.[A-Za-z0-9](?:[A-Za-z0-9-]{0,61}[A-Za-z0-9])?)+",
    re.ASCII,
)
# Mail programs put an address in brackets or quotation marks, beside its name.
_COPIED = re.compile(
    r"""(?:.*[<\[(] ?)?['"]?(?:mailto:|smtp:)?(?P<address>[^\s@]+@[\w.-]+)"""
    r"""(?:\?\S*)?['" >\])]*(?:\([^()]*\))?[;,]?""",
    re.IGNORECASE,
)
NAME_LIMIT = 100
# The longest address that mail systems accept (RFC 5321, 4.5.3.1.3).
EMAIL_LIMIT = 254
_MALFORMED = "Enter a valid email address, such as name@example.eu."


class CalendarMethod(StrEnum):
    """The iTIP method: what a calendar should do with a file (RFC 5546, 1.4)."""

    REQUEST = "REQUEST"
    CANCEL = "CANCEL"
    PUBLISH = "PUBLISH"


@dataclass(frozen=True, slots=True, kw_only=True)
class SeriesDates:
    """The future meetings of a series that one person may see.

    ``rule`` is None for a guest of single meetings, or if it covers only some of them.
    ``cancelled`` (by the end of the series) and ``rescheduled_from`` are only set for
    someone who had the earlier dates.
    """

    sig: Sig
    title: str
    rule: Series | None
    meetings: tuple[Meeting, ...]
    cancelled: tuple[Meeting, ...]
    rescheduled_from: Meeting | None


@dataclass(frozen=True, slots=True, kw_only=True)
class Invitation:
    """A meeting as a calendar event.

    ``uid`` never changes. ``created_at`` is the file's creation time for an invitation
    and the last change for a feed. ``changed_at`` is the last change to any of its
    content. ``attendee`` is the recipient of an email invitation; without one, the
    event is published and requests no reply. ``is_first`` means that the attendee has
    had no invitation to this meeting before, and ``is_moved`` that it has been
    rescheduled and they only know it from a list of dates.
    """

    meeting: Meeting
    sig: Sig
    uid: str
    created_at: datetime
    changed_at: datetime
    attendee: str = ""
    is_first: bool = False
    is_moved: bool = False
    series: SeriesDates | None = None

    @property
    def method(self) -> CalendarMethod:
        """The iTIP method. Only an invitation with an attendee is a request."""
        if self.meeting.is_cancelled:
            return CalendarMethod.CANCEL
        return CalendarMethod.REQUEST if self.attendee else CalendarMethod.PUBLISH

    @property
    def sequence(self) -> int:
        """The SEQUENCE value: 0 for a new meeting, and higher after each change.

        Calendars ignore an update whose number is not higher (RFC 5546, 2.1.5). The
        meeting's own sequence only counts announced changes, which excludes agenda
        edits. Adding the time of the change keeps the number rising on another machine
        or after a backup is restored.
        """
        meeting = self.meeting
        items = [item for item in meeting.agenda if item.state != AgendaState.PROPOSED]
        if meeting.version == 1 and not meeting.sequence and not items:
            return 0
        seconds = int((self.changed_at - _SEQUENCE_EPOCH).total_seconds())
        return max(seconds, 0) + meeting.sequence + sum(item.version for item in items)

    @property
    def file_name(self) -> str:
        """The file name, which differs for each change to the meeting.

        It is used to look for an earlier upload before retrying.
        """
        ending = "-cancelled" if self.method is CalendarMethod.CANCEL else ""
        change = f"-change-{self.meeting.sequence}" if self.meeting.sequence else ""
        return f"{self.meeting.ref}{change}{ending}.ics"


@dataclass(frozen=True, slots=True, kw_only=True)
class Calendar:
    """The meetings of a group that one person may see."""

    sig: Sig
    entries: tuple[Invitation, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class CalendarFileRequest:
    """A requested calendar file. ``is_new`` is False if it was sent before."""

    meeting: Meeting
    is_new: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class CalendarFeed:
    """A person's calendar feed. ``secret`` is only set just after it is created.

    ``fingerprint`` distinguishes this feed from earlier ones, and is empty if there is
    none.
    """

    sig: Sig
    fingerprint: str = ""
    secret: str | None = field(default=None, repr=False)


@dataclass(frozen=True, slots=True, kw_only=True)
class EmailGuest:
    """A guest invited by email, as seen by the person who invited them."""

    person_id: int
    name: str
    email: str
    organisation: str
    purpose: str
    expires_on: date | None = None
    meetings: tuple[int, ...] | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class EmailGuestList:
    """The email guests that one person may manage."""

    sig: Sig
    guests: tuple[EmailGuest, ...] = ()


def uid_of(sig: Sig, meeting: Meeting) -> str:
    """Return a meeting's calendar UID.

    It must be globally and permanently unique (RFC 5545, 3.8.4.7). If none is stored,
    it is derived from the workspace, group and row ids.
    """
    if meeting.uid:
        return meeting.uid
    name = f"{sig.team_id}/{sig.id}/{meeting.id}"
    return str(uuid.uuid5(_NAMESPACE, name))


def needs_calendar_update(meeting: Meeting, *, now: datetime) -> bool:
    """Whether calendars still need updates about a meeting, i.e. until it starts."""
    return (meeting.is_upcoming or meeting.is_cancelled) and meeting.starts_at > now


def organiser_of(sig: Sig, mail_from: str | None) -> str:
    """Return the organiser's email address, or an undeliverable one if none is set.

    A calendar address must be a URI (RFC 5545, 3.3.3) and mail clients only accept
    ``mailto:``, so the fallback uses a reserved domain.
    """
    return mail_from or f"group-{sig.id}@{_RESERVED_DOMAIN}"


def _bare_address(text: str) -> str:
    match = _COPIED.fullmatch(text) if len(text) <= EMAIL_LIMIT else None
    if match is None:
        return text
    has_others = "@" in text.lower().replace(match["address"].lower(), "")
    return text if has_others else match["address"]


def split_at_address(text: str) -> tuple[str, str, str]:
    """Split a typed text into a name, an email address and the rest.

    Without an "@", the first word is taken for a mistyped address.
    """
    words = text.split() or [""]
    at = next((at for at, word in enumerate(words) if "@" in word), 0)
    name = " ".join(words[:at]).rstrip(",:")
    return name, words[at].strip("<>(),;."), " ".join(words[at + 1 :])


def parse_email_address(text: str) -> str:
    """Validate an email address and make it safe for use in a header.

    Only addresses that need no quoting or encoding are accepted (RFC 5321, 4.1.2).
    A name that was copied with the address is ignored.

    Raises:
        InvalidInputError: The address is not valid.
    """
    address = _bare_address(normalise_line(text))
    local = address.partition("@")[0]
    is_dotted_badly = local.startswith(".") or local.endswith(".") or ".." in local
    if not _ADDRESS.fullmatch(address) or is_dotted_badly:
        raise InvalidInputError({"email": _MALFORMED})
    return address
