"""Reads a table of labels and answers as the labelled text that it stands for."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import groupby

from bot.domain.common.files.documents import Document, TextBlock, row
from bot.domain.practices.extraction.vocabulary import BRIEF_TOPICS, topic_of

# Ends a section. No text contains it, since control characters have been removed.
BOUNDARY = "\x1e"
# The rank of a heading that was a row's label.
ROW_LEVEL = 6
# As in a Markdown table.
_LINE_BREAK = "<br>"
# A PDF's cell has its bullets on one line.
_LINE_END = re.compile(rf"{_LINE_BREAK}|(?<=[^ >]) (?=[•▪●] )")
# A cell with more text is the answer to a question, not an entry of a table.
_MAX_CELL_LENGTH = 300
_PAIR = 2
_Rows = Sequence[Sequence[str]]


def text_of(document: Document) -> str:
    """Return a document's text, keeping the paragraphs and lists of a form's cells."""
    blocks: list[TextBlock] = []
    for _, group in groupby(document.blocks, lambda block: block.is_row):
        table = [*group]
        is_form = _is_form([block.cells for block in table if block.cells])
        blocks += map(_with_line_breaks, table) if is_form else table
    return Document(blocks=tuple(blocks), source=document.source).text


def _with_line_breaks(block: TextBlock) -> TextBlock:
    if len(block.cell_texts) != _PAIR or not block.cells:
        return block
    answer = block.cell_texts[1].replace("|", "/").replace("\n", _LINE_BREAK)
    return replace(block, text=f"| {block.cells[0]} | {answer} |")


def is_fact_sheet(rows: _Rows) -> bool:
    """Whether a table has two columns, with mostly a practice's labels in the first."""
    pairs = [cells for cells in rows if any(cells[1:])]
    if any(any(cells[_PAIR:]) for cells in pairs):
        return False
    topics = [topic for cells in pairs if (topic := topic_of(cells[0]))]
    return len({*topics}) > 1 and len(topics) >= len(pairs) / 2


def lines_of(rows: _Rows) -> Iterator[str]:
    """Yield a form's answers under their labels, and any other table unchanged."""
    if _is_header_and_values(rows):
        for label, value in zip(*rows, strict=True):
            yield from _answer(label, value)
    elif _is_form(rows):
        for cells in rows:
            if _has_labels(cells) or len(cells) == _PAIR:
                for label, value in zip(cells[::2], cells[1::2], strict=True):
                    yield from _answer(label, value)
            else:
                yield row(cells).text
    else:
        yield from (row(cells).text for cells in rows)


def _answer(label: str, value: str) -> Iterator[str]:
    """Yield a fact beside its label, and a text under it."""
    lines = _LINE_END.split(value)
    topic = topic_of(label)
    is_text = lines[1:] or value.endswith(".") or len(value) > _MAX_CELL_LENGTH
    if not label:
        yield from lines
    elif topic in BRIEF_TOPICS:
        yield _labelled(label, "; ".join(filter(None, lines)))
    elif is_text:
        yield BOUNDARY
        yield f"{'#' * ROW_LEVEL} {label.rstrip(': ')}"
        yield from lines
    elif value or not topic:
        yield _labelled(label, value)
    yield BOUNDARY


def _is_header_and_values(rows: _Rows) -> bool:
    if len(rows) != _PAIR or len(rows[0]) != len(rows[1]):
        return False
    header, values = ([*map(topic_of, cells)] for cells in rows)
    return len(header) > 1 and all(header) and not all(values)


def _is_form(rows: _Rows) -> bool:
    has_answer = any(
        len(cells) == _PAIR and len(cells[1]) > _MAX_CELL_LENGTH for cells in rows
    )
    is_labelled = sum(map(_has_labels, rows)) > len(rows) / 2
    return has_answer or is_labelled or is_fact_sheet(rows)


def _has_labels(cells: Sequence[str]) -> bool:
    return len(cells) % _PAIR == 0 and all(map(topic_of, cells[::2]))


def _labelled(label: str, value: str) -> str:
    return f"{label.rstrip(': ')}: {value}" if label and value else label + value
