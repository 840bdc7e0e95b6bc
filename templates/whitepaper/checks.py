"""The editor's check in Slack, and the form for the title of the paper."""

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
# What is said about each problem, and the label of the button that fixes it.
_TEXTS: Mapping[Problem, tuple[str, str]] = {
    Problem.DEFAULT_TITLE: (
        "The paper still has its default title. What should it be called?",
        "Set title",
    ),
    Problem.TITLE_IS_LINK: ("{name}: the title is a link or a file name.", "Edit"),
    Problem.TITLE_CUT_OFF: ("{name}: the title looks cut off.", "Edit"),
    Problem.OTHER_LANGUAGE: (
        "{name}: the {field} seems to be in another language than the paper.",
        "Edit",
    ),
    Problem.UNFINISHED: ("{name}: the text ends mid-sentence (“…{ending}”).", "Edit"),
    Problem.NOTE_TO_SELF: ("{name} still says “{detail}”.", "Edit"),
    Problem.NOT_PRINTED: ("{name} mentions {detail}, not in this paper.", "Edit"),
    Problem.WRONG_COUNT: ("{name} says {detail}.", "Edit"),
    Problem.NO_EVIDENCE: ("{name} has no practice as evidence.", "Add evidence"),
    Problem.NO_SUMMARY: (
        (
            "Nobody has written the summary yet. I've drafted one from the practices "
            "and recommendations. Start from that, and add why the subject matters now."
        ),
        "Write summary",
    ),
    Problem.NO_RECOMMENDATION: ("The paper makes no recommendation yet.", "Add one"),
    Problem.NO_CONTACT: ("The paper has no contact address.", "Add contact"),
    Problem.NO_REASON: ("{name} gives no reason.", "Add reason"),
    Problem.TOO_LONG: ("{name} runs to more than two pages.", "Shorten"),
    Problem.UNWRITTEN: ("{name} is empty, so readers won't see it.", "Write"),
    Problem.INTERNAL_SECTIONS: (
        (
            "Your outline includes internal matters such as the method or the meeting "
            "log. The standard outline leaves them out and keeps all your text."
        ),
        "See outlines",
    ),
}
_FIELDS = {"evidence": "result", "transfer": "advice for others", "": "text"}
# What fixes a problem of the whole paper.
_COMMANDS = {
    Problem.NO_RECOMMENDATION: "/whitepaper recommend",
    Problem.INTERNAL_SECTIONS: "/whitepaper outline",
}


def run(label: str, command: str, sig_id: int, *, main: bool = False) -> ButtonElement:
    """Return a button that runs a command for a group."""
    action, style = home_buttons.WISHES[0], "primary" if main else None
    return home_buttons.button(label, action, sig_id, about=command, style=style)


def report(found: Readiness, *, most: int = WHOLE) -> Post:
    """Return the check as a message of its own."""
    listed = blocks(found, most=most)
    if not listed:
        return paragraph("*Editor's check:* I found nothing to fix.")
    head = "*Editor's check*, most important first:"
    lines = [text for text, _ in _items(found)][:most]
    return Post.of(head, listed, text=spoken(head, *lines))


def blocks(found: Readiness, *, most: int) -> list[Block]:
    """Return the first items, each with the button that fixes it."""
    items = [*_items(found)]
    shown = [section(text, fix) for text, fix in items[:most]]
    if len(items) <= most:
        return blocks_of(shown)
    if most < WHOLE:
        return blocks_of(shown, run("Show more", "/whitepaper check", found.sig_id))
    more = f"{len(items) - most} more will appear as you fix these."
    return blocks_of(shown, forms.note(more))


def _items(found: Readiness) -> Iterator[tuple[str, ButtonElement | None]]:
    """Yield what blocks publishing, then the findings; editors get the buttons."""
    is_editor = Permission.DRAFT_WHITEPAPER in found.allowed
    leads = Permission.OUTLINE_WHITEPAPER in found.allowed
    for text, label, command in (*_blockers(found), *map(_finding, found.findings)):
        may = leads if command == "/whitepaper title" else is_editor
        yield text, run(label, command, found.sig_id) if may else None


def _blockers(found: Readiness) -> Iterator[tuple[str, str, str]]:
    if found.conflicts:
        many = words.count(found.conflicts, "section has", "sections have")
        text = f":warning: {many} two texts to choose from."
        yield text, "Choose", "/whitepaper conflicts"
    if found.unplaced:
        text = ":warning: Some imported text has no place in the paper yet."
        yield text, "Open it", "/whitepaper edit unplaced"
    if not found.practices:
        text = ":warning: The paper has no accepted practice yet."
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
    said = {"detail": cut(detail, _NAME), "ending": ending}
    said["field"] = _FIELDS.get(detail, said["detail"])
    escaped = {key: mrkdwn(value) for key, value in said.items()}
    return text.format(name=name, **escaped), label, command


def _name(title: str, ref: str = "") -> str:
    return f"*{mrkdwn(cut(title, _NAME))}*" + (f" ({ref})" if ref else "")


def title_form(about: About, paper: Document) -> View:
    """Ask for the title, subtitle and contact, starting from what is printed now."""
    limit = PAPER_TITLE_LIMIT
    example = "For example: Bringing digital care to every region."
    contact = (
        "Printed in the white paper and the position paper, for example an e-mail "
        "address. Name a person only if they agree."
    )
    inputs = (
        forms.text(
            "title", "Title", paper.title, limit=limit, required=True, hint=example
        ),
        forms.text("subtitle", "Subtitle", words.subtitle(paper), limit=limit),
        forms.text("contact", "Contact", paper.contact, limit=limit, hint=contact),
    )
    return forms.modal(TITLE, about, inputs, title="Title of the paper")


def retitled(title: str, sig_id: int) -> Post:
    """Confirm the title, and offer a draft that has it."""
    text = f"Saved. The next draft will be called *{mrkdwn(title)}*."
    return paragraph(text, run("Draft again", "/whitepaper draft", sig_id, main=True))
