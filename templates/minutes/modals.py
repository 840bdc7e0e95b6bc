"""The modals for editing, uploading and correcting minutes."""

from collections.abc import Mapping
from dataclasses import asdict
from typing import Any, NamedTuple

from slack_sdk.models.views import View

from bot.domain.meetings import Meeting
from bot.domain.minutes import (
    MAX_CORRECTION,
    MAX_REASON,
    MinutesCoverage,
    MinutesSource,
    MinutesVersion,
    lists,
)
from bot.domain.minutes import text as minutes_text
from bot.domain.minutes.drafts import Correction
from bot.domain.minutes.edits import own_changes
from bot.domain.minutes.text import MAX_PART
from templates.common import forms
from templates.common.forms import RecordModalState
from templates.common.messages import (
    Content,
)
from templates.common.text import mrkdwn, plain, truncate
from templates.minutes.changes import differences
from templates.minutes.document import text_of
from templates.minutes.markdown import editable
from templates.minutes.messages import MAX_SUGGESTIONS, TOO_LONG, suggestion_line

TEXT_FORM = "minutes_text"
FILE_FORM = "minutes_file"
CORRECTION_FORM = "minutes_correction"
FILE = "file"
_REPLACES_TEXT = (
    "The file will replace the whole text, except my lists of decisions and actions. "
    "Earlier versions are kept."
)
_CONFLICT = (
    ":warning: Someone else saved version {} while you were editing. Their text is "
    "shown here and yours is in the fields below. If you save yours, theirs is kept "
    "as an earlier version."
)
_HOW = (
    "Correct the text below, or correct your own file and send it again instead. The "
    "decisions and actions will follow. You'll see a preview first."
)
_UNSAVED = "*This includes changes that you haven't saved yet.*"
_OVERTAKEN = "Your unsaved changes to an earlier version, which aren't included below"
_MAX_CONFLICT_TEXT = 2500
_MAX_LABEL = 60
_PART = "part_"


class EditBase(NamedTuple):
    """The revision of the minutes that an edit is based on, and its suggestion."""

    number: int
    revision: int
    takes_in: MinutesCoverage
    sig_id: int = 0
    answer_id: int = 0


def edit_form(
    base: EditBase, record: MinutesSource, unsaved: Correction | None
) -> View:
    """Return the minutes for correction, with the suggestions and any unsaved text."""
    ordered = sorted(record.corrections, key=lambda each: each.id != base.answer_id)
    lead = [
        suggestion_line(each, _MAX_CONFLICT_TEXT) for each in ordered[:MAX_SUGGESTIONS]
    ]
    text = text_of(record)
    reason = ""
    if unsaved and unsaved.revision == record.revision:
        base = base._replace(takes_in=unsaved.takes_in or base.takes_in)
        text = unsaved.body
        reason = unsaved.reason
        lead.append(_UNSAVED)
    elif unsaved:
        bodies = {each.revision: each.body for each in record.versions}
        changes = own_changes(bodies.get(unsaved.revision, text), unsaved.body)
        lead.append(differences(changes, _OVERTAKEN))
    if not minutes_text.fits_form(lists.own_text(text)):
        return file_form(base, TOO_LONG)
    return text_form(base, text, reason=reason, lead=lead)


def text_form(
    base: EditBase,
    text: str,
    *,
    reason: str = "",
    newer: MinutesVersion | None = None,
    lead: Content = None,
) -> View:
    """Return the edit modal, one field per section. ``newer`` is a conflicting save."""
    blocks: list[Content] = [lead, forms.note(_HOW)]
    if newer is not None:
        blocks.append(_CONFLICT.format(newer.revision))
        blocks.append(
            mrkdwn(truncate(editable(lists.own_text(newer.body)), _MAX_CONFLICT_TEXT))
        )
    for number, part in enumerate(
        (*minutes_text.split(editable(lists.own_text(text))), "")
    ):
        label = plain(part.lstrip("# \n").split("\n", 1)[0] or "Text", _MAX_LABEL)
        hint = None if part else "Add a section, for example: ## Any other business"
        name = f"{_PART}{number}"
        label = label if part else "New section"
        blocks.append(
            forms.text(
                name,
                label,
                part,
                limit=MAX_PART,
                lines=True,
                hint=hint,
                required=number == 0,
            )
        )
    return _form(TEXT_FORM, base, blocks, reason)


def file_form(base: EditBase, lead: str = _REPLACES_TEXT) -> View:
    """Return the modal for uploading the whole text as a file."""
    label = "Minutes (Markdown)"
    endings = ("md", "markdown", "txt")
    hint = "A .md file. Select Download on the minutes to get the current text."
    file = forms.file_input(FILE, label, endings, hint=hint, required=True)
    return _form(FILE_FORM, base, (lead, file))


def _form(name: str, base: EditBase, blocks: Content, reason: str = "") -> View:
    meta = {"i": base.number, "v": base.revision, "t": asdict(base.takes_in)}
    if base.sig_id:
        meta |= {"g": base.sig_id, "a": base.answer_id}
    reason_input = forms.text(
        "reason", "What did you change?", reason, limit=MAX_REASON
    )
    return forms.modal(
        name,
        meta,
        blocks,
        reason_input,
        title=f"Minutes of M-{base.number}",
        submit="Preview",
    )


def read_base(view: Mapping[str, Any]) -> EditBase:
    """Return the revision that the modal was opened with."""
    meta = forms.unpack_metadata(view)
    included = MinutesCoverage(**(meta.get("t") or {}))
    number, revision, sig_id, answer_id = (int(meta.get(key) or 0) for key in "ivga")
    return EditBase(number, revision, included, sig_id, answer_id)


def read_text(values: Mapping[str, Any]) -> str:
    """Join the modal's sections into one text."""
    names = [name for name in values if name.startswith(_PART)]
    names.sort(key=lambda name: int(name.removeprefix(_PART)))
    return minutes_text.join([str(values[name] or "") for name in names])


def with_headings(view: Mapping[str, Any]) -> dict[str, Any]:
    """Return the modal's values, with the heading of any section typed over."""
    values = forms.read_values(view)
    for block in view["blocks"]:
        name = block.get("block_id")
        heading = block.get("element", {}).get("initial_value", "").partition("\n")[0]
        typed = str(values.get(name) or "").strip()
        if heading.startswith("## ") and typed and "\n## " not in f"\n{typed}":
            values[name] = f"{heading}\n\n{typed}"
    return values


def correction_form(state: RecordModalState, meeting: Meeting) -> View:
    """Return the modal for suggesting a correction."""
    field = forms.text(
        "text",
        "What needs correcting?",
        None,
        limit=MAX_CORRECTION,
        lines=True,
        required=True,
        hint=(
            "Say which passage and how it should read. This goes to the minute-taker; "
            "your name won't appear in the minutes."
        ),
    )
    title = f"Minutes of {meeting.ref}"
    return forms.modal(CORRECTION_FORM, state, field, title=title, submit="Send")
