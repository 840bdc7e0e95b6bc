"""The rich text model (paragraphs, lists, quotes, code, styles) and its Slack format.

https://docs.slack.dev/reference/block-kit/blocks/rich-text-block
"""

import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass, fields, replace
from enum import StrEnum
from operator import attrgetter
from typing import Any

from bot.domain.common.pasting import emoji
from bot.domain.common.text import clean

# Slack's editor allows up to eight levels of list indentation.
MAX_DEPTH = 8
_SAFE_URL = re.compile(r"(?:https?://|mailto:)[^\s<>]+", re.IGNORECASE)
# Any whitespace within a line other than a single space.
_SPACES = re.compile(r"[^\S\n]{2,}|[^\S\n ]")
_EMPTY_LINES = re.compile(r"\n[^\S\n]*(?:\n[^\S\n]*)+")
# The largest list number that Markdown allows (CommonMark 0.31.2, section 5.2).
_LAST_NUMBER = 999_999_999
Json = Mapping[str, Any]
# Looks up the name of a mentioned user or channel; None if it has none.
NameLookup = Callable[[str], str | None]
_STYLES = ("bold", "italic", "strike", "code")


class BlockKind(StrEnum):
    """The type of a rich text block."""

    PARAGRAPH = "paragraph"
    ITEM = "item"
    QUOTE = "quote"
    CODE = "code"


@dataclass(frozen=True, slots=True)
class TextSpan:
    """A run of text in one style, possibly spanning several lines.

    Code has no other style. ``url`` is an http, https or mailto URL.
    """

    text: str
    bold: bool = False
    italic: bool = False
    strike: bool = False
    code: bool = False
    url: str | None = None

    def with_text(self, text: str) -> TextSpan:
        """Return a span of the same style with this text."""
        return self if text == self.text else TextSpan(text, *_style_of(self))

    def has_same_style(self, other: TextSpan) -> bool:
        """Return whether two spans have the same formatting."""
        return _style_of(self) == _style_of(other)


_style_of = attrgetter(*(each.name for each in fields(TextSpan) if each.name != "text"))


@dataclass(frozen=True, slots=True, kw_only=True)
class RichBlock:
    """A paragraph, list item, quotation or code block.

    ``level`` is an item's nesting depth, from 0. ``number`` is an ordered item's
    number, or None for a bullet.
    """

    kind: BlockKind = BlockKind.PARAGRAPH
    spans: tuple[TextSpan, ...]
    level: int = 0
    number: int | None = None

    @property
    def text(self) -> str:
        """The block's text without formatting."""
        return "".join(span.text for span in self.spans)

    def spans_between(self, start: int, end: int) -> tuple[TextSpan, ...]:
        """Return a range of the text with its formatting."""
        spans = []
        at = 0
        for span in self.spans:
            if text := span.text[max(start - at, 0) : max(end - at, 0)]:
                spans.append(span.with_text(text))
            at += len(span.text)
        return tuple(spans)


RichDocument = tuple[RichBlock, ...]


def tidy(blocks: Iterable[RichBlock]) -> RichDocument:
    """Normalise blocks to a canonical form; idempotent, and no text is lost.

    Blank lines split paragraphs, whitespace is unstyled, adjacent spans of one style
    are merged, items nest at most one level below the previous item, ordered items are
    numbered consecutively, and unsafe URLs become plain text.
    """
    parts = (part for block in blocks for part in _split_paragraphs(block))
    return tuple(_renumber(block for block in parts if block.spans))


def _split_paragraphs(block: RichBlock) -> Iterator[RichBlock]:
    if block.kind is BlockKind.CODE:
        text = "\n".join(line.rstrip() for line in clean(block.text).split("\n"))
        text = text.strip("\n")
        yield replace(block, spans=(TextSpan(text),) if text.strip() else ())
    elif block.spans == (TextSpan(block.text),):  # fast path for unformatted text
        for text in _EMPTY_LINES.split(clean(block.text)):
            yield replace(block, spans=_trim([TextSpan(text)]))
    else:
        spans = [_defuse_link(span.with_text(clean(span.text))) for span in block.spans]
        for part in _split(spans):
            yield replace(block, spans=_trim(_merge_spans(_unstyle_spaces(part))))


