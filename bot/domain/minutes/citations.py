"""Find the actions that a sentence in free notes refers to by number."""

import re

from bot.domain.actions.numbers import listed_numbers
from bot.domain.minutes.completion import states_progress, stems, subject_of
from bot.domain.minutes.notes import vocabulary
from bot.domain.minutes.notes.people import strip_edges

# Without its hyphen, "A4" is a paper size unless a status follows it.
_START = re.compile(
    r"\bA-\d"
    rf"|^A\d+(?=:| - | (?:is|still|ok|{vocabulary.DONE}|{vocabulary.CANCELLED})\b)"
)
_NAME = re.compile(r"^[A-ZÀ-Þ]\w+ (?:ha(?:s|ve) )?$")
_OPENING_WORDS = 4


def cited_numbers(sentence: str) -> tuple[int, ...]:
    """Return the first list of action numbers in a sentence."""
    return _split(sentence)[1]


def is_report_on(sentence: str, title: str) -> bool:
    """Whether a sentence is about the action it cites, unlike "A-1 Flyer - Anna"."""
    before, _, after = _split(sentence)
    opening = " ".join(after.split()[:_OPENING_WORDS])
    has_subject = not stems(title).isdisjoint(stems(sentence))
    return states_progress(sentence if has_subject else before + opening)


def with_title(report: str, title: str) -> str:
    """Put an action's title in place of its number, unless only a part is meant."""
    before, numbers, after = _split(report)
    if not numbers:
        return report
    if before.endswith("("):
        return before.removesuffix("(").rstrip() + after.removeprefix(")")
    if before:
        return f"{before}{title} {after}".replace(" .", ".")
    status = strip_edges(after)
    subject = _NAME.sub("", subject_of(status))
    return f"{title}: {status}" if stems(subject) <= stems(title) else status


def _split(sentence: str) -> tuple[str, tuple[int, ...], str]:
    start = _START.search(sentence)
    if start is None:
        return sentence, (), ""
    return sentence[: start.start()], *listed_numbers(sentence[start.start() :])
