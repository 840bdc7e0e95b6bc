"""Create, reschedule, cancel and restore single meetings."""

from dataclasses import replace
from datetime import datetime

from bot.domain import public_holidays, zones
from bot.domain.errors import InvalidInputError, InvalidTransitionError
from bot.domain.meetings import Meeting, MeetingStatus
from bot.domain.meetings.schedules import beginning, is_moved, read_meeting, read_reason
from bot.domain.meetings.views import Changed, Choice
from bot.domain.outbox import MessageKind
from bot.domain.permissions import Permission
from bot.domain.registers.typed import Typed, Values
from bot.services import agendas, calendars
from bot.services.agendas import carrying
from bot.services.meetings import asked, numbered, reminding, series_of, telling
from bot.services.work import Asked, Work, reads, saves
from storage import meetings as rows
from storage.meetings import series as series_rows

NOT_HELD = "It did not take place."
_WHICH = "Which meeting? Use /meeting list cancelled to see the cancelled ones."


def create(work: Work, meeting: Meeting) -> Meeting:
    """Create a meeting with its announcement and reminders, and return it numbered."""
    added = rows.add(work.session, work.sig.id, meeting)
    work.log("scheduled", "meeting", added.id)
    telling.announce(work, added)
    reminding.replan(work, [added.number])
    agendas.pick_up(work)
    return added


@reads(Permission.SCHEDULE_MEETINGS)
def editable(work: Asked, *, text: str) -> Changed:
    """Return a meeting that can be rescheduled or cancelled, with its series."""
    meeting = asked(work, text)
    _require_coming(meeting)
    return Changed(meeting=meeting, series=series_of(work, meeting))


@saves(Permission.SCHEDULE_MEETINGS)
def move(work: Asked, *, number: int, version: int, typed: Values) -> Changed:
    """Change one meeting's time, location or title, leaving its series as it is."""
    stored = numbered(work, number)
    new, reason = _read(work, stored, typed)
    if new == replace(stored, starts_local=new.starts_local):
        return Changed(meeting=stored)  # unchanged, or a repeated submission
    _require_coming(stored)
    if stored.version != version:
        return Changed(meeting=stored, is_stale=True)
    kind = MessageKind.MEETING_CHANGED
    if is_moved(new, stored):
        kind, again = MessageKind.MEETING_MOVED, carrying.reopened(work, stored)
        new = replace(
            new,
            status=again.status,
            ended_at=again.ended_at,
            minutes_waived=again.minutes_waived,
        )
        new = replace(new, moved_from=stored.moved_from or stored.starts_local.date())
    saved = apply(work, replace(new, note=reason or stored.note), kind=kind)
    return Changed(meeting=saved, is_new=True)


@reads(Permission.SCHEDULE_MEETINGS)
def check_move(work: Asked, *, number: int, typed: Values) -> Changed:
    """Validate the form before the change is applied to the whole series."""
    stored = numbered(work, number)
    _read(work, stored, typed)
    _require_coming(stored)
    return Changed(meeting=stored, series=series_of(work, stored))


@saves(Permission.SCHEDULE_MEETINGS)
def cancel(work: Asked, *, number: int, version: int, typed: Values) -> Changed:
    """Cancel a meeting, giving a reason. Idempotent."""
    reason = read_why(typed)
    stored = numbered(work, number)
    if stored.is_cancelled:
        return Changed(meeting=stored)
    _require_coming(stored)
    if stored.version != version:
        return Changed(meeting=stored, is_stale=True)
    stored = carrying.reopened(work, stored)
    return Changed(meeting=call_off(work, stored, reason=reason), is_new=True)


@saves(Permission.SCHEDULE_MEETINGS)
def mark_not_held(work: Asked, *, number: int) -> Meeting:
    """Cancel a past meeting without an announcement, and carry over its agenda."""
    stored = numbered(work, number)
    if stored.is_cancelled:
        return stored
    _require_coming(stored)
    if stored.starts_at > work.now:
        raise InvalidTransitionError(
            f"{stored.ref} has been rescheduled to {stored.starts_local:%-d %B %Y}. "
            f"To cancel it, use /meeting cancel {stored.ref}."
        )
    stored = carrying.reopened(work, stored)
    return call_off(work, stored, reason=NOT_HELD, is_told=False)


@saves(Permission.SCHEDULE_MEETINGS)
def set_link(work: Asked, *, number: int, typed: Values) -> tuple[Meeting, ...]:
    """Set a meeting's join link; return the meetings that have it now.

    Its series gets the link too, except for meetings that have one of their own.
    """
    meeting, form = numbered(work, number), Typed(typed)
    _require_coming(meeting)
    url = form.address("join_url", None) or ""
    if not url:
        form.complain("join_url", "Paste the link from Teams, Zoom or Meet.")
    form.require()
    changed, series = [meeting], series_of(work, meeting)
    if series and meeting.join_url in {"", series.join_url}:
        series_rows.change(work.session, replace(series, join_url=url))
        changed = [
            each
            for each in telling.meetings_of(work, series)
            if each.id == meeting.id
            or (each.is_coming and each.join_url in {"", series.join_url})
        ]
    for each in (e for e in changed if e.join_url != url):
        linked = replace(each, join_url=url)
        if each.sequence or calendars.announced_at(each, now=work.now) <= work.now:
            apply(work, linked, kind=MessageKind.MEETING_CHANGED)
        else:  # not announced yet, so the announcement will include the link
            rows.change(work.session, work.sig.id, linked)
    return tuple(changed)


