"""What spans all features: Home, search, digest, status, privacy, conversation."""

from functools import partial

from bot.domain.common import command_words as say
from bot.domain.common.command_words import Takes, Wording
from bot.domain.common.outbox import MessageKind
from bot.domain.common.permissions import Permission
from bot.features.base import Feature, renderer
from bot.features.command import Command
from bot.intents.catalogue import Effect, IntentSpec
from bot.services import practices
from bot.services.email import upcoming as upcoming_service
from bot.services.group import setup
from bot.services.group.unit_of_work import load_refreshed
from bot.services.meetings import queries as meeting_queries
from bot.services.overview import (
    backups,
    contacts,
    delivery,
    digests,
    erased_files,
    faults,
    heartbeat,
    privacy_reviews,
    recap,
    reports,
    restores,
    status,
)
from bot.services.waiting import queries as waiting_queries
from bot.services.waiting import settings
from bot.slack import shortcuts
from handlers.overview import briefings as briefings_handlers
from handlers.overview import conversation as conversation_handlers
from handlers.overview import digests as digests_handlers
from handlers.overview import funding_directory as directory_handlers
from handlers.overview import help as help_handlers
from handlers.overview import home as home_handlers
from handlers.overview import practice_cards as practice_cards_handlers
from handlers.overview import privacy as privacy_handlers
from handlers.overview import search as search_handlers
from handlers.overview import status as status_handlers
from templates.common import notices, server
from templates.common.messages import sentence
from templates.overview import conversation
from templates.overview import digests as digest_views
from templates.overview import erased_files as erased_file_views
from templates.overview import privacy as privacy_views
from templates.overview import privacy_reviews as privacy_review_views
from templates.overview.restores import restored

_digest = renderer(digests.load_digest, digest_views.digest)


def _conversational(name: str) -> Command:
    """Declare a bare command that has no form of its own, and answers sentences."""
    return Command(
        name,
        handler=partial(conversation_handlers.answer_bare, name),
        fallback=partial(conversation_handlers.answer_sentence, name),
        anybody=True,
    )


_COMMANDS = (
    Command(
        "/action", fallback=partial(conversation_handlers.answer_sentence, "/action")
    ),
    Command(
        "/practice",
        fallback=partial(conversation_handlers.answer_sentence, "/practice"),
        anybody=True,
    ),
    Command(
        "/practice search",
        "prescription Estonia",
        handler=search_handlers.practice_search_command,
        aliases=("find",),
        help="search practices; you can add the filters of `list` at the end",
        rank=3,
        intents=(
            IntentSpec(
                Effect.READS,
                "Search the practices for “{text}”",
                arguments="{text}",
                name="/practice search …",
            ),
        ),
    ),
    Command(
        "/practice show",
        "P-7",
        handler=practice_cards_handlers.show,
        takes=Takes.NUMBER,
        wordings=[
            Wording("", say.END),
            Wording(f"{say.SHOW}, status"),
            Wording("comment, comment on", note="Practices don't have comments."),
        ],
        use_case=practices.find,
        help="read a practice",
        rank=4,
        intents=(IntentSpec(Effect.READS, "Show {P}", arguments="{P}"),),
    ),
    Command(
        "/sig status",
        handler=status_handlers.status_command,
        takes=Takes.NOTHING,
        button="View status",
        wordings=[Wording("info, overview", say.END)],
        use_case=status.read,
        help="see the group's status at a glance",
        rank=2,
        intents=(IntentSpec(Effect.READS, "Show the group's status"),),
    ),
    Command(
        "/sig search",
        "vouchers",
        handler=search_handlers.search_command,
        aliases=("find",),
        help=(
            "search practices, minutes, decisions, actions, surveys and the white paper"
        ),
        rank=3,
        intents=(
            IntentSpec(
                Effect.READS,
                "Search for “{text}”",
                arguments="[{filters} ]{text}",
                name="/sig search …",
            ),
        ),
    ),
    Command(
        "/sig contacts",
        "telemedicine",
        handler=search_handlers.contacts_command,
        use_case=contacts.find,
        needs=Permission.READ_MEMBERS,
        help="see which clusters work on a topic, and who to contact",
        intents=(
            IntentSpec(
                Effect.READS,
                "Show who works on “{text}”",
                arguments="{text}",
                name="/sig contacts …",
            ),
        ),
    ),
    Command(
        "/sig report",
        "2026",
        handler=status_handlers.report_command,
        use_case=reports.read,
        help="get the annual report as PDF and Word",
        intents=(
            IntentSpec(Effect.READS, "Show the annual report", arguments="[{year}]"),
        ),
    ),
    Command(
        "/sig page",
        handler=status_handlers.page_command,
        takes=Takes.NOTHING,
        use_case=upcoming_service.reserve_page,
        help="add a group page to the channel, which I'll keep up to date",
        intents=(IntentSpec(Effect.CHANGES, "Add a group page to the channel"),),
    ),
    Command(
        "/sig recap",
        handler=briefings_handlers.recap_command,
        use_case=recap.read,
        help="catch up on what you missed; add a day to start from",
        rank=7,
        intents=(
            IntentSpec(
                Effect.READS, "Catch up on what you missed", arguments="[since {since}]"
            ),
        ),
    ),
    Command(
        "/sig deadlines",
        handler=briefings_handlers.deadlines_command,
        takes=Takes.NOTHING,
        use_case=waiting_queries.read,
        help="see what's due, and when",
        rank=8,
        intents=(IntentSpec(Effect.READS, "Show upcoming deadlines"),),
    ),
    Command(
        "/sig pending",
        handler=briefings_handlers.pending_command,
        use_case=waiting_queries.read,
        needs=Permission.READ_STATUS,
        help="see who hasn't replied yet; with practices, who hasn't contributed",
        intents=(
            IntentSpec(Effect.READS, "Show who hasn't replied"),
            IntentSpec(
                Effect.READS,
                "Show who hasn't contributed",
                arguments="practices",
                name="/sig pending practices",
            ),
        ),
    ),
    Command(
        "/sig pause",
        "until 15 April",
        handler=briefings_handlers.pause_command,
        use_case=settings.set_reminders,
        help="pause your reminders; off resumes them",
        intents=(
            IntentSpec(Effect.READS, "Pause your reminders", arguments="{period}"),
            IntentSpec(
                Effect.CHANGES,
                "Pause your reminders from today until {when}",
                arguments="until {when}",
                name="/sig pause until",
            ),
            IntentSpec(
                Effect.CHANGES,
                "Resume your reminders",
                arguments="off",
                name="/sig pause off",
            ),
        ),
    ),
    Command(
        "/sig privacy",
        handler=privacy_handlers.privacy_command,
        takes=Takes.NOTHING,
        anybody=True,
        help="view, correct or delete your data",
        intents=(IntentSpec(Effect.READS, "Show your data"),),
    ),
    Command(
        "/meeting join",
        handler=briefings_handlers.join_command,
        takes=Takes.NUMBER,
        use_case=meeting_queries.show,
        help="get the join link",
        intents=(IntentSpec(Effect.READS, "Get the join link", arguments="[{M}]"),),
    ),
    Command(
        "/action reminders",
        handler=digests_handlers.reminders_command,
        takes=Takes.NOTHING,
        wordings=[Wording("digest, weekly digest", say.END)],
        use_case=settings.set_digest,
        help="pause your reminders, or turn your weekly digest off or on",
    ),
    Command("/sig help", handler=help_handlers.help_command, anybody=True),
    *map(_conversational, ("/sig", "/meeting", "/whitepaper")),
)

