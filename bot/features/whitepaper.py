"""The white paper: drafts, comments, editions and exports."""

from functools import partial

from bot.domain.common import command_words as say
from bot.domain.common.command_words import Takes, Wording
from bot.domain.common.outbox import MessageKind
from bot.domain.common.permissions import Permission
from bot.features.base import Feature, renderer
from bot.features.command import Command
from bot.intents.catalogue import Effect, IntentSpec
from bot.services.practices import images as image_service
from bot.services.whitepaper import comments as comment_service
from bot.services.whitepaper import (
    credit,
    posted_drafts,
    publication_notices,
    publishing,
    selection_notices,
)
from bot.services.whitepaper import editions as edition_service
from bot.services.whitepaper import outline as outline_service
from bot.services.whitepaper import sections as section_service
from bot.services.whitepaper.paper_import import commands as paper_imports
from bot.services.whitepaper.paper_import import decisions as import_decisions
from bot.services.whitepaper.paper_import import suggestions as import_suggestions
from bot.services.whitepaper.paper_import import undo as import_undo
from handlers.practices import images as images_handlers
from handlers.whitepaper import contents as contents_handlers
from handlers.whitepaper import editions as edition_handlers
from handlers.whitepaper import imports as paper_import_handlers
from handlers.whitepaper import publishing as publishing_handlers
from handlers.whitepaper import sections as section_handlers
from handlers.whitepaper.imports import suggestions_message
from templates.whitepaper import comments, editions
from templates.whitepaper import posted_drafts as posted_draft_views
from templates.whitepaper.paper_import.conflicts import purpose_suggested
from templates.whitepaper.paper_import.messages import decision_message
from templates.whitepaper.publication_notices import edition_published
from templates.whitepaper.selection_notices import selection_changed

