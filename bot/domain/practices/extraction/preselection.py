"""Suggests about a page of passages: the challenge, the approach and the results."""

import re
from collections.abc import Sequence

from bot.domain.common.sentences import split
from bot.domain.practices.extraction import sentences
from bot.domain.practices.extraction.passages import Passage
from bot.domain.practices.validation import LIMITS

# About a page of the paper. A selection that stops short of it has about 400 words.
PAGE_WORDS = 450
_PROBLEM = re.compile(
    r"\b(?:challenges|problems?|difficult|expensive|struggl\w+|lack(?:ed)?|outdated)\b"
)


def suggest_passages(passages: Sequence[Passage]) -> set[int]:
    """Return the indexes of the passages that start ticked.

    The parts of the story take turns, each from its beginning, until the page is full.
    """
    prose = {at: passage for at, passage in enumerate(passages) if passage.is_prose}

    def about(*parts: str) -> list[int]:
        return [at for at in prose if prose[at].part in parts]

    # Further down, a "challenge" is one that came up along the way.
    early = [*prose][: len(prose) // 2 + 1]
    problem = [at for at in about("problem") if at in early]
    context = about("background") if problem else about("background", "opening", "")
    context = [at for at in context[:1] if at in early]
    problem = problem or _likely_problem(prose, about("", "opening"), early)
    results = _quotable(prose, about("evidence")) or _likely_results(
        prose, about("", "what")
    )
    start = min(problem or context, default=-1)
    unnamed = [at for at in about("", "opening") if at > start]
    # The first passage under each heading tells more than all of the first section.
    unnamed.sort(key=lambda at: passages[at - 1].section is passages[at].section)
    approach = about("what") or unnamed or about("opening", "")
    chosen = {at for queue in (problem, context, results) for at in queue[:1]}
    chosen.update([at for at in approach if at not in chosen][:1])
    lessons = about("transfer")[:1] + about("difficulties")[:1]
    _fill(chosen, [approach, results, lessons, problem], passages)
    # What follows the results under an unknown heading is often an advertisement.
    end = max(about("evidence"), default=len(passages))
    others = [at for at in unnamed if at < end and prose[at].heading]
    _fill(chosen, [about("transfer"), about("difficulties"), others], passages)
    return chosen


def _likely_problem(
    prose: dict[int, Passage], indexes: Sequence[int], early: Sequence[int]
) -> list[int]:
    """Return the first early passage that speaks of a problem, if any does."""
    return [at for at in indexes if at in early and _PROBLEM.search(prose[at].text)][:1]


def _quotable(prose: dict[int, Passage], results: list[int]) -> list[int]:
    """Prefer an opening result with a figure that fits the paper's results box."""
    for at in results[:2]:
        text = prose[at].text
        if len(text) <= LIMITS["evidence"] and sentences.has_figure(text):
            return [at]
    return results


def _likely_results(prose: dict[int, Passage], indexes: Sequence[int]) -> list[int]:
    """Return the later passage that says most about results, if any does."""
    scores = {}
    for at in indexes[len(indexes) // 3 :]:
        text = prose[at].text
        reported = split(sentences.results(split(text), len(text)))
        scores[at] = len(reported) + text.count("%")
    return sorted(filter(scores.get, scores), key=lambda at: -scores[at])[:1]


def _fill(
    chosen: set[int], queues: Sequence[list[int]], passages: Sequence[Passage]
) -> None:
    """Add from each queue in turn, until its next passage would not fit."""
    turns = [iter(queue) for queue in queues]
    while turns:
        queue = turns.pop(0)
        at = next((at for at in queue if at not in chosen), None)
        room = PAGE_WORDS - sum(passages[index].words for index in chosen)
        if at is not None and passages[at].words <= room:
            chosen.add(at)
            turns.append(queue)
