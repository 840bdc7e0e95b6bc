"""The preview of a whole agenda, and the form for correcting it."""

from collections.abc import Sequence

from slack_sdk.models.views import View

from bot.domain.common.files.content import ContentSource
from bot.domain.imports.agendas import WrittenAgenda, with_duration
from bot.domain.meetings import Meeting
from templates.common import forms
from templates.common.button_values import read_number, split
from templates.common.expandable import ExpandableModal
from templates.common.messages import (
    Post,
    button,
    fallback_text,
    pack_lines,
    truncate_list,
)
from templates.common.text import mrkdwn, truncate
from templates.common.words import count
from templates.imports import uploads as upload_views
from templates.meetings.formatting import when

SAVE = tuple(f"agenda_save_{at}" for at in range(3))
EDIT = "agenda_text_edit"
FORM = "agenda_text"
TITLE = "Edit agenda"
SAVED = "The agenda has been saved."
EDITED = Post.of(
    "You've edited the agenda since this preview, so please check it again."
)
# Slack refuses a message of more than about 13,000 characters.
_MAX_QUOTES = 25
_MAX_QUOTE = 250
_MAX_FORM_QUOTES = 100
_FIELD_LIMIT = 3000
_PREFILL_LIMIT = 2200  # leaves room to type
_HINT = "One item per line, with an optional duration: Budget (10 min)"


def preview(
    written: WrittenAgenda,
    meetings: Sequence[Meeting],
    sig_id: int,
    source: ContentSource,
    digest: str,
) -> Post:
    """List what will and won't be added, with a button for each likely meeting."""
    lines = [f"*This agenda has {count(len(written.items), 'item')}:*"]
    for at, item in enumerate(written.items, start=1):
        duration = f" — {item.minutes} min" if item.minutes else ""
        lines.append(f"{at}. {mrkdwn(item.title)}{duration}")
    lines += _left_out(written, _MAX_QUOTES)
    lines.append("\nItems already on the agenda will stay, and won't be added again.")
    buttons = []
    for action_id, meeting in zip(SAVE, meetings, strict=False):
        lines.append(f"*{meeting.ref}* {mrkdwn(meeting.title)}, {when(meeting)}")
        value = f"{meeting.number}:{digest}:{upload_views.value_of(sig_id, source)}"
        buttons.append(button(f"Add to {meeting.ref}", action_id, value))
    buttons.append(button("Edit", EDIT, upload_views.value_of(sig_id, source)))
    return Post.of("", pack_lines(lines), buttons, text=fallback_text(*lines))


def _left_out(written: WrittenAgenda, limit: int) -> list[str]:
    quotes = [f"> {truncate(mrkdwn(text), _MAX_QUOTE)}" for text in written.omitted]
    return ["*Left out or shortened:*", *truncate_list(quotes, limit)] if quotes else []


def edit_modal(
    written: WrittenAgenda, meetings: Sequence[Meeting], sig_id: int, digest: str
) -> View:
    """Return the items as text; a draft of it belongs to the text with this digest."""
    lines = [with_duration(item.title, item.minutes) for item in written.items]
    inputs = []
    for at, text in enumerate(pack_lines(lines, _PREFILL_LIMIT)):
        label = "More items" if at else "Items"
        field = forms.text(
            f"items_{at}",
            label,
            text,
            limit=_FIELD_LIMIT,
            lines=True,
            hint=_HINT,
            required=not at,
        )
        inputs.append(field)
    labels = {
        str(meeting.number): f"{meeting.ref} {meeting.title}"
        for meeting in meetings[: len(SAVE)]
    }
    menu = forms.menu("meeting", "Add to", labels, next(iter(labels)), required=True)
    quotes = pack_lines(_left_out(written, _MAX_FORM_QUOTES))
    meta = {"g": sig_id, "o": digest}
    return ExpandableModal(forms.modal(FORM, meta, inputs, menu, quotes, title=TITLE))


def read_value(value: str) -> tuple[int, str, int, ContentSource]:
    """Decode the meeting's number, the text's digest, the group and the source."""
    number, digest, *upload = split(value, 7)
    return read_number(number), digest, *upload_views.read_value(":".join(upload))
