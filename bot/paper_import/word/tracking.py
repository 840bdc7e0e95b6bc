"""Reads a Word file's tracked changes as edits that can be applied, by author."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass

from bot.domain.common.comparing.merging import merge_order
from bot.domain.common.text import normalise_line, shorten
from bot.domain.whitepaper.paper_import.reimport import GeneratedEdit
from bot.domain.whitepaper.paper_import.tracking import KnownNames
from bot.paper_import.word.blocks import WordBlock
from bot.paper_import.word.drafts import (
    UNKNOWN_AUTHOR,
    OriginalEdition,
    WordReimport,
    read_edits,
    struck_words,
)
from bot.paper_import.word.parts import WordDraft, WordPart, block_spans
from bot.paper_import.word.reader import ImageCollector, read_word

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
    purposes: Collection[str],  # noqa: ARG001 - released; the planner finds them now
    names: KnownNames,
    *,
    looks: Mapping[str, bytes] | None = None,
    stored: Collection[str] = (),
) -> WordVersions:
    """Compare a Word file with its edition, with and without its tracked changes.

    ``looks`` are those of the practices' pictures, by name, and ``stored`` the
    checksums of the group's images.

    Raises:
        ImportRejectedError: The file cannot be read.
    """
    base, charts = original
    images = ImageCollector(markdown, dict(charts), looks=looks or {}, stored=stored)
    struck = struck_words(base)
    file = read_word(data, images, struck=struck)
    draft = WordDraft(markdown, base)
    authors = [*dict.fromkeys(author for author, _ in file.tracked)]

    def accepted(group: Sequence[str]) -> list[WordPart]:
        is_all = len(group) == len(authors)
        text = file if is_all else read_word(data, images, authors=group, struck=struck)
        return draft.parts_of(draft.as_exported(text.accepted.blocks))

    def version(group: Sequence[str], parts: Sequence[WordPart]) -> TrackedDraft:
        return TrackedDraft(
            by=author_names(group),
            markdown=draft.markdown_of(parts),
            notes=(),
        )

    editors = names.editors_among(authors)
    others = [author for author in authors if author not in editors]
    rejected = draft.parts_of(draft.as_exported(file.rejected.blocks)) if others else []
    return WordVersions(
        own=version(editors, accepted(editors)) if editors else None,
        suggested=tuple(
            version(group, _only_tracked(draft, rejected, accepted(group)))
            for group in author_groups(others, names)
        ),
        untracked=read_edits(file, draft, base, images),
    )


def author_names(authors: Sequence[str]) -> str:
    """Return the authors of tracked changes as one short line."""
    by = ", ".join(author or UNKNOWN_AUTHOR for author in authors)
    return shorten(normalise_line(by), _NAMES_LIMIT)


def author_groups(authors: Sequence[str], names: KnownNames) -> Iterator[Sequence[str]]:
    """Yield each author alone, but the last ones together if there are many."""
    # An erased person's version is dropped later, so nobody may share it.
    yield from ([author] for author in authors if names.is_erased(author))
    authors = [author for author in authors if not names.is_erased(author)]
    yield from ([author] for author in authors[: _MAX_SUGGESTERS - 1])
    if rest := authors[_MAX_SUGGESTERS - 1 :]:
        yield rest


def _only_tracked(
    draft: WordDraft, rejected: Sequence[WordPart], accepted: Sequence[WordPart]
) -> list[WordPart]:
    """Return the accepted parts with the file's untracked edits undone."""
    original, before, after = (
        {_name(part): part for part in parts}
        for parts in (draft.original_parts(), rejected, accepted)
    )
    kept = [name for name in original if name in after or name not in before]
    parts = []
    for name in merge_order([*before], kept, [*after]):
        if name not in before or name not in original:
            parts.append(after.get(name) or original[name])
            continue
        versions = (original[name], before[name], after[name])
        is_renamed = before[name].heading != after[name].heading
        heading = after[name].heading if is_renamed else original[name].heading
        blocks = tracked_blocks(*(part.blocks for part in versions))
        parts.append(WordPart(after[name].anchor, heading, blocks))
    return parts


def _name(part: WordPart) -> str:
    return part.anchor or (part.heading or part.blocks[0]).text


def tracked_blocks(
    original: Sequence[WordBlock],
    rejected: Sequence[WordBlock],
    accepted: Sequence[WordBlock],
) -> list[WordBlock]:
    """Return the accepted text with its untracked edits undone.

    A paragraph that has both kinds of change keeps both.
    """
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
