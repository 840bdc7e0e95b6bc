"""Renderers for outbox messages about practices and their reviews."""

from collections.abc import Callable, Mapping
from functools import partial

from bot.domain.outbox import Message, MessageKind
from bot.domain.practices import Practice, Review, remarks_of
from bot.rendering.common import Earlier, Render, renderer
from bot.services import (
    practices,
    reviews,
)
from bot.services.whitepaper import windows
from storage.database import Database
from templates import reviews as review_messages
from templates.messages import Post
from templates.practices import cards, imports, news, questions


def _edited(db: Database, message: Message) -> Post | None:
    """Tell an author about an editor's change; for an idea, also ask for consent."""
    if question := practices.completed(db, message):
        return questions.completed(question)
    return _practice(news.edited)(db, message)


def _review(view: Callable[[Practice, Review], Post]) -> Render:
    return renderer(reviews.task_of, lambda task: view(task.practice, task.review))


_practice = partial(renderer, practices.for_message)
_reviewed = partial(renderer, reviews.said_of)
_announced = _reviewed(
    lambda said: cards.announcement(
        said.practice, said.asked, has_reviewers=said.has_reviewers
    )
)


RENDER: Mapping[MessageKind, Render] = {
    MessageKind.PRACTICE_SUBMITTED: _announced,
    MessageKind.PRACTICE_REFRESH: _announced,
    MessageKind.PRACTICE_ACCEPTED: _practice(news.accepted),
    MessageKind.PRACTICE_TAKEN_UP: _practice(news.taken_up),
    MessageKind.PRACTICE_CHANGES: _reviewed(
        lambda said: news.changes(said.practice, remarks_of(said.reviews))
    ),
    MessageKind.PRACTICE_NUDGE: _practice(news.nudge),
    MessageKind.PRACTICE_EDITED: _edited,
    MessageKind.PRACTICE_REJECTED: _practice(news.rejected),
    MessageKind.PRACTICE_WITHDRAWN: _practice(news.withdrawn_for_author),
    MessageKind.PRACTICE_PUBLISHED: _practice(news.published),
    MessageKind.PRACTICE_SUPERSEDED: _practice(news.superseded),
    MessageKind.PRACTICE_QUESTION: renderer(practices.question_of, questions.weekly),
    MessageKind.PRACTICE_PERMISSION: renderer(
        practices.permission_of, questions.permission
    ),
    MessageKind.PRACTICE_IMPORTED: renderer(
        practices.imported_for_message, imports.for_sponsor
    ),
    MessageKind.PRACTICE_PROPOSAL: renderer(windows.for_message, news.proposal),
    MessageKind.REVIEW_ASKED: _review(review_messages.asked),
    MessageKind.REVIEW_NUDGE: _review(review_messages.nudge),
    MessageKind.REVIEW_OVER: _review(
        lambda practice, _: review_messages.over(practice)
    ),
    MessageKind.REVIEW_MISSING: _reviewed(
        lambda said: (
            review_messages.missing(said.practice, len(said.reviews))
            if said.has_reviewers
            else review_messages.to_decide(said.practice)
        )
    ),
    MessageKind.REVIEW_ADVICE: _reviewed(
        lambda said: review_messages.advice(said.practice, said.reviews)
    ),
}
UPDATES: Mapping[MessageKind, Earlier] = {
    MessageKind.PRACTICE_REFRESH: practices.announcement_of,
}
