"""Check the rules' reading of a report against trained classifiers."""

from operator import itemgetter

from bot.domain.minutes.completion import (
    Progress,
    changes_plan,
    only_looks_ahead,
    progress_of,
    signs_in,
)
from bot.domain.minutes.notes import signals, vocabulary
from bot.domain.minutes.notes.linear_model import load_model
from bot.domain.minutes.notes.vocabulary import mentions
from bot.domain.minutes.notes.word_features import (
    FUNCTION_WORDS,
    IsMember,
    word_features,
    words_of,
)
from bot.domain.minutes.task_results import (
    FINISHED,
    cancels_arrangement,
    drops_other_work,
    last_verb,
    past_of,
)
from bot.domain.minutes.task_words import stems

# The probabilities from which an outcome is suggested, and from which it is ticked.
_BOUNDS = (0.7, 0.9)
_BOUNDS_IF_RULES_AGREE = (0.15, 0.8)
# From this, a report that the rules call done is more often about a first step.
_DISPUTED = 0.7
# "Flyer done" is the writer's verdict, while "The slides are done" may be about a part.
_VERDICT = "(?<!is )(?<!are )done"
_CLEAR_DEADLINE = 0.8
_OUTCOMES = {
    "done": (Progress.PROBABLY_DONE, Progress.DONE),
    "dropped": (Progress.PROBABLY_DROPPED, Progress.DROPPED),
}
_FALLS_SHORT = frozenset({"partial", "stage", "unfinished"})
_UNSURE = f"{vocabulary.HEDGE}|if|unless|apparently|i (?:think|suppose|believe)"
_PROMISED = f"will (?:now )?be (?:ready|{FINISHED})"
_AWAY_OR_BACK = f"{signals.ABSENCE}|(?:is|am|are|be|comes?) back"
_ROOT = 5


def revised(
    progress: Progress, report: str, task: str, is_member: IsMember
) -> Progress:
    """Return how a task stands, given the ``progress`` that the rules found."""
    is_ahead = changes_plan(report, task) or mentions(_PROMISED, report)
    if (progress is Progress.OPEN and is_ahead) or progress is Progress.DROPPED:
        return progress
    chances = load_model("reports").predict(report_features(report, task, is_member))
    if progress is Progress.DONE:
        is_disputed = chances["open"] >= _DISPUTED and not mentions(_VERDICT, report)
        return Progress.PROBABLY_DONE if is_disputed else progress
    supported = []
    for outcome, (probable, certain) in _OUTCOMES.items():
        likely, sure = _BOUNDS_IF_RULES_AGREE if progress is probable else _BOUNDS
        if chances[outcome] >= likely:
            is_sure = chances[outcome] >= sure
            is_sure = is_sure and not _has_reservation(report, task, outcome)
            supported.append((chances[outcome], certain if is_sure else probable))
    if not supported:
        return progress if progress is Progress.OPEN else Progress.UNCLEAR
    _, best = max(supported, key=itemgetter(0))
    is_other_work = best.may_be_dropped and drops_other_work(report, task)
    return progress if is_other_work else best


def _has_reservation(report: str, task: str, outcome: str) -> bool:
    """Whether the rules see a reason to ask, however sure the classifier is."""
    if signals.is_question(report) or mentions(_UNSURE, report):
        return True
    if outcome == "dropped":
        return cancels_arrangement(report, task)
    return not _FALLS_SHORT.isdisjoint(signs_in(report.removeprefix(f"{task}: "), task))


def sets_deadline(report: str, task: str, is_member: IsMember) -> bool:
    """Whether the date in a report on unfinished work is clearly its new due date."""
    if only_looks_ahead(report) or mentions(_AWAY_OR_BACK, report):
        return False
    chances = load_model("dates").predict(report_features(report, task, is_member))
    return chances["deadline"] >= _CLEAR_DEADLINE


def report_features(report: str, task: str, is_member: IsMember) -> set[str]:
    """Return a report's word features, and what the rules find in it."""
    remark = report.removeprefix(f"{task}: ")
    words = [_masked(word, task) for word in words_of(remark, is_member)]
    # "Ready" finishes a task to write something, but not one to send it.
    with_verb = (
        f"{last_verb(task)} > {word[:_ROOT]}" for word in filter(_is_content, words)
    )
    progress = progress_of(report, task, is_listed=False)
    rules = (f"RULE {name}" for name in (progress.name, *signs_in(remark, task)))
    return {*word_features(words), *with_verb, *rules}


def _masked(word: str, task: str) -> str:
    """Replace a word of the task by its role, so that all tasks look alike."""
    if not _is_content(word):
        return word
    if mentions(past_of(task), word):
        return "<did>"
    if stems(word) == stems(last_verb(task)):
        return "<doing>" if word.endswith("ing") else "<do>"
    return "<object>" if stems(word) <= stems(task) else word


def _is_content(word: str) -> bool:
    return word.isalpha() and word not in FUNCTION_WORDS
