"""Merges an edit of an earlier analysis with today's, one obstacle at a time.

Obstacles change places and share quotations, so a merge of the whole text by its words
would mix them up. Where subsections cannot be told apart, the editor chooses a version.
"""

import re
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence

from bot.compat.adapters.analysis_syntax import (
    CITATIONS,
    COUNT,
    HEADING,
    QUOTATION,
    quotation_and_rest,
    title,
)
from bot.domain.common.comparing.diff import changed_lines
from bot.domain.common.comparing.merging import Merged, merge_texts

# Brings a text's automatic parts up to date, but drops none of the lines given with it.
_Refresh = Callable[[str, Iterable[str]], str]


def merge(
    edited: str, *, shown: str, today: str, is_automatic: bool, refresh: _Refresh
) -> Merged:
    """Apply the edits that were made to ``shown`` to today's analysis."""
    old, new, current = _matched(shown, edited, today)
    alternatives = Merged(today, refresh(edited, ()))
    both_removed = old.keys() - new.keys() - current.keys()
    only_in_file = new.keys() - old.keys() - current.keys()
    only_today = current.keys() - old.keys() - new.keys()
    if both_removed and only_in_file and only_today and not is_automatic:
        return alternatives  # each may have rewritten the same subsection
    parts = []
    for key in _order(old, new, current):
        before, after, now = (version.get(key, "") for version in (old, new, current))
        part = _merge_subsection(before, after, now, refresh, is_automatic=is_automatic)
        if len(_lines(part.ours)) != len(_lines(part.theirs)):
            return alternatives  # a disputed line may have moved to another subsection
        parts.append(part)
    ours = _joined(part.ours for part in parts)
    return Merged(ours, _joined(part.theirs for part in parts))


def _merge_subsection(
    shown: str, edited: str, today: str, refresh: _Refresh, *, is_automatic: bool
) -> Merged:
    if edited == shown:
        return Merged(today, today)
    base = shown and refresh(_with_new_lines(shown, shown, today), ())
    file = edited and _with_new_lines(edited, shown or edited, today)
    changed = changed_lines(shown, edited)
    if is_automatic or base == today:
        text = refresh(file, changed.values())
        merged = Merged(text, text)
    elif today and file:
        merged = merge_texts(base, today, refresh(file, ()))
    else:
        merged = Merged(today, refresh(file, ()))
    ours = merged.ours
    for old, new in changed.items():
        # A reworded quotation conflicts with its author's later correction.
        corrected = refresh(old, ())
        if corrected != old and QUOTATION.match(corrected) and corrected in today:
            ours = ours.replace(new, corrected)
    return Merged(ours, merged.theirs)


def with_hidden_parts(edited: str, *, shown: str, stored: str) -> str:
    """Add to an edit what the ``stored`` analysis has and the editor was not shown."""
    old, new, current = _matched(shown, edited, stored)
    parts = []
    for key in _order(old, new, current):
        whole = current.get(key, "")
        if new.get(key) == old.get(key):
            parts.append(whole)
        elif text := new.get(key):
            parts.append(_with_new_lines(text, old.get(key, text), whole))
    return _joined(parts)


def _order(
    shown: Collection[str], edited: Collection[str], today: Collection[str]
) -> list[str]:
    """Return the subsections in today's order, unless the editor added or moved any."""
    has_same_order = [key for key in shown if key in edited] == [*edited]
    keys = (*today, *edited) if has_same_order else (*edited, *today)
    return [*dict.fromkeys(keys)]


def _lines(text: str) -> list[str]:
    return [*filter(None, text.split("\n"))]


def _joined(subsections: Iterable[str]) -> str:
    return "\n\n".join(filter(None, subsections))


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
