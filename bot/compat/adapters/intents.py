"""The first classifier of requests, on top of today's model."""

import gzip
import json
import re
from collections import defaultdict
from collections.abc import Callable, Mapping, Sequence
from itertools import pairwise
from typing import NamedTuple

from bot.domain.group.models import Sig
from bot.intents import classifier
from bot.intents.catalogue import UNCLEAR
from bot.intents.choices import Choice, Invocation, Recognition
from bot.intents.classifier import Prediction
from templates.common.messages import Post
from templates.overview.conversation import clarification, confirmation

_WORD = re.compile(r"[^\W\d_]{2}")
_STEM = 4


class Place(NamedTuple):
    """A word's weights for being in, before and after the free-text slot."""

    inside: int
    before: int
    after: int


class Learned(NamedTuple):
    """The weights of a model in the first format."""

    source: str
    commands: Sequence[str]
    weights: Mapping[str, Sequence[tuple[int, int]]]
    places: Mapping[str, Place]


def written(known: Learned) -> bytes:
    return gzip.compress(json.dumps(known, ensure_ascii=False).encode(), mtime=0)


def marks(sentence: str) -> set[str]:
    """Return a sentence's words, their stems, and the pairs of adjacent stems."""
    words = [word for word in classifier.words_of(sentence) if word != ","]
    stems = (f"{word[:_STEM]}*" for word in words if len(word) > _STEM)
    pairs = pairwise(["^", *(word[:_STEM] for word in words), "$"])
    return {*words, *stems, *map(" ".join, pairs)}


def guesses(sentence: str, is_known: Callable[[str], bool]) -> list[Prediction]:
    """Return the commands that a sentence may stand for, the likeliest first."""
    if not _WORD.search(sentence):
        return []
    words = classifier.words_of(sentence)
    totals = defaultdict[str, float](float)
    for guess in classifier.classify(words, lambda name: is_known(_command(name))):
        totals[_command(guess.intent)] += guess.probability
    ranked = sorted(totals, key=totals.__getitem__, reverse=True)
    return [Prediction(command, totals[command]) for command in ranked]


def _command(intent: str) -> str:
    """Return the former name: all small talk was "start"."""
    return intent if intent.startswith("/") else "start"


def given(sentence: str) -> str:
    """Return the free-text slot, for the likeliest intent that needs one."""
    words = classifier.words_of(sentence)
    best = classifier.classify(words, lambda name: name.endswith("…"))[0]
    return classifier.tag(sentence, best.intent, is_required=True)


def understood(sig: Sig, wishes: Sequence[Invocation]) -> Post:
    """Ask whether to run a command, or which of several."""
    choices = [Choice(wish, f"Run {wish.line}") for wish in wishes]
    if len(choices) == 1:
        return confirmation(sig, choices[0])
    return clarification(sig, Recognition(UNCLEAR, choices), "")
