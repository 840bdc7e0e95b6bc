"""Reads the simplified XML of a Word file into a tree of HTML elements.

Paragraphs, headings and tables are the root's children. A footnote is a link to an item
of the ``ol`` at the end, a bookmark is ``<a id>``, and a comment is ``<a href=
"#comment-ID">``. A paragraph has its font in the attributes ``size`` and ``bold``.
An image has a ``label`` for messages, and its ``width`` and ``height`` in millimetres.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from bot.documents import symbols
from bot.documents.archive import A, R, Relationship, W, Xml
from bot.documents.word.links import restore_links
from bot.documents.word.package import (
    VAL,
    WordPackage,
    child,
    is_on,
    number,
    text_of,
    value,
)
from bot.documents.word.pictures import is_turned, shown_size
from bot.documents.word.runs import Font, RunStyles
from bot.domain.common.files.html_tree import HtmlElement
from bot.domain.whitepaper.paper_import.reimport import Loss, LossKind

PARAGRAPHS = ("p", "pre", "h1", "h2", "h3", "h4", "h5", "h6")
NOTE_MARK = "note"  # the class of a footnote's number
# Private-use characters that stand for markup in later steps.
RESERVED = re.compile("[\U000f0000-\U000f000f]")
_HEADING = re.compile(r"Heading([1-6])")
_HYPERLINK = re.compile(r'HYPERLINK (?P<is_anchor>\\l )?"(?P<target>.*)"')
_CHARACTERS = {f"{W}tab": "\t", f"{W}noBreakHyphen": "\u2011", f"{W}softHyphen": "\xad"}
_NOTES = {f"{W}footnoteReference": "footnote", f"{W}endnoteReference": "endnote"}
_DRAWINGS = {f"{W}drawing", f"{W}pict", f"{W}object"}
_WRAPPERS = {W + name for name in ("sdt", "sdtContent", "smartTag", "customXml")}
# Content that is stored in another file or format.
_UNREADABLE = {W + name for name in ("altChunk", "subDoc", "contentPart")}
_PARAGRAPH = f"{W}p"
_RUN = f"{W}r"
_TEXT = f"{W}t"


@dataclass(frozen=True, slots=True, kw_only=True)
class WordBody:
    """A file's text. ``images`` pairs each ``img`` element with its content.

    In a large file the content is empty, and has to be read from ``image_parts``.
    """

    root: HtmlElement
    images: Sequence[tuple[HtmlElement, bytes]]
    losses: Sequence[Loss]
    image_parts: Sequence[str] = ()


@dataclass(slots=True)
class _Field:
    """A field that has begun: its instruction comes first, then what it shows."""

    begin: Xml
    instruction: str = ""
    link: str = ""


def replace_reserved(package: WordPackage) -> None:
    """Replace characters in the text that later steps would take for markup."""
    for story in package.stories:
        for node in story.iter(_TEXT):
            if RESERVED.search(node.text or ""):
                node.text = RESERVED.sub("\ufffd", node.text)


class BodyReader:
    """Reads a package whose XML has been simplified and labelled."""

    def __init__(self, package: WordPackage) -> None:
        self._package = package
        self._styles = RunStyles(package)
        self._targets: dict[str, Relationship] = {}
        self._fields: list[_Field] = []
        self._cited: dict[tuple[str, str], int] = {}
        self._images: list[tuple[HtmlElement, bytes]] = []
        self._image_parts: list[str] = []
        self._losses: list[Loss] = []
        self._style: str | None = None  # of the current paragraph
        self._fonts: list[Font] = []  # of its visible runs

    def read(self) -> WordBody:
        """Return the main text, followed by the notes that it cites."""
        root = HtmlElement("root")
        self._targets = self._package.relationships(self._package.document)
        for body in self._package.document.iterchildren(f"{W}body"):
            self._read_children(body, root)
        root.children.append(HtmlElement("ol", children=[*self._notes()]))
        restore_links(root, PARAGRAPHS)
        return WordBody(
            root=root,
            images=self._images,
            losses=self._losses,
            image_parts=self._image_parts,
        )

    def _notes(self) -> Iterator[HtmlElement]:
        notes = {
            (note.tag.removeprefix(W), note.get(f"{W}id")): note
            for part in self._package.stories[1:]
            for note in part
        }
        for kind, note_id in [*self._cited]:
            if (note := notes.get((kind, note_id))) is None:
                self._losses.append(Loss(LossKind.UNREAD, f"a missing {kind}"))
                continue
            item = HtmlElement("li", {"id": f"{kind}-{note_id}"})
            self._targets = self._package.relationships(note.getparent())
            self._fields.clear()
            self._read_children(note, item)
            yield item

    def _read_children(self, element: Xml, parent: HtmlElement, link: str = "") -> None:
        for node in element:
            tag = node.tag
            if tag == _RUN:
                self._read_run(node, parent, link)
            elif tag == _PARAGRAPH:
                self._read_paragraph(node, parent)
            elif tag == f"{W}tbl":
                parent.children.append(self._table(node))
            elif tag == f"{W}hyperlink":
                self._read_children(node, parent, self._address(node))
            elif tag == f"{W}bookmarkStart":
                name = node.get(f"{W}name", "")
                parent.children.append(HtmlElement("a", {"id": name}))
            elif tag == f"{W}sdt" and (box := _checkbox(node)):
                parent.children.append(box)
            elif tag in _WRAPPERS:
                self._read_children(node, parent, link)
            elif tag != f"{W}pPr":
                self._report(node)

    def _report(self, node: Xml) -> None:
        """Record an element that is not understood, unless it shows nothing."""
        if node.tag in _UNREADABLE:
            self._losses.append(Loss(LossKind.UNREAD, f"w:{node.tag.removeprefix(W)}"))
        elif len(node) and (text := text_of(node)):
            self._losses.append(Loss(LossKind.UNREAD, text))

    def _read_paragraph(self, paragraph: Xml, parent: HtmlElement) -> None:
        style = value(paragraph, "pPr", "pStyle")
        self._style = style
        self._fonts = []
        element = HtmlElement("p")
        self._read_children(paragraph, element)
        if not element.children:
            return
        if self._fonts:
            element.attributes["size"] = str(min(font.size for font in self._fonts))
            if all(font.is_bold for font in self._fonts):
                element.attributes["bold"] = ""
        name = self._package.style_name(style)
        if heading := _HEADING.fullmatch(style or ""):
            element.tag = f"h{heading[1]}"
        elif name == "heading":  # Apple Pages
            element.tag = "h1"
        elif name in {"title", "subtitle"}:
            element.attributes["class"] = name
        elif name in {"quote", "intense quote"}:
            parent = _last_or_new(parent, "blockquote")
        elif name == "listing":
            listing = _last_or_new(parent, "pre")
            if listing.children:
                listing.children.append("\n")
            listing.children += element.children
            return
        parent.children.append(element)

    def _table(self, table: Xml) -> HtmlElement:
        element = HtmlElement("table")
        above: dict[int, HtmlElement] = {}
        for row in table.iterchildren(f"{W}tr"):
            line = HtmlElement("tr")
            column = 0
            for cell in row.iterchildren(f"{W}tc"):
                width = max(number(value(cell, "tcPr", "gridSpan")), 1)
                merge = child(cell, "tcPr", "vMerge")
                if merge is None or merge.get(VAL) == "restart" or column not in above:
                    attributes = {"colspan": str(width)} if width > 1 else {}
                    above[column] = HtmlElement("td", attributes)
                    self._read_children(cell, above[column])
                    line.children.append(above[column])
                else:
                    attributes = above[column].attributes
                    attributes["rowspan"] = str(int(attributes.get("rowspan", 1)) + 1)
                column += width
            element.children.append(line)
        return element

    def _read_run(self, run: Xml, parent: HtmlElement, link: str) -> None:
        nodes = [piece for node in run for piece in self._content(node)]
        if not nodes:
            return
        font = self._styles.font(run, self._style)
        if any(isinstance(node, str) and node.strip() for node in nodes):
            self._fonts.append(font)
        for field in self._fields:
            link = field.link or link
        if link:
            parent = _last_or_new(parent, "a", href=link)
        for tag in font.tags:
            parent = _last_or_new(parent, tag)
        for node in nodes:
            last = parent.children[-1] if parent.children else None
            if isinstance(node, str) and isinstance(last, str):
                parent.children[-1] = last + node
            else:
                parent.children.append(node)

    def _content(self, node: Xml) -> Iterator[HtmlElement | str]:
        """Yield what one child of a run shows."""
        tag = node.tag
        if tag == _TEXT:
            if node.text:
                yield node.text
        elif tag in _CHARACTERS:
            yield _CHARACTERS[tag]
        elif tag == f"{W}br":
            yield HtmlElement("br")
        elif tag != f"{W}rPr":
            yield from self._special_content(node)

    def _special_content(self, node: Xml) -> Iterator[HtmlElement | str]:
        tag = node.tag
        if tag == f"{W}sym":
            yield from self._symbol(node)
        elif tag == f"{W}fldChar":
            yield from self._field_mark(node)
        elif tag == f"{W}instrText" and self._fields:
            self._fields[-1].instruction += node.text or ""
        elif tag in _NOTES:
            yield self._note_mark(_NOTES[tag], node.get(f"{W}id", ""))
        elif tag == f"{W}commentReference":
            yield HtmlElement("a", {"href": f"#comment-{node.get(f'{W}id')}"})
        elif tag in _DRAWINGS:
            yield from self._pictures(node)
        else:
            self._report(node)

    def _symbol(self, node: Xml) -> Iterator[str]:
        font = node.get(f"{W}font", "")
        code = chr(int(node.get(f"{W}char", "F0FF")[:4], 16))
        character = symbols.to_unicode(code, font)
        if character == symbols.UNKNOWN:
            self._losses.append(Loss(LossKind.UNREAD, f"a symbol in the font {font}"))
        else:
            yield character

    def _field_mark(self, mark: Xml) -> Iterator[HtmlElement]:
        kind = mark.get(f"{W}fldCharType")
        if kind == "begin":
            self._fields.append(_Field(mark))
        elif kind == "separate" and self._fields:
            field = self._fields[-1]
            if match := _HYPERLINK.match(field.instruction):
                prefix = "#" if match["is_anchor"] else ""
                field.link = prefix + match["target"]
        elif kind == "end" and self._fields:
            field = self._fields.pop()
            if "FORMCHECKBOX" in field.instruction:
                box = child(field.begin, "ffData", "checkBox")
                state = child(box, "checked")
                is_ticked = is_on(child(box, "default") if state is None else state)
                yield HtmlElement("input", {"checked": ""} if is_ticked else {})

    def _note_mark(self, kind: str, note_id: str) -> HtmlElement:
        position = self._cited.setdefault((kind, note_id), len(self._cited) + 1)
        link = HtmlElement("a", {"href": f"#{kind}-{note_id}"}, [f"[{position}]"])
        return HtmlElement("sup", {"class": NOTE_MARK}, [link])

    def _pictures(self, drawing: Xml) -> Iterator[HtmlElement]:
        frame = drawing.find("*/{*}docPr")
        names = {} if frame is None else frame.attrib
        alt = names.get("descr", "").strip() or names.get("title", "")
        label = alt or names.get("name", "")
        click = drawing.find(f"*/{{*}}docPr/{A}hlinkClick")
        for node in drawing.iter(f"{A}blip", "{*}imagedata"):
            entry = self._targets.get(node.get(f"{R}embed") or node.get(f"{R}id"))
            if entry and self._package.archive.is_too_large(entry.target):
                self._losses.append(Loss(LossKind.LARGE_PICTURE, label))
                continue
            if not entry or not self._package.archive.image(entry.target):
                self._losses.append(Loss(LossKind.PICTURE, "a linked or missing image"))
                continue
            title = node.get("{urn:schemas-microsoft-com:office:office}title", "")
            image = HtmlElement("img", {"alt": alt or title, "label": label or title})
            image.attributes.update(shown_size(drawing, node))
            if is_turned(node):
                self._losses.append(Loss(LossKind.TURNED, label or title))
            self._images.append((image, self._package.archive.kept_image(entry.target)))
            self._image_parts.append(entry.target)
            link = "" if click is None else self._address(click)
            yield HtmlElement("a", {"href": link}, [image]) if link else image

    def _address(self, link: Xml) -> str:
        entry = self._targets.get(link.get(f"{R}id"))
        address = entry.target if entry else ""
        anchor = link.get(f"{W}anchor")
        return f"{address.partition('#')[0]}#{anchor}" if anchor else address


def _checkbox(control: Xml) -> HtmlElement | None:
    """Return the check box that a content control inside a paragraph stands for."""
    box = control.find(f"{W}sdtPr/{{*}}checkbox")
    if box is None or control.find(f"{W}sdtContent/{W}r") is None:
        return None
    states = {state for node in box.iter("{*}checked") for state in node.values()}
    return HtmlElement("input", {"checked": ""} if states & {"1", "true"} else {})


def _last_or_new(parent: HtmlElement, tag: str, **attributes: str) -> HtmlElement:
    """Return the parent's last child if it is such an element, or else append one."""
    last = parent.children[-1] if parent.children else None
    if isinstance(last, HtmlElement) and (last.tag, last.attributes) == (
        tag,
        attributes,
    ):
        return last
    element = HtmlElement(tag, attributes)
    parent.children.append(element)
    return element
