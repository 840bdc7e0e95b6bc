"""The references and controls that the parts of a preview of notes share."""

from collections.abc import Mapping

from slack_sdk.models.blocks import CheckboxesElement, StaticSelectElement

from bot.domain.minutes.drafts import NotesPreview
from templates.common.options import option
from templates.common.text import truncate
from templates.minutes.buttons import DraftItemRef

TICK = "notes_tick"
MEETING = "notes_meeting"
NEW_ITEM = "notes_new_item"
_MAX_LABEL = 45


def item_ref(view: NotesPreview, index: int) -> DraftItemRef:
    """Return the value of a button that belongs to an item."""
    return DraftItemRef(view.sig_id, view.draft.token, index)


def block_id(view: NotesPreview, index: int, role: str) -> str:
    """Return a block id that changes with each edit, as Slack caches state by id."""
    return f"{item_ref(view, index)}:{view.draft.revision}:{role}"


def tick(label: str, *, is_on: bool, action_id: str = TICK) -> CheckboxesElement:
    """Return a single checkbox."""
    checkbox = option("on", label)
    return CheckboxesElement(
        action_id=action_id,
        options=[checkbox],
        initial_options=[checkbox] if is_on else None,
    )


def menu(action_id: str, label: str, choices: Mapping[str, str]) -> StaticSelectElement:
    """Return a menu of short labels, by value."""
    options = [option(key, truncate(text, _MAX_LABEL)) for key, text in choices.items()]
    return StaticSelectElement(action_id=action_id, placeholder=label, options=options)
