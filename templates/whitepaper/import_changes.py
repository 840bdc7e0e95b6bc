"""Shows an import's changes before and after, by section and record, page by page."""

from collections.abc import Callable, Iterator, Sequence
from typing import NamedTuple

from bot.domain.common.diff import pair_paragraphs
from bot.domain.whitepaper.reimport import BodyEdit, PaperImportPlan, RecordEdit
from templates.common.messages import Content
from templates.common.text import mrkdwn, truncate
from templates.practices.comparison import diff_block
from templates.whitepaper import import_previews

# Slack allows 50 blocks in a message, and rejects one with much more text than this.
_PAGE_BLOCKS = 24
_PAGE_LENGTH = 7000
_TEXT_LIMIT = 3000


class _Entry(NamedTuple):
    """Content that stays on one page, with its size in blocks and characters."""

    content: Content
    blocks: int = 1
    length: int = 0


def pages(
    plan: PaperImportPlan, ask_kind: Callable[[RecordEdit], Content]
) -> list[list[Content]]:
    """Return the changes in pages; ``ask_kind`` renders a recommendation's question."""
    result: list[list[Content]] = [[]]
    blocks = 0
    length = 0
    for entry in _entries(plan, ask_kind):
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


def _entries(
    plan: PaperImportPlan, ask_kind: Callable[[RecordEdit], Content]
) -> Iterator[_Entry]:
    # Those with a question come first, so that it is seen before the import.
    for record in sorted(plan.records, key=lambda edit: edit.suggested_kind is None):
        heading = f"*{mrkdwn(record.title)}*"
        if remark := import_previews.record_remark(record):
            heading += f"\n{mrkdwn(remark)}"
        diffs = [diff for field in record.fields for diff in _diffs(field)]
        parts = [_Entry(heading, length=len(heading)), *diffs]
        if record.suggested_kind:
            parts.append(_Entry(ask_kind(record), blocks=2))
        yield from _kept_together(parts)
    for edit in plan.bodies:
        if not edit.chapter:
            yield from _diffs(edit)


def _kept_together(parts: Sequence[_Entry]) -> Sequence[_Entry]:
    """Join a record's entries into one, if they fit on a page."""
    blocks = sum(part.blocks for part in parts)
    length = sum(part.length for part in parts)
    if blocks > _PAGE_BLOCKS or length > _PAGE_LENGTH:
        return parts
    return [_Entry([part.content for part in parts], blocks, length)]


def _diffs(edit: BodyEdit) -> Iterator[_Entry]:
    """Yield one diff for a text, or one for each changed paragraph of a long one."""
    before, after = import_previews.readable_texts(edit)
    label = import_previews.field_label(edit)
    pairs = [(before, after)]
    if max(len(before), len(after)) > _TEXT_LIMIT:
        old = before.split("\n")
        new = after.split("\n")
        pairs = [
            ("\n".join(old[start:end]), "\n".join(new[new_start:new_end]))
            for start, end, new_start, new_end in pair_paragraphs(old, new)
        ] or pairs
    for pair in pairs:
        old_text, new_text = (truncate(text, _TEXT_LIMIT) for text in pair)
        block = diff_block(label, old_text, new_text)
        yield _Entry(block, length=len(old_text) + len(new_text))
