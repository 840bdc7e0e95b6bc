"""Plain and formatted text fields of a practice, and word-level diffs.

Formatted text is stored as Markdown and listed in ``PracticeContent.formatted``. Plain
text is stored as entered, so characters such as ``*`` stay literal.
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
    """Return plain text as a document; blank lines separate paragraphs."""
    return tidy([Block(spans=(Span(text),))])


def document_of(content: PracticeContent, name: str) -> Document:
    """Return a text field as a document, whether it is formatted or not."""
    text = getattr(content, name)
    return from_markdown(text) if name in content.formatted else plain_document(text)


def with_document(
    content: PracticeContent, name: str, document: Document
) -> PracticeContent:
    """Set a text field from a document, as Markdown only if it has formatting.

    An equivalent document changes nothing, not even a blank line, so a round trip
    through the editor does not count as an edit.
    """
    before = document_of(content, name)
    # Slack's editor turns URLs into links even in text that was not touched.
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
    """Return a text field without Markdown syntax."""
    text: str = getattr(content, name) or ""
    return readable(from_markdown(text)) if name in content.formatted else text


def _written(
    content: PracticeContent, name: str, document: Document
) -> PracticeContent:
    """Store a document in a field; styles that Markdown cannot express are lost."""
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
    """Return whether a document has only plain paragraphs and bare URLs."""
    spans = (span for block in document for span in block.spans)
    return all(block.kind is BlockKind.PARAGRAPH for block in document) and all(
        each in {Span(each.text), Span(each.text, url=each.text)} for each in spans
    )


def _text(document: Document) -> str:
    return "\n\n".join(block.text for block in document)


# A word with its trailing whitespace, so that both texts can be reassembled.
_WORD = re.compile(r"\S+\s*|\s+")
_SENTENCE = re.compile(r"[^\n.!?]*[\n.!?]+\s*|[^\n.!?]+")
# Limit on pairs of equal words: one word repeated many times would take minutes.
_PAIRS = 100_000


class PieceKind(StrEnum):
    """Whether a part of a diff is unchanged, removed or added."""

    SAME = "same"
    REMOVED = "removed"
    ADDED = "added"


@dataclass(frozen=True, slots=True)
class Piece:
    """A run of unchanged, removed or added words."""

    kind: PieceKind
    text: str


def differences(before: str, after: str) -> tuple[Piece, ...]:
    """Return the diff in reading order, with removals before additions.

    The unchanged and removed pieces make up ``before``; the unchanged and added ones
    make up ``after``.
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
    """Split both texts into words, or more coarsely if that would be too slow."""
    for pattern in (_WORD, _SENTENCE):
        old, new = pattern.findall(before), pattern.findall(after)
        counts = Counter(new)
        if sum(counts[part] for part in old) <= _PAIRS:
            return old, new
    return [before], [after]
