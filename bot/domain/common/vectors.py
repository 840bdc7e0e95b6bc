"""Vectors of meaning: one signed byte per dimension, passage after passage."""

from collections.abc import Sequence
from math import hypot, sumprod
from typing import NamedTuple

# Each component is stored in one signed byte.
MAX_COMPONENT = 127
# Among many short passages, one is often similar by chance.
_PASSAGE_WEIGHT = 0.85


class Nearest(NamedTuple):
    """The position of a record's most similar passage, and its cosine similarity."""

    similarity: float
    position: int


def best_passage(cosines: Sequence[float]) -> Nearest:
    """Return the best of a record's passages, of which the first is an overview."""
    overview, *others = cosines
    ratings = [overview, *(_PASSAGE_WEIGHT * other for other in others)]
    best = max(ratings)
    return Nearest(best, ratings.index(best))


def direction(vectors: bytes, dimensions: int) -> list[float]:
    """Return the mean of consecutive vectors, scaled to length 1."""
    components = memoryview(vectors).cast("b").tolist()
    sums = [sum(components[axis::dimensions]) for axis in range(dimensions)]
    length = hypot(*sums) or 1
    return [value / length for value in sums]


def cosine(first: list[float], second: list[float]) -> float:
    """Return the similarity of two directions, from -1 to 1."""
    return sumprod(first, second)
