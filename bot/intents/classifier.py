"""The intent classifier and the tagger that finds the free-text slot of a request.

Both are linear models trained on the sentences in the neighbouring ``.txt`` files.
Each sentence is listed under its intent; square brackets mark the slot, and ``[]`` says
that there is none. ``make intents`` trains the models and writes ``learned.gz``.
"""

import gzip
import hashlib
import json
import math
import re
import zlib
from base64 import b64decode
from bisect import bisect_right
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from functools import cache, lru_cache
from itertools import chain, pairwise
from pathlib import Path
from typing import Any, NamedTuple

from bot.domain.common.folding import fold
from bot.intents.slots import EMAIL, REFERENCE, URL, find_country, word_class

HERE = Path(__file__).parent
MODEL_FILE = HERE / "learned.gz"
TOKEN = re.compile(
    rf"<@[^<>]*>|@\w+|{URL.pattern}|{REFERENCE.pattern}|[✅✔:?,]|\d+\.\d+"
    r"|[^\W_]+(?:['\u2019](?:t|s|re|ll|ve|m|d)\b)?",
    re.IGNORECASE,
)
# "Budget, staffing and the website", unless the first comma ends part of the request.
_ENTRY = r"(?!(?:please|thanks|I|we|and|or)\b)(?:(?:the|an?|our) )?[^\W_][\w-]*"
_LIST = (
    r"(?!(?:\w+ )?(?:agenda|item|topic|meeting|call|action|task|decision|\w+day),)"
    rf"{_ENTRY}(?>, {_ENTRY}(?: (?!(?:and|or) )\w+)?)+,? (?:and|or|&) {_ENTRY}"
)
# To the tagger, an email address, an amount or a list is one word that no slot splits.
_TAGGED_TOKEN = re.compile(
    rf"<mailto:[^<>]*>|{EMAIL.pattern}|\d+(?:,\d+)+|{_LIST}|{TOKEN.pattern}",
    re.IGNORECASE,
)
UNKNOWN = "<unknown>"
# Weights are stored as integers: multiplied by this factor.
PRECISION = 10
_CANNOT = re.compile(r"\bcan ?not\b", re.IGNORECASE)
# "schedule" and "scheduling" share a stem. The stored weights depend on this length.
_STEM = 4
# Fragments of a word cover inflection and typing mistakes, but there are many of them.
_FRAGMENT_VALUE = 0.4


class Model(NamedTuple):
    """The trained weights; ``source`` is the hash of the training sentences.

    ``weights`` maps a feature to pairs of an intent's index and its weight.
    ``phrases`` maps the shortest training sentences to their intents.
    ``vocabulary`` holds the words of the supported languages, ``foreign`` those seen
    only in others, and ``frame_words`` those seen outside a slot.
    """

    source: str
    intents: Sequence[str]
    weights: Mapping[str, Sequence[Sequence[int]]]
    span_weights: Mapping[str, int]
    phrases: Mapping[str, str]
    vocabulary: Collection[str]
    foreign: Collection[str]
    frame_words: Collection[str]


class _PackedWeights(Mapping[str, Any]):
    """Weights in sorted pages of compressed JSON, each under its first feature.

    As Python objects they would take more than ten times the memory.
    """

    def __init__(self, pages: Mapping[str, str]) -> None:
        self._first_features = list(pages)
        self._pages = list(pages.values())

    def __getitem__(self, feature: str) -> Any:
        page = self._pages[bisect_right(self._first_features, feature) - 1]
        return _unpack(page)[feature]

    def __iter__(self) -> Iterator[str]:
        return chain.from_iterable(map(_unpack, self._pages))

    def __len__(self) -> int:
        return sum(1 for _ in self)


def _unpack(page: str) -> Any:
    return json.loads(zlib.decompress(b64decode(page)).decode())


class Prediction(NamedTuple):
    """An intent and its probability."""

    intent: str
    probability: float


class SpanFeatures(NamedTuple):
    """A token's features as the first, as any and as the last token of a slot."""

    first: Sequence[str]
    inside: Sequence[str]
    last: Sequence[str]


@lru_cache(maxsize=65536)
def normalise(token: str) -> str:
    """Fold case and accents; numbers, mentions, links and references become classes."""
    if token.startswith(("@", "<@")):
        return "@"
    if URL.match(token):
        return "<url>"
    if REFERENCE.match(token):
        return f"<{token[0].lower()}>"
    if token[0].isdecimal():
        return "#.#" if "." in token else "#"
    return fold(token).replace("'", "") if token[0].isalnum() else token


def words_of(sentence: str) -> list[str]:
    """Return the normalised tokens of a sentence."""
    tokens = TOKEN.finditer(_CANNOT.sub("can't", sentence))
    return [normalise(token[0]) for token in tokens]


