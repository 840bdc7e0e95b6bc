"""Converts each output format of the paper to one plain-text notation.

A line is a paragraph, "• " or "1. " a list item (indented two spaces per level), "| a |
b |" a table row, "> " a quotation, "# " a heading and "` " code. " / " is a line break,
``_{2}`` a subscript, ``^{2}`` a superscript and ``words → address`` a link.
"""

from collections import Counter
from io import BytesIO

import docx
from docx.oxml.ns import qn

from bot.domain.common.files.html_tree import HtmlElement
from bot.domain.whitepaper import Paper
from templates.whitepaper.documents import drafts as documents
from templates.whitepaper.documents import (
    pages,
)
from templates.whitepaper.documents.pages import parse_html

from support.paper.factories_paper import AS_OF, make_section, make_snapshot

_MARKS = {"sub": "_{%s}", "sup": "^{%s}"}
_INLINE = {"a", "br", "code", "em", "strong", "s", "sub", "sup"}


def paper_of(texts):
    """Return the Markdown of a paper with each text as a section."""
    sections = tuple(
        make_section(f"text_{index}", body=text, position=index)
        for index, text in enumerate(texts)
    )
    snapshot = make_snapshot(paper=Paper(title="Pasted", sections=sections))
    return documents.build_draft(snapshot, as_of=AS_OF).markdown


def html_sections(markdown):
    """Return what the page shows in each section."""
    page = pages.render_html(markdown, title="T", language="en")
    (main,) = parse_html(page).find("main")
    sections = []
    for child in main.elements():
        if child.tag == "h2":
            sections.append([])
        elif sections:
            sections[-1] += _blocks(child)
    return ["\n".join(lines) for lines in sections]


def _blocks(element):
    tag = element.tag
    if tag in {"ul", "ol"}:
        number = int(element.attributes.get("start", 1))
        for index, item in enumerate(element.elements()):
            marker = "•" if tag == "ul" else f"{number + index}."
            yield from _item(item, marker)
    elif tag == "blockquote":
        yield from (f"> {line}" for line in _inside(element))
    elif tag == "pre":
        lines = element.text().strip("\n").split("\n")
        yield from (f"` {' '.join(line.split())}" for line in lines)
    elif tag == "table":
        for row in element.find("tr"):
            cells = [_line(cell.children) for cell in row.elements()]
            yield "|" + "".join(f" {cell} |" if cell else " |" for cell in cells)
    elif tag in {"div", "article"}:
        yield from _inside(element)
    elif tag in {"h3", "h4", "h5", "h6"}:
        yield f"# {_line(element.children)}"
    else:
        yield _line(element.children)


def _inside(element):
    loose = []
    for child in [*element.children, HtmlElement("end")]:
        if isinstance(child, str) or child.tag in _INLINE:
            loose.append(child)
            continue
        if words := _line(loose):
            yield words
        loose = []
        if child.tag != "end":
            yield from _blocks(child)


def _item(item, marker):
    first, *rest = list(_inside(item)) or [""]
    yield f"{marker} {first}"
    yield from (line if line[0] == "`" else f"  {line}" for line in rest)


def _line(children):
    return " ".join("".join(map(_words, children)).split())


def _words(child):
    if isinstance(child, str):
        return child
    if child.tag == "br":
        return " / "
    words = "".join(map(_words, child.children))
    address = child.attributes.get("href", "")
    if address and address != words:
        return f"{words} → {address}"
    return _MARKS.get(child.tag, "%s").replace("%s", words)


def word_sections(content):
    """Return what Word shows in each section."""
    document = docx.Document(BytesIO(content))
    starts = _starts(document)
    counts = Counter()
    sections = []
    for child in document.element.body:
        if child.tag == qn("w:tbl") and sections:
            sections[-1] += [
                "|" + "".join(f" {cell} |" if cell else " |" for cell in _cells(row))
                for row in child.iter(qn("w:tr"))
            ]
        if child.tag != qn("w:p"):
            continue
        style = child.find(f".//{qn('w:pStyle')}")
        name = "" if style is None else style.get(qn("w:val"))
        if name == "Heading1":
            sections.append([])
        elif sections and (words := _run(child)):
            sections[-1].append(_paragraph(child, name, words, starts, counts))
    return ["\n".join(lines) for lines in sections]


def _starts(document):
    """Return the number that each list begins with."""
    lists = document.part.numbering_part.element.findall(qn("w:num"))
    numbers = {}
    for numbering in lists:
        start = numbering.find(f".//{qn('w:startOverride')}")
        kind = numbering.find(qn("w:abstractNumId")).get(qn("w:val"))
        number = None if start is None else int(start.get(qn("w:val")))
        numbers[numbering.get(qn("w:numId"))] = number if kind != "0" else None
    return numbers


def _paragraph(element, style, words, starts, counts):
    if style == "Listing":
        return "\n".join(f"` {line}" for line in words.split(" / "))
    if style.startswith("Heading"):
        return f"# {words}"
    if style == "Quote":
        return f"> {words}"
    numbering = element.find(f".//{qn('w:numPr')}")
    if numbering is None:
        return words
    number = numbering.find(qn("w:numId")).get(qn("w:val"))
    level = int(numbering.find(qn("w:ilvl")).get(qn("w:val")))
    counts[number, level] += 1
    start = starts[number]
    marker = "•" if start is None else f"{start + counts[number, level] - 1}."
    return f"{'  ' * level}{marker} {words}"


def _cells(row):
    return [_run(cell) for cell in row.iter(qn("w:tc"))]


def _run(element):
    text = ""
    for node in element.iter(qn("w:t"), qn("w:br")):
        if node.tag == qn("w:br"):
            text += " / "
        elif node.tag == qn("w:t"):
            mark = node.getparent().find(f".//{qn('w:vertAlign')}")
            position = "" if mark is None else mark.get(qn("w:val"))[:3]
            text += _MARKS.get(position, "%s").replace("%s", node.text)
    return " ".join(text.split())