_FORMAT = r"(?:as |in |to )?(?:pdf|word|docx|html|md|markdown)$"
_TITLE = r"(?P<skip>(?:it )?(?-i:to|as|is|should be):? )?"
_FOR_COMMENTS = r"(?P<skip>(?!me\b).*?\bfor (?:comments?|feedback|review)\b)"
_COMMANDS = (
    Command(
        "/whitepaper draft",
        handler=edition_handlers.draft_command,
        wordings=[
            Wording(f"{say.PRODUCE}, new, start, update", "$|booklet|slides"),
            Wording("draft", after=f"{say.PRODUCE}, new, start, update"),
            Wording(
                "with practices, with all practices, with latest practices",
                say.END,
                after=f"{say.PRODUCE}, update, draft",
            ),
        ],
        use_case=edition_service.save_edition,
        help="create a draft of the white paper",
        rank=1,
        intents=(
            IntentSpec(Effect.CHANGES, "Create a new draft of the white paper"),
            IntentSpec(
                Effect.CHANGES,
                "Create the position paper",
                arguments="position",
                name="/whitepaper draft position",
            ),
            IntentSpec(
                Effect.CHANGES,
                "Create slides[ of {P}]",
                arguments="slides [{P}]",
                name="/whitepaper draft slides",
            ),
        ),
    ),
    Command(
        "/whitepaper preview",
        handler=edition_handlers.preview_command,
        takes=Takes.NOTHING,
        wordings=[
            Wording("preview, preview draft", after=f"draft, show, {say.PRODUCE}")
        ],
        use_case=edition_service.load_snapshot,
        help="get the paper as it stands, without saving or posting a draft",
    ),
    Command(
        "/whitepaper title",
        handler=edition_handlers.title_command,
        wordings=[Wording("title, rename", _TITLE, after=say.CHANGE)],
        use_case=outline_service.update_title,
        help="set the paper's title, subtitle, contact and colour",
        rank=2,
        intents=(
            IntentSpec(
                Effect.CHANGES,
                "Change the white paper's title[ to “{text}”]",
                arguments="[{text}]",
            ),
        ),
    ),
    Command(
        "/whitepaper check",
        handler=edition_handlers.check_command,
        takes=Takes.NOTHING,
        use_case=publishing.status,
        help="see what to fix before publishing",
        button="Check the paper",
        rank=3,
        intents=(IntentSpec(Effect.READS, "Check the white paper"),),
    ),
    Command(
        "/whitepaper outline",
        handler=section_handlers.outline_command,
        takes=Takes.NOTHING,
        wordings=[
            Wording("outline, sections, contents, toc", after="draft, list, show"),
            Wording("add section, add chapter"),
            Wording("add practice, include, exclude, leave out, remove practice"),
        ],
        use_case=outline_service.outline,
        help="list the sections; reorder or leave out practices and recommendations",
        rank=4,
        button="View outline",
        intents=(IntentSpec(Effect.READS, "Show the white paper's outline"),),
    ),
    Command(
        "/whitepaper edit",
        "introduction",
        handler=section_handlers.edit_command,
        wordings=[Wording("edit section, edit chapter")],
        aliases=("write",),
        use_case=section_service.section_for_editing,
        check=section_handlers.check_section,
        help="edit a section, by number or title",
        rank=5,
        button="Edit section",
        intents=(
            IntentSpec(
                Effect.CHANGES, "Edit the section “{section}”", arguments="{section}"
            ),
        ),
    ),
    Command(
        "/whitepaper section",
        "introduction",
        handler=section_handlers.section_command,
        use_case=section_service.history,
        help="show a section's text and history",
        rank=6,
        intents=(
            IntentSpec(
                Effect.READS, "Show the section “{section}”", arguments="{section}"
            ),
        ),
    ),
    Command(
        "/whitepaper comment",
        "introduction",
        handler=section_handlers.comment_command,
        use_case=comment_service.add_comment,
        check=section_handlers.check_comment,
        help="comment on a section or suggest new wording",
        rank=7,
        button="Comment",
        intents=(
            IntentSpec(
                Effect.CHANGES,
                "Comment on {part}",
                arguments="{section}[: {comment}]",
            ),
        ),
    ),
    Command(
        "/whitepaper position",
        "introduction",
        handler=section_handlers.position_command,
        use_case=comment_service.save_position,
        check=section_handlers.check_section,
        help="give your cluster's position on a section",
        intents=(
            IntentSpec(
                Effect.CHANGES,
                "State your cluster's position on “{section}”",
                arguments="{section}",
            ),
        ),
    ),
    Command(
        "/whitepaper comments",
        handler=section_handlers.comments_command,
        use_case=comment_service.overview,
        help="list comments, replies and the deadline",
        rank=8,
        button="View comments",
        intents=(IntentSpec(Effect.READS, "Show comments on the white paper"),),
    ),
    Command(
        "/whitepaper circulate",
        handler=section_handlers.circulate_command,
        wordings=[
            Wording("send, share, circulate, open, ask", _FOR_COMMENTS),
            Wording("request comments, request feedback, invite comments"),
            Wording("comments", "until ", after="open"),
        ],
        use_case=comment_service.open_period,
        help="request comments from the members; you can add a deadline",
    ),
    Command(
        "/whitepaper import",
        handler=paper_import_handlers.import_command,
        takes=Takes.NOTHING,
        wordings=[Wording(say.IMPORT, after="draft")],
        use_case=paper_imports.preview_import,
        # Its roles are those who may import, plus those who may suggest their edits.
        needs=Permission.WRITE_SECTION,
        help="upload a draft that you've edited in Word or another editor",
        intents=(IntentSpec(Effect.CHANGES, "Import an edited draft"),),
    ),
    Command(
        "/whitepaper undo",
        handler=paper_import_handlers.undo_command,
        takes=Takes.NOTHING,
        use_case=import_undo.recent_imports,
        help="undo an import",
    ),
    Command(
        "/whitepaper conflicts",
        handler=paper_import_handlers.conflicts_command,
        takes=Takes.NOTHING,
        use_case=paper_imports.list_conflicts,
        help="resolve conflicts where two people edited the same text",
        intents=(IntentSpec(Effect.READS, "Show conflicting edits"),),
    ),
    Command(
        "/whitepaper export",
        "pdf",
        handler=edition_handlers.export_command,
        wordings=[
            Wording(f", {say.SHOW}", _FORMAT),
            Wording(
                f"{say.SHOW}, download, latest", say.END, after=say.SHOW, adds="pdf"
            ),
            Wording(
                "show draft, draft show, view draft, latest draft",
                say.END,
                after="show",
                adds="pdf",
            ),
            Wording(say.EXPORT, after="draft"),
        ],
        use_case=edition_service.get_edition,
        help=(
            "download the paper as `md`, `html`, `pdf`, `docx` or `canvas`; add "
            "0.3 for that edition"
        ),
        rank=9,
        intents=(
            IntentSpec(Effect.READS, "Download the white paper", arguments="{format}"),
        ),
    ),
    Command(
        "/whitepaper draft booklet",
        use_case=edition_service.load_snapshot,
        help=(
            "create a booklet of practice fact sheets; also `position` (a short "
            "paper), `slides` or `slides P-7`"
        ),
        intents=(IntentSpec(Effect.CHANGES, "Create the booklet of practices"),),
    ),
    Command(
        "/whitepaper logo",
        handler=images_handlers.logo_command,
        takes=Takes.NOTHING,
        use_case=image_service.save,
        needs=Permission.DRAFT_WHITEPAPER,
        help="set the logo for these documents",
        intents=(IntentSpec(Effect.CHANGES, "Set the white paper's logo"),),
    ),
    Command(
        "/whitepaper status",
        handler=edition_handlers.status_command,
        takes=Takes.NOTHING,
        wordings=[Wording("status, progress", after="draft")],
        use_case=publishing.status,
        help="see the paper's progress and what's missing",
        button="View status",
        intents=(IntentSpec(Effect.READS, "Show the white paper's status"),),
    ),
    Command(
        "/whitepaper coverage",
        handler=edition_handlers.coverage_command,
        takes=Takes.NOTHING,
        use_case=edition_service.current_document,
        help="see the themes and countries covered, and contributions by cluster",
        intents=(IntentSpec(Effect.READS, "Show what the white paper covers"),),
    ),
    Command(
        "/whitepaper credit",
        handler=edition_handlers.credit_command,
        use_case=credit.save_roles,
        help="set your contributor roles; editors can add an @name",
        intents=(IntentSpec(Effect.CHANGES, "Show how you're credited"),),
    ),
    Command(
        "/whitepaper history",
        handler=edition_handlers.history_command,
        takes=Takes.NOTHING,
        wordings=[
            Wording(f"{say.LIST}, versions, editions, drafts", say.END, after="list")
        ],
        use_case=edition_service.list_editions,
        help="list all editions",
        button="List editions",
        intents=(IntentSpec(Effect.READS, "Show all editions"),),
    ),
    Command(
        "/whitepaper diff",
        "0.3 0.4",
        handler=edition_handlers.diff_command,
        use_case=edition_service.compare,
        help="compare two editions",
        intents=(
            IntentSpec(Effect.READS, "Compare editions", arguments="[{editions}]"),
        ),
    ),
    Command(
        "/whitepaper publish",
        handler=publishing_handlers.publish_command,
        takes=Takes.NOTHING,
        wordings=[Wording("finalise, finalize, finish")],
        use_case=publishing.prepare_publication,
        help="publish the white paper",
        intents=(IntentSpec(Effect.DESTROYS, "Publish the white paper"),),
    ),
    Command(
        "/whitepaper withdraw",
        "1.0",
        handler=edition_handlers.withdraw_command,
        wordings=[Wording(say.REMOVE, r"[\d.]*$")],
        use_case=publishing.withdraw,
        help="withdraw a published edition and give a reason",
        intents=(
            IntentSpec(
                Effect.DESTROYS,
                "Withdraw the published edition[ {editions}]",
                arguments="[{editions}]",
            ),
        ),
        check=edition_handlers.check_withdraw,
    ),
)
_period = partial(renderer, comment_service.load_period_notice)

