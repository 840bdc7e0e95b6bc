"""Split a sentence that reports on several open actions."""

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import islice

from bot.domain.minutes.completion import states_progress
from bot.domain.minutes.notes import vocabulary
from bot.domain.minutes.notes.vocabulary import mentions
from bot.domain.minutes.task_words import stems

_GAP = re.compile(r"[,;](?: and| but| while)? | (?:and|but) ")
# With one of these, a clause may qualify or explain the one before it.
_DEPENDS = "its?|them|this|which|needs?"
_PLAN = r"(?:goal|aim|plan|target|to.?do)s?|next|before"
_CONDITION = f"if|once|when|whether|unless|hopes?|thinks?|{vocabulary.HEDGE}"
_MAX_CLAUSES = 12


def distinctive_stems(tasks: Sequence[str]) -> list[set[str]]:
    """Return the stems that name each task, and none of the others."""
    named = [stems(task.partition(" ")[2]) for task in tasks]
    counts = Counter(stem for each in named for stem in each)
    return [{stem for stem in each if counts[stem] == 1} for each in named]


def clauses_by_action(sentence: str, names: Sequence[set[str]]) -> Iterator[str]:
    """Split "The flyer is out, but the room is not booked", given both their stems."""
    start = 0
    gaps = () if is_qualified(sentence) else _GAP.finditer(sentence)
    for gap in islice(gaps, _MAX_CLAUSES):
        before = sentence[start : gap.start()]
        after = _GAP.split(sentence[gap.end() :], maxsplit=1)[0]
        # A bare "and" may only join two nouns.
        last = _GAP.split(before)[-1] if gap[0] == " and " else before
        has_two_reports = states_progress(last) and states_progress(after)
        is_separate = has_two_reports and not mentions(_DEPENDS, after)
        if is_separate and _name_different_tasks(before, after, names):
            yield before
            start = gap.end()
    yield sentence[start:]


def is_qualified(sentence: str) -> bool:
    """Whether an opening like "Goal for May:" or "If" applies to a whole sentence."""
    label, colon, _ = sentence.partition(": ")
    is_plan = bool(colon) and (mentions(_PLAN, label) or states_progress(label))
    return is_plan or is_conditional(sentence)


def is_conditional(sentence: str) -> bool:
    """Whether a sentence is like "If the flyer is out and the room is booked"."""
    first = _GAP.split(sentence, maxsplit=1)[0]
    return mentions(_CONDITION, first) and sentence.startswith(f"{first} and ")


def _name_different_tasks(first: str, second: str, names: Sequence[set[str]]) -> bool:
    one, other = (
        {at for at, name in enumerate(names) if name & stems(clause)}
        for clause in (first, second)
    )
    return bool(one and other) and one.isdisjoint(other)
