"""Renders the paper's nodes as WordprocessingML (ECMA-376)."""

import re
from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from typing import Any
from urllib.parse import quote, urlsplit
from xml.sax.saxutils import escape

from bot.domain.whitepaper import colours
from templates.whitepaper.documents.box_parts import DETAILS, FACTS
from templates.whitepaper.documents.pages import ACCENT
from templates.whitepaper.documents.typesetting.nodes import (
    REGION_END,
    REGION_START,
    Node,
)

NAMESPACES = (
    'xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main" '
    'xmlns:r="http://schemas.openxmlformats.org/officeDocument/2006/relationships"'
)
BULLETS = 1
BOX = "Box"
BOX_FACTS = "BoxFacts"
FIELD_END = '<w:r><w:fldChar w:fldCharType="end"/></w:r>'
_CASE = "Case"
_ADVICE = "Advice"
_NUMBERS = "Numbers"
_SECTION_END = "<w:p><w:pPr><w:sectPr>{}</w:sectPr></w:pPr></w:p>"
_LANDSCAPE_END = _SECTION_END.format('<w:pgSz w:orient="landscape"/>')
_SMALL_TABLE_SIZE = 8
_CELL_MARGINS = 5  # characters; without them, a column of single words breaks some
_SHORT_TABLE_ROWS = 8
# Characters of nodes. Moving a longer fact sheet whole could leave half a page empty.
_SHORT_SHEET = 2000
_BAR = f'w:val="single" w:sz="12" w:space="8" w:color="{ACCENT}"'
BOX_SHAPE = f'<w:pBdr><w:left {_BAR}/></w:pBdr><w:ind w:left="200"/>'
_BOUNDARIES = {"own": REGION_START, "own.end": REGION_END}
# The first two footnote ids belong to the separator lines.
_FIRST_NOTE = 2
# XML 1.0 forbids these characters, even when escaped.
_FORBIDDEN = re.compile("[\x00-\x08\x0b\x0c\x0e-\x1f\ud800-\udfff\ufffe\uffff]")
_NUMBER = re.compile(r".*\D")
_URL_SAFE = ":/?#[]@!$&'()*+,;=%-._~"
# In the order that Word's schema requires.
_MARKS = {
    "link": '<w:rStyle w:val="Hyperlink"/>',
    "code": '<w:rFonts w:ascii="Consolas" w:hAnsi="Consolas" w:cs="Consolas"/>',
    "strong": "<w:b/>",
    "em": "<w:i/>",
    "s": "<w:strike/>",
    "sup": '<w:vertAlign w:val="superscript"/>',
    "sub": '<w:vertAlign w:val="subscript"/>',
}
_MAX_LIST_LEVEL = 8
_LINE = 'w:val="single" w:sz="4" w:space="0" w:color="C9D1DD"'

_RULE = f"<w:p><w:pPr><w:pBdr><w:bottom {_LINE}/></w:pBdr></w:pPr></w:p>"
_LINE_BREAK = "<w:r><w:br/></w:r>"

Draw = Callable[[str, str], str]
Marks = frozenset[str]
_NO_MARKS: Marks = frozenset()


@dataclass(frozen=True, slots=True)
class ParagraphContext:
    """A paragraph's style and, if it is in a list, its position there."""

    style: str = ""
    list_id: int = 0
    level: int = -1
    is_first: bool = False


