"""Parsing the format and edition of an export request."""

import pytest

from bot.domain.common.errors import InvalidInputError
from bot.domain.whitepaper.editions import ExportFormat, parse_export_request


@pytest.mark.parametrize(
    ("typed", "form", "version"),
    [
        ("pdf", ExportFormat.PDF, ""),
        ("  PDF  0.3 ", ExportFormat.PDF, "0.3"),
        ("0.3 as docx", ExportFormat.DOCX, "0.3"),
        ("word v0.10", ExportFormat.DOCX, "0.10"),
        ("edition 1.0 html", ExportFormat.HTML, "1.0"),
        (".md", ExportFormat.MARKDOWN, ""),
        ("the newest version as canvas", ExportFormat.CANVAS, ""),
    ],
)
def test_people_say_it_as_they_like(typed, form, version):
    assert parse_export_request(typed) == (form, version)


@pytest.mark.parametrize(
    "typed",
    ["", "0.3", "rtf", "pdf docx", "pdf 0.3 0.4", "x" * 5000, f"pdf {'9' * 5000}"],
)
def test_what_names_no_format_is_answered_with_all_of_them(typed):
    with pytest.raises(InvalidInputError, match="md, html, pdf, docx, canvas"):
        parse_export_request(typed)
