"""Simulates opening a Word file in Google Docs and downloading it again.

This is a model, built from public descriptions and excerpts of such downloads. Where
they differ, it assumes the greater loss.
"""

import zipfile
from copy import deepcopy
from hashlib import sha256
from io import BytesIO

from lxml import etree

from support.paper.word_builder import NAMESPACES

_W = "{http://schemas.openxmlformats.org/wordprocessingml/2006/main}"
_VAL = f"{_W}val"
_KEPT_STYLES = {
    "Normal",
    "TableNormal",
    "Title",
    "Subtitle",
    *(f"Heading{level}" for level in range(1, 7)),
}
_TOGGLES = ("b", "i", "smallCaps", "strike")
_MARK = '<w:fldChar w:fldCharType="{}"/>'.format
_CONTENTS_CONTROL = (
    '<w:sdt><w:sdtPr><w:id w:val="-1"/><w:docPartObj>'
    '<w:docPartGallery w:val="Table of Contents"/><w:docPartUnique w:val="1"/>'
    "</w:docPartObj></w:sdtPr><w:sdtContent/></w:sdt>"
)
_CONTENTS_FIELD = r'TOC \h \u \z \t "Heading 1,1,Heading 2,2,Heading 3,3,"'


def through_google_docs(docx_bytes):
    """Return one of our drafts as Google Docs gives it back, without any edit."""
    with zipfile.ZipFile(BytesIO(docx_bytes)) as file:
        files = {name: file.read(name) for name in file.namelist()}
    names = ("word/document.xml", "word/footnotes.xml", "word/styles.xml")
    trees = {name: etree.fromstring(files[name]) for name in names}
    document, notes, styles = trees.values()
    by_id = {style.get(f"{_W}styleId"): style for style in styles.iter(f"{_W}style")}
    _flatten_fields(document)
    _wrap_contents(document)
    _rename_bookmarks(document, notes)
    _renumber_notes(document, notes)
    for story in (document, notes):
        for paragraph in story.iter(f"{_W}p"):
            _format_directly(paragraph, by_id)
    for style_id in by_id.keys() - _KEPT_STYLES:
        styles.remove(by_id[style_id])
    for name, tree in trees.items():
        files[name] = etree.tostring(tree, xml_declaration=True, encoding="UTF-8")
    output = BytesIO()
    with zipfile.ZipFile(output, "w") as file:
        for name, content in files.items():
            file.writestr(name, content)
    return output.getvalue()


def _element(markup):
    return etree.fromstring(f"<root {NAMESPACES}>{markup}</root>")[0]


def _remove(element):
    element.getparent().remove(element)


def _style_of(paragraph):
    style = paragraph.find(f"{_W}pPr/{_W}pStyle")
    return "" if style is None else style.get(_VAL)


def _flatten_fields(document):
    """Keep only what a field shows: Google Docs has no cross-references."""
    for mark in [*document.iter(f"{_W}fldChar", f"{_W}instrText")]:
        _remove(mark.getparent())


def _field_start(instruction):
    code = f'<w:instrText xml:space="preserve"> {instruction} </w:instrText>'
    return _element(f"<w:r>{_MARK('begin')}{code}{_MARK('separate')}</w:r>")


def _wrap_contents(document):
    """Put the entries, with page numbers, in a control; their heading stays outside."""
    entries = [
        paragraph
        for paragraph in document.iter(f"{_W}p")
        if _style_of(paragraph) in {"TOC1", "TOC2", "TOC3"}
    ]
    if not entries:
        return
    control = _element(_CONTENTS_CONTROL)
    entries[0].addprevious(control)
    control[-1].extend(entries)
    entries[0].insert(1, _field_start(_CONTENTS_FIELD))
    for page, entry in enumerate(entries, 3):
        for run in entry.iterfind(f"{_W}hyperlink/{_W}r"):
            etree.SubElement(run, f"{_W}tab")
            etree.SubElement(run, f"{_W}t").text = str(page)
    entries[-1].append(_element(f"<w:r>{_MARK('end')}</w:r>"))


def _rename_bookmarks(document, notes):
    """Rename those of headings and of link targets, and drop the others."""
    links = [*document.iter(f"{_W}hyperlink"), *notes.iter(f"{_W}hyperlink")]
    targets = {link.get(f"{_W}anchor") for link in links}
    new_names = {}
    for end in [*document.iter(f"{_W}bookmarkEnd")]:
        _remove(end)
    for start in [*document.iter(f"{_W}bookmarkStart")]:
        name = start.get(f"{_W}name")
        is_heading = _style_of(start.getparent()).startswith("Heading")
        if not is_heading and name not in targets:
            _remove(start)
            continue
        prefix = "_heading=h." if is_heading else "bookmark=id."
        new_names[name] = prefix + sha256(name.encode()).hexdigest()[:12]
        start.set(f"{_W}name", new_names[name])
        # Its bookmarks are points, not ranges.
        start.addnext(_element(f'<w:bookmarkEnd w:id="{start.get(f"{_W}id")}"/>'))
    for link in links:
        if name := new_names.get(link.get(f"{_W}anchor")):
            link.set(f"{_W}anchor", name)


def _renumber_notes(document, notes):
    """Count the footnotes from zero, without the separator lines."""
    new_ids = {}
    for note in [*notes]:
        if note.get(f"{_W}type"):
            _remove(note)
        else:
            new_ids[note.get(f"{_W}id")] = str(len(new_ids))
    for element in (*notes, *document.iter(f"{_W}footnoteReference")):
        element.set(f"{_W}id", new_ids[element.get(f"{_W}id")])


def _format_directly(paragraph, styles):
    """Replace the styles that Google Docs lacks with the formatting they stood for."""
    style = _style_of(paragraph)
    lost = []
    if style and style not in _KEPT_STYLES:
        lost = _with_ancestors(style, styles)
        _remove(paragraph.find(f"{_W}pPr/{_W}pStyle"))
        _inherit(paragraph, "pPr", lost)
    for run in paragraph.iter(f"{_W}r"):
        own = []
        for name in run.findall(f"{_W}rPr/{_W}rStyle"):
            own = _with_ancestors(name.get(_VAL), styles)
            _remove(name)
        properties = _inherit(run, "rPr", [*own, *lost])
        for toggle in _TOGGLES:
            setting = properties.find(_W + toggle)
            if setting is not None:
                setting.set(_VAL, setting.get(_VAL, "1"))
            elif lost:
                etree.SubElement(properties, _W + toggle, {_VAL: "0"})
        if lost and properties.find(f"{_W}vertAlign") is None:
            etree.SubElement(properties, f"{_W}vertAlign", {_VAL: "baseline"})
        etree.SubElement(properties, f"{_W}rtl", {_VAL: "0"})


def _with_ancestors(style_id, styles):
    chain = []
    while style_id in styles:
        chain.append(styles[style_id])
        base = styles[style_id].find(f"{_W}basedOn")
        style_id = None if base is None else base.get(_VAL)
    return chain


def _inherit(element, kind, styles):
    """Copy the styles' properties that the element lacks, and return all it has."""
    if element.find(_W + kind) is None:
        element.insert(0, element.makeelement(_W + kind))
    properties = element.find(_W + kind)
    for style in styles:
        for setting in style.iterfind(f"{_W}{kind}/*"):
            is_outline_level = setting.tag == f"{_W}outlineLvl"
            if properties.find(setting.tag) is None and not is_outline_level:
                properties.append(deepcopy(setting))
    return properties
