"""No text in a PDF table is printed over other text, or outside the margins."""

import random
from collections import defaultdict
from io import BytesIO
from itertools import pairwise

import pypdfium2
import pytest
from pdfminer.converter import PDFPageAggregator
from pdfminer.layout import LTChar
from pdfminer.pdfinterp import PDFPageInterpreter, PDFResourceManager
from pdfminer.pdfpage import PDFPage

from bot.domain.practices.images import Picture, pasted_name
from bot.domain.whitepaper.editions import ExportFormat, PublicationKind
from templates.practices.image_files import shrink_image
from templates.whitepaper.documents import publications
from templates.whitepaper.documents.drafts import build_draft
from templates.whitepaper.documents.pdf import render_pdf

from support.paper.factories_paper import AS_OF, make_practice, make_snapshot
from support.paper.printed_paper import photo

pytestmark = pytest.mark.extended

HEAD = "---\ndate: 2026-01-05\nlayout: position\naccent: 123F73\ndesign: 2\n---\n\n"
MARGIN = 66  # points, less what punctuation may overhang
PROSE = "Small companies with a prototype and a clinical partner in the region"
UNBREAKABLE = (
    "EUR 12 400 000",
    "**HUF 1 250 000 000**",
    "€1,250,000.00",
    "2026-01-31",
    "1.1.2026\u201331.12.2028",
    "30 September",
    "MWWM2026WWMM0042",
    "Gesundheitsversorgung",
    "Περιφερειακή",
    "office@harbour.example",
    "`regional_voucher_2026`",
    "**HORIZON**2027*HLTH*",
    "<https://harbour.example/calls/2026/vouchers?language=en>",
    "12 %",
    "",
)


def table(*rows):
    lines = [f"| {' | '.join(row)} |\n" for row in rows]
    lines.insert(1, "|---" * len(rows[0]) + "|\n")
    return "".join(lines)


def quoted(text):
    return "".join(f"> {line}\n" for line in text.splitlines())


def random_table(seed):
    chance = random.Random(seed)  # noqa: S311 - test data
    rows = chance.randint(1, 8)
    columns = []
    for _ in range(chance.randint(2, 12)):
        words = chance.choice([PROSE.split(), chance.sample(UNBREAKABLE, 2)])
        most = chance.choice([1, 1, 4, 30])
        lengths = [1, *chance.choices(range(1, most + 1), k=rows)]
        columns.append([" ".join(chance.choices(words, k=n)) for n in lengths])
    return chance.choice([str, str, quoted])(table(*zip(*columns, strict=True)))


def pages_of(content):
    resources = PDFResourceManager()
    device = PDFPageAggregator(resources)
    for page in PDFPage.get_pages(BytesIO(content)):
        PDFPageInterpreter(resources, device).process_page(page)
        yield device.get_result()


def faults(content):
    """Yield each line of a PDF that overlaps itself or leaves the text area."""
    for page in pages_of(content):
        lines = defaultdict(list)
        for char in page:
            if isinstance(char, LTChar) and char.get_text().strip():
                lines[round(char.matrix[5])].append(char)
        # The page number is printed last, and nothing may come close to it.
        *baselines, footer = lines
        for baseline in baselines:
            line = sorted(lines[baseline], key=lambda char: char.x0)
            overlaps = any(a.x1 - b.x0 > a.size / 5 for a, b in pairwise(line))
            is_inside = line[0].x0 > MARGIN and line[-1].x1 < page.width - MARGIN
            if overlaps or not is_inside or baseline < footer + 10:
                yield "".join(char.get_text() for char in line)


def printed(markdown, pictures=()):
    return render_pdf(f"{HEAD}## Funding\n\n{markdown}", pictures=pictures).content


AMOUNTS = table("ABCDE", *[[PROSE, PROSE, "EUR 12 400 000", PROSE, PROSE]] * 3)
TABLES = {
    "amounts": AMOUNTS,
    "in a quotation": quoted(quoted(AMOUNTS)),
    "tall row": table("AB", ["a<br>" * 80, "b"]),
    "tall table": table("AB", *[["a<br>" * 12, "b"]] * 7),
    "long heading": table(["W" * 70, "B"], [PROSE, PROSE]),
}


@pytest.mark.parametrize("markdown", TABLES.values(), ids=TABLES)
def test_text_stays_in_its_cell(markdown):
    assert not [*faults(printed(markdown))]


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(30))
def test_text_of_a_random_table_stays_in_its_cell(seed):
    assert not [*faults(printed(random_table(seed)))]


def test_picture_stays_in_its_cell():
    content = shrink_image(photo((900, 300)))
    picture = Picture(name=pasted_name(content), alt="Ward", content=content)
    markdown = table("ABC", [PROSE, PROSE, f"![Ward]({picture.name})"])

    data = printed(markdown, [picture])

    page = pypdfium2.PdfDocument(data)[0]
    (image,) = page.get_objects([pypdfium2.raw.FPDF_PAGEOBJ_IMAGE])
    left, bottom, right, top = image.get_bounds()
    assert not [*faults(data)]
    assert 60 < right - left < 250
    assert (right - left) / (top - bottom) == pytest.approx(3, rel=0.01)


@pytest.mark.parametrize("kind", [PublicationKind.REPORT, PublicationKind.BOOKLET])
def test_table_in_a_practice(kind):
    amounts = table("ABCDEFG", ["EUR 12 400 000"] * 7)
    practice = make_practice(description=f"Costs:\n\n{amounts}")
    draft = build_draft(make_snapshot(practices=(practice,)), as_of=AS_OF)

    (data,) = publications.files(draft, kind, [], forms=[ExportFormat.PDF]).values()

    assert not [line for line in faults(data) if "EUR" in line]
