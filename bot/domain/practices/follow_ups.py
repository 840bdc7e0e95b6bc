"""Optional follow-up questions about a short practice: what to ask, and when."""

from dataclasses import dataclass
from datetime import datetime, time, timedelta
from zoneinfo import ZoneInfo

from bot.domain.practices.content import (
    FOLLOW_UP_FIELDS,
    LESSON_FIELDS,
    PracticeContent,
)
from bot.domain.practices.corrections import with_texts_of
from bot.domain.practices.excerpts import for_editing
from bot.domain.practices.extraction import extract_practice
from bot.domain.practices.extraction.outline import sections_of
from bot.domain.practices.models import Practice
from bot.domain.practices.texts import readable_text
from bot.domain.practices.validation import tidy

# An author who has ignored this many questions in a row gets no more.
MAX_UNANSWERED = 2
# Wait a few days after the form; after half a year there is no point in asking.
EARLIEST = timedelta(days=3)
LATEST = timedelta(weeks=26)
_TUESDAY = 1
_MORNING = time(9)


@dataclass(frozen=True, slots=True, kw_only=True)
class FollowUpQuestion:
    """A follow-up question about a practice.

    ``name`` is the field. If it is None, the question is whether the practice may be
    published under the ``licence``.
    """

    practice: Practice
    licence: str
    name: str | None = None


def is_short(content: PracticeContent) -> bool:
    """Return whether the main fields of the long form are missing."""
    return not (content.problem and content.transfer and content.summary)


def open_lessons(practice: Practice) -> tuple[str, ...]:
    """Return which of the difficulty, its kind and the advice are yet to be asked."""
    return tuple(
        name
        for name in LESSON_FIELDS
        if name not in practice.unknown and not getattr(practice.content, name)
    )


def open_questions(practice: Practice, *, has_themes: bool) -> tuple[str, ...]:
    """Return the empty fields that neither the text nor the author has covered."""
    content = practice.content
    text = readable_text(content, "description")
    extracted = extract_practice(text)
    skipped = {*practice.unknown, *(() if has_themes else ("themes",))}
    topics = {section.topic for section in sections_of(text) if section.body}
    skipped |= topics & {"resources", "problem"}
    if "background" in topics:
        skipped.add("problem")
    if content.funding or extracted.funding:
        skipped.add("resources")
    if content.nuts_name:
        skipped.add("country")
    return tuple(
        name
        for name in FOLLOW_UP_FIELDS
        if name not in skipped and not getattr(content, name)
    )


def only_fills_gaps(before: PracticeContent, after: PracticeContent) -> bool:
    """Whether an answer only fills empty parts, perhaps by moving sentences there."""
    empty = [name for name in FOLLOW_UP_FIELDS if not getattr(before, name)]
    filled = with_texts_of(before, after, empty)
    return tidy(for_editing(filled)) == tidy(for_editing(after))


def next_question_time(now: datetime, zone: ZoneInfo) -> datetime:
    """Return when to ask next: always a Tuesday, so at most once a week."""
    today = now.astimezone(zone).date()
    days_ahead = (_TUESDAY - today.weekday()) % 7
    moment = datetime.combine(today + timedelta(days=days_ahead), _MORNING, zone)
    return moment if moment > now else moment + timedelta(weeks=1)


def is_question_age(shared_at: datetime, moment: datetime) -> bool:
    """Return whether a practice is the right age for a question at that moment."""
    return EARLIEST <= moment - shared_at <= LATEST


def question_key(person_id: int, moment: datetime, zone: ZoneInfo) -> str:
    """Return the outbox key that limits a person to one question a week overall."""
    year, week, _ = moment.astimezone(zone).isocalendar()
    return f"practice:question:{person_id}:{year}-W{week:02}"
