"""The value of an import's buttons: what they refer to, and the preview's state."""

from collections.abc import Mapping
from enum import StrEnum
from typing import NamedTuple

from slack_sdk.models.blocks import ButtonElement

from bot.domain.recommendations.amendments import ChangeKind
from templates.common import forms
from templates.common.button_values import read_choice, read_number, read_text
from templates.common.messages import (
    Confirm,
    button,
    read_value,
)


class PreviewKind(StrEnum):
    """What a preview shows: a file's edits, also its tracked ones, or suggestions.

    ``OUTLINE`` is what an editor's import has left to the chair.
    """

    EDITS = ""
    TRACKED = "tracked"
    SUGGESTIONS = "suggestions"
    OUTLINE = "outline"


class ImportTarget(NamedTuple):
    """The import or conflict that a button refers to, and its group.

    The rest is the state of a preview. ``untracked_id`` is the import of the same file
    without its tracked changes, if that changes anything. ``answers`` holds the kind of
    change that the user has chosen for recommendations, by anchor. ``previous_id`` is
    the imported file to compare it with, and ``is_version_known`` means that the user
    has said whether there is one.
    """

    id: int
    sig_id: int
    kind: PreviewKind = PreviewKind.EDITS
    untracked_id: int = 0
    page: int = 0
    answers: Mapping[str, ChangeKind] = {}
    previous_id: int = 0
    is_version_known: bool = False


def read_target(value: str) -> ImportTarget:
    """Decode a button's value."""
    payload = read_value(value)
    return ImportTarget(
        id=read_number(payload.get("i", 0)),
        sig_id=read_number(payload.get("g", 0)),
        kind=read_choice(PreviewKind, payload.get("k", "")),
        untracked_id=read_number(payload.get("u", 0)),
        page=read_number(payload.get("p", 0)),
        previous_id=read_number(payload.get("v", 0)),
        is_version_known=bool(payload.get("a")),
        answers={
            anchor: kind
            for kind in ChangeKind
            for anchor in read_text(payload.get(kind.value, "")).split()
        },
    )


def target_button(
    text: str,
    action_id: str,
    target: ImportTarget,
    *,
    style: str | None = None,
    confirm: Confirm | None = None,
) -> ButtonElement:
    """Return a button that refers to an import or a conflict."""
    state = {
        "k": target.kind.value,
        "u": target.untracked_id,
        "p": target.page,
        "v": target.previous_id,
        "a": target.is_version_known,
    }
    for kind in ChangeKind:
        anchors = (name for name, answer in target.answers.items() if answer is kind)
        state[kind.value] = " ".join(anchors)
    ids = {"i": target.id, "g": target.sig_id}
    value = forms.pack_metadata(ids | {key: v for key, v in state.items() if v})
    return button(text, action_id, value, style=style, confirm=confirm)
