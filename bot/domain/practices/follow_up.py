"""Optional follow-up questions about a short practice: what to ask, and when."""

from dataclasses import dataclass
from datetime import datetime, time, timedelta
from zoneinfo import ZoneInfo

from bot.domain.practices.extraction import extract_practice
from bot.domain.practices.practice import Practice
from bot.domain.practices.texts import readable_text
from bot.domain.practices.values import ASKED_LATER, PracticeContent

# An author who has ignored this many questions in a row gets no more.
MOST_UNANSWERED = 2
# Long enough to forget the form; after half a year there is no point in asking.
EARLIEST = timedelta(days=3)
LATEST = timedelta(weeks=26)
_TUESDAY = 1
_MORNING = time(9)


@dataclass(frozen=True, slots=True, kw_only=True)
class Question:
    """What an author is asked about a practice.

    ``name`` is the field. Without one, the question is whether the practice may be
    printed under the ``licence``.
    """

    practice: Practice
    licence: str
    name: str | None = None


def is_short(content: PracticeContent) -> bool:
    """Whether it lacks the parts that the long form is mostly about."""
    return not (content.problem and content.transfer and content.summary)


def open_questions(practice: Practice, *, has_themes: bool) -> tuple[str, ...]:
    """Return the empty fields that neither the text nor the author has covered."""
    content = practice.content
    stated = extract_practice(readable_text(content, "description"))
    skipped = {*practice.unknown, *(() if has_themes else ("themes",))}
    skipped |= {e for e in ("resources", "transfer", "problem") if getattr(stated, e)}
    if content.funding or stated.funding:
        skipped.add("resources")
    if content.nuts_name:
        skipped.add("country")
    return tuple(e for e in ASKED_LATER if e not in skipped and not getattr(content, e))


def next_morning(now: datetime, zone: ZoneInfo) -> datetime:
    """Return when somebody is asked next: on a Tuesday, so never twice in a week."""
    today = now.astimezone(zone).date()
    ahead = (_TUESDAY - today.weekday()) % 7
    moment = datetime.combine(today + timedelta(days=ahead), _MORNING, zone)
    return moment if moment > now else moment + timedelta(weeks=1)


def is_time(shared_at: datetime, moment: datetime) -> bool:
    """Whether a practice is of the right age for a question at that moment."""
    return EARLIEST <= moment - shared_at <= LATEST


def key_of(person_id: int, moment: datetime, zone: ZoneInfo) -> str:
    """Return the key of the one question that a person gets in a week, in any group."""
    year, week, _ = moment.astimezone(zone).isocalendar()
    return f"practice:question:{person_id}:{year}-W{week:02}"
