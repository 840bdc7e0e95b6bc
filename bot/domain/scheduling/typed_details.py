"""Reads a meeting's details, typed after a command in any order, as form values."""

import re
from calendar import month_name
from collections.abc import Iterator
from datetime import date, timedelta
from itertools import combinations
from typing import NamedTuple

from bot.domain.common.dates import AmbiguousDate, DateContext, PastDate, timezones
from bot.domain.common.dates.days import DateSpan
from bot.domain.common.dates.phrases import EMPHASIS, DatePhrase, parse_tokens, phrases
from bot.domain.common.dates.times import day_and_time, parse_minutes, with_colons
from bot.domain.common.dates.tokeniser import tokenise
from bot.domain.common.dates.tokens import Token, TokenKind, encode, grammar, kind_set
from bot.domain.common.form_input import URL_LIMIT, FormValues
from bot.domain.meetings.models import MeetingFormat
from bot.domain.scheduling import planning
from bot.domain.scheduling.planning import DURATION_RANGE, TITLE_LIMIT, Repeats

_MAX_LENGTH = 300
_GAP = " | "  # replaces what has been read
_LINK = rf"(?:\blink:? )?(https?://\S{{1,{URL_LIMIT - 9}}}[^\s,.)])(?=[\s,.)]|$)"
_QUOTED = r"[\"“„]([^\"“”]+)[\"“”]"
_ABOUT = r"(?:(?<=\d)|(?<=min)) about (?!.*\d[:.]\d)([^|]*[^| ])"
_PEOPLE = r"(?:\b(?:with|invite) )?(?<!\S)@[^\W\d][\w.-]*(?:(?:,| and)? @[\w.-]+)*"
_IN_PERSON = r"\b(?:in[ -]person|on-?site|face[ -]to[ -]face|presential)\b"
PLATFORM = r"(?:zoom|(?:ms |microsoft )?teams|google meet|webex)"
# "2h" is a duration, but "14h" is a time.
_DURATION = (
    r"(?<![\w:.])(\d{1,3} ?min(?:ute)?s?|\d(?:[.,]\d+)? ?(?:hour|hr)s?"
    r"(?: \d\d ?min\w*)?"
    r"|[1-6](?:[.,]5)? ?h(?:\d\d)?|(?<!by )(?:an|one) hour)\b(?! later| earlier)"
)
_HOUR = r"(?:[01]?\d|2[0-3])"
_SUFFIX = r" ?(?:[ap]\.?m\b\.?|h\b|uhr\b)"
_CLOCK = rf"{_HOUR}(?:[:.h][0-5]\d)?(?:{_SUFFIX})?"
_CLEAR_TIME = rf"{_HOUR}(?:[:h][0-5]\d(?:{_SUFFIX})?|(?:\.\d\d)?{_SUFFIX})"
_TO = r" ?(?:-|\u2013|to|until|till?) ?"
# The clearest first: "10.05" and "9-12" could also be dates.
_TIMES = (
    rf"(?:{_CLOCK}[-\u2013]|(?<=from ){_HOUR} to )?{_CLEAR_TIME}",
    rf"(?<=\bat ){_CLOCK}|(?<=from ){_HOUR}(?= to \d)|noon",
    rf"{_HOUR}(?:\.\d\d)?{_TO}{_HOUR}\.[0-5][05](?!\.)",
    rf"{_HOUR}\.(?!05|10)[0-5][05]",
    rf"{_HOUR}\.(?:05|10)(?!\.)",
    rf"(?P<days>(?![1-6]\D\d (?-i:[A-Z])){_HOUR}[-\u2013]{_HOUR})",
    rf"(?<=, ){_HOUR}(?= to \d\d(?:,| +\|))",
    rf"{_HOUR}(?= (?:[CEW]ES?T|UTC|GMT|BST)\b)",
)
_NOON = 12
_SECOND = 2
# In "from 15:00 to 16:00", a meeting that is moved starts at the second time.
_OLD_TIME = r"(?i)^(?:(?:the|start|time|date|day) )*from .+? to |^.+?(?:->|→) ?"
_WEEKDAY = (
    r"(?:(?:mon|tues|wednes|thurs|fri|satur|sun)day|mon|tues?|wed|thu(?:rs)?|fri)"
)
# Next to the gap that its weekday has left.
_WEEK_NUMBER = (
    r"(?:\bin )?\b(week \d\d?),?(?: on)? +\||\|[ ,]+(?:of |in )?(week \d\d?)\b"
)
STARTING = "(?:starting|beginning|as of|(?:as )?from)(?: in| on| from)?"
# In "first Tuesday of March", after the gap that the rule has left.
_MONTH_OF_RULE = r"(?<=\|  )(?:of|in)"
_MONTH = f"(?:{'|'.join(month_name[1:])})"
_BREAK = (
    r"\(?\b(?:except|excluding|skip(?:ping)?|(?:but )?not|(?:with )?no meetings?)"
    rf"(?: in| for)? (?<!\d )({_MONTH}(?:(?:,? (?:and|n?or|&) |, |/)(?:in )?{_MONTH})*)"
    r"\b(?! \d\d?\b(?![:.h]))\)?"
)
_NTH = r"(?:first|second|third|fourth|last|[1-4](?:st|nd|rd|th)?)"
# A series has one day in each week or month.
_SEVERAL_DAYS = (
    rf"(?:\b{_NTH} (?:and|&) {_NTH}|(?:(?<=day )|(?<=days ))(?:and|&)) {_WEEKDAY}s?\b"
)
_COUNT = (
    r"other|second|third|fourth|two|three|four|five|six|seven|eight|nine|ten|twelve"
    r"|[1-9]\d?(?:nd|rd|th)?"
)
_INTERVALS = (
    (
        rf"\b(?:(?:once )?every|each|once a|once per) (?:({_COUNT}) )?"
        r"(week|fortnight|month|quarter|year)s?\b"
    ),
    rf"\b({_COUNT})-(week|month)ly\b",
    r"\b(?:(?:of|in) (?:the |a )?|per )()(week|month)\b(?! \d| of)",
)
_UNITS = {
    "week": (Repeats.WEEKS, 1),
    "fortnight": (Repeats.WEEKS, 2),
    "month": (Repeats.WEEKDAY, 1),
    "quarter": (Repeats.WEEKDAY, 3),
    "year": (Repeats.WEEKDAY, 12),
}
# Times and recurrences that are left over, or that the form has no place for.
_UNUSABLE = (
    rf"\b(?:(?:or )?{_CLEAR_TIME}|\d\d?:\d\d|(?:every|each) (?:\w+ )?(?:week)?days?"
    r"|(?:twice|\w+ times) (?:a|per) (?:week|month|year)|\d+ times"
    r"|(?:(?:in the )?(?:morning|afternoon|evening)|daily|yearly|annually)"
    r"(?=(?: at| on)?[ ,]*\|))(?!\w)"
)
# Unlike "2nd" and "next year", which may well belong to a title.
_NAMES_DAY = grammar("[MONTH MONTH_NUMBER WEEKDAY RELATIVE_DAY]")
_ADVERBS = {
    "weekly": (Repeats.WEEKS, "1"),
    "biweekly": (Repeats.WEEKS, "2"),
    "fortnightly": (Repeats.WEEKS, "2"),
    "monthly": (Repeats.WEEKDAY, "1"),
    "bimonthly": (Repeats.WEEKDAY, "2"),
    "quarterly": (Repeats.WEEKDAY, "3"),
}
_COUNTS = {"two": "2", "three": "3", "a": "1", "one": "1"}
_NOT_IN_A_DAY = kind_set("OTHER STOP TIME HOLIDAY MEETING CONNECTOR")
_DAY = date | AmbiguousDate | PastDate
_JOINERS = (
    "a|an|the|on|at|for|from|of|to|and|about|called|every|each|starting|recurring"
    "|repeat|title|date|time|duration|because|same (?:time|hour|place)|please"
)
_EDGE = rf"(?:[\s,;:.@\u2013\u2014-]|\b(?:{_JOINERS})(?![\w-]))"


