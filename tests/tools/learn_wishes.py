"""Trains the intent classifier and the slot tagger: `make wishes`.

The classifier is a softmax regression and the tagger an averaged perceptron. A language
model wrote and labelled the training sentences in ``templates/wishes/``. Training takes
two minutes and is deterministic.
"""

import gzip
import json
import math
import random
import re
from collections import Counter, defaultdict
from functools import cache
from typing import NamedTuple

from bot.intents import classifier
from bot.intents.catalogue import GREETING, INTENTS, OTHER_LANGUAGE, THANKS
from bot.intents.classifier import TOKEN, Model, features, words_of

EPOCHS = 9
STEP = 2.6
DROPOUT = 0.2
COURTESY = 0.03
SMALLEST_WEIGHT = 5
SMALLEST_ERROR = 0.005


class Example(NamedTuple):
    """A training sentence, cut at its slot; ``slot`` is None where none is marked."""

    intent: str
    language: str
    before: str
    slot: str | None = None
    after: str = ""


def examples():
    for path in sorted(classifier.HERE.glob("*.txt")):
        for line in path.read_text("utf-8").splitlines():
            if line.startswith("# "):
                intent = line.removeprefix("# ")
            elif line:
                yield Example(intent, path.stem, *re.split(r"[][]", line)[:3])


def variations(data, rng):
    """Yield each intent with the words of a sentence, varied anew in every epoch.

    Slots are swapped between sentences and courtesies are added, so that an intent is
    recognised by its wording and not by a topic or a greeting.
    """
    cached_words, pools = cache(words_of), defaultdict(list)
    for intent, language, before, slot, _ in data:
        if intent in {GREETING, THANKS}:
            pools[intent, language].append(before)
        elif slot and intent not in {"/action …", "/sig ask"}:
            pools["topic", language].append(slot)

    def sometimes(pool, language, probability):
        return rng.choice(pools[pool, language]) if rng.random() < probability else ""

    for _ in range(EPOCHS):
        rng.shuffle(data)
        for intent, language, before, slot, after in data:
            swap = 0.5 if slot and intent != "/action …" else 0
            courtesy = COURTESY if intent in INTENTS else 0
            parts = (
                sometimes(GREETING, language, courtesy),
                before,
                sometimes("topic", language, swap) or slot or "",
                after,
                sometimes(THANKS, language, courtesy),
            )
            yield intent, [word for part in parts for word in cached_words(part)]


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

    weights, squares = defaultdict(lambda: [0.0] * len(intents)), Counter()
    for intent, words in variations(data, rng):
        values = {
            name: value
            for name, value in features(words).items()
            if rng.random() > DROPOUT
        }
        kinds = frozenset(w[1].upper() for w in words if re.fullmatch("<.>", w))
        target = intents.index(intent)
        if not values or target not in rivals(kinds):
            continue
        rows, length = (
            [weights[name] for name in values],
            math.hypot(*values.values()),
        )
        scores = list(map(sum, zip(*rows, strict=True)))
        odds = {index: math.exp(scores[index] / length) for index in rivals(kinds)}
        total = sum(odds.values())
        errors = [
            (index, error * importance[intent])
            for index, odd in odds.items()
            if abs(error := odd / total - (index == target)) > SMALLEST_ERROR
        ]
        size = sum(error**2 for _, error in errors) / length**2
        for (name, value), row in zip(values.items(), rows, strict=True):
            squares[name] += size
            step = STEP * value**2 / length / math.sqrt(squares[name] + 0.1)
            for index, error in errors:
                row[index] -= step * error
    return dict(_rounded(weights))


def _rounded(weights):
    for name, row in sorted(weights.items()):
        scaled = (round(weight * classifier.PRECISION) for weight in row)
        if kept := [
            pair for pair in enumerate(scaled) if abs(pair[1]) >= SMALLEST_WEIGHT
        ]:
            yield name, kept


def train_tagger(data, frame_words, rng):
    """Return the tagger's weights, averaged over all steps."""
    weights, weighted_changes, step = Counter(), Counter(), 0
    for _ in range(EPOCHS):
        rng.shuffle(data)
        for intent, _, *texts in data:
            before, slot, after = (
                [t[0] for t in TOKEN.finditer(text)] for text in texts
            )
            tokens = [*before, *slot, *after]
            known = {
                w for w in map(classifier.normalise, tokens) if rng.random() > 0.08
            }
            rows = classifier.span_features(tokens, intent, known & frame_words)
            right = range(len(before), len(before) + len(slot))
            is_required = INTENTS[intent].needs_text
            guess = classifier.best_span(rows, weights, is_required=is_required)
            step += 1
            for span, change in ((right, 1), (guess, -1)) if guess != right else ():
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


def train():
    data, rng = list(examples()), random.Random(1)  # noqa: S311 - must be repeatable
    intents = sorted({example.intent for example in data})
    vocabulary, foreign, frame_words = set(), set(), set()
    for intent, _, before, slot, after in data:
        words = foreign if intent == OTHER_LANGUAGE else vocabulary
        words.update(words_of(f"{before} {slot or ''} {after}"))
        if slot is not None:
            frame_words.update(words_of(f"{before} {after}"))
    tagged = [example for example in data if example.slot is not None]
    return Model(
        source=classifier.source_hash(),
        intents=intents,
        weights=train_classifier(data, intents, rng),
        span_weights=train_tagger(tagged, frame_words, rng),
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
