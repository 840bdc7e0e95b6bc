"""Reduces the tree of a Word file to headings, paragraphs, items, rows and notes."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from bot.documents.blocks import as_cell, link_note, with_visual_headings
from bot.documents.word.body import NOTE_MARK, PARAGRAPHS
from bot.documents.word.numbering import ITEM
from bot.domain.common.files.documents import TextBlock, as_text, row
from bot.domain.common.files.html_tree import HtmlElement

_LEVELS = {f"h{level}": level for level in range(1, 7)}
_PLAIN_HYPHENS = str.maketrans({"\u2011": "-", "\xad": None})
# A heading need not have a style: 14 pt above 11 pt text counts as one too.
_HEADING_SIZE_RATIO = 1.25
# Raised digits stay raised: 10³ is not 103.
_SUPERSCRIPTS = str.maketrans("0123456789", "⁰¹²³⁴⁵⁶⁷⁸⁹")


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
        for line in element.elements():
            yield from _row(line)
        yield TextBlock("")
    else:
        for child in element.elements():
            yield from _blocks(child)


def _row(line: HtmlElement) -> Iterator[TextBlock]:
    cells = [[*_blocks(cell)] for cell in line.elements()]
    # A single cell is a frame around text, or a heading across the table.
    if len(cells) == 1 or any(map(_is_page_column, cells)):
        for blocks in cells:
            yield from blocks
        return
    texts = []
    for cell, blocks in zip(line.elements(), cells, strict=True):
        texts.append(as_cell(blocks))
        texts += [""] * (int(cell.attributes.get("colspan", 1)) - 1)
    yield replace(row(texts), cell_texts=tuple(map(as_text, cells)))


def _is_page_column(cell: Sequence[TextBlock]) -> bool:
    """Whether a cell only arranges the page: it has a heading above its own text."""
    blocks = [block for block in cell if block.text.strip()]
    if len(blocks) <= 1:
        return False
    first = blocks[0]
    is_larger = 0 < blocks[-1].size * _HEADING_SIZE_RATIO < first.size
    return is_larger or any(block.level for block in blocks)