class TypedDetails(NamedTuple):
    """Form values, the text left over, and the days that an unclear date may mean."""

    values: dict[str, str]
    unused: str
    possible_days: tuple[date, ...]


def read_details(
    text: str, *, today: date, zone: str, near: date | None = None
) -> TypedDetails:
    """Read a new meeting, or changes to the one on the day ``near``."""
    reader = _Reader(text, today)
    reader.take_title_and_link()
    if near:
        reader.take_old_time()
    reader.take_duration()
    clock = reader.take_time()
    first_day = None if near else reader.take_series()
    day = first_day or reader.take_day(near) or reader.take_period(near)
    values = reader.values
    if day:
        values["day"] = str(day)
    values |= day_and_time(clock, today=today, near=day or near or today, zone=zone)
    has_other_dates = reader.take_other_dates()
    if not near and ("day" in values or has_other_dates):
        values.setdefault("repeats", Repeats.ONCE.value)
    reader.take_rest(is_title=not near or text.startswith("title"))
    unused = ", ".join(filter(None, reader.unused))
    return TypedDetails(values, unused, reader.possible_days)


def read_series_changes(
    text: str, current: FormValues, *, today: date
) -> tuple[FormValues, str]:
    """Return the changes to a series' form values, and the text that is left over."""
    if text.startswith("meet "):
        return _read_new_schedule(text.removeprefix("meet "), current, today)
    if lead_times := read_lead_times(text):
        return {"reminders": lead_times}, ""
    if skipped := read_skipped_months(text):
        months = dict.fromkeys((*(current["skip_months"] or ()), *skipped))
        return {"skip_months": tuple(months)}, ""
    return {}, text


