"""The public collection as static pages: they ask nobody else for anything.

They are made of the document, which holds only what may be printed. What editors write
by hand is public once it is published.
"""

import re
import uuid
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from functools import cache
from pathlib import Path
from typing import Any

from jinja2 import Environment, FileSystemLoader, StrictUndefined

from bot.domain.pictures import LOGO, Picture, name_of
from bot.domain.whitepaper import Edition
from bot.domain.whitepaper.document import CaseBox
from bot.domain.whitepaper.publications import Publication, by_country
from templates.documents import Draft, excerpts, publications, words, writing
from templates.documents.pages import language_tag, read_tree, render_fragment

Published = tuple[Edition, Sequence[Picture]] | None
_FOLDER = Path(__file__).parent
_HEADING = re.compile(r"\A#+ .*\n")


def files(
    draft: Draft, pictures: Sequence[Picture], published: Published
) -> dict[str, bytes]:
    """Return all files by name; ``published`` is the edition that all may read."""
    paper, known = draft.document, {each.name: each for each in pictures}
    papers = dict(_papers(draft, pictures, published))
    texts = {box.number: _text(box) for box in paper.register}
    values = {
        "paper": paper,
        "language": language_tag(paper.language),
        "logo": known.get(LOGO),
        "papers": papers,
        "countries": by_country(paper),
        "named": sorted((words.country(code), code) for code in by_country(paper)),
        "europe": [
            line.split()
            for line in (_FOLDER / "europe.txt").read_text().splitlines()
            if not line.startswith("#")
        ],
        "searched": {key: read_tree(text).text() for key, text in texts.items()},
        "urn": lambda ref: uuid.uuid5(uuid.NAMESPACE_URL, paper.group_name + ref).urn,
    }
    names = ("index.html", "feed.xml", "site.css", "site.js")
    made = {name: render(name, **values) for name in names}
    for box in paper.register:
        made[f"p-{box.number}.html"] = render(
            "practice.html",
            box=box,
            text=texts[box.number],
            links=excerpts.public_links(box),
            picture=known.get(name_of(box.number)),
            **values,
        )
    found = {name: text.encode() for name, text in made.items()}
    found |= {name: data for each in papers.values() for name, data in each.items()}
    return found | {name: each.content for name, each in known.items()}


def render(name: str, **values: Any) -> str:
    """Return a page of this folder; every value in it is escaped."""
    return _environment().get_template(name).render(values, words=words)


@cache
def _environment() -> Environment:
    return Environment(
        loader=FileSystemLoader(_FOLDER),
        autoescape=True,
        undefined=StrictUndefined,
        trim_blocks=True,
        keep_trailing_newline=True,
    )


def _text(box: CaseBox) -> str:
    """Return a practice as the paper prints it, without what leads into the paper."""
    template = writing.environment().get_template("case_box.md")
    alone = replace(box, carries=(), references=())
    return render_fragment(_HEADING.sub("", template.render(box=alone)))


def _papers(
    draft: Draft, pictures: Sequence[Picture], published: Published
) -> Iterator[tuple[str, Mapping[str, bytes]]]:
    made = {Publication.BOOKLET: draft} if draft.document.register else {}
    if published:
        edition, drawn = published
        if made and edition.fingerprint == draft.fingerprint:
            made[Publication.POSITION] = draft
        made[Publication.REPORT] = replace(draft, edition=edition, pictures=(*drawn,))
    forms = publications.formats()
    for kind, each in made.items():
        yield kind.word, publications.files(each, kind, pictures, forms=forms)
