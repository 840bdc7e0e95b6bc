"""The editor's check in Slack, and the modal for the paper's title."""

from collections.abc import Iterator, Mapping

from slack_sdk.models.blocks import Block, ButtonElement
from slack_sdk.models.views import View

from bot.domain.common.permissions import Permission
from bot.domain.whitepaper import Document, Section
from bot.domain.whitepaper.checks import EditorFinding, PaperProblem
from bot.domain.whitepaper.coverage import Readiness
from bot.domain.whitepaper.document import CaseBox, PrintedRecommendation
from bot.domain.whitepaper.outline import PAPER_TITLE_LIMIT
from templates.common import buttons as home_buttons
from templates.common import forms
from templates.common import words as common_words
from templates.common.forms import RecordModalState
from templates.common.messages import Post, blocks_of, fallback_text, paragraph, section
from templates.common.text import mrkdwn, truncate
from templates.whitepaper.documents import words

TITLE = "paper_title"
PREVIEW, FULL_REPORT = 6, 25
_NAME_LIMIT, _ENDING_LIMIT = 80, 40
# The message for each problem, and the label of the button that fixes it.
_TEXTS: Mapping[PaperProblem, tuple[str, str]] = {
    PaperProblem.DEFAULT_TITLE: (
        "The paper still has its default title. What should it be called?",
        "Set title",
    ),
    PaperProblem.TITLE_IS_LINK: ("{name}: the title is a link or a file name.", "Edit"),
    PaperProblem.TITLE_CUT_OFF: ("{name}: the title looks cut off.", "Edit"),
    PaperProblem.OTHER_LANGUAGE: (
        "{name}: the {field} doesn't seem to be in the paper's language.",
        "Edit",
    ),
    PaperProblem.UNFINISHED: (
        "{name}: the text ends mid-sentence (“…{ending}”).",
        "Edit",
    ),
    PaperProblem.NOTE_TO_SELF: ("{name} still says “{detail}”.", "Edit"),
    PaperProblem.NOT_PRINTED: (
        "{name} mentions {detail}, which readers won't find in this paper.",
        "Edit",
    ),
    PaperProblem.WRONG_COUNT: ("{name} says {detail}.", "Edit"),
    PaperProblem.NO_EVIDENCE: ("{name} has no supporting practices.", "Add evidence"),
    PaperProblem.NO_SUMMARY: (
        (
            "No one has written the summary yet, so I've drafted one from the "
            "practices and recommendations. Use it as a starting point and add why "
            "the subject matters now."
        ),
        "Write summary",
    ),
    PaperProblem.NO_RECOMMENDATION: (
        "The paper has no recommendations yet.",
        "Add one",
    ),
    PaperProblem.NO_CONTACT: ("The paper has no contact address.", "Add contact"),
    PaperProblem.NO_REASON: ("{name} has no rationale.", "Add rationale"),
    PaperProblem.TOO_LONG: ("{name} runs to more than two pages.", "Shorten"),
    PaperProblem.UNWRITTEN: ("{name} is empty, so readers won't see it.", "Write"),
    PaperProblem.INTERNAL_SECTIONS: (
        (
            "Your outline includes internal sections, such as the methodology or the "
            "meeting log. The standard outline leaves them out and keeps all your "
            "text."
        ),
        "View outline",
    ),
}
_FIELDS = {"evidence": "result", "transfer": "advice for others", "": "text"}
# The command that fixes each paper-wide problem.
_COMMANDS = {
    PaperProblem.NO_RECOMMENDATION: "/whitepaper recommend",
    PaperProblem.INTERNAL_SECTIONS: "/whitepaper outline",
}
# The commands that not every editor may run.
_PERMISSIONS = {
    "/whitepaper title": Permission.OUTLINE_WHITEPAPER,
    "/practice review": Permission.MANAGE_CLUSTERS,
}


def command_button(
    label: str, command: str, sig_id: int, *, main: bool = False
) -> ButtonElement:
    """Return a button that runs a command for a group."""
    action, style = home_buttons.INTENT_ACTIONS[0], "primary" if main else None
    return home_buttons.button(label, action, sig_id, argument=command, style=style)


def check_report(readiness: Readiness, *, limit: int = FULL_REPORT) -> Post:
    """Return the editor's check as a message."""
    findings = blocks(readiness, limit=limit)
    if not findings:
        return paragraph("*Editor's check:* I found nothing to fix.")
    head = "*Editor's check*, most important first:"
    lines = [text for text, _ in _items(readiness)][:limit]
    return Post.of(head, findings, text=fallback_text(head, *lines))


