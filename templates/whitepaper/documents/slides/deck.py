"""What the slides say.

A statement or a result is shown whole or left to the notes, because cutting it could
drop the condition that it depends on.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from importlib.util import find_spec
from itertools import groupby

from bot.domain.common.errors import NotFoundError, NotInstalledError
from bot.domain.common.files.html_tree import HtmlElement
from bot.domain.practices.images import LOGO, Picture
from bot.domain.whitepaper import Section, colours, prose
from bot.domain.whitepaper.document import CaseBox, Document
from bot.domain.whitepaper.editions import key_message_sections
from templates.common import words as wording
from templates.whitepaper.documents import summaries, words
from templates.whitepaper.documents.graphics.locator_map import locator
from templates.whitepaper.documents.slides import (
    key_messages,
    layouts,
    practices,
    recommendations,
)
from templates.whitepaper.documents.slides.fitting import (
    even_parts,
    first_that_fits,
    fits,
)
from templates.whitepaper.documents.slides.layouts import Paragraph, Slide, Style
from templates.whitepaper.documents.slides.texts import (
    joined,
    labelled,
    paragraphs,
    speaker_notes,
)
lazy from templates.whitepaper.documents.slides import powerpoint


def render(
    paper: Document, pictures: Sequence[Picture], numbers: Collection[int]
) -> bytes:
    """Return a presentation of the given practices, or else of the whole paper.

    Raises:
        NotFoundError: One of the practices is not in the paper.
        NotInstalledError: python-pptx is not installed.
    """
    if find_spec("pptx") is None:
        raise NotInstalledError("Slides are", extra="pptx")
    boxes = [_find_practice(paper, number) for number in numbers]
    by_name = {picture.name: picture for picture in pictures}
    if not boxes:
        return powerpoint.write(paper, _whole_paper(paper, by_name))
    slides = [practices.slide(paper, box, by_name) for box in boxes]
    return powerpoint.write(paper, [_cover(paper, by_name.get(LOGO)), *slides])


def _whole_paper(paper: Document, pictures: Mapping[str, Picture]) -> Iterator[Slide]:
    markdown = [
        summaries.printed_text(paper, part) for part in key_message_sections(paper)
    ]
    # Without recommendations, the automatic summary only lists the contents.
    if not markdown and paper.recommendations:
        markdown = [summaries.printed_summary(paper)]
    sections = [*map(key_messages.blocks_of, markdown)]
    notes = speaker_notes(
        paper, *(key_messages.plain(block) for blocks in sections for block in blocks)
    )
    yield _cover(paper, pictures.get(LOGO))._replace(notes=notes)
    if paper.clusters or paper.objectives:
        yield _group(paper)
    for slide in _summary(paper, sections):
        yield slide._replace(notes=notes)
    if paper.groups_recommendations:
        yield from recommendations.overview(paper)
    for item in paper.recommendations:
        yield recommendations.slide(paper, item)
    for box in practices.selected(paper, pictures):
        yield practices.slide(paper, box, pictures)
    yield _contact(paper, pictures.get(LOGO))


def _cover(paper: Document, logo: Picture | None) -> Slide:
    status = "" if paper.status == "published" else words.STATUSES.get(paper.status)
    day = joined(wording.long_date(paper.as_of), status)
    texts = {
        "Title": paragraphs(paper, paper.title),
        "Subtitle": paragraphs(paper, words.subtitle(paper)),
        "Text": paragraphs(paper, paper.group_name, Style.LEAD)
        + paragraphs(paper, day),
    }
    return Slide(layouts.COVER, texts, picture=logo)


def _group(paper: Document) -> Slide:
    names = sorted(profile.cluster.name for profile in paper.clusters)
    codes = {profile.cluster.country for profile in paper.clusters} - {""}
    picture = locator(codes, colours.accent(paper.accent))
    layout = layouts.GROUP_WITH_MAP if picture else layouts.GROUP
    purpose = paragraphs(paper, paper.objectives)
    members = labelled(paper, "Members" if names[1:] else "Member", "\n".join(names))
    countries = labelled(
        paper, "Countries", wording.sentence_case(words.countries(codes, most=30))
    )
    choices = (purpose + members, purpose + countries, purpose, members, countries)
    texts = {
        "Topic": paragraphs(paper, paper.group_name),
        "Title": paragraphs(paper, "Who we are"),
        "Text": first_that_fits(layout.frames["Text"], *choices),
        "Caption": paragraphs(paper, f"Based in {words.countries(codes, most=1)}"),
    }
    counts = {
        "member cluster": len(names),
        "practice": len(paper.register),
        "recommendation": paper.counts.recommendations,
    }
    figures = [wording.count(count, noun) for noun, count in counts.items() if count]
    for index, figure in enumerate(figures, start=1):
        number, _, noun = figure.partition(" ")
        texts[f"Figure {index}"] = [
            Paragraph(number, Style.LEAD),
            Paragraph(noun, Style.DETAIL),
        ]
    return Slide(
        layout, texts, speaker_notes(paper, paper.objectives, "\n".join(names)), picture
    )


def _summary(paper: Document, sections: Sequence[list[HtmlElement]]) -> Iterator[Slide]:
    for section in key_message_sections(paper):
        if opening := _opening(paper, section):
            yield opening
    for messages in map(key_messages.find, sections):
        if not _only_repeat_overview(paper, messages):
            yield from _messages(paper, messages)


def _opening(paper: Document, section: Section) -> Slide | None:
    """Return a slide with as many of a section's opening paragraphs as fit."""
    shown: list[Paragraph] = []
    printed = summaries.printed_text(paper, section)
    for text in key_messages.opening(printed, paper.written_text(section)):
        longer = shown + paragraphs(paper, text)
        if not fits(layouts.OPENING.frames["Statement"], longer):
            break
        shown = longer
    texts = {"Title": [Paragraph("In brief")], "Statement": shown}
    return Slide(layouts.OPENING, texts) if shown else None


