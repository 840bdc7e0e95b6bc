"""Find the sentences in free notes that answer a meeting's routine questions."""

import calendar
import re
from collections.abc import Iterator, Sequence
from itertools import islice

from bot.domain.minutes.approvals import Approval, only_approves_minutes
from bot.domain.minutes.comment_cells import best_fit
from bot.domain.minutes.drafts import NotesItem
from bot.domain.minutes.notes import vocabulary
from bot.domain.minutes.notes.duplicates import keywords
from bot.domain.minutes.notes.models import MAX_ITEM_LENGTH
from bot.domain.minutes.notes.people import starts_with_verb
from bot.domain.minutes.notes.prose import (
    gives_work,
    reports_ongoing_work,
    split_statements,
)
from bot.domain.minutes.notes.vocabulary import mentions

_MAX_LINES = 150
_APPROVED = "approved|adopted|accepted|confirmed|agreed|ok"
_WHICH_MINUTES = re.compile(rf"(?i)\b(?:M-\d+|{'|'.join(calendar.month_name[1:])})\b")
_IN_DOUBT = (
    rf"{vocabulary.RESERVATION}|{vocabulary.HEDGE}|not|\w+n['\u2019]t"
    "|no(?! (?:comment|change|amend|longer))"
    "|nobody|none|never|nothing|be|when|once|until|whether|should|would|could"
    "|will|must|in part|half|some|first|almost|nearly|asked(?! the)|hopes?|thinks?"
    f"|gets?|wants?|needs?|{vocabulary.DEADLINE}"
)
_FINISHED = "(?:done|completed?|finished)"
_IS = r"(?: (?:is|are|was|were|has|have|been|now))*"
# Each captures the words that say what has been finished or dropped.
_IS_FINISHED = re.compile(
    rf"(?i)(.+?){_IS} {_FINISHED}(?:\W*$|, )"
    r"|.*\b(?:(?:has|have) (?:finished|completed)|(?:finished|completed) the) (.+)"
)
_CLAUSE_END = re.compile(r"[,;] | and | (?:says|said|reported|confirmed|me|us) that ")
_LABELLED_DONE = re.compile(rf"(?i)\W*(.+?)(?::| -) .*, {_FINISHED}\W*")
# What else shows that a task is finished, by the task's verb.
_RESULTS = {
    "write|draft|prepare|make|create|set|build|design": (
        "ready|(?<=is )up|live|online|sent|published"
    ),
    "send|circulate|distribute": "(?:went|gone) out",
}
_ANY_RESULT = "|".join((_FINISHED, vocabulary.PARTICIPLE, *_RESULTS.values()))
_NOT_NEEDED = "no longer (?:needed|required|relevant)|(?:is|are|was|were) dropped"
_IS_DROPPED = re.compile(rf"(?i)\W*we drop ([^,;]+)|(.+?){_IS} (?:{_NOT_NEEDED})")
_PREPOSITION = re.compile(" (?:of|for|from|to|into|in|on|at|with|about) ")
_PARTICIPLE = re.compile(
    r"\b(?:has|have|been|is|are|was|were|(?P<subject>s?he|[A-ZÀ-Þ]\w+))"
    rf" (?P<verb>{vocabulary.PARTICIPLE})\b"
)
_FINITE_VERB = rf"(?:{vocabulary.PARTICIPLE}|got|did|is|are|was|were|ha(?:s|ve|d))"
_STATEMENT = re.compile(rf"(?i)^(?:\w+ ){{0,2}}{_FINITE_VERB}\b| (?:is|was) |[.:] \w")
_PASSIVE = re.compile(r"\w+ (?:for|of) \w+ (?:is|was) ")
_TOPIC_END = re.compile(r"[.:,] | ->? ")
# Words for only a part or a stage of some work.
_PARTS = "draft outline part version section chapter structure plan idea"
_DIGITS = re.compile(r"\b\d\b")
_ALL = "all|each|every"
# Before a word in lower case, so not the day in "3 May".
_QUANTITY = re.compile(
    r"(?<!all )\b(?i:\d+|one|two|three|four|five|six|seven|eight|most|several|few)"
    r"(?= [a-z])(?! day| week| month)"
)


def approves(text: str, minutes: Approval) -> bool:
    """Whether notes plainly say that these minutes, or the last ones, were approved."""
    own = {minutes.ref.lower(), *minutes.title.lower().split()}
    return any(
        only_approves_minutes(sentence)
        and own.issuperset(_WHICH_MINUTES.findall(sentence.lower()))
        for sentence in _firm_sentences(text, _APPROVED)
    )


