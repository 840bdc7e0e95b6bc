"""Renders the paper as a PDF that is tagged for screen readers and fit to archive.

The file declares PDF/UA-1 (ISO 14289-1) and PDF/A-2a (ISO 19005-2). The compiler
rejects anything that breaks their rules, including a character that no font has.
"""

import json
import logging
import re
import unicodedata
from collections.abc import Sequence
from datetime import UTC, date, datetime, time
from importlib.util import find_spec
from pathlib import Path
from typing import Any

from bot.domain.errors import NotInstalledError, UnavailableError
from bot.domain.pictures import Picture
from templates.documents.pages import (
    UNTITLED,
    Content,
    Written,
    read_tree,
    render_content,
)
from templates.documents.photos import address_of, printed_width, size_of
from templates.documents.typesetter import Printer, typeset
from templates.documents.typesetting import Typesetter
from templates.text import cut

logger = logging.getLogger(__name__)
_PROGRAM = Path(__file__).with_name("paper.typ")
_NOT_PRINTABLE = re.compile(r'the text `"(?P<text>.+?)"` could not be displayed')
_ESCAPED = re.compile(r"\\u\{(?P<code>[0-9a-f]+)\}|\\(?P<sign>.)")
_TRIES = 8
_SHORT_TITLE = 64
_NO_DATE = date(1970, 1, 1)
_REFUSED = (
    "The PDF couldn't be created, but the paper itself is safe. Please use the Word "
    "or HTML version and let your Convenor administrator know."
)


def is_available() -> bool:
    """Whether Typst, an optional dependency, is installed."""
    return find_spec("typst") is not None


def render_pdf(markdown: str, *, pictures: Sequence[Picture] = ()) -> Written:
    """Return the paper as PDF; the same paper gives the same bytes.

    Raises:
        UnavailableError: Typst is not installed or could not compile the paper.
    """
    if not is_available():
        raise NotInstalledError("PDF files are", extra="pdf")
    content = render_content(markdown, pictures)
    # Use the edition's date as the file's timestamp, not today's.
    timestamp = datetime.combine(content.facts.as_of or _NO_DATE, time(), UTC)
    program, unprintable = _PROGRAM.read_text(encoding="utf-8"), set[str]()
    for _ in range(_TRIES):
        printer = Printer(without=unprintable)
        data = json.dumps(_paper(content, printer, pictures), ensure_ascii=False)
        files = {"main.typ": program, "paper.json": data}
        result = typeset(files, timestamp=int(timestamp.timestamp()))
        if isinstance(result, bytes):
            return Written(content=result, replaced=printer.replaced())
        if not (characters := _refused(result.message)):
            # Truncate the message: it can quote the paper, which must not be logged.
            logger.error("Typst could not compile the paper: %.40s", result.message)
            break
        unprintable |= characters
    raise UnavailableError(_REFUSED)


def _refused(message: str) -> set[str]:
    """Return the characters that a compiler error reports as unprintable."""
    match = _NOT_PRINTABLE.search(message)
    if match is None:
        return set()
    text = _ESCAPED.sub(_unescaped, match["text"])
    # If an accent cannot be combined with its letter, print the letter alone.
    marks = {each for each in text if unicodedata.category(each).startswith("M")}
    return marks or {each for each in text if not each.isascii()}


def _unescaped(match: re.Match[str]) -> str:
    return chr(int(match["code"], 16)) if match["code"] else match["sign"]


def _paper(
    content: Content, printed: Printer, pictures: Sequence[Picture]
) -> dict[str, Any]:
    """Return the data for ``paper.typ``."""
    facts, main = content.facts, read_tree(content.main)
    setter, day = Typesetter(main, printed=printed, breaks=True), facts.as_of
    title, lines = setter.cover(content.header)
    plain_title = printed(facts.title) or UNTITLED
    return {
        "title": plain_title,
        "short_title": cut(plain_title, _SHORT_TITLE),
        "author": [printed(facts.group)] if facts.group else [],
        "description": printed(facts.subtitle) or None,
        "keywords": [printed(facts.licence)] if facts.licence else [],
        "date": {"year": day.year, "month": day.month, "day": day.day} if day else None,
        "language": _language(facts.language),
        "foot": printed(facts.foot),
        "cover": {"title": title or [plain_title], "lines": lines},
        "layout": facts.layout,
        "depth": content.depth,
        "pictures": {each.name: _as_text(each) for each in pictures},
        "body": setter.body(),
    }


def _as_text(picture: Picture) -> dict[str, Any]:
    """Encode an image for Typst, whose input must be text.

    A booklet's photos would exhaust memory as lists of numbers, so each is embedded in
    an SVG.
    """
    if not picture.is_brought:
        return {"data": list(picture.content)}
    width, height = size_of(picture)
    size = f'width="{width}" height="{height}"'
    inside = f'<image {size} href="{address_of(picture)}"/>'
    drawing = f'<svg xmlns="http://www.w3.org/2000/svg" {size}>{inside}</svg>'
    return {"data": drawing, "width": printed_width(picture)}


def _language(tag: str) -> tuple[str, str | None]:
    """Split a language tag into its language and optional region."""
    language, *rest = tag.split("-")
    region = next((each for each in rest if re.fullmatch("[A-Za-z]{2}", each)), None)
    return language.lower(), region.upper() if region else None
