"""Edits a Word draft without tracking; bookmarks go with the text around them."""

from copy import deepcopy
from io import BytesIO

import docx
from docx.oxml import OxmlElement
from docx.oxml.ns import qn
from docx.shared import Cm
from docx.text.run import Run

from support.paper.draft_lines import heading_level, style_of
from support.paper.open_draft import Block, Kind, OpenDraft, whole

CHANGES = tuple(map(qn, ("w:ins", "w:moveTo")))
_KINDS = {"Title": Kind.TITLE, "ListParagraph": Kind.LIST}


class OpenWord(OpenDraft):
    name = "draft.docx"
    takes_pictures = True

    def __init__(self, content):
        self.document = docx.Document(BytesIO(content))
        super().__init__(map(_block, self.document.element.body))

    def replace(self, block, old, new):
        super().replace(block, old, new)
        self._retype(_isolate(block.source, old), new)

    def strike(self, block, word):
        super().strike(block, word)
        self._strike(_isolate(block.source, word))

    def insert_picture(self, content, *, before):
        block = self.insert("", before=before)
        block.kind = Kind.OTHER
        run = next(block.source.iter(qn("w:r")))
        Run(run, self.document).add_picture(BytesIO(content), width=Cm(6))

    def delete(self, blocks):
        super().delete(blocks)
        for block in blocks:
            self._delete(block.source)

    def move(self, blocks, *, before):
        super().move(blocks, before=before)
        for block in blocks:
            block.source = self._move(block.source, before.source)

    def save(self):
        output = BytesIO()
        self.document.save(output)
        return output.getvalue()

    def _new_source(self, text, level, before):
        paragraph = OxmlElement("w:p")
        above = self.blocks[self.blocks.index(before) - 1]
        if level:
            paragraph.style = f"Heading{level}"
        elif above.kind is Kind.PARAGRAPH:  # Enter keeps the style
            paragraph.style = above.source.style
        paragraph.add_r().text = text
        before.source.addprevious(paragraph)
        return paragraph

    def _retype(self, run, text):
        run.text = text

    def _strike(self, run):
        Run(run, self.document).font.strike = True

    def _delete(self, element):
        remove(element)

    def _move(self, element, before):
        before.addprevious(element)
        return element


def remove(element):
    element.getparent().remove(element)


def outermost(run):
    """Return a run, or the tracked insertion that holds it."""
    return run.getparent() if run.getparent().tag in CHANGES else run


def _block(element):
    text = "".join(node.text or "" for node in element.iter(qn("w:t")))
    if element.tag == qn("w:tbl"):
        cells = (node.text for node in element.iter(qn("w:t")))
        return Block(Kind.TABLE, element, " ".join(cells))
    style = style_of(element)
    if element.tag != qn("w:p") or not text or style.startswith("TOC"):
        return Block(Kind.OTHER, element)
    level = heading_level(style)
    kind = Kind.HEADING if level else _KINDS.get(style, Kind.PARAGRAPH)
    has_footnote = bool(element.xpath(".//w:footnoteReference"))
    return Block(kind, element, text, level, has_footnote=has_footnote)


def _isolate(element, words):
    """Split the run that has these words, and return a run with only them."""
    runs = element.xpath(".//w:r[w:t][not(w:rPr/w:strike)]")
    run = next(run for run in runs if whole(words).search(run.text))
    left, right = whole(words).split(run.text, maxsplit=1)
    holder = outermost(run)
    for text, add in ((left, holder.addprevious), (right, holder.addnext)):
        if text:
            piece = deepcopy(holder)
            next(piece.iter(qn("w:r"))).text = text
            add(piece)
    run.text = words
    return run
