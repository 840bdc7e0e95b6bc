"""Light formatting: paragraphs, lists, quotes, code, a few styles; as Slack has them.

https://docs.slack.dev/reference/block-kit/blocks/rich-text-block
"""

import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass, replace
from enum import StrEnum
from typing import Any

from bot.domain.text import clean

# Slack's editor indents lists up to eight times.
DEEPEST = 8
_SAFE_ADDRESS = re.compile(r"(?:https?://|mailto:)[^\s<>]+", re.IGNORECASE)
_EMPTY_LINES = re.compile(r"\n[^\S\n]*(?:\n[^\S\n]*)+")
# No Markdown reader counts further (CommonMark 0.31.2, section 5.2).
_LAST_NUMBER = 999_999_999
Json = Mapping[str, Any]
# What a mentioned person or channel is called; None: it has no name to show.
Names = Callable[[str], str | None]
_STYLES = ("bold", "italic", "strike", "code")


class BlockKind(StrEnum):
    """What a block is."""

    PARAGRAPH = "paragraph"
    ITEM = "item"
    QUOTE = "quote"
    CODE = "code"


@dataclass(frozen=True, slots=True)
class Span:
    """A run of text of one style; it may go over several lines.

    Code has no other style. ``url`` is an address of http, https or mailto.
    """

    text: str
    bold: bool = False
    italic: bool = False
    strike: bool = False
    code: bool = False
    url: str | None = None

    def like(self, other: "Span") -> bool:
        """Whether both look the same, whatever they say."""
        return replace(self, text=other.text) == other


@dataclass(frozen=True, slots=True, kw_only=True)
class Block:
    """A paragraph, a list item, a quotation or lines of code.

    ``level`` is how deep an item is nested, from 0; ``number`` the number of an
    ordered item, None for a bullet.
    """

    kind: BlockKind = BlockKind.PARAGRAPH
    spans: tuple[Span, ...]
    level: int = 0
    number: int | None = None

    @property
    def text(self) -> str:
        """What it says, without styles."""
        return "".join(span.text for span in self.spans)


Document = tuple[Block, ...]


def tidy(blocks: Iterable[Block]) -> Document:
    """Return the blocks in one canonical form; idempotent, and no word is lost.

    Empty lines part paragraphs, white space has no style, runs of one style are one
    span, items are never deeper than one below the item before, ordered items count
    up, an address that is not safe is shown as text.
    """
    parted = (part for block in blocks for part in _parted(block))
    return tuple(_counted(block for block in parted if block.spans))


def _parted(block: Block) -> Iterator[Block]:
    if block.kind is BlockKind.CODE:
        text = "\n".join(line.rstrip() for line in clean(block.text).split("\n"))
        text = text.strip("\n")
        yield replace(block, spans=(Span(text),) if text.strip() else ())
    elif block.spans == (Span(block.text),):  # most texts, in a fraction of the time
        for text in _EMPTY_LINES.split(clean(block.text)):
            yield replace(block, spans=_trimmed([Span(text)]))
    else:
        spans = [_safe(replace(span, text=clean(span.text))) for span in block.spans]
        for part in _split(spans):
            yield replace(block, spans=_trimmed(_joined(_bare_spaces(part))))


def _safe(span: Span) -> Span:
    """Show an address that is not safe instead of following it."""
    if span.url is None or _SAFE_ADDRESS.fullmatch(span.url):
        return span
    shown = clean(span.url)
    text = span.text if shown in span.text else f"{span.text} ({shown})"
    return replace(span, text=text, url=None)


def _split(spans: list[Span]) -> Iterator[list[Span]]:
    """Part at empty lines, which may begin in one span and end in another."""
    text = "".join(span.text for span in spans)
    cuts = [match.span() for match in _EMPTY_LINES.finditer(text)]
    edges = [0, *(edge for cut in cuts for edge in cut), len(text)]
    for begin, end in zip(edges[::2], edges[1::2], strict=True):
        part, at = [], 0
        for span in spans:
            shown = span.text[max(begin - at, 0) : max(end - at, 0)]
            if shown:
                part.append(replace(span, text=shown))
            at += len(span.text)
        yield part


def _bare_spaces(spans: Iterable[Span]) -> Iterator[Span]:
    """Take the style from white space at the edges; code keeps to one line."""
    for span in spans:
        text = span.text
        if span.code:
            text = " ".join(text.split())
            span = Span(text, code=True, url=span.url)  # noqa: PLW2901 - made plain
        core = text.strip()
        if not core:
            yield Span(text)
            continue
        before, _, after = text.partition(core)
        yield Span(before)
        yield replace(span, text=core)
        yield Span(after)


def _joined(spans: Iterable[Span]) -> list[Span]:
    joined: list[Span] = []
    for span in spans:
        if not span.text:
            continue
        if joined and joined[-1].like(span):
            joined[-1] = replace(span, text=joined[-1].text + span.text)
        else:
            joined.append(span)
    return joined


def _trimmed(spans: list[Span]) -> tuple[Span, ...]:
    """Remove white space at the ends of the block and of each of its lines."""
    shown = []
    for index, span in enumerate(spans):
        text = span.text
        if not span.code:
            # In this order: the other way round is quadratic in a run of spaces.
            text = re.sub(r" ?\n ?", "\n", re.sub(r"[^\S\n]+", " ", text))
        if index == 0:
            text = text.lstrip()
        if index == len(spans) - 1:
            text = text.rstrip()
        shown.append(replace(span, text=text))
    return tuple(span for span in shown if span.text)


