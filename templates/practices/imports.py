"""Views for importing a practice from an offline form or a Slack message."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from typing import Any, NamedTuple

from slack_sdk.models.views import View

from bot.domain.common.rich_text import RichDocument, from_slack
from bot.domain.group.models import Sig
from bot.domain.practices import Practice, PracticeContent
from bot.domain.practices.offline_form import ParsedForm, ParsedPractice
from bot.domain.practices.texts import with_document
from templates.common import forms
from templates.common.button_values import read_number, read_text
from templates.common.files import DeliveryMessages
from templates.common.messages import (
    Post,
    button,
    fallback_text,
    paragraph,
    read_value,
    section,
    truncate_list,
)
from templates.common.options import MAX_OPTIONS
from templates.common.text import mrkdwn, truncate
from templates.group.picker import group_menu
from templates.practices import buttons as practice_buttons
from templates.practices import fields, formatting

IMPORT = "practice_import"
CONFIRM_IMPORT = "practice_import_take"
READ_AS = "practice_import_read_as_"
SEND_FORM = "practice_form_send"
FILE = "file"
PASTED = "pasted"
_EXTENSIONS = ("md", "markdown", "csv", "tsv", "txt", "xlsx", "docx", "pdf", "pptx")
_MAX_PROBLEMS = 15
_TITLE_LIMIT = 150
_TEXT_LIMIT = 2600
_INTRODUCTION = (
    "*Upload a document that describes a practice* and I'll fill in the form from it. "
    "You can also send a blank form to someone who doesn't use Slack. Either way, "
    "it's saved as a draft that only you can see until you share it."
)
GROUP_FORM = "practice_which_group"
GROUP = "group"
SAVE_AS = "Save as practice"
SAVING = "Saving the message as a draft…"

SENDING = DeliveryMessages(
    started="I'll send you the blank form in a direct message.",
    progress="Sending you the blank form…",
    done=(
        "Here's the blank form, as a text file and as a spreadsheet. Forward "
        "whichever suits. When it comes back, upload it here or with `/practice "
        "import`."
    ),
    refused=(
        "I don't have permission to upload files here. Ask your Convenor "
        "administrator, who can create the form with `convenor practice form`."
    ),
    uncertain=(
        "Slack didn't confirm the upload. If the form hasn't arrived, try `/practice "
        "import` again."
    ),
    unreachable=(
        "I can't send you direct messages, so I can't send you the form. Ask your "
        "Convenor administrator, who can create it with `convenor practice form`."
    ),
)


class ImportTarget(NamedTuple):
    """The file, group and code page that an import button refers to."""

    file_id: str
    sig_id: int
    page: str | None = None


def import_modal(sig_id: int) -> View:
    """Return the modal that asks for a file to import."""
    send = button("Send me the blank form", SEND_FORM)
    hint = "Word, PDF, PowerPoint, Excel, CSV or text."
    return forms.modal(
        IMPORT,
        {"g": sig_id},
        _INTRODUCTION,
        send,
        forms.file_input(
            FILE, "Description, completed form or spreadsheet", _EXTENSIONS, hint=hint
        ),
        forms.text(PASTED, "Or paste a table", None, limit=3000, lines=True),
        title="Import a practice",
        submit="Continue",
    )


def preview(name: str, form: ParsedForm, file: ImportTarget) -> Post:
    """Preview a completed form, with an import button if it has no errors."""
    text = "\n".join(
        [
            f"*{mrkdwn(name)}*: {summary(form)}.",
            *_problems(form),
            *(_line(practice) for practice in form.practices),
            *(f":information_source: {mrkdwn(note)}" for note in form.notes),
            *_next_steps(form),
        ]
    )
    actions = [
        button(
            encoding.word,
            f"{READ_AS}{index}",
            _value(file._replace(page=encoding.page)),
        )
        for index, encoding in enumerate(form.encodings)
    ]
    if form.is_valid:
        actions = [button("Import", CONFIRM_IMPORT, _value(file), style="primary")]
    return paragraph(truncate(text, _TEXT_LIMIT), *actions)


def _value(file: ImportTarget) -> str:
    payload = {"f": file.file_id, "g": file.sig_id, "e": file.page}
    return forms.pack_metadata(
        {letter: value for letter, value in payload.items() if value}
    )


def read_file(value: str) -> ImportTarget:
    """Decode the value of an import button."""
    payload = read_value(value)
    return ImportTarget(
        file_id=read_text(payload.get("f", "")),
        sig_id=read_number(payload.get("g", 0)),
        page=read_text(payload["e"]) if payload.get("e") else None,
    )


def imported(practices: Sequence[Practice], *, is_repeat: bool) -> Post:
    """Confirm that drafts were imported, each with a button to continue it."""
    amount = "1 draft has" if len(practices) == 1 else f"{len(practices)} drafts have"
    them = "them" if len(practices) > 1 else "it"
    head = f"*{amount} been saved.* Only you can see {them}. "
    if is_repeat:
        head = f"*{amount} already been imported* from this file. "
    head += (
        "Select *Continue* to check the text and confirm that it may be shared and "
        "published."
    )
    lines = [f"• {formatting.title(practice, _TITLE_LIMIT)}" for practice in practices]
    continue_button = partial(
        practice_buttons.button, "Continue", practice_buttons.CONTINUE
    )
    rows = [
        section(formatting.title(practice, _TITLE_LIMIT), continue_button(practice))
        for practice in practices
    ]
    return Post.of(head, rows, text=fallback_text(head, *lines, limit=_TEXT_LIMIT))


def for_sponsor(practice: Practice) -> Post:
    """Notify a sponsor of a practice that the administrator imported for them."""
    by = f" for {mrkdwn(practice.cluster_name)}" if practice.cluster_name else ""
    text = (
        f"A practice has been imported{by}: "
        f"{formatting.title(practice, _TITLE_LIMIT)}. It's a draft that only you can "
        "see. Please check it and confirm that it may be shared and published."
    )
    continue_button = practice_buttons.button(
        "Continue", practice_buttons.CONTINUE, practice, style="primary"
    )
    return paragraph(text, continue_button)


def plain_text(name: str, form: ParsedForm) -> str:
    """Return the preview for the command line."""
    lines = [f"{name}: {summary(form)}"]
    lines += [f"  {problem}" for problem in form.problems]
    lines += [f"  please check: {note}" for note in form.notes]
    for practice in form.practices:
        title = practice.content.title or "(untitled)"
        needs = (
            f" (still needed: {', '.join(practice.missing)})"
            if practice.missing
            else ""
        )
        lines.append(f"  {title}{needs}")
    if form.encodings:
        lines.append(
            "  The file's character encoding is unclear. Choose the correct spelling:"
        )
        lines += [
            f"  “{encoding.word}”: --encoding {encoding.page}"
            for encoding in form.encodings
        ]
    return "\n".join(lines)


def summary(form: ParsedForm) -> str:
    """Return the number of practices and problems in a form, in words."""
    practices = formatting.practice_count(len(form.practices))
    problems = len(form.problems)
    errors = "1 problem" if problems == 1 else f"{problems or 'no'} problems"
    return f"{practices}, {errors}"


def _problems(form: ParsedForm) -> list[str]:
    lines = [f"• {mrkdwn(str(problem))}" for problem in form.problems]
    return truncate_list(lines, _MAX_PROBLEMS, "… and {} more.")


def _line(practice: ParsedPractice) -> str:
    title = truncate(mrkdwn(practice.content.title), _TITLE_LIMIT) or "_Untitled_"
    if not practice.missing:
        return f"{title}: complete."
    return f"{title}. Still needed: {mrkdwn('; '.join(practice.missing))}"


def _next_steps(form: ParsedForm) -> list[str]:
    if form.encodings:
        return [
            (
                "I can't tell which character encoding this file uses. Which spelling "
                "is right?"
            )
        ]
    if form.problems:
        return ["Nothing was saved. Please correct the file and upload it again."]
    if any(practice.missing for practice in form.practices):
        return ["You can add the missing answers in Slack before you submit it."]
    return []


@dataclass(frozen=True, slots=True, kw_only=True)
class GroupChoice:
    """The chosen group and, optionally, the message to save in it."""

    sig_id: int
    document: RichDocument = ()
    permalink: str = ""


def group_modal(
    groups: Sequence[Sig], *, document: RichDocument = (), permalink: str = ""
) -> View:
    """Ask which group to use, carrying the message in an input."""
    blocks = [group_menu(groups[:MAX_OPTIONS])]
    if document:
        content = with_document(PracticeContent(), "description", document)
        blocks.append(fields.input_of("description", content))
    meta = {"l": [permalink]}
    return forms.modal(
        GROUP_FORM, meta, blocks, title="Share a practice", submit="Continue"
    )


def read_group_choice(view: Mapping[str, Any]) -> GroupChoice:
    """Return the chosen group and the message from the submitted modal."""
    meta = forms.unpack_metadata(view)
    values = forms.read_values(view)
    return GroupChoice(
        sig_id=int(values.get(GROUP) or 0),
        document=from_slack(values.get("description") or {}),
        permalink=next(iter(meta.get("l") or ()), ""),
    )
