"""The list of uncertain items that is shown once, before notes are saved."""

from collections.abc import Iterator, Mapping
from typing import Any

from bot.domain.minutes.answers import Question
from bot.domain.minutes.drafts import NotesItem, NotesPreview
from templates.common.messages import Content, section
from templates.common.text import mrkdwn, truncate
from templates.common.words import long_date
from templates.minutes import preview_items
from templates.minutes.buttons import DraftItemRef
from templates.minutes.preview_parts import block_id, tick

KEEP = "notes_keep_item"
_MAX_TITLE = 120
_MAX_QUOTE = 160


def checklist(view: NotesPreview) -> Iterator[Content]:
    """Yield a ticked checkbox for each uncertain item."""
    for index, item in view.draft.overlooked.items():
        box = tick(_label(item), is_on=True, action_id=KEEP)
        yield section(_text(view, item), box, block_id=block_id(view, index, "keep"))


def read_declined(body: Mapping[str, Any]) -> set[int]:
    """Return the indexes of the items that the user has unticked."""
    values = (body.get("state") or {}).get("values") or {}
    return {
        DraftItemRef.read(block).item
        for block, inputs in values.items()
        if KEEP in inputs and not inputs[KEEP].get("selected_options")
    }


def _label(item: NotesItem) -> str:
    if item.is_unanswered_change:
        return f"Update {preview_items.action_refs(item.numbers)}"
    return preview_items.tick_label(item)


def _text(view: NotesPreview, item: NotesItem) -> str:
    written = item.comment or item.report
    if not written:
        return next(preview_items.lines(view, item))
    parts = [truncate(mrkdwn(preview_items.title(item)), _MAX_TITLE)]
    if item.is_for_some_clusters:
        parts.append(preview_items.names(view, item.outcome.owners))
    if Question.NEW_OWNER in item.questions:
        parts.append(f"taken over by {preview_items.names(view, item.hinted.owners)}")
    if Question.NEW_DUE in item.questions and item.hinted.due:
        parts.append(f"now due on {long_date(item.hinted.due)}")
    return f"{' · '.join(parts)}\nYou wrote “{truncate(mrkdwn(written), _MAX_QUOTE)}”"