class WordWriter:
    """Renders nodes as markup, and collects the links, notes and lists they use."""

    def __init__(
        self, draw: Draw, *, snapshot: str = "", accent: str = "", design: str = ""
    ) -> None:
        self.snapshot = snapshot
        self.accent = accent
        self.design = design
        # Relationship ids by URL: for the body, the footnotes and the current part.
        self.links = dict[str, str]()
        self.note_links = dict[str, str]()
        self._links = self.links
        self.notes: list[str] = []
        self.note_numbers: dict[str, int] = {}
        self.numberings: list[int] = []
        self.names: dict[str, str] = {}
        self.headings: list[tuple[int, str, str]] = []
        # Each renderer takes the paragraph context or the marks, then the node's
        # arguments.
        self._blocks: dict[str, Callable[..., str]] = {
            "par": self._paragraph,
            "heading": self._heading,
            "list": lambda context, items: self._list(context, BULLETS, items),
            "enum": self._numbered_list,
            "quote": lambda _, body: self.blocks(body, ParagraphContext("Quote")),
            "listing": self._listing,
            "rule": lambda _: _RULE,
            "box": self._styled_box if accent else self._box,
            "landscape": self._landscape,
            "picture": lambda context, name, alt: _paragraph_xml(
                draw(name, alt), context
            ),
            "table": self._table,
        }
        self._inline: dict[str, Callable[..., str]] = {
            "strong": lambda marks, words: self.line(words, marks | {"strong"}),
            "em": lambda marks, words: self.line(words, marks | {"em"}),
            "s": lambda marks, words: self.line(words, marks | {"s"}),
            "sup": lambda marks, words: self.line(words, marks - {"sub"} | {"sup"}),
            "sub": lambda marks, words: self.line(words, marks - {"sup"} | {"sub"}),
            "code": lambda marks, text: _run(text, marks | {"code"}),
            "plain": lambda marks, words: self.line(words, marks),
            "break": lambda _: _LINE_BREAK,
            "picture": lambda _, name, alt: draw(name, alt),
            "anchor": lambda _, anchor: self.bookmark(anchor),
            "link": self._link,
            "ref": lambda marks, to, words: self._ref(
                self.line(words, marks | {"link"}), to
            ),
            "note": self._note,
            "again": self._repeated_note,
        }

    def blocks(
        self, nodes: Sequence[Node], context: ParagraphContext | None = None
    ) -> str:
        """Render block nodes."""
        context = context or ParagraphContext()
        parts = []
        was_table = False
        for node in nodes:
            is_table = node[0] == "table"
            # Word merges two tables that have no paragraph between them.
            if is_table and was_table:
                parts.append("<w:p/>")
            parts.append(self._blocks[node[0]](context, *node[1:]))
            was_table = is_table
            context = replace(context, is_first=False) if context.is_first else context
        return "".join(parts)

    def line(self, nodes: Sequence[Node], marks: Marks = _NO_MARKS) -> str:
        """Render inline nodes."""
        return "".join(
            _run(node, marks)
            if isinstance(node, str)
            else self._inline[node[0]](marks, *node[1:])
            for node in nodes
        )

    def bookmark_name(self, anchor: str) -> str:
        """Return the bookmark name for an id; Word allows 40 letters and digits."""
        number = len(self.names) + 1
        boundary = _BOUNDARIES.get(anchor.partition(":")[0])
        name = f"{boundary}_{self.snapshot}_{number}" if boundary else f"place{number}"
        return self.names.setdefault(anchor, name)

    def bookmark(self, anchor: str, inside: str = "") -> str:
        """Return a bookmark that links and cross-references can point to."""
        name = self.bookmark_name(anchor)
        number = _NUMBER.sub("", name)
        return (
            f'<w:bookmarkStart w:id="{number}" w:name="{name}"/>{inside}'
            f'<w:bookmarkEnd w:id="{number}"/>'
        )

    def _paragraph(self, context: ParagraphContext, words: list[Node]) -> str:
        first = words[0] if words else ""
        if first[:1] == ["anchor"] and first[1].partition(":")[0] in _BOUNDARIES:
            return self.bookmark(first[1])  # between two paragraphs
        return _paragraph_xml(self.line(words), context)

    def _heading(
        self, context: ParagraphContext, level: int, anchor: str, words: list[str]
    ) -> str:
        anchor = anchor or f"heading-{len(self.headings)}"
        self.headings.append((level, self.bookmark_name(anchor), "".join(words)))
        shape = self._heading_shape(context.style)
        marked = self.bookmark(anchor) + self.line(words)
        return _paragraph_xml(marked, ParagraphContext(f"Heading{level}"), shape)

    def _heading_shape(self, style: str) -> str:
        """Return the borders and shading of a heading that opens a box."""
        line = f'w:val="single" w:space="8" w:color="{self.accent}"'
        if style == _CASE:
            return (
                f'<w:pBdr><w:top {line} w:sz="4"/></w:pBdr><w:spacing w:before="360"/>'
            )
        if style == _ADVICE:
            return (
                f'<w:pBdr><w:left {line} w:sz="24"/></w:pBdr>{self._shading()}'
                '<w:ind w:left="200"/>'
            )
        return BOX_SHAPE if style == BOX else ""

    def _shading(self) -> str:
        fill = colours.tint(self.accent)
        return f'<w:shd w:val="clear" w:color="auto" w:fill="{fill}"/>'

    def _styled_box(self, outer: ParagraphContext, kind: str, body: list[Node]) -> str:
        """Render a box, or a part of one, in the styles of ``word_design.py``."""
        if kind == DETAILS:
            style = f"{outer.style}Details"
            # All but the last keep with the next, so that none starts a page alone.
            tag = f'<w:pStyle w:val="{style}"/>'
            markup = self.blocks(body, ParagraphContext(style))
            return markup.replace(tag, f"{tag}<w:keepNext/>", markup.count(tag) - 1)
        if body and body[-1][:2] == ["box", FACTS]:
            return self.blocks(body[:1]) + _FACT_SHEET.format(
                keep="<w:cantSplit/>" if len(str(body)) < _SHORT_SHEET else "",
                text=self.blocks(body[1:-1], ParagraphContext(_CASE)),
                facts=self.blocks(body[-1:]),
            )
        if kind == "case" and [node[0] for node in body[:2]] == ["heading", "par"]:
            return (
                self.blocks(body[:1], ParagraphContext(_CASE))
                + self.blocks(body[1:2], ParagraphContext("CaseFacts"))
                + self.blocks(body[2:], ParagraphContext(_CASE))
            )
        return self.blocks(body, ParagraphContext(kind.capitalize()))

    def _landscape(self, context: ParagraphContext, body: list[Node]) -> str:
        # A section's properties stand at its end.
        return _SECTION_END.format("") + self.blocks(body, context) + _LANDSCAPE_END

    def _box(self, _: ParagraphContext, kind: str, body: list[Node]) -> str:
        """Render a box; a practice's key facts follow its heading."""
        if kind != "case" or [node[0] for node in body[:2]] != ["heading", "par"]:
            return self.blocks(body, ParagraphContext(BOX))
        parts = (body[:1], BOX), (body[1:2], BOX_FACTS), (body[2:], BOX)
        return "".join(
            self.blocks(nodes, ParagraphContext(style)) for nodes, style in parts
        )

    def _numbered_list(
        self, context: ParagraphContext, start: int, items: list[list[Node]]
    ) -> str:
        self.numberings.append(start)
        return self._list(context, BULLETS + len(self.numberings), items)

    def _list(
        self, context: ParagraphContext, list_id: int, items: list[list[Node]]
    ) -> str:
        level = min(context.level + 1, _MAX_LIST_LEVEL)
        inside = ParagraphContext("ListParagraph", list_id, level, is_first=True)
        return "".join(self._item(item, inside) for item in items)

    def _item(self, item: list[Node], context: ParagraphContext) -> str:
        anchors = [node for node in item if node[0] == "anchor"]
        blocks = [node for node in item if node[0] != "anchor"] or [["par", []]]
        if blocks[0][0] != "par":
            blocks.insert(0, ["par", []])
        first = ["par", [*anchors, *blocks[0][1]]]
        return self.blocks([first, *blocks[1:]], context)

    def _listing(self, _: ParagraphContext, text: str) -> str:
        lines = [_run(line, _NO_MARKS) for line in text.split("\n")]
        return _paragraph_xml(_LINE_BREAK.join(lines), ParagraphContext("Listing"))

    def _table(self, context: ParagraphContext, *rest: Any) -> str:
        widths, alignments, size, head, cells, *_ = rest
        is_small = self.accent and size < _SMALL_TABLE_SIZE
        style = "TableSmall" if is_small else "TableText"
        if context.style == _NUMBERS:
            widths = [1] * len(widths)
        elif self.design:
            widths = [width if width > 0 else width - _CELL_MARGINS for width in widths]
        shares = [_share(width) for width in widths]
        count = len(head)
        percent = [round(5000 * share / sum(shares)) for share in shares]
        grid = "".join(f'<w:gridCol w:w="{round(width * 1.85)}"/>' for width in percent)
        is_short = len(cells) <= _SHORT_TABLE_ROWS * count

        def row(
            nodes: list[list[Node]], marks: Marks = _NO_MARKS, kind: str = ""
        ) -> str:
            shading = self._shading() if self.accent and kind else ""
            is_kept = self.accent and is_short and nodes != cells[-count:]
            keep = "<w:keepNext/>" if is_kept else ""
            row_style = _NUMBERS if kind and context.style == _NUMBERS else style
            inside = "".join(
                f'<w:tc><w:tcPr><w:tcW w:w="{width}" w:type="pct"/>{shading}</w:tcPr>'
                f'<w:p><w:pPr><w:pStyle w:val="{row_style}"/>{keep}'
                f'<w:jc w:val="{alignment}"/>'
                f"</w:pPr>{self.line(words, marks)}</w:p></w:tc>"
                for words, width, alignment in zip(
                    nodes, percent, alignments, strict=True
                )
            )
            return f"<w:tr><w:trPr><w:cantSplit/>{kind}</w:trPr>{inside}</w:tr>"

        rows = [row(head, frozenset({"strong"}), "<w:tblHeader/>")]
        rows += [row(cells[at : at + count]) for at in range(0, len(cells), count)]
        shape = _TABLE.format(margins=_NARROW_CELLS if is_small else "")
        return f"<w:tbl>{shape}<w:tblGrid>{grid}</w:tblGrid>{''.join(rows)}</w:tbl>"

    def _link(self, marks: Marks, url: str, words: list[Node]) -> str:
        address = _safe_url(url)
        if address is None:
            return self.line(words, marks)
        name = self._links.setdefault(address, f"link{len(self._links) + 1}")
        inside = self.line(words, marks | {"link"})
        return f'<w:hyperlink r:id="{name}" w:history="1">{inside}</w:hyperlink>'

    def _ref(self, inside: str, anchor: str) -> str:
        name = self.bookmark_name(anchor)
        return f'<w:hyperlink w:anchor="{name}" w:history="1">{inside}</w:hyperlink>'

    def _note(self, _: Marks, anchor: str, blocks: list[Node]) -> str:
        note_id = len(self.notes) + _FIRST_NOTE
        self.note_numbers[anchor] = len(self.notes) + 1
        self._links = self.note_links
        body = self.blocks(blocks or [["par", []]], ParagraphContext("FootnoteText"))
        self._links = self.links
        # The footnote number goes at the start of the first paragraph.
        body = body.replace("</w:pPr>", f"</w:pPr>{_NOTE_NUMBER}", 1)
        self.notes.append(f'<w:footnote w:id="{note_id}">{body}</w:footnote>')
        mark = f'<w:r>{_NOTE_STYLE}<w:footnoteReference w:id="{note_id}"/></w:r>'
        return self.bookmark(anchor, mark)

    def _repeated_note(self, _: Marks, anchor: str) -> str:
        """Render a cross-reference, which follows its footnote when renumbered."""
        number = self.note_numbers.get(anchor)
        if not number:
            return ""
        begin = field_start(rf"NOTEREF {self.bookmark_name(anchor)} \f \h")
        superscript = _run(str(number), frozenset({"sup"}))
        # The link identifies the number in programs that drop the field.
        return begin + self._ref(superscript, anchor) + FIELD_END


