"""Converts the element tree of a Word file into Markdown blocks.

A block is a paragraph, heading, list or table.
"""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import lru_cache
from itertools import chain
from typing import Any, NamedTuple

from bot.documents.word.numbering import ITEM
from bot.domain.common.files.html_tree import HtmlElement
from bot.domain.common.folding import letters_only
from bot.domain.common.rich_text import (
    BlockKind,
    RichBlock,
    TextSpan,
    tidy,
    to_markdown,
)
from bot.domain.whitepaper.paper_import.reimport import Loss, LossKind
from templates.common.text import markdown_inline
from templates.whitepaper.documents.typesetting.nodes import REGION_END, REGION_START

_REGION_BOOKMARK = re.compile(
    rf"(?P<kind>{REGION_START}|{REGION_END})_(?P<snapshot>[0-9a-f]*)_\d+"
)
_NOTE_MARK = re.compile(r"\d+|\[.*\]")
_SLASH = re.compile(r"/(?=>\))")
_NOTE_LINK = re.compile(r"#((?:foot|end)note-\d+)")
_NUMBER = re.compile(r"([1-9][0-9]{0,5})[.)]?")
# Private-use placeholders for what rich text has no span for. They are replaced once
# the Markdown is written. The file reader removes them from a file's own text.
_SUP = "\U000f0000\U000f0001"
_SUB = "\U000f0002\U000f0003"
_NOTE = "\U000f0004"
_END_OF_NOTE = "\U000f0005"
_RECORD = "\U000f0006\U000f0007"
_REFERENCE = re.compile(f"{_RECORD[0]}([PRDM]-[0-9]+){_RECORD[1]}")
_IMAGE = "\U000f0008"
_IMAGE_INDEX = re.compile(f"{_IMAGE}([0-9]+){_IMAGE}")
_HTML = str.maketrans(
    {_SUP[0]: "<sup>", _SUP[1]: "</sup>", _SUB[0]: "<sub>", _SUB[1]: "</sub>"}
)
INLINE_FOOTNOTE = re.compile(f"{_NOTE}([^{_END_OF_NOTE}]*){_END_OF_NOTE}")
_ATTACHED = re.compile(f"[{_NOTE}{_IMAGE}].*?[{_END_OF_NOTE}{_IMAGE}]")
_STRIP_RECORD_MARKS = dict.fromkeys(map(ord, _RECORD))
_STYLES = {"strong": "bold", "em": "italic", "s": "strike", "code": "code"}
_NOT_PLAIN = {"img", "sup", "sub", "s"}
_MAX_HEADING_LEVEL = 6


@dataclass(frozen=True, slots=True, kw_only=True)
class WordComment:
    """A thread of Word comments, and the author of the first."""

    author: str
    text: str


@dataclass(frozen=True, slots=True, kw_only=True)
class WordBlock:
    """A block of Markdown; ``letters`` holds only its letters and digits.

    Footnotes are inlined in ``text`` where they are cited (``INLINE_FOOTNOTE``).
    ``level`` is the heading level. ``role`` is "title" or "subtitle" for paragraphs in
    those styles. ``plain`` is the text without formatting.
    """

    text: str
    letters: str
    level: int = 0
    role: str = ""
    comments: tuple[WordComment, ...] = ()
    plain: str = ""

    @property
    def key(self) -> str:
        """The text to compare, ignoring the slash that editors add to URLs."""
        return _SLASH.sub("", self.text)


@dataclass(frozen=True, slots=True, kw_only=True)
class WordText:
    """A file's blocks; ``regions`` holds the index ranges of hand-written text."""

    blocks: tuple[WordBlock, ...]
    regions: tuple[tuple[int, int], ...]
    losses: tuple[Loss, ...] = ()


def letters(text: str) -> str:
    """Reduce a text to case-folded letters and digits, which editors do not alter."""
    return letters_only(text).casefold()


class _ListItem(NamedTuple):
    """A list item's level and label: "2." or "b)", or empty for a bullet."""

    level: int
    label: str

    @property
    def number(self) -> int | None:
        match = _NUMBER.fullmatch(self.label)
        return int(match[1]) if match else None


