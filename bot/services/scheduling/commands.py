"""Create, reschedule, cancel and restore single meetings."""

from dataclasses import replace
from datetime import datetime
from zoneinfo import ZoneInfo

from bot.domain.common.errors import (
    ErrorMessage,
    InvalidInputError,
    InvalidTransitionError,
)
from bot.domain.common.form_input import FormReader, FormValues
from bot.domain.common.outbox import MessageKind
from bot.domain.common.permissions import Permission
from bot.domain.common.places import zones
from bot.domain.meetings import Meeting, MeetingStatus
from bot.domain.meetings import holidays as holiday_rules
from bot.domain.meetings.models import CancellationReason
from bot.domain.scheduling.planning import (
    is_rescheduled,
    read_meeting,
    read_reason,
    start_fields,
)
from bot.domain.scheduling.views import HolidayChoice, MeetingChange
from bot.services.group.unit_of_work import UnitOfWork, UserUnitOfWork, command, query
from bot.services.meetings import reminders as meeting_reminders
from bot.services.meetings.lookup import get_by_number, resolve_meeting, series_of
from bot.services.scheduling import carryover
from bot.services.scheduling import notifications as meeting_notifications
from storage.meetings import records as meeting_rows
from storage.meetings import series as series_rows

_WHICH = ErrorMessage(
    "Which meeting? Use /meeting list cancelled to see the cancelled ones.",
    next_step="/meeting list cancelled",
)


def create(work: UnitOfWork, meeting: Meeting) -> Meeting:
    """Create a meeting with its announcement and reminders, and return it numbered."""
    added = meeting_rows.add(work.session, work.sig.id, meeting)
    work.audit("scheduled", "meeting", added.id)
    meeting_notifications.announce(work, added)
    meeting_reminders.replan(work, [added.number])
    carryover.carry_over_deferred(work)
    return added


@query(Permission.SCHEDULE_MEETINGS)
def editable(work: UserUnitOfWork, *, text: str) -> MeetingChange:
    """Return a meeting that can be rescheduled or cancelled, with its series."""
    meeting = resolve_meeting(work, text)
    _require_upcoming(meeting)
    return MeetingChange(meeting=meeting, series=series_of(work, meeting))


@command(Permission.SCHEDULE_MEETINGS)
def reschedule(
    work: UserUnitOfWork, *, number: int, version: int, values: FormValues
) -> MeetingChange:
    """Change one meeting's time, location or title, leaving its series as it is."""
    stored = get_by_number(work, number)
    new, reason = _read(work, stored, values)
    if new == replace(stored, starts_local=new.starts_local):
        return MeetingChange(meeting=stored)  # unchanged, or a repeated submission
    _require_upcoming(stored)
    if stored.version != version:
        return MeetingChange(meeting=stored, is_stale=True)
    kind = MessageKind.MEETING_CHANGED
    if is_rescheduled(new, stored):
        kind = MessageKind.MEETING_MOVED
        new = _as_moved(work, stored, new)
    saved = save_change(work, replace(new, note=reason or stored.note), kind=kind)
    return MeetingChange(meeting=saved, is_new=True)


def move(work: UnitOfWork, stored: Meeting, starts_at: datetime) -> Meeting:
    """Move a meeting to another time and announce it, keeping everything else."""
    _require_upcoming(stored)
    if starts_at == stored.starts_at:
        return stored
    local = starts_at.astimezone(ZoneInfo(stored.zone)).replace(tzinfo=None)
    new = replace(stored, starts_local=local, starts_at=starts_at)
    moved = _as_moved(work, stored, new)
    return save_change(work, moved, kind=MessageKind.MEETING_MOVED)


def _as_moved(work: UnitOfWork, stored: Meeting, new: Meeting) -> Meeting:
    """Record the original date, and reopen a meeting that was assumed to be held."""
    reopened = carryover.undo_close(work, stored)
    return replace(
        new,
        status=reopened.status,
        ended_at=reopened.ended_at,
        minutes_waived=reopened.minutes_waived,
        moved_from=stored.moved_from or stored.starts_local.date(),
    )