@saves(Permission.SCHEDULE_MEETINGS)
def reopen(work: Asked, *, text: str) -> Changed:
    """Restore a cancelled meeting. Idempotent."""
    if not text.strip():
        raise InvalidInputError({"reference": _WHICH})
    stored = asked(work, text)
    if not stored.is_cancelled:
        _require_coming(stored)
        return Changed(meeting=stored)
    is_undone = stored.cancelled_reason == NOT_HELD
    if stored.starts_at <= work.now and not is_undone:
        raise InvalidTransitionError(
            f"{stored.ref} is in the past, so it can't be restored. Use /meeting "
            "schedule to add a new meeting."
        )
    again = replace(stored, status=MeetingStatus.SCHEDULED, cancelled_reason="")
    saved = apply(work, again, kind=MessageKind.MEETING_REOPENED, is_told=not is_undone)
    return Changed(meeting=saved, is_new=True)


@saves(Permission.SCHEDULE_MEETINGS)
def decide(work: Asked, *, number: int, choice: Choice) -> Changed:
    """Keep a meeting on a holiday, move it to the next working day or cancel it.

    Does nothing once the meeting has been decided on or otherwise changed.
    """
    meeting = numbered(work, number)
    if not meeting.is_coming or meeting.sequence or meeting.starts_at <= work.now:
        return Changed(meeting=meeting)
    if choice is Choice.KEEP:
        work.log("kept on holiday", "meeting", meeting.id)
        return Changed(meeting=meeting)
    series, day = series_of(work, meeting), meeting.starts_local.date()
    among = series.holiday_places if series else ()
    holidays = "; ".join(
        f"{e.name} ({e.where})" for e in public_holidays.on(day, among)
    )
    reason = f"Public holiday: {holidays}."[:300]
    if choice is Choice.SKIP:
        return Changed(meeting=call_off(work, meeting, reason=reason), is_new=True)
    hour = series.local_time if series else meeting.starts_local.time()
    wall = datetime.combine(public_holidays.next_working_day(day, among), hour)
    moment = zones.resolve(wall, meeting.zone)
    later = replace(meeting, **beginning(moment), moved_from=day, note=reason)
    saved = apply(work, later, kind=MessageKind.MEETING_MOVED)
    return Changed(meeting=saved, is_new=True)


def call_off(
    work: Work, meeting: Meeting, *, reason: str, is_told: bool = True
) -> Meeting:
    """Cancel a meeting and carry over its agenda. ``is_told`` announces it."""
    cancelled = replace(
        meeting, status=MeetingStatus.CANCELLED, cancelled_reason=reason
    )
    kind = MessageKind.MEETING_CANCELLED
    saved = apply(work, cancelled, kind=kind, is_told=is_told)
    agendas.carry_over(work, saved)
    return saved


def apply(
    work: Work, meeting: Meeting, *, kind: MessageKind, is_told: bool = True
) -> Meeting:
    """Save a change to a meeting, announce it and replan its reminders.

    The incremented sequence makes calendars accept the change (RFC 5546, 2.1.4).
    """
    numbered_up = replace(meeting, sequence=meeting.sequence + 1)
    saved = rows.change(work.session, work.sig.id, numbered_up)
    work.log(kind.value.removeprefix("meeting_"), "meeting", saved.id)
    if is_told:
        telling.changed(work, saved, kind=kind)
    reminding.replan(work, [saved.number])
    return saved


def read_why(typed: Values) -> str:
    """Parse the required reason for a cancellation."""
    form = Typed(typed)
    reason = read_reason(
        form, missing="Please give a short reason. It will be posted in the channel."
    )
    form.require()
    return reason


def _read(work: Work, meeting: Meeting, typed: Values) -> tuple[Meeting, str]:
    form = Typed(typed)
    read = read_meeting(form, now=work.now, known=meeting)
    reason = read_reason(form)
    form.require()
    return read.meeting, reason


def _require_coming(meeting: Meeting) -> None:
    """Raise unless a meeting can still be rescheduled or cancelled."""
    if meeting.is_coming or meeting.is_assumed_held:
        return
    problem = {
        MeetingStatus.CANCELLED: (
            f"has been cancelled. To restore it, use /meeting reopen {meeting.ref}."
        ),
        MeetingStatus.IN_PROGRESS: "has already started. To end it, use /meeting end.",
    }.get(meeting.status, "has already taken place and can't be changed.")
    raise InvalidTransitionError(f"{meeting.ref} {problem}")
