"""Converts the paper's HTML into the plain nodes that PDF and Word are built from."""

import math
import re
from collections.abc import Callable, Iterable, Sequence
from itertools import groupby
from typing import Any

from bot.domain.common.files.html_tree import HtmlElement
from templates.whitepaper.documents.box_parts import DETAILS, FACTS, NUMBERS, RESULT
from templates.whitepaper.documents.pages import parse_html

# A node is a string, or a list whose first item is its type. ``paper.typ`` reads the
# same format.
Node = str | list[Any]
# Hidden Word bookmarks that link an edited file to its source edition.
REGION_START = "_own"
REGION_END = "_end"

_BOXES = {"case", "advice"}
_WRAPPED = {"em", "strong", "s", "sub", "sup"}
_INLINE = {"a", "br", "code", "img"} | _WRAPPED
# More deeply nested lists are flattened to this level.
_MAX_DEPTH = 7
# Typst only breaks lines between words, and a URL is one long word.
_LONG_WORD = re.compile(r"\S{28,}")
_LONG_PART = re.compile(r"[^/._?&=#-]{1,24}[/._?&=#-]*|[/._?&=#-]+")
_BREAK = "\u200b"
_SPACES = re.compile(r"[ \t\r\n\f]+")

TextFilter = Callable[[str], str]


