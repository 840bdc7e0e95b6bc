"""Renders the paper in the Markdown dialect of Slack canvases.

Canvases support three heading levels, no lists inside quotations and tables of up to
300 cells, and treat ``![](@U123)`` as a mention
(https://docs.slack.dev/surfaces/canvases).
"""

from collections.abc import Callable, Iterable, Sequence
from functools import partial
from typing import Any

from bot.domain.practices.images import Picture
from templates.common.text import markdown_inline
from templates.whitepaper.documents.pages import parse_html, render_content
from templates.whitepaper.documents.typesetting.nodes import Node, NodeBuilder

_MAX_HEADING_LEVEL = 3
_MAX_CELLS = 300
_INDENT = "    "


def canvas_text(markdown: str, *, pictures: Sequence[Picture] = ()) -> str:
    """Return the paper as canvas Markdown, in which user text cannot mention anyone."""
    content = render_content(markdown, pictures)
    builder = NodeBuilder(parse_html(content.main))
    _, lines = builder.cover(content.header)
    writer = _CanvasWriter()
    blocks = [writer.line(line) for line in lines] + writer.blocks(builder.body())
    if writer.notes:
        notes = [f"{index}. {note}" for index, note in enumerate(writer.notes, 1)]
        blocks += ["## Notes", "\n".join(notes)]
    return "\n\n".join(blocks) + "\n"


class _CanvasWriter:
    """Renders nodes as canvas Markdown."""

    def __init__(self) -> None:
        self.notes: list[str] = []
        self.numbers: dict[str, int] = {}
        self._blocks: dict[str, Callable[..., Iterable[str]]] = {
            "par": lambda content: [self.line(content)],
            "heading": lambda level, _, content: [
                f"{'#' * min(level, _MAX_HEADING_LEVEL)} {self.line(content)}"
            ],
            "list": lambda items: [self._items(None, items)],
            "enum": lambda start, items: [self._items(start, items)],
            "quote": lambda body: [f"> {self._flatten(body)}"],
            "listing": lambda text: map(_code, filter(str.strip, text.splitlines())),
            "rule": lambda: ["---"],
            "box": lambda _, body: self.blocks(body),
            "picture": lambda _, alt: [f"*{_escape(alt)}*"],
            "table": self._tables,
            "anchor": lambda _: [],
        }
        self._inline: dict[str, Callable[..., str]] = {
            "strong": partial(self._wrap, "**"),
            "em": partial(self._wrap, "*"),
            "s": partial(self._wrap, "~~"),
            "sup": self.line,
            "sub": self.line,
            "code": _code,
            "plain": self.line,
            "ref": lambda _, content: self.line(content),
            "break": lambda: " ",
            "picture": lambda _, alt: f"*{_escape(alt)}*",
            "anchor": lambda _: "",
            "link": lambda url, content: (
                f"[{self.line(content)}](<{_escape_url(url)}>)"
            ),
            "note": self._note,
            "again": lambda anchor: f" ({self.numbers.get(anchor, '')})",
        }

    def blocks(self, nodes: Sequence[Node]) -> list[str]:
        """Render block nodes."""
        texts = (text for node in nodes for text in self._blocks[node[0]](*node[1:]))
        return [text for text in texts if text.strip()]

    def line(self, nodes: Sequence[Node]) -> str:
        """Render inline nodes."""
        return "".join(
            _escape(node) if isinstance(node, str) else self._inline[node[0]](*node[1:])
            for node in nodes
        )

    def _flatten(self, nodes: Sequence[Node]) -> str:
        return " ".join(" ".join(self.blocks(nodes)).split())

    def _wrap(self, mark: str, nodes: Sequence[Node]) -> str:
        content = self.line(nodes)
        inside = content.strip()
        return (
            content.replace(inside, f"{mark}{inside}{mark}", 1) if inside else content
        )

    def _note(self, anchor: str, body: list[Node]) -> str:
        self.numbers[anchor] = number = len(self.notes) + 1
        self.notes.append(self._flatten(body))
        return f" ({number})"

    def _items(self, start: int | None, items: list[list[Node]]) -> str:
        lines = []
        for index, item in enumerate(items):
            marker = "-" if start is None else f"{start + index}."
            nested = [node for node in item if node[0] in {"list", "enum"}]
            content = self._flatten([node for node in item if node not in nested])
            lines.append(f"{marker} {content}")
            for node in nested:
                inner = "\n".join(self.blocks([node])).split("\n")
                lines += [f"{_INDENT}{line}" for line in inner]
        return "\n".join(lines)

    def _tables(self, *rest: Any) -> list[str]:
        """Render a table, split into several if it exceeds the cell limit."""
        *_, head, cells = rest
        count = len(head)
        rows = [cells[at : at + count] for at in range(0, len(cells), count)]
        max_rows = max(_MAX_CELLS // count - 1, 1)
        if count * 2 > _MAX_CELLS:  # too wide for a canvas table
            return [self._row(row) for row in [head, *rows]]
        top = [self._row(head), "|" + " --- |" * count]
        pieces = [rows[at : at + max_rows] for at in range(0, len(rows), max_rows)] or [
            []
        ]
        return ["\n".join([*top, *map(self._row, piece)]) for piece in pieces]

    def _row(self, cells: list[list[Node]]) -> str:
        return "|" + "".join(f" {self.line(cell)} |" for cell in cells)


def _escape(text: str) -> str:
    """Escape a run of text, keeping its leading and trailing spaces."""
    content = text.strip()
    before, _, after = text.partition(content) if content else (text, "", "")
    return f"{before}{markdown_inline(content)}{after}"


def _code(text: str) -> str:
    """Return inline code that cannot end the span or table cell, or mention anyone."""
    content = text.replace("`", "'").replace("|", "¦").replace("![", "! [")
    return f"`{' '.join(content.split())}`"


def _escape_url(url: str) -> str:
    return url.replace("<", "%3C").replace(">", "%3E").replace("|", "%7C")
