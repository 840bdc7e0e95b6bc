"""File inputs for modals."""

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple, Unpack

from slack_sdk.models.blocks import InputBlock
from slack_sdk.models.blocks.block_elements import FileInputElement

from templates.common import forms
from templates.common.forms import InputOptions


class AttachedFile(NamedTuple):
    """A file attached to a form; ``size`` is in bytes, or 0 if Slack omits it."""

    id: str
    name: str
    size: int


def file_input(
    name: str, label: str, extensions: Sequence[str], **more: Unpack[InputOptions]
) -> InputBlock:
    """Return an input for a single file."""
    element = FileInputElement(
        action_id=forms.VALUE, filetypes=list(extensions), max_files=1
    )
    return forms.field(name, label, element, **more)


def read_file(view: Mapping[str, Any], name: str) -> AttachedFile | None:
    """Return the file attached to an input, if any."""
    for file in forms.read_values(view).get(name) or ():
        size = file.get("size")
        return AttachedFile(
            id=str(file["id"]),
            name=str(file.get("name") or "file"),
            size=size if isinstance(size, int) else 0,
        )
    return None
