"""Render rich text (lists, bold, links) as Slack blocks."""

from collections.abc import Iterator
from typing import Any

from slack_sdk.models.blocks import RichTextBlock

from bot.domain.common import rich_text
from bot.domain.common.rich_text import from_markdown

# Characters per block; Slack documents no limit for rich text.
_BLOCK_LIMIT = 2900


def rich_blocks(text: str) -> list[RichTextBlock]:
    """Render rich text as Slack blocks.

    Slack does not parse these, so anything that looks like a mention stays text.
    """
    blocks: list[RichTextBlock] = []
    elements: list[dict[str, Any]] = []
    remaining = _BLOCK_LIMIT
    for element in rich_text.to_slack(from_markdown(text))["elements"]:
        length = sum(len(piece) for piece in _texts(element))
        if elements and length > remaining:
            blocks.append(RichTextBlock(elements=elements))
            elements = []
            remaining = _BLOCK_LIMIT
        elements.append(element)
        remaining -= length
    return [*blocks, RichTextBlock(elements=elements)] if elements else blocks


def _texts(element: Any) -> Iterator[str]:
    if isinstance(element, dict):
        yield str(element.get("text") or "")
        yield from _texts(element.get("elements"))
    elif isinstance(element, list):
        for child in element:
            yield from _texts(child)