class NodeBuilder:
    """Converts an HTML tree into nodes.

    ``text_filter`` is applied to all text. ``breaks`` adds break opportunities to long
    words.
    """

    def __init__(
        self, root: HtmlElement, *, text_filter: TextFilter = str, breaks: bool = False
    ) -> None:
        self.root = root
        self.text_filter = text_filter
        self.breaks = breaks
        frames = (div for div in root.find("div") if div.kind == "footnote")
        self.notes = {
            note.anchor: note for f in frames for note in f.find("li") if note.anchor
        }
        self.anchors: set[str] = set()
        self.references: list[list[Any]] = []
        self.cited: set[str] = set()
        self.within_note = False
        self.depth = 0
        self.level = 0

    def cover(self, html: str) -> tuple[list[Node], list[list[Node]]]:
        """Return the title page's title and the lines below it."""
        header = parse_html(html)
        title = next(
            (self.inline(heading.children) for heading in header.find("h1")), []
        )
        lines = [self.inline(line.children) for line in header.find("p")]
        return title, [line for line in lines if line]

    def body(self) -> list[Node]:
        """Return the whole paper; broken internal links become plain text."""
        nodes = self.blocks(self.root)
        for reference in self.references:
            _, target, words = reference
            if target not in self.anchors:
                reference[:] = ["plain", words]
        return nodes

    def blocks(self, element: HtmlElement) -> list[Node]:
        """Return block nodes, wrapping loose text in paragraphs."""
        nodes: list[Node] = []
        for is_inline, group in groupby(element.children, key=_is_inline):
            if not is_inline:
                for child in (
                    child for child in group if isinstance(child, HtmlElement)
                ):
                    nodes += _BLOCKS.get(child.tag, NodeBuilder.blocks)(self, child)
            elif words := self.inline(group):
                nodes.append(["par", words])
        return nodes

    def inline(self, children: Iterable[HtmlElement | str]) -> list[Node]:
        """Return inline nodes without surrounding white space."""
        return _trimmed(self._line(children))

    def _line(self, children: Iterable[HtmlElement | str]) -> list[Node]:
        words: list[Node] = []
        for child in children:
            if isinstance(child, HtmlElement):
                words += self._inline_element(child)
            else:
                text = self._plain(child)
                if words and words[-1] == ["break"]:
                    text = text.lstrip(" ")  # or the new line would be indented
                if text:
                    words.append(breakable(text) if self.breaks else text)
        return words

    def _plain(self, text: str) -> str:
        return self.text_filter(_SPACES.sub(" ", text))

    def _inline_element(self, element: HtmlElement) -> list[Node]:
        tag = element.tag
        attributes = element.attributes
        if tag == "br":
            return [["break"]]
        if tag == "img":
            alt = self.text_filter(attributes.get("alt", ""))
            return [["picture", attributes.get("src", ""), alt or "Picture"]]
        if tag == "code":
            return [["code", self.text_filter(element.text())]]
        if tag == "a":
            return self._link(element)
        if tag == "sup" and (note := _note_of(element)) in self.notes:
            return self._note(element, note)
        words = self._line(element.children)
        nodes: list[Node] = [[tag, words]] if tag in _WRAPPED else words
        return [*self._anchor(element), *nodes]

    def _anchor(self, element: HtmlElement) -> list[Node]:
        """Return the element's link target; only the first use of an id counts."""
        if not element.anchor or element.anchor in self.anchors:
            return []
        self.anchors.add(element.anchor)
        return [["anchor", element.anchor]]

    def _link(self, element: HtmlElement) -> list[Node]:
        if element.kind == "footnote-backref":
            return []
        words = self._line(element.children)
        anchor = self._anchor(element)
        target = element.attributes.get("href", "")
        if target.startswith("#"):
            reference = ["ref", target[1:], words]
            self.references.append(reference)
            return [*anchor, reference]
        return (
            [*anchor, ["link", target, words]] if ":" in target else [*anchor, *words]
        )

    def _note(self, element: HtmlElement, anchor: str) -> list[Node]:
        # A footnote inside a footnote could recurse, so print only its number.
        if self.within_note:
            return [["sup", [element.text()]]]
        if anchor in self.cited:
            return [["again", anchor]]
        self.anchors.add(anchor)
        return [["note", anchor, self._note_blocks([self.notes[anchor]])]]

    def _note_blocks(self, notes: Sequence[HtmlElement]) -> list[Node]:
        self.cited.update(note.anchor for note in notes)
        self.within_note = True
        nodes = [node for note in notes for node in self.blocks(note)]
        self.within_note = False
        return nodes

    def heading(self, element: HtmlElement) -> list[Node]:
        """Return a heading; PDF/UA-1 forbids skipped levels (ISO 14289-1, 7.4.2)."""
        self.level = min(max(1, int(element.tag[1]) - 1), self.level + 1)
        anchor = element.anchor if self._anchor(element) else None
        return [["heading", self.level, anchor, [self._plain(element.text()).strip()]]]

    def paragraph(self, element: HtmlElement) -> list[Node]:
        """Return a paragraph, with any images as separate blocks."""
        words = [*self._anchor(element), *self.inline(element.children)]
        pictures = [node for node in words if node[0] == "picture"]
        if pictures:
            rest = [node for node in words if node[0] != "picture"]
            return [*([["par", rest]] if _trimmed(rest) else []), *pictures]
        return [["par", words]] if words else []

    def items(self, element: HtmlElement) -> list[Node]:
        """Return a list, or only its items if it is nested too deeply."""
        if self.depth >= _MAX_DEPTH:
            return [node for item in element.elements() for node in self.blocks(item)]
        elements = (child for child in element.elements() if child.tag == "li")
        items = [[*self._anchor(item), *self._nested_blocks(item)] for item in elements]
        start = _number(element.attributes.get("start", "1"))
        result: Node = (
            ["list", items] if element.tag == "ul" else ["enum", start, items]
        )
        return [result] if items else []

    def _nested_blocks(self, element: HtmlElement) -> list[Node]:
        self.depth += 1
        nodes = self.blocks(element)
        self.depth -= 1
        return nodes

    def box(self, element: HtmlElement) -> list[Node]:
        """Return a quotation, or a practice or a recommendation in its box."""
        if self.depth >= _MAX_DEPTH:
            return self.blocks(element)
        if element.tag == "blockquote":
            return [["quote", self._nested_blocks(element)]]
        style = element.kind if element.kind in _BOXES else "case"
        return [["box", style, self._nested_blocks(element)]]

    def frame(self, element: HtmlElement) -> list[Node]:
        """Return a div's content; for the footnote list, only the uncited notes."""
        if element.kind in {RESULT, DETAILS, FACTS, NUMBERS}:
            return [["box", element.kind, self.blocks(element)]]
        if element.kind != "footnote":
            return self.blocks(element)
        notes = (item for item in element.find("li") if item.anchor)
        return self._note_blocks(
            [note for note in notes if note.anchor not in self.cited]
        )

    def table(self, element: HtmlElement) -> list[Node]:
        """Return a table with its header row and column widths."""
        rows = [list(row.elements()) for row in element.find("tr")]
        if not rows or not rows[0]:
            return []
        head, *body = rows
        count = len(head)
        for row in body:
            del row[count:]
            missing = count - len(row)
            row.extend([HtmlElement("td")] * missing)
        # The header repeats on every page, so it has no footnotes or formatting.
        header = [[self._plain(cell.text()).strip()] for cell in head]
        if self.breaks:
            header = [[breakable(title)] for (title,) in header]
        cells = [self.inline(cell.children) for row in body for cell in row]
        size = next(size for limit, size in _SIZES if count <= limit)
        return [
            [
                "table",
                _widths([head, *body]),
                [*map(_alignment, head)],
                size,
                header,
                cells,
            ]
        ]


