"""The obstacles that practices share, by the kinds of difficulty that people chose."""

from collections.abc import Collection, Iterable, Sequence
from typing import NamedTuple

from bot.domain.common.sentences import split
from bot.domain.practices.difficulties import DIFFICULTY_KINDS, suggested_kinds
from bot.domain.practices.lists import on_one_line
from bot.domain.whitepaper.automatic_text.quotations import quoted_refs
from bot.domain.whitepaper.document import CaseBox

_MAX_QUOTATIONS = 2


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


def quoted(obstacles: Sequence[Obstacle], written: str) -> dict[str, list[CaseBox]]:
    """Choose whom to quote by kind: none twice, nor any that ``written`` does."""
    chosen: dict[str, list[CaseBox]] = {obstacle.kind: [] for obstacle in obstacles}
    taken = quoted_refs(written)
    # In turns and the rarest first, so that a common one leaves some for the others.
    for obstacle in [*reversed(obstacles)] * _MAX_QUOTATIONS:
        own = chosen[obstacle.kind]
        countries = {box.content.country for box in own}
        free = [box for box in _quotable(obstacle) if box.ref not in taken]
        free.sort(key=lambda box: box.content.country in countries)
        if free:
            own.append(min(free, key=lambda box: len(box.content.difficulty_kinds)))
            taken.add(own[-1].ref)
    return chosen


def _quotable(obstacle: Obstacle) -> list[CaseBox]:
    """Return the practices whose words are about an obstacle, or else may be."""
    clear = []
    unclear = []
    for box in (each for each in obstacle.boxes if each.content.difficulties):
        named = _named_kinds(box, on_one_line(box.content.difficulties))
        if obstacle.kind in named or len(box.content.difficulty_kinds) == 1:
            clear.append(box)
        elif not named:
            unclear.append(box)
    return clear or unclear


def excerpt(box: CaseBox, kind: str) -> str:
    """Return a difficulty without the sentences that turn to its other kinds."""
    text = on_one_line(box.content.difficulties)
    chosen = list[str]()
    is_on_topic = True
    for sentence in split(text):
        if named := _named_kinds(box, sentence):
            is_on_topic = kind in named
        if is_on_topic:
            chosen.append(sentence)
        elif kind in _named_kinds(box, " ".join(chosen)):
            break
        else:
            chosen.clear()
    return " ".join(chosen) or text


def _named_kinds(box: CaseBox, text: str) -> set[str]:
    labels = suggested_kinds(text)
    return {
        k for k in box.content.difficulty_kinds if DIFFICULTY_KINDS.get(k) in labels
    }
