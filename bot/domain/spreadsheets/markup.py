"""Links and struck-out text in a cell, written alike for Excel, Word and Slack."""

import re

_STRUCK = re.compile(r"(?<![\w~])~~?([^\s~](?:[^~]*[^\s~])?)~~?(?![\w~])")
_LINKED = re.compile(r" \((https?://\S{1,2000})\)\Z")


def struck(text: str) -> str:
    """Mark a text as struck out."""
    words = text.replace("~", " ").strip()
    return f" ~{words}~ " if words else text


def linked(text: str, url: str) -> str:
    """Write a text with the address behind it."""
    address = url.removeprefix("mailto:")
    is_shown = address.partition("://")[2].rstrip("/") == text or address in text
    return text if is_shown or not address else f"{text} ({address})".strip()


def without_struck(cell: str) -> tuple[str, list[str]]:
    """Return what still counts of a cell, and what is struck out in it."""
    found = _STRUCK.findall(cell)
    return (re.sub(" +", " ", _STRUCK.sub("", cell)).strip() if found else cell), found


def label_and_link(cell: str) -> tuple[str, str]:
    """Return the text of a cell, and the address behind it if it has one."""
    found = _LINKED.search(cell)
    return (cell[: found.start()], found[1]) if found else (cell, "")
