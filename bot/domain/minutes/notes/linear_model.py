"""Apply a softmax regression whose weights ``make notes`` has trained."""

import gzip
import json
import math
from collections.abc import Collection, Mapping, Sequence
from functools import cache
from importlib.resources import files
from typing import NamedTuple

# Weights are stored as integers: multiplied by this factor.
PRECISION = 100


class LinearModel(NamedTuple):
    """Each feature's weight for each label; ``source`` is the training data's hash."""

    source: str
    labels: Sequence[str]
    weights: Mapping[str, Sequence[float]]

    def predict(self, features: Collection[str]) -> dict[str, float]:
        """Return each label's probability."""
        rows = [self.weights[each] for each in features if each in self.weights]
        scores = [sum(row[at] for row in rows) for at in range(len(self.labels))]
        odds = [math.exp((score - max(scores)) / PRECISION) for score in scores]
        pairs = zip(self.labels, odds, strict=True)
        return {label: odd / sum(odds) for label, odd in pairs}


@cache
def load_model(name: str) -> LinearModel:
    """Load a trained model, once."""
    packed = files(__package__).joinpath("weights", f"{name}.json.gz").read_bytes()
    return LinearModel(*json.loads(gzip.decompress(packed)))