@query(Permission.SCHEDULE_MEETINGS)
def validate_reschedule(
    work: UserUnitOfWork, *, number: int, values: FormValues
) -> MeetingChange:
    """Validate the form before the change is applied to the whole series."""
    stored = get_by_number(work, number)
    _read(work, stored, values)
    _require_upcoming(stored)
    return MeetingChange(meeting=stored, series=series_of(work, stored))


@command(Permission.SCHEDULE_MEETINGS)
def cancel(
    work: UserUnitOfWork, *, number: int, version: int, values: FormValues
) -> MeetingChange:
    """Cancel a meeting. Idempotent."""
    reason = read_cancellation_reason(values)
    stored = get_by_number(work, number)
    if stored.is_cancelled:
        return MeetingChange(meeting=stored)
    _require_upcoming(stored)
    if stored.version != version:
        return MeetingChange(meeting=stored, is_stale=True)
    stored = carryover.undo_close(work, stored)
    return MeetingChange(
        meeting=cancel_meeting(work, stored, reason=reason), is_new=True
    )


@command(Permission.SCHEDULE_MEETINGS)
def mark_not_held(work: UserUnitOfWork, *, number: int) -> Meeting:
    """Cancel a past meeting without an announcement, and carry over its agenda."""
    stored = get_by_number(work, number)
    if stored.is_cancelled:
        return stored
    _require_upcoming(stored)
    if stored.starts_at > work.now:
        raise InvalidTransitionError(
            f"{stored.ref} has been rescheduled to {stored.starts_local:%-d %B %Y}. "
            f"To cancel it, use /meeting cancel {stored.ref}."
        )
    stored = carryover.undo_close(work, stored)
    return cancel_meeting(
        work, stored, reason=CancellationReason.NOT_HELD, announce=False
    )


@command(Permission.SCHEDULE_MEETINGS)
def set_link(
    work: UserUnitOfWork, *, number: int, values: FormValues
) -> tuple[Meeting, ...]:
    """Set a meeting's join link; return the meetings that have it now.

    Its series gets the link too, except for meetings that have one of their own.
    """
    meeting = get_by_number(work, number)
    form = FormReader(values)
    _require_upcoming(meeting)
    url = form.url("join_url", None) or ""
    if not url:
        form.add_error("join_url", "Paste the link from Teams, Zoom or Meet.")
    form.raise_errors()
    changed = [meeting]
    series = series_of(work, meeting)
    if series and meeting.join_url in {"", series.join_url}:
        ids = series_rows.part_ids(work.session, work.sig.id, series.id)
        parts = series_rows.of_group(work.session, work.sig.id, id=ids)
        for part in parts:
            series_rows.change(work.session, replace(part, join_url=url))
        usual = {"", *(part.join_url for part in parts)}
        changed = []
        for other in meeting_rows.all_meetings(
            work.session, work.sig.id, series_id=ids
        ):
            follows_series = other.is_upcoming and other.join_url in usual
            if follows_series or other.id == meeting.id:
                changed.append(other)
    for target in (m for m in changed if m.join_url != url):
        linked = replace(target, join_url=url)
        if target.sequence or meeting_notifications.is_announced(work, target):
            save_change(work, linked, kind=MessageKind.MEETING_CHANGED)
        else:  # not announced yet, so the announcement will include the link
            meeting_rows.change(work.session, work.sig.id, linked)
    return tuple(changed)


@command(Permission.SCHEDULE_MEETINGS)
def reopen(work: UserUnitOfWork, *, text: str) -> MeetingChange:
    """Restore a cancelled meeting. Idempotent."""
    if not text.strip():
        raise InvalidInputError({"reference": _WHICH})
    stored = resolve_meeting(work, text)
    if not stored.is_cancelled:
        _require_upcoming(stored)
        return MeetingChange(meeting=stored)
    is_undone = stored.is_marked_not_held(work.now)
    if stored.starts_at <= work.now and not is_undone:
        raise InvalidTransitionError(
            f"{stored.ref} is in the past, so it can't be restored. Use /meeting "
            "schedule to add a new meeting.",
            next_step="/meeting schedule",
        )
    restored = replace(stored, status=MeetingStatus.SCHEDULED, cancelled_reason="")
    if restored.took_place(work.now):
        carryover.close(work, restored)
        restored = restored.at(work.now)
    saved = save_change(
        work, restored, kind=MessageKind.MEETING_REOPENED, announce=not is_undone
    )
    return MeetingChange(meeting=saved, is_new=True, is_held_again=is_undone)