def _defuse_link(span: TextSpan) -> TextSpan:
    """Turn an unsafe link into plain text that shows its URL."""
    if span.url is None or _SAFE_URL.fullmatch(span.url):
        return span
    url = clean(span.url)
    text = span.text if url in span.text else f"{span.text} ({url})"
    return replace(span, text=text, url=None)


def _split(spans: list[TextSpan]) -> Iterator[list[TextSpan]]:
    """Split at blank lines, which may cross span boundaries."""
    text = "".join(span.text for span in spans)
    cuts = [match.span() for match in _EMPTY_LINES.finditer(text)]
    edges = [0, *(edge for cut in cuts for edge in cut), len(text)]
    for begin, end in zip(edges[::2], edges[1::2], strict=True):
        part = []
        at = 0
        for span in spans:
            piece = span.text[max(begin - at, 0) : max(end - at, 0)]
            if piece:
                part.append(span.with_text(piece))
            at += len(span.text)
        yield part


def _unstyle_spaces(spans: Iterable[TextSpan]) -> Iterator[TextSpan]:
    """Unstyle leading and trailing whitespace, and keep inline code on one line."""
    for span in spans:
        text = span.text
        if span.code:
            text = " ".join(text.split())
            span = TextSpan(text, code=True, url=span.url)  # noqa: PLW2901 - made plain
        core = text.strip()
        if not core:
            yield TextSpan(text)
            continue
        if core == text:
            yield span
            continue
        before, _, after = text.partition(core)
        yield TextSpan(before)
        yield span.with_text(core)
        yield TextSpan(after)


def _merge_spans(spans: Iterable[TextSpan]) -> list[TextSpan]:
    joined: list[TextSpan] = []
    for span in spans:
        if not span.text:
            continue
        if joined and joined[-1].has_same_style(span):
            joined[-1] = span.with_text(joined[-1].text + span.text)
        else:
            joined.append(span)
    return joined


def _trim(spans: list[TextSpan]) -> tuple[TextSpan, ...]:
    """Trim whitespace from the ends of the block and of each line."""
    trimmed = []
    for index, span in enumerate(spans):
        text = span.text
        if not span.code:
            text = _SPACES.sub(" ", text).replace(" \n", "\n").replace("\n ", "\n")
        if index == 0:
            text = text.lstrip()
        if index == len(spans) - 1:
            text = text.rstrip()
        trimmed.append(span.with_text(text))
    return tuple(span for span in trimmed if span.text)


def _renumber(blocks: Iterable[RichBlock]) -> Iterator[RichBlock]:
    """Normalise the levels and numbers of items, and clear them on other blocks."""
    last: dict[int, int | None] = {}
    for block in blocks:
        if block.kind is not BlockKind.ITEM:
            last = {}
            yield RichBlock(kind=block.kind, spans=block.spans)
            continue
        level = max(0, min(block.level, max(last, default=-1) + 1, MAX_DEPTH))
        number = block.number
        before = last.get(level)
        if number is not None:
            number = min(max(number, 1), _LAST_NUMBER) if before is None else before + 1
        last = {above: at for above, at in last.items() if above < level}
        last[level] = number
        yield replace(block, level=level, number=number)


def to_plain_text(document: RichDocument) -> str:
    """Return the document as plain text."""
    parts = []
    for index, block in enumerate(document):
        is_item = block.kind is BlockKind.ITEM
        if index:
            parts.append("\n" if is_item else "\n\n")
        if is_item:
            marker = "• " if block.number is None else f"{block.number}. "
            parts.append("  " * block.level + marker)
        for span in block.spans:
            is_bare = span.url in {None, span.text}
            parts.append(span.text if is_bare else f"{span.text} ({span.url})")
    return "".join(parts)


def from_slack(block: Json, names: NameLookup = lambda _: None) -> RichDocument:
    """Parse a ``rich_text`` block from Slack's editor.

    Mentions become names, looked up with ``names``, and emoji become characters.
    Unknown elements are reduced to their text.
    """
    return tidy(_blocks(block.get("elements") or (), names))


