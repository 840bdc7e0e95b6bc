"""Added lines that may say in other words what has just lost a conflict.

A sentence that is both moved and reworded looks like a deletion and an addition, so
only a person can tell whether the merged text now has it twice.
"""

from collections.abc import Collection

from bot.domain.common import sentences
from bot.domain.common.comparing.diff import word_set_similarity
from bot.domain.minutes.counterparts import counterparts, read_lines


def possible_repeats(
    original: str, losing: str, winning: str, merged: str
) -> tuple[str, ...]:
    """Return the lines that the losing text adds, if it lacks a contested sentence.

    Those most like that sentence come first.
    """
    old, lost, won = map(_one_sentence_per_line, (original, losing, winning))
    untouched = set(won.split("\n"))
    gone = " ".join(each for each in _unpaired(old, lost) if each not in untouched)
    if not gone:
        return ()
    known = set(map(str.strip, winning.split("\n")))
    added = (each for each in _unpaired(merged, original) if each not in known)
    scores = {each: word_set_similarity(each, gone) for each in added}
    return tuple(sorted(scores, key=scores.__getitem__, reverse=True))


def without_lines(text: str, unwanted: Collection[str]) -> str:
    """Remove lines, keeping any paragraph break on either side of them."""
    parts = []
    gap = ""
    for line in read_lines(text, {}):
        gap = max(line.gap, gap, key=lambda each: each.count("\n"))
        if line.text.strip() not in unwanted:
            parts += [gap, line.text]
            gap = ""
    return "".join(parts)


def _one_sentence_per_line(text: str) -> str:
    lines = filter(None, map(str.strip, text.split("\n")))
    return "\n".join(each for line in lines for each in sentences.split(line))


def _unpaired(text: str, other: str) -> list[str]:
    """Return the lines of a text that have words, but no counterpart in another."""
    lines = read_lines(text, {})
    paired = counterparts(read_lines(other, {}), lines)
    rest = (line for at, line in enumerate(lines) if at not in paired)
    return [line.text.strip() for line in rest if line.words]
