"""Help lines for /practice and /whitepaper."""

from bot.domain.common.permissions import Permission
from templates.common.help.group import HelpLine

PRACTICE = (
    HelpLine(
        "/practice",
        "share a practice; add a description or a link to fill in the form",
        Permission.SUBMIT_PRACTICE,
    ),
    HelpLine("/practice list", "list the group's practices"),
    HelpLine(
        "/practice search prescription Estonia",
        "search practices; you can add the filters of `list` at the end",
    ),
    HelpLine("/practice show P-7", "read a practice"),
    HelpLine("/practice mine", "list your practices, or continue a draft"),
    HelpLine(
        "/practice list theme:ai country:EE",
        "filter by theme, country, cluster, status or `mine`, in any combination",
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
        "/practice review",
        "list practices waiting for your decision or review",
        Permission.REVIEW_PRACTICE,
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
        "/practice supersede P-7 P-12",
        "replace it with a newer practice (editors)",
        Permission.SUPERSEDE_PRACTICE,
    ),
    HelpLine(
        "/practice suggest",
        "suggest a practice of the month: the accepted one that has waited longest to "
        "be presented",
        Permission.READ_PRACTICES,
    ),
    HelpLine(
        "/practice export csv",
        "download practices as `csv`, `json` or `md`; takes the same filters as `list`",
    ),
    HelpLine(
        "/practice import",
        "upload a form filled in by someone without Slack",
        Permission.SUBMIT_PRACTICE,
    ),
    HelpLine(
        "/practice picture P-7",
        "add an image to your practice",
        Permission.SUBMIT_PRACTICE,
    ),
    HelpLine("/practice help", "show this list"),
)
WHITEPAPER = (
    HelpLine(
        "/whitepaper draft",
        "create a draft of the white paper (chair, secretariat, editors)",
        Permission.DRAFT_WHITEPAPER,
    ),
    HelpLine(
        "/whitepaper title",
        "set the paper's title, subtitle and contact",
        Permission.OUTLINE_WHITEPAPER,
    ),
    HelpLine(
        "/whitepaper check",
        "see what to fix before publishing",
        Permission.READ_WHITEPAPER,
    ),
    HelpLine(
        "/whitepaper outline",
        "list the sections with their owners, status and due dates",
        Permission.READ_WHITEPAPER,
    ),
    HelpLine(
        "/whitepaper edit introduction",
        "edit a section, by number or title",
        Permission.WRITE_SECTION,
    ),
    HelpLine(
        "/whitepaper section introduction",
        "show a section's text and history",
        Permission.READ_WHITEPAPER,
    ),
    HelpLine(
        "/whitepaper comment introduction",
        "comment on a section or suggest new wording",
        Permission.COMMENT_WHITEPAPER,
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
    ),
    HelpLine(
        "/whitepaper import",
        "upload a draft that you've edited in Word or another editor",
        Permission.IMPORT_WHITEPAPER,
    ),
    HelpLine(
        "/whitepaper conflicts",
        "resolve conflicts where two people edited the same text",
        Permission.IMPORT_WHITEPAPER,
    ),
    HelpLine(
        "/whitepaper export pdf",
        "download the paper as `md`, `html`, `pdf`, `docx` or `canvas`; add 0.3 for "
        "that edition",
        Permission.READ_WHITEPAPER,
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
        "/whitepaper history",
        "list all editions",
        Permission.READ_WHITEPAPER,
    ),
    HelpLine(
        "/whitepaper diff 0.3 0.4",
        "compare two editions",
        Permission.READ_WHITEPAPER,
    ),
    HelpLine(
        "/whitepaper recommend",
        "propose a recommendation; add R-3 to view it and respond for your cluster",
        Permission.PROPOSE_RECOMMENDATION,
    ),
    HelpLine(
        "/whitepaper amend R-3",
        "correct an adopted recommendation or add evidence",
        Permission.DRAFT_WHITEPAPER,
    ),
    HelpLine(
        "/whitepaper recommendations",
        "list open, adopted and rejected recommendations",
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
    HelpLine("/whitepaper help", "show this list"),
)
