"""Finds the title of a text: a real one, or none."""

import re
from collections.abc import Sequence
from dataclasses import replace

from bot.domain import country_names
from bot.domain.practices.checks import LIMITS
from bot.domain.practices.extraction.facts import read_date
from bot.domain.practices.extraction.outline import Section
from bot.domain.practices.extraction.vocabulary import fold, topic_of
from bot.domain.text import normalise_line

_FORWARDED = re.compile(r"^(?:(?:re|fwd?|aw|wg|tr|rv|sv|vs|odp) ?: ?)+", re.IGNORECASE)
_SUBTITLE = re.compile(r": | [-\u2013\u2014|] | \(")
_QUOTED = re.compile(r"[\"'“„«] ?([^\"“”„«»]+?) ?[\"'”“»]")
_ADDRESS = re.compile(r"://|www\.|\w@\w|\.(?:docx?|pdf|pptx?)\b")
_GREETING = re.compile(
    r"(?:hi|hello|hey|dear|good (?:morning|afternoon|evening)|hallo|liebe[rs]?"
    r"|sehr geehrte\w?|guten \w+|bonjour|chere?s?|hola|estimad\w+|ciao|buongiorno"
    r"|gentile|beste|hej|hei|ola|dzien dobry|thanks|fyi)\b"
)
_SENTENCE = re.compile(
    r"(?:we|i|here|this is|please|wir|ich|hier|anbei|nous|je|voici|hemos|abbiamo|wij)\b"
    r"|.*\b(?:is|are|was|were|has|have|ist|sind|wurde|hat|sont)\b"
    r"|.*\b(?:the|an|and|of|to|for|with|in|und|der|die|et|de|la|le)$"
)
_WORD = re.compile(r"[^\W\d_]{3}")
_DATED = re.compile(r"(?:[^\W\d]+,? ){0,2}[\d./ -]*(?:[^\W\d]+ )?[\d, ]*\d{4}")
_NAME = r"[A-ZÀ-Þ][\w@+-]*+(?: [A-ZÀ-Þ\d][\w@+-]*+){0,5}+"
_NAMED_PROJECT = re.compile(
    rf"(?:The|Our) (?P<before>{_NAME}) (?:project|programme|initiative)\b"
    r"|(?:Das|Im|Le|El|Il|Het|O) (?:[Pp]ro[jgy]e[ck]?t+o?|[Pp]rogramm?[ae]?) "
    rf"(?P<after>{_NAME}|[\"“„«][^\"“”„«»]{{3,100}}[\"”“»])"
)
_LOOKED_AT = 12
_MOST_WORDS = 16
_LONGEST_LINE = 300


def split_title(sections: Sequence[Section]) -> tuple[str, list[Section]]:
    """Return the title, and the sections without it if it was taken in full."""
    rest = list(sections)
    for index, section in enumerate(sections[:_LOOKED_AT]):
        if section.topic == "title" and (title := _title(section.body, is_sure=True)):
            if _is_whole(title, section.body):
                del rest[index]
            return title, rest
    for index, section in enumerate(sections[:_LOOKED_AT]):
        line, after = _first_line(section)
        if title := _title(line, is_sure=section.is_marked):
            if _is_whole(title, line):
                rest[index] = after
            return title, rest
        if len(section.body) > LIMITS["title"] or _GREETING.match(fold(line[:30])):
            break
    opening = next((each.body for each in sections if each.body), "")
    named = _NAMED_PROJECT.match(opening)
    return _title(named["before"] or named["after"]) if named else "", rest


def _first_line(section: Section) -> tuple[str, Section]:
    """Return the line that may be a title, and the section without it."""
    if section.level and not section.topic:
        return section.heading, Section(lines=section.lines)
    if section.topic == "kind" or not section.heading:
        line, _, others = section.body.partition("\n")
        kept = section if section.level else Section()
        return line, replace(kept, lines=others.split("\n"))
    return "", section


def _is_whole(title: str, line: str) -> bool:
    return _bare(line) == title


def _bare(line: str) -> str:
    line = _FORWARDED.sub("", normalise_line(line))
    quoted = _QUOTED.fullmatch(line)
    return quoted[1] if quoted else line


def _title(line: str, *, is_sure: bool = False) -> str:
    """Return the title in a line; ``is_sure`` if it is labelled or marked as one."""
    if len(line) > _LONGEST_LINE:
        return ""
    title = _bare(line)
    kind, *named = _SUBTITLE.split(title, maxsplit=1)
    if named and topic_of(kind) == "kind" and "(" not in title[: len(kind) + 2]:
        title = _bare(named[0])
    folded = fold(title)
    if title.endswith((",", ";", "…", "...")) or _GREETING.match(folded):
        return ""
    if not is_sure and (
        title.endswith((".", ":", "!"))
        or title.startswith("- ")
        or ". " in title[len("Dr. ") :]
        or (title.split() or [""])[0].islower()
        or _SENTENCE.match(folded)
        or len(title.split()) > _MOST_WORDS + len(named) * _MOST_WORDS
        or (
            len(title.split()) < _LOOKED_AT // 2
            and _DATED.fullmatch(title)
            and _has_day(title)
        )
    ):
        return ""
    if len(title) > LIMITS["title"]:
        cuts = [each.start() for each in _SUBTITLE.finditer(title, 0, LIMITS["title"])]
        title = title[: cuts[-1]] if cuts else ""
    title = title.rstrip(".: ")
    is_other = _ADDRESS.search(title) or topic_of(title) or country_names.is_one(title)
    return title if _WORD.search(title) and not is_other else ""


def _has_day(line: str) -> bool:
    return bool(re.search(r"\b\d\d?\b", line)) or bool(read_date(line))
