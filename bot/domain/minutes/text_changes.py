"""How two texts of minutes differ, and which edits another text can take over.

Lines are only ever compared word for word, so an edit can't pass to a similar line.
"""

import html
import re
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import NamedTuple

from bot.domain.common.comparing.diff import DiffRange, changed_ranges
from bot.domain.common.folding import letters_only

_LINE = re.compile(r"(\s*\n|\A)(.*\S)")


@dataclass(frozen=True, slots=True, kw_only=True)
class TextChange:
    """Adjacent lines of Markdown and those that replace them; either may be empty."""

    before: str
    after: str


class _Lines(NamedTuple):
    """A text's lines, the break before each, and how often each occurs."""

    texts: list[str]
    gaps: list[str]
    counts: Counter[str]


def changes_between(before: str, after: str) -> tuple[TextChange, ...]:
    """Return the passages that differ, in order."""
    old = _read(before)
    new = _read(after)
    spans = changed_ranges(old.texts, new.texts)
    return tuple(_change(span, old, new) for span in spans)


def is_new_text(passage: str, changes: Sequence[TextChange]) -> bool:
    """Whether a passage is in a changed line, or has one, and wasn't there before."""
    letters = letters_only(passage)
    if any(letters in letters_only(html.unescape(each.before)) for each in changes):
        return False
    lines = (line for each in changes for line in each.after.split("\n"))
    added = filter(None, (letters_only(html.unescape(line)) for line in lines))
    return any(letters in line or line in letters for line in added)


def carry_over(
    original: str, edited: str, text: str
) -> tuple[str, tuple[TextChange, ...]]:
    """Return a text with the original's edits, and those that have no place in it."""
    old, new, target = map(_read, (original, edited, text))
    added = target.counts - old.counts
    places = _places(old, new, target)
    lines = [gap + line for gap, line in zip(target.gaps, target.texts, strict=True)]
    inserted = [""] * (len(lines) + 1)
    lost = []
    for span, at in places.items():
        typed = range(span.new_start, span.new_end)
        missing = [index for index in typed if new.texts[index] not in added]
        if at is None:
            remains = any(map(target.counts.get, old.texts[span.start : span.end]))
            is_in_text = typed and not (missing or remains)
            lost += [] if is_in_text else [_change(span, old, new)]
            continue
        end = at + span.end - span.start
        lines[at:end] = [""] * (end - at)
        for index in typed if missing else ():
            inserted[at] += new.gaps[index] + new.texts[index]
        if lines[end:] and lines[end]:
            lines[end] = _gap_after(span, new, target, end) + target.texts[end]
    pairs = zip(inserted, [*lines, ""], strict=True)
    return "".join(map("".join, pairs)).lstrip("\n"), tuple(lost)


def _read(text: str) -> _Lines:
    found = _LINE.findall(text.rstrip())
    texts = [line for _, line in found]
    return _Lines(texts, [gap or "\n\n" for gap, _ in found], Counter(texts))


def _change(span: DiffRange, old: _Lines, new: _Lines) -> TextChange:
    return TextChange(
        before="\n".join(old.texts[span.start : span.end]),
        after="\n".join(new.texts[span.new_start : span.new_end]),
    )


def _places(old: _Lines, new: _Lines, target: _Lines) -> dict[DiffRange, int | None]:
    """Return each edit with its place, unless it has none or would repeat a line."""
    added = target.counts - old.counts
    places = {}
    for span in changed_ranges(old.texts, new.texts):
        known = [line in added for line in new.texts[span.new_start : span.new_end]]
        is_partly_known = any(known) and not all(known)
        places[span] = None if is_partly_known else _place(span, old, target)
    while halves := [*_half_moves(places, old, new)]:
        places |= dict.fromkeys(halves)
    return places


def _place(span: DiffRange, old: _Lines, target: _Lines) -> int | None:
    """Return where an edit applies: at the lines that it changed, or after one."""
    changed = old.texts[span.start : span.end]
    anchor = changed or old.texts[max(span.start - 1, 0) : span.start]
    if not (anchor and _are_unique(anchor, old) and _are_unique(anchor, target)):
        return None
    at = target.texts.index(anchor[0])
    if target.texts[at : at + len(anchor)] != anchor:
        return None
    return at if changed else at + 1


def _are_unique(texts: Sequence[str], lines: _Lines) -> bool:
    return all(lines.counts[text] == 1 for text in texts)


def _half_moves(
    places: dict[DiffRange, int | None], old: _Lines, new: _Lines
) -> Iterator[DiffRange]:
    """Yield the edits that would lose or repeat a moved line without its other half."""
    touched = {
        span: {
            *old.texts[span.start : span.end],
            *new.texts[span.new_start : span.new_end],
        }
        for span in places
    }
    lost = {line for span, at in places.items() if at is None for line in touched[span]}
    for span, at in places.items():
        if at is not None and touched[span] & lost:
            yield span


def _gap_after(span: DiffRange, new: _Lines, target: _Lines, index: int) -> str:
    """Return the break below an edit: its own, if the same line follows it."""
    is_same = new.texts[span.new_end : span.new_end + 1] == [target.texts[index]]
    return new.gaps[span.new_end] if is_same else target.gaps[index]
