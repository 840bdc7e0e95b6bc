"""The paper as a Word document (DOCX), and how one is known when it comes back.

Headings, contents, footnotes, links, table heads, alternative texts and the language
are Word's own, so that its navigation and screen readers know them.
"""

import re
import zipfile
import zlib
from collections.abc import Sequence
from importlib.util import find_spec
from io import BytesIO
from xml.parsers.expat import ExpatError

from bot.domain.errors import ConvenorError, NotInstalledError
from bot.domain.pictures import Picture
from bot.domain.whitepaper.markers import rejected
from templates.documents.pages import Written, render_content

MAIN = "word/document.xml"
_MAIN = re.compile(r"word/document\d*\.xml")  # Word for the web numbers it
# What zipfile, lxml and mammoth raise for a file that is not as the standard says.
DAMAGE = (
    *(zipfile.BadZipFile, zlib.error, EOFError, OSError, SyntaxError, ExpatError),
    *(LookupError, ValueError, TypeError, AttributeError, RuntimeError),
)
# 1,000 practices have 6 MB of text, and each takes 25 MB of memory to read.
_LARGEST = 30_000_000
PASSWORD = b"\xd0\xcf\x11\xe0"
# Bookmarks that Word hides: they lead an edited file back to what it was made from.
OWN, END = "_own", "_end"
_MARK = re.compile(rf'"{OWN}_(?P<snapshot>[0-9a-f]+)_\d+"'.encode())


def is_packed(data: bytes) -> bool:
    """Whether this is a file of Word or a program like it, also with a password."""
    return data.startswith((b"PK", PASSWORD))


def snapshot_of(data: bytes) -> str:
    """Return which snapshot a Word file was made from, if it says so."""
    if not data.startswith(b"PK"):
        return ""
    try:
        with zipfile.ZipFile(BytesIO(data)) as file:
            require_readable(file)
            main = next(filter(_MAIN.fullmatch, file.namelist()), MAIN)
            found = _MARK.search(file.read(main))
    except (*DAMAGE, ConvenorError):
        return ""  # whoever reads it says why
    return found["snapshot"].decode() if found else ""


def require_readable(file: zipfile.ZipFile) -> None:
    """Let pass what is not too large once it is unpacked."""
    if sum(each.file_size for each in file.infolist()) > _LARGEST:
        raise rejected(f"Unpacked it has more than {_LARGEST // 1_000_000} MB.")


def is_available() -> bool:
    """Whether the libraries for Word documents are installed; they are an extra."""
    return all(find_spec(name) for name in ("docx", "mammoth"))


def require_available() -> None:
    """Let pass where the library is installed.

    Raises:
        NotInstalledError: it is not.
    """
    if not is_available():
        raise NotInstalledError("Word documents are", extra="docx")


def render_docx(markdown: str, *, pictures: Sequence[Picture] = ()) -> Written:
    """Return the paper as DOCX; the same paper gives the same bytes.

    Raises:
        NotInstalledError: the library is not installed.
    """
    require_available()
    # Only now, because all else works without this extra.
    from templates.documents.word_document import Paper  # noqa: PLC0415

    content = render_content(markdown, pictures)
    paper = Paper(content.facts, pictures)
    paper.write(content)
    return Written(content=paper.packed())
