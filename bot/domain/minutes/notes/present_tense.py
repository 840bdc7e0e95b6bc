"""Tell a task in the present tense from a habit, and from talk in the meeting."""

import re
from dataclasses import replace

from bot.domain.minutes.notes.models import ProposedAction
from bot.domain.minutes.notes.people import (
    starts_with_verb,
    with_later_verbs_as_instructions,
)
from bot.domain.minutes.notes.phrases import any_of
from bot.domain.minutes.notes.reported_tasks import base_form
from bot.domain.minutes.notes.vocabulary import mentions

_POINT = "(?:concern|idea|issue|point|proposal|question|suggestion)s?"
_TALK = any_of(rf"""questions the, critici[sz]es, describes, opens the (?:call|meeting),
    (?:raises|brings up|supports) (?:the|an?|this) {_POINT},
    gives (?:us )?an? (?:\w+ )?(?:update|overview|introduction),
    shares (?:his|her) (?:experiences?|impressions?|views?),
    introduces (?:(?:him|her)self|the new \w+), summari[sz]es the (?:debate|discussion),
    asks? (?:my|him|her)self,
    calls (?:the|this) (?:\w+ ){{1,3}}an? (?:disaster|mistake|success|step \w+)""")
_WORKPLACE = "cluster|clinic|company|department|hospital|lab|start-up|unit"
_BACKGROUND = any_of(rf"""uses, teaches, speaks (?!to|with|at|about|on)\w+,
    (?:runs|leads|heads|manages) (?:an?|the)(?: \w+)?
    (?:{_WORKPLACE})(?! \w+ing| visit),
    runs an? (?:yearly|annual|monthly|weekly)""")
# Anywhere in a sentence that no rule can read, these show talk or private news.
_TALK_OR_NEWS = "presents|shows|explains|reports|(?:new|changes) jobs?"
# Any of these puts the talk after the meeting.
_AHEAD = "next|by|before|until|tomorrow"
_ELSEWHERE = rf"{_AHEAD}|to|(?:for|with) the|in writing|\d+"
_PERIOD = r"(?:\w+day|week|month|quarter|year|spring|summer|autumn|winter)"
_HABIT = any_of(rf"""(?:every|each) {_PERIOD}, (?:once|twice) a {_PERIOD},
    on \w+days""")
_STARTS_NOW = r"from|starting|in future|now|until"
_CLAUSE_END = re.compile(r"[,;]| (?:because|if|that|where|whether|which|who) ")
_BE = r"(?:['\u2019][sm]| is| am| are| be)(?: also| now)?"
_FIRST_VERB = re.compile(r"(?:Be )?([A-Za-z]+ing)\b")
_LATER_VERB = re.compile(r"(?<= and )[a-z]+ing(?= (?:the|an?|it|them|our|out|up)\b)")


def only_describes(predicate: str, sentence: str) -> bool:
    """Whether a predicate is like "raises the issue", "uses it" or "posts weekly"."""
    clause = _CLAUSE_END.split(predicate, maxsplit=1)[0]
    is_talk = mentions(f"^{_TALK}", clause) and not mentions(_ELSEWHERE, clause)
    is_background = mentions(f"^{_BACKGROUND}", clause) and not mentions(_AHEAD, clause)
    is_habit = mentions(_HABIT, clause) and not mentions(_STARTS_NOW, sentence)
    return is_talk or is_background or is_habit


def may_only_describe(sentence: str) -> bool:
    """Whether a sentence whose verb is unknown may be talk, a habit or private news."""
    predicate = sentence.partition(" ")[2]
    return mentions(_TALK_OR_NEWS, sentence) or only_describes(predicate, sentence)


def as_instruction(action: ProposedAction, sentence: str) -> ProposedAction:
    """Give all of a task's verbs their base form; it was read from the ``sentence``."""
    action = _without_continuous(action, sentence)
    if not (starts_with_verb(action.text) and mentions("and will", action.text)):
        return action
    return replace(action, text=with_later_verbs_as_instructions(action.text))


def _without_continuous(action: ProposedAction, sentence: str) -> ProposedAction:
    """Reword "Booking the room" as "Book the room", if someone "is booking" it."""
    first = _FIRST_VERB.match(action.text)
    verb = base_form(first[1].lower()) if first else ""
    if not (first and verb and re.search(rf"(?i){_BE} {first[1]}\b", sentence)):
        return action
    rest = action.text[first.end() :]
    rest = _LATER_VERB.sub(lambda later: base_form(later[0]) or later[0], rest)
    return replace(action, text=verb.capitalize() + rest)
