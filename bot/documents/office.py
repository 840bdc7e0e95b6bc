"""Reads the text of Word and PowerPoint files directly from their XML.

The libraries for these formats are optional extras, load every image, and do not detect
hidden text.
"""

import posixpath
import re
import zlib
from collections.abc import Iterator
from dataclasses import replace
from importlib import import_module
from io import BytesIO
from xml.etree.ElementTree import Element
from zipfile import BadZipFile, ZipFile

from bot.documents.blocks import (
    TextBlock,
    as_cell,
    as_text,
    link_note,
    row,
    unreadable_file,
    with_visual_headings,
)

_MAX_PART_BYTES = 30_000_000
_PARSE_ERRORS = (
    *(BadZipFile, zlib.error, EOFError, OSError),
    *(LookupError, ValueError, SyntaxError, RuntimeError),
)
# Tracked deletions, former formatting, and the copy of a text box for older programs.
_IGNORED_TAGS = {"del", "moveFrom", "Fallback", "pPrChange", "rPrChange"}
_CHARACTERS = {"tab": "\t", "br": "\n", "cr": "\n", "noBreakHyphen": "-"}
_HEADING = re.compile(r"heading (\d)")
_OFF = {"0", "false", "off"}
_BODY_TEXT = 9  # the outline level of body text
_FOOTER_PLACEHOLDERS = {"sldNum", "dt", "ftr", "hdr"}


def read(data: bytes, hint: str) -> str:
    """Return the text of a .docx or .pptx file; ``hint`` is appended to errors.

    Raises:
        InvalidInputError: It is neither, or is damaged or too large.
    """
    try:
        with ZipFile(BytesIO(data)) as file:
            targets = _relationships(file, "").values()
            main = next(
                (path for kind, path in targets if kind == "officeDocument"), ""
            )
            if main.startswith("word/"):
                return as_text(_WordReader(file, main).read())
            if main.startswith("ppt/"):
                return as_text(_slides(file, main))
            is_open_document = "content.xml" in file.namelist()
    except _PARSE_ERRORS:
        raise unreadable_file(
            f"This file is damaged, so I can't open it. {hint}"
        ) from None
    if main.startswith("xl/"):
        raise unreadable_file(f"This is an Excel workbook, not a text document. {hint}")
    kind = "OpenDocument (.odt, .odp)" if is_open_document else "zip"
    raise unreadable_file(f"I can't read {kind} files. {hint}")


def _read_part(file: ZipFile, path: str) -> Element:
    """Return an XML part without namespaces (Strict Office files have other ones)."""
    if file.getinfo(path).file_size > _MAX_PART_BYTES:
        raise unreadable_file(
            "This document is too long. Please send only the part you need."
        )
    root: Element = import_module("defusedxml.ElementTree").fromstring(file.read(path))
    for element in root.iter():
        element.tag = element.tag.rpartition("}")[2]
        if element.attrib:
            element.attrib = {
                "r:id"
                if key.endswith("relationships}id")
                else key.rpartition("}")[2]: value
                for key, value in element.attrib.items()
            }
        if len(element):
            element[:] = [
                child
                for child in element
                if child.tag.rpartition("}")[2] not in _IGNORED_TAGS
            ]
    return root


def _relationships(file: ZipFile, path: str) -> dict[str, tuple[str, str]]:
    """Return the type and target of a part's relationships, by id."""
    folder, name = posixpath.split(path)
    listing = posixpath.join(folder, "_rels", f"{name}.rels")
    relationships = {}
    for entry in _read_part(file, listing) if listing in file.namelist() else ():
        target = entry.get("Target", "")
        if entry.get("TargetMode") != "External":
            target = posixpath.normpath(posixpath.join(folder, target)).lstrip("/")
        relationships[entry.get("Id", "")] = (
            entry.get("Type", "").rpartition("/")[2],
            target,
        )
    return relationships


def _outermost(parent: Element, *tags: str) -> Iterator[Element]:
    """Yield the descendants with one of the tags, without looking inside them."""
    for child in parent:
        if child.tag in tags:
            yield child
        else:
            yield from _outermost(child, *tags)


def _characters(parent: Element) -> str:
    return "".join(
        (node.text or "") if node.tag == "t" else _CHARACTERS.get(node.tag, "")
        for node in _outermost(parent, "t", "txbxContent", "pPr", *_CHARACTERS)
    )


def _setting(path: str, *sources: Element) -> str | None:
    """Return a property from the first source that sets it."""
    for source in sources:
        if (element := source.find(path)) is not None:
            return element.get("val", "1")
    return None


def _is_on(path: str, *sources: Element) -> bool:
    return (_setting(path, *sources) or "0") not in _OFF


