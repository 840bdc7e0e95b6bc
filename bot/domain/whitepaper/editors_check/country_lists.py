"""Checks written lists of the countries that the practices come from."""

import re
from collections.abc import Iterator

from bot.domain.practices.extraction.places import countries_in
from bot.domain.whitepaper import prose
from bot.domain.whitepaper.editors_check import claims

_PAPER = r"(?i:\b(?:this|our|the) (?:white )?(?:paper|report|document|edition))\b"
_PRACTICES = r"\b(?:practices|examples|cases|case studies|projects|contributions)\b"
_OURS = rf"(?i:\b(?:our|the|these|all) (?:\w+ )?{_PRACTICES})"
_PLACES = r"(?P<places>(?:the )?[A-Z]\w+(?:(?:,| and|, and)? (?:the )?[A-Z]\w+)+)"
_COMPLETE_LIST = re.compile(
    rf"(?:{_PAPER}.{{0,200}}?|{_OURS} (?:come|are|are drawn) )\bfrom {_PLACES}"
)
# "The cases from Spain and Italy" need not be all of them.
_PARTIAL_LIST = re.compile(
    rf"(?:{_PAPER}.{{0,200}}?{_PRACTICES}|{_OURS}) (?:from|in|cover|span) {_PLACES}"
)
_NOT_YET = re.compile(r"\b(?:no|not|lacks?|missing|will|next)\b")


def wrong_origins(text: str, of_paper: set[str], of_theme: set[str]) -> Iterator[str]:
    """Yield the lists that fit neither the paper's nor the theme's country codes."""
    for sentence in (statement.text for statement in claims.statements(text)):
        complete = _COMPLETE_LIST.search(sentence)
        match = complete or _PARTIAL_LIST.search(sentence)
        if not match or _NOT_YET.search(match[0]):
            continue
        named = countries_in(match["places"])
        fits = named in (of_paper, of_theme) if complete else named <= of_paper
        if len(named) > 1 and not (fits or prose.is_about_earlier_edition(sentence)):
            yield match["places"]
