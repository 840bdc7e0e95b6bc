"""Reads a draft as a person sees it, without any of the import's code.

The contents and the version are left out, tracked changes are accepted, and a footnote
is read where it is cited.
"""

import re
from dataclasses import dataclass, field
from io import BytesIO
from zipfile import ZipFile

from docx.oxml import parse_xml
from docx.oxml.ns import qn

PICTURE = "[picture]"
_RECORD = re.compile(r"\(([PR]-\d+)\)$")
_VERSION = re.compile(r"Version \d+\.\d+")
_NOTE = re.compile(r"(?m)^\[\^(.+?)\]: (.*)$")
_NOT_TEXT = re.compile(r"(?s)\A---\n.*?\n---\n|<!--.*?-->|## Contents\n\n.*?\n\n")
_GONE = (qn("w:del"), qn("w:moveFrom"))
_SPACES = (qn("w:tab"), qn("w:br"))


@dataclass(frozen=True)
class Line:
    """A heading, paragraph, list item or table row.

    ``record`` is the practice or recommendation that it belongs to. The heading of one
    has no ``level``, which depends on whether the recommendations are grouped.
    """

    text: str
    level: int = 0
    record: str = ""
    headings: tuple[str, ...] = field(default=(), compare=False)

    @property
    def is_heading(self):
        return self.headings[-1:] == (self.text,)

    def __str__(self):
        prefix = "#" * self.level or (self.record and f"[{self.record}]")
        return f"{prefix} {self.text}".strip()


def read_lines(content, *, is_returned=False):
    """Read Word or Markdown; struck words count as deleted only in a returned file."""
    read = _word_texts if content.startswith(b"PK") else _markdown_texts
    return list(_placed(read(content, is_returned)))


def tidy(text):
    return " ".join(_VERSION.sub("Version", text).split())


def without_markdown(text):
    text = re.sub(r"^#+ |^- | \{#.*\}$", "", text)
    text = re.sub(r"!\[.*?\]\(.*?\)", PICTURE, text)
    text = re.sub(r"\[([^\]]*)\]\(.*?\)|<(http.*?)>", r"\1\2", text)
    return re.sub(r"\\(.)|\*", r"\1", text)


def style_of(paragraph):
    style = paragraph.find(f"{qn('w:pPr')}/{qn('w:pStyle')}")
    return "" if style is None else style.get(qn("w:val"))


def heading_level(style):
    return int(style[-1]) if re.fullmatch(r"Heading\d", style) else 0


def _placed(texts):
    above = {}
    for level, raw in texts:
        if not (text := tidy(raw)):
            continue
        if level:
            above = {n: title for n, title in above.items() if n < level}
            above[level] = text
        records = [found[1] for found in map(_RECORD.search, above.values()) if found]
        record = records[0] if records else ""
        shown_level = 0 if _RECORD.search(text) else level
        yield Line(text, shown_level, record, tuple(above.values()))


def _markdown_texts(content, is_returned):
    text = _NOT_TEXT.sub("", content.decode())
    if is_returned:
        text = re.sub(r"~~.*?~~", "", text)
    notes = dict(_NOTE.findall(text))
    text = _NOTE.sub("", text)
    text = re.sub(r"\[\^(.+?)\]", lambda ref: f" [{notes.get(ref[1], '')}]", text)
    for row in text.splitlines():
        if row.startswith("|"):
            cells = (
                without_markdown(cell.strip()) for cell in row.strip("| ").split("|")
            )
            yield 0, " | ".join(cells) if row.strip("|-: ") else ""
        else:
            level = row.index(" ") - 1 if re.match(r"#+ ", row) else 0
            yield level, without_markdown(row)


def _word_texts(content, is_returned):
    with ZipFile(BytesIO(content)) as archive:
        body = parse_xml(archive.read("word/document.xml")).body
        notes = _footnotes(archive)
    if is_returned:
        for run in body.xpath(".//w:r[w:rPr/w:strike]"):
            run.getparent().remove(run)
    for element in body:
        style = style_of(element)
        if element.tag == qn("w:tbl"):
            for row in element.xpath("w:tr[not(w:trPr/w:del)]"):
                yield 0, " | ".join(_text(cell, notes) for cell in row.tc_lst)
        elif element.tag == qn("w:p") and not style.startswith("TOC"):
            yield heading_level(style), _text(element, notes)


def _footnotes(archive):
    if "word/footnotes.xml" not in archive.namelist():
        return {}
    notes = parse_xml(archive.read("word/footnotes.xml"))
    return {note.get(qn("w:id")): _text(note, {}).strip() for note in notes}


def _text(element, notes):
    if element.tag in _GONE or element.tag == qn("w:pPr"):
        return ""
    if element.tag == qn("w:t"):
        return element.text or ""
    if element.tag == qn("w:footnoteReference"):
        return f" [{notes.get(element.get(qn('w:id')), '')}]"
    if element.tag == qn("w:drawing"):
        return PICTURE
    inside = "".join(_text(child, notes) for child in element)
    return " " if element.tag in _SPACES else inside