def finished_actions(text: str, actions: Sequence[NotesItem]) -> Iterator[NotesItem]:
    """Yield the actions that notes plainly report as done."""
    for sentence in _firm_sentences(text, _ANY_RESULT):
        yield from _only([a for a in actions if _finishes(sentence, a.outcome.text)])


def dropped_actions(text: str, actions: Sequence[NotesItem]) -> Iterator[NotesItem]:
    """Yield the actions that notes plainly report as no longer needed."""
    for sentence in _firm_sentences(text, f"we drop|{_NOT_NEEDED}"):
        if report := _IS_DROPPED.match(sentence):
            phrase = report[1] or report[2]
            yield from _only([a for a in actions if _names(phrase, a.outcome.text)])


def reported_actions(item: NotesItem, actions: Sequence[NotesItem]) -> list[NotesItem]:
    """Return the actions that an item most likely reports on, if it is a report."""
    if item.numbers or item.row or item.entry or item.is_decision:
        return []
    if not (is_report(item) or _may_be_report(item)):
        return []
    topic = _TOPIC_END.split(_wording(item))[0]
    on_topic = [actions[at] for at in best_fit(actions, topic)] or actions
    found = [on_topic[at] for at in best_fit(on_topic, _wording(item))]
    return found if item.is_review else [a for a in found if _is_about(item, a)]


def is_report(item: NotesItem) -> bool:
    """Whether a line among the earlier actions only says how things stand."""
    if starts_with_verb(item.text):  # which may be a noun: "List of courses: ..."
        has_topic = not item.owners and re.search(": | - ", item.text)
        is_task = not (has_topic or _PASSIVE.match(item.text))
    else:
        is_task = bool(item.owners) and not _STATEMENT.search(item.text)
    is_stated = item.is_cancelled or (item.selected and not item.is_done)
    return item.is_review and not (is_task or is_stated)


def _may_be_report(item: NotesItem) -> bool:
    """Whether a line among the new actions states a fact, and assigns nothing."""
    is_task = starts_with_verb(item.text) or gives_work(item.text)
    is_fact = item.is_done or mentions(rf"(?<= ){_FINITE_VERB}", item.text)
    return is_fact and not (is_task or item.is_review or item.is_cancelled)


def _wording(item: NotesItem) -> str:
    # The topic in "Speakers - one confirmed" is read as an unknown owner.
    return f"{item.written} {item.text}".strip()


def _is_about(report: NotesItem, action: NotesItem) -> bool:
    """Whether a report has several of an action's words, including a main one."""
    task = action.outcome.text
    shared = _stems(_wording(report)) & _stems(task)
    return len(shared) > 1 and bool(shared & _stems(_PREPOSITION.split(task)[0]))


def line_of(report: NotesItem, text: str) -> str:
    """Return the line that an item was read from, which has its status and date too."""
    words = report.text.casefold()
    lines = [line for line in text.split("\n") if words in line.casefold()]
    return min(lines, key=lambda line: line.casefold().index(words), default="")


def finished_by(
    report: NotesItem, actions: Sequence[NotesItem], text: str
) -> list[NotesItem]:
    """Return the action that a report in these notes finishes, if that is plain."""
    line = line_of(report, text)
    if not line or "?" in line or mentions(_IN_DOUBT, line):
        return []
    for action in _only(reported_actions(report, actions)):
        task = action.outcome.text
        parts = (_stems(line) - _stems(task)) & _stems(_PARTS)
        is_whole = not (_is_partial(line, task) or parts)
        has_result = mentions(f"{_results_of(task)}|ok", line) and not _has_steps(task)
        is_named = _is_about(report, action) or _names(report.text, task)
        if is_named and is_whole and (report.is_done or has_result):
            return [action]
    return []


def is_progress_on(item: NotesItem, actions: Sequence[NotesItem]) -> bool:
    """Whether an unticked "Anna is working on the flyer" is about an action."""
    if item.selected or item.is_decision or not reports_ongoing_work(item.text):
        return False
    words = keywords(item.text.partition(" working on ")[2])
    return any(words & keywords(each.outcome.text) for each in actions)


def _only(found: list[NotesItem]) -> list[NotesItem]:
    # A report on a task for all clusters may be about only one of them.
    return found if len(found) == 1 and not found[0].is_copy else []


