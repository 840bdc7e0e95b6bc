"""Surveys: the group asks its clusters a question, and each gives one answer.

A cluster's latest answer counts, whichever of its members gave it. Merged clusters
share one answer. After a split, the original answer is kept and the successors are
asked again.
"""

import re
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, field
from datetime import date, datetime, timedelta
from typing import Annotated

from bot.domain.common import dates
from bot.domain.common.capitals import CAPITAL
from bot.domain.common.dates import DateContext, ExactDate
from bot.domain.common.deadlines import local_deadline
from bot.domain.common.errors import InvalidTransitionError
from bot.domain.common.form_input import FormReader
from bot.domain.common.records import (
    CLUSTER,
    KEY,
    Flag,
    JsonKey,
    LongText,
    NestedRecords,
    ShortText,
    TextList,
    Timestamp,
)
from bot.domain.common.references import RecordKind, label
from bot.domain.group.successions import Lineage
from bot.domain.meetings.holidays import next_working_day

TEXT_LIMIT = 300
ANSWER_LIMIT = 1000
# Slack shows up to ten radio buttons, and a chart has two short lines for each label.
MAX_CHOICES = 10
CHOICE_LIMIT = 50
MAX_DURATION = timedelta(days=366)
_DEFAULT_DURATION = timedelta(days=14)
_REMINDER_LEAD = timedelta(days=2)
# For a short survey, the reminder is sent only in the last third of the period.
_REMINDER_DIVISOR = 3
_SHORT_ANSWER = 60
_UNTIL = re.compile(
    r"(?i)(.+?)(?:[,.]|(?<=\?))?(?:(?<=[,.?]) (?:please )?(?:answers?|reply|replies))?"
    r" (?:until|by|bis|jusqu'au|hasta el) (.+)"
)
# Option values used by the survey modals.
NAMED = "named"
PRACTICES = "practices"
QUESTION = "question"
_NAME = rf"{CAPITAL}[\w-]+(?: {CAPITAL}[\w-]+){{,2}}"
# After any other word, the first name may be only the end of a longer choice.
_NAMES = re.compile(
    rf"(?:^|(?<=[:,?] )|(?<= in )|(?<= to )){_NAME}(?:, (?:in |to )?{_NAME}){{,8}}"
    rf",? or (?:in |to )?(?:{_NAME}|online)(?=(?: for [^,?]+)?\??$)"
)
# "Do you have contacts in Spain or Portugal?" offers no choice.
_YES_OR_NO = re.compile(r"(?i)(?:do(?:es)?|did|ha(?:s|ve)|is|are|can|could|who)\b")
_PRACTICES = re.compile(r"practices (?:about|on|for) (.+)", re.IGNORECASE)


@dataclass(frozen=True, slots=True, kw_only=True)
class SurveyAnswer:
    """A cluster's latest answer; empty text means "nothing this time".

    ``cluster`` is the cluster's key. ``is_named`` is set if the respondent agreed to be
    named next to the answer.
    """

    cluster: Annotated[str, CLUSTER]
    text: Annotated[str, LongText(ANSWER_LIMIT)] = ""
    is_named: Annotated[bool, Flag(), JsonKey("may_name")] = False
    said_at: Annotated[datetime, Timestamp()]
    person_id: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class SurveyPractice:
    """A practice shared in response to a survey, and the cluster it came from."""

    number: int
    title: str
    cluster: str
    shared_at: datetime
    is_group_only: bool = False

    @property
    def ref(self) -> str:
        """The reference, such as P-7."""
        return label(RecordKind.PRACTICE, self.number)


