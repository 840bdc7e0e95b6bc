"""Finds a due date in a line of text, with its modifiers, and the remaining title."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date
from itertools import groupby

from dateutil.relativedelta import relativedelta

from bot.domain.common.dates import days, tokeniser
from bot.domain.common.dates import grammar as grammar_rules
from bot.domain.common.dates.days import (
    UNCLEAR,
    AmbiguousDate,
    DateContext,
    DateMeaning,
    DateReading,
    DateSpan,
    ExactDate,
    InvalidDate,
    PastDate,
)
from bot.domain.common.dates.tokeniser import tokenise
from bot.domain.common.dates.tokens import Token, TokenKind, encode, grammar, kind_set
from bot.domain.common.pasting.emoji import PICTOGRAPHS

_PHRASE = grammar("""
    (?P<lead>
        (?:AT_LATEST COMMA?)?
        (?:BY [ON WITHIN AT_LATEST]? | BEFORE | UNTIL [ON AT_LATEST]?
            | [ON WITHIN IS NOT_BEFORE AFTER FROM CONNECTOR OF])?
    ) THE*
    (?P<early>[TIME END_OF_DAY] [ON OF]? THE*)?
    (?P<core>.+?)
    (?P<late>(?:COMMA? [TIME END_OF_DAY])*)
    (?:COMMA? (?P<latest>AT_LATEST))?
