"""Publications derived from the paper: position paper, booklet and slides (PPTX).

The first two are rendered as Markdown and then converted like the paper itself.
"""

import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import replace

from bot.domain.common.errors import NotFoundError
from bot.domain.common.sentences import sentence_spans
from bot.domain.common.text import normalise_line, shorten
from bot.domain.practices import is_slack_message
from bot.domain.practices.content import FIELDS, FORMATTABLE, LABELS
from bot.domain.practices.images import Picture, image_name
from bot.domain.practices.lists import bold_subheadings, list_markdown
from bot.domain.practices.texts import readable_text
from bot.domain.whitepaper.automatic_text.highlights import (
    OMISSION,
    description_without_result,
    lead_sentence,
    ranked_results,
    short_result,
    top_results,
    whole_result,
)
from bot.domain.whitepaper.document import CaseBox, Document
from bot.domain.whitepaper.editions import (
    MAP,
    ExportFormat,
    PublicationKind,
    Stamp,
    by_country,
    key_message_sections,
    position_paper_practices,
    sorted_recommendations,
)
from bot.domain.whitepaper.markup.markers import with_section_markers
from bot.domain.whitepaper.outline import default_title
from bot.domain.whitepaper.prose import is_covered
from templates.common import words as wording
from templates.common.rich_text import markdown_rich
from templates.common.text import (
    Markdown,
    markdown_block,
    markdown_inline,
    safe_url,
    slug,
)
from templates.whitepaper.documents import fact_sheets, pdf, summaries, words
from templates.whitepaper.documents.drafts import PaperDraft
from templates.whitepaper.documents.export import export, file_name
from templates.whitepaper.documents.paper_markdown import (
    environment,
    front_matter,
    practice_text,
    with_bold_subheadings,
)
from templates.whitepaper.documents.sanitised_html import (
    render_generated,
    sanitise,
)
from templates.whitepaper.documents.slides import deck
from templates.whitepaper.documents.word_export import word

# Up to _MAX_WITH_RESULTS practices are listed with their results. A booklet page holds
# _PAGE_CHARS characters, or _PAGE_CHARS_WITH_PICTURE with an image.
_MAX_WITH_RESULTS = 12
_PAGE_CHARS = 2200
_PAGE_CHARS_WITH_PICTURE = 1300
_LINE_END_CHARS = 50  # most of a line may stay empty
_SHEET_FIELDS = ("problem", "description", "evidence", "difficulties", "transfer")
_BOX_FRAME = re.compile(r"(?s)\A<article.*?</h\d>|</article>\Z")
_MAX_RESULT_SHARE = 0.75
_SEE_PAPER = "See the white paper for the full results."
_NO_CONTENT = (
    "There's nothing to include yet. Accept a practice first: /practice review lists "
    "those waiting for review."
)


def formats() -> Sequence[ExportFormat]:
    """Return the reader formats whose libraries are installed."""
    extras = {
        ExportFormat.PDF: pdf.is_available(),
        ExportFormat.DOCX: word.is_available(),
    }
    return [
        *(form for form, is_installed in extras.items() if is_installed),
        ExportFormat.HTML,
    ]


def files(
    draft: PaperDraft,
    kind: PublicationKind,
    pictures: Sequence[Picture],
    *,
    forms: Iterable[ExportFormat],
    numbers: Collection[int] = (),
) -> dict[str, bytes]:
    """Return a publication's files by name; ``numbers`` selects practices for slides.

    Raises:
        NotFoundError: There is no content, or no such practice.
        UnavailableError: The library for a format is not installed.
    """
    paper = draft.document
    name = f"{slug(kind.word)}-"
    has_words = key_message_sections(paper) or sorted_recommendations(paper)
    is_empty = not paper.register and (kind is PublicationKind.BOOKLET or not has_words)
    # Editors may start from an empty draft of the paper itself.
    if is_empty and kind is not PublicationKind.REPORT:
        raise NotFoundError(_NO_CONTENT)
    if kind is PublicationKind.SLIDES:
        slides = deck.render(paper.numbered_consecutively(), pictures, numbers)
        name += "".join(f"p-{number}-" for number in [*numbers][:5])
        return {file_name(draft.version, "pptx", name): slides}
    text = draft.markdown
    if kind is not PublicationKind.REPORT:
        text = markdown(draft, kind, pictures)
    if kind is PublicationKind.BOOKLET:
        pictures = [*pictures, *fact_sheets.maps(paper).values()]
    edition = replace(draft.edition, markdown=text)
    available = {picture.name: picture for picture in (*draft.pictures, *pictures)}
    images = [picture for picture in available.values() if picture.name in text]
    by_name = {}
    for form in forms:
        exported = export(edition, form, pictures=images)
        by_name[file_name(draft.version, form, name)] = exported.content
    # Markdown only links to its images.
    if any(name.endswith(".md") for name in by_name):
        by_name |= {image.name: image.content for image in images}
    return by_name


