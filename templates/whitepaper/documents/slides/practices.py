"""The slides on practices: which ones to show, each with its picture and result."""

from collections.abc import Collection, Iterator, Mapping
from itertools import islice

from bot.domain.practices.content import FORMATTABLE, LABELS
from bot.domain.practices.images import Picture, image_name
from bot.domain.practices.texts import readable_text
from bot.domain.whitepaper import colours, prose
from bot.domain.whitepaper.automatic_text import highlights
from bot.domain.whitepaper.document import CaseBox, Document
from templates.whitepaper.documents import fact_sheets, words
from templates.whitepaper.documents.graphics.locator_map import locator
from templates.whitepaper.documents.slides import layouts
from templates.whitepaper.documents.slides.fitting import (
    best_scale,
    first_in_large_type,
    fits,
)
from templates.whitepaper.documents.slides.layouts import Paragraph, Slide, Style
from templates.whitepaper.documents.slides.texts import (
    SEE_PAPER,
    joined,
    labelled,
    note,
    paragraphs,
    practice_paragraphs,
    speaker_notes,
)

_MAX_PRACTICES = 6
_MAX_PARTS = 12
# About five lines; an audience will not read more of a text that is cut anyway.
_MAX_EXCERPT = 520
# A longer text needs the room more than the map does.
_MAX_BESIDE_MAP = 500
# Any smaller, a result would stand out less than the text above it.
_MIN_RESULT_SCALE = 0.8
_RESULTS = "Reported results"


def selected(paper: Document, pictures: Collection[str]) -> list[CaseBox]:
    """Prefer practices with a result and a picture, from as many themes as possible."""
    ranked = highlights.ranked_results(paper.register)
    top = highlights.top_results(ranked, language=paper.language, limit=len(ranked))
    ranks = {result.box.number: rank for rank, result in enumerate(top)}

    def priority(box: CaseBox) -> tuple[bool, int]:
        return image_name(box.number) not in pictures, ranks.get(box.number, len(top))

    with_results = [box for box in paper.register if box.content.evidence]
    best = sorted(with_results or paper.register, key=priority)
    best_of_theme = {box.themes[:1]: box for box in reversed(best)}
    best.sort(key=lambda box: best_of_theme[box.themes[:1]] is not box)
    return [box for box in paper.register if box in best[:_MAX_PRACTICES]]


def slide(paper: Document, box: CaseBox, pictures: Mapping[str, Picture]) -> Slide:
    """Return a practice's slide; without a picture, a short one shows a map."""
    content = box.content
    parts = {name: readable_text(content, name) for name in FORMATTABLE}
    parts["evidence"] = highlights.whole_result(box)
    picture = pictures.get(image_name(box.number))
    is_short = len(content.summary or parts["description"]) <= _MAX_BESIDE_MAP
    if not picture and is_short and _large_result(paper, box, has_picture=True):
        picture = locator([content.country or ""], colours.accent(paper.accent))
    layout, texts = _body(paper, box, has_picture=bool(picture))
    texts["Topic"] = paragraphs(paper, _topic(box))
    texts["Title"] = paragraphs(paper, content.title)
    if content.evidence_level:
        parts["evidence_level"] = content.evidence_level.word
    parts["difficulties"] = content.difficulties or ""
    parts["interest_disclosure"] = content.interest_disclosure
    notes = [note(LABELS[name], text) for name, text in parts.items()]
    return Slide(layout, texts, speaker_notes(paper, content.summary, *notes), picture)


def _topic(box: CaseBox) -> str:
    facts = fact_sheets.key_facts(box)
    lead = box.content.organisation if box.has_lead else ""
    place = words.place(box.content)
    if words.ends_with_place(lead, place):
        place = ""
    contributor = facts.get("Contributed by") if box.submitted_by else ""
    credit = f"Contributed by {contributor}" if contributor else ""
    return joined(words.reservations(box) or "In practice", lead, place, credit)


def _large_result(
    paper: Document, box: CaseBox, *, has_picture: bool
) -> list[Paragraph]:
    """Return the text of the result's box, or nothing if it would need small type."""
    result = practice_paragraphs(paper, box, highlights.whole_result(box), Style.LEAD)
    text = [Paragraph(_RESULTS, Style.DETAIL), *result]
    scale = best_scale(layouts.PRACTICES[has_picture, True].frames["Result"], text)
    return text if scale and scale >= _MIN_RESULT_SCALE else []


def _body(
    paper: Document, box: CaseBox, *, has_picture: bool
) -> tuple[layouts.Layout, dict[str, list[Paragraph]]]:
    """Choose a layout: a short result is set large, and a long one follows the text."""
    result = highlights.whole_result(box)
    large = _large_result(paper, box, has_picture=has_picture)
    choices = [*_descriptions(paper, box)]
    layout = layouts.PRACTICES[has_picture, True]
    if result and large:
        text = first_in_large_type(layout.frames["Text"], *choices)
        return layout, {"Text": text, "Result": large}
    layout = layouts.PRACTICES[has_picture, False]
    frame = layout.frames["Text"]
    ending = _part(paper, box, _RESULTS, result)
    if not fits(frame, choices[-1] + ending):
        ending = labelled(paper, _RESULTS, SEE_PAPER)
    texts = [choice + ending for choice in choices]
    # Shorten the description before shrinking the result.
    full_size = [text for text in texts[:-1] if (best_scale(frame, text) or 0) >= 1]
    text = first_in_large_type(frame, *full_size, *texts)
    return layout, {"Text": text}


def _descriptions(paper: Document, box: CaseBox) -> Iterator[list[Paragraph]]:
    """Yield ways to describe a practice, the fullest first."""
    content = box.content
    description = highlights.description_without_result(box)
    problem = _part(paper, box, LABELS["problem"], readable_text(content, "problem"))
    excerpts = [
        _approach(paper, box, f"{opening} {highlights.OMISSION}")
        for opening in reversed([*islice(_openings(description), _MAX_PARTS)])
        if len(opening) <= _MAX_EXCERPT and opening.split() != description.split()
    ]
    if problem and description:
        yield problem + _approach(paper, box, description)
        yield from (problem + excerpt for excerpt in excerpts)
    if summary := paragraphs(paper, content.summary):
        yield summary
    yield _approach(paper, box, description)
    yield from excerpts
    yield [Paragraph(SEE_PAPER)]


def _openings(text: str) -> Iterator[str]:
    """Yield a text up to the end of each of its sentences."""
    opening = ""
    for line in text.splitlines():
        for sentence in prose.sentences(line):
            opening += f" {sentence}"
            if sentence.endswith((".", "!")):
                yield opening
        opening += "\n"


def _part(paper: Document, box: CaseBox, label: str, text: str) -> list[Paragraph]:
    lines = practice_paragraphs(paper, box, text)
    return paragraphs(paper, label, Style.LABEL) + lines if lines else []


def _approach(paper: Document, box: CaseBox, text: str) -> list[Paragraph]:
    """Return a description under its own subheadings, or else under its label."""
    lines = practice_paragraphs(paper, box, text)
    headings = prose.subheadings([line.text for line in paragraphs(paper, text)])
    if not headings:
        return _part(paper, box, LABELS["description"], text)
    return [
        line._replace(style=Style.LABEL) if line.text in headings else line
        for line in lines
    ]
