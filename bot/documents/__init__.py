"""Extracts the visible text of Word, PDF, PowerPoint, e-mail and text files.

The result is plain text with a little Markdown: ``# `` headings, ``- `` list items
nested by two spaces, ``| a | b |`` table rows, and blank lines between paragraphs.
Nothing is escaped, so it is input for our own rules and must not be rendered as is.
"""

import re

from bot.documents import eml, office, pdf
from bot.documents.blocks import unreadable_file
from bot.domain.common.encodings import decode_unambiguous
from bot.domain.common.text import clean_with_tabs
from bot.sandbox import isolated

_SAVE_AS = "Please save it as a Word (.docx) or PDF file, or paste the text."
_OLE = b"\xd0\xcf\x11\xe0"
# Office stores a password-protected file in its old container, under this stream name.
_ENCRYPTED = "EncryptedPackage".encode("utf-16-le")
_OUTLOOK = "__substg1.0_".encode("utf-16-le")
_PDF = re.compile(rb"%PDF-\d\.\d")
_HTML = re.compile(r"\s*+<(?:!doctype html|html)\b", re.IGNORECASE)


@isolated
def read_text(name: str, data: bytes) -> str:
    """Return the text of a file, detecting its format from the content.

    Text files, including Markdown and transcripts, are returned unchanged.

    Raises:
        InvalidInputError: The file is empty, damaged, protected, scanned or
            unsupported.
    """
    text = clean_with_tabs(_read(name, data)).strip("\n").rstrip()
    if not text:
        raise unreadable_file("There is no text in this file.")
    return text


def _read(name: str, data: bytes) -> str:
    if data.startswith(b"PK\x03\x04"):
        return office.read(data, _SAVE_AS)
    if data.startswith(_OLE):
        raise unreadable_file(_ole_error_message(data))
    if _PDF.match(data[:1024].lstrip()) or (
        name.lower().endswith(".pdf") and _PDF.search(data[:1024])
    ):
        return pdf.read(data)
    if data.startswith(b"{\\rtf"):
        raise unreadable_file(f"I can't read rich text (.rtf) files. {_SAVE_AS}")
    if eml.is_message(data):
        return eml.read(data)
    text = decode_unambiguous(data, _SAVE_AS)
    return eml.read_html(text) if _HTML.match(text) else text


def _ole_error_message(data: bytes) -> str:
    if _OUTLOOK in data:
        return (
            "I can't read Outlook (.msg) files. Please save the email as .eml or PDF, "
            "or paste its text."
        )
    if _ENCRYPTED in data:
        return "This file is password-protected. Please send a copy without a password."
    return f"I can't read the old Office formats (.doc, .ppt). {_SAVE_AS}"
