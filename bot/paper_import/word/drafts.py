"""Applies the edits in a Word file to the Markdown draft it was exported from.

The original edition is exported to Word and parsed in the same way as the edited file,
so every difference is an edit. Untouched paragraphs keep their original Markdown.
"""

import html
import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import lru_cache

from bot.domain.common.diff import DiffRange, pair_paragraphs
from bot.domain.common.text import shorten
from bot.domain.practices.images import Picture
from bot.domain.whitepaper.corrections.passages import DraftBlock, edited_passages
from bot.domain.whitepaper.markers import Region, split_regions, with_bodies
from bot.domain.whitepaper.reimport import (
    UNPLACED_MARK,
    GeneratedEdit,
    Loss,
    LossKind,
    is_prompt,
    without_prompt,
)
from bot.paper_import.word.blocks import (
    INLINE_FOOTNOTE,
    WordBlock,
    WordText,
    letters,
)
from bot.paper_import.word.reader import (
    ImageCollector,
    WordFile,
    read_word,
)
from bot.paper_import.word.rewriting import (
    BlockEdits,
    apply_edits,
    label_footnotes,
)
from templates.whitepaper.documents.word import render_docx

_HEADING = re.compile(r"^#+ (?P<words>.+?) \{#(?P<anchor>[\w-]+)\}$", re.MULTILINE)
# A raised number is taken for a footnote mark, so it is not among the letters.
_SCRIPT_TAG = re.compile(r"<sup>\d+</sup>|</?su[bp]>|<br>")
UNKNOWN_AUTHOR = "Someone"
_DIGITS = re.compile(r"\d+")
_EXCERPT_LIMIT = 60
# The original edition as parsed from Word, and its chart names by alt text.
OriginalEdition = tuple[WordText, Mapping[str, str]]


@dataclass(frozen=True, slots=True, kw_only=True)
class WordReimport:
    """The draft with the edits applied, plus suggestions, losses and new images.

    ``notes`` has the edits outside the sections, the ``tracked`` changes and comments.
    """

    markdown: str
    notes: tuple[GeneratedEdit, ...]
    losses: tuple[Loss, ...]
    pictures: tuple[Picture, ...]
    tracked: tuple[GeneratedEdit, ...] = ()


def apply_word_edits(
    data: bytes, markdown: str, original: OriginalEdition | None = None
) -> WordReimport:
    """Apply a Word file's edits to the edition it was exported from.

    ``original`` is the parsed original edition, if the caller already has it.

    Raises:
        ImportRejectedError: The file cannot be read.
    """
    base, charts = original or parse_original(markdown)
    images = ImageCollector(markdown, dict(charts))
    return reimport_of(read_word(data, images), markdown, base, images)


def reimport_of(
    file: WordFile,
    markdown: str,
    base: WordText,
    images: ImageCollector,
    purposes: Collection[str] = (),
) -> WordReimport:
    """Apply a file's untracked edits, and list its tracked changes as suggestions."""
    blocks = file.rejected.blocks
    text, notes = draft_with_edits(markdown, base, blocks, purposes)
    spans = [*block_spans(base.blocks, blocks)]
    locations = _locations(markdown, base)
    new_locations = [
        locations[_original_index(spans, at)] for at in range(len(blocks) + 1)
    ]
    tracked = tuple(_tracked_changes(file, new_locations))
    return WordReimport(
        markdown=text,
        notes=(*notes, *tracked, *_comments(file, new_locations)),
        tracked=tracked,
        losses=tuple(_new_losses(file, base)),
        pictures=tuple(images.new.values()),
    )


