"""Trains the intent classifier and the slot tagger: `make intents`.

The classifier is a softmax regression and the tagger an averaged perceptron. A language
model wrote and labelled the training sentences in ``bot/intents/``. Training takes
two minutes and is deterministic.
"""

import gzip
import json
import math
import random
import re
import struct
import tomllib
import zlib
from base64 import b64encode
from collections import Counter, defaultdict
from functools import cache
from pathlib import Path
from typing import NamedTuple

from bot.features.registry import INTENTS
from bot.intents import classifier
from bot.intents.catalogue import (
    GREETING,
    OFF_TOPIC,
    OTHER_LANGUAGE,
    THANKS,
    UNCLEAR,
    WAITING,
)
from bot.intents.classifier import TOKEN, Model, features, words_of

EPOCHS = 14
STEP = 2.6
DROPOUT = 0.2
COURTESY = 0.03
FILLER = 0.07
SYNONYM = 0.25
TYPO = 0.03
OMISSION = 0.15
# Words that hurried and non-native writers of English leave out.
OFTEN_OMITTED = frozenset({"a", "an", "the", "do", "does"})
TOPIC_WEIGHT = 15
SMALLEST_WEIGHT = 5
SMALLEST_ERROR = 0.005
# The fixed-point scale for errors and steps.
UNIT = 2**16
VARIATIONS = tomllib.loads(
    Path(__file__).with_name("intent_variations.toml").read_text("utf-8")
)


class Example(NamedTuple):
    """A training sentence, split at its slot; ``slot`` is None if none is marked."""

    intent: str
    language: str
    before: str
    slot: str | None = None
    after: str = ""


def load_examples():
    for path in sorted(classifier.HERE.glob("*.txt")):
        for line in path.read_text("utf-8").splitlines():
            if line.startswith("# "):
                intent = line.removeprefix("# ")
            elif line:
                yield Example(intent, path.stem, *re.split(r"[][]", line)[:3])


@cache
def synonyms(language):
    groups = VARIATIONS.get(language, {}).get("synonyms", "").splitlines()
    return {
        word.lower(): [synonym.replace("_", " ") for synonym in group.split()]
        for group in groups
        for word in group.split()
    }


@cache
def fillers(language, position):
    return re.split(r"[|\n]", VARIATIONS.get(language, {}).get(position, "").strip())


def reword(text, language, rng):
    """Return the text with a few synonyms, omissions and typing mistakes."""
    words = text.split()
    for index, word in enumerate(words):
        chance = rng.random()
        alternatives = synonyms(language).get(word.lower())
        if alternatives and chance > 1 - SYNONYM:
            words[index] = rng.choice(alternatives)
        elif chance < OMISSION and language == "english" and word in OFTEN_OMITTED:
            words[index] = ""
        elif chance < TYPO and len(word) > 4 and word.isalpha():
            at = rng.randrange(1, len(word) - 1)
            typo = rng.choice((word[at], word[at + 1], word[at + 1] + word[at]))
            words[index] = word[:at] + typo + word[at + 2 :]
    return " ".join(words)


def _is_topic(intent, before):
    """Whether any topic could fill a slot: tasks and stories are not topics."""
    is_story = intent == "/practice new" and not before
    return intent != "/action …" and not is_story


def variations(data, rng):
    """Yield the examples, varied anew in every epoch.

    Topics are swapped between sentences and courtesies are added, so that an intent is
    recognised by its wording and not by a topic or a greeting.
    """
    pools = defaultdict(list)
    for intent, language, before, slot, _ in data:
        if intent in {GREETING, THANKS}:
            pools[intent, language].append(before)
        elif slot and intent != "/sig ask" and _is_topic(intent, before):
            pools["topic", language].append(slot)

    for language in VARIATIONS:
        pools["topic", language] += fillers(language, "topics") * TOPIC_WEIGHT

    def sometimes(pool, probability):
        return rng.choice(pool) if pool and rng.random() < probability else ""

    for _ in range(EPOCHS):
        rng.shuffle(data)
        for intent, language, before, slot, after in data:
            swap = 0.5 if slot and _is_topic(intent, before) else 0
            is_request = intent in INTENTS or intent in {OFF_TOPIC, UNCLEAR, WAITING}
            opening, closing = (
                sometimes(pools[courtesy, language], COURTESY * is_request)
                or sometimes(fillers(language, position), FILLER * is_request)
                for courtesy, position in ((GREETING, "openings"), (THANKS, "closings"))
            )
            yield Example(
                intent,
                language,
                f"{opening} {reword(before, language, rng)}",
                sometimes(pools["topic", language], swap) or slot or "",
                f"{reword(after, language, rng)} {closing}",
            )


