"""Best practices: sharing, follow-up questions, reviews and images."""

from collections.abc import Callable
from functools import partial

from bot.domain.common import command_words as say
from bot.domain.common.command_words import Takes, Wording
from bot.domain.common.outbox import MessageKind, OutboxMessage
from bot.domain.common.permissions import Permission
from bot.domain.practices import Practice, Review, remarks_of
from bot.features.base import Feature, MessageRenderer, renderer
from bot.features.command import Command
from bot.intents.catalogue import Effect, IntentSpec
from bot.services import practices
from bot.services.practices import corrections, reviews
from bot.services.practices import images as image_service
from bot.services.practices import imports as practice_import_service
from bot.services.practices import themes as theme_service
from handlers.practices import checks as practice_checks
from handlers.practices import corrections as correction_handlers
from handlers.practices import (
    decisions as decision_handlers,
)
from handlers.practices import follow_ups as follow_up_handlers
from handlers.practices import images as images_handlers
from handlers.practices import (
    imports as import_handlers,
)
from handlers.practices import (
    long_form as long_form_handlers,
)
from handlers.practices import (
    queries as query_handlers,
)
from handlers.practices import reviews as reviews_handlers
from handlers.practices import (
    short_form as short_form_handlers,
)
from handlers.practices import (
    themes as theme_handlers,
)
from storage.common.database import Database
from templates.common import buttons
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
_corrected = partial(renderer, corrections.load_correction)
_reviewed = partial(renderer, reviews.load_summary)
_announced = _practice(cards.channel_post)


