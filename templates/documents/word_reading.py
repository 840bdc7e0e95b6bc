"""How a Word file is known, and the edition that it was made from."""

import re
import zipfile
from io import BytesIO

from bot.domain.errors import ConvenorError
from bot.domain.whitepaper.incoming import rejected

MAIN = "word/document.xml"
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
            found = _MARK.search(file.read(MAIN))
    except (zipfile.BadZipFile, KeyError, OSError, ValueError, ConvenorError):
        return ""  # whoever reads it says why
    return found["snapshot"].decode() if found else ""


def require_readable(file: zipfile.ZipFile) -> None:
    """Let pass what is not too large once it is unpacked."""
    if sum(each.file_size for each in file.infolist()) > _LARGEST:
        raise rejected(f"Unpacked it has more than {_LARGEST // 1_000_000} MB.")