""")
_PART = grammar("PART [THE OF WITHIN DASH]* (.+)")
_NTH = grammar(
    "([ORDINAL_WORD ORDINAL LAST]) [THE OF]* ([WEEKDAY SHORT_WEEKDAY UNIT]) "
    "[THE OF WITHIN]* (.+)"
)
_OFFSET = grammar(
    "([NUMBER ONE]? [THE OF]* UNIT | ORDINAL_WORD? WEEKDAY) ([BEFORE AFTER "
    "FROM ON OF]?) THE* (.+)"
)
_MAX_AHEAD = relativedelta(years=20)
# Every length is tried at every token, so a long run of numbers would be slow.
_MAX_TOKENS = 14
_ENDS = kind_set("OTHER STOP NEGATION")
_BETWEEN = kind_set("THE OF WEEKDAY_LETTERS COMMA")
# Next to a date these start a new phrase; any other date word modifies it.
_PHRASE_STARTS = {None, *kind_set("BY AT_LATEST UNTIL ON WITHIN IS CONNECTOR FROM")}
# No date consists only of these.
_FILLERS = kind_set(
    "NUMBER ONE ORDINAL_WORD DASH OR THE OF WEEKDAY_LETTERS CONNECTOR FROM BY "
    "BEFORE UNTIL ON WITHIN COMMA"
)
_STRONG = kind_set("BY BEFORE UNTIL AT_LATEST")
_POSSESSIVE = kind_set("FROM CONNECTOR OF")
_OPEN_ENDED = kind_set("AFTER NOT_BEFORE")
_SEQUENCE = kind_set("AFTER BEFORE")
_DUE = kind_set("BY BEFORE UNTIL")
_ALTERNATIVE = kind_set("OR DASH")
_RANGE = _ALTERNATIVE | kind_set("CONNECTOR UNTIL")
_ENDS_ITSELF = kind_set("END_OF_UNIT MEETING WEEKEND")
# The words in front of a date, such as "by".
Lead = tuple[TokenKind, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class DatePhrase:
    """A date in a line: its leading words, its meaning and its position."""

    lead: Lead
    meaning: DateMeaning
    start: int
    end: int
    has_hour: bool = False

    @property
    def is_strong(self) -> bool:
        """Whether words such as "by" say that a due date follows."""
        return bool(_STRONG.intersection(self.lead))

    @property
    def is_range(self) -> bool:
        """Whether it is more than one day."""
        return isinstance(self.meaning, AmbiguousDate) and self.meaning.is_range

    @property
    def is_descriptive(self) -> bool:
        """Whether the date only describes something: "the minutes of 3 March"."""
        return len(self.lead) == 1 and self.lead[0] in _POSSESSIVE and not self.is_range


def phrases(tokens: Sequence[Token], now: DateContext) -> Iterator[DatePhrase]:
    """Yield the dates of a line in order, each with every word that belongs to it."""
    for is_end, run in groupby(tokens, lambda token: token.kind in _ENDS):
        if not is_end:
            yield from _in_run([*run], now)


def _in_run(run: Sequence[Token], now: DateContext) -> Iterator[DatePhrase]:
    """Yield the dates in a run of date words, preferring the longest match."""
    if {token.kind for token in run} <= _FILLERS:
        return
    at = 0
    while at < len(run):
        end, phrase = _longest_phrase(run, at, now)
        if phrase:
            if not phrase.is_descriptive and _is_modified(run, at, end, phrase.lead):
                start = run[max(at - 1, 0)].start
                phrase = replace(phrase, meaning=UNCLEAR, start=start)
            yield phrase
        at = end


def _longest_phrase(
    run: Sequence[Token], at: int, now: DateContext
) -> tuple[int, DatePhrase | None]:
    """Return where to continue, and the longest date that starts at a token."""
    last = min(at + _MAX_TOKENS, len(run))
    for end in range(last, at, -1):
        if phrase := parse_tokens(run[at:end], now):
            return end, phrase
    return at + 1, None


def _is_modified(run: Sequence[Token], start: int, end: int, lead: Lead) -> bool:
    """Whether an adjacent word changes the meaning of a phrase."""
    before = _next_kind(run[:start][::-1])
    after = _next_kind(run[end:])
    if after not in _PHRASE_STARTS or before is TokenKind.QUALIFIER:
        return True
    if _ends_with_new_meeting(run[:start]):
        return False
    return not lead[1:] and _SEQUENCE.issuperset(lead) and before not in _PHRASE_STARTS


def _ends_with_new_meeting(tokens: Sequence[Token]) -> bool:
    """Whether words end with "a meeting", which is the task and no point in time."""
    if not tokens or tokens[-1][:2] != (TokenKind.MEETING, 1):
        return False
    return all(token.kind is TokenKind.ONE for token in tokens[-2:-1])


def _next_kind(tokens: Sequence[Token]) -> TokenKind | None:
    """Return the kind of the next word; the "this" of "do this" is no date word."""
    words = (token.kind for token in tokens if token[:2] != (TokenKind.THIS_OR_NEXT, 0))
    return next((kind for kind in words if kind not in _BETWEEN), None)


def parse_tokens(tokens: Sequence[Token], now: DateContext) -> DatePhrase | None:
    """Parse tokens that form one date or several alternatives; otherwise None."""
    if len(tokens) > _MAX_TOKENS:
        return None
    return _single_date(tokens, now) or _alternatives(tokens, now)


def _single_date(tokens: Sequence[Token], now: DateContext) -> DatePhrase | None:
    match = _PHRASE.fullmatch(encode(tokens))
    if match is None:
        return None
    lead = _kinds_in(tokens, match, "lead", "latest")
    core = tokens[match.start("core") : match.end("core")]
    meaning = _meaning(core, lead, now)
    if meaning is None:
        return None
    if isinstance(meaning, date) and meaning > now.day + _MAX_AHEAD:
        meaning = InvalidDate(reason="is more than twenty years away")
    if _OPEN_ENDED.intersection(lead):
        meaning = UNCLEAR  # "after 3 March", "not before 3 March"
    return DatePhrase(
        lead=lead,
        meaning=_before(meaning, core) if TokenKind.BEFORE in lead else meaning,
        start=tokens[0].start,
        end=tokens[-1].end,
        has_hour=TokenKind.TIME in _kinds_in(tokens, match, "early", "late"),
    )


def _kinds_in(tokens: Sequence[Token], match: re.Match[str], *groups: str) -> Lead:
    spans = (slice(*match.span(group)) for group in groups)
    return tuple(token.kind for span in spans for token in tokens[span])


def _alternatives(tokens: Sequence[Token], now: DateContext) -> DatePhrase | None:
    """Read "Tuesday or Wednesday", "from 3 March to 5 April"."""
    between = _RANGE if tokens and tokens[0].kind is TokenKind.FROM else _ALTERNATIVE
    for index, token in enumerate(tokens[1:-1], 1):
        first = _single_date(tokens[:index], now) if token.kind in between else None
        if first and (second := parse_tokens(tokens[index + 1 :], now)):
            return combine((first, second), is_range=token.kind is not TokenKind.OR)
    return None


def combine(date_phrases: Sequence[DatePhrase], *, is_range: bool = True) -> DatePhrase:
    """Combine several dates into one ambiguous phrase."""
    meaning = days.any_of(
        (phrase.meaning for phrase in date_phrases), is_range=is_range
    )
    return replace(
        date_phrases[0], meaning=meaning or UNCLEAR, end=date_phrases[-1].end
    )


def _meaning(
    tokens: Sequence[Token], lead: Lead, now: DateContext
) -> DateMeaning | None:
    """Interpret a plain form, a part of a period, or an offset from another date."""
    kinds = encode(tokens)
    first = tokens[0].kind
    if first is TokenKind.MEETING:
        return _meeting(tokens, lead, now)
    if match := _PART.fullmatch(kinds) or _NTH.fullmatch(kinds):
        span = _meaning(
            tokens[match.start(match.lastindex or 1) :], (TokenKind.PART,), now
        )
        if isinstance(span, DateSpan) and first is TokenKind.PART:
            return days.part_of(span, tokens[0].value, now.day)
        if isinstance(span, DateSpan):
            unit = tokens[match.start(2)]
            nth = days.nth_unit if unit.kind is TokenKind.UNIT else days.nth_weekday
            return nth(span, tokens[0].value, unit.value)
    if meaning := grammar_rules.meaning(tokens, lead, now.day):
        return meaning
    if match := _OFFSET.fullmatch(kinds):
        anchor = _meaning(tokens[match.start(3) :], (TokenKind.BEFORE,), now)
        relation = tokens[match.start(2)].kind if match[2] else None
        return _offset_from(
            grammar_rules.values(tokens[: match.end(1)]), relation, anchor
        )
    return None


def _meeting(
    tokens: Sequence[Token], lead: Lead, now: DateContext
) -> DateMeaning | None:
    """Read "before the next meeting", "after the meeting on 3 March"."""
    if len(tokens) > 1:
        is_dated = tokens[1].kind is TokenKind.ON and _SEQUENCE.intersection(lead)
        return _meaning(tokens[2:], lead, now) if is_dated else None
    if now.next_meeting is None or not _DUE.intersection(lead):
        return None
    is_sure = tokens[0].value == 0  # "the meeting" may be another one
    return now.next_meeting if is_sure else AmbiguousDate(days=(now.next_meeting,))


def _offset_from(
    v: grammar_rules.TokenValues, relation: TokenKind | None, anchor: DateMeaning | None
) -> DateMeaning | None:
    """Return the day before or after another: "two weeks after 3 March"."""
    if isinstance(anchor, AmbiguousDate):
        return days.any_of(_offset_from(v, relation, day) for day in anchor.days)
    if not isinstance(anchor, date):
        return None
    if relation in {TokenKind.ON, TokenKind.FROM} and v.keys() == {"unit"}:
        return None  # the name of an event: "the open day on 3 March"
    if not relation or (relation is TokenKind.OF and "number" not in v):
        step = 0  # "the week of 3 March"
    elif relation is TokenKind.BEFORE:
        step = -1
    else:
        step = 1
    if "weekday" in v:
        first = anchor + days.DAY if step > 0 else anchor - days.WEEK
        return days.weekday_on_or_after(first, v["weekday"]) if step else None
    if "number" in v or v["unit"] == tokeniser.DAY:
        amount = step * v.get("number", 1)
        return days.add_units(anchor, amount, v["unit"]) if step else None
    return (
        days.week_of(anchor + days.WEEK * step) if v["unit"] == tokeniser.WEEK else None
    )


def _before(meaning: DateMeaning, core: Sequence[Token]) -> DateMeaning:
    """Return the day before what is named; the end of something is its last day."""
    ends = {(TokenKind.PART, tokeniser.END), (TokenKind.END_OF_DAY, 0)} & {
        (token.kind, token.value) for token in core
    }
    if ends or any(token.kind in _ENDS_ITSELF for token in core):
        return meaning
    if isinstance(meaning, AmbiguousDate):
        return replace(meaning, days=tuple(day - days.DAY for day in meaning.days))
    first = meaning.first if isinstance(meaning, DateSpan) else meaning
    return first - days.DAY if isinstance(first, date) else meaning


_PUNCTUATION = re.compile(rf"[\s.,;:!?()\[\]\"'\u2013\u2014{PICTOGRAPHS}-]*")
# An apostrophe inside a word neither opens nor closes a quotation.
_QUOTATION = re.compile(
    r'(?<!\w)(?:["“”„](?! )[^"“”„]+["“”]|«[^«»]+»|»[^«»]+[«»]'
    r"|['\u2018\u201a](?! |\d\d\b(?! [A-Z])).{1,200}?['\u2018\u2019](?!\w))"
)
_AROUND = " \t\n,;:([/\u2013\u2014-"
_BREAKS = re.compile(r"\s*[:,;\u2013\u2014-]")
_CLAUSE = re.compile(r"[^.,;:!?()\u2013\u2014]*")
# "do not wait until Friday", "a week before the workshop on 3 March"
_MODIFIED = grammar(
    "NEGATION .* [BEFORE UNTIL]$ | [UNIT WEEKDAY] [AFTER BEFORE] [^STOP]* ON $"
)
_ARTICLE = re.compile(r"(the|la|der|die|das|den) ", re.IGNORECASE)
# "bis" and "pour" mean "by", except with a verb of lasting or postponing.
_DEADLINE = re.compile(r"(spätestens )?(bis|pour|voor)\b", re.IGNORECASE)
_LASTING = re.compile(
    r"verl[äa]e?nger|verschieb|vertag|\boffen|\bwarte|\blaufen|gültig|\bhalten|pausier"
    r"|sperr|freihalt|reservier|réserv|\breporter|prolong|planifi|\bjede|chaque",
    re.IGNORECASE,
)
# Slack's bold, italics and code. A date that is struck through no longer applies.
EMPHASIS = re.compile(r"(?<![^\s(])[*_`]{1,3}(\w[^*_`\n]{,80})(?<! )[*_`]{1,3}(?!\w)")
_RATIO = re.compile(r"\d\d?/\d\d?")


@dataclass(frozen=True, slots=True, kw_only=True)
class DueDateMatch:
    """A line's title and its date; ``whole`` is the complete line.

    The date is removed from the title only if nothing is lost. It stays if it includes
    a time, is in mid-sentence, or follows "until", which is part of the task.
    ``is_sure`` means that a word such as "by" marks it as a due date.
    """

    title: str
    whole: str
    reading: DateReading | None = None
    is_sure: bool = False


def read(words: str, now: DateContext) -> DateReading | None:
    """Parse text that is nothing but a date; otherwise return None."""
    words = EMPHASIS.sub(r"\1", words)
    phrase = parse_tokens(
        [token for token in tokenise(words) if token.kind is not TokenKind.STOP], now
    )
    return _reading(phrase, words.strip(), now.day) if phrase else None


def find(text: str, now: DateContext) -> DueDateMatch:
    """Find a due date in a line; a line that is only a date has no title.

    A date in mid-sentence may be part of the task, so it is reported as ambiguous.
    "Until" means the same in any position.
    """
    text = EMPHASIS.sub(lambda match: _plain_if_date(match, now), text.strip())
    bare_date = read(text, now)
    if isinstance(bare_date, ExactDate):
        return DueDateMatch(title="", whole=text, reading=bare_date, is_sure=True)
    phrase = None if bare_date else _due_phrase(text, now)
    if phrase is None:
        return DueDateMatch(title=text, whole=text)
    rest = _CLAUSE.match(text, phrase.end) if phrase.meaning is UNCLEAR else None
    words = text[phrase.start : rest.end() if rest else phrase.end].strip()
    reading = _reading(phrase, words, now.day)
    title = text
    is_last = _is_last(text, phrase)
    is_heading = _is_heading(text, phrase)
    is_until = TokenKind.UNTIL in phrase.lead
    if isinstance(reading, ExactDate) and not (is_last or is_heading or is_until):
        reading = AmbiguousDate(
            days=(reading.day,), words=words, has_hour=phrase.has_hour
        )
    keeps_date = phrase.meaning is UNCLEAR or phrase.is_range or phrase.has_hour
    is_deadline = _DEADLINE.match(text, phrase.start) and not _LASTING.search(text)
    if is_last and not (
        keeps_date or (is_until and not is_deadline) or TokenKind.IS in phrase.lead
    ):
        title = text[: phrase.start].rstrip(_AROUND)
    elif is_heading and not keeps_date:
        title = text[phrase.end :].lstrip(_AROUND)
    return DueDateMatch(
        title=title, whole=text, reading=reading, is_sure=phrase.is_strong
    )


def _plain_if_date(emphasis: re.Match[str], now: DateContext) -> str:
    words = emphasis[1]
    return words if read(words, now) or read(f"by {words}", now) else emphasis[0]


def _due_phrase(text: str, now: DateContext) -> DatePhrase | None:
    """Return the due date of a line; several become alternatives."""
    tokens = tokenise(mask_quotations(text))
    candidates = [
        phrase for phrase in phrases(tokens, now) if _is_due(phrase, text, now.day)
    ]
    candidates = [phrase for phrase in candidates if phrase.is_strong] or candidates
    if not candidates:
        return None
    if len(candidates) > 1:
        return combine(candidates)
    earlier = (token for token in tokens if token.end <= candidates[0].start)
    is_changed = _MODIFIED.search(encode(earlier, *candidates[0].lead))
    return replace(candidates[0], meaning=UNCLEAR) if is_changed else candidates[0]


def mask_quotations(text: str) -> str:
    """Replace each quotation with a word of its length, unless it is the whole text."""
    masked = _QUOTATION.sub(lambda quotation: "x" * len(quotation[0]), text)
    return masked if masked.strip("x") else text


def _is_due(phrase: DatePhrase, text: str, today: date) -> bool:
    """Whether a date could be a due date rather than part of the task."""
    if phrase.is_descriptive or phrase.is_strong:
        return not phrase.is_descriptive
    if isinstance(phrase.meaning, InvalidDate) and _RATIO.search(text, phrase.start):
        return False  # "agree on 50/50"
    reading = _reading(phrase, "", today)
    is_over = isinstance(reading, PastDate) and reading.instead is None
    if is_over and not isinstance(phrase.meaning, date):
        return False  # "what was said yesterday", "published in 2021"
    if phrase.lead or _is_last(text, phrase) or _is_heading(text, phrase):
        return True
    return not _ARTICLE.match(text, phrase.start)  # "read the Friday report"


def _is_last(text: str, phrase: DatePhrase) -> bool:
    return bool(_PUNCTUATION.fullmatch(text, phrase.end))


def _is_heading(text: str, phrase: DatePhrase) -> bool:
    """Whether a date starts the line and is set off from the rest."""
    is_apart = phrase.is_strong or _BREAKS.match(text, phrase.end)
    return bool(is_apart and _PUNCTUATION.fullmatch(text, 0, phrase.start))


def _reading(phrase: DatePhrase, words: str, today: date) -> DateReading:
    meaning = phrase.meaning
    if isinstance(meaning, DateSpan) and meaning.last < today:
        meaning = days.ended_span(meaning, today)
    if isinstance(meaning, DateSpan):  # "by March" may mean either end
        is_open = meaning.first > today and phrase.is_strong
        ends = (meaning.first, meaning.last)
        meaning = AmbiguousDate(days=ends) if is_open else meaning.last
    if isinstance(meaning, AmbiguousDate):
        upcoming = tuple(sorted({day for day in meaning.days if day >= today}))
        meaning = (
            replace(meaning, days=upcoming)
            if upcoming
            else PastDate(day=max(meaning.days))
        )
    if not isinstance(meaning, date):
        return replace(meaning, words=words, has_hour=phrase.has_hour)
    kind = ExactDate if meaning >= today else PastDate
    return kind(day=meaning, words=words, has_hour=phrase.has_hour)
