"""The lists and subheadings in a practice's texts, as readers see them."""

import re
from collections.abc import Collection, Iterator
from dataclasses import replace
from itertools import pairwise

from bot.domain.common.rich_text import (
    BlockKind,
    RichBlock,
    RichDocument,
    TextSpan,
    tidy,
    to_markdown,
    to_plain_text,
)
from bot.domain.practices.content import PracticeContent
from bot.domain.practices.texts import document_of, plain_document

_MARKER = re.compile(r"(?m)^ *(?:[-*•▪●\u2013]|(?P<number>\d{1,2})[.)])[ \t]+(?=\S)")
# Any other line without a marker continues an item that was wrapped.
_LEAD_IN = re.compile(r"\n.*:\n")
_AFTER_LIST = re.compile(r"\n[A-Z]")
# A longer bold paragraph, or one with a full stop, is an emphasised sentence.
_SUBHEADING = re.compile(r".{0,80}[^.!]")


def with_lists(document: RichDocument) -> RichDocument:
    """Turn lines that were typed with a bullet or a number into list items."""
    text = "\n".join(block.text for block in document if _may_have_items(block))
    markers = [*_MARKER.finditer(text)]
    numbers = [int(marker["number"]) for marker in markers if marker["number"]]
    # A single dash may be a minus, and numbers that don't count up may be dates.
    signs = [marker[0].strip()[-1] for marker in markers]
    is_list = len(set(signs)) < len(signs) or "•" in signs
    counts_up = all(new in {1, old + 1} for old, new in pairwise([0, *numbers]))
    if not (is_list and counts_up):
        return document
    return tidy(part for block in document for part in _split_at_markers(block))


def with_bullets(text: str) -> str:
    """Return plain text in which each bullet is a "•", which can't be a minus."""
    return to_plain_text(with_lists(plain_document(text)))


def as_markdown(content: PracticeContent, name: str) -> str | None:
    """Return a field as Markdown if it has formatting or a typed list."""
    text = getattr(content, name)
    if name not in content.formatted:
        return list_markdown(text) if isinstance(text, str) else None
    document = document_of(content, name)
    listed = with_lists(document)
    return text if listed == document else to_markdown(listed)


def list_markdown(text: str, headings: Collection[str] = ()) -> str | None:
    """Return plain text as Markdown if it has a list or one of these subheadings."""
    if not (headings or _MARKER.search(text)):
        return None
    plain = plain_document(text)
    blocks = [*with_lists(plain)]
    for at, block in enumerate(blocks):
        if block.text in headings:
            blocks[at] = replace(block, spans=(TextSpan(block.text, bold=True),))
    return None if blocks == [*plain] else to_markdown(tuple(blocks))


def bold_subheadings(content: PracticeContent) -> set[str]:
    """Return the short, wholly bold paragraphs that have text below them."""
    return {
        block.text
        for name in content.formatted
        for block in document_of(content, name)[:-1]
        if block.kind is BlockKind.PARAGRAPH
        and _is_bold(block)
        and _SUBHEADING.fullmatch(block.text)
    }


def on_one_line(text: str, headings: Collection[str] = ()) -> str:
    """Return plain text without subheadings, and with only the first item of a list.

    Prose that goes on under a subheading gives nothing: the rest may qualify it.
    """
    if not (headings or _MARKER.search(text)):
        return " ".join(text.split())
    line = ""
    is_in_list = False
    for block in with_lists(plain_document(text)):
        is_item = block.kind is BlockKind.ITEM
        if block.text in headings and line:
            return line if is_in_list else ""
        is_further_item = is_item and is_in_list and not line.endswith(":")
        if block.text in headings or is_further_item:
            continue
        if is_in_list and not line.endswith((".", "!", "?", ":")):
            line += "."
        words = block.text.rstrip(",;") if is_item else block.text
        line = " ".join(f"{line} {words}".split())
        is_in_list = is_item
    return line


def _is_bold(block: RichBlock) -> bool:
    return all(span.bold or span.text.isspace() for span in block.spans)


def _may_have_items(block: RichBlock) -> bool:
    return block.kind is BlockKind.PARAGRAPH and not _is_bold(block)


def _split_at_markers(block: RichBlock) -> Iterator[RichBlock]:
    text = block.text
    markers = [*_MARKER.finditer(text)] if _may_have_items(block) else []
    first, *ends = [*(marker.start() for marker in markers), len(text)]
    yield replace(block, spans=block.spans_between(0, first))
    for marker, end in zip(markers, ends, strict=True):
        ending = _AFTER_LIST if end == len(text) else _LEAD_IN
        after = ending.search(text, marker.end(), end)
        cut = after.start() if after else end
        yield RichBlock(
            kind=BlockKind.ITEM,
            spans=block.spans_between(marker.end(), cut),
            number=int(marker["number"]) if marker["number"] else None,
        )
        yield RichBlock(spans=block.spans_between(cut, end))
