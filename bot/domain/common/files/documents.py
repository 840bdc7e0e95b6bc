"""What a file contains: the value that every file reader returns."""

import re
from collections.abc import Iterable
from dataclasses import dataclass, field
from itertools import pairwise

from bot.domain.common.pasting.wrapped_links import unwrap_links
from bot.domain.common.text import clean_with_tabs

# The tag of Convenor's content controls in Word, which are blank until filled in.
BLANK_CONTROL = "convenor-blank"
# Markdown has six levels of heading; "#######" would be printed as text.
_MAX_DEPTH = 6
_MARKDOWN_RULE = re.compile(r"\| ?:?---")


@dataclass(frozen=True, slots=True)
class TextBlock:
    """A paragraph, heading (``level`` from 1), list item (``depth`` from 1) or row.

    ``size`` and ``is_bold`` describe its font, where the format has one. A footnote
    follows the block that cites it. An empty block separates two tables. A row's text
    is one line; ``cell_texts`` keeps its cells' paragraphs and lists, if known. An
    aside stands apart from the running text, like a page tab or the label of a diagram.
    ``bold_prefix`` is the bold text that a PDF's paragraph starts with.
    """

    text: str
    level: int = 0
    depth: int = 0
    is_row: bool = False
    size: float = 0
    is_bold: bool = False
    is_note: bool = False
    cell_texts: tuple[str, ...] = field(default=(), compare=False)
    is_aside: bool = False
    bold_prefix: str = field(default="", compare=False)

    @property
    def cells(self) -> tuple[str, ...]:
        """The cells of a table row; other blocks have none."""
        return cells_of(self.text) if self.is_row else ()


@dataclass(frozen=True, kw_only=True)
class Document:
    """A file's content in reading order.

    ``omissions`` are sentences that tell the sender what was left out. A text file has
    no blocks: ``source`` holds it as it was written.
    """

    blocks: tuple[TextBlock, ...] = ()
    source: str = ""
    omissions: tuple[str, ...] = ()

    @property
    def text(self) -> str:
        """The content as plain text with a little Markdown.

        It has ``# `` headings, ``- `` list items nested by two spaces, ``| a | b |``
        table rows, and blank lines between paragraphs. Nothing is escaped, so it is
        input for our own rules and must not be rendered as is.
        """
        text = self.source or as_text(self.blocks)
        return unwrap_links(clean_with_tabs(text)).strip("\n").rstrip()

    def plain(self) -> Document:
        """Return it without what its format adds, such as a Word file's pictures."""
        return Document(
            blocks=self.blocks, source=self.source, omissions=self.omissions
        )


def row(cells: Iterable[str]) -> TextBlock:
    """Return a table row. A bar inside a cell becomes a slash."""
    texts = [" ".join(cell.replace("|", "/").split()) for cell in cells]
    return TextBlock(f"| {' | '.join(texts)} |" if any(texts) else "", is_row=True)


def cells_of(line: str) -> tuple[str, ...]:
    """Return the cells of a line such as ``| a | b |``; other lines have none."""
    inside = line.strip()
    if not inside.startswith("|") or not inside.endswith("|"):
        return ()
    return tuple(cell.strip() for cell in inside[1:-1].split("|"))


def table_of(text: str) -> list[tuple[str, ...]]:
    """Return the rows of a paragraph that has only ``| a | b |`` lines, or none."""
    if _MARKDOWN_RULE.search(text):
        return []  # typed Markdown stays text
    rows = [cells_of(line) for line in text.split("\n")]
    return rows if all(len(cells) > 1 for cells in rows) else []


def as_text(blocks: Iterable[TextBlock]) -> str:
    """Return the blocks as text, with blank lines except inside lists and tables."""
    parts = []
    kept = (block for block in blocks if block.text.strip() or not _is_tight(block))
    for previous, block in pairwise((TextBlock(""), *kept)):
        if not block.text.strip():
            continue
        is_same_list = previous.depth and block.depth
        is_same_table = previous.is_row and block.is_row
        parts.append("\n" if is_same_list or is_same_table else "\n\n")
        parts.append(_as_markdown(block))
    return "".join(parts[1:])


def _is_tight(block: TextBlock) -> bool:
    return block.is_row or block.depth > 0


def _as_markdown(block: TextBlock) -> str:
    line = " ".join(block.text.split())
    if block.level:
        return f"{'#' * min(block.level, _MAX_DEPTH)} {line}"
    if block.depth:
        return f"{'  ' * (min(block.depth, _MAX_DEPTH) - 1)}- {line}"
    return "\n".join(filter(None, map(str.strip, block.text.split("\n"))))
