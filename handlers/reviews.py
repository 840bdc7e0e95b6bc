"""`/practice review`: the inbox, the review form and the results of reviews."""

from slack_sdk.models.views import View

from bot.domain.permissions import Permission
from bot.domain.practices import Verdict
from bot.domain.practices.practice import PracticeEvent
from bot.services import inbox, reviews
from bot.services.reviews import Sent
from handlers.asking import Ask, Asking
from handlers.on_practices import COMMAND, find, has_moved_on, pressed
from templates import inbox as inbox_views
from templates import reviews as views
from templates.messages import Post
from templates.practices import buttons
from templates.practices.buttons import Target


def register(on: Asking) -> None:
    """Register this feature's listeners."""
    on.word(COMMAND, "review", then=_review)
    on.action(buttons.REVIEW, then=_open_pressed)
    on.action(buttons.REVIEWS, then=_said)
    on.form(views.STEP_1, take=_take_step_1)
    on.form(views.STEP_2, take=_give)


def _review(ask: Ask, name: str) -> None:
    if name:
        _open(ask, find(ask, name).id)
        return
    requested = [(task.practice, task.review) for task in ask.read(reviews.queue)]
    decides = ask.who.may(ask.deps.clock, Permission.ACCEPT_PRACTICE)
    if requested or not decides:
        ask.tell(views.queue(requested))
    pending = ask.read(inbox.read)
    if decides and (pending or not requested):
        ask.tell(inbox_views.listing(pending))


def _open_pressed(ask: Ask) -> None:
    ask, target = pressed(ask)
    any_revision = Target(practice_id=target.practice_id)
    if not has_moved_on(ask, any_revision, PracticeEvent.TAKE_UP):
        _open(ask, target.practice_id)


def _open(ask: Ask, practice_id: int) -> None:
    task = ask.save(reviews.take_up, practice_id=practice_id)
    ask.open(views.step_1(task.practice, task.review))


def _said(ask: Ask) -> None:
    ask, target = pressed(ask)
    summary = ask.read(reviews.of_practice, practice_id=target.practice_id)
    ask.open(views.said_view(summary.practice, summary.reviews, summary.clusters))


def _take_step_1(ask: Ask) -> Post | View:
    review_id, answers = views.read_id(ask.view), views.read_answers(ask.view)
    if answers.values["verdict"] is not Verdict.CHANGES:
        return _give(ask)
    task = ask.save(reviews.keep, review_id=review_id, change=answers.onto)
    return views.step_2(task.practice, task.review)


def _give(ask: Ask) -> Post | View:
    task = ask.save(
        reviews.give,
        review_id=views.read_id(ask.view),
        change=views.read_answers(ask.view).onto,
        needed=ask.deps.reviews,
    )
    practice, review = task.practice, task.review
    if task.sent is Sent.GIVEN:
        return views.thanks(practice, review)
    if task.sent is Sent.OVER:
        return views.not_needed(practice, review.opinion)
    return views.step_1(practice, review, is_changed=True)
