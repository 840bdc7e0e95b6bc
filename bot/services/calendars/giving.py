"""The button "Add to my calendar": the file of one meeting, in private."""

from bot.domain.calendars import Given, is_told, uid_of
from bot.domain.errors import InvalidInputError
from bot.domain.meetings import Meeting
from bot.domain.permissions import Permission
from bot.services.calendars.enclosing import give, invitation_of
from bot.services.meetings.common import asked, with_id
from bot.services.work import Asked, saves
from storage import calendars as rows
from storage import meetings as meeting_rows
from storage.database import Database


def group_of(db: Database, meeting_id: int) -> int | None:
    """Return the group of a meeting: a button in a direct message says only which."""
    with db.read() as session:
        found = meeting_rows.find_by_id(session, meeting_id)
    return found[0] if found else None


@saves(Permission.READ_MEETINGS)
def take(work: Asked, *, meeting_id: int) -> Given:
    """Send the caller the file of a meeting of their group, in private.

    Once a day however often they press, unless its agenda is another one by then;
    every other change comes by itself.
    """
    missing = "There is no such meeting in this group any more."
    return _give(work, with_id(work, meeting_id, missing=missing))


@saves(Permission.READ_MEETINGS)
def take_named(work: Asked, *, text: str) -> Given:
    """Send the caller the file of the meeting called ``M-4``, or ``next``."""
    return _give(work, asked(work, text))


def _give(work: Asked, meeting: Meeting) -> Given:
    if meeting.is_cancelled or not is_told(meeting, now=work.now):
        what = "is cancelled" if meeting.is_cancelled else "is over, or has begun"
        said = f"{meeting.ref} {what}, so there is nothing to put in a calendar."
        raise InvalidInputError({"meeting": said})
    rows.keep_uid(work.session, meeting.id, uid_of(work.sig, meeting))
    user_id = str(work.caller.person.user_id)
    which = f"{work.today}:{invitation_of(work, meeting).sequence}"
    is_new = give(work, meeting, user_id=user_id, due=work.now, asked=which)
    return Given(meeting=meeting, is_new=is_new)
