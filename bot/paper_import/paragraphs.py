"""Finds a draft's paragraphs in a later version of its sections, wherever they are."""

from collections import defaultdict, deque
from collections.abc import Callable, Hashable, Iterator, Mapping, Sequence
from itertools import groupby, pairwise
from typing import NamedTuple

from bot.domain.common.comparing.diff import similarity
from bot.domain.common.comparing.merging import MIN_UNIQUE_LENGTH, moved_items
from bot.paper_import.outline import letters_of, markdown_blocks

# Unrelated sentences score about 40 per cent, and those on one subject up to 60.
MIN_SIMILARITY = 70
_OPENING_LETTERS = 40  # about eight words
# Beyond this, as in a translation, edited paragraphs are taken for new ones.
_MAX_COMPARISONS = 40_000


class Paragraph(NamedTuple):
    """A block or footnote that starts at ``line`` of the section ``key``."""

    key: str
    line: int
    text: str
    letters: str


def paragraphs_of(texts: Mapping[str, str]) -> list[Paragraph]:
    """Return the paragraphs of sections' texts, in order."""
    return [each for key, text in texts.items() for each in _split(key, text)]


def _split(key: str, section_text: str) -> Iterator[Paragraph]:
    for block in markdown_blocks(section_text):
        lines = block.text.split("\n")
        starts = [at for at, line in enumerate(lines) if not at or line[:2] == "[^"]
        for start, end in pairwise([*starts, len(lines)]):
            text = "\n".join(lines[start:end])
            letters = text if text.startswith("![") else letters_of(text)
            yield Paragraph(key, block.position - 1 + start, text, letters)


def rewritten(
    texts: Mapping[str, str], changes: Mapping[Paragraph, str]
) -> dict[str, str]:
    """Return the texts with some paragraphs replaced, or deleted by an empty text."""
    result = dict(texts)
    for key, paragraphs in groupby(sorted(changes, reverse=True), lambda p: p.key):
        text = texts[key].rstrip("\n")
        ending = texts[key].removeprefix(text)
        lines = text.split("\n")
        for paragraph in paragraphs:
            start = paragraph.line
            end = start + paragraph.text.count("\n") + 1
            if changes[paragraph]:
                lines[start:end] = [changes[paragraph]]
                continue
            if lines[end : end + 1] == [""] and not (start and lines[start - 1]):
                end += 1
            del lines[start:end]
        text = "\n".join(lines).rstrip("\n")
        result[key] = text + ending if text else ""
    return result


class Trace:
    """What one side has done with a draft's paragraphs.

    ``found`` maps each one that was not deleted to what it has become. ``moved`` are
    those that have changed places, and ``added`` are the side's new paragraphs.
    """

    def __init__(
        self, originals: Sequence[Paragraph], texts: Mapping[str, str]
    ) -> None:
        self._originals = originals
        paragraphs = paragraphs_of(texts)
        self._next = {a: b for a, b in pairwise(paragraphs) if a.key == b.key}
        self.found = dict[Paragraph, Paragraph]()
        self.added = set(paragraphs)
        self._match_by(lambda paragraph: (paragraph.key, paragraph.letters))
        self._match_by(lambda paragraph: paragraph.letters)
        # A paragraph that was split or extended still starts with the same words.
        self._match_by(lambda paragraph: paragraph.letters[:_OPENING_LETTERS])
        self._match_edited()
        staying = [old for old, new in self.found.items() if old.key == new.key]
        reordered = moved_items(
            sorted(staying), sorted(staying, key=self.found.__getitem__)
        )
        self.moved = (self.found.keys() - staying) | set(reordered)

    def with_sequel(self, original: Paragraph, *, any_added: bool) -> list[Paragraph]:
        """Return what a paragraph has become, with the pieces split off its end.

        With ``any_added``, all new paragraphs right below it are included.
        """
        if original not in self.found:
            return []
        pieces = [self.found[original]]
        while (below := self._next.get(pieces[-1])) and below in self.added:
            if not (any_added or below.letters in original.letters):
                break
            pieces.append(below)
        return pieces

    def _missing(self) -> list[Paragraph]:
        return [old for old in self._originals if old not in self.found]

    def _match(self, old: Paragraph, new: Paragraph) -> None:
        self.found[old] = new
        self.added.remove(new)

    def _match_by(self, key_of: Callable[[Paragraph], Hashable]) -> None:
        by_key = defaultdict[Hashable, deque[Paragraph]](deque)
        for new in sorted(self.added):
            by_key[key_of(new)].append(new)
        for old in self._missing():
            if same := by_key[key_of(old)]:
                self._match(old, same.popleft())

    def _match_edited(self) -> None:
        missing = self._missing()
        if len(missing) * len(self.added) > _MAX_COMPARISONS:
            return
        scores = [(_score(old, new), old, new) for old in missing for new in self.added]
        for score, old, new in sorted(scores, reverse=True):
            if score >= MIN_SIMILARITY and old not in self.found and new in self.added:
                self._match(old, new)


def _score(old: Paragraph, new: Paragraph) -> float:
    """Rate a paragraph as the edited form of another, in per cent."""
    shorter, longer = sorted((old.letters, new.letters), key=len)
    is_distinctive = len(shorter) >= MIN_UNIQUE_LENGTH
    if old.text.startswith("![") or not (is_distinctive or old.key == new.key):
        return 0
    score = similarity(shorter, longer)
    if is_distinctive and longer.startswith(shorter):  # it was extended or split
        return max(score, MIN_SIMILARITY)
    return score