def _read_new_schedule(
    text: str, current: FormValues, today: date
) -> tuple[FormValues, str]:
    """Read "on the third Thursday at 14:00"."""
    reader = _Reader(text.partition(" instead of ")[0], today)
    reader.take_title_and_link()
    clock = reader.take_time()
    is_weekly = current["repeats"] == Repeats.WEEKS
    day = date.fromisoformat(str(current["day"]))
    if current["repeats"] == Repeats.LAST_WEEKDAY:
        day = reader.take_weekday(day, -1)
    else:
        day = reader.take_weekday(day, 0 if is_weekly else _week_of(day))
    reader.values["day"] = str(day)
    reader.values |= day_and_time(
        clock, today=today, near=day, zone=str(current["zone"])
    )
    reader.take_rest(is_title=False)
    return {**reader.values}, ", ".join(filter(None, reader.unused))


def read_lead_times(text: str) -> tuple[str, ...]:
    """Read "1 day and 1 hour before"; empty unless all of them are on offer."""
    minutes = {"w": 7 * 24 * 60, "d": 24 * 60, "h": 60, "m": 1}
    pattern = r"\b(\d{1,3}|a|one|two|three)n? ?(week|day|hour|min|h\b)"
    lead_times = [
        int(_COUNTS.get(number, number)) * minutes[unit[0]]
        for number, unit in re.findall(pattern, text.lower().replace("the ", "a "))
    ]
    is_offered = set(lead_times) <= set(planning.LEAD_TIME_OPTIONS)
    return tuple(map(str, lead_times)) if is_offered else ()


def read_break(text: str) -> tuple[str, ...]:
    """Read "…, except in July and August" as the months' numbers."""
    match = re.search(_BREAK, text, re.IGNORECASE)
    names = re.findall(_MONTH, match[1], re.IGNORECASE) if match else []
    return read_skipped_months(" ".join(["skip", *names]))


def read_skipped_months(text: str) -> tuple[str, ...]:
    """Read "skip July August" as the months' numbers; empty for any other text."""
    numbers = {name.lower(): str(at) for at, name in enumerate(month_name) if name}
    word, *names = text.lower().split() or [""]
    is_list = word == "skip" and numbers.keys() >= set(names)
    return tuple(numbers[name] for name in names) if is_list else ()


