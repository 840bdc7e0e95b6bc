"""Find the other people whom a later "he" or "she" may mean."""

import re
from calendar import day_name, month_name

from bot.domain.common.capitals import CAPITAL, CAPITALISED
from bot.domain.minutes.notes import signals, vocabulary
from bot.domain.minutes.notes.people import is_usual_topic
from bot.domain.minutes.notes.phrases import any_of
from bot.domain.minutes.notes.vocabulary import mentions

_ROLE = any_of(rf"""{vocabulary.OFFICE}(?<!s), someone, somebody, person, (?:wo)?man,
    lady, colleague, friend, guest, host, boss, successor, trainee, intern, student,
    assistant, speaker, moderator, author, editor, expert, advis[eo]r, consultant,
    researcher, professor, doctor, nurse, patient, founder, designer, lawyer,
    accountant, journalist, minister, commissioner, mep, dpo,
    (?:an?|his|her|our) contact(?! list)""")
# Unlike the possessive in "her slides".
_HIM_OR_HER = r"him|her(?=[.,]| (?:the|an?|to|for|about) )"
_PLACE_OR_THING = re.compile(
    rf"\b(?:(?i:the|an?|our|in|at|on)(?: {CAPITALISED})+"
    rf"|{'|'.join([*month_name[1:], *day_name])})\b"
)
_NAME_WITHIN = re.compile(rf"[a-z,] {CAPITAL}[a-z]")
_SUBJECT = re.compile(
    rf"(?<![\w,] )\b(?!Ha[sd] |Have |Was |Is )({CAPITAL}[a-z]+) "
    rf"(?:{signals.PAST}|is|was|has|will|can|[a-z]+s(?= the | an? | to | it ))\b"
)


def names_someone(text: str) -> bool:
    """Whether a text has a name that may be a person's."""
    text = _PLACE_OR_THING.sub("it", text)
    subjects = (word.lower() for word in _SUBJECT.findall(text))
    return bool(_NAME_WITHIN.search(text)) or any(map(_may_be_name, subjects))


def mentions_someone(text: str) -> bool:
    """Whether a text has a name, a noun such as "speaker", or "him" or "her"."""
    return names_someone(text) or mentions(f"{_ROLE}|{_HIM_OR_HER}", text)


def _may_be_name(word: str) -> bool:
    return word not in vocabulary.NOT_NAMES and not is_usual_topic(word)
