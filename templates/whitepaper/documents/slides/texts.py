"""Turns the records' texts into paragraphs and notes without the group's numbers."""

import re

from bot.domain.common.text import normalise_line
from bot.domain.practices.lists import bold_subheadings, with_bullets
from bot.domain.whitepaper.document import CaseBox, Document
from bot.domain.whitepaper.markup.titled_references import with_titles
from templates.whitepaper.documents.amounts import unbreakable
from templates.whitepaper.documents.slides.layouts import Paragraph, Style

SEE_PAPER = "The full text is in the white paper."
# An audience cannot look up "(P-4)", or a practice by its number.
_CITATION = re.compile(r" \((?:[PR]-\d+(?:, | and )?)+\)|, P-\d+(?=\): “)")


def paragraphs(
    paper: Document, text: str | None, style: Style = Style.TEXT
) -> list[Paragraph]:
    """Return a paragraph for each line of a text."""
    lines = map(normalise_line, _for_audience(paper, text or "").splitlines())
    return [Paragraph(unbreakable(line), style) for line in lines if line]


def practice_paragraphs(
    paper: Document, box: CaseBox, text: str, style: Style = Style.TEXT
) -> list[Paragraph]:
    """Return a practice's text with its bullets and subheadings."""
    headings = bold_subheadings(box.content)
    result = []
    for line in with_bullets(text).splitlines():
        if line.startswith("• "):
            result += paragraphs(paper, line.removeprefix("• "), Style.BULLET)
        else:
            result += paragraphs(
                paper, line, Style.LABEL if line in headings else style
            )
    return result


def labelled(paper: Document, label: str, text: str | None) -> list[Paragraph]:
    """Return a text below its label, or nothing if it is empty."""
    return (
        paragraphs(paper, label, Style.LABEL) + paragraphs(paper, text) if text else []
    )


def speaker_notes(paper: Document, *texts: str | None) -> list[str]:
    """Return the texts for a slide's notes."""
    return [_for_audience(paper, text.strip()) for text in texts if text]


def note(label: str, text: str | None) -> str:
    """Return a text after its label, or nothing if it is empty."""
    return f"{label}: {text}" if text else ""


def joined(*parts: str | None) -> str:
    """Return the known facts on one line."""
    return " · ".join(filter(None, parts))


def _for_audience(paper: Document, text: str) -> str:
    return with_titles(_CITATION.sub("", text), paper)
