"""A common notation for links and strikethrough in Excel, Word and Slack cells."""

import re

_STRUCK = re.compile(r"(?<![\w~])~~?([^\s~](?:[^~]*[^\s~])?)~~?(?![\w~])")
_LINKED = re.compile(r" \((https?://\S{1,2000})\)\Z")


def strike_through(text: str) -> str:
    """Mark text as struck through."""
    words = text.replace("~", " ").strip()
    return f" ~{words}~ " if words else text


def with_link(text: str, url: str) -> str:
    """Append a link's URL to its text."""
    address = url.removeprefix("mailto:")
    is_visible = address.partition("://")[2].rstrip("/") == text or address in text
    return text if is_visible or not address else f"{text} ({address})".strip()


def split_struck(cell: str) -> tuple[str, list[str]]:
    """Split a cell into its remaining text and its struck-through parts."""
    struck_parts = _STRUCK.findall(cell)
    return (
        re.sub(" +", " ", _STRUCK.sub("", cell)).strip() if struck_parts else cell
    ), struck_parts


def label_and_link(cell: str) -> tuple[str, str]:
    """Split a cell into its text and its URL, if any."""
    match = _LINKED.search(cell)
    return (cell[: match.start()], match[1]) if match else (cell, "")
