"""The paragraphs that every reader produces, and how they are written as text."""

from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from itertools import pairwise

from bot.domain.common.errors import InvalidInputError

_MAX_DEPTH = 6
_MAX_HEADING_LENGTH = 200
_MAX_BOLD_HEADING = 100
_HEADING_SIZE_RATIO = 1.15
_TITLE_WINDOW = 12  # the title is the largest text among this many opening paragraphs


@dataclass(frozen=True, slots=True)
class TextBlock:
    """A paragraph, heading (``level`` from 1), list item (``depth`` from 1) or row.

    ``size`` and ``is_bold`` describe its font, where the format has one.
    """

    text: str
    level: int = 0
    depth: int = 0
    is_row: bool = False
    size: float = 0
    is_bold: bool = False


def row(cells: Iterable[str]) -> TextBlock:
    """Return a table row. A bar inside a cell becomes a slash."""
    texts = [" ".join(cell.replace("|", "/").split()) for cell in cells]
    return TextBlock(f"| {' | '.join(texts)} |" if any(texts) else "", is_row=True)


def as_cell(blocks: Iterable[TextBlock]) -> str:
    """Join the paragraphs of a cell on one line, with semicolons where needed."""
    texts = [text for block in blocks if (text := block.text.strip())]
    punctuated = [text + ";" * text[-1].isalnum() for text in texts[:-1]]
    return " ".join([*punctuated, *texts[-1:]])


def link_note(label: str, address: str) -> str:
    """Return a web address to put after a link's label, unless the label shows it."""
    bare = address.partition("://")[2].removeprefix("www.").rstrip("/")
    is_web = address.startswith(("http://", "https://"))
    return f" ({address})" if is_web and label.strip() and bare not in label else ""


def with_visual_headings(blocks: Sequence[TextBlock]) -> list[TextBlock]:
    """Mark large or bold lines as headings: many people never use heading styles."""
    fonts = Counter[tuple[float, bool]]()
    for block in blocks:
        if not block.level and not block.is_row:
            fonts[block.size, block.is_bold] += len(block.text)
    size, is_bold = max(fonts, key=fonts.__getitem__, default=(0, False))
    opening = [block.size for block in blocks if block.text.strip()][:_TITLE_WINDOW]
    largest = max(opening, default=0)

    def level(block: TextBlock) -> int:
        text = block.text.strip()
        if (
            block.level
            or block.depth
            or block.is_row
            or len(text) > _MAX_HEADING_LENGTH
        ):
            return block.level
        if size and block.size > size * _HEADING_SIZE_RATIO:
            return 1 if block.size >= largest else 2
        is_short = len(text) <= _MAX_BOLD_HEADING and not text.endswith(".")
        return 3 if block.is_bold and not is_bold and is_short else 0

    return [replace(block, level=level(block)) for block in blocks]


def as_text(blocks: Iterable[TextBlock]) -> str:
    """Return the blocks as text, with blank lines except inside lists and tables."""
    non_empty = [block for block in blocks if block.text.strip()]
    parts = [_as_markdown(block) for block in non_empty[:1]]
    for previous, block in pairwise(non_empty):
        is_tight = (previous.depth and block.depth) or (
            previous.is_row and block.is_row
        )
        parts += ["\n" if is_tight else "\n\n", _as_markdown(block)]
    return "".join(parts)


def unreadable_file(message: str) -> InvalidInputError:
    """Return the error for a file that cannot be read."""
    return InvalidInputError({"file": message})


def _as_markdown(block: TextBlock) -> str:
    line = " ".join(block.text.split())
    if block.level:
        return f"{'#' * min(block.level, _MAX_DEPTH)} {line}"
    if block.depth:
        return f"{'  ' * (min(block.depth, _MAX_DEPTH) - 1)}- {line}"
    return "\n".join(filter(None, map(str.strip, block.text.split("\n"))))
