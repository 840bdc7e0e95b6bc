"""Recognise a chair's own notes, which have no title, attendance list or labels."""

import re

from bot.domain.minutes.notes import vocabulary
from bot.domain.minutes.notes.phrases import any_of
from bot.domain.minutes.notes.signals import DAY
from bot.domain.minutes.notes.vocabulary import mentions

# A longer text has a few of the signs by chance.
_MAX_LENGTH = 5000
_HEAD = 200
# A description of a practice often has two, but seldom begins with a day.
_MIN_SIGNS = 3
_WEIGHT = 0.17
# Signs alone never make a text certainly notes.
_MAX_SCORE = 0.9
_DAY = rf"{DAY}|{vocabulary.MONTH_START}\w* \d\d?(?:th|st)?|today|this morning"
_GATHERING = "notes?|sig|memo|(?:working|interest) group|meeting|call|catch.up"
_DEADLINE = (
    rf"(?:by|until|till|before|within|deadline|latest|due),? (?:the )?(?:{DAY}|\w+day)"
)
_DECISION = "agreed?|decided|decisions?|approved"
_FORMALITY = any_of(r"""next (?:meeting|call|time|one)(?= ?\W| is| on| \d), aob,
    see you, apologies, excused, attending, present(?=:), there(?=:)""")
_REVIEW = any_of(rf"""{vocabulary.EARLIER} (?:actions?|points|tasks), actions from,
    follow.up(?=:?\n), to.do(?=:?\n), new (?:date|deadline), postponed, not yet,
    not started, takes? (?:\w+ )?over""")
_ASSIGNMENT = re.compile(
    r"(?m)(?:^\W*|[.:] )(?!We |The|This|It )[A-Z]\w*(?: will| to|'ll) [a-z]"
)


def informal_score(text: str) -> float:
    """Score a text by how many kinds of sign it has that it records a meeting."""
    if text[_MAX_LENGTH:]:
        return 0
    is_dated = mentions(_DAY, text[:_HEAD])
    signs = (
        is_dated,
        mentions(_GATHERING, text[:_HEAD]),
        mentions(_DEADLINE, text),
        mentions(_DECISION, text),
        mentions(_FORMALITY, text),
        mentions(_REVIEW, text),
        len(_ASSIGNMENT.findall(text)) > 1,
    )
    if sum(signs) < _MIN_SIGNS and not is_dated:
        return 0
    return min(_MAX_SCORE, sum(signs) * _WEIGHT)
