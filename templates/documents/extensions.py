"""Markdown as sanitised HTML; Python-Markdown reads what our templates wrote.

Raw HTML comes out as text; nh3 then lets only a fixed list of elements and attributes
pass, as a second belt. Generated text and every hand-written region are rendered on
their own.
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

from bot.domain.text import clean_with_tabs
from bot.domain.whitepaper.markers import Region, split
from templates.documents import handwritten
from templates.documents.handwritten import Heading, Rendered
from templates.documents.layout import split_prompt
from templates.documents.pages import EDGE
from templates.text import markdown_block, slug

_HEADINGS = ("h1", "h2", "h3", "h4", "h5", "h6")
_BOXES = {"p": "case", "r": "advice"}
_BOX = re.compile(r"(?P<kind>[pr])-\d+", re.ASCII)
CASES_AT_ONCE = 250
_CASE = re.compile(r"(?<=\n\n)(?=#{3,4} [^\n]*\{#p-\d+\}\n)")
# A group's own templates may define links, or have headings that are numbered apart.
_FAR_REACHING = re.compile(r"^ *\[[^]\n]+\]:|^#.*[^}\n]$", re.MULTILINE)


# What must stand in a text before a pattern can match it; of others it is not known.
_SIGNS = {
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


# What is left of a marker when a file was edited by hand: never text for readers.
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


class Page(NamedTuple):
    """A paper as HTML: for readers, for editors, and the headings that readers see."""

    html: str
    editable: str
    headings: Sequence[Heading]


def render(text: str, pictures: Collection[str], *, hides_prompts: bool) -> Page:
    """Render a paper; the editable form has the prompts and the edges of regions."""
    parts, editable = list[Rendered](), list[str]()
    for part in split(text):
        if isinstance(part, Region):
            body = clean_with_tabs(part.body)
            own = render_by_hand(body, part.key, pictures=pictures)
            parts.append(own._replace(html=sanitised(own.html)))
            edges = EDGE.format("", part.key), EDGE.format(".end", part.key)
            editable.append(parts[-1].html.join(edges))
            continue
        made = _STRAY_MARKER.sub("", part)
        made, prompt = split_prompt(made) if hides_prompts else (made, "")
        found = render_generated(made)
        parts.append(found._replace(html=sanitised(found.html)))
        editable.append(parts[-1].html)
        if prompt:
            editable.append(sanitised(render_generated(prompt).html))
    headings = [each for part in parts for each in part.headings if each.level > 1]
    return Page("\n".join(part.html for part in parts), "\n".join(editable), headings)


def sanitised(content: str) -> str:
    """Return HTML with nothing but what a paper may have."""
    return nh3.clean(
        content,
        tags=_TAGS,
        attributes=_ATTRIBUTES,
        url_schemes={"http", "https", "mailto"},
        filter_style_properties={"text-align"},
        link_rel=None,
    )


def contents(entries: Sequence[Heading]) -> str:
    """Return the table of contents as nested lists, one entry per heading."""
    parts, levels, before = [], [], 0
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


def render_generated(text: str) -> Rendered:
    """Render what the templates wrote: headings become boxes and a title page."""
    if not text.strip():
        return Rendered("", [])
    parts = []
    for piece in _pieces(text):
        md = _parser()
        md.treeprocessors.register(_Boxes(md), "boxes", 4)
        parts.append(Rendered(md.convert(piece), [*_headings(md)]))
    headings = [each for part in parts for each in part.headings]
    return Rendered("".join(part.html for part in parts), headings)


def _pieces(text: str) -> list[str]:
    """Cut a long text between practices: Python-Markdown's time grows as its square."""
    cases = _CASE.split(text)
    if len(cases) <= CASES_AT_ONCE or _FAR_REACHING.search(text):
        return [text]
    starts = range(0, len(cases), CASES_AT_ONCE)
    return ["".join(cases[at : at + CASES_AT_ONCE]) for at in starts]


def render_by_hand(text: str, key: str, *, pictures: Collection[str] = ()) -> Rendered:
    """Render a hand-written body: it may hold any Markdown and changes nothing else.

    Its ids, link definitions and footnotes live in a name space of their own, its
    headings stay below the section's, and images become links unless they name one of
    the paper's ``pictures``, because the page must not load anything. Hundreds of
    lists in lists are shown as typed.
    """
    rendered = handwritten.render(text, f"sec-{key}--", pictures)
    return rendered or Rendered(_parser().convert(markdown_block(text)), [])


