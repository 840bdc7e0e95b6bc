"""Convert notes to Markdown, preserving headings, lists and tables.

Everything else is escaped, so no text can inject markup into the minutes.
"""

import html
import re
from collections.abc import Iterator, Sequence
from itertools import groupby, pairwise

from bot.domain.minutes import lists
from bot.domain.minutes.notes.mail import without_headers
from bot.domain.minutes.notes.markup import strip_markup, unescape
from bot.domain.minutes.notes.tables import read_header
from templates.common.text import HARD_BREAK, markdown_inline

_HEADING = re.compile(r"(#{1,6}) +(\S.*)")
_BOLD_LINE = re.compile(r"\*{1,2}([^*\s][^*]{0,100})\*{1,2}:?")
_ITEM = re.compile(r"(\s*)(?:[-*+•◦▪●○·\u2013]|(\d{1,3})[.)])\s+(\S.*)")
_BOLD = re.compile(r"(?<!\w)\*\*([^*\s](?:[^*]{0,300}[^*\s])?)\*\*")
_RULE = re.compile(r"[-=_*|: ]{3,}")
_MARKER = re.compile(r"^#{1,6} |^ *[-*+] ")
_REFERENCE = re.compile(r"&#?\w+;")
_ESCAPED_BAR = "&#124;"
# A bar inside a cell must not look like the end of that cell.
_BAR_IN_CELL = "¦"
_MAX_DEPTH = 6


def notes_to_markdown(text: str) -> str:
    """Return notes as Markdown, with their headings below those of the minutes."""
    lines = [
        line.rstrip()
        for line in without_headers(text).split("\n")
        if not _RULE.fullmatch(line.strip())
    ]
    blocks: list[str] = []
    for kind, group in groupby(_with_table_edges(lines), key=_kind):
        run = list(group)
        if kind == "heading":
            blocks += map(_heading, run)
        elif kind == "item":
            blocks.append("\n".join(_items(run)))
        elif kind == "row" and len(run) > 1:
            blocks.append("\n".join(_table(run)))
        elif kind:
            blocks.append(HARD_BREAK.join(map(_inline, run)))
    return "\n\n".join(blocks)


def _with_table_edges(lines: Sequence[str]) -> Iterator[str]:
    """Mark typed rows as a table if the first is like "Action | Who | Status"."""
    for is_typed, group in groupby(lines, key=_is_typed_row):
        run = list(group)
        is_table = is_typed and len(run) > 1 and read_header(cells_in(run[0]))
        yield from (f"|{line}" if is_table else line for line in run)


def _is_typed_row(line: str) -> bool:
    return line.count(" | ") > 1 and _kind(line) in {"text", "numbered"}


def cells_in(row: str) -> list[str]:
    """Return the cells of a row of a Markdown table."""
    inner = row.strip().removeprefix("|").removesuffix("|")
    return [cell.strip() for cell in inner.split("|")]


def editable(markdown: str) -> str:
    """Return Markdown without its escapes, for a form."""
    lines = (
        line.replace(_ESCAPED_BAR, _BAR_IN_CELL) if line.startswith("|") else line
        for line in markdown.split("\n")
    )
    return _REFERENCE.sub(lambda match: html.unescape(match[0]), "\n".join(lines))


def _escaped(line: str) -> str:
    """Escape a typed line, except for its structure and its bold words."""
    if _RULE.fullmatch(line):
        return line
    if line.startswith("|"):
        cells = " | ".join(map(_inline, cells_in(line)))
        return f"| {cells} |".replace(_BAR_IN_CELL, _ESCAPED_BAR)
    marker = "".join(_MARKER.findall(line))
    return marker + _inline(line.removeprefix(marker))


def from_edited(text: str, original: str) -> str:
    """Return the text of a form as Markdown, in which a new line stays on its own."""
    known = {editable(line).rstrip(): line for line in reversed(original.split("\n"))}
    lines = []
    for line, below in pairwise([*map(str.rstrip, text.split("\n")), ""]):
        markdown = known.get(line) or _escaped(line)
        if line in lists.HEADINGS and not lists.is_rewritten(original):
            markdown = f"#{line}"  # as part of the notes
        is_as_before = f"{markdown}\n{known.get(below)}" in original
        lines.append(markdown if is_as_before else _with_break(markdown, line, below))
    return "\n".join(lines)


def _with_break(markdown: str, line: str, below: str) -> str:
    """End a line so that the one below it doesn't run on."""
    kinds = {_kind(line), _kind(below)}
    if kinds <= {"text", "numbered"}:
        return markdown.rstrip() + HARD_BREAK.removesuffix("\n")
    return markdown.rstrip() + ("\n" if len(kinds) > 1 and "" not in kinds else "")


def _kind(line: str) -> str:
    bare = line.strip()
    if _HEADING.fullmatch(bare) or _BOLD_LINE.fullmatch(bare):
        return "heading"
    if _ITEM.fullmatch(line):
        # "1. Hall" may be a heading or a list item, so it stays as it was written.
        return "numbered" if line[0].isdigit() else "item"
    if bare.startswith("|") or "\t" in bare:
        return "row"
    return "text" if bare else ""


def _heading(line: str) -> str:
    marked = _HEADING.fullmatch(line.strip())
    level, title = (len(marked[1]), marked[2]) if marked else (2, line)
    return f"{'#' * min(level + 2, _MAX_DEPTH)} {markdown_inline(strip_markup(title))}"


def _items(lines: Sequence[str]) -> Iterator[str]:
    """Yield list items; numbers stay as written, since notes refer to them."""
    indents: list[int] = []
    for match in filter(None, map(_ITEM.fullmatch, lines)):
        indent = len(match[1].expandtabs(4))
        indents = [outer for outer in indents if outer < indent]
        if len(indents) < _MAX_DEPTH:
            indents.append(indent)
        text = f"{match[2]}. {match[3]}" if match[2] else match[3]
        yield f"{'    ' * (len(indents) - 1)}- {_inline(text)}"


def _table(lines: Sequence[str]) -> Iterator[str]:
    rows = [
        line.strip().strip("|").split("|")
        if line.lstrip().startswith("|")
        else line.split("\t")
        for line in lines
    ]
    width = max(map(len, rows))
    head, *body = ([_inline(cell) for cell in row] for row in rows)
    head += [""] * (width - len(head))
    rule = ["---"] * width
    for cells in (head, rule, *body):
        yield f"| {' | '.join(cells)} |"


def _inline(text: str) -> str:
    """Escape a line, keeping only its bold formatting."""
    parts = []
    for index, part in enumerate(_BOLD.split(text.strip())):
        escaped = str(markdown_inline(unescape(part)))
        before = " " if part[:1].isspace() else ""
        after = " " if part[-1:].isspace() and escaped else ""
        parts.append(f"**{escaped}**" if index % 2 else f"{before}{escaped}{after}")
    return "".join(parts)