_MEMBERS = "(?:from )?(?:all|every|members|<[@!])"
_COMMANDS = (
    Command(
        "/practice",
        handler=short_form_handlers.new_command,
        wordings=[
            Wording(f"{say.CREATE}, submit, share, propose, paste", r"(?!#?\d+$)"),
            Wording("form", say.END),
        ],
        aliases=("new",),
        anybody=True,
        takes_pasted_text=True,
        use_case=practices.share,
        help="share a practice; add a description or a link to fill in the form",
        rank=1,
        intents=(
            IntentSpec(
                Effect.CHANGES,
                "Share a practice[ about “{text}”]",
                arguments="new [{text}]",
                name="/practice new",
            ),
        ),
    ),
    Command(
        "/practice list",
        handler=query_handlers.list_command,
        wordings=[
            Wording(
                f"{say.LIST}, {say.SHOW}, status", say.END, after=f"{say.SHOW}, list"
            ),
            Wording(
                "",
                r"(?:theme|country|cluster|status):\S|(?:accepted|approved|rejected)$",
            ),
        ],
        use_case=practices.filter_practices,
        help="list the group's practices",
        rank=2,
        button="List practices",
        intents=(
            IntentSpec(
                Effect.READS,
                "Show the practices",
                arguments="[theme:{text} ][country:{country}]",
            ),
        ),
    ),
    Command(
        "/practice mine",
        handler=query_handlers.mine_command,
        takes=Takes.NOTHING,
        wordings=[Wording(f"{say.MINE}, drafts", say.END, after=say.SHOW)],
        use_case=practices.list_own,
        help="list your practices, or continue a draft",
        rank=5,
        intents=(IntentSpec(Effect.READS, "Show your practices"),),
    ),
    Command(
        "/practice list",
        "theme:ai country:EE",
        use_case=practices.filter_practices,
        help=(
            "filter by theme, country, cluster, status or `mine`, in any combination"
        ),
        rank=6,
    ),
    Command(
        "/practice edit",
        "P-7",
        handler=long_form_handlers.edit_command,
        takes=Takes.NUMBER_AND_TEXT,
        wordings=[Wording(say.CHANGE)],
        use_case=practices.edit,
        needs=Permission.SUBMIT_PRACTICE,
        help="edit your practice; editing an accepted one creates a new version",
        intents=(IntentSpec(Effect.CHANGES, "Edit {P}", arguments="{P}"),),
        check=practice_checks.check_practice,
    ),
    Command(
        "/practice compare",
        "P-7",
        handler=query_handlers.compare_command,
        takes=Takes.NUMBER_AND_TEXT,
        use_case=practices.compare,
        help="see what has changed since the previous version",
        intents=(
            IntentSpec(Effect.CHANGES, "Show what changed in {P}", arguments="{P}"),
        ),
    ),
    Command(
        "/practice withdraw",
        "P-7",
        handler=decision_handlers.withdraw_command,
        takes=Takes.NUMBER,
        wordings=[Wording(say.REMOVE)],
        use_case=practices.withdraw,
        needs=Permission.SUBMIT_PRACTICE,
        help="withdraw your practice",
        intents=(IntentSpec(Effect.DESTROYS, "Withdraw {P}", arguments="{P}"),),
        check=practice_checks.check_practice,
    ),
    Command(
        "/practice accept",
        "P-7 good",
        handler=decision_handlers.accept_command,
        takes=Takes.NUMBER_AND_TEXT,
        wordings=[
            Wording("accept paper, accept white paper", say.END),
            Wording("accept, approve"),
            Wording("validate", say.END),
        ],
        use_case=practices.accept,
        help="accept it without a review as `good`, `promising` or `lessons`",
        intents=(
            IntentSpec(
                Effect.CHANGES, "Accept {P}[ as “{label}”]", arguments="{P}[ {label}]"
            ),
        ),
        check=practice_checks.check_practice,
    ),
    Command(
        "/practice reject",
        "P-7",
        handler=decision_handlers.reject_command,
        takes=Takes.NUMBER_AND_TEXT,
        wordings=[Wording("reject, decline")],
        use_case=practices.reject,
        help="reject it and give a reason",
        intents=(
            IntentSpec(
                Effect.DESTROYS, "Reject {P}[ (“{text}”)]", arguments="{P}[ {text}]"
            ),
        ),
        check=practice_checks.check_practice,
    ),
    Command(
        "/practice reopen",
        "P-7",
        handler=decision_handlers.reopen_command,
        takes=Takes.NUMBER,
        wordings=[Wording("restore, undo", say.COMMENT)],
        use_case=practices.reopen,
        needs=Permission.SUBMIT_PRACTICE,
        help=("undo the last decision on it, or restore a practice that you withdrew"),
        intents=(
            IntentSpec(
                Effect.CHANGES, "Undo the last decision on {P}", arguments="{P}"
            ),
        ),
        check=practice_checks.check_practice,
    ),
    Command(
        "/practice supersede",
        "P-7 P-12",
        handler=decision_handlers.supersede_command,
        use_case=practices.supersede,
        help="replace it with a newer practice",
        intents=(
            IntentSpec(
                Effect.DESTROYS,
                "Replace {P}[ with {successor}]",
                arguments="{P}[ {successor}]",
            ),
        ),
        check=practice_checks.check_practice,
    ),
    Command(
        "/practice suggest",
        handler=query_handlers.suggest_command,
        takes=Takes.NOTHING,
        use_case=practices.suggest,
        help=(
            "suggest a practice of the month: the accepted one that has waited "
            "longest to be presented"
        ),
        intents=(IntentSpec(Effect.READS, "Suggest a practice to present"),),
    ),
    Command(
        "/practice export",
        "csv",
        handler=query_handlers.export_command,
        wordings=[Wording(say.EXPORT, r"(?:to |as )?\w*$")],
        use_case=practices.export,
        help=(
            "download practices as `csv`, `json` or `md`; takes the same filters "
            "as `list`"
        ),
        intents=(
            IntentSpec(Effect.READS, "Export the practices", arguments="{format}"),
        ),
    ),
    Command(
        "/practice import",
        handler=import_handlers.import_command,
        takes=Takes.NOTHING,
        wordings=[
            Wording(say.IMPORT, r"(?:\S++ ?){,4}$"),
            Wording("template, file, document", say.END, after=say.CREATE),
        ],
        use_case=practice_import_service.import_form,
        help="upload a form filled in by someone without Slack",
        intents=(IntentSpec(Effect.CHANGES, "Import a completed practice form"),),
    ),
    Command(
        "/practice",
        wordings=[
            Wording(
                "ask, request, remind",
                rf"(?P<skip>{_MEMBERS}.*? (?:practices?|examples|cases) (?:about|on) )",
                request="/sig ask practices about {}",
            ),
            Wording(
                "ask, request, remind",
                rf"(?P<skip>{_MEMBERS}.*? (?:by|until|till|before|deadline) )",
                request=f"{buttons.COMMANDS[buttons.ASK_FOR_PRACTICES]} by {{}}",
            ),
        ],
    ),
    Command(
        "/practice",
        takes=Takes.NOTHING,
        wordings=[
            Wording(
                "ask, request, remind",
                f"$|{_MEMBERS}",
                request=buttons.COMMANDS[buttons.ASK_FOR_PRACTICES],
            )
        ],
    ),
    Command(
        "/practice themes",
        handler=theme_handlers.themes_command,
        takes=Takes.NUMBER,
        wordings=[Wording("tag, theme")],
        use_case=theme_service.assign,
        help="set the themes of all accepted practices; add P-7 for just one",
        intents=(
            IntentSpec(
                Effect.CHANGES, "Set the themes of practices[ ({P})]", arguments="[{P}]"
            ),
        ),
    ),
    Command(
        "/practice difficulties",
        handler=theme_handlers.difficulties_command,
        use_case=theme_service.assign_difficulty_kinds,
        help="set the kinds of difficulty of all practices; add P-7 for just one",
    ),
    Command(
        "/practice picture",
        "P-7",
        handler=images_handlers.picture_command,
        takes=Takes.NUMBER,
        wordings=[
            Wording("image, photo, picture", after=f"{say.CREATE}, {say.IMPORT}")
        ],
        use_case=image_service.save,
        needs=Permission.SUBMIT_PRACTICE,
        help="add an image to your practice",
        intents=(IntentSpec(Effect.CHANGES, "Add an image to {P}", arguments="{P}"),),
        check=practice_checks.check_practice,
    ),
)

