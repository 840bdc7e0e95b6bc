"""The preview of a whole agenda."""

from collections.abc import Sequence

from bot.domain.common.files.content import ContentSource
from bot.domain.imports.agendas import WrittenAgenda
from bot.domain.meetings import Meeting
from templates.common.button_values import read_number, split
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
SAVED = "The agenda has been saved."
EDITED = Post.of(
    "You've edited the agenda since this preview, so please check it again."
)
# Slack refuses a message of more than about 13,000 characters.
_MAX_QUOTES = 25
_MAX_QUOTE = 250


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
    if written.omitted:
        quotes = [f"> {truncate(mrkdwn(text), _MAX_QUOTE)}" for text in written.omitted]
        lines += ["*Left out or shortened:*", *truncate_list(quotes, _MAX_QUOTES)]
    lines.append("\nItems already on the agenda will stay, and won't be added again.")
    buttons = []
    for action_id, meeting in zip(SAVE, meetings, strict=False):
        lines.append(f"*{meeting.ref}* {mrkdwn(meeting.title)}, {when(meeting)}")
        value = f"{meeting.number}:{digest}:{upload_views.value_of(sig_id, source)}"
        buttons.append(button(f"Add to {meeting.ref}", action_id, value))
    return Post.of("", pack_lines(lines), buttons, text=fallback_text(*lines))


def read_value(value: str) -> tuple[int, str, int, ContentSource]:
    """Decode the meeting's number, the text's digest, the group and the source."""
    number, digest, *upload = split(value, 7)
    return read_number(number), digest, *upload_views.read_value(":".join(upload))
