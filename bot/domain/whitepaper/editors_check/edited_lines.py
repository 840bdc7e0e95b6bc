"""Finds the summary's edited lines whose records have changed since the edit.

Such a line keeps the editor's wording, so it may come to contradict its record. Among
the paper's checksums, a baseline pairs the line with what the record said at the time.
The words that both had are marked too, so that a later copy edit does not hide that the
line still has one that the record has lost.

`outdated_prose.py` has no such baseline, and must infer a sentence's record.
"""

import re
from collections import Counter
from collections.abc import Iterator, Mapping
from html import unescape
from typing import NamedTuple

from bot.domain.whitepaper.automatic_text import live_text
from bot.domain.whitepaper.document import Document
from bot.domain.whitepaper.numbering import references_in
from bot.domain.whitepaper.prose import stems

_WORD = re.compile(r"\d+(?:[.,-]\d+)*|[^\W\d_]{4,}|[<>]")
_NEGATION = re.compile(r"\b(?:not?|never|cannot)\b|n['\u2019]t\b", re.IGNORECASE)
# So short that a name cannot be recovered from it after an erasure.
_WORD_DIGITS = 3


class EditedLine(NamedTuple):
    """A line, its record and what that says today.

    ``ref`` is empty for the news, and ``source`` for a record that has left the paper.
    """

    text: str
    ref: str
    source: str

    @property
    def key(self) -> str:
        """What all baselines of this line start with."""
        return f"{live_text.checksum(self.text)}={self.ref}="

    @property
    def baseline(self) -> str:
        """The baseline for today's record."""
        return self.key + live_text.checksum(self.source)

    def word_marks(self, text: str) -> set[str]:
        """Return a mark for each word of a text, and for whether it is negated."""
        if not self.ref:
            return set()
        words = _WORD.findall(unescape(text).replace(self.ref, "").casefold())
        marks = {live_text.checksum(word)[:_WORD_DIGITS] for word in words}
        marks.add("negated" if _NEGATION.search(text) else "affirmed")
        return {f"{self.ref}~{mark}" for mark in marks}


def new_baselines(paper: Document, body: str | None = None) -> set[str]:
    """Return the missing baselines of the stored summary, or of a new ``body``."""
    lines = _edited_lines(paper, _stored(paper) if body is None else body)
    baselines = set[str]()
    for line in lines:
        if not _has_baseline(paper, line):
            baselines.add(line.baseline)
            baselines |= line.word_marks(line.text) & line.word_marks(line.source)
    return baselines


def outdated(paper: Document) -> Iterator[EditedLine]:
    """Yield the lines that an editor should compare with their records."""
    for line in _edited_lines(paper, _stored(paper)):
        own_words = line.word_marks(line.text) - line.word_marks(line.source)
        has_lost_word = not own_words.isdisjoint(paper.automatic_text)
        is_current = line.baseline in paper.automatic_text and not has_lost_word
        has_changed = _has_baseline(paper, line) and not is_current
        if not line.ref:
            has_changed = _is_news_in_doubt(paper, line.text, has_changed=has_changed)
        if has_changed:
            yield line


def _is_news_in_doubt(paper: Document, text: str, *, has_changed: bool) -> bool:
    if paper.whats_new is None or paper.summary_edits.is_news_outdated:
        return False  # the automatic paragraph is printed instead
    written = live_text.written_part(text, paper.automatic_text)
    is_automatic = written != text
    return paper.whats_new.contradicts(written) or (has_changed and not is_automatic)


def _stored(paper: Document) -> str:
    section = paper.summary_section
    return (section.body or "") if section else ""


def _has_baseline(paper: Document, line: EditedLine) -> bool:
    key = line.key
    return any(known.startswith(key) for known in paper.automatic_text)


def _edited_lines(paper: Document, body: str) -> Iterator[EditedLine]:
    lines = [*_list_items(paper, body)]
    if (news := paper.whats_new) and (text := paper.summary_edits.news_in(body)):
        changes = [sorted(refs) for refs in (news.added, news.revised, news.dropped)]
        lines.append(EditedLine(text, "", repr(changes)))
    for line in lines:
        if live_text.checksum(line.text) not in paper.automatic_text:
            yield line


def _list_items(paper: Document, body: str) -> Iterator[EditedLine]:
    by_kind = {
        "result": {box.ref: box.content.evidence for box in paper.register},
        "message": {r.ref: r.recommendation.statement for r in paper.recommendations},
    }
    listed = live_text.listed_records(body)
    for kind, text in live_text.listed_items(body):
        sources = by_kind[kind]
        if cited := references_in(text):
            refs = [ref for ref in cited if ref in sources]
        else:
            unlisted = {ref: sources[ref] for ref in sources if ref not in listed}
            refs = _paired_refs(paper, text) or _closest(text, unlisted)
        for ref in refs:
            yield EditedLine(text, ref, sources.get(ref, ""))


def _paired_refs(paper: Document, text: str) -> list[str]:
    start = f"{live_text.checksum(text)}="
    baselines = (known for known in paper.automatic_text if known.startswith(start))
    return sorted(baseline.split("=")[1] for baseline in baselines)


def _closest(text: str, sources: Mapping[str, str]) -> list[str]:
    """Return the record that a line without a number shares most words with, if any."""
    own = stems(text)
    shared = Counter({ref: len(own & stems(sources[ref])) for ref in sources})
    return [ref for ref, words in shared.most_common(1) if words]
