"""Calls: the group asks its clusters something, and each has one voice.

What a cluster said last counts, whoever of its people said it. Clusters that became one
have one voice; the word of one that was split stays, and its heirs are asked anew.
"""

import re
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, field
from datetime import date, datetime, timedelta
from typing import Annotated
from zoneinfo import ZoneInfo

from bot.domain import dates
from bot.domain.dates import Now, Understood
from bot.domain.errors import InvalidTransitionError
from bot.domain.public_holidays import next_working_day
from bot.domain.records import (
    CLUSTER,
    KEY,
    Flag,
    Line,
    Moment,
    Named,
    Records,
    Words,
)
from bot.domain.references import Kind, label
from bot.domain.registers.typed import Typed
from bot.domain.successions import Lineage

TEXT_LIMIT = 300
ANSWER_LIMIT = 1000
LONGEST = timedelta(days=366)
_USUAL = timedelta(days=14)
_REMINDED_BEFORE = timedelta(days=2)
# Of a short time the first two thirds belong to those who need no reminder.
_PART = 3
# A longer answer is a text of its own, which no figure can show.
_SHORT = 60
_UNTIL = re.compile(r"(.+?),? (?:until|by|bis|jusqu'au|hasta el) (.+)", re.IGNORECASE)
# What its forms call these answers.
NAMED, PRACTICES, QUESTION = "named", "practices", "question"
_PRACTICES = re.compile(r"practices (?:about|on|for) (.+)", re.IGNORECASE)


@dataclass(frozen=True, slots=True, kw_only=True)
class Answer:
    """What a cluster (its key) said last; without words it has nothing this time.

    ``is_named``: whoever said it wants their name beside it.
    """

    cluster: Annotated[str, CLUSTER]
    text: Annotated[str, Words(ANSWER_LIMIT)] = ""
    is_named: Annotated[bool, Flag(), Named("may_name")] = False
    said_at: Annotated[datetime, Moment()]
    person_id: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Brought:
    """A practice that somebody shared when they were asked, and for which cluster."""

    number: int
    title: str
    cluster: str
    said_at: datetime

    @property
    def ref(self) -> str:
        """The name people say."""
        return label(Kind.PRACTICE, self.number)


@dataclass(frozen=True, slots=True, kw_only=True)
class Call:
    """A question to all clusters; ``nonce`` is that of the form it came from.

    With ``is_for_practices`` the text is a theme, and a practice is an answer.
    """

    id: int = 0
    nonce: Annotated[str, KEY, Named("id")]
    text: Annotated[str, Line(TEXT_LIMIT)]
    opened_at: Annotated[datetime, Moment()]
    closes_at: Annotated[datetime, Moment()]
    is_for_practices: Annotated[bool, Flag(), Named("for_practices")] = False
    is_withdrawn: Annotated[bool, Flag(), Named("withdrawn")] = False
    author_id: int | None = None
    answers: Annotated[tuple[Answer, ...], Records(Answer, by="cluster")] = ()
    practices: tuple[Brought, ...] = ()
    version: int = 1

    @property
    def words(self) -> tuple[Answer, ...]:
        """What clusters said; with a practice one has said something, too."""
        said = (
            Answer(cluster=each.cluster, said_at=each.said_at)
            for each in self.practices
            if each.cluster
        )
        return (*self.answers, *said)

    def is_open(self, now: datetime) -> bool:
        """Whether clusters can answer."""
        return not self.is_withdrawn and now < self.closes_at

    @property
    def reminded_at(self) -> datetime:
        """When the silent ones are asked again."""
        length = self.closes_at - self.opened_at
        return self.closes_at - min(_REMINDED_BEFORE, length / _PART)

    def last_day(self, zone: str) -> date:
        """Return the last day on which one can answer, in the group's home zone."""
        moment = self.closes_at - timedelta(microseconds=1)
        return moment.astimezone(ZoneInfo(zone)).date()


@dataclass(frozen=True, slots=True, kw_only=True)
class Wording:
    """What these clusters (their keys) said in the same words."""

    text: str
    clusters: tuple[str, ...]

    @property
    def is_short(self) -> bool:
        """Whether others can say the same, so that it can be counted."""
        return len(self.text) <= _SHORT or len(self.clusters) > 1


