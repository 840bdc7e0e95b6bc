"""The readers of single formats, which ``bot.documents.read_document`` replaces."""

import zipfile
from collections.abc import Sequence
from importlib import import_module
from io import BytesIO
from typing import Any

from bot.documents import eml, read_text
from bot.documents.archive import W
from bot.documents.pdf.document import read_pdf
from bot.documents.pdf.grids import Grid
from bot.documents.word.cleanup import simplify
from bot.documents.word.package import VAL, WordPackage
from bot.domain.common.errors import InvalidInputError
from bot.domain.whitepaper.markup.markers import import_error

_MAX_UNCOMPRESSED_BYTES = 30_000_000


def read_office_text(data: bytes, hint: str) -> str:
    """Return the text of a .docx or .pptx file; ``hint`` is appended to errors."""
    try:
        return read_text("", data)
    except InvalidInputError as error:
        problem = str(error).partition(" Please ")[0]
        raise InvalidInputError({"file": f"{problem} {hint}"}) from None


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


def visit(
    self: Grid, operator: bytes, operands: Sequence[Any], cm: Any, _: Any
) -> None:
    """Record the lines drawn by one operator of a PDF page's content stream."""
    numbers = [arg for arg in operands if isinstance(arg, int | float)]
    state = vars(self)
    match operator, numbers:
        case b"m", [x, y]:
            state["pen"] = to_page_coords(x, y, cm)
        case b"l", [x, y]:
            start = state.get("pen", (0, 0))
            state["pen"] = to_page_coords(x, y, cm)
            self.add(start, state["pen"])
        case b"re", [x, y, width, height]:
            corner = to_page_coords(x + width, y + height, cm)
            self.add(to_page_coords(x, y, cm), corner)


def simplified_docx(data: bytes) -> bytes:
    """Return a Word file with all visible text and nothing else."""
    package = WordPackage(data)
    simplify(package, accept=True)
    trim_styles(package)
    return to_bytes(package)


def trim_styles(self: WordPackage) -> None:
    """Remove the styles that the text does not use."""
    tags = (f"{W}pStyle", f"{W}rStyle", f"{W}tblStyle")
    used = {node.get(VAL) for story in self.stories for node in story.iter(*tags)}
    for part in self.parts("styles"):
        part[:] = [
            style
            for style in part.iterchildren(f"{W}style")
            if style.get(f"{W}styleId") in used or style.get(f"{W}type") == "numbering"
        ]


def to_bytes(self: WordPackage) -> bytes:
    """Return a Word file's bytes, including any changes."""
    require_readable(self.archive._zip)
    etree = import_module("lxml.etree")
    output = BytesIO()
    with zipfile.ZipFile(output, "w") as file:
        for name in self.archive.names:
            tree = self._trees.get(name)
            content = self.archive.read(name) if tree is None else etree.tostring(tree)
            file.writestr(name, content)
    return output.getvalue()