@dataclass(slots=True)
class WordHtmlReader:
    """Converts a file's tree to blocks; ``comments`` are by id."""

    root: HtmlElement
    comments: Mapping[str, WordComment]
    notes: dict[str, str] = field(default_factory=dict)
    cited: dict[str, str] = field(default_factory=dict)
    pictures: list[str] = field(default_factory=list)
    losses: list[Loss] = field(default_factory=list)

    def text(self) -> WordText:
        """Return the file's blocks, with each footnote inlined where it is cited."""
        for note in self.root.find("li"):
            self.notes[note.anchor] = " ".join(self._lines(note)).replace("\\\n", " ")
            if note.anchor.startswith("endnote"):
                self.losses.append(Loss(LossKind.ENDNOTE, _plain_text(note)))
        blocks: list[WordBlock] = []
        start = 0
        regions = []
        for elements in _group_lists(self.root):
            for boundary in filter(None, map(_region_boundary, _links(elements))):
                if boundary == REGION_START:
                    start = len(blocks)
                else:
                    regions.append((start, len(blocks)))
            if block := self._word_block(elements):
                blocks.append(block)
        return WordText(
            blocks=tuple(blocks), regions=tuple(regions), losses=tuple(self.losses)
        )

    def _word_block(self, blocks: Sequence[HtmlElement]) -> WordBlock | None:
        first = blocks[0]
        level = int(first.tag[1]) if re.fullmatch("h[1-6]", first.tag) else 0
        if first.tag == "table":
            text = self._table(first)
        elif level:
            text = _heading(level, self._spans(first))
        else:
            rich_blocks = self._list(blocks) if _item(first) else self._blocks(first)
            text = _to_markdown(tuple(rich_blocks))
        if not text:
            return None
        struck = (element.text() for block in blocks for element in block.find("s"))
        if "~~" not in text and (words := " ".join(struck).strip()):
            self.losses.append(Loss(LossKind.STRUCK, words))
        text = INLINE_FOOTNOTE.sub(self._note, text).translate(_HTML)
        text = _IMAGE_INDEX.sub(lambda match: self.pictures[int(match[1])], text)
        names = [_comment_id(link) for link in _links(blocks)]
        words = " ".join("".join(_words(block)) for block in blocks)
        return WordBlock(
            plain="".join((*words.split(), *INLINE_FOOTNOTE.findall(text))),
            text=_REFERENCE.sub(_record_link, text).translate(_STRIP_RECORD_MARKS),
            letters=letters(words),
            level=level,
            role=first.kind,
            comments=tuple(
                self.comments[name] for name in names if name in self.comments
            ),
        )

    def _note(self, match: re.Match[str]) -> str:
        note = INLINE_FOOTNOTE.sub("", self.notes.get(match[1], ""))
        return f"{_NOTE}{note}{_END_OF_NOTE}"

    def _blocks(self, block: HtmlElement) -> Iterator[RichBlock]:
        if block.tag == "blockquote":
            for child in block.elements():
                yield RichBlock(kind=BlockKind.QUOTE, spans=tuple(self._spans(child)))
        elif block.tag == "pre":
            yield RichBlock(
                kind=BlockKind.CODE, spans=(TextSpan(_code(block).strip()),)
            )
        else:
            yield RichBlock(spans=tuple(self._spans(block)))

    def _list(self, paragraphs: Sequence[HtmlElement]) -> list[RichBlock]:
        """Return list items; a label that Markdown cannot express is kept as text."""
        blocks = list[RichBlock]()
        last = dict[int, int | None]()
        for paragraph in paragraphs:
            item = _item(paragraph) or _ListItem(0, "")
            spans = (*self._spans(paragraph),)
            last = {at: number for at, number in last.items() if at <= item.level}
            level = sum(at < item.level for at in last)
            before = last.get(item.level)
            is_counted = item.number and before in {None, item.number - 1}
            if not "".join(span.text for span in spans).strip():
                continue
            if is_counted or not item.label:
                last[item.level] = number = item.number
                kind = BlockKind.ITEM
                blocks.append(
                    RichBlock(kind=kind, spans=spans, level=level, number=number)
                )
            elif level:
                more = (TextSpan(f"\n{item.label} "), *spans)
                blocks[-1] = replace(blocks[-1], spans=blocks[-1].spans + more)
            else:
                blocks.append(RichBlock(spans=(TextSpan(f"{item.label} "), *spans)))
                last.clear()
        return blocks

    def _table(self, table: HtmlElement) -> str:
        grid = _grid(table)
        columns = sorted({column for row in grid for column in row})
        cells = [cell for row in grid for cell in row.values()]
        if merged := [cell for cell in cells if cell.attributes and _plain_text(cell)]:
            self.losses.append(Loss(LossKind.MERGED, _plain_text(merged[0])))
        # A header row is printed as plain text and repeats on every page.
        first = [*grid[0].values()] if grid else []
        if any(
            element.tag in _NOT_PLAIN or _is_link(element)
            for c in first
            for element in c.walk()
        ):
            grid.insert(0, {})
        rows = (
            [self._cell(row.get(column), is_head=not at) for column in columns]
            for at, row in enumerate(grid)
        )
        lines = [f"| {' | '.join(texts)} |" for texts in rows]
        lines.insert(1, "|" + "---|" * len(columns))
        return "\n".join(lines) if columns else ""

    def _cell(self, cell: HtmlElement | None, *, is_head: bool) -> str:
        lines = self._lines(cell, is_head=is_head) if cell else ()
        return "<br>".join(lines).replace("\\\n", "<br>").replace("|", "\\|")

    def _lines(self, parent: HtmlElement, *, is_head: bool = False) -> Iterator[str]:
        """Yield the paragraphs of a cell or footnote, which cannot contain blocks."""
        for block in parent.elements():
            if block.tag == "table":
                self.losses.append(Loss(LossKind.NESTED, _plain_text(block)))
                for row in _grid(block):
                    cells = (row.get(at) for at in range(max(row, default=-1) + 1))
                    yield "; ".join(
                        " ".join(self._lines(cell)) if cell else "" for cell in cells
                    )
            elif block.tag == "blockquote":
                yield from self._lines(block)
            elif line := _inline((_unbold if is_head else iter)(self._spans(block))):
                label = (item.label or "•") if (item := _item(block)) else ""
                yield f"{_inline([TextSpan(label)])} {line}".lstrip()

    def _spans(self, element: HtmlElement, **styles: Any) -> Iterator[TextSpan]:
        for child in element.children:
            if isinstance(child, str):
                yield TextSpan(ITEM.sub("", child), **styles)
            elif child.tag == "a" and (note := self._cited_note(child)):
                yield TextSpan(f"{_NOTE}{note}{_END_OF_NOTE}")
            elif child.tag == "br":
                yield TextSpan("\n")
            elif child.tag == "img":
                yield TextSpan(self._picture(child), url=styles.get("url"))
            elif child.tag == "input":
                yield TextSpan("☑" if "checked" in child.attributes else "☐")
            elif not _comment_id(child):
                yield from self._styled_spans(child, styles)

    def _cited_note(self, element: HtmlElement) -> str:
        """Return the footnote that a reference cites, for the first time or again."""
        target = element.attributes.get("href", "")
        if note := _note_id(element):
            self.cited[element.text().strip("[]")] = note
        elif target.startswith("#") and any(element.find("sup")):
            # Some editors drop the target of a repeated citation but keep its number.
            note = self.cited.get(element.text(), "")
        return note

    def _picture(self, image: HtmlElement) -> str:
        name, alt = (image.attributes.get(key) for key in ("src", "alt"))
        if not name:
            return ""
        self.pictures.append(f"![{markdown_inline(alt or 'Picture')}]({name})")
        return f"{_IMAGE}{len(self.pictures) - 1}{_IMAGE}"

    def _styled_spans(
        self, child: HtmlElement, styles: dict[str, Any]
    ) -> Iterator[TextSpan]:
        extra: dict[str, Any] = (
            {_STYLES[child.tag]: True} if child.tag in _STYLES else {}
        )
        address = child.attributes.get("href", "")
        if _is_link(child):
            # Some editors add a trailing slash to URLs.
            link_text = child.text()
            is_same = address.removesuffix("/") == link_text.removesuffix("/")
            extra["url"] = link_text if is_same else address.replace(" ", "%20")
        markers = _RECORD if address[:1] == "#" else ""
        markers = {"sup": _SUP, "sub": _SUB}.get(child.tag, markers)
        spans = [*self._spans(child, **styles | extra)]
        if not INLINE_FOOTNOTE.sub("", "".join(span.text for span in spans)).strip():
            markers = ""  # a footnote mark is superscript anyway
        yield from (TextSpan(markers[:1]), *spans, TextSpan(markers[1:]))


