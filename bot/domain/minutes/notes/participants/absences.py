"""Find the absentees in a list of those present, as in "Anna, Piet. Jo was ill."."""

import re

from bot.domain.minutes.notes import vocabulary
from bot.domain.minutes.notes.models import Attendee
from bot.domain.minutes.notes.participants.attendees import MAX_LIST_LENGTH, parse_list
from bot.domain.minutes.notes.phrases import any_of
from bot.domain.minutes.notes.vocabulary import mentions

_AWAY = any_of(rf"""(?:off )?sick, ill, unwell, away, travel+ing, sorry, declined,
    on (?:\w+ )?(?:holidays?|leave|vacation), apologi[sz]e[ds], no.show, missing,
    not(?: there| here| present)?(?=[.,;)]|$),
    {vocabulary.COULD_NOT_COME}, did ?n.?.t (?:attend|join|come|make it)""")
_REASON = rf"(?:{_AWAY}|\({_AWAY}(?:, {_AWAY})?\))"
_REASONS = rf"{_REASON}(?:,? {_REASON})?(?=[.,;)]| \(|$)"
_NAME = r"(?!and |but )[^\W\d][\w'-]*(?: (?!and |was |is |but )\w[\w'-]*){,3}?"
_FULL_NAME = r"[A-ZÀ-Ž][\w'-]*(?: (?:[a-z]{2,3} )?(?<! and )[A-ZÀ-Ž][\w'-]*){,2}"
_NAMES = rf"{_FULL_NAME}(?:(?:,| and) {_FULL_NAME}){{,9}}"
_FORMS = (
    # As in "Piet and Jo were ill".
    re.compile(rf"(?<=[.;] )({_NAMES})(?: were| are)? {_REASONS}"),
    # As in "but not Piet" or "Sick: Piet".
    re.compile(
        r"\b(?:(?:but )?not|except(?: for)?|apart from|without"
        rf"|(?:(?<=all )|(?<=everyone )|(?<=everybody ))but"
        rf"|(?i:{_AWAY}):) ({_NAMES})"
    ),
    # As in "Piet was ill" or "Piet (sick)".
    re.compile(
        r"(?:^|(?<=[.,;\u2013-] )|(?<=\()|(?<= and )|(?<= but ))"
        rf"({_NAME})(?: \([^()]{{1,60}}\))??(?: was| is| [\u2013-]|:)? {_REASONS}"
    ),
)
_LEFT_OVER = re.compile(r" ?\(\)|(?:[ .,;\u2013-]|\bbut\b|\band\b){1,9}$")


def split_absences(text: str) -> tuple[str, list[Attendee]]:
    """Return the text without its absentees, and those people."""
    absent: list[Attendee] = []

    def remove(match: re.Match[str]) -> str:
        is_excused = mentions(vocabulary.EXCUSED, match[0])
        people = parse_list(match[1])
        absent.extend(Attendee(each.name, is_excused=is_excused) for each in people)
        return "" if people else match[0]

    rest = text[:MAX_LIST_LENGTH]
    for form in _FORMS:
        rest = form.sub(remove, rest)
    return (_LEFT_OVER.sub("", rest) if absent else text), absent
