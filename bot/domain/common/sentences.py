"""Splits text into sentences, keeping doubtful cases together."""

import re
from collections.abc import Iterator

_LINE = re.compile(r"\S(?:.*\S)?")
_END = re.compile(
    r"[.!?][\"“”\u2019»)]?(?:\[\d+\])*(?P<gap>\s+)(?=[\"“„«¿(€£$]?(?P<next>\w|\[…))"
)
_ABBREVIATION = re.compile(
    r"\b(?:approx|appr|ca|cf|dr|prof|mr|mrs|ms|st|no|nr|vs|incl|excl|fig|art|etc|mio"
    r"|mrd|mln|bn|inc|ltd|co|jan|feb|aug|sept?|oct|nov|dec|al|bzw|inkl|tys|env|rd"
    r"|[^\W\d])\Z",
    re.IGNORECASE,
)
# "3. Oktober" and "1. Plan" continue, but "rose to 65. The" does not.
_ORDINAL = re.compile(r"(?<!\b(?:to|of))(?<!\bover|\bonly)(?:^| )\d{1,2}\Z")
# Too long to be an abbreviation.
_WHOLE_WORD = re.compile(r"[^\W\d]{6}\Z")
_CONTEXT = 12


def sentence_spans(text: str) -> Iterator[tuple[int, int]]:
    """Yield where each sentence starts and ends. Each line ends one too."""
    for line in _LINE.finditer(text):
        start = line.start()
        for end in _END.finditer(text, *line.span()):
            if _ends_sentence(end, start):
                yield start, end.start("gap")
                start = end.end()
        yield start, line.end()


def split(text: str) -> list[str]:
    """Return the sentences of a text. Each line ends one too."""
    return [text[start:end] for start, end in sentence_spans(text)]


def _ends_sentence(end: re.Match[str], start: int) -> bool:
    text = end.string
    before = text[max(start, end.start() - _CONTEXT) : end.start()]
    if end[0][0] == "." and (_ABBREVIATION.search(before) or _ORDINAL.search(before)):
        return False
    if not end["next"].islower():
        return True
    # Some people type without capitals.
    is_full_stop = end[0].rstrip() == "." and not before.endswith(".")
    return is_full_stop and bool(text[start].islower() or _WHOLE_WORD.search(before))
