"""Merge the edits of minutes into a new text, without passing one to another line."""

import html
import re
from collections.abc import Iterable, Sequence
from typing import NamedTuple

from bot.domain.common import sentences
from bot.domain.common.comparing.diff import changed_ranges
from bot.domain.common.comparing.merging import merge_texts
from bot.domain.common.folding import letters_only

_ROW = re.compile(r"(?m)^[-*| ]+([AD]-\d+).*")
_WORD_END = re.compile(r"(?<=\S)(?!\S)")
# "Anna Tamm said goodbye at noon" keeps 0.4 of "Anna Tamm said that the fee is fair".
_MIN_KEPT = 0.6
_HARD_BREAK = "\n\0break\0"
_TAG = re.compile(r"\0(?:[AD]-\d+|break)?\0")


class Wordings(NamedTuple):
    """The items of new notes that decide which edits are kept.

    The notes overrule any edit to ``disputed`` and ``added`` ones. An edit has
    ``removed`` some items, and has added the ``dropped`` ones that are now taken back.
    """

    disputed: Sequence[str] = ()
    added: Sequence[str] = ()
    removed: Sequence[str] = ()
    dropped: Sequence[str] = ()


def merge_edits(
    original: str, edited: str, text: str, wordings: Wordings
) -> tuple[str, int]:
    """Return a text with the original's edits, and how many it has replaced instead."""
    refs = set(_ROW.findall(original))
    wordings = Wordings(*([*filter(None, map(_letters, each))] for each in wordings))
    lines = _with_lines_back(original, edited, text, wordings)
    known = set(original.split("\n"))
    kept = [each for each in lines if each in known or not _is_dropped(each, wordings)]
    lost = _edits_of_deleted_lines(original, kept, text)
    edited = "\n".join(lost.get(line, line) for line in kept)
    text = _sealed(text, original, wordings)
    tagged = (_tagged(each, refs) for each in (original, edited, text))
    merged = merge_texts(*_with_reworded_lines(*tagged))
    edited, body = map(_untagged, merged)
    conflicts = changed_ranges(edited.split("\n"), body.split("\n"))
    return body, len([*conflicts]) + len(lines) - len(kept) + len(lost)


def _with_lines_back(
    original: str, edited: str, text: str, wordings: Wordings
) -> list[str]:
    """Put back the removed items that the notes change or insist on.

    An item that was written in such a line's place then stays beside it, whole.
    """
    before, after, new = (each.split("\n") for each in (original, edited, text))
    for span in reversed([*changed_ranges(before, after)]):
        written = "\n".join(after[span.new_start : span.new_end])
        removed = [each for each in wordings.removed if not _has_any(written, [each])]
        for offset, line in reversed([*enumerate(before[span.start : span.end])]):
            is_wanted = line not in new or _has_any(line, wordings.disputed)
            if is_wanted and _has_any(line, removed):
                at = min(span.new_start + offset, span.new_end)
                is_listed = line.lstrip().startswith(("|", "- "))
                after[at:at] = [line] if is_listed else [line, ""]
    return after


def _edits_of_deleted_lines(
    original: str, edited: Sequence[str], text: str
) -> dict[str, str]:
    """Return the edited lines that the notes no longer have, with their originals.

    Merged by words, what was added to such a line would join its neighbour.
    """
    before, after, new = (
        [line for line in lines if line.strip()]
        for lines in (original.split("\n"), edited, text.split("\n"))
    )
    changed = [line for line in before if line not in new]
    remaining = {_original_of(line, changed) for line in new if line not in before}
    deleted = set(changed) - remaining
    replaced = [line for line in before if line not in after]
    origins = {e: _original_of(e, replaced) for e in after if e not in before}
    return {e: old for e, old in origins.items() if old in deleted}


def _sealed(text: str, original: str, wordings: Wordings) -> str:
    """Tag the words of the lines that take no edits, so that any edit conflicts.

    Among them are the lines that are another sentence now.
    """
    known = set(original.split("\n"))
    replaced = sorted(known - set(text.split("\n")))
    lines = []
    for line in text.split("\n"):
        is_sealed = _has_any(line, wordings.disputed)
        if line not in known:
            is_added = _has_any(line, wordings.added)
            is_sealed = is_sealed or is_added or not _original_of(line, replaced)
        lines.append(_WORD_END.sub("\0\0", line) if is_sealed else line)
    return "\n".join(lines)


def _is_dropped(line: str, wordings: Wordings) -> bool:
    """Whether a line states an item that is taken back, and nothing else."""
    return _has_any(line, wordings.dropped) and len(sentences.split(line)) == 1


def _has_any(markdown: str, wordings: Iterable[str]) -> bool:
    letters = _letters(html.unescape(markdown))
    return any(each in letters for each in wordings)


def _letters(text: str) -> str:
    return letters_only(text).casefold()


def _original_of(line: str, replaced: Sequence[str]) -> str:
    """Return the replaced line that this has most words of, if it has enough."""
    words = set(line.split())
    shares = {
        old: len(words.intersection(old.split())) / len(set(old.split()))
        for old in replaced
        if old.strip()
    }
    best = max(shares, key=shares.__getitem__, default="")
    return best if shares.get(best, 0) >= _MIN_KEPT else ""


def _with_reworded_lines(original: str, edited: str, composed: str) -> list[str]:
    """Apply the edits of lines that the notes still have, wherever those are now."""
    before, after, new = (text.split("\n") for text in (original, edited, composed))
    for span in list(changed_ranges(before, after)):
        if span.end - span.start != span.new_end - span.new_start:
            continue
        for at, line in enumerate(after[span.new_start : span.new_end], span.start):
            old = before[at]
            if before.count(old) == new.count(old) == 1 and line not in new:
                before[at] = line
                new[new.index(old)] = line
    return ["\n".join(lines) for lines in (before, after, new)]


def _tagged(text: str, refs: set[str]) -> str:
    """Tag words with their row's number, so that no edit passes to another row."""

    def tag(row: re.Match[str]) -> str:
        return row[0].replace(" ", f" \0{row[1]}\0") if row[1] in refs else row[0]

    # Breaks become lines, or deleting a line would also change its neighbour.
    tagged = _ROW.sub(tag, text).replace("\n\n", "\n\0\0\n")
    return tagged.replace("  \n", f"{_HARD_BREAK}\n")


def _untagged(text: str) -> str:
    return _TAG.sub("", text.replace(_HARD_BREAK, "  "))
