"""The booklet's fact sheets, and the facts and overviews of the paper."""

import re
from dataclasses import replace
from datetime import timedelta
from io import BytesIO

import docx
import pypdfium2
import pytest
from pypdf import PdfReader

from bot.domain.funding import FundingScheme
from bot.domain.group.clusters import Cluster
from bot.domain.practices import Attribution
from bot.domain.practices.images import Picture, image_name
from bot.domain.whitepaper.assembly import assemble
from bot.domain.whitepaper.editions import ExportFormat, PublicationKind
from templates.practices.image_files import shrink_image
from templates.whitepaper.documents import drafts as documents
from templates.whitepaper.documents import publications
from templates.whitepaper.documents.amounts import keep_amounts_together
from templates.whitepaper.documents.fact_sheets import key_facts
from templates.whitepaper.documents.pages import render_html
from templates.whitepaper.documents.pdf import render_pdf

from support.paper.factories_paper import (
    AS_OF,
    make_consent,
    make_practice,
    make_snapshot,
)
from support.paper.printed_paper import photo

pytestmark = pytest.mark.extended


def draft_with(*practices):
    return documents.build_draft(make_snapshot(practices=practices), as_of=AS_OF)


def render(draft, form, kind=PublicationKind.BOOKLET):
    (data,) = publications.files(draft, kind, [], forms=[form]).values()
    return BytesIO(data)


def test_booklet_of_a_draft_has_no_internal_numbers():
    private = replace(make_practice(8, title="Unagreed"), consent=None)
    citing = make_practice(7, description="See P-9 and P-8.")
    draft = draft_with(citing, private, make_practice(9))

    text = publications.markdown(draft, PublicationKind.BOOKLET, [])

    assert "See Practice 2 and a practice not included in this edition." in text
    assert not re.search(r"\bP-\d|Unagreed", text)


def test_short_practices_share_a_page_with_or_without_a_map():
    draft = draft_with(make_practice(1), make_practice(2, country="CA"))

    page = PdfReader(render(draft, ExportFormat.PDF)).pages[1]
    _, sheet = docx.Document(render(draft, ExportFormat.DOCX)).tables

    assert (page.extract_text().count("Organisation"), len(page.images)) == (2, 1)
    assert "Where\nCanada" in sheet.cell(0, 1).text


def test_practice_of_many_short_lines_continues_on_the_next_page():
    draft = draft_with(make_practice(1, description="zq\n" * 90))

    pages = PdfReader(render(draft, ExportFormat.PDF, PublicationKind.REPORT)).pages

    assert sum("zq\nzq" in page.extract_text() for page in pages) > 1


@pytest.mark.parametrize(("count", "rows"), [(4, 0), (5, 5), (61, 0)])
def test_overview_lists_each_result_unless_too_few_or_many(count, rows):
    practices = [make_practice(n, evidence="It works.") for n in range(1, count + 1)]

    assert draft_with(*practices).markdown.count("| Estonia | It works. |") == rows


@pytest.mark.parametrize(
    "text",
    [
        "of EUR~4~180~000 in 2020",
        "10~000~EUR or €2.5~million, 28~%",
        '<img alt="EUR 5"><code>1 000</code> 5 European',
    ],
)
def test_amounts_stay_on_one_line(text):
    assert keep_amounts_together(text.replace("~", " ")) == text.replace("~", "\u00a0")


def test_edition_without_a_design_keeps_its_look():
    new = draft_with(make_practice(1, evidence="It saved EUR 5 000.")).markdown
    old = new.replace('design: "2"\n', "")

    for sign in ("EUR\u00a05", ".numbers"):
        assert sign in render_html(new, title="Title", language="en")
        assert sign not in render_html(old, title="Title", language="en")


def test_web_address_in_a_table_is_not_hyphenated():
    links = tuple(
        f"https://example.org/{'a-' * length}{'medical-devices-' * 12}"
        for length in range(10)
    )
    schemes = tuple(FundingScheme(slug="s", name="Aid", website=url) for url in links)
    draft = documents.build_draft(make_snapshot(schemes=schemes), as_of=AS_OF)

    data = render(draft, ExportFormat.PDF, PublicationKind.REPORT)

    text = "".join(page.extract_text() for page in PdfReader(data).pages)
    assert text.count("medical") == text.count("devices") == 12 * len(links)
    with pypdfium2.PdfDocument(data.getvalue()) as file:
        copied = "".join(page.get_textpage().get_text_range() for page in file)
    assert "\u200b" not in copied


