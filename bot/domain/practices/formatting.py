"""The texts of a practice that may have lists, links and bold in them.

Such a text is stored as Markdown and named in ``PracticeContent.formatted``. A text
without formatting is stored as it was typed, so signs such as ``*`` stay signs.
"""

from dataclasses import replace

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
