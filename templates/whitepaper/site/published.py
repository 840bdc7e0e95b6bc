"""What the front page quotes from the published edition.

It is read from the edition's text, because the records may have changed since.
"""

import re
from collections import defaultdict
from typing import NamedTuple

from bot.domain.common.files.html_tree import HtmlElement
from bot.domain.whitepaper import Edition
from bot.domain.whitepaper.document import Document
from bot.domain.whitepaper.numbering import CONSECUTIVE_NUMBER, Numbering
from templates.whitepaper.documents.pages import parse_html, render_content

_NUMBER_IN_TITLE = re.compile(r"^Recommendation \d+[:.]? | \(Recommendation \d+\)$")


class PublishedRecommendation(NamedTuple):
    """A recommendation in plain text; ``anchor`` is its id in the edition's page."""

    anchor: str
    title: str
    statement: list[str]
    addressees: str
    dissent: str


def recommendations(edition: Edition) -> list[PublishedRecommendation]:
    """Return an edition's recommendations in reading order."""
    page = parse_html(render_content(edition.markdown).main)
    boxes = [box for box in page.find("article") if box.kind == "advice"]
    # Editions of earlier releases were printed with the group's own numbers.
    numbering = Numbering(tuple(_heading(box).anchor.upper() for box in boxes))
    return [_read(box, numbering) for box in boxes]


def with_practice_titles(edition: Edition, paper: Document, text: str) -> str:
    """Replace an edition's "Practice 1" with its title, if it is still public."""
    numbering = Numbering.of_edition(edition.markdown)
    titles = {box.ref: f"“{box.content.title}”" for box in paper.register}
    return CONSECUTIVE_NUMBER.sub(
        lambda match: titles.get(numbering.restore(match[0]), match[0]), text
    )


def _heading(box: HtmlElement) -> HtmlElement:
    return next(box.elements())


def _parts(box: HtmlElement) -> dict[str, list[str]]:
    """Return a box's paragraphs by the bold label before them, if there is one."""
    parts = defaultdict(list)
    label = ""
    for block in box.find("p", "li"):
        parts[label].append("")
        for child in block.children:
            if isinstance(child, str):
                parts[label][-1] += child
            elif child.tag == "strong":
                label = child.text().rstrip(".:")
                parts[label].append("")
            elif child.tag != "p":  # a list item's paragraphs are found separately
                parts[label][-1] += child.text()
    return parts


def _read(box: HtmlElement, numbering: Numbering) -> PublishedRecommendation:
    parts = _parts(box)

    def texts(label: str) -> list[str]:
        return [numbering.apply(text.strip()) for text in parts[label] if text.strip()]

    heading = _heading(box)
    return PublishedRecommendation(
        anchor=heading.anchor,
        title=_NUMBER_IN_TITLE.sub("", numbering.apply(heading.text())),
        statement=texts(""),
        addressees=" ".join(texts("Addressed to")),
        dissent=" ".join(texts("Dissenting opinion")),
    )
