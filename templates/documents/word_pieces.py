"""What a Word file says, as pieces of Markdown: paragraphs, headings, lists, tables.

Read from the HTML that mammoth makes of it.
"""

import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from functools import lru_cache
from typing import Any

from bot.domain.rich_text import Block, BlockKind, Span, tidy, to_markdown
from templates.documents.pages import Element
from templates.documents.word import END, OWN
from templates.text import markdown_inline

_EDGE = re.compile(rf"(?P<kind>{OWN}|{END})_(?P<snapshot>[0-9a-f]*)_\d+")
_MARKED = re.compile(r"\d+|\[.*\]")
_NO_LETTER = re.compile(r"[\W_]+")
_SLASH = re.compile(r"/(?=>\))")
# Stand for what light formatting has no span for, until the Markdown is written.
_SUP, _SUB, _NOTE = "\U000f0000\U000f0001", "\U000f0002\U000f0003", "\U000f0004"
_END_OF_NOTE = "\U000f0005"
_RECORD = "\U000f0006\U000f0007"
_REFERENCE = re.compile(f"{_RECORD[0]}([PRDM]-[0-9]+){_RECORD[1]}")
_SHOWN = "\U000f0008"
_SHOWN_AT = re.compile(f"{_SHOWN}([0-9]+){_SHOWN}")
_BACK = "↑"
_PICTURE = "(a picture in the Word file)"
_HTML = str.maketrans(
    {_SUP[0]: "<sup>", _SUP[1]: "</sup>", _SUB[0]: "<sub>", _SUB[1]: "</sub>"}
)
NOTE = re.compile(f"{_NOTE}([^{_END_OF_NOTE}]*){_END_OF_NOTE}")
_LEFT = dict.fromkeys(map(ord, _RECORD))


@dataclass(frozen=True, slots=True, kw_only=True)
class Remark:
    """A comment in the file, and who wrote it."""

    by: str
    text: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Piece:
    """What stands for itself in the text; ``words`` are its letters alone.

    A note stands in ``text`` where it is cited (`NOTE`); ``level`` is a heading's.
    """

    text: str
    words: str
    level: int = 0
    remarks: tuple[Remark, ...] = ()

    @property
    def key(self) -> str:
        """What tells it from others; programs write addresses with and without /."""
        return _SLASH.sub("", self.text)


@dataclass(frozen=True, slots=True, kw_only=True)
class WordText:
    """What a file says; ``own`` are the places of what people write, from-until."""

    pieces: tuple[Piece, ...]
    own: tuple[tuple[int, int], ...]


def letters(text: str) -> str:
    """Return a text without what programs change by themselves."""
    return _NO_LETTER.sub("", text).casefold()


