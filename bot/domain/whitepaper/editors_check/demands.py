"""Compares what a sentence calls for with what a recommendation does."""

import re

from bot.domain.whitepaper import prose
from bot.domain.whitepaper.editors_check.figures import Unit, figures_in

_CALL = re.compile(
    r"\b(?:should|must|ought|need(?:s|ed)?|(?:call|argu|ask)\w* (?:for|on|upon)|asks?|"
    r"recommend\w*|urges?|propos\w+|advocates?|deserves?|"
    r"(?:we|group) (?:want|demand|support)s?)\b",
    re.IGNORECASE,
)
# Many recommendations have the same addressee.
_ADDRESSEE = re.compile(r"^[^.]{0,80}?\b(?:should|must)\b")
# Stems leave out short words, but "tax" or "ban" may be the whole point.
_SHORT_WORD = re.compile(
    r"\b(?!the|and|for|our|its|all|any|are|was|has|had|can|may|not|but|per|who|how|why|"
    r"one|two|six|ten|new|now|own|out|too|use)[a-z]{3}\b"
)
# These are compared as part of their figures.
_PERIODS = {"day", "week", "month"}
_QUALIFIERS = {
    "<": re.compile(r"(?:<|\b(?:fewer than|less than|under|below|up to|at most))\W*\d"),
    ">": re.compile(r"(?:>|\b(?:more than|over|above|at least))\W*\d"),
    "not": re.compile(
        r"\b(?:should|must|Do)(?: not| never| no longer|n['\u2019]t)\b"
        r"|\bnot to\b|^(?:No|Never) "
    ),
}
# One shared term, such as "procurement", shows a common topic but not the same demand.
_MIN_SHARED = 2


def is_call(sentence: str) -> bool:
    """Whether a sentence calls for something."""
    return bool(_CALL.search(sentence))


def likeness(sentence: str, demand: str) -> int:
    """Count the shared terms, if they are most of a text or come with its amount."""
    own = _terms(sentence)
    wanted = _terms(_ADDRESSEE.sub("", demand))
    shared = len(own & wanted)
    if shared and _has_same_amount(sentence, demand):
        return shared + 1
    covers_demand = shared >= _MIN_SHARED and 2 * shared > len(wanted)
    covers_sentence = shared > _MIN_SHARED and 2 * shared > len(own)
    return shared if covers_demand or covers_sentence else 0


def keeps_former_wording(sentence: str, *, before: str, now: str) -> bool:
    """Whether a sentence has what a demand has lost, and nothing it has gained."""
    own, old, new = map(_meaning, (sentence, before, now))
    return bool(own & (old - new)) and not own & (new - old)


def _has_same_amount(sentence: str, demand: str) -> bool:
    return any(
        claim.states(figure)
        for claim in figures_in(sentence)
        if claim.unit is not Unit.YEAR and not claim.is_small_word
        for figure in figures_in(demand)
    )


def _terms(text: str) -> set[str]:
    words = _CALL.sub("", text).lower()
    return prose.stems(words).union(_SHORT_WORD.findall(words)) - _PERIODS


def _meaning(text: str) -> set[str]:
    signs = {sign for sign, pattern in _QUALIFIERS.items() if pattern.search(text)}
    if "not" not in signs:
        signs.add("affirmed")
    return _terms(text) | signs
