"""Edits a Word draft with Track Changes on, as one author."""

import itertools
from copy import deepcopy

from docx.oxml import OxmlElement
from docx.oxml.ns import qn

from support.paper.open_word import CHANGES, OpenWord, outermost, remove

_AUTHOR = {qn("w:author"): "Maarja Tamm", qn("w:date"): "2026-11-21T09:00:00Z"}


class OpenTrackedWord(OpenWord):
    """Deleted text keeps its bookmarks, and moved text takes them along."""

    def __init__(self, content):
        super().__init__(content)
        self._ids = itertools.count(9000)

    def save(self):
        for change in self.document.element.body.iter(*CHANGES):
            change.set(qn("w:id"), str(next(self._ids)))  # splitting copied some
        return super().save()

    def _new_source(self, text, level, before):
        paragraph = super()._new_source(text, level, before)
        self._track(paragraph, "w:ins")
        return paragraph

    def _retype(self, run, text):
        if run.getparent().tag == qn("w:ins"):
            run.text = text
            return
        typed = deepcopy(run)
        typed.text = text
        outermost(run).addnext(typed)
        self._wrap(typed, "w:ins")
        self._wrap(run, "w:del")

    def _strike(self, run):
        change = self._change("w:rPrChange")
        change.append(deepcopy(run.get_or_add_rPr()))
        super()._strike(run)
        run.rPr.append(change)

    def _delete(self, element):
        if _is_marked(element, "w:ins"):
            remove(element)
        elif _is_content(element):
            _remove_all(element, "w:ins")
            self._track(element, "w:del")

    def _move(self, element, before):
        is_new = _is_marked(element, "w:ins") or _is_marked(element, "w:moveTo")
        if is_new or not _is_content(element):
            return super()._move(element, before)
        pasted = deepcopy(element)
        before.addprevious(pasted)
        _remove_all(pasted, "w:del")
        _remove_all(element, "w:ins", "w:bookmarkStart", "w:bookmarkEnd")
        if element.tag == qn("w:tbl"):  # Word does not track rows as moved
            self._track(element, "w:del")
            self._track(pasted, "w:ins")
        else:
            name = f"move{next(self._ids)}"
            self._track_move(element, "w:moveFrom", name)
            self._track_move(pasted, "w:moveTo", name)
        return pasted

    def _track_move(self, paragraph, tag, name):
        self._track(paragraph, tag)
        start = self._change(f"{tag}RangeStart")
        start.set(qn("w:name"), name)
        paragraph.pPr.addnext(start)
        identity = {qn("w:id"): start.get(qn("w:id"))}
        paragraph.append(OxmlElement(f"{tag}RangeEnd", identity))

    def _track(self, element, tag):
        """Mark the runs, paragraph marks and rows of a paragraph or table."""
        for run in element.xpath(".//w:r[not(parent::w:ins or parent::w:del)]"):
            self._wrap(run, tag)
        for paragraph in element.iter(qn("w:p")):
            _mark_of(paragraph).insert(0, self._change(tag))
        for row in element.iter(qn("w:tr")):
            row.get_or_add_trPr().append(self._change(tag))

    def _wrap(self, run, tag):
        change = self._change(tag)
        run.addprevious(change)
        change.append(run)
        if tag == "w:del":
            for text in run.findall(qn("w:t")):
                text.tag = qn("w:delText")

    def _change(self, tag):
        return OxmlElement(tag, {qn("w:id"): str(next(self._ids)), **_AUTHOR})


def _is_content(element):
    return element.tag in {qn("w:p"), qn("w:tbl")}


def _is_marked(element, tag):
    """Whether a whole paragraph or table has this kind of change."""
    paths = (f"w:pPr/w:rPr/{tag}", f"w:tr/w:trPr/{tag}")
    return _is_content(element) and any(map(element.xpath, paths))


def _mark_of(paragraph):
    properties = paragraph.get_or_add_pPr()
    if properties.find(qn("w:rPr")) is None:
        properties.append(OxmlElement("w:rPr"))
    return properties.find(qn("w:rPr"))


def _remove_all(element, *tags):
    for found in list(element.iter(*map(qn, tags))):
        remove(found)