@command(Permission.SCHEDULE_MEETINGS)
def resolve_holiday(
    work: UserUnitOfWork, *, number: int, choice: HolidayChoice
) -> MeetingChange:
    """Keep a meeting on a holiday, move it to the next working day or cancel it.

    Does nothing once the meeting has been decided on or otherwise changed.
    """
    meeting = get_by_number(work, number)
    if not meeting.is_upcoming or meeting.sequence or meeting.starts_at <= work.now:
        return MeetingChange(meeting=meeting)
    if choice is HolidayChoice.KEEP:
        work.audit("kept on holiday", "meeting", meeting.id)
        return MeetingChange(meeting=meeting)
    series = series_of(work, meeting)
    day = meeting.starts_local.date()
    places = series.holiday_places if series else ()
    holidays = "; ".join(f"{h.name} ({h.where})" for h in holiday_rules.on(day, places))
    reason = f"Public holiday: {holidays}."[:300]
    if choice is HolidayChoice.SKIP:
        return MeetingChange(
            meeting=cancel_meeting(work, meeting, reason=reason), is_new=True
        )
    hour = series.local_time if series else meeting.starts_local.time()
    wall = datetime.combine(holiday_rules.next_working_day(day, places), hour)
    moment = zones.resolve(wall, meeting.zone)
    later = replace(meeting, **start_fields(moment), moved_from=day, note=reason)
    saved = save_change(work, later, kind=MessageKind.MEETING_MOVED)
    return MeetingChange(meeting=saved, is_new=True)


def cancel_meeting(
    work: UnitOfWork, meeting: Meeting, *, reason: str, announce: bool = True
) -> Meeting:
    """Cancel a meeting and carry over its agenda. ``announce`` announces it."""
    cancelled = replace(
        meeting, status=MeetingStatus.CANCELLED, cancelled_reason=reason
    )
    kind = MessageKind.MEETING_CANCELLED
    saved = save_change(work, cancelled, kind=kind, announce=announce)
    carryover.carry_over(work, saved)
    return saved


def save_change(
    work: UnitOfWork, meeting: Meeting, *, kind: MessageKind, announce: bool = True
) -> Meeting:
    """Save a change to a meeting, announce it and replan its reminders.

    The incremented sequence makes calendars accept the change (RFC 5546, 2.1.4).
    """
    bumped = replace(meeting, sequence=meeting.sequence + 1)
    if kind is MessageKind.MEETING_MOVED:
        (stored,) = meeting_rows.all_meetings(work.session, work.sig.id, id=meeting.id)
        carryover.ask_about_due_dates(work, stored, bumped)
    saved = meeting_rows.change(work.session, work.sig.id, bumped)
    work.audit(kind.value.removeprefix("meeting_"), "meeting", saved.id)
    if announce:
        meeting_notifications.announce_change(work, saved, kind=kind)
    meeting_reminders.replan(work, [saved.number])
    return saved


def read_cancellation_reason(values: FormValues) -> str:
    """Parse the optional reason for a cancellation."""
    form = FormReader(values)
    reason = read_reason(form)
    form.raise_errors()
    # Both share a column, and typed words must not act as one of the bot's own reasons.
    return reason.rstrip(".") if reason in set(CancellationReason) else reason


def _read(
    work: UnitOfWork, meeting: Meeting, values: FormValues
) -> tuple[Meeting, str]:
    form = FormReader(values)
    schedule = read_meeting(form, now=work.now, existing=meeting)
    reason = read_reason(form)
    form.raise_errors()
    return schedule.meeting, reason


def _require_upcoming(meeting: Meeting) -> None:
    """Raise unless a meeting can still be rescheduled or cancelled."""
    if meeting.is_upcoming or meeting.is_assumed_held:
        return
    problem = {
        MeetingStatus.CANCELLED: (
            f"has been cancelled. To restore it, use /meeting reopen {meeting.ref}."
        ),
        MeetingStatus.IN_PROGRESS: "has already started. To end it, use /meeting end.",
    }.get(meeting.status, "has already taken place and can't be changed.")
    raise InvalidTransitionError(f"{meeting.ref} {problem}")