class _Reader:
    """Takes one detail after another out of a text."""

    def __init__(self, text: str, today: date) -> None:
        self.text = " ".join(text.split())
        self.today = today
        self.values: dict[str, str] = {}
        self.unused: list[str] = []
        self.possible_days: tuple[date, ...] = ()

    def _cut(self, start: int, end: int) -> str:
        words = self.text[start:end]
        self.text = self.text[:start] + _GAP + self.text[end:]
        return words

    def _take(self, pattern: str) -> re.Match[str] | None:
        match = re.search(pattern, self.text, re.IGNORECASE)
        if match:
            self._cut(*match.span())
        return match

    def take_title_and_link(self) -> None:
        if link := self._take(_LINK):
            self.values["join_url"] = link[1]
        self.unused.append(self._cut(_MAX_LENGTH, len(self.text)))
        self.text = EMPHASIS.sub(r"\1", self.text)
        self.text = re.sub(r"(^|, |\b(?:the|on|for) )day (?=\d)", r"\1", self.text)
        if title := self._take(_QUOTED) or self._take(_ABOUT):
            self._set_title(title[1])
        if people := self._take(_PEOPLE):
            self.unused.append(people[0])

    def _set_title(self, title: str) -> None:
        self.values["title"] = title[:TITLE_LIMIT]
        self.unused.append(title[TITLE_LIMIT:])

    def take_old_time(self) -> None:
        """Leave only the new day and time of a meeting that is being moved."""
        self.text = re.sub(_OLD_TIME, "", self.text)
        if old := self._take(r"\binstead of .*?(?= at |,| \|)"):
            self.unused.append(old[0])
        self.text = re.sub(rf"^(?={_HOUR}(?:,| +\|))", "at ", self.text)

    def take_duration(self) -> None:
        if duration := self._take(_DURATION):
            shortest, longest = DURATION_RANGE
            minutes = parse_minutes(re.sub(r"^\D+ ", "1 ", duration[1])) or 0
            self.values["duration"] = str(min(max(minutes, shortest), longest))

    def take_time(self) -> str:
        """Return a time with its end and its zone, as ``day_and_time`` reads them."""
        self.text = re.sub(r"(?<=\d)T(?=\d\d:)", " ", self.text)
        self.text = re.sub(r"\b(?:kl\.?|klo|um) ?(?=\d)", "at ", self.text)
        self.text = re.sub(r"(?<=\d) o.clock", ":00", with_colons(self.text))
        self.text = re.sub(
            r"(at \d|:\d\d) in the (?:afternoon|evening)", r"\1pm", self.text
        )
        for start in _TIMES:
            pattern = rf"(?i)(?<![\w./:-])(?:{start})(?:{_TO}{_CLOCK})?(?![./:]?\d)"
            for match in re.finditer(pattern, self.text):
                following = tokenise(self.text[match.end() :])[0]
                if match.lastgroup == "days" and following.kind is TokenKind.MONTH:
                    continue
                clock = _in_office_hours(self._cut(*match.span()))
                return f"{clock} {self._take_zone(match.start())}"
        return ""

    def _take_zone(self, time_at: int) -> str:
        for zone in timezones.mentions(self.text):
            name = self.text[zone.start : zone.end]
            follows_time = re.fullmatch(r"[ |(]+", self.text[time_at : zone.start])
            # Elsewhere, "Lisbon" and "UK" are part of the title.
            if follows_time or re.search(r"[A-Z]{3}|/| time", name):
                return self._cut(zone.start, zone.end)
        return ""

    def take_series(self) -> date | None:
        """Read a recurrence, apart from its break, whose months are no dates."""
        months = self._take(_BREAK)
        first_day = self.take_recurrence()
        if months and "repeats" not in self.values:
            self.unused.append(months[0])
        return first_day

    def take_recurrence(self) -> date | None:
        """Read how the meeting repeats; return its first day if the rule has one."""
        if several := self._take(_SEVERAL_DAYS):
            self.unused.append(several[0])
        self._take_interval()
        has_interval = "repeats" in self.values
        every = rf"(?:every |each |(?=(?:{_NTH} )?\w+days\b))"
        lead = "(?<!next )(?<!this )" if has_interval else every
        rule = self._take(rf"\b{lead}(?:(other|{_NTH}) )?({_WEEKDAY})s?\b")
        if not rule and not has_interval:
            return None
        if last := self._take_limit("(?:until|till|through|(?<=[a-z] )to)"):
            self.values["ends_on"] = str(last.last)
        if not rule:
            return None
        nth = tokenise(rule[1] or "other")[0].value
        self.values.setdefault("repeats", Repeats.WEEKS.value)
        self.values.setdefault("every", "2" if rule[1] == "other" else "1")
        if nth:
            repeats = Repeats.LAST_WEEKDAY if nth < 0 else Repeats.WEEKDAY
            self.values["repeats"] = repeats.value
        tomorrow = self.today + timedelta(days=1)
        first = self._take_limit(STARTING) or self._take_limit(_MONTH_OF_RULE)
        day = max(first.first, tomorrow) if first else self.take_day(None) or tomorrow
        weekday = tokenise(rule[2])[0].value
        # "Every second Friday" is fortnightly if it starts on another Friday.
        is_start = first == DateSpan(day, day) and day.weekday() == weekday
        may_alternate = nth == _SECOND and not has_interval
        if is_start and may_alternate and not _is_nth(day, nth, weekday):
            self.values |= {"repeats": Repeats.WEEKS.value, "every": "2"}
            return day
        return _next_nth(day, nth, weekday)

    def take_weekday(self, near: date, usual_nth: int) -> date:
        """Move a series' next day to another weekday, in its own week or month."""
        rule = self._take(rf"\b(?:({_NTH}) )?({_WEEKDAY})s?\b")
        if not rule:
            return near
        nth = tokenise(rule[1])[0].value if rule[1] else usual_nth
        if nth:
            repeats = Repeats.LAST_WEEKDAY if nth < 0 else Repeats.WEEKDAY
            self.values["repeats"] = repeats.value
        if nth and not usual_nth:
            self.values["every"] = "1"
        first = near.replace(day=1) if nth else near - timedelta(days=near.weekday())
        day = max(first, self.today + timedelta(days=1))
        return _next_nth(day, nth, tokenise(rule[2])[0].value)

    def _take_interval(self) -> None:
        self.text = re.sub(r"\b(?:every|each) 1[45] days", "every 2 weeks", self.text)
        adverbs = rf"\b({'|'.join(_ADVERBS)})\b"
        if adverb := re.search(adverbs, self.text.lower().replace("bi-", "bi")):
            repeats, every = _ADVERBS[adverb[1]]
            self.values |= {"repeats": repeats.value, "every": every}
        # The first pattern is the most exact, so it is applied last.
        for interval in filter(None, map(self._take, reversed(_INTERVALS))):
            repeats, length = _UNITS[interval[2].lower()]
            count = tokenise(interval[1] or "1")[0].value or 2  # "every other"
            self.values["repeats"] = repeats.value
            self.values["every"] = str(count * length)
        is_monthly = self.values.get("repeats") == Repeats.WEEKDAY
        if is_monthly and re.search(r"the \d\d?(?:st|nd|rd|th)", self.text):
            self.values["repeats"] = Repeats.DAY.value

    def _take_limit(self, lead: str) -> DateSpan | None:
        """Read "until June" or "from 3 March"."""
        match = re.search(rf"(?i)\b{lead} ", self.text)
        if not match:
            return None
        tokens = tokenise(f"by {self.text[match.end() :]}")
        for length in range(len(tokens), 1, -1):
            phrase = parse_tokens(tokens[:length], DateContext(day=self.today))
            if phrase and isinstance(span := phrase.meaning, date | DateSpan):
                self._cut(match.start(), match.end() + phrase.end - len("by "))
                return DateSpan(span, span) if isinstance(span, date) else span
        return None

    def take_day(self, near: date | None) -> date | None:
        """Read the longest date; of several meanings, take the usual one in Europe."""
        self.text = re.sub(r"(?<!\S)(\d\d?\.\d\d?)(?= +(?:at +)?\|)", r"\1.", self.text)
        phrase = _longest(
            each
            for each in self._dates()
            if not each.lead and isinstance(each.meaning, _DAY)
        )
        if phrase is None:
            return None
        words = self._cut(phrase.start, phrase.end)
        if re.fullmatch(_WEEKDAY, words.lower()) and (week := self._take(_WEEK_NUMBER)):
            return self._day_in_week(words, week[1] or week[2])
        values = day_and_time(words, today=self.today, near=near or self.today)
        if "day" in values:
            return date.fromisoformat(values["day"])
        if not isinstance(phrase.meaning, AmbiguousDate):
            self.unused.append(words)
            return None
        days = phrase.meaning.days
        self.possible_days = days
        day_first = (day for day in days if day.day == tokenise(words)[0].value)
        return next(day_first, days[-1])

    def _day_in_week(self, weekday: str, week: str) -> date | None:
        phrase = parse_tokens(tokenise(f"by {week}"), DateContext(day=self.today))
        if phrase and isinstance(phrase.meaning, DateSpan):
            first = phrase.meaning.first
            return first + timedelta(tokenise(weekday)[0].value - first.weekday())
        self.unused.append(f"{weekday} {week}")
        return None

    def take_period(self, near: date | None) -> date | None:
        """Read "in two weeks", or choose a day for "next week" or "week 12"."""
        phrase = _longest(self._dates())
        meaning = phrase.meaning if phrase else None
        if phrase and isinstance(meaning, date):
            self._cut(phrase.start, phrase.end)
            return meaning
        if not phrase or not isinstance(meaning, DateSpan):
            return None
        week = [meaning.first + timedelta(days=offset) for offset in range(5)]
        if week[-1] != meaning.last or meaning.last < self.today:
            return None
        self._cut(phrase.start, phrase.end)
        days = self.possible_days = tuple(day for day in week if day >= self.today)
        same_weekday = (day for day in days if near and day.weekday() == near.weekday())
        return next(same_weekday, days[-1])

    def take_other_dates(self) -> bool:
        """Keep any other dates and times out of the title; True if there's a date."""
        while unusable := self._take(_UNUSABLE):
            self.unused.append(unusable[0])
        before = self.text
        for phrase in self._stray_dates():
            self.unused.append(self._cut(phrase.start, phrase.end))
        if period := self._take(r"\b(?:this|next) (?:week|month)(?![\w'\u2019])"):
            self.unused.append(period[0])
        return self.text != before

    def _stray_dates(self) -> list[DatePhrase]:
        """Return the dates that are left, the last one first."""
        found = phrases(tokenise(self.text), DateContext(day=self.today))
        return [
            phrase
            for phrase in reversed([*found])
            if _NAMES_DAY.search(encode(tokenise(self.text[phrase.start : phrase.end])))
        ]

    def _dates(self) -> Iterator[DatePhrase]:
        tokens = [_as_weekday(token) for token in tokenise(self.text)]
        for start, end in combinations(range(len(tokens) + 1), 2):
            part = tokens[start:end]
            if _NOT_IN_A_DAY.isdisjoint(token.kind for token in part):
                phrase = parse_tokens(part, DateContext(day=self.today))
                if phrase and phrase.lead in {(), (TokenKind.WITHIN,)}:
                    yield phrase

    def take_rest(self, *, is_title: bool) -> None:
        """Use what is left as the format, the location and the title."""
        is_in_person = self._take(_IN_PERSON)
        for part in re.split(r"\(? *\| *\)?", self.text):
            words = re.sub(rf"^{_EDGE}+|{_EDGE}+$", "", part)
            if "every" in self.values:
                words = re.sub(
                    rf"(?i)[ ,]*\b(?:bi-)?(?:{'|'.join(_ADVERBS)})$", "", words
                )
            if re.fullmatch(r"(?:next )?(?:meeting)?", words):
                continue
            if re.fullmatch(rf"(?i)online|(?:via |in )?{PLATFORM}", words):
                self.values["mode"] = MeetingFormat.ONLINE.value
            elif place := re.fullmatch(
                r"(?:in|location:?(?: to)?) ([A-Z].{,150})", words
            ):
                self.values["place"] = place[1]
            elif is_title and "title" not in self.values:
                self._set_title(words.removeprefix("meeting about "))
            else:
                self.unused.append(words)
        if is_in_person or "place" in self.values:
            is_online = self.values.keys() & {"mode", "join_url"}
            mode = MeetingFormat.HYBRID if is_online else MeetingFormat.PLACE
            self.values["mode"] = mode.value