FEATURE = Feature(
    commands=_COMMANDS,
    listeners=(
        edition_handlers.bind,
        publishing_handlers.bind,
        paper_import_handlers.bind,
        section_handlers.bind,
        contents_handlers.bind,
    ),
    renderers={
        MessageKind.PRACTICE_PROPOSAL: renderer(
            comment_service.load_proposal, comments.proposal
        ),
        MessageKind.PAPER_SUGGESTIONS: renderer(
            import_suggestions.load_suggestions, suggestions_message
        ),
        MessageKind.PAPER_DECIDED: renderer(
            import_decisions.load_decision, decision_message
        ),
        MessageKind.PAPER_SELECTION: renderer(
            selection_notices.load_notice, selection_changed
        ),
        MessageKind.PURPOSE_SUGGESTED: renderer(
            paper_imports.load_open_conflict, purpose_suggested
        ),
        MessageKind.COMMENTS_OPENED: _period(comments.period_announcement),
        MessageKind.COMMENTS_REMINDER: _period(comments.reminder),
        MessageKind.COMMENT_ANSWERED: renderer(
            comment_service.load_reply_notice, comments.reply_notification
        ),
        MessageKind.EDITION_PUBLISHED: renderer(
            publication_notices.load_notice, edition_published
        ),
        MessageKind.EDITION_WITHDRAWN: renderer(
            publishing.load_message, editions.withdrawal_announcement
        ),
        MessageKind.PRACTICE_IN_DRAFTS: renderer(
            posted_drafts.load_notice, posted_draft_views.notice
        ),
    },
    group_jobs=(posted_drafts.report_withheld,),
    jobs=(paper_imports.purge_expired_imports,),
)
