"""Split free notes into the passages that may report on an action."""

import re
from calendar import month_name
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import partial
from itertools import islice, takewhile

from bot.domain.common.capitals import CAPITAL, CAPITALISED, NAME_OR_INITIAL
from bot.domain.minutes.citations import Citation, cites_number, find_citation
from bot.domain.minutes.completion import is_unfinished, states_progress
from bot.domain.minutes.drafts import NotesItem
from bot.domain.minutes.named_handovers import named_taker
from bot.domain.minutes.notes import signals
from bot.domain.minutes.notes.prose import (
    NEXT_DATE,
    mentions_decision,
    split_statements,
)
from bot.domain.minutes.notes.round_table import split_after_result
from bot.domain.minutes.notes.vocabulary import FEW, mentions
from bot.domain.minutes.report_clauses import (
    clauses_by_action,
    distinctive_stems,
    is_conditional,
)
from bot.domain.minutes.report_items import (
    has_continuation,
    is_mere_guess,
    is_report,
    repeats_verb,
    sets_task,
    verb_of,
)
from bot.domain.minutes.status_lists import report_lines
from bot.domain.minutes.task_words import overlaps, stems

_DELAYED = r"(?:not|\w+n.t) .* (?:will|(?:expects|hopes) to) (?:\w+ ){1,2}(?:it|them)"
_ALTERS = f"{signals.CHANGE}|{signals.CALLED_OFF}|{signals.DECIDED_AGAINST}|{_DELAYED}"
_PROMISE = rf"will be \w+(?: out)? (?:by|before) (?:{signals.DAY}|\w+day|the end)"
_MAX_LINES = 300
_MAX_SENTENCES = 4
_FEW_WORDS = 3
_PRONOUN = "it|him|her|myself"
_OBJECT = re.compile(r"\w+ (?:the|an?|her|his|our) (?!rest|other|remain|last|miss)(.+)")
_NEXT_SUBJECT = re.compile(
    r"(?<=,) (?=(?:the )?(?!it |they |this |which |that |but |and )[a-z][\w-]+"
    r" (?:is|are|was|were|went|came|slips?) |no news )|"
    rf"(?<=,) (?=and the |(?:and|but|while) {CAPITAL}\w)"
    r"| (?=and the \w+(?: \w+){0,3} (?:is|are|ha(?:s|ve)) )"
    r"| (?=(?:and|so) (?:we|the group|the team) (?:agreed|decided|approved|chose) )"
    r"| (?=and (?:(?:it|they|the \w+) (?:was |were )?)?approved\b)"
    rf"| (?=(?:and|but|while) (?:{CAPITALISED} ){{1,2}}"
    rf"(?:has|is|still|{signals.PAST})\b)"
)
_NEXT_NUMBER = re.compile(
    r"(?<=[,;])(?<!A-\d,)(?<!A-\d\d,) (?=(?:and )?(?:A-|[Cc]h(?:apter|\.)? ?)\d)"
)
_ADDED_TOPIC = re.compile(r" \([^()]+\)$")
_TOPIC_END = re.compile(r"[:,] | ->? ")
# Dates and numbers say nothing about the subject, and "note" has the stem "no".
_NO_SUBJECT = re.compile(
    rf"(?i)\b(?:{'|'.join(month_name[1:])}|next meeting"
    rf"|\w|not?|all|new|until|till|before|after|\d+|{FEW})\b"
)
_NAME = re.compile(rf"\b(?:{NAME_OR_INITIAL}|m[ey])\b")


@dataclass(frozen=True, slots=True, kw_only=True, eq=False)
class Sentence:
    """A sentence or clause, with the ``items`` that were read from it.

    ``words`` and ``topic`` are stems, and ``people`` are members' keys. ``citations``
    are by the numbers of the actions that it cites.
    """

    text: str
    words: set[str]
    topic: set[str]
    people: set[str]
    items: tuple[NotesItem, ...]
    is_other_business: bool
    is_change: bool
    has_status: bool
    citations: Mapping[tuple[int, ...], Citation] = field(default_factory=dict)

    def singles_out(self, action: NotesItem) -> bool:
        """Whether it cites an action in words that fit no other."""
        own = self.citations.get(action.numbers)
        if own is None:
            return False
        names = [each.name for each in self.citations.values()]
        return bool(own.numbers) or names.count(own.name) == 1


Passage = Sequence[Sentence]


