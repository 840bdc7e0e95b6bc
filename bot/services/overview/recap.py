"""What has happened in a group since a day."""

from collections.abc import Iterator
from datetime import date, datetime, time
from typing import NamedTuple

from bot.domain.common.permissions import Permission
from bot.domain.meetings import DecisionStatus, Meeting
from bot.domain.meetings.decisions import RecordedDecision
from bot.domain.practices import Practice
from bot.services.group.unit_of_work import UserUnitOfWork, query
from bot.services.meetings.lookup import visible_meetings
from bot.services.practices.queries import all_readable
from storage.meetings import decisions as decision_rows
from storage.overview.recap import decision_times


class Recap(NamedTuple):
    """Past meetings, decisions taken and practices shared, each newest first."""

    meetings: list[Meeting]
    decisions: list[RecordedDecision]
    practices: list[Practice]


@query(None)
def read(work: UserUnitOfWork, *, since: date) -> Recap:
    """Return what the caller may see of the events on and after that day."""
    start = datetime.combine(since, time.min, work.sig.zone_for(None))
    meetings = [
        meeting
        for meeting in visible_meetings(work)
        if start <= meeting.starts_at and meeting.ends_at <= work.now
        if not meeting.is_cancelled
    ]
    meetings.sort(key=lambda meeting: meeting.starts_at, reverse=True)
    practices = [
        practice
        for practice in reversed(all_readable(work))
        if practice.submitted_at and practice.submitted_at >= start
    ]
    return Recap(meetings, list(_decisions(work, since)), practices)


def _decisions(work: UserUnitOfWork, since: date) -> Iterator[RecordedDecision]:
    if not work.may(Permission.READ_DECISIONS):
        return
    # Imported decisions often have no date of their own.
    times = decision_times(work.session, work.sig.id)
    zone = work.sig.zone_for(None)
    for record in reversed(decision_rows.all_decisions(work.session, work.sig.id)):
        decision = record.decision
        day = decision.decided_on or times[decision.number].astimezone(zone).date()
        if decision.status is not DecisionStatus.PROPOSED and day >= since:
            yield record
