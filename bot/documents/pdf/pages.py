"""Runs pdfminer over a PDF, and collects each page's characters, rules and images."""

import logging
import math
import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from io import BytesIO
from itertools import islice, pairwise
from typing import Any

from pdfminer.converter import PDFLayoutAnalyzer
from pdfminer.layout import LTChar
from pdfminer.pdfdocument import PDFEncryptionError
from pdfminer.pdfinterp import PDFPageInterpreter, PDFResourceManager
from pdfminer.pdfpage import PDFPage
from pdfminer.pdftypes import PDFStream, dict_value, resolve1
from pdfminer.psparser import LIT
from pdfminer.utils import Matrix, apply_matrix_pt, decode_text, mult_matrix

from bot.documents import symbols
from bot.documents.archive import TOO_LONG
from bot.documents.layout import Box
from bot.documents.pdf.grids import Grid
from bot.domain.common.errors import InvalidInputError, file_error

PASTE_HINT = "Please send the original document or paste the text."
UNREADABLE = "\ufffd"
_MAX_PAGES = 200
# Each takes about 1 kB while its page is analysed. A full page has about 5,000.
_MAX_PAGE_CHARACTERS = 50_000
_MAX_CHARACTERS = 500_000
_MAX_COORDINATE = 100_000
_MAX_DOTS = 300
# Some PDFs from macOS omit "endobj", so pdfminer reads on into the next object.
_UNCLOSED_STREAM = re.compile(rb"endstream(?!\s*endobj)")
_MAX_DOT_SEGMENTS = 20
_MIN_DOT_SIZE = 2  # points
_MAX_DOT_SIZE = 14
_OVERPRINT = 0.12  # of the font size: an offset that imitates bold type
# Marked content that is not running text (ISO 32000-2, 14.8.2.2 and 14.8.4).
_ASIDE_TAGS = ("Artifact", "Aside", "Caption", "Figure", "Note", "TOC", "TOCI")


@dataclass(slots=True)
class Page:
    """What is drawn on a page.

    ``characters`` are in drawing order, by their angle in degrees, and each has been
    turned upright. ``dots`` are small filled shapes, which may be bullets.
    ``annotations`` are the texts of form fields and comments.
    """

    box: Box
    characters: dict[int, list[LTChar]] = field(default_factory=dict)
    grid: Grid = field(default_factory=Grid)
    dots: list[Box] = field(default_factory=list)
    has_images: bool = False
    annotations: list[str] = field(default_factory=list)
    has_drop_down: bool = False


def read_pages(data: bytes) -> Iterator[Page]:
    """Yield the pages of a PDF.

    Raises:
        InvalidInputError: It is protected, damaged or too long.
    """
    logging.getLogger("pdfminer").setLevel(logging.CRITICAL)  # it quotes the file
    resources = PDFResourceManager()
    device = _Collector(resources)
    interpreter = PDFPageInterpreter(resources, device)
    number = 0
    try:
        for number, page in enumerate(_find_pages(data), start=1):
            if number > _MAX_PAGES:
                break
            interpreter.process_page(page)
            device.page.annotations += _annotations(page)
            device.page.has_drop_down = _has_drop_down(page)
            yield device.page
    except InvalidInputError, MemoryError:
        raise
    except PDFEncryptionError:
        raise file_error(
            "This PDF is password-protected. Please send a copy without a password."
        ) from None
    except Exception:  # noqa: BLE001 - a broken file makes pdfminer raise anything
        number = 0
    if number > _MAX_PAGES:
        raise file_error(TOO_LONG)
    if not number:
        raise file_error(f"This PDF is damaged, so I can't open it. {PASTE_HINT}")


def _find_pages(data: bytes) -> Iterator[PDFPage]:
    """Return the pages, or none if the content of them all is missing."""
    for version in _original_then_repaired(data):
        pages = islice(PDFPage.get_pages(BytesIO(version)), _MAX_PAGES)
        if any(map(_has_content, pages)):
            return PDFPage.get_pages(BytesIO(version))
    return iter(())


def _original_then_repaired(data: bytes) -> Iterator[bytes]:
    yield data
    closed = _UNCLOSED_STREAM.sub(b"endstream\nendobj", data)
    # The index of objects may be wrong. Without one, pdfminer searches the file.
    yield closed + b"\nstartxref\nnone\n"


def _has_content(page: PDFPage) -> bool:
    parts = (resolve1(part) for part in page.contents)
    is_blank = not page.attrs.get("Contents")
    return is_blank or any(isinstance(part, PDFStream) for part in parts)


def _annotations(page: PDFPage) -> Iterator[str]:
    for reference in resolve1(page.annots) or ():
        annotation = resolve1(reference)
        if isinstance(annotation, dict) and not {"A", "Dest"} & annotation.keys():
            text = resolve1(annotation.get("V") or annotation.get("Contents"))
            if isinstance(text, bytes) and text.strip():
                yield decode_text(text)


def _has_drop_down(page: PDFPage) -> bool:
    """Whether a page has a choice field (ISO 32000-1, 12.7.4.4)."""
    widgets = [dict_value(each) for each in resolve1(page.annots) or ()]
    parents = [dict_value(each.get("Parent")) for each in widgets]
    return any(resolve1(each.get("FT")) is LIT("Ch") for each in widgets + parents)


