"""Converts a table in a Word file to a grid of cells, like a sheet of a workbook."""

from bot.documents.word.body import PARAGRAPHS
from bot.documents.word.outline import plain_text
from bot.domain.common.files.html_tree import HtmlElement
from bot.domain.imports.spreadsheets import markup
from bot.domain.imports.spreadsheets.detection import MAX_COLUMNS, SheetGrid


def as_grid(table: HtmlElement) -> SheetGrid:
    """Return a table's cells; one that spans several rows applies to each of them."""
    rows: list[list[str]] = []
    below: dict[tuple[int, int], str] = {}
    for at, line in enumerate(table.find("tr")):
        row: list[str] = []
        for cell in (*line.elements(), HtmlElement("td")):
            while (at, len(row)) in below:
                row.append(below[at, len(row)])
            text = _cell_text(cell).strip()
            height = int(cell.attributes.get("rowspan", 1))
            width = int(cell.attributes.get("colspan", 1))
            below |= {(at + offset, len(row)): text for offset in range(1, height)}
            row += [text, *[""] * (min(width, MAX_COLUMNS) - 1)]
        rows.append(row)
    return SheetGrid(rows=rows)


def _cell_text(node: HtmlElement | str) -> str:
    """Return a cell's text with its links, line breaks and strikethrough."""
    if isinstance(node, str) or not node.children:
        return plain_text(node)
    text = "".join(map(_cell_text, node.children))
    if node.tag == "s":
        return markup.strike_through(text)
    if node.tag == "a" and not node.attributes.get("href", "#").startswith("#"):
        return markup.with_link(text, node.attributes["href"])
    return f"\n{text.strip()}" if node.tag in PARAGRAPHS else text
