"""Reads the dates, times and periods in a request."""

import re
from calendar import month_name
from collections.abc import Sequence
from datetime import date
from itertools import pairwise

from bot.domain.common.dates import timezones
from bot.domain.common.text import series
from bot.domain.scheduling.typed_details import (
    PLATFORM,
    STARTING,
    read_break,
    read_details,
)
from bot.intents import slots
from bot.intents.catalogue import Intent
from bot.intents.context import Context, Slots

_REMIND_ME_WHEN = re.compile(
    r"(?i)\bremind me (?:on|by) (?P<when>[^,]{1,30}?) to (?P<task>.+)"
)
_DUE_PERIOD = re.compile(
    r"(?i)\b(?:due |(?!.*\bdue )(?=(?:before|by|until) ))"
    r"(.+?)(?= (?:for|from|please)\b|[,;?]|$)"
)
_THIS_PERIOD = re.compile(r"\bthis (?:week|month|quarter|year)\b")
_DAYS_OF_ONE_MONTH = re.compile(
    r"(?<![:./-])(?<!\bat )\b(\d\d?(?:, \d\d?)*(?: (?:and|or|to) | ?- ?))"
    rf"(?=\d\d?( (?:{'|'.join(slots.MONTHS)})(?: 20\d\d)?))"
)
_BETWEEN_OPTIONS = re.compile(r"(?: \w+){,2},? or (?:\w+ ){,2}|,? and |, ")
_POLL_SUBJECT = re.compile(
    r"(?i)\b(?:poll|dates?|days?) for (?:the|our|an?) (?!(?:next )?(?:meeting|call)\b)"
    r"([^\W\d]+(?: [^\W\d]+){0,3}?)(?:[,:?]| on) "
)
_MID_MONTH = re.compile(rf"\bmid(?:dle)?[ -](?={'|'.join(slots.MONTHS)})")
_KIND_OF_MEETING = re.compile(
    r"(?i)\b(?:add|organi[sz]e|schedule|book|plan|arrange|set up) an? "
    r"(?!(?:new |online )?(?:meeting|call|slot|date|time)\b)(\w.*)"
)
# Not in "a workshop on Teams licences".
_ON_PLATFORM = re.compile(
    rf"(?i) (?:on|via|in|over|using) {PLATFORM}"
    r"(?=$|[,.:;?!]| (?:on|at|every|next|from|for|with|not|except)\b)"
    rf"| {PLATFORM}(?= (?:meeting|call)s?\b)"
)
_JOIN_LINK = re.compile(
    r"(?i)(?:[,.]? (?:(?:here|this|is|with|the|join|our|teams|zoom) )*link(?: is)?)?"
    rf"[,:]? \(?(?:{slots.URL.pattern})\)?"
)


def without_join_details(line: str) -> str:
    """Remove "on Teams" and the link, since the tagger takes them for the title."""
    request, about, subject = _JOIN_LINK.sub("", line).partition(" about ")
    return _ON_PLATFORM.sub("", request) + about + subject


def read_later_period(line: str, context: Context | None) -> str:
    """Return a period that starts after today, with its dates in full."""
    period = slots.find_later_period(line, context.today) if context else None
    if period is None:
        return ""
    until = f" until {format_day(period.end)}" if period.end else ""
    return f"from {format_day(period.start)}{until}"


def with_deadline_last(line: str) -> str:
    """Reword "remind me on 3 May to…", whose date the tagger takes for the task."""
    match = _REMIND_ME_WHEN.search(line)
    if match is None or slots.find_dates(slots.in_english(match["task"])):
        return line
    is_date = slots.find_dates(slots.in_english(match["when"]))
    return f"remind me to {match['task']} by {match['when']}" if is_date else line


def read_meeting_details(
    intent: Intent, line: str, values: Slots, context: Context | None
) -> Slots:
    """Add the details of a new meeting that only its command's reader finds."""
    if intent.name != "/meeting schedule" or not context or not values["when"]:
        return {}
    # The tagger takes a town for the subject.
    is_town = values["text"].istitle() and f" in {values['text']}" in line
    subject = "" if is_town else values["text"]
    rest = line.replace(subject or "\0", "|")
    details = read_details(rest, today=context.today, zone="UTC").values
    kind = _KIND_OF_MEETING.search(details.get("title", ""))
    title = kind[1][0].upper() + kind[1][1:] if kind else ""
    when = values["when"]
    names = (rest[zone.start : zone.end] for zone in timezones.mentions(rest))
    if "time" in details and not timezones.mentions(when):
        when += next((f" {name}" for name in names if name.endswith(" time")), "")
    has_start = re.search(rf"(?i)\b{STARTING}\b", rest) and "day" in details
    if has_start and "every" in details:
        when += f" from {format_day(date.fromisoformat(details['day']))}"
    if "ends_on" in details:
        when += f" until {format_day(date.fromisoformat(details['ends_on']))}"
    if "every" in details and (months := read_break(line)):
        when += f" except in {series([month_name[int(each)] for each in months])}"
    place = details.get("place", "")
    if is_town and not place:
        place = values["text"]
        title = title.replace(f" in {place}", "")
    return {
        "text": subject or title,
        "when": when,
        "place": place if place.istitle() else "",
    }