def draft_with_edits(
    markdown: str,
    base: WordText,
    blocks: Sequence[WordBlock],
    purposes: Collection[str] = (),
) -> tuple[str, tuple[GeneratedEdit, ...]]:
    """Return the draft with its sections as in ``blocks``, and all other edits."""
    old = base.blocks
    locations = _locations(markdown, base)
    passages, blocks = _split_off_passages(markdown, base, blocks, purposes)
    edits = BlockEdits()
    for span in block_spans(old, blocks):
        new = blocks[span.new_start : span.new_end]
        if span.start == span.end:
            edits.added.setdefault(span.start, []).extend(new)
        else:
            edits.changed[span.start] = new
    bodies = {}
    regions = [part for part in split_regions(markdown) if isinstance(part, Region)]
    for region, (start, end) in zip(regions, base.regions, strict=True):
        if start == end and start and is_prompt(prompt := old[start - 1].text):
            answer = "\n\n".join(edits.pop_range(start - 1, end).texts(0, 1))
            text = label_footnotes(without_prompt(answer, prompt))
        else:
            text = apply_edits(region.body, old[start:end], edits.pop_range(start, end))
        bodies[region.key] = text if text or start < end else region.body
    notes = [
        replace(
            locations[at],
            before=_as_comment_text([old[at]]),
            after=_as_comment_text(new),
        )
        for at, new in sorted(edits.changed.items())
    ]
    # Text added outside the editable regions is kept as unplaced text.
    rest = [_as_comment_text(new) for _, new in sorted(edits.added.items())]
    ends_with_section = not str(split_regions(markdown)[-1]).strip()
    if rest and not ends_with_section:
        rest.insert(0, UNPLACED_MARK)
    text = "\n\n".join([with_bodies(markdown, bodies).rstrip(), *rest]) + "\n"
    return text, (*passages, *notes)


def _split_off_passages(
    markdown: str,
    base: WordText,
    new: Sequence[WordBlock],
    purposes: Collection[str],
) -> tuple[list[GeneratedEdit], list[WordBlock]]:
    """Return the edited passages of records, and the blocks with those edits undone."""
    anchors = _anchors(markdown)
    written = {at for start, end in base.regions for at in range(start, end)}
    old_blocks = []
    for at, block in enumerate(base.blocks):
        is_written = at in written
        is_generated_heading = block.level and not is_written
        anchor = anchors.get(block.letters, "") if is_generated_heading else ""
        old_blocks.append(
            DraftBlock(
                text=block.key, level=block.level, anchor=anchor, is_written=is_written
            )
        )
    new_blocks = [DraftBlock(text=block.key, level=block.level) for block in new]
    locations = _locations(markdown, base)
    edits = []
    rest = list[WordBlock]()
    seen = 0
    for anchor, span in edited_passages(old_blocks, new_blocks, purposes):
        before = base.blocks[span.start : span.end]
        edits.append(
            replace(
                locations[span.start],
                anchor=anchor,
                before=_as_comment_text(before),
                after=_as_comment_text(new[span.new_start : span.new_end]),
                is_passage=True,
            )
        )
        rest += [*new[seen : span.new_start], *before]
        seen = span.new_end
    return edits, [*rest, *new[seen:]]


@lru_cache(maxsize=1)
def parse_original(markdown: str) -> OriginalEdition:
    """Parse the original edition; cached, as several people often edit the same one."""
    images = ImageCollector(markdown)
    exported = render_docx(markdown, pictures=images.placeholders())
    return read_word(exported.content, images).rejected, images.charts


def _anchors(markdown: str) -> dict[str, str]:
    """Return the id of each heading, by the heading's letters."""
    return {
        letters(html.unescape(_SCRIPT_TAG.sub("", match["words"]))): match["anchor"]
        for match in _HEADING.finditer(markdown)
    }


def _locations(markdown: str, base: WordText) -> list[GeneratedEdit]:
    """Return the location of each block, and of anything after the last one."""
    anchors = _anchors(markdown)
    locations = []
    location = GeneratedEdit()
    for block in base.blocks:
        if block.level and block.letters in anchors:
            location = location.past_headings([anchors[block.letters]])
        locations.append(location)
    regions = [part for part in split_regions(markdown) if isinstance(part, Region)]
    for region, (start, end) in zip(regions, base.regions, strict=True):
        locations[start:end] = [GeneratedEdit(section=region.key)] * (end - start)
    return [*locations, location]


def _as_comment_text(blocks: Iterable[WordBlock]) -> str:
    """Return blocks as text for a comment, with footnotes in brackets."""
    return "\n\n".join(INLINE_FOOTNOTE.sub(" (\\1)", block.text) for block in blocks)


