"""The paper as a Word document (DOCX), for people who live in Word.

Headings, contents, footnotes, links, table heads, alternative texts and the language
are Word's own, so that its navigation and screen readers know them.
"""

from collections.abc import Sequence
from importlib.util import find_spec

from bot.domain.errors import NotInstalledError
from bot.domain.pictures import Picture
from templates.documents.pages import Written, render_content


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
