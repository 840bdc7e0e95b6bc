"""Finds what differs between a returned file and the next draft, and was not listed."""

import itertools
import re
from collections import Counter
from difflib import SequenceMatcher

from support.paper.draft_lines import PICTURE, tidy

_SIMILAR = 0.6


def differing_lines(sent, printed):
    """Return the lines that only the file has, and those that only the draft has."""
    return _surplus(sent, printed), _surplus(printed, sent)


def swapped_lines(sent, printed):
    """Yield the pairs of lines that the draft prints in the other order."""
    ours, theirs = Counter(sent), Counter(printed)
    places = {line: place for place, line in enumerate(printed)}
    shared = [
        line
        for line in sent
        if ours[line] == theirs[line] == 1 and line.text != PICTURE
    ]
    numbered = [(places[line], line) for line in shared]
    for (place, first), (other, second) in itertools.combinations(numbered, 2):
        if place > other:
            yield first, second


def unlisted_differences(sent, printed, preview):
    """Describe each difference that the text of the preview does not mention."""
    said = _words(preview)
    lost, gained = differing_lines(sent, printed)
    found = [
        f"{label}: {line}"
        for label, lines, others in (
            ("only in the file", lost, gained),
            ("only in the next draft", gained, lost),
        )
        for line in lines
        if not any(_is_quoted(form, said) for form in (line, *_forms(line, others)))
    ]
    swaps = (
        f"another order: {first} / {second}"
        for first, second in swapped_lines(sent, printed)
        if not _is_move_named(first, second, said)
    )
    return [*found, *itertools.islice(swaps, 3)]


def _surplus(lines, others):
    return list((Counter(lines) - Counter(others)).elements())


def _words(text):
    """Drop punctuation, so that the preview may quote a line in its own way."""
    return " ".join(["", *re.findall(r"[^\W_]+", tidy(text)), ""])


def _forms(line, others):
    """Return the line's other wording, if any: quoting one of the two is enough."""

    def likeness(other):
        return SequenceMatcher(None, line.text.split(), other.text.split()).ratio()

    best = max((o for o in others if o.record == line.record), key=likeness, default=0)
    return [best] if best and likeness(best) >= _SIMILAR else []


def _is_quoted(line, said):
    if line.text == PICTURE:
        return bool(re.search(r"(?i)picture|image", said))
    if line.text.startswith("To be written"):
        return _words("An empty section is left out of the PDF") in said
    return _words(line.text) in said


def _is_move_named(first, second, said):
    """Whether the preview names one of two lines, or a part that has only one."""
    names = {first.text, second.text} | (set(first.headings) ^ set(second.headings))
    if first.headings == second.headings:
        names.update(first.headings[-1:])
    forms = (form for name in names for form in re.split(r" (?=\([PR]-\d+\)$)", name))
    return any(_words(form) in said for form in forms)
