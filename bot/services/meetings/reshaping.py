"""Changes or ends a series from one of its meetings on."""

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

_ALONE = "This meeting belongs to no series. Change it alone."
_ONCE = "Choose how it repeats. To end a series, use /meeting cancel."
_SURPLUS = "The series has no meeting on this day any more."


@reads(Permission.SCHEDULE_MEETINGS)
def preview(work: Asked, *, number: int, scope: Scope, typed: Values) -> Reshaping:
    """Return what a change of the series comes to."""
    return _plan(work, numbered(work, number), scope, typed)[0]


@saves(Permission.SCHEDULE_MEETINGS)
def save(
    work: Asked, *, number: int, scope: Scope, seen: Versions, nonce: str, typed: Values
) -> Reshaping:
    """Let a new rule take the place of the old one; the same nonce does it once.

    What was held, cancelled or moved alone stays as it is; the others keep their
    numbers and follow. The old rule ends the day before.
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
    """Call off a meeting and all that follow it in its series; twice is once."""
    reason = changing.read_why(typed)
    meeting = numbered(work, number)
    first = _day_of(meeting)
    old = rows.lock(work.session, work.sig.id, meeting.series_id or 0)
    if old.ends_on is not None and old.ends_on < first:
        return Changed(meeting=meeting)  # the same twice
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
    """Return what a change comes to, and the old rule as it ends then."""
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
    """Announce a new rule, and let the meetings of the old one follow it."""
    session, sig_id, new = work.session, work.sig.id, plan.series
    news = telling.of_series(work, new, MessageKind.SERIES_ANNOUNCED)
    for meeting, turn in plan.moved:
        note, sequence = reason or meeting.note, meeting.sequence + 1
        moved = replace(meeting, **by_rule(new, turn), note=note, sequence=sequence)
        saved = meeting_rows.change(session, sig_id, moved)
        telling.with_series(work, saved, news=news)
        reminding.replan(work, [saved.number])
    for meeting, taken in plan.placed:
        if taken and meeting in plan.kept:  # it stays as it is, and takes its turn
            kept = replace(meeting, series_id=new.id, occurs_on=taken.occurs_on)
            meeting_rows.change(session, sig_id, kept)
    for meeting in plan.surplus:
        dropped = changing.call_off(work, meeting, reason=_SURPLUS, is_told=False)
        telling.with_series(work, dropped, news=news)


def _day_of(meeting: Meeting) -> date:
    """Return the day on which its rule put a meeting.

    Raises:
        InvalidInputError: it belongs to no series.
    """
    if meeting.series_id is None or meeting.occurs_on is None:
        raise InvalidInputError({"scope": _ALONE})
    return meeting.occurs_on