def markdown(
    draft: PaperDraft, kind: PublicationKind, pictures: Sequence[Picture]
) -> str:
    """Return the position paper or booklet as Markdown, without empty sections."""
    paper = draft.document
    maps = {}
    if kind is PublicationKind.BOOKLET:
        paper = paper.numbered_consecutively()
        maps = fact_sheets.maps(paper)
    stamp = Stamp(version=draft.version, as_of=draft.as_of)
    images = {picture.name: picture for picture in pictures}
    title = paper.title
    if paper.has_default_title:
        title = default_title(paper.group_name, kind.word)
    values = {
        "paper": paper,
        "stamp": stamp,
        "kind": kind,
        "title": title,
        "gist": lambda box: _gist(box, paper),
        "advice": sorted_recommendations(paper),
        "listed": position_paper_practices(paper),
        "countries": {
            wording.country(code): boxes for code, boxes in by_country(paper).items()
        },
        "picture": lambda number: _image(images.get(image_name(number))),
        "locator": lambda box: _image(maps.get(box.content.country)),
        "overview_map": _image(
            next((p for p in draft.pictures if p.name == MAP), None)
        ),
        "key_facts": fact_sheets.key_facts,
        "told": lambda box: _sheet_texts(
            box, has_picture=image_name(box.number) in images
        ),
        "public_links": public_links,
    }
    cover, body = (
        environment().get_template(f"publications/{name}.md").render(values).strip()
        for name in ("cover", kind)
    )
    opening = _opening(paper) if kind is PublicationKind.POSITION else []
    head = front_matter(paper, stamp, layout=kind, title=title)
    text = "\n\n".join(filter(None, [cover, *opening, body, *_notices(paper)]))
    return f"{head}\n\n{paper.numbering.apply(text)}\n"


def _image(picture: Picture | None) -> Markdown:
    if picture is None:
        return Markdown("")
    return Markdown(f"![{markdown_inline(picture.alt)}]({picture.name})")


def _sheet_texts(box: CaseBox, *, has_picture: bool) -> Mapping[str, str]:
    """Return a fact sheet's texts by label: as in the paper, or cut to fit a page."""
    limit = _PAGE_CHARS_WITH_PICTURE if has_picture else _PAGE_CHARS
    names = [name for name in _SHEET_FIELDS if getattr(box.content, name)]
    if box.content.evidence and box.repeats_result:
        names.remove("evidence")
    whole = "".join(readable_text(box.content, name) for name in names)
    if _size(whole) <= limit:
        return {LABELS[name]: practice_text(box.content, name) for name in names}
    cut = main_texts(box, limit, box.content.summary)
    texts = {}
    for label, text in cut.items():
        rich = list_markdown(text, bold_subheadings(box.content))
        texts[label] = markdown_rich(rich) if rich else markdown_block(text)
    if description := texts.get(LABELS["description"]):
        texts[LABELS["description"]] = with_bold_subheadings(description)
    return texts


def _size(text: str) -> int:
    return len(text) + _LINE_END_CHARS * text.count("\n")


def _opening(paper: Document) -> list[str]:
    """Return the summary: the group's key messages, or else the introduction."""
    sections = [
        replace(section, body=summaries.printed_text(paper, section))
        for section in key_message_sections(paper)
    ]
    texts = [*map(with_section_markers, sections)] or [summaries.introduction(paper)]
    return ["## Summary", *texts] if any(texts) else []


def _notices(paper: Document) -> list[str]:
    """Return the editors' notes on the paper: a disclaimer covers its excerpts too."""
    return [
        f"## About the white paper\n\n{with_section_markers(section)}"
        for section in paper.sections
        if section.key == "colophon" and section.has_words
    ]


def _gist(box: CaseBox, paper: Document) -> str:
    """Summarise a practice in a line or two, with a result if the list is short."""
    ranked = ranked_results([box]) if len(paper.register) <= _MAX_WITH_RESULTS else []
    results = top_results(ranked, language=paper.language, limit=1)
    quotes = [result.quote for result in results]
    if not box.may_be_highlighted:  # the opening alone would read like a success
        quotes = [short_result(box)]
    first = lead_sentence(box)
    parts = [first, *(quote for quote in quotes if not is_covered(quote, first))]
    return " ".join(words.full_stop(part) for part in parts if part)


def main_texts(box: CaseBox, limit: int, summary: str = "") -> Mapping[str, str]:
    """Return a practice's main texts by heading, cut to ``limit`` characters in all.

    The result is never cut. It is omitted if it only repeats the ``summary``.
    """
    result = whole_result(box)
    if is_covered(result, summary):
        result = ""
    elif _size(result) > limit * _MAX_RESULT_SHARE:
        result = _SEE_PAPER
    limit -= _size(result)
    texts = {name: readable_text(box.content, name) for name in FORMATTABLE}
    texts |= {"description": description_without_result(box), "evidence": result}
    others = [name for name in texts if name != "evidence"]
    for index, name in enumerate(sorted(others, key=lambda name: _size(texts[name]))):
        texts[name] = _truncate(texts[name], limit // (len(others) - index))
        limit -= _size(texts[name])
    return {FIELDS[name].label.text: text for name, text in texts.items() if text}


def _truncate(text: str, limit: int) -> str:
    """Return the whole sentences that fit, or cut mid-sentence if they are too few."""
    if _size(text) <= limit:
        return text
    for _, end in reversed([*sentence_spans(text)]):
        excerpt = f"{text[:end]} {OMISSION}"
        is_whole = text[end - 1] in ".!?" or text.startswith(("\n• ", "\n- "), end)
        if is_whole and limit / 2 < _size(excerpt) <= limit:
            return excerpt
    return shorten(normalise_line(text), limit)


def public_links(box: CaseBox) -> Sequence[str]:
    """Return the links that readers outside the group can open."""
    urls = (safe_url(link) for link in box.content.links if not is_slack_message(link))
    return [url for url in urls if url]


def practice_html(box: CaseBox) -> str:
    """Return a practice as standalone HTML, without links into the paper."""
    alone = replace(box, carries=(), references=())
    text = environment().get_template("case_box.md").render(box=alone)
    return sanitise(_BOX_FRAME.sub("", render_generated(text, groups_parts=True).html))
