"""The paper as an HTML page, from which PDF, Word and canvases are derived."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, fields
from datetime import date
from functools import cache, lru_cache, partial
from html import escape
from html.parser import HTMLParser
from pathlib import Path
from string import Template
from typing import NamedTuple

from bot.domain.pictures import Picture
from bot.domain.text import normalise_line
from bot.domain.whitepaper.editions import Publication
from bot.domain.whitepaper.markers import FRONT_MATTER
from templates.documents.photos import address_of
from templates.documents.typesetter import Replacement
from templates.documents.words import long_date

_LANGUAGE = re.compile(r"[A-Za-z]{2,3}(?:-[A-Za-z0-9]{2,8})*", re.ASCII)
ENGLISH = "en"
# Must match paper.css and paper.typ.
ACCENT = "0B3D75"
UNTITLED = "White paper"


@dataclass(frozen=True, slots=True, kw_only=True)
class Written:
    """An exported file, and the characters that had to be replaced in it."""

    content: bytes
    replaced: tuple[Replacement, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Facts:
    """The paper's front matter; missing values are empty."""

    title: str = ""
    subtitle: str = ""
    group: str = ""
    version: str = ""
    as_of: date | None = None
    language: str = ENGLISH
    licence: str = ""
    snapshot: str = ""
    layout: str = ""

    @property
    def foot(self) -> str:
        """The page footer."""
        version = f"Version {self.version}" if self.version else ""
        day = long_date(self.as_of) if self.as_of else ""
        return " · ".join(filter(None, (self.group, version, day)))


def read_facts(markdown: str) -> tuple[Facts, str]:
    """Return the parsed front matter and the rest of the text."""
    match = FRONT_MATTER.match(markdown)
    if match is None:
        return Facts(), markdown
    values, as_of = {}, None
    for line in match["facts"].splitlines():
        name, _, value = line.partition(":")
        with suppress(ValueError):
            value = str(json.loads(value))
        values[name.strip()] = value.strip()
    with suppress(ValueError):
        as_of = date.fromisoformat(values.get("date", ""))
    values["language"] = language_tag(values.get("language", ""))
    texts = {e.name: values.get(e.name, "") for e in fields(Facts) if e.name != "as_of"}
    return Facts(as_of=as_of, **texts), markdown[match.end() :]


def language_tag(language: str) -> str:
    """Return a well-formed RFC 5646 language tag, falling back to English."""
    return language if _LANGUAGE.fullmatch(language) else ENGLISH


VOID = frozenset({"br", "hr", "img"})
# Elements nested deeper than this are flattened. Only hostile input comes close.
_DEEPEST = 60


@dataclass(slots=True)
class Element:
    """An HTML element whose children are elements and strings."""

    tag: str
    attributes: dict[str, str] = field(default_factory=dict)
    children: list[Element | str] = field(default_factory=list)

    @property
    def anchor(self) -> str:
        """The id attribute, or an empty string."""
        return self.attributes.get("id", "")

    @property
    def kind(self) -> str:
        """The class attribute, or an empty string."""
        return self.attributes.get("class", "")

    def elements(self) -> Iterator[Element]:
        """Yield the child elements."""
        return (child for child in self.children if isinstance(child, Element))

    def walk(self) -> Iterator[Element]:
        """Yield this element and its descendants in document order."""
        yield self
        for child in self.elements():
            yield from child.walk()

    def find(self, *tags: str) -> Iterator[Element]:
        """Yield every element with one of the tags, in document order."""
        return (element for element in self.walk() if element.tag in tags)

    def text(self) -> str:
        """Return the text content."""
        return "".join(
            child if isinstance(child, str) else child.text() for child in self.children
        )


def read_tree(html: str) -> Element:
    """Parse sanitised HTML into a tree; unclosed elements run to the end."""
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
        elif self.open[-1].tag == tag and len(self.open) > 1:  # the usual case
            self.open.pop()
        elif len(self.open) > 1 and any(item.tag == tag for item in self.open[1:]):
            while self.open.pop().tag != tag:
                pass

    def handle_data(self, data: str) -> None:
        self.open[-1].children.append(data)


# Matches nh3's output, in which quotes inside a value are character references.
_IMAGE = re.compile(r'<img(?: [a-z]+="[^"]*")*>')
_SOURCE = re.compile(r'(?<=<img src=")[^"]+')
# Marks the start or end of a hand-written region, for files that are re-imported.
EDGE = '<p id="own{}:{}"></p>'
_HEADER_END = "</header>"
_CONTENTS = """<nav class="contents" aria-labelledby="contents">
<h2 id="contents">Contents</h2>
{}
</nav>"""
# A shorter paper (in characters; about eight pages) needs no table of contents.
_SHORT_PAPER = 20_000
# The lines that fit on one page of contents. Older editions allowed several pages.
_CONTENTS_LINES, _FORMER_LINES, _LEVELS = 36, 160, 3