def read_passages(
    text: str,
    actions: Sequence[NotesItem],
    items: Sequence[NotesItem],
    key_of: Callable[[str], str],
    *,
    reads_numbers: bool,
) -> list[Passage]:
    """Return the runs of sentences that may say how one of the actions stands."""
    tasks = [action.outcome.text for action in actions]
    lines = report_lines(text, tasks, key_of)
    numbers = {number for action in actions for number in action.numbers}
    cite = partial(_with_citations, actions=actions, reads_numbers=reads_numbers)
    read = (
        [_with_handover(each, actions, key_of) for each in line]
        for line in _read_lines(lines, items, distinctive_stems(tasks), key_of)
    )
    sentences = (
        [cite(_unless_linked(each, numbers)) for each in _with_promises(line, actions)]
        for line in read
    )
    return [passage for line in sentences for passage in _passages(line)]


def _with_handover(
    sentence: Sentence, actions: Sequence[NotesItem], key_of: Callable[[str], str]
) -> Sentence:
    """Take "Piet does the flyer" for a report on Anna's action for the flyer."""
    if any(named_taker(sentence.text, each, key_of) for each in actions):
        return replace(
            sentence, is_other_business=False, is_change=True, has_status=True
        )
    return sentence


def _with_promises(
    line: Sequence[Sentence], actions: Sequence[NotesItem]
) -> Iterator[Sentence]:
    """Take "Figures: Anna will send by Friday" for a report on "Send the figures"."""
    words = set[str]().union(*(sentence.words for sentence in line))
    named = [
        each for each in actions if (stems(each.outcome.text) - verb_of(each)) & words
    ]
    for sentence in line:
        if any(repeats_verb(item, each) for item in sentence.items for each in named):
            yield replace(sentence, is_other_business=False, has_status=True)
        else:
            yield sentence


def _unless_linked(sentence: Sentence, numbers: set[int]) -> Sentence:
    """Set a sentence aside if it is known to be about some other action."""
    linked = {n for item in sentence.items if item.selected for n in item.numbers}
    is_other = bool(linked) and linked.isdisjoint(numbers)
    return replace(sentence, is_other_business=True) if is_other else sentence


def _with_citations(
    sentence: Sentence, actions: Sequence[NotesItem], *, reads_numbers: bool
) -> Sentence:
    """Note the actions that a sentence cites."""
    is_row = any(item.row is not None for item in sentence.items)
    if is_row and not cites_number(sentence.text):
        return sentence
    has_task = any(map(sets_task, sentence.items))
    cited: dict[tuple[int, ...], Citation] = {}
    for action in actions:
        citation = find_citation(sentence.text, action.outcome.text)
        if citation is None:
            continue
        has_number = reads_numbers and {*citation.numbers} >= {*action.numbers}
        if citation.has_title:
            is_cited = has_number or not (reads_numbers and citation.numbers)
            is_cited &= not any(_is_other_task(item, action) for item in sentence.items)
        else:
            is_named = has_number or bool(citation.name)
            is_cited = is_named and citation.is_report and not has_task
        if is_cited:
            cited[action.numbers] = citation
    if not cited:
        return sentence
    has_status = any(c.is_report or (c.has_title and c.after) for c in cited.values())
    return replace(
        sentence,
        citations=cited,
        is_other_business=False,
        has_status=has_status,
    )


def _is_other_task(item: NotesItem, action: NotesItem) -> bool:
    """Whether an item gives someone other work than going on with this action."""
    is_same = item.text.startswith(action.outcome.text) or mentions(_ALTERS, item.text)
    is_other_owner = set(item.owners).isdisjoint(action.outcome.owners)
    return sets_task(item) and bool(item.owners) and is_other_owner and not is_same


def _read_lines(
    texts: Iterable[str],
    items: Sequence[NotesItem],
    names: Sequence[set[str]],
    key_of: Callable[[str], str],
) -> Iterator[list[Sentence]]:
    # Only the start of a text is stemmed, so a paragraph is taken by its sentences.
    lines = {
        line: set[str]().union(*map(stems, split_statements(line)))
        for line in islice(texts, _MAX_LINES)
    }
    sources = [_source_of(item, lines) for item in items]
    for line in lines:
        own = [item for item, each in zip(items, sources, strict=True) if each == line]
        clauses = [
            clause
            for sentence in split_statements(line)
            for part in clauses_by_action(sentence, names)
            for clause in _clauses_of(part)
        ]
        yield [
            _read_sentence(each, _without_tasks_of(clauses, each, own), key_of)
            for each in clauses
        ]


def _without_tasks_of(
    clauses: Sequence[str], clause: str, items: Sequence[NotesItem]
) -> list[NotesItem]:
    """Leave out the items that another clause states, and this one doesn't."""

    def is_elsewhere(item: NotesItem) -> bool:
        sources = [
            each for each in clauses if _quotes(each, item) or _decides(each, item)
        ]
        return bool(sources) and clause not in sources

    return [item for item in items if not is_elsewhere(item)]


