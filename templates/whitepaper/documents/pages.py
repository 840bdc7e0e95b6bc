"""The paper as an HTML page, from which PDF, Word and canvases are derived."""

import json
import re
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, fields, replace
from datetime import date
from functools import cache, lru_cache
from html import escape
from html.parser import HTMLParser
from io import BytesIO
from pathlib import Path
from string import Template
from typing import NamedTuple

from bot.domain.common.files.html_tree import HtmlElement
from bot.domain.common.text import normalise_line
from bot.domain.practices.images import Picture
from bot.domain.whitepaper import colours
from bot.domain.whitepaper.editions import PublicationKind
from bot.domain.whitepaper.markup.syntax import FRONT_MATTER
from templates.common.typesetter import Replacement
from templates.common.words import long_date
from templates.practices.image_files import data_url
from templates.whitepaper.documents.amounts import keep_amounts_together
lazy from templates.whitepaper.documents import sanitised_html

_LANGUAGE = re.compile(r"[A-Za-z]{2,3}(?:-[A-Za-z0-9]{2,8})*", re.ASCII)
ENGLISH = "en"
ACCENT = colours.DEFAULT
DESIGN = "2"
UNTITLED = "White paper"


@dataclass(frozen=True, slots=True, kw_only=True)
class ExportedFile:
    """An exported file, and the characters that had to be replaced in it."""

    content: bytes
    replaced: tuple[Replacement, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class FrontMatter:
    """The paper's front matter; missing values are empty.

    Editions of earlier releases lack ``design``, or ``accent`` too, and keep the look
    that they had.
    """

    title: str = ""
    subtitle: str = ""
    group: str = ""
    version: str = ""
    as_of: date | None = None
    language: str = ENGLISH
    licence: str = ""
    snapshot: str = ""
    layout: str = ""
    accent: str = ""
    design: str = ""

    @property
    def footer(self) -> str:
        """The page footer."""
        version = f"Version {self.version}" if self.version else ""
        day = long_date(self.as_of) if self.as_of else ""
        return " · ".join(filter(None, (self.group, version, day)))


def read_front_matter(markdown: str) -> tuple[FrontMatter, str]:
    """Return the parsed front matter and the rest of the text."""
    match = FRONT_MATTER.match(markdown)
    if match is None:
        return FrontMatter(), markdown
    values = {}
    as_of = None
    for line in match["yaml"].splitlines():
        name, _, value = line.partition(":")
        with suppress(ValueError):
            value = str(json.loads(value))
        values[name.strip()] = value.strip()
    with suppress(ValueError):
        as_of = date.fromisoformat(values.get("date", ""))
    values["language"] = language_tag(values.get("language", ""))
    if values.get("accent"):
        values["accent"] = colours.accent(values["accent"])
    texts = {
        field.name: values.get(field.name, "")
        for field in fields(FrontMatter)
        if field.name != "as_of"
    }
    return FrontMatter(as_of=as_of, **texts), markdown[match.end() :]


def language_tag(language: str) -> str:
    """Return a well-formed RFC 5646 language tag, falling back to English."""
    return language if _LANGUAGE.fullmatch(language) else ENGLISH


VOID = frozenset({"br", "hr", "img"})
# Elements nested deeper than this are flattened. Only hostile input comes close.
_MAX_DEPTH = 60


def parse_html(html: str) -> HtmlElement:
    """Parse sanitised HTML into a tree; unclosed elements run to the end."""
    parser = _TreeBuilder()
    parser.feed(html)
    parser.close()
    return parser.root


class _TreeBuilder(HTMLParser):
    def __init__(self) -> None:
        super().__init__(convert_charrefs=True)
        self.root = HtmlElement("root")
        self.open = [self.root]
        self.too_deep: list[str] = []

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        if tag not in VOID and len(self.open) >= _MAX_DEPTH:
            self.too_deep.append(tag)
            return
        element = HtmlElement(tag, {name: value or "" for name, value in attrs})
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
_SOURCE = re.compile(r'(?<=<img src=")([^"]+)')
_HEADER_END = "</header>"
_CONTENTS = """<nav class="contents" aria-labelledby="contents">
<h2 id="contents">Contents</h2>
{}
</nav>"""
# A shorter paper (in characters; about eight pages) needs no table of contents.
_SHORT_PAPER = 20_000
# The lines that fit on one page of contents. Older editions allowed several pages.
_CONTENTS_LINES = 36
_FORMER_LINES = 160
_LEVELS = 3


class PageContent(NamedTuple):
    """The page's sanitised HTML and table of contents.

    Images are referenced by name, not embedded, and only those that were supplied.
    ``editable`` is ``main`` plus the prompts for editors, with an empty paragraph on
    each side of hand-written text: ``own:KEY`` and ``own.end:KEY``. ``depth`` is the
    number of levels in a printed table of contents, or 0 for none.
    """

    front_matter: FrontMatter
    header: str
    main: str
    editable: str
    contents: str
    depth: int


def render_html(
    markdown: str, *, title: str, language: str, pictures: Sequence[Picture] = ()
) -> str:
    """Return a self-contained page with inline styles and images, and no scripts."""
    page = render_page(markdown, title=title, language=language, pictures=pictures)
    return embed_pictures(page, pictures).decode()


def embed_pictures(page: str, pictures: Sequence[Picture]) -> bytes:
    """Return a page with its images inline; as a string it would be twice as large."""
    by_name = {escape(picture.name): picture for picture in pictures}
    file = BytesIO()
    for part in _SOURCE.split(page):
        text = data_url(by_name[part]) if part in by_name else part
        file.write(text.encode())
    return file.getvalue()


def render_page(
    markdown: str, *, title: str, language: str, pictures: Sequence[Picture]
) -> str:
    """Return a page that refers to its images by name."""
    content = render_content(markdown, pictures)
    layout = content.front_matter.layout
    return Template(_file("page.html")).substitute(
        title=escape(normalise_line(title)),
        language=language_tag(language),
        facts=_meta_tags(content.front_matter),
        style=_style(content.front_matter),
        layout=f' class="{escape(layout)}"' if layout else "",
        header=content.header,
        contents=_CONTENTS.format(content.contents) if content.contents else "",
        main=content.main,
    )


def _style(front_matter: FrontMatter) -> str:
    style = _file("paper.css")
    if accent := front_matter.accent:
        style += _file("paper_design.css")
        style += f":root {{ --accent: #{accent}; --tint: #{colours.tint(accent)}; }}"
    if front_matter.design:
        style += _file("paper_facts.css")
    return style.strip()


def render_content(markdown: str, pictures: Sequence[Picture] = ()) -> PageContent:
    """Return the page content that all formats are built from.

    This is the slowest step of every format, and formats are requested in succession,
    so the last result is cached.
    """
    # Without their bytes, which the cache would keep in memory.
    return _content(markdown, tuple(replace(p, content=b"") for p in pictures))


@lru_cache(maxsize=1)
def _content(markdown: str, pictures: tuple[Picture, ...]) -> PageContent:
    front_matter, text = read_front_matter(markdown)
    is_report = front_matter.layout == PublicationKind.REPORT
    names = {picture.name for picture in pictures}
    page = sanitised_html.render(
        text,
        names,
        hides_prompts=is_report,
        groups_parts=bool(front_matter.accent),
        marks_numbers=bool(front_matter.design),
    )
    header, main = _split_title_page(page.html, pictures)
    _, editable = _split_title_page(page.editable, pictures)
    if front_matter.design:
        main = keep_amounts_together(main)
        if not is_report:  # or an import would bring these spaces into the records
            editable = keep_amounts_together(editable)
    depth = _depth(
        front_matter.layout, [heading.level for heading in page.headings], len(text)
    )
    contents = sanitised_html.table_of_contents(page.headings) if depth else ""
    return PageContent(front_matter, header, main, editable, contents, depth)


def _split_title_page(html: str, pictures: Sequence[Picture]) -> tuple[str, str]:
    """Split the title page from the rest, dropping images that were not supplied."""
    html = _IMAGE.sub(lambda match: _image_or_alt(match[0], pictures), html)
    before, end, after = html.partition(_HEADER_END)
    return (before + end, after.strip()) if end else ("", html.strip())


def _depth(layout: str, levels: Sequence[int], characters: int) -> int:
    """Return how many levels of headings the table of contents shows."""
    lines = [
        sum(level <= depth + 1 for level in levels) for depth in range(_LEVELS + 1)
    ]
    if layout == PublicationKind.POSITION or not levels:
        return 0
    if layout != PublicationKind.REPORT:
        return _LEVELS if lines[_LEVELS] <= _FORMER_LINES else _LEVELS - 1
    if characters < _SHORT_PAPER:
        return 0
    return max(1, sum(count <= _CONTENTS_LINES for count in lines[1:]))


@cache
def _file(name: str) -> str:
    return Path(__file__).with_name(name).read_text(encoding="utf-8")


def _image_or_alt(image: str, pictures: Sequence[Picture]) -> str:
    """Return an image with its alt text, or only the text if it was not supplied."""
    (element,) = parse_html(image).elements()
    source, alt = (element.attributes.get(name, "") for name in ("src", "alt"))
    for picture in pictures:
        if picture.name == source:
            alt_text = escape(normalise_line(alt or picture.alt))
            return f'<img src="{escape(source)}" alt="{alt_text}">'
    return f"<em>{escape(alt)}</em>" if alt else ""


def _meta_tags(front_matter: FrontMatter) -> str:
    """Return the meta tags for catalogues: author, description, date and licence."""
    metadata = {
        "author": front_matter.group,
        "description": front_matter.subtitle,
        "dcterms.date": front_matter.as_of.isoformat() if front_matter.as_of else "",
        "dcterms.license": front_matter.licence,
    }
    lines = [
        f'<meta name="{name}" content="{escape(normalise_line(value))}">'
        for name, value in metadata.items()
        if value
    ]
    return "\n".join(lines)