def _parser() -> Markdown:
    """Return a parser that knows no HTML; < and & come out as characters."""
    # Headings without an id get one; toc keeps them apart.
    toc = TocExtension(marker="", slugify=lambda text, _: slug(text) or "heading")
    md = Markdown(extensions=[TableExtension(), toc, "attr_list", "sane_lists"])
    md.preprocessors.deregister("html_block")
    md.inlinePatterns.register(_Marks(_Marks.SHAPE, md), "marks", 130)
    md.inlinePatterns.deregister("html")
    md.treeprocessors.register(_Inline(md), "inline", 20)
    md.treeprocessors.register(_Tables(md), "table_frames", 3)
    return md


def _headings(md: Markdown) -> Iterator[Heading]:
    return _flat(getattr(md, "toc_tokens", []))


def _flat(tokens: list[dict[str, Any]]) -> Iterator[Heading]:
    for token in tokens:
        yield Heading(token["level"], token["id"], token["name"])
        yield from _flat(token["children"])


class _Inline(InlineProcessor):
    """Tries only the patterns whose signs a text has; most texts have none of them.

    That is half the time of a long paper. The two steps are Python-Markdown's own
    (3.11); under other names it would try every pattern again, with the same result.
    """

    def run(self, tree: ET.Element, ancestors: list[str] | None = None) -> ET.Element:
        known = self.md.inlinePatterns
        signs = {known[name]: sign for name, sign in _SIGNS.items() if name in known}
        self.signed = [(each, signs.get(each, "")) for each in known]
        return super().run(tree, ancestors)

    def _InlineProcessor__handleInline(  # noqa: N802 - the name of the step
        self,
        data: str,
        patternIndex: int = 0,  # noqa: N803
    ) -> str:
        if isinstance(data, AtomicString):
            return data
        for place in range(patternIndex, len(self.signed)):
            pattern, sign = self.signed[place]
            is_found, start = sign in data, 0
            while is_found:
                data, is_found, start = self._InlineProcessor__applyPattern(  # type: ignore[attr-defined]  # private there
                    pattern, data, place, start
                )
        return data


class _Marks(inlinepatterns.InlineProcessor):
    """Knows the three marks that our escaping leaves (``templates/text.py``)."""

    SHAPE = r"<(?P<name>su[bp])>(?P<words>[^<>]+)</(?P=name)>|<br>"

    def handleMatch(  # type: ignore[override]  # noqa: N802 - the name of the step
        self, m: re.Match[str], data: str
    ) -> tuple[ET.Element, int, int]:
        del data
        element = ET.Element(m["name"] or "br")
        element.text = m["words"]
        return element, m.start(), m.end()


class _Boxes(Treeprocessor):
    """Gathers the title page, each practice and each recommendation in one element."""

    def run(self, root: ET.Element) -> None:
        children = list(root)
        del root[:]
        box: ET.Element | None = None
        for child in children:
            if child.tag in _HEADINGS:
                box = _box_for(root, child)
            (root if box is None else box).append(child)


def _box_for(root: ET.Element, heading: ET.Element) -> ET.Element | None:
    anchor = heading.get("id", "")
    if heading.tag == "h1":
        return ET.SubElement(root, "header", {"class": "title-page"})
    match = _BOX.fullmatch(anchor)
    if match is None:
        return None
    attributes = {"class": _BOXES[match["kind"]], "aria-labelledby": anchor}
    return ET.SubElement(root, "article", attributes)


class _Tables(Treeprocessor):
    """Frames each table, so that a wide one scrolls inside the page, also by key."""

    def run(self, root: ET.Element) -> None:
        names = {each.anchor: each.text for each in _headings(self.md)}
        label = ""
        for parent in list(root.iter()):
            for position, child in enumerate(list(parent)):
                if child.tag in _HEADINGS:
                    label = html.unescape(names.get(child.get("id", ""), ""))
                if child.tag == "table":
                    parent[position] = _framed(child, label)


def _framed(table: ET.Element, label: str) -> ET.Element:
    name = f"Table: {label}" if label else "Table"
    attributes = {"class": "table", "role": "region", "tabindex": "0"}
    frame = ET.Element("div", attributes | {"aria-label": name})
    frame.tail, table.tail = table.tail, None
    frame.append(table)
    return frame
