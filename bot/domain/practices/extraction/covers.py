"""Tells the lines of a title from the author and the first heading below it."""

import re

from bot.domain.common.folding import fold
from bot.domain.practices.extraction.vocabulary import topic_of

# The patterns are matched against text in lower case without accents.
_BY = r"(?:by|von|par|por|di|da|door|av|af|przez)"
_BY_NAME = re.compile(rf"{_BY}(?::? |:?$)")
_CREDIT = re.compile(
    r"(?:written|prepared|presented|submitted|compiled|edited|erstellt|verfasst"
    r"|vorgelegt|redige|presente|realise|elaborado|escrito|presentado|a cura|redatto"
    rf"|geschreven|opgesteld|skrevet|skriven|udarbejdet) {_BY}\b"
    r"|(?:auth?or|auteur|verfasser|forfatt[ae]r|tekija|szerzo)\w{0,5} ?:"
    r"|(?:dr|prof|mr|mrs|mme|dott)\b\.? |.*, (?:md|phd|msc|mph|rn)$"
)
# A title neither ends with such a word nor stops before it.
_LINK = (
    r"(?:and|of|to|for|with|in|on|at|from|through|und|fur|mit|im|zur?|zum|bei|et|de"
    r"|des|du|pour|avec|dans|en|y|para|con|del|e|per|della|em|voor|van|met|op|og|och"
    r"|i|w|dla|ja|&)"
)
_OPEN_END = re.compile(
    rf"(?:(?:^| )(?:{_LINK}|{_BY}|the|an?|der|die|das|la|les?|el|il|het)|[-,:/])$"
)
_OPEN_START = re.compile(rf"{_LINK} |[-(]")
# "Care Guided / by Artificial Intelligence" names no author.
_PARTICIPLE = re.compile(r"(?:[^e]ed|driven)$")
_NUMBERED = re.compile(r"(?:\d{1,2}|i)[.)][\d.]* ")
_OPENING_TOPICS = {"aside", "author", "background", "problem", "what", "plan"}
# Known headings that are as often a title's last word: "Night Nursing / Service".
_TITLE_NOUN = re.compile(r"(?:service|solution|approach|need|information|action)s?")
_MASTHEAD = re.compile(
    r"(?:\S+ ){,3}(?:case stud(?:y|ies)|(?:success|customer) stor(?:y|ies)|newsletter)"
    r"(?: series)?[\W\d]*"
)
_NAME_LINKS = {
    *("van", "von", "de", "der", "den", "da", "di", "del", "la"),
    *("and", "und", "et", "en", "y", "e", "i", "og", "och", "&"),
}


def is_byline(line: str) -> bool:
    """Return whether a line names or announces the author."""
    folded = fold(line)
    names = line.partition(" ")[2].partition(",")[0]
    is_by_name = _BY_NAME.match(folded) and (not names or is_name(names))
    return bool(is_by_name or _CREDIT.match(folded))


def is_masthead(line: str) -> bool:
    """Return whether a line names a series of documents: "Acme case studies"."""
    return bool(_MASTHEAD.fullmatch(fold(line)))


def breaks_off(line: str) -> bool:
    """Return whether a line ends with a word or sign that needs more to follow."""
    return bool(_OPEN_END.search(fold(line)))


def runs_on(above: str, line: str) -> bool:
    """Return whether the wording shows that two lines belong together."""
    is_open = breaks_off(above) or _OPEN_START.match(fold(line))
    return bool(is_open) or line[:1].islower()


def ends_title(above: str, line: str) -> bool:
    """Return whether a line starts something new, although it has the same font."""
    if is_byline(line):
        return not (line.startswith("by ") and _PARTICIPLE.search(above))
    if runs_on(above, line):
        return False
    return is_byline(above) or _is_heading(line) or _changes_case(above, line)


def _is_heading(line: str) -> bool:
    folded = fold(line)
    is_known = topic_of(line) in _OPENING_TOPICS and not _TITLE_NOUN.fullmatch(folded)
    return is_known or bool(_NUMBERED.match(folded))


def _changes_case(above: str, line: str) -> bool:
    """Whether capitals are used differently: "Night nurses / Ada Example"."""
    if " " not in above or " " not in line:
        return False  # a single word may be an acronym or a German noun
    if above.isupper() != line.isupper():
        return True
    return above.rsplit(maxsplit=1)[-1].islower() and is_name(line.partition(",")[0])


def is_name(text: str) -> bool:
    """Return whether a text is capitalised like a full name."""
    words = [word for word in text.split() if word not in _NAME_LINKS]
    return len(words) > 1 and all(word[0].isupper() for word in words)
