"""Change or end a series from one of its meetings onwards."""

from dataclasses import replace
from datetime import date, timedelta

from bot.domain.common.errors import InvalidInputError
from bot.domain.common.form_input import FormReader, FormValues
from bot.domain.common.outbox import MessageKind
from bot.domain.common.permissions import Permission
from bot.domain.meetings import Meeting
from bot.domain.meetings.recurrence import Series
from bot.domain.scheduling import recurrence
from bot.domain.scheduling.planning import (
    SeriesScope,
    occurrence_fields,
    read_reason,
    read_schedule,
)
from bot.domain.scheduling.views import MeetingChange, SeenVersions, SeriesChange
from bot.services.group.unit_of_work import UnitOfWork, UserUnitOfWork, command, query
from bot.services.meetings import reminders as meeting_reminders
from bot.services.meetings.lookup import get_by_number, series_of
from bot.services.scheduling import carryover
from bot.services.scheduling import commands as scheduling_commands
from bot.services.scheduling import notifications as meeting_notifications
from bot.services.scheduling.creation import next_occurrences, people_by_zone, top_up
from storage.common import audit
from storage.meetings import records as meeting_rows
from storage.meetings import series as series_rows

_NOT_IN_SERIES = "This meeting isn't part of a series, so edit it on its own."
_ONCE = "Select how the series repeats. To end it, use /meeting cancel."
_SURPLUS = "This date is no longer part of the series."


@query(Permission.SCHEDULE_MEETINGS)
def preview(
    work: UserUnitOfWork, *, number: int, scope: SeriesScope, values: FormValues
) -> SeriesChange:
    """Return the effect of a change to a series, without saving it."""
    return _plan(work, get_by_number(work, number), scope, values)[0]


@command(Permission.SCHEDULE_MEETINGS)
def save(
    work: UserUnitOfWork,
    *,
    number: int,
    scope: SeriesScope,
    seen: SeenVersions,
    nonce: str,
    values: FormValues,
) -> SeriesChange:
    """Replace a series' rule with a new one. Idempotent on ``nonce``.

    Meetings that were held, cancelled or individually rescheduled are unchanged. The
    others keep their numbers and follow the new rule. The old rule ends the day before.
    """
    session = work.session
    sig_id = work.sig.id
    source = f"reshape:{sig_id}:{nonce}"
    before = get_by_number(work, number)
    if existing := series_rows.find(session, sig_id, source=source):
        return SeriesChange(series=existing)
    _occurrence_date(before)
    series_rows.lock(session, sig_id, before.series_id or 0)
    plan, ended = _plan(work, get_by_number(work, number), scope, values)
    if plan.seen != seen:
        return replace(plan, is_stale=True)
    audit.claim_idempotency_key(session, source, work.now)
    series_rows.change(session, ended)
    plan = replace(
        plan, series=series_rows.add(session, sig_id, plan.series, source=source)
    )
    _apply_rule(work, plan, reason=read_reason(FormReader(values)))
    work.audit("changed", "meeting_series", plan.series.id)
    top_up(session, sig_id, work.now)
    return plan


@command(Permission.SCHEDULE_MEETINGS)
def end(
    work: UserUnitOfWork, *, number: int, version: int, values: FormValues
) -> MeetingChange:
    """Cancel a meeting and all that follow it in its series. Idempotent."""
    reason = scheduling_commands.read_cancellation_reason(values)
    meeting = get_by_number(work, number)
    first = _occurrence_date(meeting)
    old = series_rows.lock(work.session, work.sig.id, meeting.series_id or 0)
    if old.ends_on is not None and old.ends_on < first:
        return MeetingChange(meeting=meeting)  # a repeated submission
    if meeting.version != version:
        return MeetingChange(meeting=meeting, is_stale=True)
    cancelled = _end_from(work, old, first, reason)
    return MeetingChange(meeting=meeting, is_new=True, cancelled=tuple(cancelled))


