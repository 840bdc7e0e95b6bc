"""Turns an edited Word file into the Markdown draft with the same edits.

The original edition is exported to Word and parsed in the same way as the edited file,
so every difference is an edit. Untouched paragraphs keep their original Markdown.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import lru_cache

from bot.domain.common.text import shorten
from bot.domain.practices.images import Picture
from bot.domain.whitepaper.paper_import.reimport import GeneratedEdit, Loss, LossKind
from bot.paper_import.matching import changed_levels
from bot.paper_import.outline import Outline
from bot.paper_import.word.blocks import WordBlock, WordText, letters
from bot.paper_import.word.parts import WordDraft, block_spans, with_bracketed_notes
from bot.paper_import.word.reader import ImageCollector, WordFile, read_word
from templates.whitepaper.documents.plain_text import plain_line, plain_lines
from templates.whitepaper.documents.word_export.word import render_docx

_STRUCK = re.compile(r"~~(.+?)~~")
_EMPHASIS = re.compile(r"[*`]+")
UNKNOWN_AUTHOR = "Someone"
_DIGITS = re.compile(r"\d+")
_EXCERPT_LIMIT = 60
# The original edition as parsed from Word, and its chart names by alt text.
OriginalEdition = tuple[WordText, Mapping[str, str]]


@dataclass(frozen=True, slots=True, kw_only=True)
class WordReimport:
    """The draft with the edits applied, plus suggestions, losses and new images.

    ``notes`` has the ``tracked`` changes and the comments.
    """

    markdown: str
    notes: tuple[GeneratedEdit, ...]
    losses: tuple[Loss, ...]
    pictures: tuple[Picture, ...]
    tracked: tuple[GeneratedEdit, ...] = ()


def read_edits(
    file: WordFile, draft: WordDraft, base: WordText, images: ImageCollector
) -> WordReimport:
    """Apply a file's untracked edits, and list its tracked changes as suggestions."""
    blocks = draft.as_exported(file.rejected.blocks)
    found = draft.match(blocks)
    locations = _locations(draft, found) if file.tracked or file.comments else []
    tracked = tuple(_tracked_changes(file, locations))
    return WordReimport(
        markdown=draft.markdown_of(draft.parts_of(blocks)),
        notes=(*tracked, *_comments(file, locations)),
        tracked=tracked,
        losses=(*_new_losses(file, base), *changed_levels(draft.outline, found)),
        pictures=tuple(images.new.values()),
    )


@lru_cache(maxsize=1)
def parse_original(markdown: str) -> OriginalEdition:
    """Parse the original edition; cached, as several people often edit the same one."""
    images = ImageCollector(markdown)
    exported = render_docx(markdown, pictures=images.placeholders())
    return read_word(exported.content, images).rejected, images.charts


def struck_words(base: WordText) -> set[str]:
    """Return the letters of what the draft itself prints struck through."""
    found = (words for block in base.blocks for words in _STRUCK.findall(block.text))
    runs = (run for words in found for run in (words, *_EMPHASIS.split(words)))
    return {letters(plain_line(run)) for run in runs} - {""}


def _locations(draft: WordDraft, file: Outline) -> list[GeneratedEdit]:
    """Return the location of each block, and of anything after the last one."""
    locations = []
    location = GeneratedEdit()
    for part in file.parts:
        original = draft.outline.by_anchor.get(part.anchor, part)
        location = GeneratedEdit(
            anchor=part.anchor, section=original.section_key, title=part.title
        )
        locations += [location] * len(part.all_blocks)
    return [*locations, location]


def _as_comment_text(blocks: Sequence[WordBlock]) -> str:
    return "\n".join(plain_lines(with_bracketed_notes(blocks)))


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
                locations[at],
                before=_as_comment_text(blocks),
                said=comment.text,
                by=by,
                is_thread=True,
            )


def _excerpt(block: WordBlock) -> str:
    return shorten(" ".join(_as_comment_text([block]).split()), _EXCERPT_LIMIT)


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
