"""Plain and formatted text fields of a practice.

Formatted text is stored as Markdown and listed in ``PracticeContent.formatted``. Plain
text is stored as entered, so characters such as ``*`` stay literal.
"""

from dataclasses import replace
from functools import lru_cache

from bot.domain.common.files.documents import table_of
from bot.domain.common.rich_text import (
    BlockKind,
    RichBlock,
    RichDocument,
    TextSpan,
    from_markdown,
    tidy,
    to_markdown,
    to_plain_text,
)
from bot.domain.practices.content import FORMATTABLE, PracticeContent

# One submission reads each text several times: to tidy, count, scan and display it.
_parse = lru_cache(maxsize=32)(from_markdown)


def plain_document(text: str) -> RichDocument:
    """Return plain text as a document; blank lines separate paragraphs."""
    return tidy([RichBlock(spans=(TextSpan(text),))])


def document_of(content: PracticeContent, name: str) -> RichDocument:
    """Return a text field as a document, whether it is formatted or not."""
    text = getattr(content, name)
    return _parse(text) if name in content.formatted else plain_document(text)


def with_document(
    content: PracticeContent, name: str, document: RichDocument
) -> PracticeContent:
    """Set a text field from a document, as Markdown only if it has formatting.

    An equivalent document changes nothing, not even a blank line, so a round trip
    through the editor does not count as an edit.
    """
    before = document_of(content, name)
    # Slack's editor turns URLs into links even in text that was not touched.
    is_bare = name not in content.formatted and _has_no_style(document)
    is_same = _text(before) == _text(document) if is_bare else before == document
    return content if is_same else _with_text(content, name, document)


def tidy_formatted(content: PracticeContent) -> PracticeContent:
    """Return the content with its Markdown in one canonical form."""
    if not content.formatted:
        return content
    names = [name for name in FORMATTABLE if name in content.formatted]
    content = replace(content, formatted=tuple(names))
    for name in names:
        content = _with_text(content, name, _parse(getattr(content, name)))
    return content


def readable_text(content: PracticeContent, name: str) -> str:
    """Return a text field without Markdown syntax."""
    text: str = getattr(content, name) or ""
    return to_plain_text(_parse(text)) if name in content.formatted else text


def _with_text(
    content: PracticeContent, name: str, document: RichDocument
) -> PracticeContent:
    """Store a document in a field; styles that Markdown cannot express are lost."""
    text = _text(document)
    formatted = {*content.formatted} - {name}
    if not (_is_plain(document) and document == plain_document(text)):
        markdown = to_markdown(document)
        if not _is_plain(_parse(markdown)):
            text = markdown
            formatted = formatted | {name}
    ordered = tuple(field_name for field_name in FORMATTABLE if field_name in formatted)
    return replace(content, formatted=ordered, **{name: text})  # type: ignore[arg-type]


def _is_plain(document: RichDocument) -> bool:
    is_linked = any(span.url for block in document for span in block.spans)
    return _has_no_style(document) and not is_linked


def _has_no_style(document: RichDocument) -> bool:
    """Return whether a document has only plain paragraphs and bare URLs."""
    if any(table_of(block.text) for block in document):
        return False
    spans = (span for block in document for span in block.spans)
    return all(block.kind is BlockKind.PARAGRAPH for block in document) and all(
        span in {TextSpan(span.text), TextSpan(span.text, url=span.text)}
        for span in spans
    )


def _text(document: RichDocument) -> str:
    return "\n\n".join(block.text for block in document)
