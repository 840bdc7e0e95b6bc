"""What a schedule comes to, before it is saved: dates, local times, warnings."""

from collections.abc import Iterable, Mapping

from slack_sdk.models.blocks import Block
from slack_sdk.models.views import View

from bot.domain.meetings import MeetingStatus
from bot.domain.meetings.recurrence import Fate, Series, Turn
from bot.domain.meetings.schedules import AHEAD, REASON_LIMIT, Schedule, lacks_link
from bot.domain.meetings.views import Reshaping
from bot.domain.registers.typed import Typed
from bot.domain.zones import Moment, Shift, local_times, place_of
from templates import forms, meetings
from templates.documents.words import MONTHS, count, sentence_case
from templates.documents.words import series as in_a_row
from templates.meetings.form import Form
from templates.meetings.notices import NO_LINK
from templates.messages import Content, spoken
from templates.text import cut, link, mrkdwn
from templates.times import WEEKDAYS

PREVIEW = "meeting_preview"
RULE_PREVIEW = "meeting_rule_preview"
_SHOWN = 24
_LIST = 2500
_PLACES = 600
_SATURDAY = 5
_STALE = (
    ":warning: *Somebody changed this series while you typed.* Below is what your "
    "change comes to now; nothing is saved yet."
)


def schedule(about: Form, preview: Schedule) -> View:
    """Return the second step of scheduling; *Back* leads to the form, as it was."""
    blocks: list[Content] = [
        f"*{mrkdwn(preview.meeting.title)}*\n{meetings.where(preview.meeting)}"
    ]
    if lacks_link(preview.meeting):
        blocks.append(f":warning: {NO_LINK} Go back to add it, or add it later.")
    if preview.series is None:
        known = Typed(about.typed).raw("reason")
        note = forms.text("reason", "A note for everybody", known, limit=REASON_LIMIT)
        blocks += [_turn(preview.turns[0], preview.people), note]
    else:
        blocks += [*_dates(preview.series, preview), _ahead(about, preview.series)]
    return _modal(PREVIEW, about, blocks)


def reshaping(about: Form, preview: Reshaping) -> View:
    """Return what a change of a series comes to; *Back* leads to the form."""
    return _modal(
        RULE_PREVIEW,
        about,
        _STALE if preview.is_stale else "",
        _dates(preview.series, preview),
        spoken(*_effects(preview), limit=_LIST),
        _ahead(about, preview.series),
    )


def _modal(callback_id: str, about: Form, *blocks: Content) -> View:
    meta = about.meta(about.typed)
    return forms.modal(callback_id, meta, blocks, title="Preview", close="Back")


def _dates(series: Series, preview: Schedule | Reshaping) -> Iterable[Content]:
    """Yield a rule in words, and the next dates that it comes to."""
    reminded = "The channel gets no reminders."
    if ladder := in_a_row([meetings.before(each) for each in series.ladder]):
        reminded = f"The channel is reminded {ladder} before."
    rule = f"{sentence_case(meetings.rule(series))}."
    if isinstance(preview, Reshaping) and (address := link(series.join_url)):
        rule += f"\nLink to join: <{address}>"
    yield "\n".join((rule, *meetings.remarks(series), reminded))
    meeting = sum(turn.moment is not None for turn in preview.turns)
    heading = "The next meeting" if meeting == 1 else f"The next {meeting} meetings"
    yield f"*{heading}*, and what the clocks of the members say:"
    for turn in preview.turns[:_SHOWN]:
        yield _turn(turn, preview.people)
    if any(turn.fate is Fate.ASKS for turn in preview.turns):
        yield forms.note("I ask you about such a day as soon as its meeting is made.")


def _effects(preview: Reshaping) -> Iterable[str]:
    for meeting, turn in preview.moved:
        if turn.moment is not None:
            new = meetings.wall(turn.moment.starts_local, turn.moment.zone)
            yield f"{meeting.ref}: {meetings.there(meeting)} → {new}"
    for meeting in preview.kept:
        why = {
            MeetingStatus.CANCELLED: "it was cancelled",
            MeetingStatus.HELD: "it was held",
            MeetingStatus.IN_PROGRESS: "it runs now",
        }.get(meeting.status, "it was moved alone")
        yield f"{meeting.ref} stays as it is, {meetings.there(meeting)}: {why}."
    for meeting in preview.surplus:
        day = meetings.there(meeting)
        yield f"{meeting.ref}, {day}, is cancelled: the series ends before."


def _ahead(about: Form, series: Series) -> Block:
    low, high = AHEAD
    typed = about.typed.get("ahead")
    return forms.number(
        "ahead",
        "How many meetings should exist ahead?",
        str(typed or series.ahead),
        low=low,
        high=high,
        hint="They have an agenda and can be answered. When one is over, the next "
        "is made.",
        required=True,
    )


def _turn(one: Turn, people: Mapping[str, int]) -> str:
    """Return a meeting in everybody's time, or why there is none."""
    if one.moment is None:
        return f":heavy_minus_sign: {_left_out(one)}"
    head = f"*{meetings.wall(one.moment.starts_local, one.moment.zone)}*"
    warnings = (f":warning: {said}" for said in _warnings(one, one.moment))
    return "\n".join(filter(None, (head, _clocks(one.moment, people), *warnings)))


def _left_out(one: Turn) -> str:
    day, month = one.occurs_on, MONTHS[one.occurs_on.month - 1]
    if one.fate is Fate.NO_SUCH_DAY:
        return f"{month} {day.year}: no meeting, this month has no such day."
    if one.fate is Fate.SKIPPED_MONTH:
        return f"{meetings.day(day)}: no meeting in {month}."
    holidays = meetings.holidays(one.holidays)
    return f"{meetings.day(day)}: no meeting, public holiday: {holidays}."


def _warnings(one: Turn, moment: Moment) -> Iterable[str]:
    """Yield what holidays, the weekend and the change of the clocks do to a meeting."""
    local, holidays = moment.starts_local, meetings.holidays(one.holidays)
    if one.fate is Fate.MEETS_LATER:
        yield f"Moved from {meetings.day(one.occurs_on)}, a public holiday: {holidays}."
    elif one.fate is Fate.ASKS:
        yield f"Public holiday: {holidays}. I will ask you what to do."
    elif local.weekday() >= _SATURDAY:
        yield f"This is a {WEEKDAYS[local.weekday()]}."
    place = mrkdwn(place_of(moment.zone))
    if moment.shift is Shift.GAP:
        yield (
            f"There is no {one.wall:%H:%M} in {place} on this day, the clocks go "
            f"forward: the meeting is at {local:%H:%M}."
        )
    elif moment.shift is Shift.OVERLAP:
        yield (
            f"{local:%H:%M} comes twice in {place} on this day, the clocks go back: "
            "the first one is meant."
        )


def _clocks(moment: Moment, people: Mapping[str, int]) -> str:
    """Return what the clocks of the members say: Tallinn 15:00 (3 people)."""
    said = []
    for each in local_times(moment.starts_at, people):
        many = count(each.people, "person", "people")
        other_day = each.local.date() != moment.starts_local.date()
        name = f" {WEEKDAYS[each.local.weekday()]}" if other_day else ""
        said.append(f"{place_of(each.zone)}{name} {each.local:%H:%M} ({many})")
    return cut(mrkdwn(" · ".join(said)), _PLACES)
