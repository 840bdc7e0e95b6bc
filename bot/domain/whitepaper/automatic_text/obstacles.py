"""The obstacles that practices share, by the kinds of difficulty that people chose."""

from collections.abc import Collection, Iterable, Sequence
from typing import NamedTuple

from bot.domain.practices.difficulties import DIFFICULTY_KINDS
from bot.domain.whitepaper.document import CaseBox


class Obstacle(NamedTuple):
    """A kind of difficulty, and the printed practices that report it."""

    kind: str
    boxes: Sequence[CaseBox]

    @property
    def label(self) -> str:
        """The kind's name, such as "Funding"."""
        return DIFFICULTY_KINDS[self.kind]

    @property
    def countries(self) -> set[str]:
        """The codes of the practices' countries, where known."""
        return {box.content.country for box in self.boxes if box.content.country}


def of_kind(kind: str, boxes: Sequence[CaseBox]) -> Obstacle:
    """Return one obstacle, even if no practice reports it."""
    own = [box for box in boxes if kind in box.content.difficulty_kinds]
    return Obstacle(kind, own)


def reported(boxes: Sequence[CaseBox]) -> list[Obstacle]:
    """Return the obstacles that any practice reports, the most common first."""
    every = (of_kind(kind, boxes) for kind in DIFFICULTY_KINDS)
    found = [obstacle for obstacle in every if obstacle.boxes]
    return sorted(found, key=lambda each: (-len(each.boxes), -len(each.countries)))


def shared(boxes: Sequence[CaseBox]) -> list[Obstacle]:
    """Return the obstacles that several practices report, the most common first."""
    return [obstacle for obstacle in reported(boxes) if len(obstacle.boxes) > 1]


def unanswered(
    obstacles: Sequence[Obstacle], evidence: Iterable[Collection[int]]
) -> list[Obstacle]:
    """Return the obstacles that none of the recommendations' ``evidence`` points to.

    One practice with several obstacles does not show which of them is meant.
    """
    answered = set()
    for numbers in evidence:
        for obstacle in obstacles:
            cited = [box for box in obstacle.boxes if box.number in numbers]
            kinds = {kind for box in cited for kind in box.content.difficulty_kinds}
            if len(cited) > 1 or len(kinds) == 1:
                answered.add(obstacle.kind)
    return [obstacle for obstacle in obstacles if obstacle.kind not in answered]
