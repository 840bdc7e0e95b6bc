"""What the front page quotes from the published edition.

It is read from the edition's text, because the records may have changed since.
"""

import re
from collections import defaultdict
from typing import NamedTuple

from bot.domain.common.html_tree import HtmlElement
from bot.domain.whitepaper import Edition
from bot.domain.whitepaper.numbering import Numbering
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


def _heading(box: HtmlElement) -> HtmlElement:
    return next(box.elements())


def _read(box: HtmlElement, numbering: Numbering) -> PublishedRecommendation:
    parts = defaultdict(list)
    label = ""
    for block in box.find("p", "li"):
        text = block.text()
        # A paragraph without a bold label continues the part before it.
        match block.children:
            case [HtmlElement(tag="strong") as bold, *_]:
                label = bold.text().rstrip(".:")
                text = text.removeprefix(bold.text())
        parts[label].append(numbering.apply(text.strip()))
    heading = _heading(box)
    return PublishedRecommendation(
        anchor=heading.anchor,
        title=_NUMBER_IN_TITLE.sub("", numbering.apply(heading.text())),
        statement=parts[""],
        addressees=" ".join(parts["Addressed to"]),
        dissent=" ".join(parts["Dissenting opinion"]),
    )