@lru_cache(maxsize=65536)
def _stem(word: str) -> str:
    """Return a word's class or else its first letters; all countries are alike."""
    if find_country(word):
        return "<country>"
    return word_class(word) or word[:_STEM]


def features(words: Sequence[str]) -> dict[str, float]:
    """Return the classifier's features: words, stems, bigrams and word fragments."""
    values: dict[str, float] = {}
    for word in words:
        padded = f"_{word}_"
        for start in range(len(word) - 1 if len(word) > _STEM else 0):
            values[f"~{padded[start : start + _STEM]}"] = _FRAGMENT_VALUE
    stems = [_stem(word) for word in words if word != ","]
    bigrams = map(" ".join, pairwise(["^", *stems, "$"]))
    return values | dict.fromkeys([*words, *(f"{s}*" for s in stems), *bigrams], 1.0)


def classify(
    words: Sequence[str], is_possible: Callable[[str], bool]
) -> list[Prediction]:
    """Return the possible intents, the likeliest first."""
    trained = model()
    values = features(words)
    scores = [0] * len(trained.intents)
    for feature in values:
        for index, weight in trained.weights.get(feature, ()):
            scores[index] += weight
    # Unknown features count here too, so unfamiliar text lowers the confidence.
    scale = math.hypot(*values.values()) * PRECISION
    odds = {
        intent: math.exp(score / scale)
        for intent, score in zip(trained.intents, scores, strict=True)
        if is_possible(intent)
    }
    total = sum(odds.values())
    ranked = sorted(odds, key=odds.__getitem__, reverse=True)
    return [Prediction(intent, odds[intent] / total) for intent in ranked]


def phrase_intent(words: Sequence[str]) -> str | None:
    """Return the intent of a stock phrase, which has too few words to classify."""
    # "A-4 done?" is a question, unlike "A-4 done".
    phrase = " ".join(words)
    return model().phrases.get(phrase if "<" in phrase else phrase.removesuffix(" ?"))


def span_features(
    tokens: Sequence[str], intent: str, frame_words: Collection[str]
) -> list[SpanFeatures]:
    """Return the tagger's features of each token, in general and for this intent."""
    plain = map(normalise, tokens)
    words = [word_class(w) or (w if w in frame_words else UNKNOWN) for w in plain]
    padded = ["^", "^", *words, "$", "$"]
    rows = []
    for index, token in enumerate(tokens):
        earlier, before, word, after, later = padded[index : index + 5]
        case = f"{token[0].isupper()} {before == '^'}"
        groups = (
            (f"b {before}", f"bb {earlier} {before}", f"f {word}", f"fc {case}"),
            (f"i {word}", f"ii {before} {word}", f"ic {case}"),
            (f"a {after}", f"aa {after} {later}", f"l {word}", f"la {word} {after}"),
        )
        both = ([*group, *(f"{intent} {name}" for name in group)] for group in groups)
        rows.append(SpanFeatures(*both))
    return rows


def best_span(
    rows: Sequence[SpanFeatures], weights: Mapping[str, int], *, is_required: bool
) -> range:
    """Return the tokens of the best slot; an optional one needs a positive score."""
    best = -math.inf if is_required else 0
    span = range(0)
    running = -math.inf
    start = 0
    for index, row in enumerate(rows):
        first, inside, last = (sum(weights.get(n, 0) for n in group) for group in row)
        if first > running:
            running = first
            start = index
        running += inside
        if running + last > best:
            best = running + last
            span = range(start, index + 1)
    return span


def tag(sentence: str, intent: str, *, is_required: bool) -> str:
    """Return the free-text slot of a request as written; empty if it has none."""
    trained = model()
    tokens = list(_TAGGED_TOKEN.finditer(sentence))
    rows = span_features([token[0] for token in tokens], intent, trained.frame_words)
    span = best_span(rows, trained.span_weights, is_required=is_required)
    if not span:
        return ""
    return sentence[tokens[span[0]].start() : tokens[span[-1]].end()].strip(" ,:")


def source_hash() -> str:
    """Return the hash of the training sentences."""
    texts = (path.read_bytes() for path in sorted(HERE.glob("*.txt")))
    return hashlib.sha256(b"".join(texts)).hexdigest()


@cache
def model() -> Model:
    """Load the trained model, once."""
    source, intents, pages, span_pages, phrases, *word_lists = json.loads(
        gzip.decompress(MODEL_FILE.read_bytes())
    )
    weights = _PackedWeights(pages)
    span_weights = _PackedWeights(span_pages)
    word_sets = map(frozenset, word_lists)
    return Model(source, intents, weights, span_weights, phrases, *word_sets)
