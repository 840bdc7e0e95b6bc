"""The editor's check in Slack, and the modal for the paper's title."""

from collections.abc import Iterator, Mapping

from slack_sdk.models.blocks import Block, ButtonElement
from slack_sdk.models.views import View

from bot.domain.permissions import Permission
from bot.domain.whitepaper import Document, Section
from bot.domain.whitepaper.checks import Finding, Problem
from bot.domain.whitepaper.coverage import Readiness
from bot.domain.whitepaper.document import Advice, CaseBox
from bot.domain.whitepaper.outline import PAPER_TITLE_LIMIT
from templates import forms
from templates.documents import words
from templates.forms import About
from templates.home import buttons as home_buttons
from templates.messages import Post, blocks_of, paragraph, section, spoken
from templates.text import cut, mrkdwn

TITLE = "paper_title"
PREVIEW, WHOLE = 6, 25
_NAME, _ENDING = 80, 40
# The message for each problem, and the label of the button that fixes it.
_TEXTS: Mapping[Problem, tuple[str, str]] = {
    Problem.DEFAULT_TITLE: (
        "The paper still has its default title. What should it be called?",
        "Set title",
    ),
    Problem.TITLE_IS_LINK: ("{name}: the title is a link or a file name.", "Edit"),
    Problem.TITLE_CUT_OFF: ("{name}: the title looks cut off.", "Edit"),
    Problem.OTHER_LANGUAGE: (
        "{name}: the {field} doesn't seem to be in the paper's language.",
        "Edit",
    ),
    Problem.UNFINISHED: ("{name}: the text ends mid-sentence (“…{ending}”).", "Edit"),
    Problem.NOTE_TO_SELF: ("{name} still says “{detail}”.", "Edit"),
    Problem.NOT_PRINTED: (
        "{name} mentions {detail}, which readers won't find in this paper.",
        "Edit",
    ),
    Problem.WRONG_COUNT: ("{name} says {detail}.", "Edit"),
    Problem.NO_EVIDENCE: ("{name} has no supporting practices.", "Add evidence"),
    Problem.NO_SUMMARY: (
        (
            "No one has written the summary yet, so I've drafted one from the "
            "practices and recommendations. Use it as a starting point and add why "
            "the subject matters now."
        ),
        "Write summary",
    ),
    Problem.NO_RECOMMENDATION: ("The paper has no recommendations yet.", "Add one"),
    Problem.NO_CONTACT: ("The paper has no contact address.", "Add contact"),
    Problem.NO_REASON: ("{name} has no rationale.", "Add rationale"),
    Problem.TOO_LONG: ("{name} runs to more than two pages.", "Shorten"),
    Problem.UNWRITTEN: ("{name} is empty, so readers won't see it.", "Write"),
    Problem.INTERNAL_SECTIONS: (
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
    Problem.NO_RECOMMENDATION: "/whitepaper recommend",
    Problem.INTERNAL_SECTIONS: "/whitepaper outline",
}


def run(label: str, command: str, sig_id: int, *, main: bool = False) -> ButtonElement:
    """Return a button that runs a command for a group."""
    action, style = home_buttons.WISHES[0], "primary" if main else None
    return home_buttons.button(label, action, sig_id, about=command, style=style)


def report(found: Readiness, *, most: int = WHOLE) -> Post:
    """Return the editor's check as a message."""
    listed = blocks(found, most=most)
    if not listed:
        return paragraph("*Editor's check:* I found nothing to fix.")
    head = "*Editor's check*, most important first:"
    lines = [text for text, _ in _items(found)][:most]
    return Post.of(head, listed, text=spoken(head, *lines))


def blocks(found: Readiness, *, most: int) -> list[Block]:
    """Return the first findings, each with a button that fixes it."""
    items = [*_items(found)]
    shown = [section(text, fix) for text, fix in items[:most]]
    if len(items) <= most:
        return blocks_of(shown)
    if most < WHOLE:
        return blocks_of(shown, run("Show more", "/whitepaper check", found.sig_id))
    more = f"{len(items) - most} more will appear as you fix these."
    return blocks_of(shown, forms.note(more))


def _items(readiness: Readiness) -> Iterator[tuple[str, ButtonElement | None]]:
    """Yield publishing blockers, then other findings; only editors get buttons."""
    is_editor = Permission.DRAFT_WHITEPAPER in readiness.allowed
    leads = Permission.OUTLINE_WHITEPAPER in readiness.allowed
    for text, label, command in (
        *_blockers(readiness),
        *map(_finding, readiness.findings),
    ):
        is_allowed = leads if command == "/whitepaper title" else is_editor
        yield text, run(label, command, readiness.sig_id) if is_allowed else None


def _blockers(readiness: Readiness) -> Iterator[tuple[str, str, str]]:
    if readiness.conflicts:
        many = words.count(readiness.conflicts, "section has", "sections have")
        text = f":warning: {many} conflicting versions."
        yield text, "Resolve", "/whitepaper conflicts"
    if readiness.unplaced:
        text = ":warning: Some imported text hasn't been placed in a section yet."
        yield text, "Open", "/whitepaper edit unplaced"
    if not readiness.practices:
        text = ":warning: The paper has no accepted practices yet."
        yield text, "Share a practice", "/practice new"


def _finding(finding: Finding) -> tuple[str, str, str]:
    problem, detail = finding.problem, finding.detail
    match finding.subject:
        case CaseBox(content=content, ref=ref):
            name, command = _name(content.title, ref), f"/practice edit {ref}"
        case Advice(recommendation=item):
            name, command = _name(item.title, item.ref), f"/whitepaper amend {item.ref}"
        case Section(title=title, key=key):
            name, command = _name(title), f"/whitepaper edit {key}"
        case _:
            name, command = "", _COMMANDS.get(problem, "/whitepaper title")
    text, label = _TEXTS[problem]
    ending = " ".join(detail[-_ENDING:].split()[-5:])
    values = {"detail": cut(detail, _NAME), "ending": ending}
    values["field"] = _FIELDS.get(detail, values["detail"])
    escaped = {key: mrkdwn(value) for key, value in values.items()}
    return text.format(name=name, **escaped), label, command


def _name(title: str, ref: str = "") -> str:
    return f"*{mrkdwn(cut(title, _NAME))}*" + (f" ({ref})" if ref else "")


def title_form(about: About, paper: Document) -> View:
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
    return forms.modal(TITLE, about, inputs, title="White paper title")


def retitled(title: str, sig_id: int) -> Post:
    """Confirm the new title and offer to create a draft."""
    text = f"Saved. The next draft will be called *{mrkdwn(title)}*."
    return paragraph(text, run("Create draft", "/whitepaper draft", sig_id, main=True))