@dataclass(frozen=True, slots=True, kw_only=True)
class Survey:
    """A survey of all clusters; ``nonce`` identifies the form that created it.

    If ``is_for_practices`` is set, the text is a theme and practices are the answers.
    With ``choices``, each cluster selects one of them; otherwise it writes free text.
    """

    id: int = 0
    nonce: Annotated[str, KEY, JsonKey("id")]
    text: Annotated[str, ShortText(TEXT_LIMIT)]
    choices: Annotated[tuple[str, ...] | None, TextList(CHOICE_LIMIT)] = None
    opened_at: Annotated[datetime, Timestamp()]
    closes_at: Annotated[datetime, Timestamp()]
    is_for_practices: Annotated[bool, Flag(), JsonKey("for_practices")] = False
    is_withdrawn: Annotated[bool, Flag(), JsonKey("withdrawn")] = False
    author_id: int | None = None
    answers: Annotated[
        tuple[SurveyAnswer, ...], NestedRecords(SurveyAnswer, by="cluster")
    ] = ()
    practices: tuple[SurveyPractice, ...] = ()
    version: int = 1

    @property
    def all_answers(self) -> tuple[SurveyAnswer, ...]:
        """All answers, counting a shared practice as an answer."""
        from_practices = (
            SurveyAnswer(cluster=practice.cluster, said_at=practice.shared_at)
            for practice in self.practices
            if practice.cluster
        )
        return (*self.answers, *from_practices)

    def is_open(self, now: datetime) -> bool:
        """Return whether the survey accepts answers."""
        return not self.is_withdrawn and now < self.closes_at

    @property
    def reminded_at(self) -> datetime:
        """When clusters that have not answered are reminded."""
        length = self.closes_at - self.opened_at
        return self.closes_at - min(_REMINDER_LEAD, length / _REMINDER_DIVISOR)

    def last_day(self, zone: str) -> date:
        """Return the closing date in the group's time zone."""
        return local_deadline(self.closes_at, zone).date()


@dataclass(frozen=True, slots=True, kw_only=True)
class AnswerGroup:
    """An answer, and the keys of all clusters that gave it."""

    text: str
    clusters: tuple[str, ...]

    @property
    def is_short(self) -> bool:
        """Whether the answer is short or common; only earlier releases ask."""
        return len(self.text) <= _SHORT_ANSWER or len(self.clusters) > 1


@dataclass(frozen=True, slots=True, kw_only=True)
class SurveyView:
    """A survey as one reader sees it: one answer per cluster, oldest first.

    ``unanswered`` lists the clusters that have not answered. ``names`` maps cluster
    keys to names, and ``accounts`` maps person ids to the Slack accounts of those who
    agreed to be named. ``own`` is the answer of the reader's cluster; ``may_answer``
    and ``may_lead`` are the reader's permissions.
    """

    sig_id: int
    survey: Survey
    last_day: date
    zone: str = "UTC"
    is_open: bool
    answers: tuple[SurveyAnswer, ...] = ()
    unanswered: tuple[str, ...] = ()
    names: Mapping[str, str] = field(default_factory=dict)
    accounts: Mapping[int, str] = field(default_factory=dict)
    own: SurveyAnswer | None = None
    may_answer: bool = False
    may_lead: bool = False
    group_name: str = ""

    @property
    def is_waiting(self) -> bool:
        """Whether the reader can answer and their cluster has not yet done so."""
        return self.may_answer and self.own is None

    @property
    def cluster_count(self) -> int:
        """The number of clusters surveyed."""
        return len(self.answers) + len(self.unanswered)

    @property
    def answer_groups(self) -> list[AnswerGroup]:
        """The answers grouped by text, most common first.

        Case and final punctuation are ignored.
        """
        by_text: dict[str, list[SurveyAnswer]] = {}
        for answer in self.answers:
            key = " ".join(answer.text.casefold().split()).rstrip(" .!")
            by_text.setdefault(key, []).append(answer)
        groups = (
            AnswerGroup(
                text=same[0].text, clusters=tuple(answer.cluster for answer in same)
            )
            for same in by_text.values()
        )
        return sorted(groups, key=lambda group: (not group.text, -len(group.clusters)))

    @property
    def choice_counts(self) -> list[AnswerGroup]:
        """Every choice in the survey's order, followed by any other answers."""
        by_text: dict[str, list[str]] = {text: [] for text in self.survey.choices or ()}
        for answer in self.answers:
            by_text.setdefault(answer.text, []).append(answer.cluster)
        return [
            AnswerGroup(text=text, clusters=tuple(clusters))
            for text, clusters in by_text.items()
        ]

    def percent(self, clusters: int) -> int:
        """Return a number of clusters as a percentage of the respondents."""
        return round(100 * clusters / len(self.answers))


