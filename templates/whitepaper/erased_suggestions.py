"""Takes an erased person's suggestions out of a message to an editor."""

from collections.abc import Mapping, Sequence
from itertools import groupby
from typing import Any

from templates.common import combined
from templates.common.messages import Post

_REMOVED = "I've removed some suggestions because their author's data has been deleted."
_Blocks = Sequence[Mapping[str, Any]]


def remove(text: str, blocks: _Blocks | None, account: str) -> list[Any]:
    """Return a message's text and blocks; other notifications in it are kept."""
    heading = f"<@{account}> suggests changes to the "
    kept = list[Mapping[str, Any]]()
    for _, group in groupby(blocks or (), key=combined.is_divider):
        part = [*group]
        is_theirs = heading in str(part)
        kept += Post.of(_REMOVED).content()["blocks"] if is_theirs else part
    return [_REMOVED, kept] if blocks and kept != blocks else [text, blocks]