def _end_from(
    work: UserUnitOfWork, old: Series, first: date, reason: str
) -> list[Meeting]:
    """End a series, and those that continue it after a rescheduling."""
    series_rows.change(work.session, replace(old, ends_on=first - timedelta(days=1)))
    cancelled = []
    for other in meeting_notifications.meetings_of(work, old):
        can_cancel = other.is_upcoming or other.is_assumed_held
        if can_cancel and _occurrence_date(other) >= first:
            reopened = carryover.undo_close(work, other)
            cancelled.append(
                scheduling_commands.cancel_meeting(
                    work, reopened, reason=reason, announce=False
                )
            )
    if cancelled or first != old.starts_on:  # or else it had been replaced as a whole
        kind = MessageKind.SERIES_ENDED
        notice = meeting_notifications.announce_series(work, old, kind)
        for target in cancelled:
            meeting_notifications.announce_with_series(
                work, target, announcement=notice
            )
    work.audit("ended", "meeting_series", old.id)
    for later in series_rows.of_group(work.session, work.sig.id, replaces_id=old.id):
        cancelled += _end_from(work, later, later.starts_on, reason)
    return cancelled


def _plan(
    work: UnitOfWork, meeting: Meeting, scope: SeriesScope, values: FormValues
) -> tuple[SeriesChange, Series]:
    """Return the effect of a change, and the old series with its new end date."""
    old = series_of(work, meeting)
    if old is None:
        raise InvalidInputError({"day": _NOT_IN_SERIES})
    form = FormReader(values)
    parsed = read_schedule(form, now=work.now)
    read_reason(form)
    if parsed.series is None:
        form.add_error("repeats", _ONCE)
    form.raise_errors()
    new = replace(parsed.series or old, replaces_id=old.id, regions=old.regions)
    if values.get("reminders") is None:
        new = replace(new, reminder_minutes=old.reminder_minutes)
    first = _occurrence_date(meeting)
    meetings = sorted(
        meeting_notifications.meetings_of(work, old), key=_occurrence_date
    )
    if scope is SeriesScope.ALL:
        upcoming = [_occurrence_date(m) for m in meetings if m.starts_at > work.now]
        before = sum(day < first for day in upcoming)
        first = min([first, *upcoming])
        new = recurrence.start_earlier(new, before=before, after=work.now)
    occurrences = recurrence.meetings(new, after=work.now)
    plan = SeriesChange(
        series=new,
        occurrences=next_occurrences(work, new),
        pairs=tuple(
            (m, next(occurrences, None))
            for m in meetings
            if _occurrence_date(m) >= first
        ),
        people=people_by_zone(work),
        seen=SeenVersions(meeting=meeting.version, series=old.version),
    )
    return plan, replace(old, ends_on=first - timedelta(days=1))


def _apply_rule(work: UnitOfWork, plan: SeriesChange, *, reason: str) -> None:
    """Announce the new rule and move the old rule's meetings to it."""
    session = work.session
    sig_id = work.sig.id
    new = plan.series
    notice = meeting_notifications.announce_series(
        work, new, MessageKind.SERIES_ANNOUNCED
    )
    for meeting, slot in plan.moved:
        note = reason or meeting.note
        sequence = meeting.sequence + 1
        moved = replace(
            meeting, **occurrence_fields(new, slot), note=note, sequence=sequence
        )
        saved = meeting_rows.change(session, sig_id, moved)
        meeting_notifications.announce_with_series(work, saved, announcement=notice)
        meeting_reminders.replan(work, [saved.number])
        carryover.ask_about_due_dates(work, meeting, saved)
    for meeting, occurrence in plan.pairs:
        # An unchanged meeting still uses up its occurrence.
        if occurrence and meeting in plan.unchanged:
            kept = replace(meeting, series_id=new.id, occurs_on=occurrence.occurs_on)
            meeting_rows.change(session, sig_id, kept)
    for meeting in plan.surplus:
        dropped = scheduling_commands.cancel_meeting(
            work, meeting, reason=_SURPLUS, announce=False
        )
        meeting_notifications.announce_with_series(work, dropped, announcement=notice)


def _occurrence_date(meeting: Meeting) -> date:
    """Return a meeting's original date in its series.

    Raises:
        InvalidInputError: It is not part of a series.
    """
    if meeting.series_id is None or meeting.occurs_on is None:
        raise InvalidInputError({"scope": _NOT_IN_SERIES})
    return meeting.occurs_on
