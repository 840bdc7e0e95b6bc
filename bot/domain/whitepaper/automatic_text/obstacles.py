"""The obstacles that practices share, by the kinds of difficulty that people chose."""

from collections.abc import Collection, Iterable, Iterator, Sequence
from typing import NamedTuple

from bot.domain.common.sentences import split
from bot.domain.practices.difficulties import DIFFICULTY_KINDS, suggested_kinds
from bot.domain.practices.lists import on_one_line
from bot.domain.whitepaper.automatic_text.quotations import quoted_refs
from bot.domain.whitepaper.document import CaseBox

_MAX_QUOTATIONS = 2
_MIN_WORDS = 4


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


class Excerpt(NamedTuple):
    """A practice's words about one obstacle."""

    box: CaseBox
    text: str


def quoted(obstacles: Sequence[Obstacle], written: str) -> dict[str, list[Excerpt]]:
    """Choose the quotations by kind: none twice, and no practice that editors quote."""
    chosen: dict[str, list[Excerpt]] = {obstacle.kind: [] for obstacle in obstacles}
    by_editors = quoted_refs(written)
    taken = set[str]()
    # In turns, so that the most common obstacle leaves some for the others.
    for obstacle in [*obstacles] * _MAX_QUOTATIONS:
        own = chosen[obstacle.kind]
        refs = by_editors | {each.box.ref for each in own}
        countries = {each.box.content.country for each in own}
        boxes = [box for box in obstacle.boxes if box.ref not in refs]
        boxes.sort(key=lambda box: box.content.country in countries)
        boxes.sort(key=lambda box: len(box.content.difficulty_kinds) > 1)
        for excerpt in _excerpts(boxes, obstacle.label):
            if excerpt.text and excerpt.text not in taken:
                own.append(excerpt)
                taken.add(excerpt.text)
                break
    return chosen


def _excerpts(boxes: Iterable[CaseBox], label: str) -> Iterator[Excerpt]:
    """Yield a difficulty whole if it has one kind, or else its sentences on this."""
    for box in boxes:
        text = on_one_line(box.content.difficulties)
        if len(box.content.difficulty_kinds) == 1:
            yield Excerpt(box, text)
            continue
        for sentence in split(text):
            stands_alone = len(sentence.split()) >= _MIN_WORDS
            if stands_alone and label in suggested_kinds(sentence):
                yield Excerpt(box, sentence)