_BLOCKS: dict[str, Callable[[NodeBuilder, HtmlElement], list[Node]]] = {
    "p": NodeBuilder.paragraph,
    "pre": lambda builder, element: [
        ["listing", builder.text_filter(element.text().rstrip("\n"))]
    ],
    "blockquote": NodeBuilder.box,
    "ul": NodeBuilder.items,
    "ol": NodeBuilder.items,
    "article": NodeBuilder.box,
    "div": NodeBuilder.frame,
    "table": NodeBuilder.table,
    "hr": lambda _, __: [["rule"]],
    **{f"h{level}": NodeBuilder.heading for level in range(1, 7)},
}


def _note_of(superscript: HtmlElement) -> str:
    links = (child for child in superscript.elements() if child.kind == "footnote-ref")
    return next((link.attributes.get("href", "")[1:] for link in links), "")


def _is_inline(child: HtmlElement | str) -> bool:
    return isinstance(child, str) or child.tag in _INLINE


def _trimmed(words: list[Node]) -> list[Node]:
    """Strip leading and trailing white space from inline nodes."""
    while words and isinstance(words[0], str):
        if first := words[0].lstrip(" "):
            words[0] = first
            break
        words.pop(0)
    while words and isinstance(words[-1], str):
        if last := words[-1].rstrip(" "):
            words[-1] = last
            break
        words.pop()
    return words


def breakable(text: str) -> str:
    """Add break opportunities to long words."""
    return _LONG_WORD.sub(lambda match: _BREAK.join(_LONG_PART.findall(match[0])), text)


def _number(text: str) -> int:
    return min(int(text), 10**6) if text.isascii() and text.isdigit() else 1


def _alignment(cell: HtmlElement) -> str:
    style = cell.attributes.get("style", "")
    return next((side for side in ("right", "center") if side in style), "left")


# The font size in points for tables of up to this many columns.
_SIZES = ((5, 9.0), (8, 8.5), (14, 7.5), (22, 6.5), (10**6, 5.5))
_SHORT_CELL = 12
_MAX_FIXED_WIDTH = 60


def _widths(rows: list[list[HtmlElement]]) -> list[float]:
    """Return relative column widths; a negative one means "fit the longest cell"."""
    columns = [[cell.text() for cell in column] for column in zip(*rows, strict=True)]
    longest = [max(map(len, texts)) for texts in columns]
    if sum(length for length in longest if length <= _SHORT_CELL) > _MAX_FIXED_WIDTH:
        return [_share(texts) for texts in columns]
    return [
        -float(length) if length <= _SHORT_CELL else _share(texts)
        for texts, length in zip(columns, longest, strict=True)
    ]


def _share(texts: list[str]) -> float:
    longest_word = max(len(word) for text in texts for word in text.split() or [""])
    average = sum(map(len, texts)) / len(texts)
    share = max(min(average, 80.0), min(float(longest_word), 16.0), 3.0)
    return round(math.pow(share, 0.7), 2)
