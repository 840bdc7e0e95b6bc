"""Practices that come from elsewhere: a form from outside, or a message."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from typing import Any, NamedTuple

from slack_sdk.models.views import View

from bot.domain.practices import Practice, PracticeContent
from bot.domain.practices.outside import Outside, Reading
from bot.domain.practices.texts import with_document
from bot.domain.rich_text import Document, from_slack
from bot.domain.sigs import Sig
from templates import forms, uploads
from templates.files import Sending
from templates.home.answers import group_menu
from templates.messages import (
    Post,
    button,
    paragraph,
    read_value,
    section,
    some,
    spoken,
)
from templates.options import MOST
from templates.practices import buttons, fields, words
from templates.text import cut, mrkdwn

IMPORT = "practice_import"
TAKE = "practice_import_take"
READ_AS = "practice_import_read_as_"
SEND_FORM = "practice_form_send"
FILE, PASTED = "file", "pasted"
_ENDINGS = ("md", "markdown", "csv", "tsv", "txt", "xlsx", "docx", "pdf", "pptx")
_PROBLEMS = 15
_TITLE = 150
_SHOWN = 2600
_HOW = (
    "*Add a document that describes a practice*, and I'll fill in the form from it. "
    "For somebody without Slack there is also an empty form to pass on. Either way it "
    "becomes a draft that only you can see until you share it."
)
WHICH = "practice_which_group"
GROUP = "group"
SAVE_AS, SAVING = "Save as practice", "Saving the message as your draft…"

SENDING = Sending(
    coming="The empty form comes into your direct messages with me.",
    making="Sending you the empty form…",
    done="The empty form, as text and for a spreadsheet: pass on whichever suits. When "
    "it comes back, share it with me here or with `/practice import`.",
    refused="I may not upload files here. Whoever runs Convenor gets the form with "
    "`convenor practice form`.",
    uncertain="Slack did not confirm the upload. If the form is not here, type "
    "`/practice import` again.",
    nowhere="I cannot write to you directly, so I cannot send you the form. Whoever "
    "runs Convenor gets it with `convenor practice form`.",
)


class File(NamedTuple):
    """Which file a button takes in, for which group, and in which code page."""

    file_id: str
    sig_id: int
    page: str | None = None


def view(sig_id: int) -> View:
    """Explain how it goes and ask for the file."""
    send = button("Send me the empty form", SEND_FORM)
    hint = "Word, PDF, PowerPoint, Excel, CSV or text."
    return forms.modal(
        IMPORT,
        {"g": sig_id},
        _HOW,
        send,
        uploads.ask(
            FILE, "A description, a filled-in form or a table", _ENDINGS, hint=hint
        ),
        forms.text(PASTED, "Or paste a table", None, limit=3000, lines=True),
        title="Import a practice",
        submit="Read it",
    )


def preview(name: str, reading: Reading, file: File) -> Post:
    """Show what is in a form, and let it be taken in if nothing is wrong."""
    text = "\n".join(
        [
            f"*{mrkdwn(name)}*: {counted(reading)}.",
            *_problems(reading),
            *(_line(each) for each in reading.practices),
            *(f":information_source: {mrkdwn(note)}" for note in reading.notes),
            *_next(reading),
        ]
    )
    choices = [
        button(way.word, f"{READ_AS}{place}", _value(file._replace(page=way.page)))
        for place, way in enumerate(reading.ways)
    ]
    if reading.is_fine:
        choices = [button("Import", TAKE, _value(file), style="primary")]
    return paragraph(cut(text, _SHOWN), *choices)


def _value(file: File) -> str:
    said = {"f": file.file_id, "g": file.sig_id, "e": file.page}
    return forms.packed({letter: value for letter, value in said.items() if value})


def read_file(value: str) -> File:
    """Read what the button is about."""
    asked = read_value(value)
    return File(str(asked.get("f", "")), int(asked.get("g", 0)), asked.get("e"))


def taken(practices: Sequence[Practice], *, were_there: bool) -> Post:
    """Say that the drafts are there, each with the way to go on."""
    many = "1 draft is" if len(practices) == 1 else f"{len(practices)} drafts are"
    them = "them" if len(practices) > 1 else "it"
    head = f"*{many} saved.* Only you can see {them}. "
    if were_there:
        head = f"*{many} there already*, from the same file. "
    head += (
        "Next: look through it, and confirm that it may be shared and printed. "
        "`/practice mine` takes you there too."
    )
    lines = [f"• {words.title(each, _TITLE)}" for each in practices]
    go_on = partial(buttons.button, "Continue", buttons.CONTINUE)
    rows = [section(words.title(each, _TITLE), go_on(each)) for each in practices]
    return Post.of(head, rows, text=spoken(head, *lines, limit=_SHOWN))


def for_sponsor(practice: Practice) -> Post:
    """Tell a sponsor of a practice that the operator took in for them."""
    by = f" for {mrkdwn(practice.cluster_name)}" if practice.cluster_name else ""
    text = (
        f"A practice came in from outside{by}: {words.title(practice, _TITLE)}. It is "
        "a draft that only you can see. Please look through it; you confirm that it "
        "may be shared and printed before it is submitted."
    )
    go_on = buttons.button("Continue", buttons.CONTINUE, practice, style="primary")
    return paragraph(text, go_on)


def plain_text(name: str, reading: Reading) -> str:
    """Return the preview for a terminal."""
    lines = [f"{name}: {counted(reading)}"]
    lines += [f"  {problem}" for problem in reading.problems]
    lines += [f"  please check: {note}" for note in reading.notes]
    for each in reading.practices:
        title = each.content.title or "(without a title)"
        needs = f" (still needed: {', '.join(each.missing)})" if each.missing else ""
        lines.append(f"  {title}{needs}")
    if reading.ways:
        lines.append("  This file does not say how its letters are stored. Choose:")
        lines += [f"  “{way.word}”: --encoding {way.page}" for way in reading.ways]
    return "\n".join(lines)


def counted(reading: Reading) -> str:
    """Say how many practices and problems are in a form."""
    found, problems = words.many(len(reading.practices)), len(reading.problems)
    wrong = "1 problem" if problems == 1 else f"{problems or 'no'} problems"
    return f"{found}, {wrong}"


def _problems(reading: Reading) -> list[str]:
    lines = [f"• {mrkdwn(str(each))}" for each in reading.problems]
    return some(lines, _PROBLEMS, "… and {} more.")


def _line(each: Outside) -> str:
    title = cut(mrkdwn(each.content.title), _TITLE) or "_without a title_"
    if not each.missing:
        return f"{title}: complete."
    return f"{title}: still needed are {mrkdwn('; '.join(each.missing))}"


def _next(reading: Reading) -> list[str]:
    if reading.ways:
        return ["This file does not say how its letters are stored. Which is right?"]
    if reading.problems:
        return ["Nothing was saved. Please let the file be mended, and share it again."]
    if any(each.missing for each in reading.practices):
        return ["What is still needed can be added in Slack before you submit it."]
    return []


@dataclass(frozen=True, slots=True, kw_only=True)
class Asked:
    """The group that somebody chose, and the message to save in it, if any."""

    sig_id: int
    document: Document = ()
    permalink: str = ""


def which_group(
    groups: Sequence[Sig], *, document: Document = (), permalink: str = ""
) -> View:
    """Ask which group it is for; a message travels along as an input."""
    blocks = [group_menu(groups[:MOST])]
    if document:
        content = with_document(PracticeContent(), "description", document)
        blocks.append(fields.input_of("description", content))
    meta = {"l": [permalink]}
    return forms.modal(WHICH, meta, blocks, title="Share a practice", submit="Continue")


def read_asked(view: Mapping[str, Any]) -> Asked:
    """Read which group somebody chose, and the message that travelled along."""
    meta, typed = forms.unpacked(view), forms.read_typed(view)
    return Asked(
        sig_id=int(typed.get(GROUP) or 0),
        document=from_slack(typed.get("description") or {}),
        permalink=next(iter(meta.get("l") or ()), ""),
    )