def suggestions(
    file: WordFile, locations: Sequence[GeneratedEdit]
) -> Iterator[GeneratedEdit]:
    """Yield tracked changes and comments with their authors.

    ``locations`` holds the location of each block, and of anything after the last one.
    """
    yield from _tracked_changes(file, locations)
    yield from _comments(file, locations)


def _tracked_changes(
    file: WordFile, locations: Sequence[GeneratedEdit]
) -> Iterator[GeneratedEdit]:
    rejected = file.rejected.blocks
    accepted = file.accepted.blocks
    spans = [*block_spans(rejected, accepted)] if file.tracked else []
    deleted = {
        _as_comment_text(rejected[span.start : span.end]): span
        for span in spans
        if span.new_start == span.new_end
    }
    inserted = {
        _as_comment_text(accepted[span.new_start : span.new_end])
        for span in spans
        if span.start == span.end
    }
    for start, end, new_start, new_end in spans:
        old = rejected[start:end]
        new = accepted[new_start:new_end]
        words = letters("".join(block.text for block in (*old, *new)))
        authors = {
            by
            for by, changed_text in file.tracked
            if changed_text and changed_text in words
        }
        authors = authors or {by for by, _ in file.tracked}
        by = ", ".join(sorted(authors))
        before = _as_comment_text(old)
        after = _as_comment_text(new)
        note = replace(
            locations[start], before=before, after=after, by=by or UNKNOWN_AUTHOR
        )
        if not old and after in deleted:
            where = f"to after: {_excerpt(accepted[new_start - 1])}"
            where = where if new_start else "to the beginning."
            yield replace(note, before=after, after="", said=f"Move this {where}")
        elif new or before not in inserted:
            yield note


def _comments(
    file: WordFile, locations: Sequence[GeneratedEdit]
) -> Iterator[GeneratedEdit]:
    rejected = file.rejected.blocks
    accepted = file.accepted.blocks
    spans = block_spans(rejected, accepted) if file.tracked and file.comments else ()
    commented = {
        comment: (at, [block])
        for at, block in enumerate(rejected)
        for comment in block.comments
    }
    for start, _, new_start, new_end in spans:
        for block in accepted[new_start:new_end]:
            commented = dict.fromkeys(block.comments, (start, [block])) | commented
    for comment in file.comments:
        at, blocks = commented.get(comment, (0, []))
        by = comment.author or UNKNOWN_AUTHOR
        if comment.text:
            yield replace(
                locations[at], before=_as_comment_text(blocks), said=comment.text, by=by
            )


def _excerpt(block: WordBlock) -> str:
    return shorten(
        " ".join(_as_comment_text([block]).lstrip("#").split()), _EXCERPT_LIMIT
    )


def _new_losses(file: WordFile, base: WordText) -> Iterator[Loss]:
    """Yield the file's losses, except for the contents and footers that we wrote."""

    def words(text: str) -> str:
        return _DIGITS.sub("", letters(text))  # ignore page numbers

    headings = (
        block.letters for block in (*base.blocks, *file.rejected.blocks) if block.level
    )
    boilerplate = {
        *map(words, (*headings, *(loss.text for loss in base.losses), "", "Contents"))
    }
    for loss in file.losses:
        is_boilerplate = loss.kind in {LossKind.CONTENTS, LossKind.MARGIN}
        if (
            words(loss.text) not in boilerplate
            if is_boilerplate
            else loss not in base.losses
        ):
            yield loss


def _original_index(spans: Sequence[DiffRange], at: int) -> int:
    """Return the original index of a block in the edited file."""
    shift = 0
    for span in spans:
        if at < span.new_start:
            break
        if at < span.new_end:
            return span.start
        shift = span.end - span.new_end
    return at + shift


def block_spans(
    old: Sequence[WordBlock], new: Sequence[WordBlock]
) -> Iterator[DiffRange]:
    """Yield the smallest ranges of old blocks and the new ones that replace them."""
    words = [block.letters for block in old], [block.letters for block in new]
    return pair_paragraphs(
        [block.key for block in old], [block.key for block in new], words
    )