def _longest(dates: Iterator[DatePhrase]) -> DatePhrase | None:
    return max(dates, key=lambda each: each.end - each.start, default=None)


def _in_office_hours(clock: str) -> str:
    """Read "2:30" and the end of "11-1" as afternoon, unlike "02:30" and "2:30am"."""
    if re.search(r"(?i)[ap]\.?m|noon", clock):
        return clock.replace(" to ", "-")
    times = []
    earliest = 7
    for digits, minutes in re.findall(r"(\d+)(?:[:.hH](\d\d))?", clock):
        hour = int(digits)
        if hour < min(earliest, _NOON) and not digits.startswith("0"):
            hour += _NOON
        times.append(f"{hour}:{minutes or '00'}")
        earliest = hour
    return "-".join(times)


def _as_weekday(token: Token) -> Token:
    """Read "wed" and "sat" as days, which they are in a line about a meeting."""
    is_short = token.kind is TokenKind.SHORT_WEEKDAY
    return token._replace(kind=TokenKind.WEEKDAY) if is_short else token


def _next_nth(day: date, nth: int, weekday: int) -> date:
    while not _is_nth(day, nth, weekday):
        day += timedelta(days=1)
    return day


def _week_of(day: date) -> int:
    return (day.day + 6) // 7


def _is_nth(day: date, nth: int, weekday: int) -> bool:
    """Whether it is the nth such weekday of its month; -1 is the last, and 0 any."""
    is_last = (day + timedelta(weeks=1)).month != day.month
    is_in_week = is_last if nth < 0 else nth in {0, _week_of(day)}
    return is_in_week and day.weekday() == weekday
