"""Where the notes in minutes state a decision or action, and the marks added there.

Two wordings are never merged: a mention is either replaced whole, or marked.
"""

import html
import re
from collections import defaultdict
from collections.abc import Iterator, Mapping
from typing import NamedTuple

from bot.domain.meetings import Decision
from bot.domain.minutes.edits import WORDING_MARK, written_part
from bot.domain.minutes.imports import NotesImport, NotesItemKind
from bot.domain.minutes.lists import Entry, read_entries
from bot.domain.minutes.models import MinutesSource
from bot.domain.minutes.passages import Words, in_place_of, is_same_wording

WITHDRAWAL_MARK = re.compile(r"\((D-\d+) withdrawn\)")


class _Mention(NamedTuple):
    """A decision's wording in the notes, and where it starts and ends in the minutes.

    One that is part of a sentence, or one of several, is not certain.
    ``is_recorded`` means that it has the wording of the record.
    """

    decision: Decision
    markdown: str
    start: int
    end: int
    is_certain: bool
    is_recorded: bool


def with_wording_marks(record: MinutesSource, body: str) -> str:
    """Mark the sentences that word a decision differently from its record."""
    for mention in _mentions(record, body):
        if not mention.is_recorded:
            mark = WORDING_MARK.format(mention.decision.ref)
            body = body[: mention.end] + mark + body[mention.end :]
    return body


def with_rewordings(
    record: MinutesSource, body: str, changes: Mapping[str, tuple[str, str]]
) -> str:
    """Replace the certain mentions that still have a decision's previous wording.

    ``changes`` has the previous text and the new Markdown, by reference.
    """
    limit = len(body)
    for mention in _mentions(record, body):
        if mention.end > limit or mention.decision.ref not in changes:
            continue
        old, new = changes[mention.decision.ref]
        if mention.is_certain and is_same_wording(mention.markdown, old):
            wording = in_place_of(mention.markdown, new)
            body = body[: mention.start] + wording + body[mention.end :]
            limit = mention.start
    return body


def with_withdrawal(body: str, ref: str, entry: Entry) -> str:
    """Mark the sentences in the notes that still state a withdrawn decision."""
    notes = Words(written_part(body))
    for passage in reversed(notes.locate(Words(entry.markdown))):
        if notes.is_boundary(passage.start):
            _, end = notes.offsets(passage)
            body = f"{body[:end]} ({ref} withdrawn){body[end:]}"
    return body


def with_mark(body: str, wording: str, mark: str) -> str:
    """Mark the line or cell that states an action, if there is exactly one."""
    pattern = rf"(?i)(?<!\w){re.escape(wording)}(?!\w)[^|\n]*?(?= *(?:\||\n|\Z))"
    found = [*re.finditer(pattern, written_part(body))]
    if len(found) != 1 or mark in body:
        return body
    end = found[0].end()
    return body[:end] + mark + body[end:]


def _mentions(record: MinutesSource, body: str) -> list[_Mention]:
    """Return the mentions from last to first, so that a change moves no later one."""
    if not record.decisions:
        return []
    notes = Words(written_part(body))
    mentions = []
    for decision, current, former in _known_wordings(record):
        recorded = notes.locate(current)
        others = [passage for each in former for passage in notes.locate(each)]
        passages = _longest(recorded + others)
        for passage in passages:
            start, end = notes.offsets(passage)
            mention = _Mention(
                decision,
                markdown=body[start:end],
                start=start,
                end=end,
                is_certain=len(passages) == 1 and notes.is_boundary(passage.start),
                is_recorded=passage in recorded,
            )
            mentions.append(mention)
    return sorted(mentions, key=lambda mention: -mention.end)


def _known_wordings(
    record: MinutesSource,
) -> Iterator[tuple[Decision, Words, list[Words]]]:
    """Yield each decision with its wording, and those that it was read or listed in."""
    former = defaultdict[str, set[str]](set)
    for version in record.versions:  # a withdrawn one may have been restored
        for ref, entry in read_entries(version.body).items():
            former[ref].add(entry.markdown)
        notes = version.notes_import or NotesImport()
        for item in (*notes.items, *notes.edited_items):
            if item.kind is NotesItemKind.DECISION and item.numbers:
                former[f"D-{item.numbers[0]}"].add(html.escape(item.read.text))
    recorded = [Words(html.escape(each.decision.text)) for each in record.decisions]
    taken = [wording.keys for wording in recorded]
    for each, current in zip(record.decisions, recorded, strict=True):
        others = [w for w in map(Words, former[each.ref]) if w.keys not in taken]
        yield each.decision, current, others


def _longest(found: list[range]) -> list[range]:
    """Return the passages that are not part of a longer one, in order."""
    longest = set()
    for passage in found:
        around = (each for each in found if passage[0] in each and passage[-1] in each)
        longest.add(max(around, key=len))
    return sorted(longest, key=lambda passage: (passage.start, passage.stop))
