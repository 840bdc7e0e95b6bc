"""Exports the paper to Word (DOCX).

Headings, contents, footnotes, links, table headers, alt text and language use Word's
native features, so that its navigation pane and screen readers understand them.
"""

from collections.abc import Sequence
from importlib.util import find_spec

from bot.domain.common.errors import NotInstalledError
from bot.domain.practices.images import Picture
from templates.whitepaper.documents.pages import ExportedFile, render_content
lazy from templates.whitepaper.documents.word_export.word_document import (
    WordDocumentBuilder,
)


def is_available() -> bool:
    """Whether the optional library that writes Word files is installed."""
    return find_spec("docx") is not None


def require_available() -> None:
    """Check that the Word libraries are installed.

    Raises:
        NotInstalledError: They are not.
    """
    if not is_available():
        raise NotInstalledError("Word documents are", extra="docx")


def render_docx(markdown: str, *, pictures: Sequence[Picture] = ()) -> ExportedFile:
    """Return the paper as DOCX; the same paper gives the same bytes.

    Raises:
        NotInstalledError: the library is not installed.
    """
    require_available()
    content = render_content(markdown, pictures)
    paper = WordDocumentBuilder(content.front_matter, pictures)
    paper.write(content)
    return ExportedFile(content=paper.to_bytes())