class _WordReader:
    """The body of a Word document, without headers, footers, notes and comments."""

    def __init__(self, file: ZipFile, main: str) -> None:
        self._body = _read_part(file, main)
        self._targets = _relationships(file, main)
        path = dict(self._targets.values()).get("styles")
        styles = _read_part(file, path) if path else Element("styles")
        self._styles = {style.get("styleId"): style for style in styles.iter("style")}
        self._defaults = [
            *styles.findall("style[@type='paragraph'][@default='1']")[:1],
            *styles.findall("docDefaults/rPrDefault")[:1],
        ]

    def read(self) -> list[TextBlock]:
        return with_visual_headings([*self._blocks(self._body)])

    def _blocks(self, parent: Element) -> Iterator[TextBlock]:
        for element in _outermost(parent, "p", "tbl"):
            if element.tag == "tbl":
                yield from self._table(element)
                continue
            yield self._paragraph(element)
            for box in _outermost(element, "txbxContent"):
                yield from self._blocks(box)

    def _table(self, table: Element) -> Iterator[TextBlock]:
        for line in _outermost(table, "tr"):
            cells = [[*self._blocks(cell)] for cell in _outermost(line, "tc")]
            if len(cells) == 1:  # a frame around text, or a heading across the table
                yield from cells[0]
            else:
                yield row(map(as_cell, cells))

    def _style(self, name: str | None) -> list[Element]:
        """Return a style and those it is based on."""
        chain: list[Element] = []
        while name in self._styles and len(chain) < _BODY_TEXT:
            chain.append(self._styles[name])
            name = _setting("basedOn", chain[-1])
        return chain

    def _paragraph(self, paragraph: Element) -> TextBlock:
        styles = self._style(_setting("pPr/pStyle", paragraph))
        name = (_setting("name", *styles[:1]) or "").lower()
        if name.startswith("toc "):
            return TextBlock("")
        text, sizes, is_bold = [], [], True
        for run, words in self._runs(paragraph):
            run_styles = self._style(_setting("rPr/rStyle", run))
            sources = (run, *run_styles, *styles, *self._defaults)
            if _is_on("rPr/vanish", *sources):
                continue
            text.append(words)
            if words.strip():
                size = _setting("rPr/sz", *sources) or ""
                sizes.append(int(size) if size.isdecimal() else 20)
                is_bold = is_bold and _is_on("rPr/b", *sources)
        block = TextBlock("".join(text), size=min(sizes, default=0), is_bold=is_bold)
        outline = int(_setting("pPr/outlineLvl", paragraph, *styles) or _BODY_TEXT)
        if heading := _HEADING.fullmatch(name):
            return replace(block, level=int(heading[1]))
        if name == "title" or 0 <= outline < _BODY_TEXT:
            return replace(block, level=1 if name == "title" else outline + 1)
        if _is_on("pPr/numPr/numId", paragraph, *styles):
            by_style = int(name[-1]) - 1 if name[-1:].isdecimal() else 0
            depth = int(_setting("pPr/numPr/ilvl", paragraph) or by_style)
            return replace(block, depth=max(depth, 0) + 1)
        return block

    def _runs(self, paragraph: Element) -> Iterator[tuple[Element, str]]:
        """Yield each run with its text. A link's address follows its label."""
        for node in _outermost(paragraph, "r", "hyperlink"):
            runs = [node] if node.tag == "r" else [*_outermost(node, "r")]
            yield from ((run, _characters(run)) for run in runs)
            _, address = self._targets.get(node.get("r:id", ""), ("", ""))
            if runs and (note := link_note(_characters(node), address)):
                yield runs[-1], note


def _slides(file: ZipFile, main: str) -> Iterator[TextBlock]:
    """Yield the visible slides in order, each title first, without speaker notes."""
    targets = _relationships(file, main)
    paths = (
        targets[node.attrib["r:id"]][1]
        for node in _read_part(file, main).findall("*/sldId")
    )
    level = 1
    for path in dict.fromkeys(paths):
        slide = _read_part(file, path)
        if slide.get("show") in _OFF:
            continue
        blocks = [b for node in _outermost(slide, "sp", "tbl") for b in _shape(node)]
        blocks = [block for block in blocks if block.text.strip()]
        if not any(block.level for block in blocks):
            blocks = with_visual_headings(blocks)
        titles = [block for block in blocks if block.level == 1][:1]
        yield from (replace(title, level=level) for title in titles)
        for block in blocks:
            if not titles or block is not titles[0]:
                yield replace(block, level=3) if block.level else block
        level = 2 if blocks else level


def _shape(shape: Element) -> Iterator[TextBlock]:
    if shape.tag == "tbl":
        for line in shape.findall("tr"):
            cells = line.findall("tc")
            yield row(
                " ".join(map(_characters, _outermost(cell, "p"))) for cell in cells
            )
        return
    placeholder = shape.find("nvSpPr/nvPr/ph")
    kind = "" if placeholder is None else placeholder.get("type", "body")
    if kind in _FOOTER_PLACEHOLDERS or shape.find("*/cNvPr[@hidden='1']") is not None:
        return
    paragraphs = shape.findall("txBody/p")
    if kind in {"title", "ctrTitle"}:
        yield TextBlock(" ".join(map(_characters, paragraphs)), level=1)
        return
    for paragraph in paragraphs:
        settings = next(paragraph.iter("pPr"), Element("pPr"))
        marks = {child.tag for child in settings}
        is_item = marks & {"buChar", "buAutoNum"} or (
            kind == "body" and "buNone" not in marks and len(paragraphs) > 1
        )
        sizes = (float(run.get("sz", 1800)) for run in paragraph.iter("rPr"))
        yield TextBlock(
            _characters(paragraph),
            depth=max(int(settings.get("lvl", 0)), 0) + 1 if is_item else 0,
            size=min(sizes, default=1800),
        )
