"""The slides on recommendations: an overview, and each one with its evidence."""

from collections.abc import Iterator, Sequence

from bot.domain.common.capitals import capitalised
from bot.domain.whitepaper import prose
from bot.domain.whitepaper.automatic_text.highlights import whole_result
from bot.domain.whitepaper.document import CaseBox, Document, PrintedRecommendation
from templates.common import words as wording
from templates.whitepaper.documents import words
from templates.whitepaper.documents.slides import layouts
from templates.whitepaper.documents.slides.fitting import (
    even_parts,
    first_in_large_type,
    first_that_fits,
    fits,
)
from templates.whitepaper.documents.slides.layouts import Frame, Paragraph, Slide, Style
from templates.whitepaper.documents.slides.texts import (
    SEE_PAPER,
    joined,
    labelled,
    note,
    paragraphs,
    practice_paragraphs,
    speaker_notes,
)

_MAX_EVIDENCE = 3
_DISSENT = Paragraph(
    "A dissenting opinion is recorded in the white paper.", Style.DETAIL
)


def overview(paper: Document) -> Iterator[Slide]:
    """Yield the titles of the recommendations, in a column for each addressee."""
    columns = [*_overview_columns(paper)]
    topic = wording.sentence_case(
        wording.spelled(len(paper.recommendations), "recommendation")
    )
    # Those who are never the main addressee would get a nearly empty column.
    others = tuple(
        group.addressee
        for group in paper.addressees
        if group.elsewhere and not group.advice
    )
    if others:
        topic += f", some also addressed to {words.addressees(others)}"
    elif any(group.elsewhere for group in paper.addressees):
        topic += ", some with several addressees"
    for part in even_parts(len(columns), len(layouts.COLUMNS)):
        texts = {
            "Topic": [Paragraph(topic)],
            "Title": paragraphs(paper, "What we recommend"),
        }
        for index, (heading, titles) in enumerate(columns[part], start=1):
            texts[f"Heading {index}"] = paragraphs(paper, heading)
            texts[f"Text {index}"] = titles
        yield Slide(layouts.COLUMNS[len(columns[part]) - 1], texts)


def _overview_columns(paper: Document) -> Iterator[tuple[str, list[Paragraph]]]:
    frame = layouts.COLUMNS[-1].frames["Text 1"]
    for group in paper.addressees:
        if not group.advice:
            continue
        heading = _addressed((group.addressee,)) or "Further recommendations"
        column: list[Paragraph] = []
        for item in (*group.advice, *group.elsewhere):
            names = (
                _whole_title(item),
                capitalised(item.recommendation.statement),
                paper.numbering.apply(item.ref),
            )
            title = first_that_fits(
                frame, *(paragraphs(paper, name, Style.BULLET) for name in names)
            )
            if column and not fits(frame, column + title):
                yield heading, column
                column = []
            column += title
        yield heading, column


def slide(paper: Document, item: PrintedRecommendation) -> Slide:
    """Return a recommendation's slide."""
    advice = item.recommendation
    boxes = paper.boxes(item.evidence)
    layout, texts = _body(paper, item, has_evidence=bool(boxes))
    addressed = _addressed(advice.addressees)
    horizon = wording.sentence_case(words.HORIZONS.get(advice.horizon or "", ""))
    title = first_that_fits(
        layout.frames["Title"], paragraphs(paper, _whole_title(item))
    )
    number = paper.numbering.apply(item.ref)
    topic = joined(number, addressed, horizon)
    if not title or any(
        prose.repeats(title[0].text, line.text) for line in texts["Statement"]
    ):
        title = [Paragraph(addressed or "What we recommend")]
        topic = joined(number, horizon)
    texts |= {"Topic": paragraphs(paper, topic), "Title": title}
    if frame := layout.frames.get("Evidence"):
        texts["Evidence"] = _evidence(paper, boxes, frame)
    notes = speaker_notes(
        paper,
        advice.statement,
        note("Rationale", advice.rationale),
        note("Dissenting opinion", advice.dissent),
        note("Endorsed by", "; ".join(item.endorsed_by)),
        *(
            joined(box.content.title, words.reservations(box), whole_result(box))
            for box in boxes
        ),
    )
    return Slide(layout, texts, notes)


def _body(
    paper: Document, item: PrintedRecommendation, *, has_evidence: bool
) -> tuple[layouts.Layout, dict[str, list[Paragraph]]]:
    """Choose a layout: a long statement displaces the rationale, then the evidence."""
    advice = item.recommendation
    statement = paragraphs(paper, words.full_stop(capitalised(advice.statement)))
    reasons = labelled(paper, "Rationale", advice.rationale)
    dissent = labelled(paper, "Dissenting opinion", advice.dissent)
    # However little room there is, the slide must not suggest that all agreed.
    mention = [_DISSENT] if dissent else []
    layout = layouts.RECOMMENDATIONS[has_evidence, True]
    text = first_that_fits(
        layout.frames["Text"], reasons + dissent, reasons + mention, dissent
    )
    if text and fits(layout.frames["Statement"], statement):
        return layout, {"Statement": statement, "Text": text}
    tall = layouts.RECOMMENDATIONS[has_evidence, False]
    for layout in (tall, layouts.RECOMMENDATIONS[False, False]):
        if fits(layout.frames["Statement"], statement + mention):
            return layout, {"Statement": statement + mention}
    title = paragraphs(paper, _whole_title(item))
    return tall, {"Statement": [*title, Paragraph(SEE_PAPER, Style.DETAIL), *mention]}


def _evidence(
    paper: Document, boxes: Sequence[CaseBox], frame: Frame
) -> list[Paragraph]:
    """List the first practices with their results if there is room, or else by name."""
    brief = [Paragraph("Evidence", Style.LEAD)]
    full = [*brief]
    with_results = []
    by_name = []
    for count, box in enumerate(boxes[:_MAX_EVIDENCE], start=1):
        content = box.content
        name = paragraphs(paper, content.title, Style.LABEL)
        facts = joined(words.reservations(box), words.place(content))
        name += paragraphs(paper, facts, Style.DETAIL)
        brief += name
        result = whole_result(box) or content.summary
        full += name + practice_paragraphs(paper, box, result)
        more = []
        if rest := len(boxes) - count:
            further = wording.spelled(rest, "further practice")
            more = [Paragraph(f"The white paper cites {further}.", Style.DETAIL)]
        with_results.append(full + more)
        by_name.append(brief + more)
    return first_in_large_type(frame, *reversed(with_results), *reversed(by_name))


def _whole_title(item: PrintedRecommendation) -> str:
    """Return the title, unless it is a statement that was cut off to make one."""
    title = item.recommendation.title
    return "" if title.endswith("…") else capitalised(title)


def _addressed(addressees: tuple[str, ...]) -> str:
    return f"For {words.addressees(addressees)}" if any(addressees) else ""
