"""Detects a file's format from its content, and passes it to the right reader."""

import re

from bot.documents import eml, excel
from bot.documents.archive import MALFORMED_FILE_ERRORS, OLE_SIGNATURE, OfficeArchive
from bot.documents.blocks import SAVE_AS, require_size
from bot.documents.word.document import read_word_document
from bot.domain.common.errors import ErrorMessage, InvalidInputError, file_error
from bot.domain.common.files.documents import Document
from bot.domain.common.files.encodings import decode_unambiguous
from bot.sandbox import isolated
lazy from bot.documents.pdf.document import read_pdf
lazy from bot.documents.slides import read_slides

# Office stores a password-protected file in its old container, under this stream name.
_ENCRYPTED = "EncryptedPackage".encode("utf-16-le")
_OUTLOOK = "__substg1.0_".encode("utf-16-le")
_PDF = re.compile(rb"%PDF-\d\.\d")
_HTML = re.compile(r"\s*+<(?:!doctype html|html)\b", re.IGNORECASE)
_CALENDAR = re.compile(r"\s*+BEGIN:VCALENDAR\b", re.IGNORECASE)
_IS_CALENDAR = ErrorMessage(
    "This is a calendar file (.ics), which I can't import. You can add its meetings "
    "with /meeting schedule.",
    next_step="/meeting schedule",
)
_BINARY_FORMATS = {
    ".docx": "a Word (.docx)",
    ".xlsx": "an Excel (.xlsx)",
    ".pptx": "a PowerPoint (.pptx)",
    ".pdf": "a PDF",
}


class OpenedFile(bytes):
    """A file's bytes, together with the outcome of reading them.

    It can be passed wherever the bytes are expected, even into the sandbox, so no
    later step parses the file again. ``problem`` says why it could not be read.
    """

    document = Document()
    problem = ""


def open_file(name: str, data: bytes) -> OpenedFile:
    """Read a file, unless that has been done; ``read_document`` gives the outcome."""
    if isinstance(data, OpenedFile):
        return data
    file = OpenedFile(data)
    try:
        file.document = _parse(name, data)
    except InvalidInputError as error:
        file.problem = str(error)
    return file


def read_document(name: str, data: bytes) -> Document:
    """Return what a file contains.

    Raises:
        InvalidInputError: It is damaged, protected, scanned, too large or unsupported.
    """
    file = open_file(name, data)
    if file.problem:
        raise file_error(file.problem)
    if _CALENDAR.match(file.document.source):
        raise file_error(_IS_CALENDAR)
    return file.document


def read_text(name: str, data: bytes) -> str:
    """Return the text of a file, in the form of ``Document.text``.

    Raises:
        InvalidInputError: It cannot be read, or has no text.
    """
    document = read_document(name, data)
    if isinstance(document, excel.Workbook):
        raise file_error(f"This is an Excel workbook, not a text document. {SAVE_AS}")
    if not (text := document.text):
        raise file_error("There is no text in this file.")
    return text


def require_text_name(name: str) -> None:
    """Refuse text that is named like an Office file or PDF, as failed downloads are.

    Raises:
        InvalidInputError: The name promises another format.
    """
    for suffix, label in _BINARY_FORMATS.items():
        if name.lower().endswith(suffix):
            raise file_error(
                f"This isn't {label} file, despite its name. Please save or download "
                "it again. If it's plain text, rename it to end in .txt."
            )


@isolated
def _parse(name: str, data: bytes) -> Document:
    if data.startswith(b"PK\x03\x04"):
        return _parse_office_file(data)
    if data.startswith(OLE_SIGNATURE):
        raise file_error(_ole_error_message(data))
    if _is_pdf(name, data[:1024]):
        return read_pdf(data)
    if data.startswith(b"{\\rtf"):
        raise file_error(f"I can't read rich text (.rtf) files. {SAVE_AS}")
    if eml.is_message(data):
        return eml.read_message(data)
    require_size(len(data))
    text = decode_unambiguous(data, SAVE_AS)
    if text.strip():
        require_text_name(name)
    return Document(source=eml.read_html(text) if _HTML.match(text) else text)


def _is_pdf(name: str, head: bytes) -> bool:
    if name.lower().endswith(".pdf"):
        return bool(_PDF.search(head))
    return bool(_PDF.match(head.lstrip()))


def _parse_office_file(data: bytes) -> Document:
    try:
        archive = OfficeArchive(data)
        if archive.main.startswith("word/"):
            return read_word_document(archive)
        if archive.main.startswith("ppt/"):
            return read_slides(archive)
        if any(name.startswith("xl/") for name in archive.names):
            return excel.read_workbook(archive)
    except MALFORMED_FILE_ERRORS:
        raise file_error(
            "This file is damaged, so I can't open it. Please save it again and send "
            "me the new file."
        ) from None
    if "content.xml" in archive:
        raise file_error(
            "I can't read OpenDocument (.odt, .ods, .odp) files. Please save it as "
            ".docx, .xlsx or .pptx."
        )
    raise file_error(f"I can't read zip files. {SAVE_AS}")


def _ole_error_message(data: bytes) -> str:
    if _OUTLOOK in data:
        return (
            "I can't read Outlook (.msg) files. Please save the email as .eml or PDF, "
            "or paste its text."
        )
    if _ENCRYPTED in data:
        return "This file is password-protected. Please send a copy without a password."
    return (
        "I can't read the old Office formats (.doc, .xls, .ppt). Please save it as "
        ".docx, .xlsx or .pptx, without a password."
    )
