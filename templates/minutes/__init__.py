"""Minutes in Slack: to read, in the channel once circulated, and their forms."""

from collections.abc import Iterator, Mapping
from dataclasses import asdict
from typing import Any, NamedTuple

from slack_sdk.models.blocks import ButtonElement
from slack_sdk.models.views import View

from bot.domain import minutes as rules
from bot.domain.meetings import Meeting, MeetingStatus, MinutesStatus
from bot.domain.minutes import (
    MAX_CORRECTION,
    MAX_PART,
    MAX_REASON,
    Answer,
    Answered,
    Record,
    TakesIn,
    Version,
)
from templates import forms, uploads
from templates.documents.words import count, long_date
from templates.files import NO_PERMISSION, NOT_MADE, Sending
from templates.forms import About
from templates.holding import MINUTES, name_of
from templates.messages import Content, Post, Sure, button, paragraph, row, some
from templates.minutes.document import pieces
from templates.minutes.requests import add_button
from templates.text import cut, mrkdwn, plain

EDIT = "minutes_edit"
UPLOAD = "minutes_upload"
CIRCULATE = "minutes_circulate"
APPROVE = "minutes_approve"
RIGHT = "minutes_right"
CORRECT = "minutes_correct"
SETTLE = "minutes_settle"
VERSIONS = "minutes_versions"
RESTORE = "minutes_restore"
FILES = "minutes_files"
CANVAS = "minutes_canvas"
TEXT_FORM = "minutes_text"
FILE_FORM = "minutes_file"
CORRECTION_FORM = "minutes_correction"
FILE = "file"
SETTLED = paragraph("Settled.")
NO_CANVAS = paragraph(
    "This workspace has no canvases for me, so you get files instead."
)
TOO_LONG = (
    "This text is too long for a form. Press Files to get it, change it on your "
    "computer, and send it back with Upload text."
)
_WHOLE = "The file takes the place of the whole text; older ones are kept."
_MEANWHILE = (
    ":warning: Somebody saved version {} while you were writing. Your text is in the "
    "fields below, theirs is here. Saving now keeps yours; theirs stays among the "
    "versions."
)
_CIRCULATE = Sure(
    "Circulate the minutes?",
    "The channel gets them as they read now, and everybody can say whether "
    "they look right.",
    "Circulate",
    "Not yet",
)
_APPROVE = Sure(
    "Approve the minutes?",
    "After that they can't be changed.",
    "Approve",
    "Not yet",
)
_STATES = {
    MinutesStatus.NONE: "Not written yet. This is what has been recorded",
    MinutesStatus.DRAFT: "Draft",
    MinutesStatus.CIRCULATED: "Awaiting approval",
    MinutesStatus.APPROVED: "Approved",
}
# Slack refuses a message whose blocks have more than about 13,000 characters.
_SHOWN = 3
_VERSIONS = 10
_SHORT = 300
_PIECE = 2800
_THEIRS = 2500
_LABEL = 60
_PART = "part_"


def card(
    record: Record, text: str, *, may_write: bool, may_approve: bool, sig_id: int = 0
) -> Post:
    """Show the minutes to one person, with what that person can do."""
    head = f"*Minutes of {name_of(record.meeting)}*\n{_state(record)}"
    more = "_There is more: press Files to read all of it._"
    shown: list[Content] = [some(pieces(_untitled(text), _PIECE), _SHOWN, more)]
    for each in record.corrections[:5] if may_write else ():
        shown.append(f":pencil: *Proposed:* {cut(mrkdwn(each.text), _SHORT)}")
        shown += row(button("Settled", SETTLE, each.id))
    buttons = [*_buttons(record, may_write=may_write, may_approve=may_approve)]
    if may_write and record.meeting.minutes_status is not MinutesStatus.APPROVED:
        buttons.insert(0, add_button(sig_id, record.meeting))
    return Post.of(head, shown, row(*buttons[:5]), buttons[5:])


def _untitled(text: str) -> str:
    """Return minutes without their title, which the message has already."""
    return text.partition("\n")[2] if text.startswith("# Minutes of M-") else text