def blocks(readiness: Readiness, *, limit: int) -> list[Block]:
    """Return the first findings, each with a button that fixes it."""
    items = [*_items(readiness)]
    rows = [section(text, fix) for text, fix in items[:limit]]
    if len(items) <= limit:
        return blocks_of(rows)
    if limit < FULL_REPORT:
        return blocks_of(
            rows, command_button("Show more", "/whitepaper check", readiness.sig_id)
        )
    more = f"{len(items) - limit} more will appear as you fix these."
    return blocks_of(rows, forms.note(more))


def _items(readiness: Readiness) -> Iterator[tuple[str, ButtonElement | None]]:
    """Yield publishing blockers, then other findings; a button needs permission."""
    for text, label, command in (
        *_blockers(readiness),
        *_unconfirmed_clusters(readiness),
        *map(_finding, readiness.findings),
    ):
        permission = _PERMISSIONS.get(command, Permission.DRAFT_WHITEPAPER)
        fix = command_button(label, command, readiness.sig_id)
        yield text, fix if permission in readiness.allowed else None


def _unconfirmed_clusters(readiness: Readiness) -> Iterator[tuple[str, str, str]]:
    if names := [truncate(name, _NAME_LIMIT) for name in readiness.unconfirmed]:
        clusters = mrkdwn(common_words.first_of(names, PREVIEW))
        text = f"Not listed as members until they're confirmed: {clusters}."
        yield text, "Review", "/practice review"


def _blockers(readiness: Readiness) -> Iterator[tuple[str, str, str]]:
    if readiness.conflicts:
        sections = common_words.count(
            readiness.conflicts, "section has", "sections have"
        )
        text = f":warning: {sections} conflicting versions."
        yield text, "Resolve", "/whitepaper conflicts"
    if readiness.unplaced:
        text = ":warning: Some imported text hasn't been placed in a section yet."
        yield text, "Open", "/whitepaper edit unplaced"
    if not readiness.practices:
        text = ":warning: The paper has no accepted practices yet."
        yield text, "Share a practice", "/practice new"


def _finding(finding: EditorFinding) -> tuple[str, str, str]:
    problem, detail = finding.problem, finding.detail
    match finding.subject:
        case CaseBox(content=content, ref=ref):
            name, command = _name(content.title, ref), f"/practice edit {ref}"
        case PrintedRecommendation(recommendation=item):
            name, command = _name(item.title, item.ref), f"/whitepaper amend {item.ref}"
        case Section(title=title, key=key):
            name, command = _name(title), f"/whitepaper edit {key}"
        case _:
            name, command = "", _COMMANDS.get(problem, "/whitepaper title")
    text, label = _TEXTS[problem]
    ending = " ".join(detail[-_ENDING_LIMIT:].split()[-5:])
    values = {"detail": truncate(detail, _NAME_LIMIT), "ending": ending}
    values["field"] = _FIELDS.get(detail, values["detail"])
    escaped = {key: mrkdwn(value) for key, value in values.items()}
    return text.format(name=name, **escaped), label, command


def _name(title: str, ref: str = "") -> str:
    return f"*{mrkdwn(truncate(title, _NAME_LIMIT))}*" + (f" ({ref})" if ref else "")


def title_form(state: RecordModalState, paper: Document) -> View:
    """Return the modal for title, subtitle and contact, with their current values."""
    limit = PAPER_TITLE_LIMIT
    example = "For example: Bringing digital care to every region."
    contact = (
        "Appears in the white paper and the position paper, for example an email "
        "address. Only name a person with their consent."
    )
    inputs = (
        forms.text(
            "title", "Title", paper.title, limit=limit, required=True, hint=example
        ),
        forms.text("subtitle", "Subtitle", words.subtitle(paper), limit=limit),
        forms.text("contact", "Contact", paper.contact, limit=limit, hint=contact),
    )
    return forms.modal(TITLE, state, inputs, title="White paper title")


def title_saved(title: str, sig_id: int) -> Post:
    """Confirm the new title and offer to create a draft."""
    text = f"Saved. The next draft will be called *{mrkdwn(title)}*."
    return paragraph(
        text, command_button("Create draft", "/whitepaper draft", sig_id, main=True)
    )
