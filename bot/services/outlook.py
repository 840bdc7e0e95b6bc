"""A group's upcoming meetings and open work, and the canvas that shows them."""

from datetime import timedelta

from bot.domain.clock import Clock
from bot.domain.outlook import GroupPage, Outlook
from bot.domain.permissions import Permission
from bot.domain.sigs import Sig
from bot.domain.whitepaper import EditionState
from bot.services.actions import common
from bot.services.meetings import COMING
from bot.services.work import Asked, Work, reads, saves
from storage import meetings
from storage import outlook as rows
from storage.database import Database
from storage.whitepaper import editions

_MEETINGS = 3
_MAKING = timedelta(minutes=1)


def of(work: Work) -> Outlook:
    """Return the next meetings, open actions and latest edition."""
    session, sig_id = work.session, work.sig.id
    scheduled = meetings.all_meetings(session, sig_id)
    upcoming = [m for m in scheduled if m.status in COMING and m.starts_at > work.now]
    to_do = common.those(work, lambda each: each.is_open)
    newest = reversed(editions.all_editions(session, sig_id))
    return Outlook(
        meetings=sorted(upcoming, key=lambda each: each.starts_at)[:_MEETINGS],
        actions=sorted(to_do, key=lambda each: each.action.place),
        edition=next(
            (e for e in newest if e.state is not EditionState.WITHDRAWN), None
        ),
    )


@reads(Permission.CHANGE_GROUP)
def own_page(work: Asked) -> tuple[GroupPage, Outlook] | None:
    """Return the group's canvas and its content, if it has one."""
    return _page(work)


@saves(Permission.CHANGE_GROUP)
def begin_page(work: Asked) -> tuple[GroupPage, Outlook] | None:
    """Reserve a new canvas and return it with its content; None if one exists."""
    page = GroupPage(sig_id=work.sig.id, channel_id=str(work.sig.channel_id))
    is_new = rows.begin(work.session, page, given_up=work.now - _MAKING)
    return (page, of(work)) if is_new else None


@reads(None)
def free_channel(work: Asked) -> str | None:
    """Return the channel if its canvas is free, or None if it is the group's page."""
    return None if rows.page(work.session, work.sig.id) else work.sig.channel_id


def page_of(db: Database, clock: Clock, sig: Sig) -> tuple[GroupPage, Outlook] | None:
    """Return a group's canvas and content; None if the group has changed channel."""
    with db.read() as session:
        return _page(Work(session=session, sig=sig, now=clock()))


def _page(work: Work) -> tuple[GroupPage, Outlook] | None:
    page = rows.page(work.session, work.sig.id)
    return (page, of(work)) if page and page.channel_id == work.sig.channel_id else None


def note_page(db: Database, page: GroupPage) -> None:
    """Save a canvas's id and fingerprint after writing to Slack."""
    with db.begin() as session:
        rows.save(session, page)
