"""The editor's check in Slack, and the modal for the paper's title."""

from collections.abc import Iterator, Mapping
from dataclasses import replace
from types import MappingProxyType
from typing import NamedTuple

from slack_sdk.models.blocks import Block, ButtonElement
from slack_sdk.models.views import View

from bot.domain.common.permissions import Permission, who_may
from bot.domain.practices.content import LABELS
from bot.domain.whitepaper import Section, colours
from bot.domain.whitepaper.coverage import Readiness
from bot.domain.whitepaper.document import CaseBox, Document, PrintedRecommendation
from bot.domain.whitepaper.editors_check.checks import (
    EditorFinding,
    GroupPurpose,
    PaperProblem,
)
from bot.domain.whitepaper.editors_check.withheld_text import sentence_checksum
from bot.domain.whitepaper.outline import PAPER_TITLE_LIMIT
from templates.common import forms
from templates.common import words as wording
from templates.common.button_values import ButtonValue
from templates.common.buttons import command_button
from templates.common.forms import RecordModalState
from templates.common.messages import (
    Confirm,
    Post,
    blocks_of,
    button,
    fallback_text,
    paragraph,
    row,
    section,
)
from templates.common.text import mrkdwn, truncate
from templates.common.typesetter import GlyphReplacer
from templates.whitepaper.documents import words

