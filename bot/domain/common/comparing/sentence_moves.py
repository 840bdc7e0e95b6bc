"""Finds a text's sentences, list items and table rows in an edited copy."""

import re
from collections import Counter
from collections.abc import Mapping

from bot.domain.common.comparing.diff import similarity

# Unlike `sentences.py`, this ignores the next word, which changes with every move.
_SENTENCE = re.compile(r"\S.*?(?:(?<=[.!?])(?= )|$)", re.MULTILINE)
# "They rarely have an engineer" and "They seldom employ an engineer" score 68 per cent.
_MIN_SIMILARITY = 60
# Beyond this, as in a translation, edited sentences are taken for new ones.
_MAX_COMPARISONS = 10_000


def unique_sentences(text: str) -> list[str]:
    """Return the sentences that a text has exactly once, in order."""
    counts = Counter(_SENTENCE.findall(text))
    return [sentence for sentence, count in counts.items() if count == 1]


def trace_sentences(before: str, after: str) -> dict[str, str]:
    """Return the new wording of each sentence that is still there, in the new order."""
    old = unique_sentences(before)
    new = unique_sentences(after)
    origins = {sentence: sentence for sentence in set(old) & set(new)}
    missing = set(old).difference(_SENTENCE.findall(after))
    added = set(new).difference(_SENTENCE.findall(before))
    if len(missing) * len(added) <= _MAX_COMPARISONS:
        scores = [(similarity(a, b), a, b) for a in missing for b in added]
        for score, original, edited in sorted(scores, reverse=True):
            if (
                score >= _MIN_SIMILARITY
                and original in missing
                and edited not in origins
            ):
                origins[edited] = original
                missing.remove(original)
    return {origins[sentence]: sentence for sentence in new if sentence in origins}


def reworded(text: str, wording: Mapping[str, str]) -> str:
    """Return a text with some of its sentences replaced."""
    return _SENTENCE.sub(lambda match: wording.get(match[0], match[0]), text)
