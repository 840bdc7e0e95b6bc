"""Splits text into sentences, keeping doubtful cases together."""

import re
from collections.abc import Iterator

_LINE = re.compile(r"\S(?:.*\S)?")
_END = re.compile(
    r"[.!?][\"“”\u2019»)]?(?:\[\d+\])*(?P<gap>\s+)(?=[\"“„«¿(€£$]?(?P<next>\w|\[…))"
)
# A capital often follows these within a sentence: "approx. EUR 50", "Dr. Kask".
_ABBREVIATION = re.compile(
    r"\b(?:approx|appr|aprox|ca|cf|nr|vs|incl|excl|fig|mio|mrd|mln|bn|co|tys|env"
    r"|dr|prof|mr|mrs|ms|st|ds|sr|sra|dña|mme|dhr|mw|mevr|rev|cllrs?|hon"
    r"|bzw|inkl|exkl|zzgl|ggf|gem|vgl|(?-i:max)|[^\W\d])\Z",
    re.IGNORECASE,
)
# "Action: MS. The" has no title in it.
_INITIALS = re.compile(r"\b[A-Z]{2}\Z")
# "3. Oktober", "4.1. Plan" and "die 12. Tagung" continue, but "rose to 6. The" doesn't.
_ORDINAL = re.compile(
    r"(?:(?<!\b(?:to|of))(?<!\bover|\bonly) \d|^\d\d?(?:\.\d\d?)*"
    r"|\b(?i:ab|am|beim|bis|das|de[mnrs]|die|im|und|vom|zu[mr]) \d(?:\d|\d?\.\d))\Z"
)
# A number after its noun is no ordinal: "She read chapter 1. He didn't."
_CARDINAL = re.compile(r" (?i:chapter|ch\.|section|annex|page|version|phase|part) \d\Z")
# These end a sentence only before a capital: "by 5 Oct. Anna", but not "Oct. 2026".
_AMBIGUOUS = re.compile(
    r"(?:\b(?:no|art|ch|chap|etc|inc|ltd|al|rd|max|jan|feb|aug|sept?|oct|nov|dec)"
    r"|(?<!\b(?:to|of))(?<!\bover|\bonly) \d\d)\Z",
    re.IGNORECASE,
)
_DAY_AND_MONTH = re.compile(
    r"(?:(?<=[ (]\d)|(?<=[ (]\d\d))\. (?:Januar|Jänner|Feb|März|Apr"
    r"|Ma[iy]\b|Ju[nl][eiy]\b|Mar(?:ch)?\b|Aug|Sep|O[ck]t|Nov|De[cz](?:ember|\b))"
)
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
    if end[0][0] == "." and _is_within_sentence(end, before):
        return False
    if not end["next"].islower():
        return True
    # Some people type without capitals.
    is_full_stop = end[0].rstrip() == "." and not before.endswith(".")
    return is_full_stop and bool(text[start].islower() or _WHOLE_WORD.search(before))


def _is_within_sentence(stop: re.Match[str], before: str) -> bool:
    """Whether a full stop belongs to an abbreviation or an ordinal number."""
    if _CARDINAL.search(before):
        return not stop["next"].isupper()
    if _ORDINAL.search(before) or _DAY_AND_MONTH.match(stop.string, stop.start()):
        return True
    if _ABBREVIATION.search(before):
        return not (_INITIALS.search(before) and stop["next"].isupper())
    return bool(_AMBIGUOUS.search(before)) and not stop["next"].isupper()
