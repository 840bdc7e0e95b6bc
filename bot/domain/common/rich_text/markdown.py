"""Convert rich text to and from Markdown (CommonMark 0.31.2 plus ``~~strike~~``)."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from functools import cache
from typing import TYPE_CHECKING

lazy from markdown_it import MarkdownIt

from bot.domain.common.rich_text.blocks import (
    BlockKind,
    RichBlock,
    RichDocument,
    TextSpan,
    tidy,
)
from bot.domain.common.rich_text.signs import keep_signs_in_words

if TYPE_CHECKING:  # a dataclass would resolve a lazy import at once
    from markdown_it.token import Token

_INDENT = 4
_PLAIN_URL = re.compile(r"https?://[^\s<>\\]+")


@cache
def _parser() -> MarkdownIt:
    reader = MarkdownIt("commonmark", {"html": False}).enable("strikethrough")
    keep_signs_in_words(reader)
    # ``tidy`` validates URLs, and they are displayed as written.
    reader.validateLink = lambda url: True  # type: ignore[method-assign]  # noqa: ARG005
    reader.normalizeLink = lambda url: url  # type: ignore[method-assign]
    reader.normalizeLinkText = lambda link: link  # type: ignore[method-assign]
    reader.parse("")  # compile the rules before threads share the parser
    return reader


# --- Writing -------------------------------------------------------------------------

_SPECIAL_CHARACTERS = re.compile(r"[\\`*_\[\]<>~]|&(?=#?\w+;)")
_LINE_START = re.compile(r"^(?:[#+\-=]|\d+(?=[.)]))", re.MULTILINE)


def to_markdown(document: RichDocument) -> str:
    """Serialise a document to Markdown that parses back to the same document.

    Special characters are escaped with a backslash. A style that Markdown cannot
    express at its position is dropped, but text never is.
    """
    parts: list[str] = []
    for before, block in zip((None, *document), document, strict=False):
        if before is not None:
            parts.append("\n" if _is_tight(before, block) else "\n\n")
        parts.append(_block(block))
    return "".join(parts)


def _is_tight(before: RichBlock, block: RichBlock) -> bool:
    """Return whether an item can follow the previous one without a blank line."""
    if before.kind is not BlockKind.ITEM or block.kind is not BlockKind.ITEM:
        return False
    if block.number is None or block.number == 1:
        return (before.number is None) == (block.number is None)
    return before.level == block.level and before.number == block.number - 1


def _block(block: RichBlock) -> str:
    if block.kind is BlockKind.CODE:
        longest = max((len(run) for run in re.findall("`+", block.text)), default=0)
        fence = "`" * max(3, longest + 1)
        return f"{fence}\n{block.text}\n{fence}"
    text = _round_trippable(block.spans)
    if block.kind is BlockKind.QUOTE:
        return "\n".join(f"> {line}" for line in text.split("\n"))
    if block.kind is BlockKind.ITEM:
        margin = " " * (_INDENT * block.level)
        marker = "-" if block.number is None else f"{block.number}."
        inside = f"\n{margin}{' ' * _INDENT}"
        return f"{margin}{marker} " + inside.join(text.split("\n"))
    return text


def _round_trippable(spans: tuple[TextSpan, ...]) -> str:
    """Serialise spans, dropping styles if they would not survive a round trip."""
    if all(span == TextSpan(span.text) for span in spans):
        return _inline(spans)  # nothing to drop, and the check is slow
    plainer = tuple(
        span if span.code else replace(span, bold=False, italic=False, strike=False)
        for span in spans
    )
    for attempt in (spans, tidy([RichBlock(spans=plainer)])[0].spans):
        text = _inline(attempt)
        if from_markdown(text) == (RichBlock(spans=attempt),):
            return text
    return _inline(tuple(TextSpan(span.text) for span in spans))


def _inline(spans: tuple[TextSpan, ...]) -> str:
    text = ""
    for span in spans:
        if span.url is not None and text.endswith("!"):
            text = f"{text[:-1]}\\!"  # otherwise the link would become an image
        text += _span(span)
    return _LINE_START.sub(_at_line_start, text).replace("\n", "\\\n")


def _at_line_start(match: re.Match[str]) -> str:
    if match[0].isdigit():
        return f"{match[0]}\\"
    return f"\\{match[0]}"


def _span(span: TextSpan) -> str:
    if span.url is not None and span.text == span.url and _is_plain(span):
        return f"<{span.url}>"
    rendered = (
        _code(span.text)
        if span.code
        else _SPECIAL_CHARACTERS.sub(r"\\\g<0>", span.text)
    )
    for marker, is_set in (("~~", span.strike), ("*", span.italic), ("**", span.bold)):
        if is_set:
            rendered = f"{marker}{rendered}{marker}"
    if span.url is not None:
        target = re.sub(r"[\\<>]", r"\\\g<0>", span.url)
        return f"[{rendered}](<{target}>)"
    return rendered


def _is_plain(span: TextSpan) -> bool:
    styled = span.bold or span.italic or span.strike or span.code
    return not styled and bool(_PLAIN_URL.fullmatch(span.text))


def _code(text: str) -> str:
    longest = max((len(run) for run in re.findall("`+", text)), default=0)
    fence = "`" * (longest + 1)
    padded = text[0] == "`" or text[-1] == "`"
    return f"{fence} {text} {fence}" if padded else f"{fence}{text}{fence}"


# --- Reading -------------------------------------------------------------------------


def from_markdown(text: str) -> RichDocument:
    """Parse Markdown, keeping the text of unsupported constructs.

    A heading becomes a bold paragraph, an image becomes its alt text and URL, and HTML
    is treated as text.
    """
    return tidy(_TokenReader(_parser().parse(text)).blocks())


@dataclass(slots=True)
class _TokenReader:
    tokens: Sequence[Token]
    lists: list[int | None] = field(default_factory=list)
    quotes: int = 0
    begins_item: bool = False

    def blocks(self) -> Iterator[RichBlock]:
        bold = False
        for token in self.tokens:
            self._enter(token)
            if token.type == "inline":
                spans = tuple(_spans(token.children or ()))
                if bold:
                    spans = tuple(replace(span, bold=not span.code) for span in spans)
                yield self._block(spans)
            elif token.type in {"fence", "code_block", "html_block"}:
                yield RichBlock(kind=BlockKind.CODE, spans=(TextSpan(token.content),))
            elif token.type == "hr":
                yield RichBlock(spans=(TextSpan(token.markup),))
            bold = token.type == "heading_open"

    def _enter(self, token: Token) -> None:
        match token.type:
            case "bullet_list_open":
                self.lists.append(None)
            case "ordered_list_open":
                start = token.attrGet("start")
                self.lists.append(0 if start is None else int(start) - 1)
            case "bullet_list_close" | "ordered_list_close":
                self.lists.pop()
            case "list_item_open":
                self.begins_item = True
                number = self.lists[-1]
                self.lists[-1] = None if number is None else number + 1
            case "blockquote_open":
                self.quotes += 1
            case "blockquote_close":
                self.quotes -= 1

    def _block(self, spans: tuple[TextSpan, ...]) -> RichBlock:
        if self.lists and self.begins_item:
            self.begins_item = False
            return RichBlock(
                kind=BlockKind.ITEM,
                spans=spans,
                level=len(self.lists) - 1,
                number=self.lists[-1],
            )
        kind = BlockKind.QUOTE if self.quotes else BlockKind.PARAGRAPH
        return RichBlock(kind=kind, spans=spans)


def _spans(tokens: Sequence[Token]) -> Iterator[TextSpan]:
    styles = {"strong": 0, "em": 0, "s": 0}
    url: str | None = None
    for token in tokens:
        name = token.type.removesuffix("_open").removesuffix("_close")
        if name in styles:
            styles[name] += token.nesting
        elif name == "link":
            url = str(token.attrGet("href") or "") if token.nesting == 1 else None
        else:
            yield TextSpan(
                _text(token),
                bold=styles["strong"] > 0,
                italic=styles["em"] > 0,
                strike=styles["s"] > 0,
                code=token.type == "code_inline",
                url=url,
            )


def _text(token: Token) -> str:
    if token.type == "hardbreak":
        return "\n"
    if token.type == "softbreak":
        return " "  # a soft wrap is not a line break
    if token.type == "image":
        return f"{token.content} ({token.attrGet('src')})"
    return token.content