def _only_repeat_overview(
    paper: Document, messages: Sequence[key_messages.Message]
) -> bool:
    """Whether the messages are just the recommendations, which appear twice anyway."""

    def comparable(text: str) -> str:
        lines = [line.text for line in paragraphs(paper, text)]
        return " ".join(lines).casefold().rstrip(".")

    advice = {
        comparable(item.recommendation.statement) for item in paper.recommendations
    }
    shown = {comparable(f"{item.statement} {item.explanation}") for item in messages}
    return paper.groups_recommendations and shown == advice


def _messages(
    paper: Document, messages: Sequence[key_messages.Message]
) -> Iterator[Slide]:
    frames = layouts.ROWS[0].frames
    for (heading, introduction), run in groupby(messages, key=lambda item: item[:2]):
        topic = paragraphs(
            paper, prose.sentences(introduction)[-1] if introduction else ""
        )
        rows = [
            paragraphs(paper, item.statement, Style.LEAD)
            + paragraphs(paper, item.explanation)
            for item in run
        ]
        if not fits(frames["Topic"], topic):
            rows.insert(0, topic)
            topic = []
        for page in _pages([row for row in rows if fits(frames["Text 1"], row)]):
            texts = {f"Text {index}": row for index, row in enumerate(page, start=1)}
            texts |= {"Topic": topic, "Title": paragraphs(paper, heading)}
            yield Slide(layouts.ROWS[len(page) - 1], texts)


def _pages(rows: list[list[Paragraph]]) -> list[list[list[Paragraph]]]:
    """Divide messages over as few slides as they fit on."""
    most = sum(
        all(fits(layout.frames["Text 1"], row) for row in rows)
        for layout in layouts.ROWS
    )
    return [rows[part] for part in even_parts(len(rows), most)]


def _contact(paper: Document, logo: Picture | None) -> Slide:
    contact = joined(*paper.contact.splitlines())
    if paper.chair and not contact:
        contact = joined(
            f"{paper.chair.name}, which chairs the group", paper.chair.website
        )
    texts = {
        "Title": paragraphs(paper, "Contact" if contact else "Thank you"),
        "Subtitle": paragraphs(paper, contact),
        "Text": paragraphs(paper, paper.group_name, Style.LEAD)
        + paragraphs(paper, f"The full texts and sources are in “{paper.title}”."),
    }
    return Slide(layouts.CONTACT, texts, picture=logo)


def _find_practice(paper: Document, number: int) -> CaseBox:
    box = next((box for box in paper.register if box.number == number), None)
    if box is None:
        reason = (
            "Slides can only show practices that have been accepted and whose authors "
            "have agreed to publication, unless an editor has left them out."
        )
        raise NotFoundError(f"P-{number} isn't in the paper. {reason}")
    return box
