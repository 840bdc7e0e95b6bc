"""Parsing the format and edition of an export request."""

import pytest

from bot.domain.common.errors import InvalidInputError
from bot.domain.whitepaper.editions import ExportFormat, parse_export_request


@pytest.mark.parametrize(
    ("text", "form", "version"),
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
def test_export_request_accepts_variants(text, form, version):
    assert parse_export_request(text) == (form, version)


@pytest.mark.parametrize(
    "text",
    ["", "0.3", "rtf", "pdf docx", "pdf 0.3 0.4", "x" * 5000, f"pdf {'9' * 5000}"],
)
def test_invalid_request_lists_formats(text):
    with pytest.raises(InvalidInputError, match="md, html, pdf, docx, canvas"):
        parse_export_request(text)
