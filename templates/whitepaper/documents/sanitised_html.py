"""Converts the paper's Markdown to sanitised HTML.

Python-Markdown parses the template output. Raw HTML is rendered as text, and as a
second defence nh3 allows only a fixed list of elements and attributes. Generated text
and each hand-written region are rendered separately.
"""

import html
import re
from collections.abc import Collection, Iterator, Sequence
from typing import Any, NamedTuple
from xml.etree import ElementTree as ET

import nh3
from markdown import Markdown, inlinepatterns
from markdown.extensions.tables import TableExtension
from markdown.extensions.toc import TocExtension
from markdown.treeprocessors import InlineProcessor, Treeprocessor
from markdown.util import AtomicString

from bot.domain.common.text import clean_with_tabs
from bot.domain.whitepaper.markup import syntax
from bot.domain.whitepaper.markup.markers import Region, split_regions
from bot.domain.whitepaper.models import THEME_PREFIX
from templates.common.text import markdown_block, slug
from templates.whitepaper.documents import handwritten
from templates.whitepaper.documents.box_parts import NUMBERS, group_parts
from templates.whitepaper.documents.handwritten import Heading, RenderedHtml
from templates.whitepaper.documents.layout import split_prompt

# Marks the start or end of a hand-written region, for files that are re-imported.
REGION_BOUNDARY = '<p id="own{}:{}"></p>'
_HEADINGS = ("h1", "h2", "h3", "h4", "h5", "h6")
_BOXES = {"p": "case", "r": "advice"}
_BOX = re.compile(r"(?P<kind>[pr])-\d+", re.ASCII)
PRACTICES_PER_BATCH = 250
_PRACTICE_START = re.compile(rf"(?<=\n\n)(?=#{{3,4}} [^\n]*{syntax.PRACTICE_ID}\n)")
# Custom templates may have link definitions or headings without ids, which rule out
# rendering in pieces.
_UNSPLITTABLE = re.compile(r"^ *\[[^]\n]+\]:|^#.*[^}\n]$", re.MULTILINE)


# The substring that each inline pattern needs in order to match, where known.
_TRIGGERS = {
    "backtick": "`",
    "escape": "\\",
    "reference": "[",
    "link": "[",
    "short_reference": "[",
    "footnote": "[^",
    "image_link": "![",
    "image_reference": "![",
    "short_image_ref": "![",
    "autolink": "<",
    "automail": "<",
    "linebreak": "  \n",
    "entity": "&",
    "marks": "<",
}


# A marker left over from editing a file by hand; never shown to readers.
_STRAY_MARKER = re.compile(r"^\s*<!-- sig:(?:begin|end) .*?-->\s*$", re.MULTILINE)
_TAGS = {
    *("p", "br", "hr", "em", "strong", "s", "sub", "sup", "code", "pre"),
    *("ul", "ol", "li", "table", "thead", "tbody", "tr", "th", "td"),
    *("div", "header", "article", "a", "blockquote", "img", *_HEADINGS),
}
_ATTRIBUTES = {
    "a": {"href", "id", "class", "title"},
    "article": {"class", "aria-labelledby"},
    "code": {"class"},
    "div": {"class", "role", "tabindex", "aria-label"},
    "header": {"class"},
    "img": {"src", "alt"},
    "ol": {"start"},
    "td": {"style"},
    "th": {"style"},
} | {tag: {"id"} for tag in ("li", "p", "strong", "sup", *_HEADINGS)}


class RenderedPaper(NamedTuple):
    """The paper's HTML for readers and for editors, and the readers' headings."""

    html: str
    editable: str
    headings: Sequence[Heading]


def render(
    text: str,
    pictures: Collection[str],
    *,
    hides_prompts: bool,
    groups_parts: bool = False,
    marks_numbers: bool = False,
) -> RenderedPaper:
    """Render the paper; the editable version includes prompts and region boundaries."""
    parts = list[RenderedHtml]()
    editable = list[str]()
    for part in split_regions(text):
        if isinstance(part, Region):
            body = clean_with_tabs(part.body)
            handwritten_part = render_handwritten(body, part.key, pictures=pictures)
            parts.append(
                handwritten_part._replace(html=sanitise(handwritten_part.html))
            )
            edges = (
                REGION_BOUNDARY.format("", part.key),
                REGION_BOUNDARY.format(".end", part.key),
            )
            editable.append(parts[-1].html.join(edges))
            continue
        generated = _STRAY_MARKER.sub("", part)
        generated, prompt = (
            split_prompt(generated) if hides_prompts else (generated, "")
        )
        rendered = render_generated(
            generated, groups_parts=groups_parts, marks_numbers=marks_numbers
        )
        parts.append(rendered._replace(html=sanitise(rendered.html)))
        editable.append(parts[-1].html)
        if prompt:
            editable.append(sanitise(render_generated(prompt).html))
    headings = [
        heading for part in parts for heading in part.headings if heading.level > 1
    ]
    return RenderedPaper(
        "\n".join(part.html for part in parts), "\n".join(editable), headings
    )


