"""A group's upcoming meetings and open work, and the canvas that shows them."""

from datetime import timedelta

from bot.domain.common.clock import Clock
from bot.domain.common.permissions import Permission
from bot.domain.email.upcoming import Upcoming
from bot.domain.group.models import GroupPage, Sig
from bot.domain.whitepaper import EditionState
from bot.services.actions import common as action_common
from bot.services.group.unit_of_work import UnitOfWork, UserUnitOfWork, command, query
from bot.services.meetings.lookup import upcoming_meetings
from storage.common.database import Database
from storage.group import pages as page_rows
from storage.whitepaper import editions as edition_rows

_MAX_MEETINGS = 3
# A double click must not create two canvases, nor a crash block the next attempt.
_CREATION_TIMEOUT = timedelta(minutes=1)


def load_upcoming(work: UnitOfWork) -> Upcoming:
    """Return the next meetings, open actions and latest edition."""
    open_actions = action_common.views_where(work, lambda action: action.is_open)
    newest_first = reversed(edition_rows.all_editions(work.session, work.sig.id))
    return Upcoming(
        meetings=upcoming_meetings(work)[:_MAX_MEETINGS],
        actions=sorted(open_actions, key=lambda view: view.action.sort_key),
        edition=next(
            (e for e in newest_first if e.state is not EditionState.WITHDRAWN), None
        ),
    )


@query(Permission.CHANGE_GROUP)
def get_page(work: UserUnitOfWork) -> tuple[GroupPage, Upcoming] | None:
    """Return the group's canvas and its content, if it has one."""
    return _page(work)


@command(Permission.CHANGE_GROUP)
def reserve_page(work: UserUnitOfWork) -> tuple[GroupPage, Upcoming] | None:
    """Reserve a new canvas and return it with its content; None if one exists."""
    page = GroupPage(sig_id=work.sig.id, channel_id=str(work.sig.channel_id))
    is_new = page_rows.reserve(work.session, page, cutoff=work.now - _CREATION_TIMEOUT)
    return (page, load_upcoming(work)) if is_new else None


def page_of(db: Database, clock: Clock, sig: Sig) -> tuple[GroupPage, Upcoming] | None:
    """Return a group's canvas and content; None if the group has changed channel."""
    with db.read() as session:
        return _page(UnitOfWork(session=session, sig=sig, now=clock()))


def _page(work: UnitOfWork) -> tuple[GroupPage, Upcoming] | None:
    page = page_rows.page(work.session, work.sig.id)
    return (
        (page, load_upcoming(work))
        if page and page.channel_id == work.sig.channel_id
        else None
    )


def save_page(db: Database, page: GroupPage) -> None:
    """Save a canvas's id and fingerprint after writing to Slack."""
    with db.begin() as session:
        page_rows.save(session, page)
