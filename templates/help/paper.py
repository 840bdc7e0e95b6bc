"""Lines of help: what the commands do that lead to the paper, with examples."""

from bot.domain.permissions import Permission
from templates.help.lines import Line

PRACTICE = (
    Line(
        "/practice",
        "share a practice; paste a description or a link after it to fill in the form",
        Permission.SUBMIT_PRACTICE,
    ),
    Line("/practice list", "the practices of the group"),
    Line(
        "/practice search prescription Estonia",
        "find practices by words of any field",
    ),
    Line("/practice show P-7", "read one"),
    Line("/practice mine", "your drafts and practices; go on where you stopped"),
    Line(
        "/practice list theme:ai country:EE",
        "some of them: theme, country, cluster, status or mine, any mix",
    ),
    Line(
        "/practice edit P-7",
        "change yours; once accepted, as a new version",
        Permission.SUBMIT_PRACTICE,
    ),
    Line("/practice compare P-7", "what changed since its earlier version"),
    Line(
        "/practice withdraw P-7",
        "take yours out again",
        Permission.SUBMIT_PRACTICE,
    ),
    Line(
        "/practice review",
        "what needs your decision or your review",
        Permission.REVIEW_PRACTICE,
    ),
    Line(
        "/practice accept P-7 good",
        "accept one alone: good, promising or lessons (chair, secretariat, editors)",
        Permission.ACCEPT_PRACTICE,
    ),
    Line(
        "/practice reject P-7",
        "do not accept one, and say why (chair, secretariat)",
        Permission.REJECT_PRACTICE,
    ),
    Line(
        "/practice supersede P-7 P-12",
        "let a newer one take its place (editors)",
        Permission.SUPERSEDE_PRACTICE,
    ),
    Line(
        "/practice suggest",
        "the practice of the month: accepted, not presented, waiting the longest",
        Permission.READ_PRACTICES,
    ),
    Line(
        "/practice export csv",
        "a file for you alone, also json or md; filters as in list",
    ),
    Line(
        "/practice import",
        "add a form that somebody without Slack filled in",
        Permission.SUBMIT_PRACTICE,
    ),
    Line("/practice picture P-7", "give yours a picture", Permission.SUBMIT_PRACTICE),
    Line("/practice help", "this list"),
)
WHITEPAPER = (
    Line(
        "/whitepaper draft",
        "assemble the paper (chair, secretariat, editors)",
        Permission.DRAFT_WHITEPAPER,
    ),
    Line(
        "/whitepaper title",
        "set the title, subtitle and contact of the paper",
        Permission.OUTLINE_WHITEPAPER,
    ),
    Line(
        "/whitepaper check",
        "what to fix before the paper goes out",
        Permission.READ_WHITEPAPER,
    ),
    Line(
        "/whitepaper outline",
        "the sections: whose they are, how far, what is due",
        Permission.READ_WHITEPAPER,
    ),
    Line(
        "/whitepaper edit introduction",
        "write a section: its key, number or title",
        Permission.WRITE_SECTION,
    ),
    Line(
        "/whitepaper section introduction",
        "its text, its history, and what changed",
        Permission.READ_WHITEPAPER,
    ),
    Line(
        "/whitepaper comment introduction",
        "say what you think of a section, or propose a text",
        Permission.COMMENT_WHITEPAPER,
    ),
    Line(
        "/whitepaper position introduction",
        "the one position of your cluster on a section",
        Permission.COMMENT_WHITEPAPER,
    ),
    Line(
        "/whitepaper comments",
        "what was said, until when, and the answers",
        Permission.READ_WHITEPAPER,
    ),
    Line(
        "/whitepaper import",
        "take a draft back that you edited in a file",
        Permission.IMPORT_WHITEPAPER,
    ),
    Line(
        "/whitepaper conflicts",
        "choose where two people changed the same lines",
        Permission.IMPORT_WHITEPAPER,
    ),
    Line(
        "/whitepaper export pdf",
        "an edition as a file for you: md, html, pdf, docx or canvas, and 0.3",
        Permission.READ_WHITEPAPER,
    ),
    Line(
        "/whitepaper draft booklet",
        "a practice a page; also: position (a short paper), slides, slides P-7",
        Permission.DRAFT_WHITEPAPER,
    ),
    Line("/whitepaper logo", "the logo on these", Permission.DRAFT_WHITEPAPER),
    Line(
        "/whitepaper status",
        "how far the paper is, and what is missing",
        Permission.READ_WHITEPAPER,
    ),
    Line(
        "/whitepaper coverage",
        "which themes and countries it covers, and each cluster's contributions",
        Permission.READ_WHITEPAPER,
    ),
    Line(
        "/whitepaper credit",
        "the roles you are credited with; editors name somebody: @name",
        Permission.READ_WHITEPAPER,
    ),
    Line(
        "/whitepaper history",
        "all editions so far",
        Permission.READ_WHITEPAPER,
    ),
    Line(
        "/whitepaper diff 0.3 0.4",
        "what changed between two editions",
        Permission.READ_WHITEPAPER,
    ),
    Line(
        "/whitepaper recommend",
        "propose a recommendation; with R-3: look at it, answer for your cluster",
        Permission.PROPOSE_RECOMMENDATION,
    ),
    Line(
        "/whitepaper amend R-3",
        "correct an adopted recommendation, or add its evidence",
        Permission.DRAFT_WHITEPAPER,
    ),
    Line(
        "/whitepaper recommendations",
        "all of them: open, adopted, rejected",
        Permission.READ_WHITEPAPER,
    ),
    Line(
        "/whitepaper publish",
        "make it the paper itself (chair, secretariat)",
        Permission.PUBLISH_WHITEPAPER,
    ),
    Line(
        "/whitepaper withdraw 1.0",
        "take a published edition back, and say why",
        Permission.PUBLISH_WHITEPAPER,
    ),
    Line("/whitepaper help", "this list"),
)