def sanitise(content: str) -> str:
    """Strip all elements and attributes that are not on the allowlist."""
    return nh3.clean(
        content,
        tags=_TAGS,
        attributes=_ATTRIBUTES,
        url_schemes={"http", "https", "mailto"},
        filter_style_properties={"text-align"},
        link_rel=None,
    )


def table_of_contents(entries: Sequence[Heading]) -> str:
    """Return the table of contents as nested lists, one entry per heading."""
    parts = []
    levels = []
    before = 0
    for level, anchor, text in entries:
        if level > before:
            levels.append(level)
        parts.append("<ol>" if level > before else "</li>")
        while len(levels) > 1 and level <= min(before, levels[-2]):
            levels.pop()
            parts.append("</ol></li>")
        link = f'<a href="#{html.escape(anchor)}">{nh3.clean(text, tags=set())}</a>'
        parts.append(f'<li class="level-{level}">{link}')
        before = level
    return "\n".join([*parts, "</li></ol>" * len(levels)])


def render_generated(
    text: str, *, groups_parts: bool = False, marks_numbers: bool = False
) -> RenderedHtml:
    """Render template output, wrapping boxes and the title page in elements.

    ``groups_parts`` also wraps the result and the details within each box, and
    ``marks_numbers`` sets off the tables of key numbers.
    """
    if not text.strip():
        return RenderedHtml("", [])
    parts = []
    for piece in _pieces(text):
        md = _parser()
        md.treeprocessors.register(_BoxWrapper(md), "boxes", 4)
        if groups_parts:
            md.treeprocessors.register(_PartWrapper(md), "box_parts", 2)
        if marks_numbers:
            md.treeprocessors.register(_NumbersMarker(md), "numbers", 1)
        parts.append(RenderedHtml(md.convert(piece), [*_headings(md)]))
    headings = [heading for part in parts for heading in part.headings]
    return RenderedHtml("".join(part.html for part in parts), headings)


def _pieces(text: str) -> list[str]:
    """Split a long text between practices, as Python-Markdown takes quadratic time."""
    cases = _PRACTICE_START.split(text)
    if len(cases) <= PRACTICES_PER_BATCH or _UNSPLITTABLE.search(text):
        return [text]
    starts = range(0, len(cases), PRACTICES_PER_BATCH)
    return ["".join(cases[at : at + PRACTICES_PER_BATCH]) for at in starts]


def render_handwritten(
    text: str, key: str, *, pictures: Collection[str] = ()
) -> RenderedHtml:
    """Render hand-written Markdown in isolation from the rest of the paper.

    Its ids, link definitions and footnotes get their own namespace, and its headings
    stay below the section's. Images other than the paper's ``pictures`` become links,
    because the page must not load anything. Excessively nested lists are shown as
    typed.
    """
    level = 3 if key.startswith(THEME_PREFIX) else 2
    rendered = handwritten.render(text, f"sec-{key}--", pictures, level=level)
    return rendered or RenderedHtml(_parser().convert(markdown_block(text)), [])


def _parser() -> Markdown:
    """Return a parser that treats HTML, including < and &, as text."""
    # The toc extension gives a unique id to each heading that has none.
    toc = TocExtension(marker="", slugify=lambda text, _: slug(text) or "heading")
    md = Markdown(extensions=[TableExtension(), toc, "attr_list", "sane_lists"])
    md.preprocessors.deregister("html_block")
    md.inlinePatterns.register(_AllowedTags(_AllowedTags.SHAPE, md), "marks", 130)
    md.inlinePatterns.deregister("html")
    md.treeprocessors.register(_FastInlineProcessor(md), "inline", 20)
    md.treeprocessors.register(_TableWrapper(md), "table_frames", 3)
    return md


