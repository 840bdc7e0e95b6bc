"""Help lines for /practice and /whitepaper."""

from bot.domain.permissions import Permission
from templates.help.lines import Line

PRACTICE = (
    Line(
        "/practice",
        "share a practice; add a description or a link to fill in the form",
        Permission.SUBMIT_PRACTICE,
    ),
    Line("/practice list", "list the group's practices"),
    Line(
        "/practice search prescription Estonia",
        "search practices; you can add the filters of `list` at the end",
    ),
    Line("/practice show P-7", "read a practice"),
    Line("/practice mine", "list your practices, or continue a draft"),
    Line(
        "/practice list theme:ai country:EE",
        "filter by theme, country, cluster, status or `mine`, in any combination",
    ),
    Line(
        "/practice edit P-7",
        "edit your practice; editing an accepted one creates a new version",
        Permission.SUBMIT_PRACTICE,
    ),
    Line("/practice compare P-7", "see what has changed since the previous version"),
    Line(
        "/practice withdraw P-7",
        "withdraw your practice",
        Permission.SUBMIT_PRACTICE,
    ),
    Line(
        "/practice review",
        "list practices waiting for your decision or review",
        Permission.REVIEW_PRACTICE,
    ),
    Line(
        "/practice accept P-7 good",
        "accept it without a review as `good`, `promising` or `lessons` (chair, "
        "secretariat, editors)",
        Permission.ACCEPT_PRACTICE,
    ),
    Line(
        "/practice reject P-7",
        "reject it and give a reason (chair, secretariat)",
        Permission.REJECT_PRACTICE,
    ),
    Line(
        "/practice supersede P-7 P-12",
        "replace it with a newer practice (editors)",
        Permission.SUPERSEDE_PRACTICE,
    ),
    Line(
        "/practice suggest",
        "suggest a practice of the month: the accepted one that has waited longest to "
        "be presented",
        Permission.READ_PRACTICES,
    ),
    Line(
        "/practice export csv",
        "download practices as `csv`, `json` or `md`; takes the same filters as `list`",
    ),
    Line(
        "/practice import",
        "upload a form filled in by someone without Slack",
        Permission.SUBMIT_PRACTICE,
    ),
    Line(
        "/practice picture P-7",
        "add an image to your practice",
        Permission.SUBMIT_PRACTICE,
    ),
    Line("/practice help", "show this list"),
)
WHITEPAPER = (
    Line(
        "/whitepaper draft",
        "create a draft of the white paper (chair, secretariat, editors)",
        Permission.DRAFT_WHITEPAPER,
    ),
    Line(
        "/whitepaper title",
        "set the paper's title, subtitle and contact",
        Permission.OUTLINE_WHITEPAPER,
    ),
    Line(
        "/whitepaper check",
        "see what to fix before publishing",
        Permission.READ_WHITEPAPER,
    ),
    Line(
        "/whitepaper outline",
        "list the sections with their owners, status and due dates",
        Permission.READ_WHITEPAPER,
    ),
    Line(
        "/whitepaper edit introduction",
        "edit a section, by number or title",
        Permission.WRITE_SECTION,
    ),
    Line(
        "/whitepaper section introduction",
        "show a section's text and history",
        Permission.READ_WHITEPAPER,
    ),
    Line(
        "/whitepaper comment introduction",
        "comment on a section or suggest new wording",
        Permission.COMMENT_WHITEPAPER,
    ),
    Line(
        "/whitepaper position introduction",
        "give your cluster's position on a section",
        Permission.COMMENT_WHITEPAPER,
    ),
    Line(
        "/whitepaper comments",
        "list comments, replies and the deadline",
        Permission.READ_WHITEPAPER,
    ),
    Line(
        "/whitepaper import",
        "upload a draft that you've edited in Word or another editor",
        Permission.IMPORT_WHITEPAPER,
    ),
    Line(
        "/whitepaper conflicts",
        "resolve conflicts where two people edited the same text",
        Permission.IMPORT_WHITEPAPER,
    ),
    Line(
        "/whitepaper export pdf",
        "download the paper as `md`, `html`, `pdf`, `docx` or `canvas`; add 0.3 for "
        "that edition",
        Permission.READ_WHITEPAPER,
    ),
    Line(
        "/whitepaper draft booklet",
        "create a booklet with one practice per page; also `position` (a short "
        "paper), `slides` or `slides P-7`",
        Permission.DRAFT_WHITEPAPER,
    ),
    Line(
        "/whitepaper logo",
        "set the logo for these documents",
        Permission.DRAFT_WHITEPAPER,
    ),
    Line(
        "/whitepaper status",
        "see the paper's progress and what's missing",
        Permission.READ_WHITEPAPER,
    ),
    Line(
        "/whitepaper coverage",
        "see the themes and countries covered, and contributions by cluster",
        Permission.READ_WHITEPAPER,
    ),
    Line(
        "/whitepaper credit",
        "set your contributor roles; editors can add an @name",
        Permission.READ_WHITEPAPER,
    ),
    Line(
        "/whitepaper history",
        "list all editions",
        Permission.READ_WHITEPAPER,
    ),
    Line(
        "/whitepaper diff 0.3 0.4",
        "compare two editions",
        Permission.READ_WHITEPAPER,
    ),
    Line(
        "/whitepaper recommend",
        "propose a recommendation; add R-3 to view it and respond for your cluster",
        Permission.PROPOSE_RECOMMENDATION,
    ),
    Line(
        "/whitepaper amend R-3",
        "correct an adopted recommendation or add evidence",
        Permission.DRAFT_WHITEPAPER,
    ),
    Line(
        "/whitepaper recommendations",
        "list open, adopted and rejected recommendations",
        Permission.READ_WHITEPAPER,
    ),
    Line(
        "/whitepaper publish",
        "publish the white paper (chair, secretariat)",
        Permission.PUBLISH_WHITEPAPER,
    ),
    Line(
        "/whitepaper withdraw 1.0",
        "withdraw a published edition and give a reason",
        Permission.PUBLISH_WHITEPAPER,
    ),
    Line("/whitepaper help", "show this list"),
)
