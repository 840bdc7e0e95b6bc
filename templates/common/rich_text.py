"""Render rich text (lists, bold, links) as Markdown."""

import re
from collections.abc import Iterator
from dataclasses import replace

from bot.domain.common.files.documents import table_of
from bot.domain.common.rich_text import (
    BlockKind,
    RichBlock,
    RichDocument,
    TextSpan,
    from_markdown,
)
from templates.common.text import HARD_BREAK, Markdown, markdown_inline, safe_url

_INDENT = 4
# Markdown parsers agree on emphasis markers only at word boundaries.
_OPENS = re.compile(r"(?:^|[\s(])$")
_CLOSES = re.compile(r"^(?:$|[\s).,;:!?])")
_FIGURE = re.compile(r"(?!(?:19|20)\d\d\b)(?:\W*|[A-Z]{3} )\d")  # but not a year
_WORD_EDGES = re.compile(r"\w(?:.*\w)?", re.DOTALL)


def markdown_rich(text: str) -> Markdown:
    """Render rich text (``bot.domain.common.rich_text``) as Markdown for the paper.

    User text is escaped as usual; only the formatting becomes markup. Code is rendered
    as plain text, and a paragraph of ``| a | b |`` lines as a table. Text that does not
    open with a sentence starts on a new line, so it can follow a label.
    """
    document = from_markdown(text)
    gaps = _separators(document)
    parts = [gap + _block(block) for gap, block in zip(gaps, document, strict=True)]
    lead = "\n\n" if document and _stands_alone(document[0]) else ""
    return Markdown(lead + "".join(parts))


def _stands_alone(block: RichBlock) -> bool:
    if block.kind in {BlockKind.ITEM, BlockKind.QUOTE}:
        return True
    return bool(table_of(block.text)) or all(span.bold for span in block.spans)


def _separators(document: RichDocument) -> Iterator[str]:
    """Yield the separator before each block: a blank line, except within a list."""
    above: dict[int, RichBlock] = {}
    for index, block in enumerate(document):
        blank_line = "\n\n" if index else ""
        if block.kind is not BlockKind.ITEM:
            above = {}
            yield blank_line
            continue
        sibling = above.get(block.level)
        opens_sublist = (
            sibling is None and block.level > 0 and block.number in {None, 1}
        )
        continues_list = sibling and (sibling.number is None) == (block.number is None)
        is_tight = opens_sublist or continues_list
        yield "\n" if is_tight else blank_line
        above = {
            level: parent for level, parent in above.items() if level < block.level
        }
        above[block.level] = block


def _block(block: RichBlock) -> str:
    lines = _lines(block)
    if block.kind is BlockKind.QUOTE:
        return "\n".join(f"> {line}" for line in HARD_BREAK.join(lines).split("\n"))
    if block.kind is BlockKind.ITEM:
        margin = " " * (_INDENT * block.level)
        marker = "-" if block.number is None else f"{block.number}."
        inside = f"{HARD_BREAK}{margin}{' ' * _INDENT}"
        return f"{margin}{marker} {inside.join(lines)}"
    if block.kind is BlockKind.PARAGRAPH and (rows := table_of(block.text)):
        return _table(rows)
    return HARD_BREAK.join(lines)


def _table(rows: list[tuple[str, ...]]) -> str:
    """Return a table. Its first row is the header, unless that holds figures."""
    width = max(map(len, rows))
    if len(rows) == 1 or any(map(_FIGURE.match, rows[0][1:])):
        rows = [(), *rows]
    lines = []
    for cells in rows:
        texts: list[str] = [markdown_inline(cell) for cell in cells]
        texts += [""] * (width - len(cells))
        lines.append(f"| {' | '.join(texts)} |")
    lines.insert(1, "|" + "---|" * width)
    return "\n".join(lines)


def _lines(block: RichBlock) -> list[str]:
    """Return a block's escaped lines; a span may cover several."""
    lines: list[list[TextSpan]] = [[]]
    for span in block.spans:
        first, *rest = span.text.split("\n")
        lines[-1].append(replace(span, text=first))
        lines.extend([replace(span, text=text)] for text in rest)
    return [_line(line) for line in lines]


def _line(spans: list[TextSpan]) -> str:
    texts = ["", *(span.text for span in spans), ""]
    rendered = ""
    for index, span in enumerate(spans, start=1):
        before = texts[index - 1][-1:]
        after = texts[index + 1][:1]
        is_apart = _OPENS.search(before) and _CLOSES.match(after)
        if span.url is not None and rendered.endswith("!"):
            rendered = (
                f"{rendered[:-1]}&#33;"  # otherwise the link would become an image
            )
        rendered += _span(span, is_apart=bool(is_apart), is_alone=len(spans) == 1)
    return rendered.strip()


def _span(span: TextSpan, *, is_apart: bool, is_alone: bool) -> str:
    core = span.text.strip()
    if not core:
        return span.text
    head, _, tail = span.text.partition(core)
    rendered: str = markdown_inline(core)
    if span.url is not None:
        url = safe_url(span.url)
        rendered = f"[{rendered}](<{url}>)" if url else rendered
    if is_alone or (is_apart and _WORD_EDGES.fullmatch(span.text)):
        if span.italic:
            rendered = f"*{rendered}*"
        if span.bold:
            rendered = f"**{rendered}**"
    return f"{head}{rendered}{tail}"