TITLE = "paper_title"
OWN_WORDING = "paper_own_wording"
PREVIEW = 6
FULL_REPORT = 25
_NAME_LIMIT = 80
_ENDING_LIMIT = 40
_SENTENCE_LIMIT = 300
_MAX_REFS = 10
_MAX_EVIDENCE = 30
_EDIT_PURPOSE = "/sig setup"
# The message for each problem.
_TEXTS: Mapping[PaperProblem, str] = {
    PaperProblem.WITHHELD_TEXT: (
        ":warning: {name} has a sentence from {sources}, which has been withdrawn or "
        "is only for the group. Remove it before you publish: “{sentence}”"
    ),
    PaperProblem.CONTACT_DETAILS: (
        "{name} contains contact details that would be published: {detail}"
    ),
    PaperProblem.WRAPPED_LINK: (
        "{name} has a link from an email scanner, which may identify the email's "
        "recipient. Please replace it with the original link: {detail}"
    ),
    PaperProblem.WRONG_FIGURE: (
        "{name} says “{detail}”, but I can't find that figure in {sources}."
    ),
    PaperProblem.WRONG_QUOTATION: (
        "{name} quotes “{detail}”, but I can't find those words in {sources}."
    ),
    PaperProblem.DEFAULT_TITLE: "The paper still has its default title.",
    PaperProblem.TITLE_IS_LINK: "{name}: the title is a link or a file name.",
    PaperProblem.TITLE_CUT_OFF: "{name}: the title looks cut off.",
    PaperProblem.OTHER_LANGUAGE: (
        "{name}: the {field} doesn't seem to be in the paper's language."
    ),
    PaperProblem.FOREIGN_SENTENCE: (
        "{name}: this sentence doesn't seem to be in the paper's language: “{detail}”"
    ),
    PaperProblem.UNFINISHED: "{name}: the text ends mid-sentence (“…{ending}”).",
    PaperProblem.NOTE_TO_SELF: "{name} still says “{detail}”.",
    PaperProblem.DELETED_NAME: (
        "{name} has “[…]”, which may stand for a deleted name. Check the wording, "
        "and that no image shows the person."
    ),
    PaperProblem.NOT_PRINTED: (
        "{name} mentions {detail}, which readers won't find in this paper."
    ),
    PaperProblem.FIXED_NUMBER: (
        "{name} says “{detail}”, but numbers change when you publish. Refer to it "
        "as in the draft (such as P-7 or R-2), and I'll update the number."
    ),
    PaperProblem.NO_SUPPORT: "{name}: no cluster has endorsed this wording.",
    PaperProblem.NO_COUNTRY: (
        "{name} has no country, so the map and the count of countries leave it out."
    ),
    PaperProblem.NO_THEME: "No theme has been set for {records}.",
    PaperProblem.NO_DIFFICULTY_KIND: (
        "No kind of difficulty has been set for {records}."
    ),
    PaperProblem.UNANSWERED_OBSTACLE: (
        "{records} report difficulties with {detail}. Should a recommendation follow?"
    ),
    PaperProblem.OUTDATED_OBSTACLE: (
        "{name} discusses {detail}, but fewer than two practices report that obstacle."
    ),
    PaperProblem.QUOTATION_GONE: (
        "{name} no longer quotes {records} under {detail}. Does your text still fit?"
    ),
    PaperProblem.WRONG_COUNT: "{name} says {detail}.",
    PaperProblem.OUTDATED_LINE: (
        "{name} says “{sentence}”, but {sources} has since been reworded: “{original}”"
    ),
    PaperProblem.OUTDATED_TITLE: (
        "{name}: the title doesn't seem to match the text: “{original}”"
    ),
    PaperProblem.DROPPED_RECORD: (
        "{name} says “{sentence}”, but {sources} is no longer in the paper."
    ),
    PaperProblem.REPLACED_NEWS: (
        "{name}: the edited “What is new” isn't printed, because it names a record "
        "that is no longer in the paper. Its wording is in the section's history."
    ),
    PaperProblem.OUTDATED_NEWS: (
        "{name}: “What is new” may be out of date. This edition now {sentence}."
    ),
    PaperProblem.NOT_FIRST_EDITION: (
        "{name} says “{sentence}”, but an edition has already been published."
    ),
    PaperProblem.WRONG_COUNTRIES: (
        "{name} lists {sentence}, but the practices are from {original}."
    ),
    PaperProblem.OUTDATED_PLAN: (
        "{name} has a plan for a year that has passed: “{sentence}”"
    ),
    PaperProblem.NO_EVIDENCE: "{name} has no supporting practices in the paper.",
    PaperProblem.NO_SUMMARY: (
        "No one has written the summary yet, so I've drafted one from the "
        "practices and recommendations. Use it as a starting point and add why "
        "the subject matters now."
    ),
    PaperProblem.NO_RECOMMENDATION: "No recommendations are recorded as adopted yet.",
    PaperProblem.NO_CONTACT: "The paper has no contact address.",
    PaperProblem.NO_REASON: "{name} has no rationale.",
    PaperProblem.TOO_LONG: "{name} runs to more than two pages.",
    PaperProblem.SPECIAL_CHARACTERS: (
        "{name} has characters that the PDF's fonts lack, so I replace them: {detail}"
    ),
    PaperProblem.UNWRITTEN: "{name} hasn't been written yet.",
    PaperProblem.INTERNAL_SECTIONS: (
        "Your outline includes internal sections, such as the methodology or the "
        "meeting log. The standard outline leaves them out and keeps all your "
        "text."
    ),
}
# The label of the button that fixes a problem, unless it is "Edit".
_BUTTON_LABELS = {
    PaperProblem.DEFAULT_TITLE: "Set title",
    PaperProblem.NO_SUPPORT: "Open",
    PaperProblem.NO_COUNTRY: "Add country",
    PaperProblem.NO_THEME: "Set themes",
    PaperProblem.NO_DIFFICULTY_KIND: "Set kinds",
    PaperProblem.UNANSWERED_OBSTACLE: "Propose a recommendation",
    PaperProblem.NO_EVIDENCE: "Add evidence",
    PaperProblem.NO_SUMMARY: "Write summary",
    PaperProblem.NO_RECOMMENDATION: "Add one",
    PaperProblem.NO_CONTACT: "Add contact",
    PaperProblem.NO_REASON: "Add rationale",
    PaperProblem.TOO_LONG: "Shorten",
    PaperProblem.UNWRITTEN: "Write",
    PaperProblem.INTERNAL_SECTIONS: "View outline",
}
_DIFFERENT_FIGURE = "{name} says “{detail}”, but {sources} says: “{original}”"
_FIELDS = {name: f"text under “{label}”" for name, label in LABELS.items()} | {
    "": "text",
    "title": "title",
    "summary": "summary",
}
# The command that fixes each paper-wide problem.
_COMMANDS = {
    PaperProblem.NO_RECOMMENDATION: "/whitepaper recommend",
    PaperProblem.UNANSWERED_OBSTACLE: "/whitepaper recommend {refs}",
    PaperProblem.INTERNAL_SECTIONS: "/whitepaper outline",
    PaperProblem.NO_THEME: "/practice themes",
    PaperProblem.NO_DIFFICULTY_KIND: "/practice difficulties",
}
# The commands that not every editor may run.
_PERMISSIONS = {
    "/whitepaper title": Permission.OUTLINE_WHITEPAPER,
    _EDIT_PURPOSE: Permission.CHANGE_GROUP,
    "/practice review": Permission.MANAGE_CLUSTERS,
}
_CONFIRM_WORDING = Confirm(
    "Is this the group's own wording?",
    "Confirm only if the sentence wasn't taken from the practice. It can then be "
    "published, and I'll log your confirmation.",
    "Confirm",
    "Cancel",
)


