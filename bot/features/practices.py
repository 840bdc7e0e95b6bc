"""Best practices: sharing, follow-up questions, reviews and images."""

from collections.abc import Callable
from functools import partial

from bot.domain.common.outbox import MessageKind, OutboxMessage
from bot.domain.common.permissions import Permission
from bot.domain.practices import Practice, Review, remarks_of
from bot.features.base import Feature, MessageRenderer, renderer
from bot.services import practices
from bot.services.practices import corrections, reviews
from handlers import practices as practices_handlers
from handlers.practices import images as images_handlers
from handlers.practices import reviews as reviews_handlers
from storage.common.database import Database
from templates.common.help import HelpLine
from templates.common.messages import Post
from templates.practices import cards, follow_ups, notifications
from templates.practices import corrections as correction_views
from templates.practices import imports as practice_imports
from templates.practices import reviews as review_views


def _edited(db: Database, message: OutboxMessage) -> Post | None:
    """Tell an author about an editor's change; for an idea, also ask for consent."""
    if question := practices.load_completed_idea(db, message):
        return follow_ups.idea_completed(question)
    return _practice(notifications.edited)(db, message)


def _review(view: Callable[[Practice, Review], Post]) -> MessageRenderer:
    return renderer(reviews.load_task, lambda task: view(task.practice, task.review))


_practice = partial(renderer, practices.load_message)
_reviewed = partial(renderer, reviews.load_summary)
_announced = _reviewed(
    lambda summary: cards.announcement(
        summary.practice, summary.reviewer_clusters, has_reviewers=summary.has_reviewers
    )
)


FEATURE = Feature(
    listeners=(
        practices_handlers.register,
        images_handlers.register,
        reviews_handlers.register,
    ),
    renderers={
        MessageKind.PRACTICE_SUBMITTED: _announced,
        MessageKind.PRACTICE_REFRESH: _announced,
        MessageKind.PRACTICE_ACCEPTED: _practice(notifications.accepted),
        MessageKind.PRACTICE_TAKEN_UP: _practice(notifications.review_started),
        MessageKind.PRACTICE_CHANGES: _reviewed(
            lambda summary: notifications.changes_requested(
                summary.practice, remarks_of(summary.reviews)
            )
        ),
        MessageKind.PRACTICE_NUDGE: _practice(notifications.changes_reminder),
        MessageKind.PRACTICE_EDITED: _edited,
        MessageKind.PRACTICE_CORRECTED: renderer(
            corrections.load_batch, correction_views.author_message
        ),
        MessageKind.CORRECTION_OBJECTED: renderer(
            corrections.load_correction, correction_views.objection_message
        ),
        MessageKind.CORRECTION_DECIDED: renderer(
            corrections.load_correction, correction_views.decision
        ),
        MessageKind.PRACTICE_REJECTED: _practice(notifications.rejected),
        MessageKind.PRACTICE_WITHDRAWN: _practice(notifications.withdrawn_for_author),
        MessageKind.PRACTICE_REOPENED: _practice(notifications.reopened),
        MessageKind.PRACTICE_PUBLISHED: _practice(notifications.published),
        MessageKind.PRACTICE_SUPERSEDED: _practice(notifications.superseded),
        MessageKind.PRACTICE_QUESTION: renderer(
            practices.load_question, follow_ups.weekly_question
        ),
        MessageKind.PRACTICE_PERMISSION: renderer(
            practices.load_permission_request, follow_ups.permission_request
        ),
        MessageKind.PRACTICE_IMPORTED: renderer(
            practices.load_imported_draft, practice_imports.for_sponsor
        ),
        MessageKind.REVIEW_ASKED: _review(review_views.review_request),
        MessageKind.REVIEW_NUDGE: _review(review_views.review_reminder),
        MessageKind.REVIEW_OVER: _review(
            lambda practice, _: review_views.review_cancelled(practice)
        ),
        MessageKind.REVIEW_MISSING: _reviewed(
            lambda summary: (
                review_views.too_few_reviewers(summary.practice, len(summary.reviews))
                if summary.has_reviewers
                else review_views.approval_request(summary.practice)
            )
        ),
        MessageKind.REVIEW_ADVICE: _reviewed(
            lambda summary: review_views.decision_request(
                summary.practice, summary.reviews
            )
        ),
    },
    updates={MessageKind.PRACTICE_REFRESH: practices.load_announcement},
    jobs=(practices.schedule_follow_ups,),
    help=(
        HelpLine(
            "/practice",
            "share a practice; add a description or a link to fill in the form",
            Permission.SUBMIT_PRACTICE,
            rank=1,
        ),
        HelpLine("/practice list", "list the group's practices", rank=2),
        HelpLine("/practice mine", "list your practices, or continue a draft", rank=5),
        HelpLine(
            "/practice list theme:ai country:EE",
            "filter by theme, country, cluster, status or `mine`, in any combination",
            rank=6,
        ),
        HelpLine(
            "/practice edit P-7",
            "edit your practice; editing an accepted one creates a new version",
            Permission.SUBMIT_PRACTICE,
        ),
        HelpLine(
            "/practice compare P-7", "see what has changed since the previous version"
        ),
        HelpLine(
            "/practice withdraw P-7",
            "withdraw your practice",
            Permission.SUBMIT_PRACTICE,
        ),
        HelpLine(
            "/practice accept P-7 good",
            "accept it without a review as `good`, `promising` or `lessons` (chair, "
            "secretariat, editors)",
            Permission.ACCEPT_PRACTICE,
        ),
        HelpLine(
            "/practice reject P-7",
            "reject it and give a reason (chair, secretariat)",
            Permission.REJECT_PRACTICE,
        ),
        HelpLine(
            "/practice reopen P-7",
            "undo the last decision on it, or restore a practice that you withdrew",
            Permission.SUBMIT_PRACTICE,
        ),
        HelpLine(
            "/practice supersede P-7 P-12",
            "replace it with a newer practice (editors)",
            Permission.SUPERSEDE_PRACTICE,
        ),
        HelpLine(
            "/practice suggest",
            "suggest a practice of the month: the accepted one that has waited "
            "longest to be presented",
            Permission.READ_PRACTICES,
        ),
        HelpLine(
            "/practice export csv",
            "download practices as `csv`, `json` or `md`; takes the same filters as "
            "`list`",
        ),
        HelpLine(
            "/practice import",
            "upload a form filled in by someone without Slack",
            Permission.SUBMIT_PRACTICE,
        ),
        HelpLine(
            "/practice themes",
            "set the themes of all accepted practices; add P-7 for just one",
            Permission.MANAGE_THEMES,
        ),
        HelpLine(
            "/practice picture P-7",
            "add an image to your practice",
            Permission.SUBMIT_PRACTICE,
        ),
    ),
)
