"""The preview of a schedule before it is saved: dates, local times and warnings."""

from collections.abc import Iterable, Mapping

from slack_sdk.models.views import View

from bot.domain.common.form_input import FormReader
from bot.domain.common.places.zones import ClockShift, ZonedTime, local_times, place_of
from bot.domain.meetings import MeetingStatus
from bot.domain.meetings.recurrence import Series
from bot.domain.meetings.reminders import lacks_link
from bot.domain.scheduling.planning import REASON_LIMIT, Schedule
from bot.domain.scheduling.recurrence import Occurrence, OccurrenceOutcome
from bot.domain.scheduling.views import SeriesChange
from templates.common import forms
from templates.common.messages import Content, fallback_text, pack_lines
from templates.common.text import mrkdwn, safe_url, truncate
from templates.common.words import MONTHS, WEEKDAYS, sentence_case
from templates.common.words import series as join_words
from templates.meetings import formatting as meeting_formatting
from templates.scheduling.messages import NO_LINK
from templates.scheduling.modals import MeetingModalState

PREVIEW = "meeting_preview"
RULE_PREVIEW = "meeting_rule_preview"
_MAX_DATES = 24
_LIST = 2500
_PLACES = 600
_SATURDAY = 5
_FIFTH = 5
_STALE = (
    ":warning: *Someone else changed this series while you were editing.* The preview "
    "below includes their change. Nothing has been saved yet."
)


def schedule_preview(state: MeetingModalState, preview: Schedule) -> View:
    """Return the second step of scheduling; *Back* returns to the filled-in form."""
    blocks: list[Content] = [
        f"*{mrkdwn(preview.meeting.title)}*\n{meeting_formatting.where(preview.meeting)}"
    ]
    if lacks_link(preview.meeting):
        blocks.append(f":warning: {NO_LINK} Go back to add it, or add it later.")
    if preview.series is None:
        reason = FormReader(state.typed).raw("reason")
        note = forms.text("reason", "Note to attendees", reason, limit=REASON_LIMIT)
        blocks += [_occurrence(preview.occurrences[0], preview.people), note]
    else:
        blocks += _dates(preview.series, preview)
    return _modal(PREVIEW, state, blocks)


def series_change_preview(state: MeetingModalState, preview: SeriesChange) -> View:
    """Preview a change to a series; *Back* returns to the form."""
    return _modal(
        RULE_PREVIEW,
        state,
        _STALE if preview.is_stale else "",
        _dates(preview.series, preview),
        fallback_text(*_effects(preview), limit=_LIST),
    )


def _modal(callback_id: str, state: MeetingModalState, *blocks: Content) -> View:
    meta = state.meta(state.typed)
    return forms.modal(callback_id, meta, blocks, title="Preview", close="Back")


def _dates(series: Series, preview: Schedule | SeriesChange) -> Iterable[Content]:
    """Yield the recurrence in words, followed by the next dates."""
    reminded = "No reminders will be posted in the channel."
    if leads := join_words(
        [f"{meeting_formatting.lead_time(n)} before" for n in series.lead_times]
    ):
        reminded = f"I'll post a reminder in the channel {leads} each meeting."
    rule = f"{sentence_case(meeting_formatting.recurrence(series))}."
    if isinstance(preview, SeriesChange) and (address := safe_url(series.join_url)):
        rule += f"\nJoin link: <{address}>"
    yield "\n".join((rule, *meeting_formatting.recurrence_notes(series), reminded))
    if series.nth == _FIFTH:
        yield (
            ":bulb: To meet every month, go back and select “Monthly by last weekday”."
        )
    meeting = sum(slot.moment is not None for slot in preview.occurrences)
    heading = "Next meeting" if meeting == 1 else f"Next {meeting} meetings"
    lines = _date_lines(preview.occurrences[:_MAX_DATES], preview.people)
    yield pack_lines([f"*{heading}*", *lines])
    if any(slot.outcome is OccurrenceOutcome.ASKS for slot in preview.occurrences):
        yield forms.note(
            "I'll ask you about each public holiday when that meeting is scheduled."
        )