_TABLE = (
    '<w:tblPr><w:tblW w:w="5000" w:type="pct"/><w:tblBorders>'
    f"<w:top {_LINE}/><w:bottom {_LINE}/><w:insideH {_LINE}/></w:tblBorders>"
    '<w:tblLayout w:type="autofit"/>{margins}'
    '<w:tblLook w:val="0020" w:firstRow="1" w:lastRow="0" w:firstColumn="0" '
    'w:lastColumn="0" w:noHBand="1" w:noVBand="1"/></w:tblPr>'
)
# A cell must end with a paragraph, even if its text ends with a table.
_FACT_SHEET = (
    '<w:tbl><w:tblPr><w:tblW w:w="5000" w:type="pct"/><w:tblLayout w:type="fixed"/>'
    '</w:tblPr><w:tblGrid><w:gridCol w:w="6450"/><w:gridCol w:w="2730"/></w:tblGrid>'
    "<w:tr><w:trPr>{keep}</w:trPr>"
    "<w:tc>{text}<w:p/></w:tc><w:tc>{facts}</w:tc></w:tr></w:tbl>"
)
_NARROW_CELLS = (
    '<w:tblCellMar><w:left w:w="40" w:type="dxa"/><w:right w:w="40" w:type="dxa"/>'
    "</w:tblCellMar>"
)
_NOTE_STYLE = '<w:rPr><w:rStyle w:val="FootnoteReference"/></w:rPr>'
_NOTE_NUMBER = (
    f"<w:r>{_NOTE_STYLE}<w:footnoteRef/></w:r>"
    '<w:r><w:t xml:space="preserve"> </w:t></w:r>'
)