@dataclass(slots=True)
class Reading:
    """The HTML of a file, with who wrote each comment in it, by its number."""

    root: Element
    authors: Mapping[str, str]
    notes: dict[str, str] = field(default_factory=dict)
    remarks: dict[str, Remark] = field(default_factory=dict)
    cited: dict[str, str] = field(default_factory=dict)
    pictures: list[str] = field(default_factory=list)

    def text(self) -> WordText:
        """Return what the file says, without its notes and comments at the end."""
        pieces: list[Piece] = []
        begun, own = 0, []
        blocks = [each for each in self.root.elements() if not self._aside(each)]
        for block in blocks:
            for edge in filter(None, map(_edge, block.find("a"))):
                if edge == OWN:
                    begun = len(pieces)
                else:
                    own.append((begun, len(pieces)))
            if piece := self._piece(block):
                pieces.append(piece)
        return WordText(pieces=tuple(pieces), own=tuple(own))

    def _aside(self, block: Element) -> bool:
        """Keep notes and comments, which stand at the end."""
        if block.tag == "dl":
            names = [each.anchor.removeprefix("comment-") for each in block.find("dt")]
            for name, said in zip(names, block.find("dd"), strict=True):
                by = self.authors.get(name, "")
                text = "\n".join(filter(None, map(_said, said.elements())))
                self.remarks[name] = Remark(by=by, text=text)
            return True
        items = list(block.elements())
        if block.tag != "ol" or not items or not _is_note(items[0]):
            return False
        for item in items:
            texts = (_inline(self._spans(each)) for each in item.elements())
            self.notes[item.anchor] = " ".join(texts).removesuffix(_BACK).rstrip()
        return True

    def _piece(self, block: Element) -> Piece | None:
        level = int(block.tag[1]) if re.fullmatch("h[1-6]", block.tag) else 0
        if block.tag == "table":
            text = self._table(block)
        else:
            # A section's heading has level two, and is Word's first.
            sign = f"{'#' * (level + 1)} " if level else ""
            written = _written(tuple(self._blocks(block)))
            text = sign + written if written else ""
        if not text:
            return None
        names = [_target(each, "comment-") for each in block.find("a")]
        text = NOTE.sub(lambda match: self._note(match[1]), text.translate(_HTML))
        text = _SHOWN_AT.sub(lambda match: self.pictures[int(match[1])], text)
        return Piece(
            text=_REFERENCE.sub(_referred, text).translate(_LEFT),
            words=letters("".join(_words(block))),
            level=level,
            remarks=tuple(self.remarks[each] for each in names if each in self.remarks),
        )

    def _note(self, name: str) -> str:
        return f"{_NOTE}{self.notes.get(f'footnote-{name}', '')}{_END_OF_NOTE}"

    def _blocks(self, block: Element, depth: int = -1) -> Iterator[Block]:
        if block.tag in {"ul", "ol"}:
            for number, item in enumerate(block.elements(), start=1):
                yield from self._item(
                    item, depth + 1, number if block.tag == "ol" else None
                )
        elif block.tag == "blockquote":
            for each in block.elements():
                yield Block(kind=BlockKind.QUOTE, spans=tuple(self._spans(each)))
        elif block.tag == "pre":
            yield Block(kind=BlockKind.CODE, spans=(Span(_said(block)),))
        else:
            yield Block(spans=tuple(self._spans(block)))

    def _item(self, item: Element, depth: int, number: int | None) -> Iterator[Block]:
        inside = [
            each
            for each in item.children
            if not isinstance(each, Element) or each.tag not in {"ul", "ol"}
        ]
        spans = tuple(self._spans(Element("p", children=inside)))
        yield Block(kind=BlockKind.ITEM, spans=spans, level=depth, number=number)
        for each in item.elements():
            if each.tag in {"ul", "ol"}:
                yield from self._blocks(each, depth)

    def _table(self, table: Element) -> str:
        rows = [
            [self._cell(cell, is_head=at == 0) for cell in row.elements()]
            for at, row in enumerate(table.find("tr"))
        ]
        count = max(map(len, rows), default=0)
        if not count:
            return ""
        lines = [f"| {' | '.join(row + [''] * (count - len(row)))} |" for row in rows]
        lines.insert(1, "|" + "---|" * count)
        return "\n".join(lines)

    def _cell(self, cell: Element, *, is_head: bool) -> str:
        spans = [list(self._spans(each)) for each in cell.elements()]
        if is_head:  # they are bold without a sign
            spans = [[replace(each, bold=False) for each in line] for line in spans]
        lines = [_inline(line) for line in spans]
        text = "<br>".join(filter(None, lines)).replace("\\\n", "<br>")
        return text.replace("|", "\\|")

    def _spans(self, element: Element, **styles: Any) -> Iterator[Span]:
        note = ""
        for child in element.children:
            if isinstance(child, str):
                yield Span(child.replace(_SHOWN, ""), **styles)
                continue
            anchor = next(child.find("a"), child)
            target = anchor.attributes.get("href", "")
            if note and anchor.anchor:  # where it is cited again leads here
                self.cited[f"#{anchor.anchor}"] = note
            note = _target(anchor, "footnote-")
            if note:  # some programs lose the place, but not the number
                self.cited[anchor.text().strip("[]")] = note
            elif anchor.tag == "a" and anchor.text().isdigit():
                note = self.cited.get(target) or self.cited.get(anchor.text(), "")
            if note:
                yield Span(f"{_NOTE}{note}{_END_OF_NOTE}")
            elif child.tag == "br":
                yield Span("\n")
            elif child.tag == "img":
                yield Span(self._picture(child))
            elif not _target(anchor, "comment-"):
                yield from self._styled(child, styles)

    def _picture(self, image: Element) -> str:
        name, alt = (image.attributes.get(each) for each in ("src", "alt"))
        if not name:
            return _PICTURE
        self.pictures.append(f"![{markdown_inline(alt or 'Picture')}]({name})")
        return f"{_SHOWN}{len(self.pictures) - 1}{_SHOWN}"

    def _styled(self, child: Element, styles: dict[str, Any]) -> Iterator[Span]:
        name = {"strong": "bold", "em": "italic", "s": "strike", "code": "code"}
        signs = {"sup": _SUP, "sub": _SUB}.get(child.tag, "")
        if child.attributes.get("href", "").startswith("#"):
            signs = _RECORD
        more: dict[str, Any] = {name[child.tag]: True} if child.tag in name else {}
        address = child.attributes.get("href", "")
        if child.tag == "a" and address and not address.startswith("#"):
            # Some programs end an address with a stroke that nobody wrote.
            shown = child.text()
            is_same = address.removesuffix("/") == shown.removesuffix("/")
            more["url"] = shown if is_same else address
        yield Span(signs[:1])
        yield from self._spans(child, **styles | more)
        yield Span(signs[1:])


def _edge(anchor: Element) -> str:
    match = _EDGE.fullmatch(anchor.anchor)
    return match["kind"] if match else ""


def _is_note(item: Element) -> bool:
    return item.anchor.startswith("footnote-")


def _target(anchor: Element, kind: str) -> str:
    """Return which note or comment a link leads to."""
    name = anchor.attributes.get("href", "").removeprefix(f"#{kind}")
    return name if name.isdigit() else ""


def _referred(match: re.Match[str]) -> str:
    return f"[{match[1]}](#{match[1].lower()})"


def _inline(spans: Iterable[Span]) -> str:
    return _written((Block(spans=tuple(spans)),))


@lru_cache(maxsize=10_000)
def _written(blocks: tuple[Block, ...]) -> str:
    """Write Markdown; most pieces of an edited file are those that went out."""
    return to_markdown(tidy(blocks))


def _said(element: Element) -> str:
    return element.text().strip().removesuffix(_BACK).rstrip()


def _words(element: Element) -> Iterator[str]:
    """Yield the text without the signs of notes and comments."""
    for child in element.children:
        if isinstance(child, str):
            yield child
        elif not (child.tag == "sup" and _MARKED.fullmatch(child.text())):
            yield from _words(child)
