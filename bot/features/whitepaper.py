"""The white paper: drafts, comments, editions and exports."""

from bot.domain.common.outbox import MessageKind
from bot.domain.common.permissions import Permission
from bot.features.base import Feature, renderer
from bot.services.whitepaper import comments as comment_service
from bot.services.whitepaper import import_suggestions, publishing
from bot.services.whitepaper import imports as paper_imports
from handlers import whitepaper as whitepaper_handlers
from handlers.whitepaper.imports import suggestions_message
from templates.common.help import HelpLine
from templates.whitepaper import comments, editions
from templates.whitepaper.import_conflicts import purpose_suggested

FEATURE = Feature(
    listeners=(whitepaper_handlers.register,),
    renderers={
        MessageKind.PRACTICE_PROPOSAL: renderer(
            comment_service.load_proposal, comments.proposal
        ),
        MessageKind.PAPER_SUGGESTIONS: renderer(
            import_suggestions.load_suggestions, suggestions_message
        ),
        MessageKind.PURPOSE_SUGGESTED: renderer(
            paper_imports.load_open_conflict, purpose_suggested
        ),
        MessageKind.COMMENTS_OPENED: renderer(
            comment_service.load_period_notice, comments.period_announcement
        ),
        MessageKind.COMMENTS_REMINDER: renderer(
            comment_service.load_period_notice, comments.reminder
        ),
        MessageKind.COMMENT_ANSWERED: renderer(
            comment_service.load_reply_notice, comments.reply_notification
        ),
        MessageKind.EDITION_WITHDRAWN: renderer(
            publishing.load_message, editions.withdrawal_announcement
        ),
    },
    jobs=(paper_imports.purge_expired_imports,),
    help=(
        HelpLine(
            "/whitepaper draft",
            "create a draft of the white paper (chair, secretariat, editors)",
            Permission.DRAFT_WHITEPAPER,
            rank=1,
        ),
        HelpLine(
            "/whitepaper title",
            "set the paper's title, subtitle, contact and colour",
            Permission.OUTLINE_WHITEPAPER,
            rank=2,
        ),
        HelpLine(
            "/whitepaper check",
            "see what to fix before publishing",
            Permission.READ_WHITEPAPER,
            rank=3,
        ),
        HelpLine(
            "/whitepaper outline",
            "list the sections with their owners, status and due dates",
            Permission.READ_WHITEPAPER,
            rank=4,
        ),
        HelpLine(
            "/whitepaper edit introduction",
            "edit a section, by number or title",
            Permission.WRITE_SECTION,
            rank=5,
        ),
        HelpLine(
            "/whitepaper section introduction",
            "show a section's text and history",
            Permission.READ_WHITEPAPER,
            rank=6,
        ),
        HelpLine(
            "/whitepaper comment introduction",
            "comment on a section or suggest new wording",
            Permission.COMMENT_WHITEPAPER,
            rank=7,
        ),
        HelpLine(
            "/whitepaper position introduction",
            "give your cluster's position on a section",
            Permission.COMMENT_WHITEPAPER,
        ),
        HelpLine(
            "/whitepaper comments",
            "list comments, replies and the deadline",
            Permission.READ_WHITEPAPER,
            rank=8,
        ),
        HelpLine(
            "/whitepaper import",
            "upload a draft that you've edited in Word or another editor",
            Permission.WRITE_SECTION,
        ),
        HelpLine(
            "/whitepaper conflicts",
            "resolve conflicts where two people edited the same text",
            Permission.IMPORT_WHITEPAPER,
        ),
        HelpLine(
            "/whitepaper export pdf",
            "download the paper as `md`, `html`, `pdf`, `docx` or `canvas`; add 0.3 "
            "for that edition",
            Permission.READ_WHITEPAPER,
            rank=9,
        ),
        HelpLine(
            "/whitepaper draft booklet",
            "create a booklet with one practice per page; also `position` (a short "
            "paper), `slides` or `slides P-7`",
            Permission.DRAFT_WHITEPAPER,
        ),
        HelpLine(
            "/whitepaper logo",
            "set the logo for these documents",
            Permission.DRAFT_WHITEPAPER,
        ),
        HelpLine(
            "/whitepaper status",
            "see the paper's progress and what's missing",
            Permission.READ_WHITEPAPER,
        ),
        HelpLine(
            "/whitepaper coverage",
            "see the themes and countries covered, and contributions by cluster",
            Permission.READ_WHITEPAPER,
        ),
        HelpLine(
            "/whitepaper credit",
            "set your contributor roles; editors can add an @name",
            Permission.READ_WHITEPAPER,
        ),
        HelpLine(
            "/whitepaper history", "list all editions", Permission.READ_WHITEPAPER
        ),
        HelpLine(
            "/whitepaper diff 0.3 0.4",
            "compare two editions",
            Permission.READ_WHITEPAPER,
        ),
        HelpLine(
            "/whitepaper publish",
            "publish the white paper (chair, secretariat)",
            Permission.PUBLISH_WHITEPAPER,
        ),
        HelpLine(
            "/whitepaper withdraw 1.0",
            "withdraw a published edition and give a reason",
            Permission.PUBLISH_WHITEPAPER,
        ),
    ),
)
