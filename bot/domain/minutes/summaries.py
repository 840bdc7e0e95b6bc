"""Read a sentence that closes many actions at once: "All done except the flyer"."""

import re
from calendar import month_name
from collections.abc import Callable, Iterator, Sequence

from bot.domain.minutes.completion import is_unfinished
from bot.domain.minutes.drafts import NotesItem
from bot.domain.minutes.task_results import FINISHED
from bot.domain.minutes.task_words import is_subject_of

_MONTH = "|".join(month_name[1:])
_SINCE = rf" (?:from|of) (?:the )?(?:last \w+|{_MONTH})(?: meeting)?"
_ACTIONS = (
    r"(?:two |three |open |other |old |previous )?(?:action|task|to-?do)s?"
    rf"(?: points| items)?(?:{_SINCE})?"
)
_EVERYTHING = f"(?:all|everything)(?:{_SINCE})? (?:is |are )?{FINISHED}"
_EXCEPT = r"(?:except(?: for)?|apart from|only(?=.* (?:open|missing)\W*$))"
_ALL_DONE = re.compile(
    r"(?i)(?:(?:[\w ]+: )?"
    r"(?:(?:all (?:the )?|(?:all |both )?(?:of )?(?:(?P<my>my)|(?P<of>\w+)['\u2019]s) "
    r"|all (?:the )?(?P<topic>\w+) )"
    rf"{_ACTIONS}(?: are| were| have been)?(?: all| both)? {FINISHED}"
    rf"|(?P<by>\w+) (?:ha(?:s|ve) )?{FINISHED} (?:all|both) (?:of )?"
    rf"(?:his|her|my) {_ACTIONS})"
    rf"|(?:review of )?{_ACTIONS}(?::| -) {_EVERYTHING}|{_EVERYTHING}(?=,? {_EXCEPT}))"
    rf"(?:,? {_EXCEPT} (?P<exceptions>[\w ,-]+?)"
    r"(?: (?:is|are) (?:still )?(?:open|missing)|, which [^.]+)?)?\W*"
)
_NEXT_EXCEPTION = re.compile(",? and |, ")


def is_summary(sentence: str) -> bool:
    """Whether a sentence is like "All actions from last time are done"."""
    return bool(_ALL_DONE.fullmatch(sentence))


def is_summary_of_topic(sentence: str) -> bool:
    """Whether a sentence is like "All workshop tasks are done"."""
    summary = _ALL_DONE.fullmatch(sentence)
    return bool(summary and summary["topic"])


def finished_by_summary(
    passages: Sequence[Sequence[str]],
    actions: Sequence[NotesItem],
    key_of: Callable[[str], str],
) -> Iterator[tuple[NotesItem, str]]:
    """Yield each action that a summary calls finished, with the first such summary."""
    summaries = [*_summaries(passages, actions)]
    for action in actions:
        covering = [each for each in summaries if _covers(each, action, key_of)]
        if covering:
            yield action, covering[0].string


def _summaries(
    passages: Sequence[Sequence[str]], actions: Sequence[NotesItem]
) -> Iterator[re.Match[str]]:
    """Yield the summaries whose only reservations are actions that they name."""
    tasks = [action.outcome.text for action in actions]
    for first, *rest in passages:
        summary = _ALL_DONE.fullmatch(first)
        if summary is None:
            continue
        exceptions = _exceptions(summary)
        is_clear = all(any(is_subject_of(e, t) for t in tasks) for e in exceptions)
        # After an exception, a delay is about that action.
        has_doubt = not exceptions and any(map(is_unfinished, rest))
        if is_clear and not has_doubt:
            yield summary


def _exceptions(summary: re.Match[str]) -> list[str]:
    listed = summary["exceptions"]
    return _NEXT_EXCEPTION.split(listed) if listed else []


def _covers(
    summary: re.Match[str], action: NotesItem, key_of: Callable[[str], str]
) -> bool:
    """Whether a summary is about all actions, or this one's topic or owner."""
    if any(is_subject_of(each, action.outcome.text) for each in _exceptions(summary)):
        return False
    if summary["topic"] and not is_subject_of(summary["topic"], action.outcome.text):
        return False
    names = filter(None, summary.group("my", "of", "by"))
    return all(action.outcome.owners == (key_of(name),) for name in names)
