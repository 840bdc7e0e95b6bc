"""Finds the summary's edited lines whose records have changed since the edit.

Such a line keeps the editor's wording, so it may come to contradict its record. Among
the paper's checksums, a baseline pairs the line with what the record said at the time.
"""

from collections.abc import Iterator
from typing import NamedTuple

from bot.domain.whitepaper import live_text
from bot.domain.whitepaper.document import Document


class EditedLine(NamedTuple):
    """A line, its record and what that says today; ``ref`` is empty for the news."""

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


def new_baselines(paper: Document, body: str | None = None) -> set[str]:
    """Return the missing baselines of the stored summary, or of a new ``body``."""
    lines = _edited_lines(paper, _stored(paper) if body is None else body)
    return {line.baseline for line in lines if not _has_baseline(paper, line)}


def outdated(paper: Document) -> Iterator[EditedLine]:
    """Yield the lines that an editor should compare with their records."""
    for line in _edited_lines(paper, _stored(paper)):
        is_replaced = not line.ref and paper.summary_edits.is_news_outdated
        is_current = line.baseline in paper.automatic_text
        if _has_baseline(paper, line) and not is_current and not is_replaced:
            yield line


def _stored(paper: Document) -> str:
    section = paper.summary_section
    return (section.body or "") if section else ""


def _has_baseline(paper: Document, line: EditedLine) -> bool:
    key = line.key
    return any(known.startswith(key) for known in paper.automatic_text)


def _edited_lines(paper: Document, body: str) -> Iterator[EditedLine]:
    sources = {box.ref: box.content.evidence for box in paper.register}
    sources |= {r.ref: r.recommendation.statement for r in paper.recommendations}
    lines = [
        EditedLine(text, ref, sources[ref])
        for ref, text in live_text.listed_items(body)
        if ref in sources
    ]
    if (news := paper.whats_new) and (text := paper.summary_edits.news_in(body)):
        changes = [sorted(refs) for refs in (news.added, news.revised, news.dropped)]
        lines.append(EditedLine(text, "", repr(changes)))
    for line in lines:
        if live_text.checksum(line.text) not in paper.automatic_text:
            yield line