def escape_xml(text: str) -> str:
    """Escape text for XML, dropping characters that it forbids."""
    return escape(_FORBIDDEN.sub("", text))


def field_start(instruction: str) -> str:
    """Return the start of a field; its current text and ``FIELD_END`` follow."""
    return (
        '<w:r><w:fldChar w:fldCharType="begin"/></w:r>'
        f'<w:r><w:instrText xml:space="preserve"> {instruction} </w:instrText></w:r>'
        '<w:r><w:fldChar w:fldCharType="separate"/></w:r>'
    )


def _run(text: str, marks: Marks) -> str:
    properties = "".join(_MARKS[mark] for mark in _MARKS if mark in marks)
    properties = f"<w:rPr>{properties}</w:rPr>" if properties else ""
    return f'<w:r>{properties}<w:t xml:space="preserve">{escape_xml(text)}</w:t></w:r>'


def _paragraph_xml(words: str, context: ParagraphContext, shape: str = "") -> str:
    properties = f'<w:pStyle w:val="{context.style}"/>' if context.style else ""
    properties += shape
    if context.list_id and context.is_first:
        properties += (
            f'<w:numPr><w:ilvl w:val="{context.level}"/>'
            f'<w:numId w:val="{context.list_id}"/></w:numPr>'
        )
    elif context.list_id:
        properties += f'<w:ind w:left="{(context.level + 1) * 360}"/>'
    return f"<w:p><w:pPr>{properties}</w:pPr>{words}</w:p>"


def _share(width: float) -> float:
    """Return a column's relative width; a negative input is a character count."""
    return width if width > 0 else float(max(-width, 2)) ** 0.7


def _safe_url(url: str) -> str | None:
    """Return a URL that Word accepts, or None: an invalid one corrupts the file."""
    try:
        parts = urlsplit(url)
    except ValueError:
        return None
    if parts.scheme == "mailto" or parts.netloc:
        return quote(url, safe=_URL_SAFE)
    return None
