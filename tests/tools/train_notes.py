"""Trains the classifiers for free notes: `make notes`.

A language model wrote and labelled the examples in ``tests/data/notes_training/``.
Training takes about a minute and is deterministic.
"""

import gzip
import hashlib
import json
import math
import random
from collections import Counter, defaultdict

from bot.domain.minutes.notes.linear_model import PRECISION, LinearModel
from bot.domain.minutes.notes.prose import split_statements
from bot.domain.minutes.notes.sentence_kinds import sentence_features
from bot.domain.minutes.progress_estimates import report_features

from support.paths import ROOT

EXAMPLES = ROOT / "tests" / "data" / "notes_training"
WEIGHTS = ROOT / "bot" / "domain" / "minutes" / "notes" / "weights"
MEMBERS = {"Anna", "Piet", "Zora"}
EPOCHS = 10
STEP = 0.1
DROPOUT = 0.3
# A feature that is rarer or weaker than this costs memory and says little.
FEWEST_EXAMPLES = 3
SMALLEST_WEIGHT = 8


def source_hash():
    texts = (path.read_bytes() for path in sorted(EXAMPLES.glob("*.txt")))
    return hashlib.sha256(b"".join(texts)).hexdigest()


def rows_in(name):
    lines = (EXAMPLES / f"{name}.txt").read_text("utf-8").splitlines()
    return [line.split(" | ") for line in lines if not line.startswith("#")]


def sentence_examples():
    """Yield the labelled sentences, and the reports as sentences of no other kind."""
    labelled = rows_in("sentences")
    for status, task, report in rows_in("reports"):
        # To give something up is a decision too.
        if status != "dropped":
            first, *_ = split_statements(report.removeprefix(f"{task}: "))
            labelled.append(("other", first))
    for label, sentence in labelled:
        yield label, sentence_features(sentence, MEMBERS.__contains__)


def report_examples(name):
    for label, task, report in rows_in(name):
        yield label, report_features(report, task, MEMBERS.__contains__)


def train(examples):
    """Return a softmax regression, trained with AdaGrad and feature dropout."""
    rng = random.Random(1)  # noqa: S311 - must be repeatable
    labels = sorted({label for label, _ in examples})
    counts = Counter(name for _, features in examples for name in features)
    weights = {
        name: [0.0] * len(labels)
        for name in sorted(counts)
        if counts[name] >= FEWEST_EXAMPLES
    }
    model = LinearModel(source_hash(), labels, weights)
    squares = defaultdict(float)
    for _ in range(EPOCHS):
        for label, features in rng.sample(examples, len(examples)):
            kept = [f for f in features if f in weights and rng.random() > DROPOUT]
            predicted = model.predict(kept)
            errors = [predicted[each] - (each == label) for each in labels]
            size = math.sumprod(errors, errors)
            for name in kept:
                squares[name] += size
                step = STEP * PRECISION / math.sqrt(squares[name] + 0.1)
                pairs = zip(weights[name], errors, strict=True)
                weights[name] = [weight - step * error for weight, error in pairs]
    return model._replace(weights=quantised(weights))


def quantised(weights):
    # Without dropout, more features add up to each score.
    rows = {
        name: [round(weight * (1 - DROPOUT)) for weight in row]
        for name, row in weights.items()
    }
    return {n: row for n, row in rows.items() if max(map(abs, row)) >= SMALLEST_WEIGHT}


if __name__ == "__main__":
    sets = {
        "sentences": sentence_examples(),
        "reports": report_examples("reports"),
        "dates": report_examples("dates"),
    }
    for name, examples in sets.items():
        model = train([(label, sorted(features)) for label, features in examples])
        text = json.dumps(model, ensure_ascii=False, separators=(",", ":"))
        path = WEIGHTS / f"{name}.json.gz"
        path.write_bytes(gzip.compress(text.encode(), mtime=0))
        print(f"{path.name}: {len(model.weights):,} features")