def _code(element: HtmlElement) -> str:
    """Return the text of a listing, with its line breaks."""
    if element.tag == "br":
        return "\n"
    children = element.children
    return "".join(c if isinstance(c, str) else _code(c) for c in children)


def _heading(level: int, spans: Iterable[TextSpan]) -> str:
    """Return a plain-text heading, followed by any footnotes and images it had."""
    line = _inline(_unbold(spans)).replace("\\\n", " ")
    words = _ATTACHED.sub("", line).strip()
    # A section heading is level two in Markdown and level one in Word.
    heading = f"{'#' * min(level + 1, _MAX_HEADING_LEVEL)} {words}" if words else ""
    return f"{heading}\n\n{''.join(_ATTACHED.findall(line))}".strip()


def _group_lists(root: HtmlElement) -> Iterator[list[HtmlElement]]:
    """Yield each block separately, but the items of a list together."""
    group = list[HtmlElement]()
    first = None
    for block in root.elements():
        if block.tag == "ol":  # the footnotes
            continue
        item = _item(block)
        is_same_list = item is not None and first is not None
        if item and first and item.level <= first.level:
            is_same_list = bool(item.label) == bool(first.label)
        if group and not is_same_list:
            yield group
            group = []
        first = first if group else item
        group.append(block)
    if group:
        yield group


