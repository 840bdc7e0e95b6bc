"""The readers of single formats, which ``bot.documents.read_document`` replaces."""

import zipfile
from collections.abc import Sequence

from bot.documents import eml, read_text
from bot.documents.pdf.document import read_pdf
from bot.domain.whitepaper.markers import import_error

_MAX_UNCOMPRESSED_BYTES = 30_000_000


def read_office_text(data: bytes, hint: str) -> str:
    """Return the text of a .docx or .pptx file."""
    return read_text("", data)


def read_pdf_text(data: bytes) -> str:
    """Return the text of a PDF."""
    return read_pdf(data).text


def read_email_text(data: bytes) -> str:
    """Return an email's subject as a heading, then its body."""
    return eml.read_message(data).source


def require_readable(file: zipfile.ZipFile) -> None:
    """Reject an archive that is too large when uncompressed."""
    if sum(info.file_size for info in file.infolist()) > _MAX_UNCOMPRESSED_BYTES:
        raise import_error("It's larger than 30 MB when uncompressed.")


def to_page_coords(x: float, y: float, cm: Sequence[float]) -> tuple[float, float]:
    """Return a point after a PDF page's current transformation."""
    return x * cm[0] + y * cm[2] + cm[4], x * cm[1] + y * cm[3] + cm[5]
