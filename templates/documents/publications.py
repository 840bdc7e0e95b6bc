"""The position paper and the booklet: Markdown again, and from it every format."""

from collections.abc import Collection, Iterable, Sequence
from dataclasses import replace

from bot.domain.errors import NotFoundError
from bot.domain.pictures import Picture, name_of
from bot.domain.whitepaper import Stamp, publications
from bot.domain.whitepaper.editions import Format
from bot.domain.whitepaper.markers import protect
from bot.domain.whitepaper.publications import Publication
from templates.documents import excerpts, pdf, slides, word, words
from templates.documents.drafting import Draft
from templates.documents.exporting import export, file_name
from templates.documents.writing import environment, front_matter
from templates.text import Markdown, markdown_inline, slug

# How many characters a page of the booklet has room for, without and with a picture.
_ROOM, _BELOW_PICTURE = 2000, 1100
_NOTHING = (
    "There is nothing to print yet. Accept a practice first: /practice review shows "
    "what waits."
)


def formats() -> Sequence[Format]:
    """Return the formats for readers that can be made here."""
    extras = {Format.PDF: pdf.is_available(), Format.DOCX: word.is_available()}
    return [*(form for form, is_there in extras.items() if is_there), Format.HTML]


def files(
    draft: Draft,
    kind: Publication,
    pictures: Sequence[Picture],
    *,
    forms: Iterable[Format],
    numbers: Collection[int] = (),
) -> dict[str, bytes]:
    """Return a publication as files by name; ``numbers`` are practices for slides.

    Raises:
        NotFoundError: there is nothing to print, or not such a practice.
        UnavailableError: what writes a format is not installed.
    """
    paper, name = draft.document, f"{slug(kind.word)}-"
    has_words = publications.messages(paper) or publications.advice(paper)
    is_empty = not paper.register and (kind is Publication.BOOKLET or not has_words)
    if is_empty and kind is not Publication.REPORT:  # editors begin with an empty one
        raise NotFoundError(_NOTHING)
    if kind is Publication.SLIDES:
        made = slides.render(paper, pictures, numbers)
        name += "".join(f"p-{each}-" for each in [*numbers][:5])
        return {file_name(draft.version, "pptx", name): made}
    text = draft.markdown
    if kind is not Publication.REPORT:
        text = markdown(draft, kind, pictures)
    edition = replace(draft.edition, markdown=text)
    shown = [each for each in (*draft.pictures, *pictures) if each.name in text]
    found = {}
    for form in forms:
        written = export(edition, form, pictures=shown)
        found[file_name(draft.version, form, name)] = written.content
    if any(each.endswith(".md") for each in found):  # it only names its pictures
        found |= {each.name: each.content for each in shown}
    return found


def markdown(draft: Draft, kind: Publication, pictures: Sequence[Picture]) -> str:
    """Return the position paper or the booklet; no heading stands above nothing."""
    paper, stamp = draft.document, Stamp(version=draft.version, as_of=draft.as_of)
    shown = {e.name: f"![{markdown_inline(e.alt)}]({e.name})" for e in pictures}
    values = {
        "paper": paper,
        "stamp": stamp,
        "kind": kind,
        "advice": publications.advice(paper),
        "listed": publications.listed(paper),
        "countries": {
            words.country(code): boxes
            for code, boxes in publications.by_country(paper).items()
        },
        "picture": lambda number: Markdown(shown.get(name_of(number), "")),
        "told": lambda box: excerpts.told(
            box, _BELOW_PICTURE if name_of(box.number) in shown else _ROOM
        ),
        "public_links": excerpts.public_links,
    }
    cover, body, about = (
        environment().get_template(f"publications/{name}.md").render(values).strip()
        for name in ("cover", kind, "about")
    )
    written = publications.messages(paper) if kind is Publication.POSITION else ()
    messages = ["## Our messages", *map(protect, written)] if written else []
    parts = [front_matter(paper, stamp, layout=kind), cover, *messages, body, about]
    return "\n\n".join(filter(None, parts)) + "\n"
