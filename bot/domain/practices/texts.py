"""The texts of a practice: formatted (stored as Markdown) or as typed, and compared.

Such a text is stored as Markdown and named in ``PracticeContent.formatted``. A text
without formatting is stored as it was typed, so signs such as ``*`` stay signs.
"""

import re
from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, replace
from difflib import SequenceMatcher
from enum import StrEnum

from bot.domain.practices.values import FORMATTABLE, PracticeContent
from bot.domain.rich_text import (
    Block,
    BlockKind,
    Document,
    Span,
    from_markdown,
    readable,
    tidy,
    to_markdown,
)


def plain_document(text: str) -> Document:
    """Return a text as a document without formatting; empty lines part paragraphs."""
    return tidy([Block(spans=(Span(text),))])


def document_of(content: PracticeContent, name: str) -> Document:
    """Return one of the texts as a document, formatted or not."""
    text = getattr(content, name)
    return from_markdown(text) if name in content.formatted else plain_document(text)


def with_document(
    content: PracticeContent, name: str, document: Document
) -> PracticeContent:
    """Return the content with this text, formatted only where the document is.

    Where it says the same as before nothing changes, not even an empty line: an
    editor that shows a text and gives it back has not edited it.
    """
    before = document_of(content, name)
    # An editor makes links of the addresses in a text that nobody touched.
    is_bare = name not in content.formatted and _has_no_style(document)
    is_same = _text(before) == _text(document) if is_bare else before == document
    return content if is_same else _written(content, name, document)


def tidy_formatted(content: PracticeContent) -> PracticeContent:
    """Return the content with its Markdown in one canonical form."""
    if not content.formatted:
        return content
    known = [name for name in FORMATTABLE if name in content.formatted]
    content = replace(content, formatted=tuple(known))
    for name in known:
        content = _written(content, name, from_markdown(getattr(content, name)))
    return content


def readable_text(content: PracticeContent, name: str) -> str:
    """Return one of the texts without the signs of its formatting."""
    text: str = getattr(content, name) or ""
    return readable(from_markdown(text)) if name in content.formatted else text


def _written(
    content: PracticeContent, name: str, document: Document
) -> PracticeContent:
    """Return the content with this text; Markdown cannot express every style."""
    text, formatted = _text(document), {*content.formatted} - {name}
    if not (_is_plain(document) and document == plain_document(text)):
        markdown = to_markdown(document)
        if not _is_plain(from_markdown(markdown)):
            text, formatted = markdown, formatted | {name}
    ordered = tuple(each for each in FORMATTABLE if each in formatted)
    return replace(content, formatted=ordered, **{name: text})  # type: ignore[arg-type]


def _is_plain(document: Document) -> bool:
    is_linked = any(span.url for block in document for span in block.spans)
    return _has_no_style(document) and not is_linked


def _has_no_style(document: Document) -> bool:
    """Whether there are only paragraphs, and only links that show their address."""
    spans = (span for block in document for span in block.spans)
    return all(block.kind is BlockKind.PARAGRAPH for block in document) and all(
        each in {Span(each.text), Span(each.text, url=each.text)} for each in spans
    )


def _text(document: Document) -> str:
    return "\n\n".join(block.text for block in document)


# A word with the white space behind it: both texts can be put together again.
_WORD = re.compile(r"\S+\s*|\s+")
_SENTENCE = re.compile(r"[^\n.!?]*[\n.!?]+\s*|[^\n.!?]+")
# How many pairs of equal words may be looked at; a text of one word, again and again,
# would take minutes.
_PAIRS = 100_000


class PieceKind(StrEnum):
    """What became of a piece of text."""

    SAME = "same"
    REMOVED = "removed"
    ADDED = "added"


@dataclass(frozen=True, slots=True)
class Piece:
    """Words that stayed, went or came."""

    kind: PieceKind
    text: str


def differences(before: str, after: str) -> tuple[Piece, ...]:
    """Return the pieces in reading order; what went stands before what came.

    The pieces that stayed and went are ``before``, those that stayed and came are
    ``after``.
    """
    old, new = _cut(before, after)
    matcher = SequenceMatcher(None, old, new, autojunk=False)
    pieces = []
    for tag, i1, i2, j1, j2 in matcher.get_opcodes():
        if tag == "equal":
            pieces.append(Piece(PieceKind.SAME, "".join(old[i1:i2])))
            continue
        pieces.append(Piece(PieceKind.REMOVED, "".join(old[i1:i2])))
        pieces.append(Piece(PieceKind.ADDED, "".join(new[j1:j2])))
    return tuple(piece for piece in pieces if piece.text)


def _cut(before: str, after: str) -> tuple[Sequence[str], Sequence[str]]:
    """Cut both texts into words; into sentences, or not at all, where that is less."""
    for pattern in (_WORD, _SENTENCE):
        old, new = pattern.findall(before), pattern.findall(after)
        often = Counter(new)
        if sum(often[part] for part in old) <= _PAIRS:
            return old, new
    return [before], [after]
