"""Reduces the tree of a Word file to headings, paragraphs, items, rows and notes."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import NamedTuple

from bot.documents.blocks import as_cell, link_note, with_visual_headings
from bot.documents.word.body import NOTE_MARK, PARAGRAPHS
from bot.documents.word.numbering import ITEM
from bot.domain.common.files.documents import TextBlock, as_text, row
from bot.domain.common.files.html_tree import HtmlElement

_LEVELS = {f"h{level}": level for level in range(1, 7)}
_PLAIN_HYPHENS = str.maketrans({"\u2011": "-", "\xad": None})
# A heading need not have a style: 14 pt above 11 pt text counts as one too.
_HEADING_SIZE_RATIO = 1.25
# A longer merged cell is running text, and not a value that its rows share.
_MAX_SHARED_LENGTH = 300
# Raised digits stay raised: 10³ is not 103.
_SUPERSCRIPTS = str.maketrans("0123456789", "⁰¹²³⁴⁵⁶⁷⁸⁹")


class _Cell(NamedTuple):
    blocks: list[TextBlock]
    width: int


def blocks_of(root: HtmlElement) -> tuple[TextBlock, ...]:
    """Return the blocks, with each footnote below the one that first cites it."""
    notes = {f"#{note.anchor}": note for note in root.find("li")}
    blocks: list[TextBlock] = []
    for element in root.elements():
        if element.tag == "ol":
            continue
        blocks += _blocks(element)
        for link in element.find("a") if notes else ():
            if note := notes.pop(link.attributes.get("href", ""), None):
                text = f"{link.text()} {as_cell(_blocks(note))}"
                blocks.append(TextBlock(text, is_note=True))
    return tuple(with_visual_headings(blocks))


def paragraph(element: HtmlElement, *, with_links: bool = False) -> TextBlock:
    """Return a paragraph, heading or list item."""
    first = element.children[0] if element.children else None
    item = ITEM.match(first) if isinstance(first, str) else None
    return TextBlock(
        plain_text(element, with_links=with_links),
        level=1 if element.kind == "title" else _LEVELS.get(element.tag, 0),
        depth=int(item["level"]) + 1 if item else 0,
        size=int(element.attributes.get("size", 0)),
        is_bold="bold" in element.attributes,
    )


def plain_text(node: HtmlElement | str, *, with_links: bool = False) -> str:
    """Return the visible text.

    ``with_links`` puts each address after its label, and marks ~~deleted~~ words.
    """
    if isinstance(node, str):
        return ITEM.sub("", node).translate(_PLAIN_HYPHENS)
    if node.tag == "br":
        return "\n"
    if node.tag == "input":
        return "☒" if "checked" in node.attributes else "☐"
    text = "".join(plain_text(child, with_links=with_links) for child in node.children)
    if node.tag == "sup" and node.kind != NOTE_MARK and text.isdecimal():
        return text.translate(_SUPERSCRIPTS)
    if node.tag == "s" and with_links and text.strip():
        text = text.replace(text.strip(), f"~~{text.strip()}~~")
    if node.tag == "a" and with_links:
        return text + link_note(text, node.attributes.get("href", ""))
    return text


def _blocks(element: HtmlElement) -> Iterator[TextBlock]:
    if element.tag in PARAGRAPHS:
        yield paragraph(element, with_links=True)
    elif element.tag == "table":
        yield from _rows(element)
        yield TextBlock("")
    else:
        for child in element.elements():
            yield from _blocks(child)


def _rows(table: HtmlElement) -> Iterator[TextBlock]:
    """Yield a table's rows; a cell that spans several applies to each of them."""
    below: dict[int, dict[int, _Cell]] = defaultdict(dict)
    for at, line in enumerate(table.elements()):
        merged = below.pop(at, {})
        own = {}
        column = 0
        for element in line.elements():
            while column in merged:
                column += merged[column].width
            cell = _Cell([*_blocks(element)], int(element.attributes.get("colspan", 1)))
            own[column] = cell
            for offset in range(1, int(element.attributes.get("rowspan", 1))):
                below[at + offset][column] = _shared(cell)
            column += cell.width
        yield from _row(_with_merged(own, merged))


def _shared(cell: _Cell) -> _Cell:
    """Return what a merged cell says in its further rows."""
    is_long = sum(len(block.text) for block in cell.blocks) > _MAX_SHARED_LENGTH
    return _Cell([], cell.width) if is_long or _is_page_column(cell.blocks) else cell


def _with_merged(own: dict[int, _Cell], merged: dict[int, _Cell]) -> list[_Cell]:
    is_frame = len(own) == 1 and not any(cell.blocks for cell in merged.values())
    if not merged or is_frame or not any(as_text(c.blocks) for c in own.values()):
        return [*own.values()]
    return [cell for _, cell in sorted((own | merged).items())]


def _row(line: Sequence[_Cell]) -> Iterator[TextBlock]:
    cells = [cell.blocks for cell in line]
    # A single cell is a frame around text, or a heading across the table.
    if len(cells) == 1 or any(map(_is_page_column, cells)):
        for blocks in cells:
            yield from blocks
        return
    texts = []
    for cell in line:
        texts.append(as_cell(cell.blocks))
        texts += [""] * (cell.width - 1)
    yield replace(row(texts), cell_texts=tuple(map(as_text, cells)))


def _is_page_column(cell: Sequence[TextBlock]) -> bool:
    """Whether a cell only arranges the page: it has a heading above its own text."""
    blocks = [block for block in cell if block.text.strip()]
    if len(blocks) <= 1:
        return False
    first = blocks[0]
    is_larger = 0 < blocks[-1].size * _HEADING_SIZE_RATIO < first.size
    return is_larger or any(block.level for block in blocks)
