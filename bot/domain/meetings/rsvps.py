"""RSVPs: the deadline for replying, substitutes and read models."""

from dataclasses import dataclass, field
from datetime import datetime

from bot.domain.common.errors import InvalidInputError, InvalidTransitionError
from bot.domain.common.text import MENTION, length_error, normalise_line
from bot.domain.meetings.models import Meeting, MeetingStatus, Rsvp
from bot.domain.meetings.quorum import AttendanceForecast

REPRESENTED_LIMIT = 120
_PERSON_AND_NAME = "Select a person or enter a name, not both."
_SELF_AS_SUBSTITUTE = "That's you. If you're going yourself, select Attending instead."


@dataclass(frozen=True, slots=True, kw_only=True)
class PersonReply:
    """One person's reply as members see it. ``user_id`` is their Slack user id.

    ``cluster`` is the name of the cluster they represent; others are shown by ``role``.
    """

    user_id: str | None
    role: str
    cluster: str | None
    answer: Rsvp
    represented_by: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class RsvpView:
    """A meeting's RSVPs, limited to what the reader may see.

    ``names`` maps cluster keys to names and is empty if the reader may not see them.
    ``own_reply`` is None until the reader replies. ``others`` counts attendees who
    represent no cluster.
    """

    meeting: Meeting
    forecast: AttendanceForecast
    names: dict[str, str] = field(default_factory=dict)
    own_reply: Rsvp | None = None
    own_represented_by: str = ""
    guests: tuple[PersonReply, ...] = ()
    others: int = 0
    is_open: bool = False
    may_see_people: bool = False
    shows_quorum: bool = False


def is_open(meeting: Meeting, *, now: datetime) -> bool:
    """Whether replies are still accepted, which they are until the meeting starts."""
    return meeting.is_upcoming and now < meeting.starts_at


def require_open(meeting: Meeting, *, now: datetime) -> None:
    """Check that a meeting still accepts replies.

    Raises:
        InvalidTransitionError: It has started or was cancelled.
    """
    if is_open(meeting, now=now):
        return
    if meeting.is_cancelled:
        raise InvalidTransitionError(
            f"{meeting.ref} has been cancelled, so there's no need to reply. Use "
            "/meeting next to see the next meeting.",
            next_step="/meeting next",
        )
    is_over = meeting.status is MeetingStatus.HELD or meeting.ends_at <= now
    status = "has ended" if is_over else "has already started"
    raise InvalidTransitionError(
        f"{meeting.ref} {status}, so you can't change your reply. The chair records "
        "attendance, so let them know if anything needs correcting."
    )


def parse_substitute(text: str, *, person: str | None, own_user_id: str | None) -> str:
    """Return the substitute as a Slack mention or as free text, which may be empty.

    ``own_user_id`` is the Slack user id of the person replying.

    Raises:
        InvalidInputError: It is too long or the person replying.
    """
    name = normalise_line(text)
    if person and name:
        raise InvalidInputError({"represented_by": _PERSON_AND_NAME})
    user_id = person or substitute_user_id(name)
    if user_id is not None and user_id == own_user_id:
        raise InvalidInputError(
            {"person" if person else "represented_by": _SELF_AS_SUBSTITUTE}
        )
    if user_id is not None:
        return f"<@{user_id}>"
    if problem := length_error(name, REPRESENTED_LIMIT):
        raise InvalidInputError({"represented_by": problem})
    return name


def substitute_user_id(represented_by: str) -> str | None:
    """Return the substitute's Slack user id, if a user was selected."""
    match = MENTION.fullmatch(represented_by)
    return match[1] if match else None
