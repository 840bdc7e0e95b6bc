"""Reads the visible slides of a PowerPoint file, each in reading order."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from bot.documents import graphics
from bot.documents.archive import MC, A, OfficeArchive, P, R, Xml
from bot.documents.blocks import (
    IMAGES_LEFT_OUT,
    cut_title,
    left_out,
    with_visual_headings,
)
from bot.documents.layout import Box, reading_order
from bot.domain.common.files.documents import Document, TextBlock, row

_OFF = {"0", "false"}
_TITLES = {"title", "ctrTitle"}
_FOOTERS = {"sldNum", "dt", "ftr", "hdr"}
_MAX_LABEL_WORDS = 5
_DEFAULT_SIZE = 1800  # hundredths of a point
_PLACEHOLDER = f"*/{P}nvPr/{P}ph"
_HIDDEN = f"*/{P}cNvPr[@hidden='1']"


@dataclass(frozen=True, slots=True)
class _Shape:
    """The text of a shape or group, and its place if the file gives one."""

    blocks: Sequence[TextBlock]
    box: Box | None

    @property
    def is_label(self) -> bool:
        """Whether it has only a few words, which may introduce the shape below."""
        words = sum(len(block.text.split()) for block in self.blocks)
        return words <= _MAX_LABEL_WORDS


def read_slides(archive: OfficeArchive) -> Document:
    """Return the slides in order, each title first."""
    return _DeckReader(archive).read()


class _DeckReader:
    def __init__(self, archive: OfficeArchive) -> None:
        self._archive = archive
        self._slide = ""
        self._layouts: dict[str, list[Xml]] = {}
        self._omissions: dict[str, None] = {}
        self._footers: list[str] = []

    def read(self) -> Document:
        main = self._archive.main
        targets = self._archive.relationships(main)
        entries = self._archive.parse(main).iterfind(f"{P}sldIdLst/{P}sldId")
        blocks: list[TextBlock] = []
        for name in dict.fromkeys(
            targets[node.get(f"{R}id")].target for node in entries
        ):
            blocks += self._read_slide(name, level=2 if blocks else 1)
        if self._footers:
            self._omit(left_out("the slides' footers", self._footers))
        return Document(blocks=tuple(blocks), omissions=tuple(self._omissions))

    def _omit(self, sentence: str) -> None:
        self._omissions[sentence] = None

    def _read_slide(self, name: str, level: int) -> list[TextBlock]:
        """Return a slide's blocks; ``level`` is that of its title."""
        self._slide = name
        slide = self._archive.parse(name)
        if slide.get("show") in _OFF:
            self._omit("I left out the hidden slides.")
            return []
        if self._has_speaker_notes():
            self._omit("I left out the speaker notes.")
        if slide.find(f".//{A}blip") is not None:
            self._omit(IMAGES_LEFT_OUT)
        trees = slide.iterfind(f"{P}cSld/{P}spTree")
        blocks = [block for tree in trees for block in self._group(tree)]
        if not any(block.level for block in blocks):
            blocks = with_visual_headings(blocks, opening=len(blocks))
        title = next((block for block in blocks if block.level == 1), None)
        others = [
            replace(block, level=3) if block.level else block
            for block in blocks
            if block is not title
        ]
        return [replace(title, level=level), *others] if title else others

    def _related(self, part: str, kind: str) -> str:
        entries = self._archive.relationships(part).values()
        names = (entry.target for entry in entries if entry.kind == kind)
        return next((name for name in names if name in self._archive), "")

    def _has_speaker_notes(self) -> bool:
        name = self._related(self._slide, "notesSlide")
        shapes = self._archive.parse(name).iter(f"{P}sp") if name else ()
        return any(
            _kind(shape) == "body" and graphics.text_of(shape).strip()
            for shape in shapes
        )

    def _group(self, group: Xml) -> list[TextBlock]:
        """Return the text of a group of shapes, whose positions are comparable."""
        shapes = [shape for shape in self._shapes(group) if _has_text(shape.blocks)]
        titles = [shape for shape in shapes if shape.blocks[0].level == 1]
        others = [shape for shape in shapes if shape.blocks[0].level != 1]
        boxes = [shape.box for shape in others if shape.box]
        if len(boxes) == len(others):
            headings = [at for at, shape in enumerate(others) if shape.is_label]
            others = [others[at] for at in reading_order(boxes, headings)]
        return [block for shape in (*titles, *others) for block in shape.blocks]

    def _shapes(self, group: Xml) -> Iterator[_Shape]:
        for node in group:
            if node.find(_HIDDEN) is not None:
                continue
            if node.tag == f"{MC}AlternateContent":
                for choice in node[:1]:
                    yield from self._shapes(choice)
            elif node.tag == f"{P}grpSp":
                yield _Shape(self._group(node), _box(node))
            elif node.tag == f"{P}graphicFrame":
                yield _Shape([*self._graphic(node), TextBlock("")], _box(node))
            elif _kind(node) in _FOOTERS:
                self._footers += [graphics.text_of(node)] if _is_footer(node) else []
            elif node.tag == f"{P}sp":
                yield _Shape([*_paragraphs(node)], _box(node) or self._inherited(node))

    def _graphic(self, frame: Xml) -> Iterator[TextBlock]:
        """Yield the content of a table, chart or SmartArt diagram."""
        for line in frame.iter(f"{A}tr"):
            yield row(map(graphics.text_of, line.iterchildren(f"{A}tc")))
        if frame.find(f".//{P}oleObj") is not None:
            self._omit("I left out the embedded files.")
        targets = self._archive.relationships(self._slide)
        for node in frame.iter("{*}chart", "{*}relIds"):
            entry = targets.get(node.get(f"{R}id") or node.get(f"{R}dm"))
            is_there = entry is not None and entry.target in self._archive
            part = self._archive.parse(entry.target) if entry and is_there else None
            blocks = [] if part is None else graphics.content(part)
            if not blocks:
                self._omit("I left out a chart or diagram that I couldn't read.")
            yield from blocks

    def _inherited(self, shape: Xml) -> Box | None:
        """Return the place that the slide's layout or master gives a placeholder."""
        placeholder = shape.find(_PLACEHOLDER)
        layout = self._related(self._slide, "slideLayout")
        if placeholder is None or not layout:
            return None
        for other in self._placeholders(layout):
            is_same = other.find(_PLACEHOLDER).get("idx") == placeholder.get("idx")
            if is_same and (box := _box(other)):
                return box
        master = self._related(layout, "slideMaster")
        bodies = (
            other for other in self._placeholders(master) if _kind(other) == "body"
        )
        return next(map(_box, bodies), None)

    def _placeholders(self, name: str) -> list[Xml]:
        if name and name not in self._layouts:
            shapes = self._archive.parse(name).iter(f"{P}sp")
            self._layouts[name] = [shape for shape in shapes if _kind(shape)]
        return self._layouts.get(name, [])