class _Collector(PDFLayoutAnalyzer):
    """Collects a page's content, including that of embedded figures."""

    def __init__(self, resources: PDFResourceManager) -> None:
        super().__init__(resources)
        self.page = Page(Box(0, 0, 0, 0))
        self._on_page = 0
        self._in_file = 0
        self._in_aside = [False]  # for the page, and for each open tag

    def begin_page(self, page: PDFPage, ctm: Matrix) -> None:
        super().begin_page(page, ctm)
        self.page = Page(Box(*self.cur_item.bbox))
        self._on_page = 0
        self._in_aside = [False]

    def begin_tag(self, tag: Any, *_: Any, **__: Any) -> None:
        is_aside = getattr(tag, "name", "") in _ASIDE_TAGS
        self._in_aside.append(is_aside or self._in_aside[-1])

    def end_tag(self) -> None:
        if len(self._in_aside) > 1:
            self._in_aside.pop()

    def begin_figure(self, *_: Any, **__: Any) -> None:
        """Keep a figure's text on the page, so that both are ordered together."""

    def end_figure(self, _: str) -> None:
        pass

    def render_image(self, *_: Any, **__: Any) -> None:
        self.page.has_images = True

    def paint_path(
        self,
        gstate: Any,  # noqa: ARG002
        stroke: bool,  # noqa: FBT001
        fill: bool,  # noqa: FBT001
        evenodd: bool,  # noqa: ARG002, FBT001
        path: Sequence[Any],
    ) -> None:
        if fill and len(path) <= _MAX_DOT_SEGMENTS:
            self._add_dot(path)
        for points in self._straight_shapes(path):
            if stroke:
                for start, end in pairwise(points):
                    self.page.grid.add(start, end)
            else:
                xs, ys = zip(*points, strict=True)
                self.page.grid.add((min(xs), min(ys)), (max(xs), max(ys)))

    def _add_dot(self, path: Sequence[Any]) -> None:
        ends = (segment[-2:] for segment in path if len(segment) > 1)
        points = [apply_matrix_pt(self.ctm, end) for end in ends]
        if points and len(self.page.dots) < _MAX_DOTS:
            box = Box.around([Box(x, y, x, y) for x, y in points])
            is_round = abs(box.top - box.bottom - box.width) < 1
            if is_round and _MIN_DOT_SIZE <= box.width <= _MAX_DOT_SIZE:
                self.page.dots.append(box)

    def _straight_shapes(self, path: Sequence[Any]) -> list[list[tuple[float, float]]]:
        shapes: list[list[tuple[float, float]]] = []
        for operator, *numbers in path:
            if operator == "m":
                shapes.append([])
            if not shapes or operator not in {"m", "l", "h"}:
                return []
            is_closing = operator == "h"
            point = shapes[-1][0] if is_closing else apply_matrix_pt(self.ctm, numbers)
            shapes[-1].append(point)
        return shapes

    def render_char(  # noqa: PLR0917 - pdfminer's signature
        self,
        matrix: Matrix,
        font: Any,
        fontsize: float,
        scaling: float,
        rise: float,
        cid: int,
        ncs: Any,
        graphicstate: Any,
    ) -> float:
        self._on_page += 1
        self._in_file += 1
        if self._on_page > _MAX_PAGE_CHARACTERS or self._in_file > _MAX_CHARACTERS:
            raise file_error(TOO_LONG)
        angle = round(math.degrees(math.atan2(matrix[1], matrix[0]))) % 360
        upright = _turned(matrix, -angle) if angle else matrix
        advance = super().render_char(
            upright, font, fontsize, scaling, rise, cid, ncs, graphicstate
        )
        character: Any = self.cur_item._objs.pop()  # noqa: SLF001 - no other way to it
        character._text = _shown_text(character.get_text(), font, cid)  # noqa: SLF001
        character.is_aside = self._in_aside[-1]
        if not all(abs(edge) < _MAX_COORDINATE for edge in character.bbox):
            return advance  # far outside any page
        if character.get_text() == "\N{ZERO WIDTH SPACE}":
            return advance  # Google Docs adds them, and pdfminer ends a line at each
        drawn = self.page.characters.setdefault(angle, [])
        if not drawn or not _is_overprint(drawn[-1], character):
            drawn.append(character)
        return advance

    def handle_undefined_char(self, *_: Any, **__: Any) -> str:
        return UNREADABLE


def _shown_text(text: str, font: Any, cid: int) -> str:
    """Correct what pdfminer makes of symbol fonts and of paragraph marks."""
    mapping = getattr(font, "unicode_map", None)
    # Word for Mac draws them as an empty glyph, which it leaves out of the mapping.
    if text == "!" and mapping and cid not in mapping.cid2unichr:
        return " "
    name = str(font.fontname)
    if "Wingdings" in name and text:
        return symbols.to_unicode(text[-1], "Wingdings").replace(symbols.UNKNOWN, "•")
    if "Symbol" in name and "\uf000" <= text <= "\uf0ff":
        return symbols.to_unicode(text, "Symbol")
    return text


def _turned(matrix: Matrix, degrees: int) -> Matrix:
    cos = math.cos(math.radians(degrees))
    sin = math.sin(math.radians(degrees))
    return mult_matrix(matrix, (cos, sin, -sin, cos, 0, 0))


def _is_overprint(first: LTChar, second: LTChar) -> bool:
    offset = abs(first.x0 - second.x0) + abs(first.y0 - second.y0)
    is_on_top = offset < min(first.size * _OVERPRINT, first.width / 2)
    return is_on_top and first.get_text() == second.get_text()
