"""The paper as a page of HTML, of which every other format is made."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from datetime import date
from functools import cache, lru_cache
from html import escape
from html.parser import HTMLParser
from itertools import pairwise
from pathlib import Path
from string import Template
from typing import NamedTuple

import nh3

from bot.domain.text import clean_with_tabs, normalise_line
from bot.domain.whitepaper.markers import Region, split
from templates.documents.extensions import render_by_hand, render_generated
from templates.documents.handwritten import Heading, Rendered
from templates.documents.photos import address_of
from templates.documents.values import Picture

_FRONT_MATTER = re.compile(r"\A---\n(?P<lines>.*?)\n---\n", re.DOTALL)
_LANGUAGE = re.compile(r"[A-Za-z]{2,3}(?:-[A-Za-z0-9]{2,8})*", re.ASCII)
ENGLISH = "en"


@dataclass(frozen=True, slots=True, kw_only=True)
class Facts:
    """What the head of a paper says; what it does not say is empty."""

    title: str = ""
    subtitle: str = ""
    group: str = ""
    version: str = ""
    as_of: date | None = None
    language: str = ENGLISH
    licence: str = ""
    snapshot: str = ""
    layout: str = ""


def read_facts(markdown: str) -> tuple[Facts, str]:
    """Return the facts at the head of the text, and the text without them."""
    match = _FRONT_MATTER.match(markdown)
    if match is None:
        return Facts(), markdown
    found = dict(map(_fact, match["lines"].splitlines()))
    facts = Facts(
        title=found.get("title", ""),
        subtitle=found.get("subtitle", ""),
        group=found.get("group", ""),
        version=found.get("version", ""),
        as_of=_day(found.get("date", "")),
        language=language_tag(found.get("language", "")),
        licence=found.get("licence", ""),
        snapshot=found.get("snapshot", ""),
        layout=found.get("layout", ""),
    )
    return facts, markdown[match.end() :]


def language_tag(language: str) -> str:
    """Return a tag of RFC 5646 that all readers of documents understand."""
    return language if _LANGUAGE.fullmatch(language) else ENGLISH


def _fact(line: str) -> tuple[str, str]:
    name, _, value = line.partition(":")
    try:
        text = json.loads(value)
    except ValueError:
        text = value
    return name.strip(), str(text).strip()


def _day(text: str) -> date | None:
    try:
        return date.fromisoformat(text)
    except ValueError:
        return None


VOID = frozenset({"br", "hr", "img"})
# Deeper than this, elements of the page are passed through without being nested; only
# hostile texts come near it.
_DEEPEST = 60


@dataclass(slots=True)
class Element:
    """One element of the page; its children are elements and texts."""

    tag: str
    attributes: dict[str, str] = field(default_factory=dict)
    children: list[Element | str] = field(default_factory=list)

    @property
    def anchor(self) -> str:
        """Its id, or nothing."""
        return self.attributes.get("id", "")

    @property
    def kind(self) -> str:
        """Its class, or nothing."""
        return self.attributes.get("class", "")

    def elements(self) -> Iterator[Element]:
        """Yield its children that are elements."""
        return (child for child in self.children if isinstance(child, Element))

    def walk(self) -> Iterator[Element]:
        """Yield it and every element in it, in the order of the page."""
        yield self
        for child in self.elements():
            yield from child.walk()

    def find(self, *tags: str) -> Iterator[Element]:
        """Yield every element with one of the tags, in the order of the page."""
        return (element for element in self.walk() if element.tag in tags)

    def text(self) -> str:
        """Return all its text."""
        return "".join(
            child if isinstance(child, str) else child.text() for child in self.children
        )


def read_tree(html: str) -> Element:
    """Return the tree of sanitised HTML; what is never closed ends with the text."""
    reader = _Reader()
    reader.feed(html)
    reader.close()
    return reader.root


class _Reader(HTMLParser):
    def __init__(self) -> None:
        super().__init__(convert_charrefs=True)
        self.root = Element("root")
        self.open = [self.root]
        self.too_deep: list[str] = []

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        if tag not in VOID and len(self.open) >= _DEEPEST:
            self.too_deep.append(tag)
            return
        element = Element(tag, {name: value or "" for name, value in attrs})
        self.open[-1].children.append(element)
        if tag not in VOID:
            self.open.append(element)

    def handle_endtag(self, tag: str) -> None:
        if self.too_deep:
            self.too_deep.pop()
        elif self.open[-1].tag == tag and len(self.open) > 1:  # nearly always
            self.open.pop()
        elif len(self.open) > 1 and any(item.tag == tag for item in self.open[1:]):
            while self.open.pop().tag != tag:
                pass

    def handle_data(self, data: str) -> None:
        self.open[-1].children.append(data)


_FOLDER = Path(__file__).parent
# What is left of a marker when a file was edited by hand: never text for readers.
_STRAY_MARKER = re.compile(r"^\s*<!-- sig:(?:begin|end) .*?-->\s*$", re.MULTILINE)
# As nh3 writes it: every quotation mark inside a value is a character reference.
_IMAGE = re.compile(r'<img(?: [a-z]+="[^"]*")*>')
_SOURCE = re.compile(r'(?<=<img src=")[^"]+')
# Where a hand-written region begins and ends: only files that come back need it.
_EDGE = '<p id="own{}:{}"></p>'
_EDGES = re.compile(_EDGE.format(r"(?:\.end)?", r"[\w.-]+"), re.ASCII)
_TITLE_LEVEL = 1
_HEADER_END = "</header>"

_TEXT_TAGS = {"p", "br", "hr", "em", "strong", "s", "sub", "sup", "code", "pre"}
_HEADING_TAGS = {"h1", "h2", "h3", "h4", "h5", "h6"}
_LIST_TAGS = {"ul", "ol", "li"}
_TABLE_TAGS = {"table", "thead", "tbody", "tr", "th", "td"}
_FRAME_TAGS = {"div", "header", "article"}
_TAGS = _TEXT_TAGS | _HEADING_TAGS | _LIST_TAGS | _TABLE_TAGS | _FRAME_TAGS
_TAGS |= {"a", "blockquote", "img"}
_ATTRIBUTES = {
    "a": {"href", "id", "class", "title"},
    "article": {"class", "aria-labelledby"},
    "code": {"class"},
    "div": {"class", "role", "tabindex", "aria-label"},
    "header": {"class"},
    "img": {"src", "alt"},
    "li": {"id"},
    "ol": {"start"},
    "p": {"id"},
    "strong": {"id"},
    "sup": {"id"},
    "td": {"style"},
    "th": {"style"},
} | {tag: {"id"} for tag in _HEADING_TAGS}


class Content(NamedTuple):
    """What stands on the page: sanitised HTML, and its headings.

    Pictures are named, not embedded; the HTML names no others than were given.
    ``edged`` is ``main`` with an empty paragraph on both sides of what people wrote,
    ``own:KEY`` and ``own.end:KEY``.
    """

    facts: Facts
    header: str
    main: str
    edged: str
    headings: list[Heading]


def render_html(
    markdown: str, *, title: str, language: str, pictures: Sequence[Picture] = ()
) -> str:
    """Return a whole page: inline style, no scripts, nothing loaded from elsewhere.

    Raw HTML in the Markdown comes out as text; nh3 then lets only a fixed list of
    elements and attributes pass, as a second belt. Generated text and every
    hand-written region are rendered on their own. Pictures are part of the page.
    """
    content = render_content(markdown, pictures)
    layout = content.facts.layout
    return _page().substitute(
        title=escape(normalise_line(title)),
        language=language_tag(language),
        facts=_about(content.facts),
        style=_style(),
        layout=f' class="{escape(layout)}"' if layout else "",
        header=_embedded(content.header, pictures),
        contents=_contents(content.headings),
        main=_embedded(content.main, pictures),
    )


def render_content(markdown: str, pictures: Sequence[Picture] = ()) -> Content:
    """Return what every format is made of: the page without its frame.

    It takes most of the time of every format, and they are asked for one after the
    other: the last one is kept.
    """
    return _content(markdown, tuple(pictures))


@lru_cache(maxsize=1)
def _content(markdown: str, pictures: tuple[Picture, ...]) -> Content:
    facts, text = read_facts(markdown)
    names = frozenset(picture.name for picture in pictures)
    parts = [_render(part, names) for part in split(text)]
    content = _sanitised("\n".join(part.html for part in parts))
    content = _IMAGE.sub(lambda match: _known(match[0], pictures), content)
    before, end, after = content.partition(_HEADER_END)
    header, main = (before + end, after) if end else ("", content)
    headings = [heading for part in parts for heading in part.headings]
    edged = main.strip()
    return Content(facts, header, _EDGES.sub("", edged).strip(), edged, headings)


def render_fragment(markdown: str) -> str:
    """Return what a template wrote as sanitised HTML, for a page of its own."""
    return _sanitised(render_generated(markdown).html)


def _render(part: str | Region, pictures: frozenset[str]) -> Rendered:
    if isinstance(part, Region):
        body = clean_with_tabs(part.body)
        own = render_by_hand(body, part.key, pictures=pictures)
        edges = _EDGE.format("", part.key), _EDGE.format(".end", part.key)
        return own._replace(html=own.html.join(edges))
    return render_generated(_STRAY_MARKER.sub("", part))


def _sanitised(content: str) -> str:
    return nh3.clean(
        content,
        tags=_TAGS,
        attributes=_ATTRIBUTES,
        url_schemes={"http", "https", "mailto"},
        filter_style_properties={"text-align"},
        link_rel=None,
    )


def _known(image: str, pictures: Sequence[Picture]) -> str:
    """Return a picture with its words, or the words alone where there is none."""
    (element,) = read_tree(image).elements()
    source, alt = (element.attributes.get(name, "") for name in ("src", "alt"))
    for picture in pictures:
        if picture.name == source:
            words = escape(normalise_line(alt or picture.alt))
            return f'<img src="{escape(source)}" alt="{words}">'
    return f"<em>{escape(alt)}</em>" if alt else ""


def _embedded(content: str, pictures: Sequence[Picture]) -> str:
    known = {escape(each.name): each for each in pictures}
    return _SOURCE.sub(lambda name: address_of(known[name[0]]), content)


def _about(facts: Facts) -> str:
    """Return what catalogues read: who made it, when, under which licence."""
    named = {
        "author": facts.group,
        "description": facts.subtitle,
        "dcterms.date": facts.as_of.isoformat() if facts.as_of else "",
        "dcterms.license": facts.licence,
    }
    lines = [
        f'<meta name="{name}" content="{escape(normalise_line(value))}">'
        for name, value in named.items()
        if value
    ]
    return "\n".join(lines)


def _contents(headings: list[Heading]) -> str:
    """Return the table of contents as nested lists, one entry per heading."""
    entries = [heading for heading in headings if heading.level > _TITLE_LEVEL]
    if not entries:
        return ""
    parts = [_entry(entries[0])]
    open_levels = [entries[0].level]
    for before, entry in pairwise(entries):
        if entry.level > before.level:
            open_levels.append(entry.level)
            parts.append("<ol>")
        else:
            parts.append("</li>")
            while len(open_levels) > 1 and entry.level <= open_levels[-2]:
                open_levels.pop()
                parts.append("</ol></li>")
        parts.append(_entry(entry))
    parts.append("</li></ol>" * len(open_levels))
    return "\n".join(["<ol>", *parts])


def _entry(heading: Heading) -> str:
    address = escape(f"#{heading.anchor}")
    words = nh3.clean(heading.text, tags=set())
    return f'<li class="level-{heading.level}"><a href="{address}">{words}</a>'


@cache
def _page() -> Template:
    return Template((_FOLDER / "page.html").read_text(encoding="utf-8"))


@cache
def _style() -> str:
    return (_FOLDER / "paper.css").read_text(encoding="utf-8").strip()
