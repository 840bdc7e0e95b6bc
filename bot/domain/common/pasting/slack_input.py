"""Undo what Slack's client does to the text that people type and paste."""

import csv
import io
import re
from collections.abc import Iterator, Mapping
from typing import Any

from bot.domain.common.pasting import emoji
from bot.domain.common.pasting.wrapped_links import (
    is_wrapper,
    unwrap_links,
    with_whole_links,
)
from bot.domain.common.text import clean_with_tabs, is_autolink

Json = dict[str, Any]
_SPACES = re.compile("[\u00a0\u2000-\u200a\u202f\u205f\u3000]")
# A reference copied from one of our messages keeps its formatting: *A-1*.
_REFERENCE = re.compile(r"(?<!\S)([*_`]{0,3})([PMADR])[-\u2010-\u2013](\d+)\1(?!\S)")
_LABEL = re.compile(r"\|([^\s<>|]++)(?=>)")
_LINK = re.compile(r"(<(?:https?|mailto|tel):[^\s<>]++>)")
_BREAK = re.compile(r"(?<=\S)(?=[\t\n])")


def message_text(text: str) -> str:
    """Return the text with ordinary spaces and without invisible characters."""
    return _SPACES.sub(" ", clean_with_tabs(text))


def command_text(text: str) -> str:
    """Return the text of a slash command with a space after every word.

    Commands are split at spaces. Line breaks stay, as they matter in longer texts.
    """
    text = _restore(message_text(text), {})
    return _BREAK.sub(" ", _REFERENCE.sub(r"\2-\3", text))


def normalise_message(message: Json) -> None:
    """Normalise a message in place, appending forwarded messages and pasted tables.

    Slack leaves both out of ``text``. A table becomes tab-separated text.
    """
    _append_forwarded(message)
    normalise_elements(message)
    tables = [*_tables(message)]
    if not tables and "text" not in message:
        return
    declared = {
        str(element.get("name")): emoji.character_of(element)
        for element in _objects(message)
        if element.get("type") == "emoji"
    }
    texts = [
        _restore(str(message.get("text") or ""), declared),
        *(_tsv(table, escaped=True) for table in tables),
    ]
    message["text"] = message_text("\n\n".join(filter(None, texts)))
    if tables:
        text = "\n\n" + "\n\n".join(_tsv(table, escaped=False) for table in tables)
        section = {
            "type": "rich_text_section",
            "elements": [{"type": "text", "text": text}],
        }
        others = [
            block
            for block in message.get("blocks") or ()
            if block.get("type") != "table"
        ]
        message["blocks"] = [*others, {"type": "rich_text", "elements": [section]}]


def forwarded(message: Json) -> list[Json]:
    """Return the attachments that are forwarded messages, and not link previews."""
    return [each for each in message.get("attachments") or () if each.get("is_share")]


def _append_forwarded(message: Json) -> None:
    originals = forwarded(message)
    if not originals:
        return
    for original in originals:
        for entry in original.get("message_blocks") or ():
            original["blocks"] = entry.get("message", {}).get("blocks")
    parts = [message, *originals]
    blocks = [block for part in parts for block in part.get("blocks") or ()]
    # Readers prefer blocks to text, so incomplete ones would hide a part.
    is_complete = all(part.get("blocks") for part in parts if part.get("text"))
    message["blocks"] = blocks if is_complete else []
    message["text"] = "\n\n".join(part["text"] for part in parts if part.get("text"))


def _restore(text: str, declared: Mapping[str, str]) -> str:
    """Return a text with its original links, and with emoji instead of their codes."""
    text = _LABEL.sub(lambda label: "" if is_wrapper(label[1]) else label[0], text)
    return emoji.replace_codes(unwrap_links(_join_marked_links(text)), declared)


def _join_marked_links(text: str) -> str:
    """Remove the markup that Slack has put around the pieces of a broken wrapper."""
    pieces = _LINK.split(text)
    shown = [*pieces]
    shown[1::2] = (link[1:-1].split("|", 1)[-1] for link in pieces[1::2])
    versions = zip(pieces, shown, with_whole_links(shown), strict=True)
    return "".join(piece if new == old else new for piece, old, new in versions)


def normalise_elements(value: Any) -> None:
    """Restore the links and emoji in a form's inputs or a message's blocks."""
    for element in _objects(value):
        match element:
            case {"type": "plain_text_input", "value": str(text)}:
                element["value"] = _restore(text, {})
            case {"type": "rich_text", "elements": [*parts]}:
                _join_broken_links(parts)
            case {"type": "text" | "raw_text", "text": str(text)}:
                element["text"] = unwrap_links(text)
            case {"type": "link", "url": str(url)}:
                element["url"] = unwrap_links(url)
                if is_wrapper(element.get("text") or ""):
                    del element["text"]
    remove_autolinks(value)


def _join_broken_links(parts: list[Json]) -> None:
    texts = [part for part in _objects(parts) if part.get("type") in {"text", "link"}]
    shown = [str(part.get("text") or part.get("url") or "") for part in texts]
    for part, old, new in zip(texts, shown, with_whole_links(shown), strict=True):
        if new != old:
            part.pop("url", None)
            part.update(type="text", text=new)


def remove_autolinks(value: Any) -> None:
    """Turn domains and phone numbers that Slack auto-linked back into text."""
    for element in _objects(value):
        url = element.get("url")
        text = element.get("text")
        if element.get("type") == "link" and is_autolink(str(url), str(text)):
            element["type"] = "text"
            del element["url"]


def _objects(value: Any) -> Iterator[Json]:
    if isinstance(value, dict):
        yield value
        value = [*value.values()]
    if isinstance(value, list):
        for item in value:
            yield from _objects(item)


def _tables(message: Json) -> Iterator[list[list[Any]]]:
    # Link previews are attachments too, but their tables do not come from the sender.
    attachments = [
        attachment
        for attachment in message.get("attachments") or ()
        if not attachment.get("from_url")
    ]
    for holder in (message, *attachments):
        for block in holder.get("blocks") or ():
            if block.get("type") == "table" and isinstance(block.get("rows"), list):
                yield [row for row in block["rows"] if isinstance(row, list)]


def _tsv(rows: list[list[Any]], *, escaped: bool) -> str:
    out = io.StringIO()
    csv.writer(out, delimiter="\t", lineterminator="\n").writerows(
        [_cell(cell, escaped=escaped).strip() for cell in row] for row in rows
    )
    return out.getvalue().rstrip("\n")


def _cell(element: Any, *, escaped: bool) -> str:
    """Return a cell's text; ``escaped`` writes it as in the ``text`` of a message."""
    if not isinstance(element, Mapping):
        return ""
    kind = element.get("type")
    if "elements" in element:
        separator = "\n" if kind in {"rich_text", "rich_text_list"} else ""
        return separator.join(
            _cell(child, escaped=escaped) for child in element["elements"]
        )
    if kind == "user":
        return f"<@{element.get('user_id')}>" if escaped else "@member"
    parts = (element.get(key) for key in ("text", "value", "fallback", "url"))
    text = str(next((part for part in parts if part not in (None, "")), ""))
    if kind == "emoji":
        text = emoji.character_of(element)
    url = str(element.get("url") or "").removeprefix("mailto:")
    if kind == "link" and url != text:
        text = f"{text} ({url})"
    if (element.get("style") or {}).get("strike") and text.strip():
        text = f"~{text.strip()}~"
    if escaped:
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;")
    return text
