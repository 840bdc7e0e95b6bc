"""Estimate how likely a sentence is to set a task or to record a decision."""

from enum import Enum, auto

from bot.domain.minutes.notes import prose, vocabulary
from bot.domain.minutes.notes.linear_model import load_model
from bot.domain.minutes.notes.people import NameRecogniser
from bot.domain.minutes.notes.vocabulary import mentions
from bot.domain.minutes.notes.word_features import IsMember, word_features, words_of

_UNLIKELY_BELOW = 0.03
_DOUBTFUL_BELOW = 0.3
_LIKELY_FROM = 0.7
_FEWEST_WORDS = 3


class Likelihood(Enum):
    """The classifier's opinion; where it is ``UNKNOWN``, the rules alone decide."""

    UNLIKELY = auto()
    DOUBTFUL = auto()
    UNKNOWN = auto()
    LIKELY = auto()


def likelihood_of(kind: str, sentence: str, people: NameRecogniser) -> Likelihood:
    """Return how likely a sentence of informal notes is a "task" or a "decision"."""
    if not people.has_group:
        return Likelihood.UNKNOWN
    model = load_model("sentences")
    words = words_of(sentence, people.is_known)
    # The classifier only knows English, and a heading may look like anything.
    known = sum(word in model.weights for word in words)
    if len(words) < _FEWEST_WORDS or known * 2 <= len(words):
        return Likelihood.UNKNOWN
    chance = model.predict(sentence_features(sentence, people.is_known))[kind]
    if chance < _UNLIKELY_BELOW:
        return Likelihood.UNLIKELY
    if chance < _DOUBTFUL_BELOW:
        return Likelihood.DOUBTFUL
    return Likelihood.LIKELY if chance >= _LIKELY_FROM else Likelihood.UNKNOWN


def sentence_features(sentence: str, is_member: IsMember) -> set[str]:
    """Return a sentence's word features, and the rules that it matches."""
    rules = {
        "mentions decision": prose.mentions_decision(sentence),
        "clear decision": prose.is_clear_decision(sentence),
        "undecided": prose.is_undecided(sentence),
        "announcement": prose.is_announcement(sentence),
        "opinion": mentions(vocabulary.OPINION, sentence),
        "hedge": mentions(vocabulary.HEDGE, sentence),
        "deadline": mentions(vocabulary.DEADLINE, sentence),
        "next date": mentions(prose.NEXT_DATE, sentence),
    }
    matched = (f"RULE {name}" for name, matches in rules.items() if matches)
    return {*word_features(words_of(sentence, is_member)), *matched}
