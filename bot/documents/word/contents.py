"""Removes a Word file's table of contents, which is generated from its headings.

Word marks it with styles. Google Docs drops those, and leaves a field in a content
control.
"""

import re
from collections.abc import Iterator

from bot.documents.archive import W, Xml
from bot.documents.word.fields import TEXT_TAGS, find_fields, is_in_run
from bot.documents.word.package import WordPackage, child, text_of, value
from bot.domain.whitepaper.paper_import.reimport import Loss, LossKind

_STYLE = re.compile(r"toc|contents (?:\d|heading)|table of figures")
_FIELD = re.compile(r"\s*TOC\b", re.IGNORECASE)
_GALLERY = "Table of Contents"
_TITLE = re.compile(
    r"(?:(?:table of )?contents|inhalt(?:sverzeichnis)?|sommaire|table des matières"
    r"|[ií]ndice|inhoud(?:sopgave)?) ?:?",
    re.IGNORECASE,
)


def remove_contents(package: WordPackage) -> Iterator[Loss]:
    """Remove the entries and their heading, and report each paragraph."""
    document = package.document
    fields = find_fields(document, _FIELD)
    in_fields = {node for field in fields for node in field.nodes}
    generated = {*in_fields, *_in_controls(document, in_fields), *_styled(package)}
    if not generated:
        return
    above = None
    for paragraph in [*document.iter(f"{W}p")]:
        nodes = _text_nodes(paragraph)
        if entry := [node for node in nodes if node in generated]:
            if above is not None and _TITLE.fullmatch(text_of(above)):
                yield _remove(above, _text_nodes(above))
            yield _remove(paragraph, entry)
            above = None
        elif any((node.text or "").strip() for node in nodes):
            above = paragraph


def _text_nodes(element: Xml) -> list[Xml]:
    return [*filter(is_in_run, element.iter(*TEXT_TAGS))]


def _styled(package: WordPackage) -> Iterator[Xml]:
    for style in package.document.iter(f"{W}pStyle"):
        if _STYLE.match(package.style_name(value(style))):
            yield from _text_nodes(style.getparent().getparent())


def _in_controls(document: Xml, in_fields: set[Xml]) -> Iterator[Xml]:
    for control in document.iter(f"{W}sdt"):
        if value(control, "sdtPr", "docPartObj", "docPartGallery") == _GALLERY:
            nodes = _text_nodes(control)
            # What follows the field was typed by someone who overlooked the control.
            ends = (at for at, node in enumerate(nodes, 1) if node in in_fields)
            yield from nodes[: max(ends, default=len(nodes))]


def _remove(paragraph: Xml, nodes: list[Xml]) -> Loss:
    removed = paragraph.makeelement(f"{W}r")
    removed.extend(nodes)
    properties = child(paragraph, "pPr")
    if properties is not None and not text_of(paragraph):
        paragraph.remove(properties)  # or an empty heading or list item would remain
    return Loss(LossKind.CONTENTS, text_of(removed))
