"""File inputs for modals."""

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple, Unpack

from slack_sdk.models.blocks import InputBlock
from slack_sdk.models.blocks.block_elements import FileInputElement

from templates import forms
from templates.forms import More


class Added(NamedTuple):
    """A file attached to a form; ``size`` is in bytes, or 0 if Slack omits it."""

    id: str
    name: str
    size: int


def ask(
    name: str, label: str, endings: Sequence[str], **more: Unpack[More]
) -> InputBlock:
    """Return an input for a single file."""
    element = FileInputElement(
        action_id=forms.VALUE, filetypes=list(endings), max_files=1
    )
    return forms.field(name, label, element, **more)


def read(view: Mapping[str, Any], name: str) -> Added | None:
    """Return the file attached to an input, if any."""
    for file in forms.read_typed(view).get(name) or ():
        size = file.get("size")
        return Added(
            id=str(file["id"]),
            name=str(file.get("name") or "file"),
            size=size if isinstance(size, int) else 0,
        )
    return None
