"""Minutes fill their pages, and their action list continues overleaf."""

from io import BytesIO

import pytest
from pdfminer.high_level import extract_text

from templates.whitepaper.documents.pdf import render_pdf

pytestmark = pytest.mark.extended

OPENING = "---\ndate: 2027-01-12\nlayout: position\naccent: blue\ndesign: 2\n---\n\n"
NOTES = "## Item 1\n\n" + "We talked.\n\n" * 23
HEADER = "| No. | Action | Who | Due | Status | Comment |\n" + "| --- " * 6 + "|\n"
ROW = "| A-1 | Book a room | Harz | 1 May 2027 | Open | |\n"


def pages(ending):
    text = f"{OPENING}{NOTES}## Actions\n\n{ending}"
    content = render_pdf(text, is_flowing=True).content
    return extract_text(BytesIO(content)).split("\f")[:-1]


def test_table_breaks_and_repeats_its_header():
    first, second = pages(HEADER + ROW * 8)

    assert "Comment" in first
    assert "Comment" in second


@pytest.mark.parametrize(
    "ending", ["Book a room.\n\n" * 20, "- Book a room\n" * 20 + "\n**Next:** May"]
)
def test_text_starts_where_there_is_room(ending):
    first, second = pages(ending)

    assert "Book a room" in first
    assert "Book a room" in second


def test_only_comment_has_room():
    row = ROW.replace("Book a room", "Book a room for the workshop in the spring")
    comment = "Waiting for an answer from the university, which is closed until May"
    commented = row.replace("| |", f"| {comment} |")

    assert "Waiting for an answer from" in "".join(pages(HEADER + row * 9 + commented))


def test_last_page_never_has_only_the_closing_line():
    for rows in range(3, 9):
        assert "A-1" in pages(f"{HEADER}{ROW * rows}\nWe meet in May.")[-1], rows