def _headings(md: Markdown) -> Iterator[Heading]:
    return _flatten_toc(getattr(md, "toc_tokens", []))


def _flatten_toc(tokens: list[dict[str, Any]]) -> Iterator[Heading]:
    for token in tokens:
        yield Heading(token["level"], token["id"], token["name"])
        yield from _flatten_toc(token["children"])


class _FastInlineProcessor(InlineProcessor):
    """Skips inline patterns whose trigger characters are not in the text.

    This halves the rendering time of a long paper. It relies on two private methods of
    Python-Markdown 3.11; if they are renamed, every pattern is tried again and the
    output is the same.
    """

    def run(self, tree: ET.Element, ancestors: list[str] | None = None) -> ET.Element:
        patterns = self.md.inlinePatterns
        triggers = {
            patterns[name]: trigger
            for name, trigger in _TRIGGERS.items()
            if name in patterns
        }
        self.signed = [(pattern, triggers.get(pattern, "")) for pattern in patterns]
        return super().run(tree, ancestors)

    def _InlineProcessor__handleInline(  # noqa: N802 - the name of the step
        self,
        data: str,
        patternIndex: int = 0,  # noqa: N803
    ) -> str:
        if isinstance(data, AtomicString):
            return data
        for index in range(patternIndex, len(self.signed)):
            pattern, trigger = self.signed[index]
            is_found = trigger in data
            start = 0
            while is_found:
                data, is_found, start = self._InlineProcessor__applyPattern(  # type: ignore[attr-defined]  # private there
                    pattern, data, index, start
                )
        return data


class _AllowedTags(inlinepatterns.InlineProcessor):
    """Parses the three tags that our escaping allows (``templates/common/text.py``)."""

    SHAPE = r"<(?P<name>su[bp])>(?P<words>[^<>]+)</(?P=name)>|<br>"

    def handleMatch(  # type: ignore[override]  # noqa: N802 - the name of the step
        self, m: re.Match[str], data: str
    ) -> tuple[ET.Element, int, int]:
        del data
        element = ET.Element(m["name"] or "br")
        element.text = m["words"]
        return element, m.start(), m.end()


class _BoxWrapper(Treeprocessor):
    """Wraps the title page, each practice and each recommendation in an element."""

    def run(self, root: ET.Element) -> None:
        children = list(root)
        del root[:]
        box: ET.Element | None = None
        for child in children:
            if child.tag in _HEADINGS:
                box = _box_for(root, child)
            (root if box is None else box).append(child)


class _PartWrapper(Treeprocessor):
    """Wraps the result and the details of each box in elements."""

    def run(self, root: ET.Element) -> None:
        for box in root.findall("article"):
            group_parts(box)


class _NumbersMarker(Treeprocessor):
    """Marks each table that is a row of numbers above a row of captions."""

    def run(self, root: ET.Element) -> None:
        for frame in root.findall("div"):
            has_numbers = all((cell.text or "").isdigit() for cell in frame.iter("th"))
            if has_numbers and len(frame.findall("table/tbody/tr")) == 1:
                frame.attrib = {"class": NUMBERS}


def _box_for(root: ET.Element, heading: ET.Element) -> ET.Element | None:
    anchor = heading.get("id", "")
    if heading.tag == "h1":
        return ET.SubElement(root, "header", {"class": "title-page"})
    match = _BOX.fullmatch(anchor)
    if match is None:
        return None
    attributes = {"class": _BOXES[match["kind"]], "aria-labelledby": anchor}
    return ET.SubElement(root, "article", attributes)


class _TableWrapper(Treeprocessor):
    """Wraps each table so that a wide one scrolls, including by keyboard."""

    def run(self, root: ET.Element) -> None:
        names = {heading.anchor: heading.text for heading in _headings(self.md)}
        label = ""
        for parent in list(root.iter()):
            for position, child in enumerate(list(parent)):
                if child.tag in _HEADINGS:
                    label = html.unescape(names.get(child.get("id", ""), ""))
                if child.tag == "table":
                    parent[position] = _wrap_table(child, label)


def _wrap_table(table: ET.Element, label: str) -> ET.Element:
    name = f"Table: {label}" if label else "Table"
    attributes = {"class": "table", "role": "region", "tabindex": "0"}
    frame = ET.Element("div", attributes | {"aria-label": name})
    frame.tail = table.tail
    table.tail = None
    frame.append(table)
    return frame
