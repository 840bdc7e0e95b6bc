"""A file that somebody puts into a form."""

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple, Unpack

from slack_sdk.models.blocks import InputBlock
from slack_sdk.models.blocks.block_elements import FileInputElement

from templates import forms
from templates.forms import More


class Added(NamedTuple):
    """A file in a form; ``size`` in bytes is 0 where Slack is silent."""

    id: str
    name: str
    size: int


def ask(
    name: str, label: str, endings: Sequence[str], **more: Unpack[More]
) -> InputBlock:
    """Ask for one file."""
    element = FileInputElement(
        action_id=forms.VALUE, filetypes=list(endings), max_files=1
    )
    return forms.field(name, label, element, **more)


def read(view: Mapping[str, Any], name: str) -> Added | None:
    """Read which file somebody put there."""
    for file in forms.read_typed(view).get(name) or ():
        size = file.get("size")
        return Added(
            id=str(file["id"]),
            name=str(file.get("name") or "file"),
            size=size if isinstance(size, int) else 0,
        )
    return None
