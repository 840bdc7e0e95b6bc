"""Repair the column "Action" of formal minutes, which a PDF often breaks up."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import groupby, pairwise

from bot.domain.minutes.notes.assignments import MARGIN, gives_task
from bot.domain.minutes.notes.lines import NotesLine

_PAGE_LINES = 20


def with_margin_restored(lines: Sequence[NotesLine]) -> list[NotesLine]:
    """Move initials that are stacked below a page to the paragraphs that name them."""
    paragraphs: list[list[NotesLine]] = []
    for is_margin, group in groupby(_without_stray_header(lines), key=_is_margin):
        run = list(group)
        if not (is_margin and run[1:] and paragraphs):
            paragraphs += ([line] for line in run)
            continue
        for line in reversed(run):
            owners = NotesLine(text=line.text)
            for paragraph in reversed(paragraphs[-_PAGE_LINES:]):
                if owners not in paragraph and gives_task(paragraph[0].text, line.text):
                    paragraph.insert(1, owners)
                    break
            else:
                paragraphs[-1].insert(1, line)
    return [line for paragraph in paragraphs for line in paragraph]


def _is_margin(line: NotesLine) -> bool:
    return not line.is_bullet and bool(MARGIN.fullmatch(line.text))


def _without_stray_header(lines: Sequence[NotesLine]) -> Iterator[NotesLine]:
    """Read "Action" above "| 1. | Welcome | |" as the title of the last column."""
    has_column = False
    for line, below in pairwise([*lines, NotesLine(text="")]):
        is_agenda = below.cells[2:] and below.cells[0][:1].isdigit()
        if line.text.lower() == "action" and is_agenda and not below.cells[-1]:
            has_column = True
        elif has_column and line.cells and MARGIN.fullmatch(line.cells[-1]):
            yield replace(line, cells=(*line.cells[:-1], f"Action: {line.cells[-1]}"))
        else:
            yield line
