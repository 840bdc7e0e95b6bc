"""Suggests about a page of passages: the challenge, the approach and the results."""

import re
from collections.abc import Sequence

from bot.domain.common.sentences import split
from bot.domain.practices.extraction import sentences
from bot.domain.practices.extraction.outline import is_item
from bot.domain.practices.extraction.passages import Passage
from bot.domain.practices.validation import LIMITS

# About a page of the paper.
PAGE_WORDS = 450
_TARGET_WORDS = 380
_CHALLENGE_WORDS = 70
_APPROACH_WORDS = 150
_RESULT_WORDS = 60
_SUBTITLE_WORDS = 25
_OVERRUN = 130
_OUTCOME = re.compile("As a result|Since then")
_PROBLEM = re.compile(
    r"\b(?:challenges|challenge (?:is|was)|problems?|difficult|expensive"
    r"|struggl\w+|lack(?:ed)?|outdated)\b"
)


def suggest_passages(passages: Sequence[Passage]) -> set[int]:
    """Return the indexes of the passages that start ticked.

    Each part of the story is taken from its beginning, so that it reads without a gap.
    """
    prose = {at: passage for at, passage in enumerate(passages) if passage.is_prose}

    def about(*parts: str) -> list[int]:
        return [at for at in prose if prose[at].part in parts]

    # Further down, a "challenge" is one that came up along the way.
    early = [*prose][: len(prose) // 2 + 1]
    unnamed = about("", "opening")
    problem = [at for at in about("problem") if at in early]
    openings = about("background", "opening", "")
    if problem:  # a summary would tell the whole story under the challenge's label
        openings = [at for at in openings if "summary" not in prose[at].heading.lower()]
    context = [at for at in openings if prose[at].words > _SUBTITLE_WORDS][:1]
    problem = problem or _likely_problem(prose, openings, early)
    chosen = {at for at in context if at in early}
    chosen.update(_opening(problem, prose, _CHALLENGE_WORDS))
    later = [at for at in unnamed if at > max(chosen, default=-1)]
    results = [at for at in about("evidence") if prose[at].words < _TARGET_WORDS / 2]
    results = _quotable(prose, results) or _likely_results(prose, about("", "what"))
    chosen.update(_opening(results, prose, _RESULT_WORDS))
    chosen |= {at - 1 for at in chosen if _depends_on(prose[at], prose.get(at - 1))}
    named = _section_openings_first(prose, about("what"))
    if named and "method" in prose[named[0]].heading.lower():
        # A study says what was done before it says how that was measured.
        named = [at for at in later[:1] if at < named[0]] + named
    approach = [at for at in named or later or unnamed if at not in chosen]
    room = _TARGET_WORDS - sum(prose[at].words for at in chosen)
    return chosen.union(_opening(approach, prose, max(room, _APPROACH_WORDS)))


def _depends_on(passage: Passage, previous: Passage | None) -> bool:
    """Whether a list or an outcome needs the passage before it to make sense."""
    if previous is None or previous.heading != passage.heading:
        return False
    return is_item(passage.text) or bool(_OUTCOME.match(passage.text))


def _section_openings_first(prose: dict[int, Passage], indexes: list[int]) -> list[int]:
    """Put each section's first passage in front, so that one doesn't take all room."""
    first = {prose[at].heading: at for at in reversed(indexes)}
    return sorted(indexes, key=lambda at: first[prose[at].heading] != at)


def _likely_problem(
    prose: dict[int, Passage], indexes: Sequence[int], early: Sequence[int]
) -> list[int]:
    """Return the first early passage that speaks of a problem, if any does."""
    return [at for at in indexes if at in early and _PROBLEM.search(prose[at].text)][:1]


def _quotable(prose: dict[int, Passage], results: list[int]) -> list[int]:
    """Prefer an opening result with a figure that fits the box, or a stated outcome."""
    for at in results[:2]:
        text = prose[at].text
        fits = len(text) <= LIMITS["evidence"] and not prose[at].subheading
        if fits and sentences.has_figure(text):
            return [at]
    return [at for at in results if _OUTCOME.match(prose[at].text)][:1] or results


def _likely_results(prose: dict[int, Passage], indexes: Sequence[int]) -> list[int]:
    """Return the later passage that says most about results, if any does."""
    scores = {}
    for at in indexes[len(indexes) // 3 :]:
        text = prose[at].text
        reported = split(sentences.results(split(text), len(text)))
        scores[at] = len(reported) + text.count("%")
    return sorted(filter(scores.get, scores), key=lambda at: -scores[at])[:1]


def _opening(
    indexes: Sequence[int], prose: dict[int, Passage], words: int
) -> list[int]:
    """Return the first passages, up to the one that reaches a number of words."""
    taken: list[int] = []
    for at in indexes:
        if words <= 0 or (taken and prose[at].words > words + _OVERRUN):
            break
        taken.append(at)
        words -= prose[at].words
    return taken
