"""Reword the roundabout ways of saying who has a task as "Anna will…"."""

import re

from bot.domain.common.capitals import CAPITALISED
from bot.domain.minutes.notes import signals, vocabulary
from bot.domain.minutes.notes.people import NameRecogniser
from bot.domain.minutes.notes.phrases import any_of
from bot.domain.minutes.notes.reported_tasks import base_form

_TASK = r"(?P<verb>[a-z]+)(?P<rest> .+?)[.?!]?"
_NAME = rf"(?P<owner>{CAPITALISED})"
_OTHER = rf"(?P<other>{CAPITALISED}|I|me)"
_WITH = "(?:together with|with (?:the )?help (?:from|of))"
_FUTURE = "(?:will|(?:is|are) (?:going )?to)"
_EACH_OF_US = rf"(?:each(?: one)?|all(?: (?:{vocabulary.FEW}))?) of us"
_YOU_ALL = "(?:every(?:one|body)|(?:each|all) of you)"
# Without a deadline, "each of us runs a cluster" only describes the group.
_IS_DATED = r"(?=.* (?:(?:by|before|until|till) (?:\d|the end|\w+day)|next week))"
_FOR_ALL = any_of(rf"""{_EACH_OF_US} (?:{_FUTURE}|shall),
    {_EACH_OF_US}(?! {_FUTURE}| shall){_IS_DATED},
    (?:members|clusters) will each,
    (?:could|would|can) you (?:each|both)(?: please)?,
    please,? (?:could|would|can) (?:{_YOU_ALL}|you (?:all|each|both)),
    (?:I|we) (?:kindly )?ask {_YOU_ALL} to""")
_NO_TASK = f"{signals.PAST}|(?:have|agree|think|see|attend|come|join)s?"
_WORDINGS = tuple(
    re.compile(rf"(?P<label>(?:[^:]{{1,60}}: )?){wording}")
    for wording in (
        rf"(?i:{_FOR_ALL}) {_TASK}",
        rf"{_NAME} and {_OTHER} are (?:going )?to {_TASK}",
        rf"{_NAME},? {_WITH} {_OTHER},? (?:{_FUTURE} |(?=[a-z]+s )){_TASK}",
        rf"{_NAME} sa(?:ys|id) s?he(?:['\u2019]ll| will| can){_IS_DATED} {_TASK}",
        rf"{_NAME} (?:has )?(?:very )?kindly (?:agreed|offered) to (?!be ){_TASK}",
        rf"{_NAME} (?:has taken|takes|took) on (?=[a-z]+ing (?:the|an?) ){_TASK}",
    )
)


def with_plain_subject(sentence: str, people: NameRecogniser) -> str:
    """Reword "Jo says she'll book a room" as "Jo will book a room"; else return ""."""
    match = next(filter(None, (each.fullmatch(sentence) for each in _WORDINGS)), None)
    verb = base_form(match["verb"]) if match else ""
    if match is None or not verb or vocabulary.mentions(_NO_TASK, match["verb"]):
        return ""
    parts = match.groupdict()
    names = (parts.get("owner", "All"), parts.get("other"))
    owners = " and ".join(_name(each, people) for each in names if each)
    task = f"{match['label']}{owners} will {verb}{match['rest']}."
    return task if people.are_members(owners) else ""


def _name(word: str, people: NameRecogniser) -> str:
    return people.author if word in {"I", "me"} else word
