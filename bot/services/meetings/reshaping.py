"""Change or end a series from one of its meetings onwards."""

from dataclasses import replace
from datetime import date, timedelta

from bot.domain.errors import InvalidInputError
from bot.domain.meetings import Meeting, recurrence
from bot.domain.meetings.recurrence import Series
from bot.domain.meetings.schedules import Scope, by_rule, read_reason, read_schedule
from bot.domain.meetings.views import Changed, Reshaping, Versions
from bot.domain.outbox import MessageKind
from bot.domain.permissions import Permission
from bot.domain.registers.typed import Typed, Values
from bot.services.agendas import carrying
from bot.services.meetings import changing, numbered, reminding, series_of, telling
from bot.services.meetings.scheduling import next_turns, people_by_zone, top_up
from bot.services.work import Asked, Work, reads, saves
from storage import meetings as meeting_rows
from storage import trail
from storage.meetings import series as rows

_ALONE = "This meeting isn't part of a series, so edit it on its own."
_ONCE = "Select how the series repeats. To end it, use /meeting cancel."
_SURPLUS = "This date is no longer part of the series."


@reads(Permission.SCHEDULE_MEETINGS)
def preview(work: Asked, *, number: int, scope: Scope, typed: Values) -> Reshaping:
    """Return the effect of a change to a series, without saving it."""
    return _plan(work, numbered(work, number), scope, typed)[0]


@saves(Permission.SCHEDULE_MEETINGS)
def save(
    work: Asked, *, number: int, scope: Scope, seen: Versions, nonce: str, typed: Values
) -> Reshaping:
    """Replace a series' rule with a new one. Idempotent on ``nonce``.

    Meetings that were held, cancelled or individually rescheduled are unchanged. The
    others keep their numbers and follow the new rule. The old rule ends the day before.
    """
    session, sig_id = work.session, work.sig.id
    source = f"reshape:{sig_id}:{nonce}"
    before = numbered(work, number)
    if done := rows.find(session, sig_id, source=source):
        return Reshaping(series=done)
    _day_of(before)
    rows.lock(session, sig_id, before.series_id or 0)
    plan, ended = _plan(work, numbered(work, number), scope, typed)
    if plan.seen != seen:
        return replace(plan, is_stale=True)
    trail.first_time(session, source, work.now)
    rows.change(session, ended)
    plan = replace(plan, series=rows.add(session, sig_id, plan.series, source=source))
    _follow(work, plan, reason=read_reason(Typed(typed)))
    work.log("changed", "meeting_series", plan.series.id)
    top_up(session, sig_id, work.now)
    return plan


@saves(Permission.SCHEDULE_MEETINGS)
def end(work: Asked, *, number: int, version: int, typed: Values) -> Changed:
    """Cancel a meeting and all that follow it in its series. Idempotent."""
    reason = changing.read_why(typed)
    meeting = numbered(work, number)
    first = _day_of(meeting)
    old = rows.lock(work.session, work.sig.id, meeting.series_id or 0)
    if old.ends_on is not None and old.ends_on < first:
        return Changed(meeting=meeting)  # a repeated submission
    if meeting.version != version:
        return Changed(meeting=meeting, is_stale=True)
    rows.change(work.session, replace(old, ends_on=first - timedelta(days=1)))
    called_off = tuple(
        changing.call_off(
            work, carrying.reopened(work, each), reason=reason, is_told=False
        )
        for each in telling.meetings_of(work, old)
        if (each.is_coming or each.is_assumed_held) and _day_of(each) >= first
    )
    news = telling.of_series(work, old, MessageKind.SERIES_ENDED)
    for each in called_off:
        telling.with_series(work, each, news=news)
    work.log("ended", "meeting_series", old.id)
    return Changed(meeting=meeting, is_new=True, called_off=called_off)


def _plan(
    work: Work, meeting: Meeting, scope: Scope, typed: Values
) -> tuple[Reshaping, Series]:
    """Return the effect of a change, and the old series with its new end date."""
    old = series_of(work, meeting)
    if old is None:
        raise InvalidInputError({"day": _ALONE})
    form = Typed(typed)
    read = read_schedule(form, now=work.now)
    read_reason(form)
    if read.series is None:
        form.complain("repeats", _ONCE)
    form.require()
    new = replace(read.series or old, replaces_id=old.id, regions=old.regions)
    first, held = _day_of(meeting), sorted(telling.meetings_of(work, old), key=_day_of)
    if scope is Scope.ALL:
        coming = [_day_of(each) for each in held if each.starts_at > work.now]
        before = sum(day < first for day in coming)
        first = min([first, *coming])
        new = recurrence.from_the_first(new, before=before, after=work.now)
    turns = recurrence.meetings(new, after=work.now)
    plan = Reshaping(
        series=new,
        turns=next_turns(work, new),
        placed=tuple((e, next(turns, None)) for e in held if _day_of(e) >= first),
        people=people_by_zone(work),
        seen=Versions(meeting=meeting.version, series=old.version),
    )
    return plan, replace(old, ends_on=first - timedelta(days=1))


def _follow(work: Work, plan: Reshaping, *, reason: str) -> None:
    """Announce the new rule and move the old rule's meetings to it."""
    session, sig_id, new = work.session, work.sig.id, plan.series
    news = telling.of_series(work, new, MessageKind.SERIES_ANNOUNCED)
    for meeting, turn in plan.moved:
        note, sequence = reason or meeting.note, meeting.sequence + 1
        moved = replace(meeting, **by_rule(new, turn), note=note, sequence=sequence)
        saved = meeting_rows.change(session, sig_id, moved)
        telling.with_series(work, saved, news=news)
        reminding.replan(work, [saved.number])
    for meeting, taken in plan.placed:
        if taken and meeting in plan.kept:  # unchanged, but it uses up its occurrence
            kept = replace(meeting, series_id=new.id, occurs_on=taken.occurs_on)
            meeting_rows.change(session, sig_id, kept)
    for meeting in plan.surplus:
        dropped = changing.call_off(work, meeting, reason=_SURPLUS, is_told=False)
        telling.with_series(work, dropped, news=news)


def _day_of(meeting: Meeting) -> date:
    """Return a meeting's original date in its series.

    Raises:
        InvalidInputError: It is not part of a series.
    """
    if meeting.series_id is None or meeting.occurs_on is None:
        raise InvalidInputError({"scope": _ALONE})
    return meeting.occurs_on