def _finishes(sentence: str, task: str) -> bool:
    """Whether a sentence is like "The list is done" or "It has been drafted"."""
    if _is_partial(sentence, task):
        return False
    if any(_states_result(clause, task) for clause in _CLAUSE_END.split(sentence)):
        return True
    if labelled := _LABELLED_DONE.fullmatch(sentence):
        return _names(labelled[1], task)
    report = _IS_FINISHED.match(sentence)
    if report and _names((report[1] or report[2]).rpartition(", so ")[2], task):
        return True
    verb, _, rest = task.partition(" ")
    last_step = task.rpartition(" and ")[2]
    verb = last_step.partition(" ")[0] if starts_with_verb(last_step) else verb
    rest = rest if starts_with_verb(task) else task
    subject = keywords(re.split(" (?:by|before) ", rest)[0])
    # What follows a comma may be about something else.
    shared = len(subject & keywords(report[0] if report else sentence))
    is_named = shared * 2 > len(subject)
    for participle in _PARTICIPLE.finditer(sentence):
        form = vocabulary.IRREGULAR.get(participle["verb"], participle["verb"])
        if form.startswith(verb.lower()):
            result = re.split(",| and ", sentence[participle.end() :])[0]
            # "Anna updated the group on the website" doesn't update the website.
            if participle["subject"]:
                is_named &= _names(_PREPOSITION.split(result)[0], task)
            return is_named or _names(result, task)
    if report and report[2]:  # "the outline of the summary" isn't the summary
        is_named &= bool(_stems(report[2].partition(" of ")[0]) & _stems(task))
    return is_named and bool(report)


def _states_result(clause: str, task: str) -> bool:
    """Whether a clause has only a task's words and its result: "The page is live"."""
    stated = re.fullmatch(
        r"(?i)\W*(?:(?:\w+ )?(?:has )?finished (.+?)"
        rf"|(?:both )?(.+?){_IS} (?:{_results_of(task)})(?: (?:on|last) .+)?)\W*",
        clause,
    )
    if stated is None or _has_steps(task):
        return False
    return _names(stated[1] or stated[2], task)


def _results_of(task: str) -> str:
    """Return a pattern for the words that say that a task is finished."""
    verb = task.partition(" ")[0].lower()
    irregular = [past for past, base in vocabulary.IRREGULAR.items() if base == verb]
    regular = rf"{re.escape(verb.removesuffix('e'))}\w?ed"
    others = [words for verbs, words in _RESULTS.items() if re.fullmatch(verbs, verb)]
    return "|".join((_FINISHED, regular, *irregular, *others))


def _has_steps(task: str) -> bool:
    return " and " in task and starts_with_verb(task.rpartition(" and ")[2])


def _is_partial(sentence: str, task: str) -> bool:
    """Whether a report is provisional, or has another quantity than the task."""
    wanted = _quantities(task)
    reported = _quantities(sentence)
    is_short_of_all = mentions(_ALL, task) and not mentions(_ALL, sentence)
    differs = bool(reported) and (is_short_of_all or not wanted <= reported)
    # "Chapter 1" is only one of "chapters 1 and 2".
    parts = {*_DIGITS.findall(task)}
    named = parts.intersection(_DIGITS.findall(sentence))
    lacks_part = bool(named) and named != parts
    return differs or lacks_part or mentions("so far", sentence)


def _quantities(text: str) -> set[str]:
    return {word.lower() for word in _QUANTITY.findall(text)}


def _names(phrase: str, task: str) -> bool:
    """Whether a phrase has only a task's words, including its verb or its object."""
    words = _stems(phrase)
    return words <= _stems(task) and bool(words & _stems(_PREPOSITION.split(task)[0]))


def _stems(text: str) -> set[str]:
    # Otherwise "cost" and "costs" differ, as a final t counts as a German ending.
    return {word.removesuffix("t") for word in keywords(text)}


def _firm_sentences(text: str, words: str) -> Iterator[str]:
    """Yield the sentences that have certain words, and no question or reservation."""
    lines = (line for line in text.split("\n") if mentions(words, line))
    for line in islice(lines, _MAX_LINES):
        is_row_or_struck = re.search(r"[|~]|\w\t", line)
        if is_row_or_struck or line[MAX_ITEM_LENGTH:]:
            continue
        for sentence in split_statements(line):
            is_doubtful = "?" in sentence or mentions(_IN_DOUBT, sentence)
            if mentions(words, sentence) and not is_doubtful:
                yield sentence
