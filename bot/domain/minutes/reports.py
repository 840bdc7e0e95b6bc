"""Find what free notes report about the last minutes and each open action."""

import re
from calendar import month_name
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import partial
from itertools import islice, takewhile

from bot.domain.minutes.approvals import Approval, only_approves_minutes
from bot.domain.minutes.citations import Citation, cites_number, find_citation
from bot.domain.minutes.completion import (
    Progress,
    is_unfinished,
    main_stems,
    only_looks_ahead,
    overlaps,
    progress_of,
    states_progress,
    stems,
)
from bot.domain.minutes.drafts import NotesItem
from bot.domain.minutes.notes import signals
from bot.domain.minutes.notes.people import starts_with_verb
from bot.domain.minutes.notes.prose import (
    NEXT_DATE,
    gives_work,
    plain_lines,
    split_statements,
)
from bot.domain.minutes.notes.round_table import split_after_result
from bot.domain.minutes.notes.vocabulary import mentions
from bot.domain.minutes.status_lists import report_lines

_APPROVED = "approved|adopted|accepted|confirmed|agreed|ok"
_WHICH_MINUTES = re.compile(rf"(?i)\b(?:M-\d+|{'|'.join(month_name[1:])})\b")
_DELAYED = r"(?:not|\w+n.t) .* (?:will|(?:expects|hopes) to) (?:\w+ ){1,2}(?:it|them)"
_ALTERS = f"{signals.CHANGE}|{signals.CALLED_OFF}|{_DELAYED}"
_MAX_LINES = 300
_MAX_SENTENCES = 4
_FEW_WORDS = 3
_PRONOUN = "it|him|her|myself"
# With one of these, a sentence may add a reservation to the one before it.
_QUALIFIES = "it|them|this|rest|but|however|only|except"
# Points of evidence. Any other word, the owner and a place in a review give one each.
_MAIN_WORD = 2
_CHANGE = 2
_TOPIC = 2
_ENOUGH = 2
# With less than this, a sentence may well be about something else.
_CONVINCING = 3
# An action's number or full title outranks any other evidence.
_CITED = 100
_FOR_ALL = {Progress.OPEN, Progress.PROBABLY_DROPPED}
_PROBABLE = {Progress.PROBABLY_DONE, Progress.PROBABLY_DROPPED}
_OWNER_IN_LABEL = re.compile(r" \(([A-ZÀ-Þ][\w ]{1,40})\)(?=:| - )")
_LABEL = re.compile(r"(\w+(?: \w+){1,3}): ")
_SUBJECT = re.compile(r"the (\w+(?: \w+){0,2}?) (?:is|are|was|were|has|have) ")
_OBJECT = re.compile(r"\w+ (?:the|an?|her|his|our) (?!rest|other|remain|last|miss)(.+)")
_NEXT_SUBJECT = re.compile(
    r"(?<=,) (?=and the |(?:and|but|while) [A-ZÀ-Þ]\w)"
    rf"| (?=(?:and|but|while) [A-ZÀ-Þ]\w+ (?:has|is|still|{signals.PAST})\b)"
)
_NEXT_NUMBER = re.compile(r"(?<=[,;])(?<!A-\d,)(?<!A-\d\d,) (?=(?:and )?A-\d)")
_ADDED_TOPIC = re.compile(r" \([^()]+\)$")
_TOPIC_END = re.compile(r"[:,] | ->? ")
# Dates and numbers say nothing about the subject, and "not" has the stem of "note".
_NO_SUBJECT = re.compile(
    rf"(?i)\b(?:{'|'.join(month_name[1:])}|next meeting"
    r"|\w|not|all|new|until|till|before|after|\d+|one|two|three|four|five|six)\b"
)
_NAME = re.compile(r"\b(?:[A-ZÀ-Þ]\w*|m[ey])\b")
_FINITE_VERB = rf"(?:{signals.PAST}|is|are|was|were|ha(?:s|ve|d))"
_STATEMENT = re.compile(
    rf"(?i)(?:^(?:\w+ ){{0,2}}| [-\u2013] ){_FINITE_VERB}\b| (?:is|was) |[.:] \w"
)
# The first word may be a noun: "List of courses: ...", "Call for papers was sent".
_HAS_SUBJECT = re.compile(r"\w+ (?:for|of) \w+(?: is| was|:) ")
# Such a task has no object of its own, at most the topic that it was found under.
_CONTINUATION = re.compile(
    r"(?:Do|Finish|Complete|Have)(?: it| them)?(?: instead)?(?= \(| of |$)"
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Report:
    """What notes say about an action, and the ``items`` that were read from that.

    Unless it ``is_convincing``, the text may be about something else. ``is_cited``
    means that it gives the action's number or full title.
    """

    action: NotesItem
    text: str
    progress: Progress
    items: tuple[NotesItem, ...]
    is_convincing: bool = False
    is_cited: bool = False


@dataclass(frozen=True, slots=True, kw_only=True, eq=False)
class _Sentence:
    text: str
    words: set[str]
    topic: set[str]
    people: set[str]
    items: tuple[NotesItem, ...]
    is_other_business: bool
    is_change: bool
    has_status: bool
    cited: frozenset[tuple[int, ...]] = frozenset()


_Passage = Sequence[_Sentence]


def approves(text: str, minutes: Approval) -> bool:
    """Whether notes plainly say that these minutes, or the last ones, were approved."""
    own = {minutes.ref.lower(), *minutes.title.lower().split()}
    lines = (line for line in plain_lines(text) if mentions(_APPROVED, line))
    return any(
        only_approves_minutes(sentence)
        and own.issuperset(_WHICH_MINUTES.findall(sentence.lower()))
        for line in lines
        for sentence in split_statements(line)
        if mentions(_APPROVED, sentence) and not signals.is_doubtful(sentence)
    )


def find_reports(
    text: str,
    actions: Sequence[NotesItem],
    items: Sequence[NotesItem],
    key_of: Callable[[str], str],
    *,
    reads_numbers: bool = True,
) -> Iterator[Report]:
    """Yield at most one report for each action.

    ``items`` have been read from the same text, and ``key_of`` finds a member by name.
    Unless it ``reads_numbers``, "A-2" may be the secretariat's number for any action.
    """
    lines = report_lines(text, [action.outcome.text for action in actions])
    numbers = {number for action in actions for number in action.numbers}
    with_citation = partial(
        _with_citation, actions=actions, reads_numbers=reads_numbers
    )
    sentences = (
        [with_citation(_unless_linked(each, numbers)) for each in line]
        for line in _read_lines(lines, items, key_of)
    )
    passages = [passage for line in sentences for passage in _passages(line)]
    found = _assign(passages, actions)
    starts = [passage[0] for _, passage in found]
    for action, (first, *rest) in found:
        own = [first, *takewhile(lambda each: each not in starts, rest)]
        own = _without_next_topic(_before_next_task(own, action), action)
        words = " ".join(each.text for each in own)
        read = tuple(item for each in own for item in each.items)
        citation = find_citation(words, action.outcome.text) if first.cited else None
        said = citation.report if citation else _without_speaker(words, key_of)
        # Two actions may have the same title.
        is_ambiguous = starts.count(first) > 1 and not (citation and citation.numbers)
        is_cited = bool(citation) and not is_ambiguous
        is_listed = bool(read) or is_cited
        progress = progress_of(said, action.outcome.text, is_listed=is_listed)
        is_ticked = any(item.is_done and not item.is_cancelled for item in read)
        if is_ticked and progress is Progress.OPEN and not is_unfinished(words):
            progress = Progress.PROBABLY_DONE
        # A report on a task for all clusters may be about only one of them.
        is_shared = action.is_copy and progress not in _FOR_ALL
        is_guess = progress in _PROBABLE or only_looks_ahead(words)
        is_convincing = is_cited or _evidence(action, own) >= _CONVINCING
        if is_shared or (is_guess and not is_convincing) or is_ambiguous:
            progress = Progress.UNCLEAR
        yield Report(
            action=action,
            text=words,
            progress=progress,
            items=read,
            is_convincing=is_convincing,
            is_cited=is_cited,
        )


def _unless_linked(sentence: _Sentence, numbers: set[int]) -> _Sentence:
    """Set a sentence aside if it is known to be about some other action."""
    linked = {n for item in sentence.items if item.selected for n in item.numbers}
    is_other = bool(linked) and linked.isdisjoint(numbers)
    return replace(sentence, is_other_business=True) if is_other else sentence


def _with_citation(
    sentence: _Sentence, actions: Sequence[NotesItem], *, reads_numbers: bool
) -> _Sentence:
    """Note the actions that a sentence names by number or by their full title."""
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
        else:
            is_cited = has_number and citation.is_report and not has_task
        if is_cited:
            cited[action.numbers] = citation
    if not cited:
        return sentence
    has_status = any(citation.is_report for citation in cited.values())
    return replace(
        sentence,
        cited=frozenset(cited),
        is_other_business=False,
        has_status=has_status,
    )


def sets_task(item: NotesItem) -> bool:
    """Whether an item is an instruction with a subject of its own."""
    is_instruction = starts_with_verb(item.text) and not _HAS_SUBJECT.match(item.text)
    return is_instruction and " " in item.text and not continues_task(item)


def _without_speaker(report: str, key_of: Callable[[str], str]) -> str:
    """Remove the member's name from "Anna: sent" and "Invitations (Anna): sent"."""
    if (owner := _OWNER_IN_LABEL.search(report)) and key_of(owner[1]):
        return report.replace(owner[0], "", 1)
    name, _, rest = report.partition(": ")
    return rest if rest and name.istitle() and key_of(name) else report


def _before_next_task(passage: _Passage, action: NotesItem) -> _Passage:
    """End a report where someone else is given other work, and so another date."""
    owners = set(action.outcome.owners)

    def is_other_work(item: NotesItem) -> bool:
        is_other_person = bool(item.owners) and owners.isdisjoint(item.owners)
        is_same_work = continues_task(item) or _verb_of(item) == _verb_of(action)
        return is_other_person and starts_with_verb(item.text) and not is_same_work

    for at, sentence in enumerate(passage[1:], start=1):
        is_handover = mentions(signals.HANDOVER, sentence.text)
        if any(map(is_other_work, sentence.items)) and not is_handover:
            return passage[:at]
    return passage


def _without_next_topic(passage: _Passage, action: NotesItem) -> list[_Sentence]:
    """End the report of a finished action where it turns to another member's work."""
    first, *rest = passage
    task = action.outcome.text
    if not rest or progress_of(first.text, task, is_listed=False) is not Progress.DONE:
        return [*passage]
    # The empty key stands for a capitalised word that names no member.
    involved = {"", *first.people, *action.outcome.owners}

    def is_related(later: _Sentence) -> bool:
        has_link = later.words & stems(task) or mentions(_QUALIFIES, later.text)
        return later.people <= involved or bool(has_link)

    return [first, *takewhile(is_related, rest)]


def is_report(item: NotesItem) -> bool:
    """Whether an item only says how things stand, and so sets no new task."""
    is_instruction = starts_with_verb(item.text) and not _HAS_SUBJECT.match(item.text)
    if continues_task(item) or (item.has_free_status and not is_instruction):
        return True
    if not item.is_review:
        is_fact = item.is_done or mentions(rf"(?<= ){_FINITE_VERB}", item.text)
        return is_fact and not (is_instruction or gives_work(item.text))
    if item.choices and (item.is_done or item.is_open):
        return True
    if is_instruction:
        is_task = bool(item.owners) or not re.search(": | - ", item.text)
    else:
        is_task = bool(item.owners) and not _STATEMENT.search(item.text)
    return not is_task and (item.is_done or item.is_open or not item.selected)


def continues_task(item: NotesItem) -> bool:
    """Whether an item is like "Finish it", and so only says who goes on with a task."""
    return bool(_CONTINUATION.match(item.text))


def _has_continuation(text: str, item: NotesItem) -> bool:
    phrase = _CONTINUATION.match(item.text)
    return phrase is not None and mentions(phrase[0].lower(), text)


def _read_lines(
    texts: Iterable[str], items: Sequence[NotesItem], key_of: Callable[[str], str]
) -> Iterator[list[_Sentence]]:
    # Only the start of a text is stemmed, so a paragraph is taken by its sentences.
    lines = {
        line: set[str]().union(*map(stems, split_statements(line)))
        for line in islice(texts, _MAX_LINES)
    }
    sources = [_source_of(item, lines) for item in items]
    for line in lines:
        own = [item for item, each in zip(items, sources, strict=True) if each == line]
        clauses = [c for each in split_statements(line) for c in _clauses_of(each)]
        yield [
            _read_sentence(each, _without_tasks_of(clauses, each, own), key_of)
            for each in clauses
        ]


def _without_tasks_of(
    clauses: Sequence[str], clause: str, items: Sequence[NotesItem]
) -> list[NotesItem]:
    """Leave out the items that another clause has word for word, and this one not."""

    def is_elsewhere(item: NotesItem) -> bool:
        sources = [each for each in clauses if _quotes(each, item)]
        return bool(sources) and clause not in sources

    return [item for item in items if not is_elsewhere(item)]


def _clauses_of(sentence: str) -> list[str]:
    """Split a sentence that joins two reports, each with its own subject."""
    parts = (
        p for each in _NEXT_NUMBER.split(sentence) for p in split_after_result(each)
    )
    clauses = [clause for part in parts for clause in _NEXT_SUBJECT.split(part)]
    return clauses if all(map(states_progress, clauses)) else [sentence]


def _source_of(item: NotesItem, lines: dict[str, set[str]]) -> str:
    """Return the line that an item was read from."""
    words = stems(f"{item.written} {_own_words(item)} {item.remark}")
    verbatim = [line for line in lines if _quotes(line, item)]
    similar = [line for line in lines if len(words & lines[line]) * 2 > len(words)]
    found = [line for line in lines if _has_continuation(line, item)] or similar
    return max(
        found,
        key=lambda line: (line in verbatim, len(words & lines[line]), -len(line)),
        default="",
    )


def _quotes(text: str, item: NotesItem) -> bool:
    return _own_words(item).lower() in text.lower()


def _own_words(item: NotesItem) -> str:
    """Return an item's text without the topic that is added to "Review it"."""
    return _ADDED_TOPIC.sub("", item.text)


def _read_sentence(
    text: str, items: Sequence[NotesItem], key_of: Callable[[str], str]
) -> _Sentence:
    words = stems(_NO_SUBJECT.sub("", text))
    own = tuple(
        item
        for item in items
        if overlaps(stems(_own_words(item)), stems(text))
        or _has_continuation(text, item)
    )
    is_change = mentions(_ALTERS, text)
    is_new = any(map(_is_new, own)) and not is_change
    is_numbered = any(item.row for item in own)
    return _Sentence(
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
    if mentions(_ALTERS, item.text):
        return False
    return item.is_decision or not (item.numbers or is_report(item))


def _passages(line: Sequence[_Sentence]) -> Iterator[_Passage]:
    """Yield each sentence with those that continue it, if they state any progress."""
    for start, first in enumerate(line):
        if first.is_other_business:
            continue
        following = line[start + 1 : start + _MAX_SENTENCES]
        passage = [first, *takewhile(partial(_continues, first), following)]
        if any(each.has_status for each in passage[:2]):
            yield passage


def _continues(first: _Sentence, later: _Sentence) -> bool:
    """Whether a sentence belongs to a report, as "I aim for 3 May" does to a delay."""
    if cites_number(later.text):
        return False
    is_same_entry = first.cited and all(item in first.items for item in later.items)
    if not later.is_other_business or (later.items and is_same_entry):
        return True
    if any(_has_other_object(item, first) for item in later.items):
        return False
    has_no_subject = len(later.words) <= _FEW_WORDS or mentions(_PRONOUN, later.text)
    is_date = mentions(signals.DAY, later.text) and not mentions(NEXT_DATE, later.text)
    return has_no_subject and is_date and is_unfinished(first.text)


def _has_other_object(item: NotesItem, report: _Sentence) -> bool:
    """Whether a task is like "Book the room", after a report on something else."""
    task = _OBJECT.match(item.text)
    if task is None or mentions("it|them", item.text):
        return False
    return report.words.isdisjoint(stems(task[1]))


def _assign(
    passages: Sequence[_Passage], actions: Sequence[NotesItem]
) -> list[tuple[NotesItem, _Passage]]:
    """Give each action its best passage, unless that fits another action better."""
    fits = sorted(
        (
            (score, action, passage)
            for action in actions
            for score, passage in _scores(action, passages)
        ),
        key=lambda fit: -fit[0],
    )
    found: dict[tuple[int, ...], tuple[NotesItem, _Passage]] = {}
    taken: dict[_Sentence, int] = {}
    for score, action, passage in fits:
        if action.numbers not in found and taken.setdefault(passage[0], score) == score:
            found[action.numbers] = action, passage
    return [*found.values()]


def _scores(
    action: NotesItem, passages: Sequence[_Passage]
) -> Iterator[tuple[int, _Passage]]:
    """Yield the passages that may be about an action, each with its rank."""
    words = stems(action.outcome.text)
    for passage in passages:
        if passage[0].cited:
            if action.numbers in passage[0].cited:
                yield _CITED, passage
            continue
        if words.isdisjoint(passage[0].words):
            continue
        evidence = _evidence(action, passage)
        if evidence >= _ENOUGH:
            is_topic = passage[0].topic & words - _verb_of(action)
            yield evidence + _TOPIC * bool(is_topic), passage


def _evidence(action: NotesItem, passage: _Passage) -> int:
    """Return how strongly a passage points to an action."""
    first = passage[0]
    verb = _verb_of(action)
    shared = first.words & stems(action.outcome.text)
    # "The translation" names a task to translate, but "Anna sent" names nothing.
    nouns = (rf"the {stem}\w+n|{stem}\w*ions?" for stem in verb & shared)
    has_noun = any(mentions(noun, first.text) for noun in nouns)
    if not (shared - verb or has_noun) or _has_other_topic(passage, action):
        return 0
    main = main_stems(action.outcome.text) - verb
    evidence = sum(_MAIN_WORD if word in main else 1 for word in shared)
    evidence += not first.people.isdisjoint(action.outcome.owners)
    evidence += any(map(_is_listed, first.items))
    return evidence + _CHANGE * any(each.is_change for each in passage[:2])


def _is_listed(item: NotesItem) -> bool:
    return item.is_review or item.is_done or item.has_free_status


def _has_other_topic(passage: _Passage, action: NotesItem) -> bool:
    """Whether a sentence is labelled with something else: "Statistics: dropped"."""
    first, *rest = passage
    task = stems(action.outcome.text)
    rows = [item for item in first.items if item.has_free_status]
    if rows:
        return not any(overlaps(stems(row.text), task) for row in rows)
    label = _LABEL.match(first.text)
    clauses = (first, *takewhile(lambda each: each.text[:1].islower(), rest))
    if label is None or any(any(each.people) for each in clauses):
        return False
    subject = _SUBJECT.match(first.text, label.end())
    named = stems(f"{label[1]} {subject[1] if subject else ''}")
    return named.isdisjoint(task)


def _verb_of(action: NotesItem) -> set[str]:
    task = action.outcome.text
    return stems(task.partition(" ")[0]) if starts_with_verb(task) else set()