@dataclass(frozen=True, slots=True, kw_only=True)
class Standing:
    """A call as its readers see it: one answer for each voice, the first one first.

    ``silent`` are the clusters that said nothing, ``names`` those of all by key;
    ``named`` the accounts of those who agreed to be named, by person. ``own`` is what
    the reader's cluster said, ``may_answer`` and ``may_lead`` what the reader can do.
    """

    sig_id: int
    call: Call
    last_day: date
    is_open: bool
    said: tuple[Answer, ...] = ()
    silent: tuple[str, ...] = ()
    names: Mapping[str, str] = field(default_factory=dict)
    named: Mapping[int, str] = field(default_factory=dict)
    own: Answer | None = None
    may_answer: bool = False
    may_lead: bool = False

    @property
    def is_waiting(self) -> bool:
        """Whether the reader's cluster can answer and has not."""
        return self.may_answer and self.own is None

    @property
    def seats(self) -> int:
        """How many clusters there are to answer."""
        return len(self.said) + len(self.silent)

    @property
    def wordings(self) -> list[Wording]:
        """What was said, the same words together, what most said first.

        They are the same whatever their capitals and the dot at the end.
        """
        found: dict[str, list[Answer]] = {}
        for each in self.said:
            plain = " ".join(each.text.casefold().split()).rstrip(" .!")
            found.setdefault(plain, []).append(each)
        wordings = (
            Wording(text=same[0].text, clusters=tuple(each.cluster for each in same))
            for same in found.values()
        )
        return sorted(wordings, key=lambda each: (not each.text, -len(each.clusters)))

    def percent(self, clusters: int) -> int:
        """Return how many of those who answered so many are."""
        return round(100 * clusters / len(self.said))


@dataclass(frozen=True, slots=True, kw_only=True)
class Beginning:
    """What the form for a new call begins with."""

    text: str
    until: date
    is_for_practices: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class Draft:
    """A call that is not sent yet, and the accounts that would get it.

    ``asked`` are these by the name of their cluster; where there is none, nobody can
    be written to, but for the clusters that take part ``by_mail``.
    """

    call: Call
    last_day: date
    asked: Mapping[str, str | None]
    by_mail: Collection[str] = ()


def count(
    answers: Iterable[Answer], clusters: Collection[str], lineage: Lineage
) -> tuple[tuple[Answer, ...], tuple[str, ...]]:
    """Return one answer for each voice, and the silent ones of ``clusters``, by key."""
    last: dict[str, Answer] = {}
    for each in sorted(answers, key=lambda each: (each.said_at, each.cluster)):
        voice = lineage.voice(each.cluster) or each.cluster
        last.pop(voice, None)
        last[voice] = each
    silent = lineage.voices(clusters) - last.keys()
    return tuple(last.values()), tuple(sorted(silent))


def begun(text: str, today: date) -> Beginning:
    """Read what somebody typed: ``practices about home care until 15 January``.

    Without a day that is to come it is in two weeks, and no weekend.
    """
    day = next_working_day(today + _USUAL - timedelta(days=1), ())
    ends = _UNTIL.fullmatch(text)
    meant = dates.read(ends[2], Now(day=today)) if ends else None
    if ends and isinstance(meant, Understood) and meant.day > today:
        text, day = ends[1], meant.day
    theme = _PRACTICES.fullmatch(text)
    return Beginning(
        text=theme[1] if theme else text, until=day, is_for_practices=bool(theme)
    )


def read_day(typed: Typed, today: date) -> date:
    """Read until when clusters can answer; problems stay in ``typed``."""
    day = typed.day("until", missing="Until which day can the clusters answer?")
    if day is None:
        return today
    if day <= today:
        typed.complain("until", "Give them a day at least: choose a later one.")
    if day > today + LONGEST:
        typed.complain("until", "That is more than a year ahead.")
    return day


def require_open(call: Call, now: datetime) -> None:
    """Let an answer pass while the call takes any.

    Raises:
        InvalidTransitionError: it is over, or was taken back.
    """
    if call.is_withdrawn:
        raise InvalidTransitionError(
            "This question was taken back, so there is nothing to answer any more."
        )
    if not call.is_open(now):
        raise InvalidTransitionError(
            "The time for answers is over. /sig ask list shows what came in."
        )