def _item(block: HtmlElement) -> _ListItem | None:
    start = block.children[0] if block.children and block.tag == "p" else None
    match = ITEM.match(start) if isinstance(start, str) else None
    return _ListItem(int(match["level"]), match["label"]) if match else None


def _grid(table: HtmlElement) -> list[dict[int, HtmlElement]]:
    """Return each row's cells by their starting column."""
    grid = list[dict[int, HtmlElement]]()
    covered_until = dict[int, int]()
    for at, row in enumerate(child for child in table.elements() if child.tag == "tr"):
        grid.append({})
        column = 0
        for cell in row.elements():
            while covered_until.get(column, 0) > at:
                column += 1
            grid[-1][column] = cell
            rowspan, colspan = (
                int(cell.attributes.get(name, 1)) for name in ("rowspan", "colspan")
            )
            covered_until |= dict.fromkeys(
                range(column, column + colspan), at + rowspan
            )
            column += colspan
    return grid


def _links(blocks: Iterable[HtmlElement]) -> Iterator[HtmlElement]:
    return chain.from_iterable(block.find("a") for block in blocks)


def _region_boundary(anchor: HtmlElement) -> str:
    match = _REGION_BOOKMARK.fullmatch(anchor.anchor)
    return match["kind"] if match else ""


def _note_id(element: HtmlElement) -> str:
    match = _NOTE_LINK.fullmatch(element.attributes.get("href", ""))
    return match[1] if match else ""


def _is_link(element: HtmlElement) -> bool:
    return element.attributes.get("href", "#")[:1] not in {"#", ""}


def _comment_id(anchor: HtmlElement) -> str:
    name = anchor.attributes.get("href", "").removeprefix("#comment-")
    return name if name.isdigit() else ""


def _record_link(match: re.Match[str]) -> str:
    return f"[{match[1]}](#{match[1].lower()})"


def _unbold(spans: Iterable[TextSpan]) -> Iterator[TextSpan]:
    """Remove bold, which is implicit in headings and table headers."""
    return (replace(span, bold=False) for span in spans)


def _inline(spans: Iterable[TextSpan]) -> str:
    return _to_markdown((RichBlock(spans=tuple(spans)),)).replace("\n\n", "\\\n")


@lru_cache(maxsize=10_000)
def _to_markdown(blocks: tuple[RichBlock, ...]) -> str:
    """Convert blocks to Markdown; cached, as most blocks of a file are unedited."""
    return to_markdown(tidy(blocks))


def _plain_text(element: HtmlElement) -> str:
    texts = ("".join(_words(block)) for block in element.find("p", "pre"))
    return " ".join(" ".join(texts).split())


def _words(element: HtmlElement) -> Iterator[str]:
    """Yield the text without list labels, footnote marks and comment marks."""
    for child in element.children:
        if isinstance(child, str):
            yield ITEM.sub("", child)
        elif child.tag == "sup" and _NOTE_MARK.fullmatch(child.text()):
            continue
        elif not _comment_id(child):
            yield from _words(child)