def _counted(blocks: Iterable[Block]) -> Iterator[Block]:
    """Give items their level and their number, and nothing else either."""
    last: dict[int, int | None] = {}
    for block in blocks:
        if block.kind is not BlockKind.ITEM:
            last = {}
            yield Block(kind=block.kind, spans=block.spans)
            continue
        level = max(0, min(block.level, max(last, default=-1) + 1, DEEPEST))
        number, before = block.number, last.get(level)
        if number is not None:
            number = min(max(number, 1), _LAST_NUMBER) if before is None else before + 1
        last = {above: at for above, at in last.items() if above < level}
        last[level] = number
        yield replace(block, level=level, number=number)


def readable(document: Document) -> str:
    """Return what the document says without the signs of its formatting."""
    parts = []
    for index, block in enumerate(document):
        is_item = block.kind is BlockKind.ITEM
        if index:
            parts.append("\n" if is_item else "\n\n")
        if is_item:
            sign = "• " if block.number is None else f"{block.number}. "
            parts.append("  " * block.level + sign)
        for span in block.spans:
            is_bare = span.url in {None, span.text}
            parts.append(span.text if is_bare else f"{span.text} ({span.url})")
    return "".join(parts)


def from_slack(block: Json, names: Names = lambda _: None) -> Document:
    """Read what somebody wrote in Slack's editor.

    Mentions become names, emoji their characters; an element that is not known yet
    is kept as far as it has a text. ``names`` gives the name for an id.
    """
    return tidy(_blocks(block.get("elements") or (), names))


def to_slack(document: Document) -> dict[str, Any]:
    """Return a ``rich_text`` block that says the same, to go on editing.

    What Slack shows as one list is joined, and neighbours are parted by an empty line.
    """
    made: list[dict[str, Any]] = []
    for element in map(_element, document):
        kind = element["type"] if made and made[-1]["type"] == element["type"] else None
        if kind in {"rich_text_section", "rich_text_quote"}:
            gap = {"type": "text", "text": "\n\n"}
            made[-1]["elements"] += [gap, *element["elements"]]
        elif kind == "rich_text_list" and _goes_on(made[-1], element):
            made[-1]["elements"] += element["elements"]
        else:
            made.append(element)
    return {"type": "rich_text", "elements": made}


def _blocks(elements: Any, names: Names) -> Iterator[Block]:
    for element in elements:
        kind = element.get("type")
        inside = element.get("elements") or ()
        if kind == "rich_text_list":
            yield from _items(element, names)
        elif kind == "rich_text_preformatted":
            text = "".join(span.text for span in _read(inside, names))
            yield Block(kind=BlockKind.CODE, spans=(Span(text),))
        else:
            is_quote = kind == "rich_text_quote"
            yield Block(
                kind=BlockKind.QUOTE if is_quote else BlockKind.PARAGRAPH,
                spans=tuple(_read(inside or (element,), names)),
            )


def _items(element: Json, names: Names) -> Iterator[Block]:
    ordered = element.get("style") == "ordered"
    first = int(element.get("offset") or 0) + 1
    for number, item in enumerate(element.get("elements") or (), start=first):
        yield Block(
            kind=BlockKind.ITEM,
            spans=tuple(_read(item.get("elements") or (), names)),
            level=int(element.get("indent") or 0),
            number=number if ordered else None,
        )


def _read(elements: Any, names: Names) -> Iterator[Span]:
    for element in elements:
        given = element.get("style") or {}
        styles = {name: True for name in _STYLES if given.get(name)}
        url = element.get("url") if element.get("type") == "link" else None
        yield Span(_text(element, names), **styles, url=url)


def _text(element: Json, names: Names) -> str:
    kind = element.get("type")
    if kind == "emoji":
        return _emoji(element)
    if kind == "user":
        return f"@{names(str(element.get('user_id'))) or 'member'}"
    if kind == "channel":
        return f"#{names(str(element.get('channel_id'))) or 'channel'}"
    if kind == "broadcast":
        return f"@{element.get('range') or 'channel'}"
    # Links, dates, colours and text each say themselves under another name.
    said = (element.get(name) for name in ("text", "fallback", "url", "value"))
    return str(next((text for text in said if text), "@group" * (kind == "usergroup")))


def _emoji(element: Json) -> str:
    """Return the character of an emoji; one that a workspace made has only a name."""
    try:
        return "".join(
            chr(int(code, 16)) for code in str(element["unicode"]).split("-")
        )
    except (KeyError, ValueError, OverflowError):
        return f":{element.get('name') or 'emoji'}:"


def _element(block: Block) -> dict[str, Any]:
    kinds = {BlockKind.QUOTE: "quote", BlockKind.CODE: "preformatted"}
    name, spans = kinds.get(block.kind, "section"), [*map(_span, block.spans)]
    section = {"type": f"rich_text_{name}", "elements": spans}
    if block.kind is not BlockKind.ITEM:
        return section
    made: dict[str, Any] = {
        "type": "rich_text_list",
        "style": "bullet" if block.number is None else "ordered",
        "indent": block.level,
        "elements": [section],
    }
    if block.number is not None and block.number > 1:
        made["offset"] = block.number - 1
    return made


def _span(span: Span) -> dict[str, Any]:
    style = {name: True for name in _STYLES if getattr(span, name)}
    shown: dict[str, Any] = {"type": "text", "text": span.text}
    if span.url is not None:
        shown = {"type": "link", "url": span.url, "text": span.text}
    return shown | ({"style": style} if style else {})


def _goes_on(before: Json, element: Json) -> bool:
    same = all(before[name] == element[name] for name in ("style", "indent"))
    if element["style"] == "ordered":
        goes_on = int(before.get("offset", 0)) + len(before["elements"])
        return same and goes_on == int(element.get("offset", 0))
    return same