def train_classifier(data, intents, rng):
    """Return each feature's weights, trained with AdaGrad and feature dropout."""
    sizes = Counter(example.intent for example in data)
    importance = {name: min((150 / size) ** 0.5, 2) for name, size in sizes.items()}

    @cache
    def rivals(kinds):
        return [
            index
            for index, name in enumerate(intents)
            if name not in INTENTS or INTENTS[name].accepts(kinds)
        ]

    # A feature's weights for all intents are packed into one integer, 64 bits each, so
    # one addition updates them all. The offset keeps each of them positive to unpack.
    layout = struct.Struct(f"<{len(intents)}Q")
    offset = sum(2**62 << 64 * index for index in range(len(intents)))

    def unpack(packed):
        row = layout.unpack((packed + offset).to_bytes(layout.size, "little"))
        return [(weight - 2**62) / UNIT**2 for weight in row]

    weights = defaultdict(int)
    squares = defaultdict(int)
    cached_words = cache(words_of)
    for intent, _, *texts in variations(data, rng):
        words = [word for text in texts for word in cached_words(text)]
        values = {
            name: value
            for name, value in features(words).items()
            if rng.random() > DROPOUT
        }
        kinds = frozenset(w[1].upper() for w in words if w[::2] == "<>")
        target = intents.index(intent)
        if not values or target not in rivals(kinds):
            continue
        length = math.hypot(*values.values())
        scores = unpack(sum(map(weights.__getitem__, values)))
        odds = {index: math.exp(scores[index] / length) for index in rivals(kinds)}
        total = sum(odds.values())
        errors = [
            (index, error * importance[intent])
            for index, odd in odds.items()
            if abs(error := odd / total - (index == target)) > SMALLEST_ERROR
        ]
        size = sum(error**2 for _, error in errors) / length**2
        packed = sum(round(error * UNIT) << 64 * index for index, error in errors)
        for name, value in values.items() if errors else ():
            squares[name] += size
            step = STEP * value**2 / length / math.sqrt(squares[name] + 0.1)
            weights[name] -= round(step * UNIT) * packed
    rows = ((name, _quantise(unpack(weights[name]))) for name in sorted(weights))
    return {name: row for name, row in rows if row}


def _quantise(row):
    return [
        (index, round(weight * classifier.PRECISION))
        for index, weight in enumerate(row)
        if abs(weight) * classifier.PRECISION > SMALLEST_WEIGHT - 0.5
    ]


def train_tagger(data, frame_words, rng):
    """Return the tagger's weights, averaged over all steps."""
    weights = Counter()
    weighted_changes = Counter()
    step = 0
    for intent, _, *texts in variations(data, rng):
        before, slot, after = ([t[0] for t in TOKEN.finditer(text)] for text in texts)
        tokens = [*before, *slot, *after]
        kept_words = {
            w for w in map(classifier.normalise, tokens) if rng.random() > 0.08
        }
        rows = classifier.span_features(tokens, intent, kept_words & frame_words)
        expected = range(len(before), len(before) + len(slot))
        is_required = INTENTS[intent].needs_text
        guess = classifier.best_span(rows, weights, is_required=is_required)
        step += 1
        for span, change in ((expected, 1), (guess, -1)) if guess != expected else ():
            for name in _span_names(rows, span):
                weights[name] += change
                weighted_changes[name] += change * step
    averages = {
        name: round(classifier.PRECISION * (weight - weighted_changes[name] / step))
        for name, weight in sorted(weights.items())
    }
    return {name: weight for name, weight in averages.items() if weight}


def _span_names(rows, span):
    if span:
        yield from (*rows[span[0]].first, *rows[span[-1]].last)
        for index in span:
            yield from rows[index].inside


def stock_phrases(data):
    """Return the sentences of up to three words that have only one intent."""
    intents = defaultdict(set)
    for intent, _, before, slot, after in data:
        words = words_of(f"{before} {after}")
        if not slot and len(words) <= 3 and "?" not in words:
            intents[" ".join(words)].add(intent)
    return {
        key: min(names) for key, names in sorted(intents.items()) if len(names) == 1
    }


def paginate(weights, size=32):
    """Pack weights as the classifier keeps them; a lookup parses one whole page."""
    items = sorted(weights.items())
    pages = (dict(items[at : at + size]) for at in range(0, len(items), size))
    return {min(page): pack(page) for page in pages}


def pack(page):
    text = json.dumps(page, separators=(",", ":"))
    return b64encode(zlib.compress(text.encode(), 9)).decode()


def train():
    data = list(load_examples())
    rng = random.Random(1)  # noqa: S311 - must be repeatable
    intents = sorted({example.intent for example in data})
    vocabulary = set()
    foreign = set()
    frame_words = set()
    for intent, _, before, slot, after in data:
        words = foreign if intent == OTHER_LANGUAGE else vocabulary
        words.update(words_of(f"{before} {slot or ''} {after}"))
        if slot is not None:
            frame_words.update(words_of(f"{before} {after}"))
    for texts in VARIATIONS.values():
        vocabulary.update(words_of(" ".join(texts.values())))
        frame_words.update(words_of(" ".join(texts.values())))
    tagged = [example for example in data if example.slot is not None]
    return Model(
        source=classifier.source_hash(),
        intents=intents,
        weights=paginate(train_classifier(data, intents, rng)),
        span_weights=paginate(train_tagger(tagged, frame_words, rng)),
        phrases=stock_phrases(data),
        vocabulary=sorted(vocabulary),
        foreign=sorted(foreign - vocabulary),
        frame_words=sorted(frame_words),
    )


if __name__ == "__main__":
    text = json.dumps(train(), ensure_ascii=False, separators=(",", ":"))
    classifier.MODEL_FILE.write_bytes(gzip.compress(text.encode(), mtime=0))
    print(
        f"{classifier.MODEL_FILE.name}: {classifier.MODEL_FILE.stat().st_size:,} bytes"
    )
