"""Tells what editors deleted from the summary from what they have not seen yet.

Each saved text gets an entry among the paper's checksums of automatic text. It is found
by the text's own checksum, so a restored text gets its former entry back.
"""

import re
from collections.abc import Collection, Iterator
from dataclasses import replace
from html import unescape

from bot.domain.common.comparing.diff import pair_paragraphs
from bot.domain.whitepaper.automatic_text import live_text
from bot.domain.whitepaper.automatic_text.live_text import NEWS, SummaryEdits
from bot.domain.whitepaper.document import Document
from bot.domain.whitepaper.markup.markers import short_sha
from bot.domain.whitepaper.models import Section, Snapshot
from bot.domain.whitepaper.numbering import references_in, with_group_numbers

_ENTRY = re.compile(
    r"(?P<number>\d{1,9}):(?P<sha>\w+):(?P<deleted>[^:]*):(?P<news>\w*):(?P<since>.*)"
)
_ABOUT_NEWS = re.compile(
    r"\b(?:editions?|version|new|since|adds?|added|year|now)\b", re.IGNORECASE
)


def stored_edits(snapshot: Snapshot, paper: Document) -> SummaryEdits:
    """Return what is known about the edits in the written summary."""
    section = paper.summary_section
    if section is None or not section.has_words:
        return SummaryEdits(deleted=frozenset())
    body = section.body or ""
    entries = _entries(paper.automatic_text)
    if not entries:
        return SummaryEdits(deleted=_deleted_in_editions(snapshot, section))
    # Erasing a name or appending a chapter changes the text without a new entry.
    own = [entry for entry in entries if entry["sha"] == short_sha(body)]
    entry = (own or entries)[-1]
    deleted = frozenset(filter(None, entry["deleted"].split(",")))
    edits = SummaryEdits(deleted=deleted, news=entry["news"])
    if entry["since"] != paper.previous_version:
        return edits.with_outdated_news()
    news = live_text.written_part(edits.news_in(body), paper.automatic_text)
    is_outdated = any(
        ref in references_in(news) or title in unescape(news)
        for ref, title in _not_to_be_named(snapshot, paper)
    )
    return replace(edits, is_news_outdated=is_outdated, names_unprinted=is_outdated)


def after_edit(edits: SummaryEdits, *, shown: str, saved: str) -> SummaryEdits:
    """Add what an editor did to the text that they were shown."""
    edited = SummaryEdits(news=live_text.checksum(_edited_news(edits, shown, saved)))
    seen = edits.items_in(shown).union(edits.deleted or ())
    return replace(edited, deleted=frozenset(seen - edited.items_in(saved)))


def new_entries(paper: Document, *, stored: str, shown: str, saved: str) -> set[str]:
    """Return the entries to store when a text replaces the ``stored`` one."""
    before = paper.summary_edits
    if before.deleted is None:
        before = replace(before, deleted=frozenset(paper.refs - before.items_in(shown)))
    after = after_edit(before, shown=shown, saved=saved)
    old_news = before.news_in(stored)
    if before.is_news_outdated and old_news and old_news in saved:
        after = after.with_outdated_news()
    number = len(_entries(paper.automatic_text))
    entries = {_entry(paper, number + 1, saved, after)}
    if not number:  # the text of an earlier release may be restored
        entries.add(_entry(paper, 0, stored, before))
    return entries


def _entry(paper: Document, number: int, body: str, edits: SummaryEdits) -> str:
    deleted = ",".join(sorted(edits.deleted or ()))
    since = "" if edits.is_news_outdated else paper.previous_version
    return f"{number}:{short_sha(body)}:{deleted}:{edits.news}:{since}"


def _entries(known: Collection[str]) -> list[re.Match[str]]:
    entries = filter(None, map(_ENTRY.fullmatch, known))
    return sorted(entries, key=lambda entry: (int(entry["number"]), entry[0]))


def _edited_news(edits: SummaryEdits, shown: str, saved: str) -> str:
    """Return the paragraph on what is new, even if it has lost its label."""
    before = edits.news_in(shown)
    after = edits.news_in(saved)
    if after or not before:
        return after
    old = live_text.blocks(shown)
    new = live_text.blocks(saved)
    for start, end, new_start, new_end in pair_paragraphs(old, new):
        if before in old[start:end]:
            in_its_place = new[new_start + old.index(before) - start : new_end]
            return next(filter(_ABOUT_NEWS.search, reversed(in_its_place)), "")
    return ""


def _not_to_be_named(snapshot: Snapshot, paper: Document) -> Iterator[tuple[str, str]]:
    """Yield the reference and title of each record that cannot be news."""
    dropped = paper.whats_new.dropped if paper.whats_new else ()
    allowed = paper.refs.union(dropped)
    titles = {box.content.title for box in paper.register}
    titles |= {item.title for item in snapshot.printed_recommendations}
    records = [
        (practice.ref, practice.content.title)
        for practice in snapshot.practices
        if practice.ref not in allowed or not practice.is_printable
    ]
    records += [
        (r.ref, r.title) for r in snapshot.recommendations if r.ref not in allowed
    ]
    for ref, title in records:
        if title not in titles:  # a rejected duplicate, for example
            yield ref, title


def _deleted_in_editions(snapshot: Snapshot, section: Section) -> frozenset[str] | None:
    """Return the items drafts had before the summary's last edit, but not since."""
    if not snapshot.editions:
        return None
    before = set[str]()
    since = {NEWS}
    for region in live_text.printed_summaries(snapshot.editions):
        items = before if region.revision < section.revision else since
        items.update(SummaryEdits().items_in(region.body))
    if not before:  # it was written before the first draft
        before.update(references_in(with_group_numbers(snapshot.editions[0].markdown)))
    return frozenset(before - since)