class Content(NamedTuple):
    """The page's sanitised HTML and table of contents.

    Images are referenced by name, not embedded, and only those that were supplied.
    ``edged`` is ``main`` plus the prompts for editors, with an empty paragraph on each
    side of hand-written text: ``own:KEY`` and ``own.end:KEY``. ``depth`` is the number
    of levels in a printed table of contents, or 0 for none.
    """

    facts: Facts
    header: str
    main: str
    edged: str
    contents: str
    depth: int


def render_html(
    markdown: str, *, title: str, language: str, pictures: Sequence[Picture] = ()
) -> str:
    """Return a self-contained page with inline styles and images, and no scripts."""
    content = render_content(markdown, pictures)
    layout, by_name = content.facts.layout, {escape(e.name): e for e in pictures}
    embedded = partial(_SOURCE.sub, lambda name: address_of(by_name[name[0]]))
    return Template(_file("page.html")).substitute(
        title=escape(normalise_line(title)),
        language=language_tag(language),
        facts=_about(content.facts),
        style=_file("paper.css").strip(),
        layout=f' class="{escape(layout)}"' if layout else "",
        header=embedded(content.header),
        contents=_CONTENTS.format(content.contents) if content.contents else "",
        main=embedded(content.main),
    )


def render_content(markdown: str, pictures: Sequence[Picture] = ()) -> Content:
    """Return the page content that all formats are built from.

    This is the slowest step of every format, and formats are requested in succession,
    so the last result is cached.
    """
    return _content(markdown, tuple(pictures))


@lru_cache(maxsize=1)
def _content(markdown: str, pictures: tuple[Picture, ...]) -> Content:
    from templates.documents import extensions  # noqa: PLC0415 - not at the start

    facts, text = read_facts(markdown)
    is_report = facts.layout == Publication.REPORT
    names = {each.name for each in pictures}
    page = extensions.render(text, names, hides_prompts=is_report)
    header, main = _apart(page.html, pictures)
    _, edged = _apart(page.editable, pictures)
    depth = _depth(facts.layout, [each.level for each in page.headings], len(text))
    contents = extensions.contents(page.headings) if depth else ""
    return Content(facts, header, main, edged, contents, depth)


def _apart(html: str, pictures: Sequence[Picture]) -> tuple[str, str]:
    """Split the title page from the rest, dropping images that were not supplied."""
    html = _IMAGE.sub(lambda match: _known(match[0], pictures), html)
    before, end, after = html.partition(_HEADER_END)
    return (before + end, after.strip()) if end else ("", html.strip())


def _depth(layout: str, levels: Sequence[int], characters: int) -> int:
    """Return how many levels of headings the table of contents shows."""
    lines = [sum(e <= depth + 1 for e in levels) for depth in range(_LEVELS + 1)]
    if layout == Publication.POSITION or not levels:
        return 0
    if layout != Publication.REPORT:
        return _LEVELS if lines[_LEVELS] <= _FORMER_LINES else _LEVELS - 1
    if characters < _SHORT_PAPER:
        return 0
    return max(1, sum(each <= _CONTENTS_LINES for each in lines[1:]))


@cache
def _file(name: str) -> str:
    return Path(__file__).with_name(name).read_text(encoding="utf-8")


def _known(image: str, pictures: Sequence[Picture]) -> str:
    """Return an image with its alt text, or only the text if it was not supplied."""
    (element,) = read_tree(image).elements()
    source, alt = (element.attributes.get(name, "") for name in ("src", "alt"))
    for picture in pictures:
        if picture.name == source:
            alt_text = escape(normalise_line(alt or picture.alt))
            return f'<img src="{escape(source)}" alt="{alt_text}">'
    return f"<em>{escape(alt)}</em>" if alt else ""


def _about(facts: Facts) -> str:
    """Return the meta tags for catalogues: author, description, date and licence."""
    metadata = {
        "author": facts.group,
        "description": facts.subtitle,
        "dcterms.date": facts.as_of.isoformat() if facts.as_of else "",
        "dcterms.license": facts.licence,
    }
    lines = [
        f'<meta name="{name}" content="{escape(normalise_line(value))}">'
        for name, value in metadata.items()
        if value
    ]
    return "\n".join(lines)