FEATURE = Feature(
    commands=_COMMANDS,
    listeners=(
        short_form_handlers.bind,
        follow_up_handlers.bind,
        long_form_handlers.bind,
        import_handlers.bind,
        query_handlers.bind,
        decision_handlers.bind,
        correction_handlers.bind,
        theme_handlers.bind,
        images_handlers.bind,
        reviews_handlers.bind,
    ),
    renderers={
        MessageKind.PRACTICE_SUBMITTED: _announced,
        MessageKind.PRACTICE_ACCEPTED: _practice(notifications.accepted),
        MessageKind.PRACTICE_TAKEN_UP: _practice(notifications.review_started),
        MessageKind.PRACTICE_CHANGES: _reviewed(
            lambda summary: notifications.changes_requested(
                summary.practice, remarks_of(summary.reviews)
            )
        ),
        MessageKind.PRACTICE_NUDGE: _practice(notifications.changes_reminder),
        MessageKind.PRACTICE_EDITED: _edited,
        MessageKind.PRACTICE_PICTURE: _practice(notifications.picture_changed),
        MessageKind.PRACTICE_CORRECTED: renderer(
            corrections.load_batch, correction_views.author_message
        ),
        MessageKind.CORRECTION_OBJECTED: _corrected(correction_views.objection_message),
        MessageKind.CORRECTION_DECIDED: _corrected(correction_views.decision),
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
        MessageKind.PRACTICES_TO_ACCEPT: renderer(
            practices.load_approvals, review_views.approval_requests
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
)