def _state(record: Record) -> str:
    status = record.meeting.minutes_status
    text = _STATES[status]
    if record.approval is not None:
        text += f" on {long_date(record.approval.approved_on)}"
        if record.approval.meeting is not None:
            text += f" in M-{record.approval.meeting}"
    if record.revision > 1:
        text += f" (version {record.revision})"
    if record.approval is None and record.agreed:
        text += f"; {count(record.agreed, 'person says', 'people say')} they look right"
    if record.corrections:
        text += f"; {count(len(record.corrections), 'open correction')}"
    return f"{text}."


def _buttons(
    record: Record, *, may_write: bool, may_approve: bool
) -> Iterator[ButtonElement]:
    value, status = _value(record), record.meeting.minutes_status
    if may_write and status is not MinutesStatus.APPROVED:
        yield button("Edit", EDIT, value)
        yield button("Upload text", UPLOAD, value)
        if record.meeting.status is MeetingStatus.HELD:
            yield button("Circulate", CIRCULATE, value, sure=_CIRCULATE)
    if may_approve and status is MinutesStatus.CIRCULATED:
        yield button("Approve", APPROVE, value, sure=_APPROVE, style="primary")
    if not may_write and status is MinutesStatus.CIRCULATED:
        yield from _answers(record)
    yield button("Files", FILES, value)
    yield button("Canvas", CANVAS, value)
    if len(record.versions) > 1:
        yield button("Versions", VERSIONS, value)


def _answers(record: Record) -> Iterator[ButtonElement]:
    yield button("Looks right", RIGHT, _value(record))
    yield button("Propose a correction", CORRECT, _value(record))


def _value(record: Record) -> str:
    """Return what a button carries: the meeting and the version that is shown."""
    return f"{record.meeting.number}:{record.revision}"


def public(shown: tuple[Record, int]) -> Post:
    """Show the channel the minutes that are circulated, or what became of them."""
    record, revision = shown
    title = f"*Minutes of {name_of(record.meeting)}*"
    read = button("Read them", MINUTES, record.meeting.number)
    if record.approval is not None:
        return paragraph(f"{title}\n{_state(record)}", read)
    lead = f"{title}\nPlease check them. {_state(record)}"
    body = "".join(each.body for each in record.versions if each.revision == revision)
    found = pieces(_untitled(body), _PIECE)
    last = "_There is more: press Read them._" if len(found) > _SHOWN else ""
    if revision != record.revision:
        last = "_There is a newer version: press Read them._"
    return Post.of(lead, found[:_SHOWN], last, _answers(record), read)


def correction(answer: Answer) -> Post:
    """Tell those who write the minutes what somebody would correct."""
    text = f"Somebody has proposed a correction to the minutes of M-{answer.meeting}:"
    said = mrkdwn(answer.text)
    read = button("Open the minutes", MINUTES, answer.meeting, answer.sig_id)
    return Post.of(text, said, read, text=f"{text} {cut(said, _SHORT)}")


def versions(record: Record) -> Post:
    """Show the texts there were, the newest first, each to be restored."""
    meeting, shown = record.meeting, list[Content]()
    for each in record.versions[::-1][:_VERSIONS]:
        when = f", {long_date(each.made_at.date())}" if each.made_at else ""
        why = f": {mrkdwn(each.reason)}" if each.reason else ""
        size = f"{len(each.body)} characters"
        shown += [f"*Version {each.revision}*{when}{why} ({size}, {each.sha256[:12]})"]
        if record.approval is None and each.revision != record.revision:
            shown += [button("Restore", RESTORE, meeting.number, each.revision)]
    return Post.of(f"*Versions of the minutes of {meeting.ref}*", shown)


def saved(record: Record) -> Post:
    """Say that a text is saved, and what comes next."""
    ref = record.meeting.ref
    text = f"Saved as version {record.revision} of the minutes of {ref}."
    if record.meeting.minutes_status is MinutesStatus.DRAFT:
        text += " Circulate them when they are ready."
    read = button("Minutes", MINUTES, record.meeting.number)
    return paragraph(text, read)


def not_taken(newer: Version) -> Post:
    """Say that a file was not taken, because somebody saved another text meanwhile."""
    return paragraph(
        f"Somebody saved version {newer.revision} since you opened the form, so your "
        "file was not taken; it is still with you. Press Files to get the new text, "
        "put both together, and upload that."
    )


def sent(record: Record) -> Post:
    """Say that the minutes are in the channel."""
    return paragraph(
        f"The minutes of {record.meeting.ref} are circulated. Corrections come to you; "
        "approve them in the next meeting."
    )


