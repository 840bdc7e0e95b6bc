"""Turns cross-references to footnotes and endnotes into further marks of those notes.

The number that a cross-reference shows is out of date once a note is added before it.
"""

import re

from bot.documents.archive import W, Xml
from bot.documents.word.fields import find_fields
from bot.documents.word.package import child, replace_element, text_of

_MARKS = (f"{W}footnoteReference", f"{W}endnoteReference")
_START = f"{W}bookmarkStart"
_END = f"{W}bookmarkEnd"
_TEXT = f"{W}t"
# LibreOffice writes a REF field, and an empty bookmark in front of the note's mark.
_LIBREOFFICE_NAME = re.compile(r"_ref[fe]\d+")
# With the switch \p, the field shows "above" or "below" instead of the number.
_REFERENCE = re.compile(
    rf'\s*(?:NOTEREF\s+|REF\s+(?={_LIBREOFFICE_NAME.pattern}\b))"?(?P<name>[^\s"\\]++)'
    r"(?!.*\\p)",
    re.IGNORECASE,
)


def resolve_note_references(document: Xml) -> None:
    """Rewrite the main text; a note cannot cite another, so notes keep the number."""
    marks = [*document.iter(*_MARKS)]
    if not marks:
        return
    targets = _marks_by_bookmark(document)
    for mark in marks:
        _drop_superscript(mark.getparent())
    for field in find_fields(document, _REFERENCE):
        target = targets.get(field.instruction["name"].lower())
        if target is not None and field.nodes:
            _replace_with_mark(field.nodes, target)


def _marks_by_bookmark(document: Xml) -> dict[str, Xml]:
    """Return the first note mark in each bookmark, by its name in lower case."""
    marks = dict[str, Xml]()
    enclosing = dict[str, str]()
    preceding = list[str]()
    for node in document.iter(_START, _END, _TEXT, *_MARKS):
        if node.tag == _TEXT:
            preceding.clear()
        elif node.tag == _END:
            enclosing.pop(node.get(f"{W}id"), None)
        elif node.tag == _START:
            name = node.get(f"{W}name", "").lower()
            if _LIBREOFFICE_NAME.fullmatch(name):
                preceding.append(name)
            else:
                enclosing[node.get(f"{W}id")] = name
        else:
            marks |= dict.fromkeys((*enclosing.values(), *preceding), node)
            enclosing.clear()
            preceding.clear()
    return marks


def _replace_with_mark(nodes: list[Xml], target: Xml) -> None:
    first, *rest = nodes
    run = first.getparent()
    for node in rest:
        replace_element(node)
    mark = run.makeelement(target.tag, {f"{W}id": target.get(f"{W}id", "")})
    replace_element(first, mark)
    _drop_superscript(run)
    link = run.getparent()
    if link.tag == f"{W}hyperlink" and not text_of(link):
        replace_element(link, *link)  # a mark is a link already


def _drop_superscript(run: Xml) -> None:
    """Make all marks alike: they are raised whether or not their run says so."""
    position = child(run, "rPr", "vertAlign")
    if position is not None and child(run, "t") is None:
        replace_element(position)
