"""`/practice review`: the inbox, the review form and the results of reviews."""

from slack_sdk.models.views import View

from bot.domain.practices import Verdict
from bot.domain.practices.models import PracticeEvent
from bot.services.practices import reviews
from bot.services.practices.reviews import ReviewSubmission
from bot.slack.router import Request, Router
from handlers.practices.lookup import handle_stale_button, read_button
from templates.common.messages import Post
from templates.practices import buttons as practice_buttons
from templates.practices import reviews as review_views
from templates.practices.buttons import PracticeTarget


def bind(on: Router) -> None:
    on.action(practice_buttons.REVIEW, handler=_review_button)
    on.action(practice_buttons.REVIEWS, handler=_show_reviews)
    on.form(review_views.STEP_1, on_submit=_submit_step_1)
    on.form(review_views.STEP_2, on_submit=_submit)


def _review_button(request: Request) -> None:
    request, target = read_button(request)
    any_revision = PracticeTarget(practice_id=target.practice_id)
    if not handle_stale_button(request, any_revision, PracticeEvent.TAKE_UP):
        open_review(request, target.practice_id)


def open_review(request: Request, practice_id: int) -> None:
    task = request.save(reviews.start_review, practice_id=practice_id)
    request.open_modal(review_views.step_1(task.practice, task.review))


def _show_reviews(request: Request) -> None:
    request, target = read_button(request)
    summary = request.read(reviews.get_summary, practice_id=target.practice_id)
    request.open_modal(
        review_views.reviews_modal(summary.practice, summary.reviews, summary.clusters)
    )


def _submit_step_1(request: Request) -> Post | View:
    review_id = review_views.read_id(request.view)
    answers = review_views.read_answers(request.view)
    if answers.values["verdict"] is not Verdict.CHANGES:
        return _submit(request)
    task = request.save(
        reviews.save_first_page, review_id=review_id, change=answers.apply_to
    )
    return review_views.step_2(task.practice, task.review)


def _submit(request: Request) -> Post | View:
    task = request.save(
        reviews.submit_review,
        review_id=review_views.read_id(request.view),
        change=review_views.read_answers(request.view).apply_to,
        needed=request.deps.reviews,
    )
    practice = task.practice
    review = task.review
    if task.result is ReviewSubmission.GIVEN:
        return review_views.thanks(practice, review)
    if task.result is ReviewSubmission.OVER:
        return review_views.not_needed(practice, review.opinion)
    return review_views.step_1(practice, review, is_changed=True)
