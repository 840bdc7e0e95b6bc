"""Use cases for adding a whole agenda to a meeting."""

import re
from dataclasses import replace
from zoneinfo import ZoneInfo

from bot.domain.common.permissions import Permission
from bot.domain.imports.agendas import WrittenAgenda, merge
from bot.domain.meetings import Meeting
from bot.domain.minutes.notes.dateline import meeting_date
from bot.domain.scheduling.agenda_views import Agenda
from bot.domain.scheduling.agendas import is_open, require_open
from bot.services.group.unit_of_work import UserUnitOfWork, command, query
from bot.services.meetings import rsvps
from bot.services.meetings.lookup import (
    get_by_number,
    resolve_meeting,
    visible_meetings,
)
from bot.services.scheduling.agendas import agenda_for_caller
from storage import scheduling as agenda_rows
from storage.common.database import lock_globally


@query(Permission.ORDER_AGENDA)
def choose_meetings(work: UserUnitOfWork, *, written: WrittenAgenda) -> list[Meeting]:
    """Return the open meetings that an agenda names, or else all, the next first."""
    meetings = [m for m in visible_meetings(work) if is_open(m, now=work.now)]
    meetings.sort(key=lambda meeting: meeting.starts_at)
    refs = re.findall(r"\bM-\d+", " ".join(line.text for line in written.head))
    day = meeting_date(written.head, work.today)
    zone = ZoneInfo(work.sig.zone)
    named = [
        meeting
        for meeting in meetings
        if meeting.ref in refs or meeting.starts_at.astimezone(zone).date() == day
    ]
    in_month = [each for each in meetings if written.is_for_month_of(each.starts_local)]
    return named or in_month or meetings or [resolve_meeting(work, "next")]


@command(Permission.ORDER_AGENDA)
def save(work: UserUnitOfWork, *, number: int, written: WrittenAgenda) -> Agenda:
    """Add the items that a meeting lacks, and apply the written order. Idempotent."""
    lock_globally(work.session)
    meeting = get_by_number(work, number)
    require_open(meeting, now=work.now)
    stored = {item.id: item for item in meeting.agenda}
    parties = work.directory()
    for item in merge(meeting, written):
        if (old := stored.get(item.id)) is None:
            new = replace(item, proposed_by=work.actor_id)
            new = agenda_rows.add(
                work.session, work.sig.id, meeting, item=new, parties=parties
            )
            work.audit("proposed", "agenda_item", new.id)
        elif item != old:
            agenda_rows.change(work.session, work.sig.id, item)
            changed = replace(item, version=item.version + 1)
            agenda_rows.reorder(work.session, [old], [changed])
            work.audit("edited", "agenda_item", item.id)
    rsvps.refresh_counts(work, meeting)
    return agenda_for_caller(work, get_by_number(work, number))
