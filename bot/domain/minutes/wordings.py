"""Where minutes state each decision, and whether they word it as it is recorded.

They state it in their list and, as people wrote it, in the notes. Two wordings are
never merged: a mention is either replaced whole, or left for a person to settle.
"""

import html
import re
from collections.abc import Iterator, Mapping
from typing import NamedTuple

from bot.domain.common.errors import InvalidTransitionError
from bot.domain.common.text import digest
from bot.domain.meetings import Decision
from bot.domain.minutes.edits import written_part
from bot.domain.minutes.imports import NotesItemKind
from bot.domain.minutes.lists import Entry, read_entries
from bot.domain.minutes.models import MinutesSource
from bot.domain.minutes.passages import Words, in_place_of, is_same_wording

WITHDRAWAL_MARK = re.compile(r"\(D-\d+ withdrawn\)")


class WordingError(InvalidTransitionError):
    """Minutes state a decision differently from its record."""


class Mention(NamedTuple):
    """A decision's wording at an offset in the minutes, in their list or their notes.

    One that is part of a sentence, or one of several in the notes, is not certain.
    """

    decision: Decision
    start: int
    markdown: str
    is_listed: bool = True
    is_certain: bool = True

    @property
    def text(self) -> str:
        """The wording as plain text."""
        return " ".join(html.unescape(self.markdown.replace("*", "")).split())

    @property
    def key(self) -> str:
        """An identifier that changes with either wording."""
        parts = self.decision.ref, self.decision.text, self.markdown, self.start
        return digest(repr(parts))


def mismatches(record: MinutesSource) -> list[Mention]:
    """Return the mentions in the latest version that differ from their record."""
    if record.newest is None:
        return []
    mentions = _mentions(record, record.newest.body)
    return [m for m in mentions if not is_same_wording(m.markdown, m.decision.text)]


def with_rewordings(
    record: MinutesSource, body: str, changes: Mapping[str, tuple[str, str]]
) -> str:
    """Replace the certain mentions that still have a decision's previous wording.

    ``changes`` has the previous text and the new Markdown, by reference.
    """
    limit = len(body)
    for mention in sorted(_mentions(record, body), key=lambda each: -each.start):
        overlaps = mention.start + len(mention.markdown) > limit
        if overlaps or mention.decision.ref not in changes:
            continue
        old, new = changes[mention.decision.ref]
        if mention.is_certain and is_same_wording(mention.markdown, old):
            body = with_wording(body, mention, new)
            limit = mention.start
    return body


def with_wording(body: str, mention: Mention, markdown: str) -> str:
    """Return minutes in which one mention has another wording."""
    if not mention.is_listed:
        markdown = in_place_of(mention.markdown, markdown)
    end = mention.start + len(mention.markdown)
    return body[: mention.start] + markdown + body[end:]


def with_withdrawal(body: str, ref: str, entry: Entry) -> str:
    """Mark the sentences in the notes that still state a withdrawn decision."""
    notes = Words(written_part(body))
    for passage in reversed([*notes.find(Words(entry.markdown))]):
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


def _mentions(record: MinutesSource, body: str) -> Iterator[Mention]:
    if not record.decisions:
        return
    entries = read_entries(body)
    notes = Words(written_part(body))
    passages = _passages(record, notes)
    for each in record.decisions:
        if entry := entries.get(each.ref):
            yield from _listed(each.decision, entry, body)
        for passage in passages[each.ref]:
            start, end = notes.offsets(passage)
            is_alone = len(passages[each.ref]) == 1
            yield Mention(
                each.decision,
                start,
                notes.markdown[start:end],
                is_listed=False,
                is_certain=is_alone and notes.is_boundary(passage.start),
            )


def _listed(decision: Decision, entry: Entry, body: str) -> Iterator[Mention]:
    """Yield an entry's wording, which minutes from earlier releases may have edited."""
    lead = f"- **{decision.ref}** "
    if not html.unescape(entry.line).startswith(f"{lead}{decision.text} ("):
        yield Mention(decision, body.find(entry.line) + len(lead), entry.markdown)


def _passages(record: MinutesSource, notes: Words) -> dict[str, list[range]]:
    """Return where the notes have a wording that each decision is known by."""
    versions = [each for each in record.versions if not each.is_withdrawn]
    read = [
        item
        for each in filter(None, (version.notes_import for version in versions))
        for item in (*each.items, *each.edited_items)
        if item.kind is NotesItemKind.DECISION
    ]
    lists = [read_entries(version.body) for version in versions]
    recorded = [Words(html.escape(each.decision.text)) for each in record.decisions]
    taken = [wording.keys for wording in recorded]
    passages = {}
    for each, current in zip(record.decisions, recorded, strict=True):
        texts = {
            html.escape(i.read.text) for i in read if each.decision.number in i.numbers
        }
        texts.update(
            entries[each.ref].markdown for entries in lists if each.ref in entries
        )
        former = (words for words in map(Words, texts) if words.keys not in taken)
        passages[each.ref] = _longest(
            [p for w in (current, *former) for p in notes.find(w)]
        )
    return passages


def _longest(found: list[range]) -> list[range]:
    """Return the passages that are not part of a longer one, in order."""
    longest = set()
    for passage in found:
        around = (each for each in found if passage[0] in each and passage[-1] in each)
        longest.add(max(around, key=len))
    return sorted(longest, key=lambda passage: (passage.start, passage.stop))