@dataclass(frozen=True, slots=True, kw_only=True)
class SurveyDefaults:
    """Initial values for the new survey modal."""

    text: str
    until: date
    is_for_practices: bool
    choices: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class SurveyDraft:
    """An unsent survey and its recipients.

    ``recipients`` maps cluster names to Slack accounts. A cluster without an account
    cannot be reached unless it is listed in ``by_mail``.
    """

    survey: Survey
    last_day: date
    recipients: Mapping[str, str | None]
    by_mail: Collection[str] = ()


def latest_answers(
    answers: Iterable[SurveyAnswer], clusters: Collection[str], lineage: Lineage
) -> tuple[tuple[SurveyAnswer, ...], tuple[str, ...]]:
    """Return the latest answer per cluster, and the keys of those without one."""
    latest: dict[str, SurveyAnswer] = {}
    for answer in sorted(answers, key=lambda answer: (answer.said_at, answer.cluster)):
        key = lineage.vote_holder(answer.cluster) or answer.cluster
        latest.pop(key, None)
        latest[key] = answer
    unanswered = lineage.vote_holders(clusters) - latest.keys()
    return tuple(latest.values()), tuple(sorted(unanswered))


def default_closing_date(today: date) -> date:
    """Return the date two weeks ahead, avoiding weekends."""
    return next_working_day(today + _DEFAULT_DURATION - timedelta(days=1), ())


def parse_command(text: str, today: date) -> SurveyDefaults:
    """Parse command text such as ``practices about home care until 15 January``.

    Without a future date, the survey gets the default closing date.
    """
    day = default_closing_date(today)
    match = _UNTIL.fullmatch(text)
    parsed = dates.read(match[2], DateContext(day=today)) if match else None
    if match and isinstance(parsed, ExactDate) and parsed.day > today:
        text = match[1]
        day = parsed.day
    theme = _PRACTICES.fullmatch(text)
    return SurveyDefaults(
        text=theme[1] if theme else text,
        until=day,
        is_for_practices=bool(theme),
        choices=() if theme else _named_choices(text),
    )


def _named_choices(question: str) -> tuple[str, ...]:
    """Return the names that end a question such as "Workshop in Porto or in Riga?"."""
    names = _NAMES.search(question[:TEXT_LIMIT])
    if names is None or _YES_OR_NO.match(question):
        return ()
    return tuple(re.findall(f"{_NAME}|online$", names[0]))


def read_closing_date(form: FormReader, today: date) -> date:
    """Read the closing date, recording any validation errors in ``form``."""
    day = form.day("until", missing="Please select a closing date.")
    if day is None:
        return today
    if day <= today:
        form.add_error("until", "Please allow at least one day for answers.")
    if day > today + MAX_DURATION:
        form.add_error("until", "Please select a date within the next year.")
    return day


def read_choices(form: FormReader, *, is_for_practices: bool) -> tuple[str, ...] | None:
    """Read the choices, if any, recording any validation errors in ``form``."""
    choices = form.lines("choices", max_lines=MAX_CHOICES, limit=CHOICE_LIMIT)
    if choices and is_for_practices:
        form.add_error("choices", "Please leave this blank when you ask for practices.")
    elif len(choices) == 1:
        form.add_error("choices", "Please enter at least two choices, one per line.")
    elif len({choice.casefold() for choice in choices}) < len(choices):
        form.add_error("choices", "Please enter each choice only once.")
    return choices or None


def read_answer(form: FormReader, survey: Survey) -> str:
    """Read an answer's text, recording any validation errors in ``form``."""
    if survey.choices:
        return form.choice("text", survey.choices) or ""
    return form.text("text", ANSWER_LIMIT) or ""


def require_open(survey: Survey, now: datetime) -> None:
    """Check that the survey accepts answers.

    Raises:
        InvalidTransitionError: It has closed or been withdrawn.
    """
    if survey.is_withdrawn:
        raise InvalidTransitionError(
            "This survey has been withdrawn, so there's no need to answer."
        )
    if not survey.is_open(now):
        raise InvalidTransitionError(
            "This survey has closed. See the results with /sig ask list.",
            next_step="/sig ask list",
        )
