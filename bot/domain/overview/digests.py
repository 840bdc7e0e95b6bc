"""The weekly digest: what needs the attention of one person."""

from collections.abc import Iterable
from dataclasses import dataclass, field
from datetime import date

from bot.domain.actions import ActionView
from bot.domain.actions.reminders import DIGEST_HORIZON
from bot.domain.group.models import Sig
from bot.domain.inbox import Inbox
from bot.domain.meetings import Meeting
from bot.domain.polls import Poll
from bot.domain.practices import Practice
from bot.domain.recommendations.rounds import RecommendationRecord
from bot.domain.surveys import SurveyView
from bot.domain.whitepaper import Section


@dataclass(frozen=True, slots=True, kw_only=True)
class Digest:
    """The content of one person's weekly digest.

    ``actions`` are the most urgent and ``more`` counts the rest. ``meeting`` is the
    next meeting if they have not replied. ``rounds`` are recommendations that, like the
    ``surveys``, their cluster has not answered. ``sections`` are their unwritten white
    paper sections. ``missed`` is a meeting that their cluster missed and whose minutes
    were just posted. ``inbox`` holds pending decisions, for the chair and secretariat.
    """

    sig: Sig
    today: date
    actions: tuple[ActionView, ...] = ()
    more: int = 0
    reviews: tuple[Practice, ...] = ()
    polls: tuple[Poll, ...] = ()
    rounds: tuple[RecommendationRecord, ...] = ()
    surveys: tuple[SurveyView, ...] = ()
    meeting: Meeting | None = None
    sections: tuple[Section, ...] = ()
    missed: Meeting | None = None
    inbox: Inbox = field(default_factory=Inbox)

    @property
    def is_empty(self) -> bool:
        """Whether there is nothing to report."""
        requests = (self.reviews, self.polls, self.rounds, self.surveys, self.sections)
        return not (self.actions or any(requests)) and not (
            self.meeting or self.missed or self.inbox
        )


def unwritten(sections: Iterable[Section], today: date) -> tuple[Section, ...]:
    """Return the unwritten sections that are overdue or due soon, earliest first."""
    due_soon = [
        section
        for section in sections
        if section.is_unwritten
        and not (section.locked or section.is_removed)
        and (section.due_on or today) <= today + DIGEST_HORIZON
    ]
    return tuple(
        sorted(
            due_soon, key=lambda section: (section.due_on or date.max, section.position)
        )
    )
