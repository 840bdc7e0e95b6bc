"""Merges an edit of an earlier analysis with today's, one obstacle at a time."""

import re
from collections.abc import Mapping, Sequence

from bot.domain.whitepaper.automatic_text.analysis_syntax import (
    CITATIONS,
    COUNT,
    HEADING,
    QUOTATION,
    quotation_and_rest,
    title,
)


def aligned(edited: str, *, shown: str, today: str) -> tuple[str, str]:
    """Return a base and an edit that differ from ``today`` only where it was edited."""
    old, new, base = _matched(shown, edited, today)
    for key, text in old.items():
        if new.get(key) != text:
            base[key] = _with_new_lines(text, text, base.get(key, ""))
    joined = "\n\n".join(filter(None, base.values()))
    return joined, rebased(edited, shown=shown, today=today)


def rebased(edited: str, *, shown: str, today: str) -> str:
    """Add to an edit of the analysis what ``today`` has and the editor was not shown.

    Subsections take today's order, unless the editor has added or moved any.
    """
    if not edited.strip():
        return edited
    old, new, current = _matched(shown, edited, today)
    has_same_order = [key for key in old if key in new] == [*new]
    merged = {}
    for key in (*current, *new) if has_same_order else (*new, *current):
        now = current.get(key, "")
        if new.get(key) == old.get(key):
            merged[key] = now
        elif text := new.get(key):
            merged[key] = _with_new_lines(text, old.get(key, text), now)
    return "\n\n".join(filter(None, merged.values()))


def is_reordered(before: str, after: str) -> bool:
    """Whether the subsections that two versions share are in a different order."""
    old, new = _matched(before, after)
    return [key for key in old if key in new] != [key for key in new if key in old]


def _with_new_lines(edited: str, shown: str, today: str) -> str:
    """Add the quotations and recommendations that a subsection did not have yet."""
    lines = edited.split("\n")
    for line in today.split("\n"):
        quotation = QUOTATION.match(line)
        if quotation and f"{quotation['ref']}): " not in shown + edited:
            items = [at for at, each in enumerate(lines) if QUOTATION.match(each)]
            quoted, own = quotation_and_rest(line)
            if _is_retyped(quoted, lines):
                continue
            missing = quoted if own in shown else line
            if own and own in lines:
                lines[lines.index(own)] = line
            elif items:
                lines.insert(items[-1] + 1, missing)
            else:
                lines += ["", missing]
        elif re.match(CITATIONS, line) and not re.search(CITATIONS, shown + edited):
            lines += ["", line]
    return "\n".join(lines)


def _is_retyped(quotation: str, lines: Sequence[str]) -> bool:
    """Whether the editors have a quotation's words already, without its source."""
    words = quotation.partition("): ")[2].rstrip('”".')
    return any(words in line and not QUOTATION.match(line) for line in lines)


def _matched(*versions: str) -> list[dict[str, str]]:
    """Return each version's subsections, by the obstacle counted there in any one."""
    labels = {
        title(part): count["label"]
        for text in versions
        for part in HEADING.split(text)[1:]
        if (count := re.search(COUNT, part))
    }
    return [_subsections(text, labels) for text in versions]


def _subsections(text: str, labels: Mapping[str, str]) -> dict[str, str]:
    opening, *parts = map(str.strip, HEADING.split(text))
    subsections = {"": opening}
    last = ""
    for part in parts:
        count = re.search(COUNT, part)
        key = count["label"] if count else labels.get(title(part), title(part))
        if key in subsections:
            subsections[last] += f"\n\n{part}"
        else:
            subsections[key] = part
            last = key
    return subsections