def _effects(preview: SeriesChange) -> Iterable[str]:
    for meeting, start in preview.rescheduled:
        new = meeting_formatting.local_time(start.starts_local, start.zone)
        yield f"{meeting.ref}: {meeting_formatting.local_start(meeting)} → {new}"
    for meeting in preview.unchanged:
        reason = {
            MeetingStatus.CANCELLED: "it has been cancelled",
            MeetingStatus.HELD: "it has already taken place",
            MeetingStatus.IN_PROGRESS: "it is in progress",
        }.get(meeting.status, "it was rescheduled separately")
        yield (
            f"{meeting.ref} ({meeting_formatting.local_start(meeting)}) won't change: "
            f"{reason}."
        )
    for meeting in preview.surplus:
        day = meeting_formatting.local_start(meeting)
        yield (
            f"{meeting.ref} ({day}) will be cancelled because the series ends before "
            "then."
        )


def _date_lines(
    occurrences: Iterable[Occurrence], people: Mapping[str, int]
) -> Iterable[str]:
    """Yield the dates, with the members' local times at first and when they change."""
    previous = ""
    for slot in occurrences:
        if slot.moment is None:
            yield _occurrence(slot, people)
            continue
        line = f"• {meeting_formatting.day(slot.moment.starts_local.date())}"
        times = _local_times_line(slot.moment, people)
        if times != previous:
            line += f" ({times or 'the same time for everyone'})"
        previous = times
        yield line
        yield from (f":warning: {warning}" for warning in _warnings(slot, slot.moment))


def _occurrence(occurrence: Occurrence, people: Mapping[str, int]) -> str:
    """Return an occurrence with its local times, or the reason it is skipped."""
    if occurrence.moment is None:
        return f":heavy_minus_sign: {_skip_reason(occurrence)}"
    moment = occurrence.moment
    head = f"*{meeting_formatting.local_time(moment.starts_local, moment.zone)}*"
    warnings = (f":warning: {warning}" for warning in _warnings(occurrence, moment))
    return "\n".join(filter(None, (head, _local_times_line(moment, people), *warnings)))


def _skip_reason(occurrence: Occurrence) -> str:
    day = occurrence.occurs_on
    month = MONTHS[occurrence.occurs_on.month - 1]
    if occurrence.outcome is OccurrenceOutcome.NO_SUCH_DAY:
        return f"{month} {day.year}: no meeting, as that day doesn't occur this month."
    if occurrence.outcome is OccurrenceOutcome.SKIPPED_MONTH:
        return f"{meeting_formatting.day(day)}: no meeting in {month}."
    holidays = meeting_formatting.holidays(occurrence.holidays)
    return f"{meeting_formatting.day(day)}: no meeting (public holiday: {holidays})."


def _warnings(occurrence: Occurrence, moment: ZonedTime) -> Iterable[str]:
    """Yield warnings about holidays, weekends and daylight saving changes."""
    local = moment.starts_local
    holidays = meeting_formatting.holidays(occurrence.holidays)
    if occurrence.outcome is OccurrenceOutcome.MEETS_LATER:
        day = meeting_formatting.day(occurrence.occurs_on)
        yield f"Moved from {day} (public holiday: {holidays})."
    elif occurrence.outcome is OccurrenceOutcome.ASKS:
        yield f"Public holiday: {holidays}. I'll ask you what to do."
    elif local.weekday() >= _SATURDAY:
        yield f"This is a {WEEKDAYS[local.weekday()]}."
    place = mrkdwn(place_of(moment.zone))
    if moment.shift is ClockShift.GAP:
        yield (
            f"The clocks go forward in {place} that day and skip "
            f"{occurrence.wall:%H:%M}, so the meeting will start at {local:%H:%M}."
        )
    elif moment.shift is ClockShift.OVERLAP:
        yield (
            f"The clocks go back in {place} that day, so {local:%H:%M} occurs twice. "
            "The meeting will start at the earlier one."
        )


def _local_times_line(moment: ZonedTime, people: Mapping[str, int]) -> str:
    """Return the members' other local times, such as "15:00 in Riga and Tallinn"."""
    places: dict[str, list[str]] = {}
    for entry in local_times(moment.starts_at, people):
        if entry.local == moment.starts_local:
            continue
        other_day = entry.local.date() != moment.starts_local.date()
        day = f"{WEEKDAYS[entry.local.weekday()]} " if other_day else ""
        places.setdefault(f"{day}{entry.local:%H:%M}", []).append(place_of(entry.zone))
    parts = [f"{time} in {join_words(names)}" for time, names in places.items()]
    return truncate(mrkdwn(" · ".join(parts)), _PLACES)
