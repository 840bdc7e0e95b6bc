"""Finds the meeting that a request is about, and the time that it is moved to."""

import re
from collections.abc import Sequence
from datetime import datetime, timedelta
from itertools import pairwise

from dateutil.relativedelta import relativedelta

from bot.domain.common.capitals import CAPITAL
from bot.domain.common.places.languages import LANGUAGES
from bot.domain.meetings import Meeting
from bot.domain.scheduling.typed_details import PLATFORM
from bot.intents import slots
from bot.intents.catalogue import Intent
from bot.intents.context import Context, Slots
from bot.intents.meeting_lengths import (
    MEETING,
    read_length,
    read_times,
    with_time_range,
)
from bot.intents.time_slots import find_meeting_date, format_day, full_date
from bot.intents.titles import find_quoted

_ABOUT_THE_PAST = ("/meeting minutes", "/meeting attendance", "/decision list")
# Further back, the name of a month is more likely to mean the coming one.
_RECENT = timedelta(days=180)
# In these a date does not say which meeting is meant.
_UNDATED = ("/meeting calendar", "/meeting start", "/meeting end", "/action list")
_TARGET = re.compile(r"\b(?:to|until|auf|au|al?|naar|na|para)(?: (?:den|el|the))? $")
_CONJUNCTION = re.compile(r",? (?:and|n?or|&|but not) (?:[io]n )?")
_NEW_PLACE = re.compile(
    rf"{MEETING} (?:is|will be|takes place|will take place)(?: now| held)? "
    rf"(?:(?:in person,? )?(?P<place>in (?P<town>{CAPITAL}[\w-]+)[^.?]*)|online)[.!]?"
)
# As in "move it to the week after".
_NEIGHBOURING_PERIOD = re.compile(
    r"\bto (?:the )?(?:following (day|week)|(day|week) (after|before))(?=\W*$|,| at )"
)


def read_new_place(line: str) -> str:
    """Return "in Ghent" or "online" if a sentence says where a meeting will be."""
    match = _NEW_PLACE.fullmatch(line)
    if match is None:
        return ""
    if not match["place"]:
        return "online"
    english = slots.in_english(match["place"])
    is_time = slots.find_dates(english) or slots.find_time(english)
    is_language = match["town"] in LANGUAGES.values()
    is_platform = re.fullmatch(PLATFORM, match["town"], re.IGNORECASE)
    return "" if is_time or is_language or is_platform else match["place"]


def names_several_meetings(line: str, context: Context | None) -> bool:
    """Whether a request lists meetings, as in "February and March"."""
    upcoming = context.upcoming if context else ()
    named = set(re.findall(r"\bM-\d+", line))
    english = slots.in_english(line)
    for first, second in pairwise(slots.find_dates(english)):
        if _CONJUNCTION.fullmatch(english, first.end(), second.start()):
            for day in (first, second):
                named.update(m.ref for m in _meetings_on(day[0], upcoming, context)[:1])
    return len(named) > 1


def read_meeting_slots(
    intent: Intent, english: str, values: Slots, context: Context | None
) -> Slots:
    """Select the meeting that is meant and, for rescheduling, its new time."""
    matches = [] if intent.name in _UNDATED else slots.find_dates(english)
    candidates = _candidates(intent, context)
    target = None
    if intent.name == "/meeting move" and matches:
        last = matches[-1]
        is_target = len(matches) > 1 or _TARGET.search(english, 0, last.start())
        is_source = english.startswith("'s", last.end()) or _meetings_on(
            last[0], candidates, context
        )
        if is_target or "M" in values or not is_source:
            target = matches.pop()[0]
    selected = {"meeting": values.get("M", "the next meeting")}
    if "M" in values:
        candidates = [meeting for meeting in candidates if meeting.ref == values["M"]]
    elif matches and context:
        if intent.name == "/meeting agenda":
            candidates = [*candidates, *_recent_meetings(context)]
        named = find_meeting_date(english, matches)
        dated = _meetings_on(matches[0][0], candidates, context)
        if named and not dated and intent.name == "/meeting rsvp":
            dated = _meetings_on(named, candidates, context)
        candidates = dated or candidates
        selected |= {} if dated else {"unmatched": matches[0][0], "missing": named}
    elif intent.name in _ABOUT_THE_PAST:
        candidates = _meetings_called(english, candidates) or candidates
    meeting = candidates[0] if candidates and intent.name not in _UNDATED else None
    if meeting:
        day = format_day(meeting.starts_local)
        selected |= {"M": meeting.ref, "meeting": f"{meeting.ref} ({day})"}
        selected["meeting_day"] = day
    if intent.name == "/meeting move":
        selected["when"] = _new_time(english, target, meeting, context)
    return selected


def _candidates(intent: Intent, context: Context | None) -> Sequence[Meeting]:
    if context is None:
        return ()
    if intent.name == "/meeting reopen":
        return context.cancelled
    return context.past if intent.name in _ABOUT_THE_PAST else context.upcoming


def _recent_meetings(context: Context) -> list[Meeting]:
    since = context.today - _RECENT
    return [meeting for meeting in context.past if meeting.starts_local.date() > since]


def _meetings_called(line: str, meetings: Sequence[Meeting]) -> list[Meeting]:
    named = find_quoted(line, {meeting.ref: meeting.title for meeting in meetings})
    return [meeting for meeting in meetings if named and meeting.ref == named.ref]


def _meetings_on(
    phrase: str, meetings: Sequence[Meeting], context: Context | None
) -> list[Meeting]:
    return [
        meeting
        for meeting in meetings
        if context
        and slots.describes(phrase, meeting.starts_local.date(), context.today)
    ]


def _new_time(
    english: str, target: str | None, meeting: Meeting | None, context: Context | None
) -> str:
    english = with_time_range(english)
    change = re.search(r"\bfrom .+? to (.+)", english)
    if change and (target or "") in change[1]:  # not "to Friday from 10 to 12"
        english = change[1] if target else f"at {change[1]}"
    english = _NEIGHBOURING_PERIOD.sub(r"by 1 \1\2 \3", english)
    time = read_times(english, meeting)
    if (minutes := read_length(english, meeting)) is not None:
        day_and_time = f"{full_date([target] if target else [], context)} {time}"
        return f"{day_and_time} {minutes} min" if minutes > 0 else day_and_time.strip()
    shift = slots.find_duration(english)
    if meeting and not target and shift:
        sign = -1 if slots.keyword("earlier", english) else 1
        start: datetime = meeting.starts_local + shift * sign
        return f"{format_day(start)} {time or f'{start:%H:%M}'}"
    if meeting and target in slots.WEEKDAYS:
        # A weekday alone is the one in the meeting's own week, unless that has passed.
        day = meeting.starts_local.date()
        day += timedelta(days=slots.WEEKDAYS.index(target) - day.weekday())
        if context and day >= context.today:
            return f"{format_day(day)} {time}".strip()
    if meeting and target and target.startswith("the "):  # in the meeting's own month
        month = meeting.starts_local.date().replace(day=1)
        today = max(month - timedelta(days=1), context.today) if context else month
        return f"{full_date([target], Context(today=today))} {time}".strip()
    if meeting and target in {"next week", "next month"} and context:
        day = meeting.starts_local.date()
        step = relativedelta(weeks=1 if target == "next week" else 4)
        return f"{format_day(day + step)} {time}".strip()
    days = [target] if target and target not in slots.MONTHS else []
    return f"{full_date(days, context)} {time}".strip()