class WordingButton(ButtonValue, template="{sig_id}:{checksum}"):
    """The sentence to confirm as the group's own wording."""

    sig_id: int
    checksum: str


class _Item(NamedTuple):
    """A finding in plain text; ``template`` has placeholders for ``values``."""

    template: str
    label: str
    command: str
    values: Mapping[str, str] = MappingProxyType({})
    title: str = ""
    ref: str = ""
    withheld: str = ""

    def as_mrkdwn(self) -> str:
        values = {key: mrkdwn(value) for key, value in self.values.items()}
        return self._format(f"*{mrkdwn(self.title)}*", values)

    def as_plain_text(self) -> str:
        return self._format(self.title, self.values).replace(":warning:", "Warning:")

    def _format(self, title: str, values: Mapping[str, str]) -> str:
        name = f"{title} ({self.ref})" if self.ref else title
        return self.template.format(name=name, **values)


def check_report(readiness: Readiness, *, limit: int = FULL_REPORT) -> Post:
    """Return the editor's check as a message."""
    findings = blocks(readiness, limit=limit)
    if not findings:
        return paragraph("*Editor's check:* I found nothing to fix.")
    head = "*Editor's check*, most important first:"
    lines = [item.as_mrkdwn() for item in _all_items(readiness)][:limit]
    return Post.of(head, findings, text=fallback_text(head, *lines))


def plain_text(readiness: Readiness) -> str:
    """Return all findings for a terminal, each with the command that fixes it."""
    lines = [
        f"- {item.as_plain_text()}\n  {item.label}: {item.command}"
        for item in _all_items(readiness)
    ]
    return "\n".join(lines) or "The editor's check found nothing to fix."


def blocks(readiness: Readiness, *, limit: int) -> list[Block]:
    """Return the first findings, each with a button that fixes it."""
    items = [*_all_items(readiness)]
    rows: list[Block] = []
    may_confirm = Permission.PUBLISH_WHITEPAPER in readiness.allowed
    for position, item in enumerate(items[:limit]):
        rows.append(_with_fix(item, readiness))
        # A second block for every finding would not fit in a message.
        if item.withheld and may_confirm and position < PREVIEW:
            rows += row(_own_wording(item.withheld, readiness.sig_id))
    if len(items) <= limit:
        return blocks_of(rows)
    if limit < FULL_REPORT:
        return blocks_of(
            rows, command_button("Show more", "/whitepaper check", readiness.sig_id)
        )
    more = f"{len(items) - limit} more will appear as you fix these."
    return blocks_of(rows, forms.note(more))


def withheld_sentence(title: str, ref: str, sentence: str, *, sig_id: int) -> Post:
    """Tell the chair which sentence in the finished paper has stopped publication."""
    text = _TEXTS[PaperProblem.WITHHELD_TEXT].format(
        name=f"*{mrkdwn(truncate(title, _NAME_LIMIT))}*",
        sources=ref,
        sentence=mrkdwn(truncate(sentence, _SENTENCE_LIMIT)),
    )
    return paragraph(
        f"Nothing has been published.\n{text}", _own_wording(sentence, sig_id)
    )


def wording_confirmed(sig_id: int, *, is_logged: bool) -> Post:
    """Say that a sentence no longer blocks publishing."""
    text = "This sentence no longer blocks publishing."
    if is_logged:
        text = f"I've logged your confirmation. {text}"
    return paragraph(text, command_button("Publish…", "/whitepaper publish", sig_id))


def _own_wording(sentence: str, sig_id: int) -> ButtonElement:
    value = WordingButton(sig_id=sig_id, checksum=sentence_checksum(sentence))
    return button(
        "This is our own wording", OWN_WORDING, value, confirm=_CONFIRM_WORDING
    )


def _with_fix(item: _Item, readiness: Readiness) -> Block:
    """Return a finding with its button, or say who has one that an editor lacks."""
    permission = _PERMISSIONS.get(item.command, Permission.DRAFT_WHITEPAPER)
    text = item.as_mrkdwn()
    if permission in readiness.allowed:
        return section(text, command_button(item.label, item.command, readiness.sig_id))
    if item.command in _PERMISSIONS:
        text += f" Only {wording.inside(who_may(permission))} can change this."
    return section(text)


def _all_items(readiness: Readiness) -> Iterator[_Item]:
    """Yield publishing blockers, then other findings."""
    yield from _blockers(readiness)
    if names := [truncate(name, _NAME_LIMIT) for name in readiness.unconfirmed]:
        text = "Not listed as members until they're confirmed: {clusters}."
        values = {"clusters": wording.first_of(names, PREVIEW)}
        yield _Item(text, "Review", "/practice review", values)
    yield from map(_finding, readiness.findings)
    yield from _replaced_characters(readiness)