def _clauses_of(sentence: str) -> list[str]:
    """Split a sentence that joins two reports, each with its own subject."""
    parts = (
        p for each in _NEXT_NUMBER.split(sentence) for p in split_after_result(each)
    )
    clauses = [clause for part in parts for clause in _NEXT_SUBJECT.split(part)]
    are_separate = all(map(states_progress, clauses)) and not is_conditional(sentence)
    return clauses if are_separate else [sentence]


def _source_of(item: NotesItem, lines: dict[str, set[str]]) -> str:
    """Return the line that an item was read from."""
    words = stems(f"{item.written} {_own_words(item)} {item.remark}")
    verbatim = [line for line in lines if _quotes(line, item)]
    similar = [line for line in lines if len(words & lines[line]) * 2 > len(words)]
    if item.row is not None:  # a paragraph may share a table row's words by chance
        similar = [line for line in similar if line in verbatim or item.is_mention]
    found = [line for line in lines if has_continuation(line, item)] or similar
    with_topic = stems(item.text)

    def rank(line: str) -> tuple[int, ...]:
        shared = len(words & lines[line]), len(with_topic & lines[line])
        return line in verbatim, *shared, -len(line)

    return max(found, key=rank, default="")


def _quotes(text: str, item: NotesItem) -> bool:
    return _own_words(item).lower() in text.lower()


def _decides(clause: str, item: NotesItem) -> bool:
    """Whether a clause is the one with the decision, in a sentence that has several."""
    is_part = item.is_decision and clause.rstrip(".,") in item.text
    return is_part and mentions_decision(clause)


def _own_words(item: NotesItem) -> str:
    """Return an item's text without the topic that is added to "Review it"."""
    return _ADDED_TOPIC.sub("", item.text)


def _read_sentence(
    text: str, items: Sequence[NotesItem], key_of: Callable[[str], str]
) -> Sentence:
    words = stems(_NO_SUBJECT.sub("", text))
    own = tuple(
        item
        for item in items
        if overlaps(stems(_own_words(item)), stems(text))
        or has_continuation(text, item)
    )
    is_change = mentions(_ALTERS, text)
    is_new = any(map(_is_new, own)) and not is_change
    is_numbered = any(item.row for item in own)
    return Sentence(
        text=text,
        words=words,
        topic=words & stems(_TOPIC_END.split(text)[0]),
        people=set(map(key_of, _NAME.findall(text))),
        items=own,
        is_other_business=is_new or is_numbered or mentions(NEXT_DATE, text),
        is_change=is_change,
        has_status=states_progress(text) or any(map(is_report, own)),
    )


def _is_new(item: NotesItem) -> bool:
    is_promise = not item.selected and mentions(_PROMISE, item.text)
    if is_promise or is_mere_guess(item) or mentions(_ALTERS, item.text):
        return False
    return item.is_decision or not (item.numbers or is_report(item))


def _passages(line: Sequence[Sentence]) -> Iterator[Passage]:
    """Yield each sentence with those that continue it, if they state any progress."""
    for start, first in enumerate(line):
        if first.is_other_business and not _only_may_decide(first):
            continue
        following = line[start + 1 : start + _MAX_SENTENCES]
        passage = [first, *takewhile(partial(_continues, first), following)]
        if any(each.has_status for each in passage[:2]):
            yield passage


def _only_may_decide(sentence: Sentence) -> bool:
    """Whether a sentence such as "The date is fixed" is at most a decision as well."""
    is_guess = all(item.is_decision and not item.selected for item in sentence.items)
    looks_ahead = mentions(f"will|{NEXT_DATE}", sentence.text)
    return bool(sentence.items) and is_guess and not looks_ahead


def _continues(first: Sentence, later: Sentence) -> bool:
    """Whether a sentence belongs to a report, as "I aim for 3 May" does to a delay."""
    if cites_number(later.text):
        return False
    is_same_entry = first.citations and all(item in first.items for item in later.items)
    if not later.is_other_business or (later.items and is_same_entry):
        return True
    if any(_has_other_object(item, first) for item in later.items):
        return False
    has_no_subject = len(later.words) <= _FEW_WORDS or mentions(_PRONOUN, later.text)
    is_date = mentions(signals.DAY, later.text) and not mentions(NEXT_DATE, later.text)
    return has_no_subject and is_date and is_unfinished(first.text)


def _has_other_object(item: NotesItem, report: Sentence) -> bool:
    """Whether a task is like "Book the room", after a report on something else."""
    task = _OBJECT.match(item.text)
    if task is None or mentions("it|them", item.text):
        return False
    return report.words.isdisjoint(stems(task[1]))