FEATURE = Feature(
    commands=_COMMANDS,
    listeners=(
        privacy_handlers.bind,
        status_handlers.bind,
        directory_handlers.bind,
        practice_cards_handlers.bind,
        digests_handlers.bind,
        home_handlers.bind,
        search_handlers.bind,
        shortcuts.register,
        help_handlers.bind,
        conversation_handlers.bind,
    ),
    renderers={
        MessageKind.MEMBER_GREETING: renderer(setup.load_message, conversation.welcome),
        MessageKind.ACTION_DIGEST: _digest,
        # Only earlier releases wrote this one; a row may still be waiting.
        MessageKind.DRAFT_INTERRUPTED: lambda *_: sentence(notices.INTERRUPTED),
        MessageKind.ABSENCE: renderer(heartbeat.load_downtime, notices.outage),
        MessageKind.BACKUP_FAILED: renderer(
            backups.load_failure, lambda status: server.backup_failed(*status)
        ),
        MessageKind.MAIL_FAILED: renderer(faults.load_mail_error, server.mail_failed),
        MessageKind.RESTORED: renderer(restores.load_restore, restored),
        MessageKind.ERASURE_REVIEW: renderer(
            privacy_reviews.load_review, privacy_review_views.review
        ),
        MessageKind.ERASURE_FILES: renderer(
            erased_files.load_report, erased_file_views.report
        ),
        MessageKind.RETENTION: lambda _, message: privacy_views.retention_report(
            message.object_id
        ),
        MessageKind.NOT_REACHED: renderer(
            delivery.load_not_reached, lambda data: notices.not_reached(*data)
        ),
        MessageKind.DELIVERY_FAILED: renderer(
            delivery.failures, lambda e: notices.delivery_failed(*e[0], reason=e[1])
        ),
    },
    updates={
        MessageKind.ACTION_DIGEST_REFRESH: load_refreshed,
    },
    fallbacks={MessageKind.FILE_REMOVAL: erased_files.fail_removal},
    jobs=(
        lambda db, clock: delivery.expire_held_messages(db, clock()),
        erased_files.send_reports,
    ),
)
