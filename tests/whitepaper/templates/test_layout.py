"""The paper's design: colour, images, the parts of a box, and page breaks."""

import re
from dataclasses import replace
from io import BytesIO

import docx
import pypdfium2
import pytest

from bot.domain.practices.images import LOGO, Picture
from bot.domain.whitepaper import colours
from bot.services.practices import images
from bot.services.whitepaper import editions as whitepaper
from bot.services.whitepaper import publishing
from templates.whitepaper import checks
from templates.whitepaper.documents import drafts as documents
from templates.whitepaper.documents.graphics import figures
from templates.whitepaper.documents.pages import parse_html, render_html
from templates.whitepaper.documents.pdf import render_pdf
from templates.whitepaper.documents.word_export.word import render_docx

from support.paper.corrected_paper import NIGHT_LINE, seed_records
from support.paper.factories_paper import AS_OF, make_practice, make_snapshot
from support.paper.printed_paper import paper, photo
from support.paper.word_editor import WordEditor, reimport_word

FIGURES = [f"{123_456_789 + column:,}.00" for column in range(11)]
WIDE_TABLE = (
    "### Spending\n\n"
    f"| Region |{' EUR |' * len(FIGURES)}\n"
    f"|---|{'---|' * len(FIGURES)}\n"
    f"| North | {' | '.join(FIGURES)} |\n"
)


def html_of(markdown):
    return render_html(markdown, title="Title", language="en")


def pages_of(markdown):
    return list(pypdfium2.PdfDocument(render_pdf(markdown).content))


def text_of(page):
    return page.get_textpage().get_text_bounded()


def add_images(group, content):
    names = (LOGO, "p-1.jpg", "p-2.jpg")
    pictures = [Picture(name=name, alt="Photo", content=content) for name in names]
    images.save_all(group.database, group.sig.id, pictures)


def save_draft(fixture):
    snapshot, as_of = fixture.do(whitepaper.load_snapshot)
    draft = documents.build_draft(
        snapshot, as_of=as_of, draw=figures.render_for_readers
    )
    fixture.do(whitepaper.save_edition, edition=draft.edition, pictures=draft.pictures)
    return draft


@pytest.mark.parametrize(
    ("choice", "expected"),
    [
        (" Teal", "00666B"),
        ("#a3212b", "A3212B"),
        (None, colours.DEFAULT),
        ("red; } body { display: none", colours.DEFAULT),
        ("#ffffff", "6B6B6B"),
    ],
)
def test_accent_is_always_a_readable_colour(choice, expected):
    assert colours.accent(choice) == expected


def test_result_and_details_are_set_off():
    practice = make_practice(
        1,
        evidence="Waiting fell.\n\nCosts too.",
        transfer="Start.",
        resources="Nurses.",
    )

    root = parse_html(html_of(paper(practices=(practice,))))

    parts = {div.kind: div.text() for div in next(root.find("article")).find("div")}
    assert parts["result"].split() == ["Results.", "Waiting", "fell.", "Costs", "too."]
    assert "Resources. Nurses." in parts["details"]
    assert "Start." not in parts["details"]


@pytest.mark.slow
def test_edition_without_accent_keeps_its_look():
    earlier = re.sub(r"accent: .*\n", "", paper())

    styles = docx.Document(BytesIO(render_docx(earlier).content)).styles
    assert "Open Sans" not in html_of(earlier)
    assert 'class="details"' not in html_of(earlier)
    assert "Case Details" not in styles
    assert b"OpenSans" not in render_pdf(earlier).content
    assert b"OpenSans" in render_pdf(paper()).content


@pytest.mark.parametrize(
    ("countries", "names"),
    [(("EE", "DK", "US"), []), (("EE", "DK", "MT"), ["map.png"])],
)
def test_map_needs_three_european_countries(countries, names):
    practices = tuple(
        make_practice(number, country=code) for number, code in enumerate(countries, 1)
    )

    draft = documents.build_draft(
        make_snapshot(practices=practices), as_of=AS_OF, draw=figures.render_for_readers
    )

    assert [picture.name for picture in draft.pictures] == names
    assert ("Denmark 1, Estonia 1, Malta 1" in draft.html) == bool(names)


@pytest.mark.slow
def test_wide_table_gets_a_landscape_page_with_its_heading():
    pages = pages_of(paper(WIDE_TABLE))

    (wide,) = [page for page in pages if page.get_width() > page.get_height()]
    assert {"Spending", *FIGURES} <= set(text_of(wide).split())


@pytest.mark.extended
def test_wide_table_survives_word():
    markdown = paper(WIDE_TABLE)
    exported = render_docx(markdown).content

    sections = docx.Document(BytesIO(exported)).sections
    is_landscape = [section.page_width > section.page_height for section in sections]
    assert is_landscape == [False, True, False]
    assert reimport_word(exported, markdown).markdown == markdown


@pytest.mark.slow
@pytest.mark.parametrize("paragraphs", range(22, 32, 2))
def test_short_table_is_not_split(paragraphs):
    table = "| Barrier |\n|---|\n| Alpha |\n| Beta |\n| Gamma |\n| Delta |\n| Omega |\n"

    texts = map(text_of, pages_of(paper("A line.\n\n" * paragraphs + table)))

    assert "Omega" in next(text for text in texts if "Alpha" in text)


def test_replacing_an_image_makes_a_new_edition(sqlite_database):
    fixture = seed_records(sqlite_database)
    add_images(fixture.group, photo((40, 30)))
    first = save_draft(fixture)

    add_images(fixture.group, photo((30, 40)))

    assert len(first.pictures) == 3
    assert save_draft(fixture).version != first.version


@pytest.mark.slow
def test_draft_with_images_and_map_can_be_corrected_in_word(sqlite_database):
    fixture = seed_records(sqlite_database)
    fixture.add(replace(NIGHT_LINE, title="Day line", country="DK", evidence="Calm."))
    add_images(fixture.group, photo((40, 30)))
    draft = save_draft(fixture)
    document = docx.Document(
        BytesIO(render_docx(draft.markdown, pictures=draft.pictures).content)
    )
    result = next(p for p in document.paragraphs if p.text.startswith("Results. 44"))
    result.runs[-1].text = " 45 products tested."
    edited = BytesIO()
    document.save(edited)

    upload = fixture.read(WordEditor(edited.getvalue()))
    plan = fixture.import_version(upload.plain)

    assert len(document.inline_shapes) == 4
    assert fixture.practice(2).content.evidence == "45 products tested."
    assert fixture.practice(1).content == NIGHT_LINE
    assert plan.generated == ()


def test_check_names_replaced_characters(sqlite_database):
    fixture = seed_records(sqlite_database)
    fixture.edit_in_slack(1, transfer="Start in Łódź or 北 with one ward.")

    text = checks.plain_text(fixture.do(publishing.status))

    assert "(P-1) has characters that the PDF's fonts lack" in text
    assert "I replace them: 北 as Bei\n" in text


@pytest.mark.extended
def test_subheading_of_a_practice_never_ends_a_page():
    text = "\n\n".join(f"**Step {at}**\n\n{'We visit. ' * 25}" for at in range(60))
    practice = make_practice(1, description=text, formatted=("description",))
    draft = documents.build_draft(make_snapshot(practices=(practice,)), as_of=AS_OF)

    printed = "\n".join(map(text_of, pages_of(draft.markdown)))

    assert len(re.findall(r"Step \d+\s+We visit", printed)) == 60