def _replaced_characters(readiness: Readiness) -> Iterator[_Item]:
    """Yield an item for each text with characters that the PDF's fonts lack."""
    for finding in readiness.special_characters:
        replacer = GlyphReplacer()
        replacer(finding.detail)
        examples = [
            f"{item.character} as {item.words}" if item.words else item.character
            for item in replacer.replaced()
        ]
        if examples:
            yield _finding(replace(finding, detail=", ".join(examples[:PREVIEW])))


def _blockers(readiness: Readiness) -> Iterator[_Item]:
    if readiness.conflicts:
        sections = wording.count(readiness.conflicts, "section has", "sections have")
        text = f":warning: {sections} conflicting versions."
        yield _Item(text, "Resolve", "/whitepaper conflicts")
    if readiness.unplaced:
        text = ":warning: Some imported text hasn't been placed in a section yet."
        yield _Item(text, "Open", "/whitepaper edit unplaced")
    if not readiness.practices:
        text = ":warning: The paper has no accepted practices yet."
        yield _Item(text, "Share a practice", "/practice new")


def _finding(finding: EditorFinding) -> _Item:
    template = _TEXTS[finding.problem]
    label = _BUTTON_LABELS.get(finding.problem, "Edit")
    if finding.original and finding.problem is PaperProblem.WRONG_FIGURE:
        template = _DIFFERENT_FIGURE
    title, ref = _title_and_ref(finding)
    detail = truncate(finding.detail, _NAME_LIMIT)
    values = {
        "detail": detail,
        "sentence": truncate(finding.detail, _SENTENCE_LIMIT),
        "original": truncate(finding.original, _SENTENCE_LIMIT),
        "ending": " ".join(finding.detail[-_ENDING_LIMIT:].split()[-5:]),
        "field": _FIELDS.get(finding.detail, detail),
        "sources": " or ".join(finding.refs[:PREVIEW]),
        "records": wording.first_of(finding.refs, _MAX_REFS),
    }
    title = truncate(title, _NAME_LIMIT)
    withheld = finding.detail if finding.problem is PaperProblem.WITHHELD_TEXT else ""
    return _Item(template, label, _command(finding), values, title, ref, withheld)


def _title_and_ref(finding: EditorFinding) -> tuple[str, str]:
    match finding.subject:
        case CaseBox(content=content, ref=ref):
            return content.title, ref
        case PrintedRecommendation(recommendation=item):
            return item.title, item.ref
        case Section(title=title):
            return title, ""
        case GroupPurpose():
            return "The group's purpose", ""
        case _:
            return "The title page", ""


def _command(finding: EditorFinding) -> str:
    """Return the command that fixes a problem."""
    match finding.subject:
        case CaseBox(ref=ref):
            return f"/practice edit {ref}"
        case PrintedRecommendation(ref=ref):
            if finding.problem is PaperProblem.NO_SUPPORT:
                return f"/whitepaper recommend {ref}"  # its card offers a consultation
            return f"/whitepaper amend {ref}"
        case Section(key=key):
            return f"/whitepaper edit {key}"
        case GroupPurpose():
            return _EDIT_PURPOSE
        case _:
            command = _COMMANDS.get(finding.problem, "/whitepaper title")
            return command.format(refs=" ".join(finding.refs[:_MAX_EVIDENCE]))


def title_form(state: RecordModalState, paper: Document) -> View:
    """Return the modal for the paper's title, subtitle, contact and accent colour."""
    limit = PAPER_TITLE_LIMIT
    example = "For example: Bringing digital care to every region."
    contact = (
        "Appears in the white paper and the position paper, for example an email "
        "address. Only name a person with their consent."
    )
    colour = (
        f"For the cover and headings: {', '.join(colours.NAMED)}, or a code such as "
        "#00666B. A light colour is darkened so that text stays readable."
    )
    inputs = (
        forms.text(
            "title", "Title", paper.title, limit=limit, required=True, hint=example
        ),
        forms.text("subtitle", "Subtitle", words.subtitle(paper), limit=limit),
        forms.text("contact", "Contact", paper.contact, limit=limit, hint=contact),
        forms.text("accent", "Colour", paper.accent, limit=colours.LIMIT, hint=colour),
    )
    return forms.modal(TITLE, state, inputs, title="White paper title")


def title_saved(title: str, sig_id: int) -> Post:
    """Confirm the new title and offer to create a draft."""
    text = f"Saved. The next draft will be called *{mrkdwn(title)}*."
    return paragraph(
        text, command_button("Create draft", "/whitepaper draft", sig_id, main=True)
    )
