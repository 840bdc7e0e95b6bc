"""The group's public website: static pages with no external requests.

Pages are built from the paper's document, which holds only publishable content. Text
written by editors becomes public once an edition is published.
"""

import uuid
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from functools import cache, partial
from html import escape
from pathlib import Path
from typing import Any

lazy import jinja2

from bot.domain.practices.images import LOGO, Picture, image_name
from bot.domain.practices.lists import with_bullets
from bot.domain.whitepaper import Edition, colours
from bot.domain.whitepaper.automatic_text.highlights import lead_sentence, whole_result
from bot.domain.whitepaper.document import CaseBox, Document
from bot.domain.whitepaper.editions import ExportFormat, PublicationKind, by_country
from bot.domain.whitepaper.markup.titled_references import with_titles
from templates.common import words as wording
from templates.common.text import safe_url
from templates.whitepaper.documents import words
from templates.whitepaper.documents.amounts import keep_amounts_together, unbreakable
from templates.whitepaper.documents.drafts import PaperDraft
from templates.whitepaper.documents.export import file_name
from templates.whitepaper.documents.graphics import europe_map
from templates.whitepaper.documents.pages import (
    language_tag,
    parse_html,
    read_front_matter,
)
from templates.whitepaper.site.published import recommendations, with_practice_titles
lazy from templates.whitepaper.documents import publications

Published = tuple[Edition, Sequence[Picture]] | None
_FOLDER = Path(__file__).parent
_MAX_FEATURED = 6
# A result is never cut, so one of more than about ten lines is left to its own page.
_MAX_CARD_RESULT = 350


def files(
    draft: PaperDraft,
    pictures: Sequence[Picture],
    published: Published,
    *,
    redacted: Edition | None = None,
) -> dict[str, bytes]:
    """Return the site's files by name; ``published`` is the public edition, if any.

    The front page quotes from ``redacted``, which is that edition without erased names.
    """
    paper = draft.document
    images = {picture.name: picture for picture in pictures}
    forms = publications.formats()
    papers = {
        kind.word: publications.files(source, kind, pictures, forms=forms)
        for kind, source in _public(draft, published)
    }
    edition = published[0] if published else None
    titled = partial(with_titles, paper=paper)
    texts = {
        box.number: titled(publications.practice_html(box), escape=escape)
        for box in paper.register
    }
    values = {
        "paper": paper,
        "language": language_tag(paper.language),
        "logo": images.get(LOGO),
        "accent": colours.accent(paper.accent),
        "tint": colours.tint,
        "safe_url": safe_url,
        "titled": titled,
        "cards": {box.number: _card(box, images) for box in paper.register},
        "kinds": PublicationKind,
        "papers": papers,
        "featured": _featured(paper),
        **_edition_values(redacted or edition, paper),
        **_map_values(paper),
        "searched": {key: parse_html(text).text() for key, text in texts.items()},
        "urn": lambda ref: uuid.uuid5(uuid.NAMESPACE_URL, paper.group_name + ref).urn,
    }
    names = ["index.html", "feed.xml", "site.css", "site.js"]
    if paper.register:
        names.append("practices.html")
    pages = {name: render(name, **values) for name in names}
    for box in paper.register:
        pages[f"p-{box.number}.html"] = render(
            "practice.html",
            box=box,
            text=keep_amounts_together(texts[box.number]),
            links=publications.public_links(box),
            picture=images.get(image_name(box.number)),
            **values,
        )
    encoded = {name: text.encode() for name, text in pages.items()}
    for by_name in papers.values():
        encoded |= by_name
    return encoded | {name: image.content for name, image in images.items()}


def render(name: str, **values: Any) -> str:
    """Render a template from this folder, with autoescaping."""
    return _environment().get_template(name).render(values, words=words)


@cache
def _environment() -> jinja2.Environment:
    return jinja2.Environment(
        loader=jinja2.FileSystemLoader(_FOLDER),
        autoescape=True,
        undefined=jinja2.StrictUndefined,
        trim_blocks=True,
        keep_trailing_newline=True,
    )


def _card(box: CaseBox, images: Mapping[str, Picture]) -> dict[str, Any]:
    result = with_bullets(whole_result(box))
    if len(result) > _MAX_CARD_RESULT:
        result = ""
    return {
        "lead": unbreakable(lead_sentence(box)),
        "result": unbreakable(result),
        "picture": images.get(image_name(box.number)),
    }


def _featured(paper: Document) -> list[CaseBox]:
    """Return the front page's practices, taken from each main theme in turn."""
    boxes = [box for box in paper.register if box.may_be_highlighted]
    seen = Counter[tuple[str, ...]]()
    turns = {}
    for box in boxes:
        theme = box.content.themes[:1]
        turns[box.number] = seen[theme]
        seen[theme] += 1
    chosen = sorted(turns, key=lambda number: turns[number])[:_MAX_FEATURED]
    return [box for box in boxes if box.number in chosen]


def _map_values(paper: Document) -> dict[str, Any]:
    return {
        "countries": by_country(paper),
        "named": sorted((wording.country(code), code) for code in by_country(paper)),
        "europe": europe_map.outlines(),
    }


def _edition_values(edition: Edition | None, paper: Document) -> dict[str, Any]:
    if edition is None:
        return {"edition": None, "recommendations": []}
    cover, _ = read_front_matter(edition.markdown)
    return {
        "edition": edition,
        "edition_page": file_name(edition.version, ExportFormat.HTML),
        "cover": cover,
        "recommendations": recommendations(edition),
        "with_practice_titles": partial(with_practice_titles, edition, paper),
    }


def _public(
    draft: PaperDraft, published: Published
) -> Iterator[tuple[PublicationKind, PaperDraft]]:
    # Readers can only look up a published version, so no other is cited.
    version = ""
    if published and published[0].fingerprint == draft.fingerprint:
        version = published[0].version
    current = replace(draft, edition=replace(draft.edition, version=version))
    if draft.document.register:
        yield PublicationKind.BOOKLET, current
        if version:
            yield PublicationKind.POSITION, current
    if published:
        edition, pictures = published
        yield (
            PublicationKind.REPORT,
            replace(draft, edition=edition, pictures=(*pictures,)),
        )
