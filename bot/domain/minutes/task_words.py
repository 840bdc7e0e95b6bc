"""Compare the words of a report with those of a task."""

import re

from bot.domain.minutes.notes.duplicates import keywords
from bot.domain.minutes.notes.people import starts_with_verb

PREPOSITION = re.compile(" (?:of|for|from|to|into|in|on|at|with|about) ")
_INTRO = re.compile(r"(?i)\bintro\b")


def stems(text: str) -> set[str]:
    """Return the stems by which a report is compared with a task."""
    # Otherwise "cost" and "costs" differ, as a final t counts as a German ending.
    words = keywords(_INTRO.sub("introduction", text))
    return {word.removesuffix("t") for word in words}


def main_stems(task: str) -> set[str]:
    """Return the stems of a task's verb and object."""
    first, *rest = PREPOSITION.split(task)
    # The object of "Apply for the permit" follows its preposition.
    return stems(first if " " in first else " ".join([first, *rest[:1]]))


def object_stems(task: str) -> set[str]:
    """Return the stems of a task's object."""
    return main_stems(task) - stems(task.partition(" ")[0])


def names_task(phrase: str, task: str) -> bool:
    """Whether a phrase has only a task's words, including its verb or its object."""
    words = stems(phrase)
    return words <= stems(task) and bool(words & main_stems(task))


def overlaps(first: set[str], second: set[str]) -> bool:
    """Whether most of the smaller of two sets of stems is in the other."""
    return len(first & second) * 2 > min(len(first), len(second))


def last_step(task: str) -> str:
    """Return "send it" of "Update the list and send it", or else the whole task."""
    first, _, last = task.rpartition(" and ")
    return last if first and (starts_with_verb(last) or " " not in first) else task