def to_slack(document: RichDocument) -> dict[str, Any]:
    """Convert a document to an editable ``rich_text`` block.

    Consecutive items are joined into one list, and adjacent paragraphs or quotes are
    separated by a blank line.
    """
    elements: list[dict[str, Any]] = []
    for element in map(_element, document):
        kind = (
            element["type"]
            if elements and elements[-1]["type"] == element["type"]
            else None
        )
        if kind in {"rich_text_section", "rich_text_quote"}:
            gap = {"type": "text", "text": "\n\n"}
            elements[-1]["elements"] += [gap, *element["elements"]]
        elif kind == "rich_text_list" and _continues_list(elements[-1], element):
            elements[-1]["elements"] += element["elements"]
        else:
            elements.append(element)
    return {"type": "rich_text", "elements": elements}


def _blocks(elements: Any, names: NameLookup) -> Iterator[RichBlock]:
    for element in elements:
        kind = element.get("type")
        inside = element.get("elements") or ()
        if kind == "rich_text_list":
            yield from _items(element, names)
        elif kind == "rich_text_preformatted":
            text = "".join(span.text for span in _read_spans(inside, names))
            yield RichBlock(kind=BlockKind.CODE, spans=(TextSpan(text),))
        else:
            is_quote = kind == "rich_text_quote"
            yield RichBlock(
                kind=BlockKind.QUOTE if is_quote else BlockKind.PARAGRAPH,
                spans=tuple(_read_spans(inside or (element,), names)),
            )


def _items(element: Json, names: NameLookup) -> Iterator[RichBlock]:
    ordered = element.get("style") == "ordered"
    first = int(element.get("offset") or 0) + 1
    for number, item in enumerate(element.get("elements") or (), start=first):
        yield RichBlock(
            kind=BlockKind.ITEM,
            spans=tuple(_read_spans(item.get("elements") or (), names)),
            level=int(element.get("indent") or 0),
            number=number if ordered else None,
        )


def _read_spans(elements: Any, names: NameLookup) -> Iterator[TextSpan]:
    for element in elements:
        style = element.get("style") or {}
        styles = {name: True for name in _STYLES if style.get(name)}
        url = element.get("url") if element.get("type") == "link" else None
        yield TextSpan(_text(element, names), **styles, url=url)


def _text(element: Json, names: NameLookup) -> str:
    kind = element.get("type")
    if kind == "emoji":
        return emoji.character_of(element)
    if kind == "user":
        return f"@{names(str(element.get('user_id'))) or 'member'}"
    if kind == "channel":
        return f"#{names(str(element.get('channel_id'))) or 'channel'}"
    if kind == "broadcast":
        return f"@{element.get('range') or 'channel'}"
    # Links, dates, colours and text each store their content under a different key.
    for key in ("text", "fallback", "url", "value"):
        if text := element.get(key):
            return str(text)
    return "@group" if kind == "usergroup" else ""


def _element(block: RichBlock) -> dict[str, Any]:
    kinds = {BlockKind.QUOTE: "quote", BlockKind.CODE: "preformatted"}
    name = kinds.get(block.kind, "section")
    spans = [*map(_span, block.spans)]
    section = {"type": f"rich_text_{name}", "elements": spans}
    if block.kind is not BlockKind.ITEM:
        return section
    list_element: dict[str, Any] = {
        "type": "rich_text_list",
        "style": "bullet" if block.number is None else "ordered",
        "indent": block.level,
        "elements": [section],
    }
    if block.number is not None and block.number > 1:
        list_element["offset"] = block.number - 1
    return list_element


def _span(span: TextSpan) -> dict[str, Any]:
    style = {name: True for name in _STYLES if getattr(span, name)}
    element: dict[str, Any] = {"type": "text", "text": span.text}
    if span.url is not None:
        element = {"type": "link", "url": span.url, "text": span.text}
    return element | ({"style": style} if style else {})


def _continues_list(before: Json, element: Json) -> bool:
    same = all(before[name] == element[name] for name in ("style", "indent"))
    if element["style"] == "ordered":
        next_offset = int(before.get("offset", 0)) + len(before["elements"])
        return same and next_offset == int(element.get("offset", 0))
    return same
