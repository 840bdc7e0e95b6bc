"""Reads a Word file's tracked changes as edits that can be applied, by author."""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass

from bot.domain.common.text import normalise_line, shorten
from bot.domain.whitepaper.reimport import GeneratedEdit
from bot.domain.whitepaper.tracking import KnownNames
from bot.paper_import.word.blocks import WordBlock
from bot.paper_import.word.drafts import (
    UNKNOWN_AUTHOR,
    OriginalEdition,
    WordReimport,
    block_spans,
    draft_with_edits,
    reimport_of,
)
from bot.paper_import.word.reader import (
    ImageCollector,
    WordFile,
    read_word,
)

# Each one means reading the file again and a preview of its own.
_MAX_SUGGESTERS = 5
_NAMES_LIMIT = 80


@dataclass(frozen=True, slots=True, kw_only=True)
class TrackedDraft:
    """The draft with the tracked changes of some authors applied; ``by`` names them."""

    by: str
    markdown: str
    notes: tuple[GeneratedEdit, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class WordVersions:
    """The ways in which an edited Word file can be imported.

    ``untracked`` has all tracked changes rejected. ``own`` adds those of the editors.
    Each of the ``suggested`` has only the tracked changes of someone else.
    """

    untracked: WordReimport
    own: TrackedDraft | None = None
    suggested: tuple[TrackedDraft, ...] = ()


def read_versions(
    data: bytes,
    markdown: str,
    original: OriginalEdition,
    purposes: Collection[str],
    names: KnownNames,
) -> WordVersions:
    """Compare a Word file with its edition, with and without its tracked changes.

    Raises:
        ImportRejectedError: The file cannot be read.
    """
    base, charts = original
    images = ImageCollector(markdown, dict(charts))
    file = read_word(data, images)
    authors = [*dict.fromkeys(author for author, _ in file.tracked)]

    def accepted(group: Sequence[str]) -> Sequence[WordBlock]:
        is_all = len(group) == len(authors)
        text = file if is_all else read_word(data, images, authors=group)
        return text.accepted.blocks

    def draft(group: Sequence[str], blocks: Sequence[WordBlock]) -> TrackedDraft:
        text, notes = draft_with_edits(markdown, base, blocks, purposes)
        by = ", ".join(author or UNKNOWN_AUTHOR for author in group)
        return TrackedDraft(
            by=shorten(normalise_line(by), _NAMES_LIMIT), markdown=text, notes=notes
        )

    editors = names.editors_among(authors)
    others = [author for author in authors if author not in editors]
    return WordVersions(
        own=draft(editors, accepted(editors)) if editors else None,
        suggested=tuple(
            draft(group, _only_tracked(base.blocks, file, accepted(group)))
            for group in _groups(others)
        ),
        untracked=reimport_of(file, markdown, base, images, purposes),
    )


def _groups(authors: Sequence[str]) -> Iterator[Sequence[str]]:
    """Yield each author alone, but the last ones together if there are many."""
    yield from ([author] for author in authors[: _MAX_SUGGESTERS - 1])
    if rest := authors[_MAX_SUGGESTERS - 1 :]:
        yield rest


def _only_tracked(
    original: Sequence[WordBlock], file: WordFile, accepted: Sequence[WordBlock]
) -> list[WordBlock]:
    """Return the accepted text with its untracked edits undone.

    A paragraph that has both kinds of change keeps both.
    """
    rejected = file.rejected.blocks
    # Ranges of the rejected text, and what replaces them.
    tracked = [
        (span.start, span.end, accepted[span.new_start : span.new_end])
        for span in block_spans(rejected, accepted)
    ]
    touched = {at for start, end, _ in tracked for at in range(start, end)}
    undone = [
        (span.new_start, span.new_end, original[span.start : span.end])
        for span in block_spans(original, rejected)
        if touched.isdisjoint(range(span.new_start, span.new_end))
    ]
    blocks = list[WordBlock]()
    at = 0
    for start, end, new in sorted([*undone, *tracked], key=lambda edit: edit[:2]):
        blocks += [*rejected[at:start], *new]
        at = max(at, end)
    return [*blocks, *rejected[at:]]