@pytest.mark.parametrize("lead", ["A hospital", "MedTech", ""])
@pytest.mark.parametrize("choice", Attribution)
def test_authors_cluster_is_credited_whoever_leads_the_practice(choice, lead):
    practice = make_practice(
        organisation=lead,
        attribution=choice,
        consent=make_consent(attribution=choice),
        author_name="Ada",
        cluster_key="c",
    )
    cluster = Cluster(key="c", name="MedTech", country="DE")
    snapshot = make_snapshot(practices=(practice,), clusters=(cluster,))

    paper = assemble(snapshot, as_of=AS_OF)

    (box,) = paper.register
    is_credited = choice is not Attribution.ANONYMOUS
    for text in (publications.practice_html(box), str(key_facts(box))):
        assert ("MedTech" in text) == is_credited
        assert ("Ada, MedTech" in text) == (choice is Attribution.NAME_AND_ORGANISATION)
        assert text.count("A hospital") == (lead == "A hospital")
    listed = [(each.name, each.countries) for each in paper.contributors.organisations]
    assert listed == ([("MedTech", ("DE",))] if is_credited else [])


def test_number_stays_with_its_noun_in_the_pdf():
    text = "\n\n".join(f"{'i ' * n}Practice 4 is one." for n in range(50, 110))
    draft = draft_with(make_practice(description=text))

    pages = PdfReader(render(draft, ExportFormat.PDF, PublicationKind.REPORT)).pages

    assert sum(page.extract_text().count("Practice 4") for page in pages) == 60


def test_long_sheet_fills_a_half_empty_page_and_states_its_resources():
    long = make_practice(2, description="We met the nurses. " * 108, resources="A van")
    draft = draft_with(long, make_practice(3))

    _, first, second = PdfReader(render(draft, ExportFormat.PDF)).pages
    sheets = docx.Document(render(draft, ExportFormat.DOCX)).tables

    assert "Licence:" in first.extract_text()
    assert "We met the nurses." in first.extract_text()
    assert "A van" in second.extract_text()
    assert ["cantSplit" in sheet._tbl.xml for sheet in sheets] == [False, True]


def test_contents_of_the_word_booklet_refer_to_pages():
    document = docx.Document(render(draft_with(make_practice(1)), ExportFormat.DOCX))

    targets = re.findall(r"PAGEREF (\w+)", document.element.xml)

    assert len(targets) == 2
    assert targets == document.element.xpath("//w:bookmarkStart/@w:name")
    assert "updateFields" in document.settings.element.xml


@pytest.mark.parametrize(("days_left", "is_listed"), [(-1, False), (0, True)])
def test_annex_omits_closed_calls(days_left, is_listed):
    scheme = FundingScheme(slug="s", name="Aid", ends_on=AS_OF + timedelta(days_left))

    text = documents.build_draft(make_snapshot(schemes=(scheme,)), as_of=AS_OF).markdown

    assert ("**Aid**" in text) == ("funding schemes" in text) == is_listed


def test_contact_stays_with_the_members_under_the_header_of_their_section():
    head = "---\ndate: 2026-01-05\nlayout: report\naccent: 123F73\ndesign: 2\n---\n\n"
    filler = "Text.\n\n" * 33
    about = f"## About\n\n{filler}- Porto\n- Ostend\n\n**Contact:** Ada\n\n"
    markdown = f"{head}{about}## Annex\n\n{filler}"

    page = PdfReader(BytesIO(render_pdf(markdown).content)).pages[2]

    words = re.findall(r"\w\w+", page.extract_text())
    assert words[2:8] == ["About", "Text", "Porto", "Ostend", "Contact", "Ada"]


def test_table_splits_neither_a_short_row_nor_a_month():
    head = "---\ndate: 2026-01-05\nlayout: position\naccent: 123F73\ndesign: 2\n---\n\n"
    rows = [f"|a|b|c|Top {'i ' * n}{'15 February ' * 30}End|\n" for n in range(24)]
    markdown = f"{head}## Calls\n\n|A|B|C|D|\n|-|-|-|-|\n{''.join(rows)}"

    for page in PdfReader(BytesIO(render_pdf(markdown).content)).pages:
        text = page.extract_text()
        assert text.count("Top") == text.count("End") == text.count("February") / 30


def test_picture_does_not_part_a_short_sheet_from_its_result():
    practice = make_practice(
        description="We met the nurses. " * 58, evidence="It works."
    )
    content = shrink_image(photo((600, 800)))
    picture = Picture(name=image_name(1), alt="Ward", content=content)

    (data,) = publications.files(
        draft_with(practice),
        PublicationKind.BOOKLET,
        [picture],
        forms=[ExportFormat.PDF],
    ).values()

    last = PdfReader(BytesIO(data)).pages[-1].extract_text()
    assert re.search(r"(?s)Practice 1\..*It works", last)
