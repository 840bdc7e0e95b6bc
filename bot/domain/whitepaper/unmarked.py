"""A draft whose bookmarks or markers were removed, recognised by its headings."""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from bot.domain.whitepaper.aligning import paired
from bot.domain.whitepaper.markers import FRONT_MATTER, Region, split

_BLANK = re.compile(r"\n(?:[ \t]*\n)+|\n(?=#{1,6} )")
# What differs between two programs' Markdown of the same words.
_MARKUP = re.compile(r"\]\([^()\n]*\)|\{#[^{}\n]*\}|\[\^[^\[\]\s]*\]|[\W_]")
_SENTENCE = 20  # letters
_HEADINGS_KEPT, _ASSEMBLED_KEPT = 0.5, 0.25


def recognised(text: str, drafts: Iterable[str]) -> str | None:
    """Return the draft that a text was made from, if any; ``drafts`` oldest first.

    It has most of that draft's headings, and enough of its assembled text that it
    cannot be a paper which merely has the same chapters.
    """
    theirs, best, highest = {*map(_key, _blocks(text))}, None, 0.0
    for draft in drafts:
        made = [
            e for part in split(draft) if isinstance(part, str) for e in _blocks(part)
        ]
        headings = {_key(each) for each in made if each.startswith("## ")}
        assembled = {key for key in map(_key, made) if len(key) >= _SENTENCE} - headings
        ours = {_key(block) for _, block in _owned(split(draft))}
        likeness = len(ours & theirs) / max(len(ours | theirs), 1)
        if (
            likeness > highest
            and len(headings & theirs) >= _HEADINGS_KEPT * len(headings)
            and len(assembled & theirs) > _ASSEMBLED_KEPT * len(assembled)
        ):
            best, highest = draft, likeness
    return best


def with_markers(text: str, draft: str) -> str:
    """Return an edited Markdown draft with the markers that ``draft`` had."""
    parts, new = split(draft), _blocks(text)
    old = [*_owned(parts)]
    keys = [_key(block) for _, block in old], [*map(_key, new)]
    found, at, new_at = [list[str]() for _ in parts], 0, 0
    for span in (*paired(*keys), None):
        same = range(at, span.start if span else len(old))
        for (part, ours), theirs in zip(
            old[same.start : same.stop], new[new_at:], strict=False
        ):
            found[part].append(theirs if isinstance(parts[part], Region) else ours)
        if span:
            part = old[span.start][0] if span.start < len(old) else len(parts) - 1
            if span.start == span.end and span.start:
                # An addition belongs to the hand-written text that it touches.
                touched = range(old[span.start - 1][0], part + 1)
                own = (e for e in touched if isinstance(parts[e], Region))
                part = next(own, part)
            found[part] += new[span.new_start : span.new_end]
            at, new_at = span.end, span.new_end
    front = FRONT_MATTER.match(draft)
    written = map(_written, parts, found)
    return "\n\n".join([front[0].rstrip() if front else "", *written]) + "\n"


def _written(part: str | Region, blocks: Sequence[str]) -> str:
    text = "\n\n".join(blocks)
    if isinstance(part, str):
        return text
    is_same = text.split() == part.body.split()
    return (part if is_same else replace(part, body=text)).marked


def _owned(parts: Sequence[str | Region]) -> Iterator[tuple[int, str]]:
    """Yield each block of a draft with the index of the part that it is in."""
    for at, part in enumerate(parts):
        text = part.body if isinstance(part, Region) else part
        yield from ((at, block) for block in _blocks(text))


def _blocks(text: str) -> list[str]:
    found = _BLANK.split(FRONT_MATTER.sub("", text, count=1))
    return [each.strip("\n") for each in found if each.strip()]


def _key(block: str) -> str:
    return _MARKUP.sub("", block).casefold()