def read_due_period(line: str) -> str:
    """Return the period that a list is asked for, which its command quotes."""
    match = _DUE_PERIOD.search(line)
    period = match[1] if match else ""
    english = slots.in_english(period)
    is_period = (
        slots.find_dates(english)
        or slots.find_duration(english)
        or _THIS_PERIOD.search(english)
    )
    return period if is_period else ""


def leading_deadline(opening: str, task: str) -> str:
    """Return " by Friday" for "remind me on Friday to", unless the task has a date."""
    clause = re.split(r"[.,;:!] ", opening)[-1]
    days = slots.find_dates(slots.in_english(clause))
    if not days or slots.find_dates(slots.in_english(task)):
        return ""
    return f" by {days[-1][0].replace('end ', 'end of ')}"


def read_time_slots(
    intent: Intent, english: str, values: Slots, context: Context | None
) -> Slots:
    """Return the slots for dates and durations, except those that select a meeting."""
    phrases = [match[0] for match in slots.find_dates(english)]
    duration = slots.find_duration(english)
    minutes = duration.hours * 60 + duration.minutes if duration else 0
    times = {"minutes": str(minutes or "")}
    if intent.name == "/meeting schedule":
        day = slots.find_recurrence(english) or full_date(phrases[:1], context)
        times["when"] = f"{day} {slots.find_time(english)}".strip()
    elif intent.name in {"/action due", "/action snooze", "/sig pause"}:
        days = slots.find_dates(_MID_MONTH.sub("15 ", english))
        # "The March meeting" is no day, so the form asks for one.
        named = find_meeting_date(english, days)
        times["when"] = full_date(
            [day[0] for day in days[-1:] if day[0] != named], context
        )
        if duration and context and not phrases:
            is_extension = intent.name == "/action due" and " in " not in english
            due = context.due_dates.get(values["A"]) if is_extension else None
            times["when"] = format_day((due or context.today) + duration)
    elif intent.name == "/meeting poll" and phrases[:1] != ["next week"]:
        start = [day[0] for day in slots.find_dates(_with_each_month(english))]
        times["since"] = _proposed_times(english, context) or full_date(start, context)
    elif context and intent.name == "/sig recap":
        since = slots.find_day(english, context.today, is_past=True)
        times["since"] = format_day(since) if since else ""
    elif context and re.search(r"\blast year", english):
        times["year"] = str(context.today.year - 1)
    return times


def offers_choice_of_times(line: str) -> bool:
    """Whether a request lists days, each with a time, as alternatives."""
    english = slots.in_english(line)
    return " or " in english and bool(_proposed_times(english, None))


def with_poll_title(options: str, line: str) -> str:
    """Put the subject of "a poll for the site visit" before its options."""
    subject = _POLL_SUBJECT.search(line)
    if not (subject and ";" in options):
        return options
    return f"{subject[1][0].upper()}{subject[1][1:]} {options}"


def _with_each_month(english: str) -> str:
    """Write "18 or 25 May" as "18 May or 25 May"."""
    return _DAYS_OF_ONE_MONTH.sub(
        lambda days: re.sub(r"\d+", rf"\g<0>{days[2]}", days[1]), english
    )


def _proposed_times(english: str, context: Context | None) -> str:
    """Return a poll's options, if it has a choice of days or a time for each."""
    english = _with_each_month(english)
    days = slots.find_dates(english)
    gaps = [english[first.end() : second.start()] for first, second in pairwise(days)]
    if not gaps:
        return ""
    times = [slots.find_time(after) for after in (*gaps, english[days[-1].end() :])]
    if not all(times):
        joined = [i for i, gap in enumerate(gaps) if _BETWEEN_OPTIONS.fullmatch(gap)]
        time = slots.find_time(english)
        is_choice = any(" or " in gaps[index] for index in joined)
        is_exact = time or all(re.search(r"\d", day[0]) for day in days)
        if not (is_choice or (is_exact and "between " not in english)):
            return ""
        days = [day for i, day in enumerate(days) if i in joined or i - 1 in joined]
        times = [time] * len(days)
    return "; ".join(
        f"{full_date([day[0]], context)} {time}".strip()
        for day, time in zip(days, times, strict=True)
    )


def find_meeting_date(english: str, dates: Sequence[re.Match[str]]) -> str:
    """Return the date in "the March meeting" or "the meeting of 13 April"."""
    for match in dates:
        day = re.escape(match[0])
        pattern = rf"{day} (?:meeting|call)|the (?:meeting|call) (?:of |on |in )?{day}"
        if re.search(pattern, english):
            return match[0]
    return ""


def full_date(phrases: Sequence[str], context: Context | None) -> str:
    """Return the first of the phrases as a full date, or in words without a context."""
    day = slots.resolve(phrases[0], context.today) if phrases and context else None
    return format_day(day) if day else "".join(phrases[:1])


def format_day(day: date) -> str:
    return f"{day.day} {day:%B %Y}"
