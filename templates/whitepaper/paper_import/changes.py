"""Lays out an import's preview for Slack, page by page and without cutting anything."""

from collections.abc import Callable, Iterator, Sequence
from textwrap import wrap
from typing import NamedTuple

from bot.domain.common.comparing.diff import DiffKind, DiffSegment, diff_texts
from bot.domain.whitepaper.paper_import.reimport import (
    ChangeAuthor,
    PaperImportPlan,
    RecordEdit,
)
from templates.common.buttons import command_button
from templates.common.messages import Content, pack_lines, section
from templates.common.text import mrkdwn, truncate
from templates.practices.comparison import diff_block
from templates.whitepaper.paper_import import items as import_items
from templates.whitepaper.paper_import import previews as import_previews
from templates.whitepaper.paper_import.findings import Fix
from templates.whitepaper.paper_import.items import PreviewItem, TextChange

# Slack allows 50 blocks in a message, and rejects one with much more text than this.
_PAGE_BLOCKS = 24
_PAGE_LENGTH = 7000
_TEXT_LIMIT = 2500
_HEADING_LIMIT = 300
_MAX_LOSSES = 8
_MAX_FIXES = 5
# Unchanged text on each side of a change; ``diff_block`` shows a little less.
_CONTEXT = 80


class _Entry(NamedTuple):
    """Content that stays on one page, with its size in blocks and characters."""

    content: Content
    blocks: int = 1
    length: int = 0


def pages(
    plan: PaperImportPlan,
    ask_kind: Callable[[RecordEdit], Content],
    *,
    sig_id: int | None = None,
) -> list[list[Content]]:
    """Return the changes in pages; ``ask_kind`` renders a recommendation's question.

    With the group's id, each edit that is not imported has a button to make it.
    """
    lines = map(mrkdwn, import_previews.lines(plan, limit=_MAX_LOSSES))
    entries = [_Entry(text, length=len(text)) for text in pack_lines(lines)]
    for item in import_items.items(plan):
        entries += _kept_together([*_entries(item, ask_kind, sig_id)])
    result: list[list[Content]] = [[]]
    blocks = 0
    length = 0
    for entry in entries:
        is_full = (
            blocks + entry.blocks > _PAGE_BLOCKS or length + entry.length > _PAGE_LENGTH
        )
        if is_full and result[-1]:
            result.append([])
            blocks = 0
            length = 0
        result[-1].append(entry.content)
        blocks += entry.blocks
        length += entry.length
    return result


def fixes(plan: PaperImportPlan, sig_id: int) -> Iterator[Content]:
    """Yield the first few ways to make the edits that were not imported."""
    by_fix = {item.fix: item for item in import_items.not_taken(plan) if item.fix}
    for fix, item in [*by_fix.items()][:_MAX_FIXES]:
        yield _with_fix(mrkdwn(truncate(item.heading, _HEADING_LIMIT)), fix, sig_id)


def _with_fix(text: str, fix: Fix, sig_id: int) -> Content:
    button = command_button(fix.label, fix.command, sig_id)
    return section(text, button)


def short_diff(change: TextChange, *, limit: int) -> Content:
    """Return a change's whole diff, or None if it is longer than the limit."""
    entries = [*_diffs(change)]
    if sum(entry.length for entry in entries) > limit:
        return None
    return [entry.content for entry in entries]


def other_author(author: ChangeAuthor | None) -> str:
    """Say in mrkdwn who made the change that a file conflicts with, if it is known."""
    if author is None:
        return ""
    name = f"<@{author.user_id}>" if author.user_id else mrkdwn(author.label)
    escaped = author._replace(file_name=mrkdwn(author.file_name))
    return import_items.describe_author(escaped, name)


def _entries(
    item: PreviewItem, ask_kind: Callable[[RecordEdit], Content], sig_id: int | None
) -> Iterator[_Entry]:
    remark = f"{mrkdwn(item.remark)} {other_author(item.other)}".strip()
    text = f"*{mrkdwn(truncate(item.heading, _HEADING_LIMIT))}*\n{remark}".strip()
    if item.fix and sig_id is not None:
        yield _Entry(_with_fix(text, item.fix, sig_id), length=len(text))
    else:
        yield _Entry(text, length=len(text))
    for change in item.changes:
        yield from _diffs(change)
    if item.record:
        yield _Entry(ask_kind(item.record), blocks=2)


def _kept_together(parts: Sequence[_Entry]) -> Sequence[_Entry]:
    """Join an item's entries into one, if they fit on a page."""
    blocks = sum(part.blocks for part in parts)
    length = sum(part.length for part in parts)
    if blocks > _PAGE_BLOCKS or length > _PAGE_LENGTH:
        return parts
    return [_Entry([part.content for part in parts], blocks, length)]


def _diffs(change: TextChange) -> Iterator[_Entry]:
    """Yield one diff for a text, or as many as it takes to show all its changes."""
    label = truncate(change.label, _HEADING_LIMIT)
    before = ""
    after = ""
    for kind, text in _pieces(change):
        if len(before) + len(after) + len(text) > _TEXT_LIMIT and before != after:
            yield _Entry(diff_block(label, before, after), length=len(before + after))
            label = f"{truncate(change.label, _HEADING_LIMIT)} (continued)"
            before = ""
            after = ""
        before += "" if kind is DiffKind.ADDED else text
        after += "" if kind is DiffKind.REMOVED else text
    if before != after or label == change.label:
        yield _Entry(diff_block(label, before, after), length=len(before + after))


def _pieces(change: TextChange) -> Iterator[DiffSegment]:
    """Yield a diff in pieces that fit into a block, with little unchanged text."""
    for kind, text in diff_texts(change.before, change.after):
        if kind is DiffKind.SAME:
            is_long = len(text) > 2 * _CONTEXT
            short = f"{text[:_CONTEXT]} {text[-_CONTEXT:]}" if is_long else text
            yield DiffSegment(kind, short)
        else:
            parts = wrap(
                text,
                _TEXT_LIMIT,
                expand_tabs=False,
                replace_whitespace=False,
                drop_whitespace=False,
            )
            yield from (DiffSegment(kind, part) for part in parts)
