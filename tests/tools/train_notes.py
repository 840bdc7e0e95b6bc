"""Trains the classifiers for free notes: `make notes`.

A language model wrote and labelled the examples in ``tests/data/notes_training/``.
Training takes about two minutes and is deterministic.
"""

import gzip
import json
from collections import Counter

import numpy as np

from bot.domain.minutes.notes.linear_model import PRECISION, LinearModel
from bot.domain.minutes.notes.prose import split_statements
from bot.domain.minutes.notes.sentence_kinds import sentence_features
from bot.domain.minutes.progress_estimates import report_features

from support.meetings.notes_examples import examples_hash, rows_in
from support.paths import ROOT

WEIGHTS = ROOT / "bot" / "domain" / "minutes" / "notes" / "weights"
MEMBERS = {"Anna", "Piet", "Zora"}
STEPS = 600
STEP = 0.05
MOMENTUM = 0.9
PENALTY = 2.5
# A feature that is rarer or weaker than this costs memory and says little.
FEWEST_EXAMPLES = 3
SMALLEST_WEIGHT = 4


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
    """Return the softmax regression that fits the labelled sets of features best."""
    labels = sorted({label for label, _ in examples})
    counts = Counter(name for _, features in examples for name in features)
    names = sorted(name for name in counts if counts[name] >= FEWEST_EXAMPLES)
    column_of = {name: column for column, name in enumerate(names)}
    cells = [
        (row, column_of[name])
        for row, (_, features) in enumerate(examples)
        for name in sorted(features & column_of.keys())
    ]
    targets = np.array([[label == each for each in labels] for label, _ in examples])
    weights = np.rint(fit(*np.array(cells).T, targets) * PRECISION).astype(int)
    rows = zip(names, weights.tolist(), strict=True)
    kept = {name: row for name, row in rows if max(map(abs, row)) >= SMALLEST_WEIGHT}
    return LinearModel(examples_hash(), labels, kept)


def fit(rows, columns, targets):
    """Minimise the penalised loss with AdaGrad and momentum, on all examples at once.

    The optimum is unique, so a few new examples change little about the others.
    """
    weights = np.zeros((columns.max() + 1, targets.shape[1]))
    squares = np.ones_like(weights)
    velocity = np.zeros_like(weights)
    for _ in range(STEPS):
        scores = sums_by(rows, weights[columns], len(targets))
        odds = np.exp(scores - scores.max(axis=1, keepdims=True))
        errors = odds / odds.sum(axis=1, keepdims=True) - targets
        gradient = sums_by(columns, errors[rows], len(weights)) + PENALTY * weights
        squares += gradient**2
        velocity = MOMENTUM * velocity - STEP * gradient / np.sqrt(squares)
        weights += velocity
    return weights


def sums_by(groups, values, count):
    """Add up the rows of ``values`` that belong to each of ``count`` groups."""
    return np.stack([np.bincount(groups, each, count) for each in values.T], axis=1)


if __name__ == "__main__":
    sets = {
        "sentences": sentence_examples(),
        "reports": report_examples("reports"),
        "dates": report_examples("dates"),
    }
    for name, examples in sets.items():
        model = train([*examples])
        text = json.dumps(model, ensure_ascii=False, separators=(",", ":"))
        path = WEIGHTS / f"{name}.json.gz"
        path.write_bytes(gzip.compress(text.encode(), mtime=0))
        print(f"{path.name}: {len(model.weights):,} features")