def done(record: Record) -> Post:
    """Say that the minutes are approved."""
    return paragraph(f"The minutes of {record.meeting.ref} are approved and locked.")


def thanks(said: Answered) -> Post:
    """Thank whoever said something about circulated minutes."""
    if said.answer.text:
        return paragraph("Thank you. Those who write the minutes have your correction.")
    return paragraph("Thank you." if said.is_new else "You said so already. Thank you!")


def restored(record: Record) -> Post:
    """Say that an older text holds again."""
    return paragraph(
        f"The older text has been restored as version {record.revision}. Anything "
        "recorded since then is at the end."
    )


def sending(record: Record) -> Sending:
    """Say how far the files are."""
    ref = record.meeting.ref
    return Sending(
        making=f"Making the files of the minutes of {ref}…",
        done=f"The minutes of {ref} as text and as a page, for you alone.",
        refused=f"{NO_PERMISSION} files:write.",
        uncertain="Slack did not confirm the upload. If the files are not here, press "
        "Files again.",
        not_made=NOT_MADE,
        nowhere="I cannot write to you directly, so I cannot send the files.",
    )


def canvas_made(record: Record, *, is_shared: bool) -> Post:
    """Say where the canvas is; ``is_shared``: it is that of the group's channel."""
    where = "You find it under Files in Slack."
    if is_shared:
        where = "It is the one of the group's channel, where everybody can read it."
    return paragraph(f"The minutes of {record.meeting.ref} are a canvas now. {where}")


class Base(NamedTuple):
    """What a form of minutes began with."""

    number: int
    revision: int
    takes_in: TakesIn


def text_form(
    base: Base, text: str, *, reason: str = "", newer: Version | None = None
) -> View:
    """Ask for the text, a field for each part; ``newer`` is what somebody saved."""
    blocks: list[Content] = []
    if newer is not None:
        blocks.append(_MEANWHILE.format(newer.revision))
        blocks.append(mrkdwn(cut(newer.body, _THEIRS)))
    for number, part in enumerate((*rules.split(text), "")):
        label = plain(part.lstrip("# \n").split("\n", 1)[0] or "Text", _LABEL)
        hint = None if part else "A new part, for example: ## Any other business"
        name, label = f"{_PART}{number}", label if part else "More"
        blocks.append(
            forms.text(name, label, part, limit=MAX_PART, lines=True, hint=hint)
        )
    return _form(TEXT_FORM, base, blocks, reason)


def file_form(base: Base, lead: str = _WHOLE) -> View:
    """Ask for the whole text as a file."""
    label, endings = "The minutes as Markdown", ("md", "markdown", "txt")
    hint = "A .md file. Files gives you the present text."
    file = uploads.ask(FILE, label, endings, hint=hint, required=True)
    return _form(FILE_FORM, base, (lead, file))


def _form(name: str, base: Base, blocks: Content, reason: str = "") -> View:
    meta = {"i": base.number, "v": base.revision, "t": asdict(base.takes_in)}
    why = forms.text("reason", "What did you change?", reason, limit=MAX_REASON)
    return forms.modal(name, meta, blocks, why, title=f"Minutes of M-{base.number}")


def read_base(view: Mapping[str, Any]) -> Base:
    """Read what a form began with."""
    meta = forms.unpacked(view)
    taken = TakesIn(**(meta.get("t") or {}))
    return Base(int(meta.get("i") or 0), int(meta.get("v") or 0), taken)


def read_text(typed: Mapping[str, Any]) -> str:
    """Read the text, of all its parts."""
    names = [name for name in typed if name.startswith(_PART)]
    names.sort(key=lambda name: int(name.removeprefix(_PART)))
    return rules.join([str(typed[name] or "") for name in names])


def correction_form(about: About, meeting: Meeting) -> View:
    """Ask what should read differently."""
    field = forms.text(
        "text",
        "What should read differently?",
        None,
        limit=MAX_CORRECTION,
        lines=True,
        required=True,
        hint="Say where it is and how it should read. Those who write the minutes get "
        "it; your name is not in the minutes.",
    )
    title = f"Minutes of {meeting.ref}"
    return forms.modal(CORRECTION_FORM, about, field, title=title, submit="Send")