def _has_text(blocks: Sequence[TextBlock]) -> bool:
    return any(block.text.strip() for block in blocks)


def _is_footer(shape: Xml) -> bool:
    return _kind(shape) == "ftr" and bool(graphics.text_of(shape).strip())


def _kind(shape: Xml) -> str:
    """Return a shape's type of placeholder, or "" if it is not one."""
    placeholder = shape.find(_PLACEHOLDER)
    return "" if placeholder is None else str(placeholder.get("type", "body"))


def _box(shape: Xml) -> Box | None:
    for frame in (*shape.iterfind(f"*/{A}xfrm"), *shape.iterfind(f"{P}xfrm")):
        offset = frame.find(f"{A}off")
        extent = frame.find(f"{A}ext")
        if offset is not None and extent is not None:
            left = int(offset.get("x"))
            top = -int(offset.get("y"))
            width = max(int(extent.get("cx")), 0)
            height = max(int(extent.get("cy")), 0)
            return Box(left, top - height, left + width, top)
    return None


def _paragraphs(shape: Xml) -> Iterator[TextBlock]:
    kind = _kind(shape)
    paragraphs = shape.findall(f"{P}txBody/{A}p")
    if kind in _TITLES:
        title = "\n".join(map(graphics.text_of, paragraphs))
        yield from cut_title(TextBlock(title, level=1))
        return
    is_list = kind == "body" and len(paragraphs) > 1
    for paragraph in paragraphs:
        settings = paragraph.find(f"{A}pPr")
        marks = set() if settings is None else {child.tag for child in settings}
        has_bullet = bool(marks & {f"{A}buChar", f"{A}buAutoNum"})
        depth = 0
        if has_bullet or (is_list and f"{A}buNone" not in marks):
            depth = 1 if settings is None else max(int(settings.get("lvl", 0)), 0) + 1
        fonts = [run.find(f"{A}rPr") for run in paragraph.iterchildren(f"{A}r")]
        styles = [{} if font is None else dict(font.attrib) for font in fonts]
        yield TextBlock(
            graphics.text_of(paragraph),
            depth=depth,
            size=min((float(s.get("sz", _DEFAULT_SIZE)) for s in styles), default=0),
            is_bold=all(style.get("b") in {"1", "true"} for style in styles),
        )
