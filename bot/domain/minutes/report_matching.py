"""Match each open action with the passage that is most likely about it."""

import re
from collections.abc import Iterator, Sequence
from itertools import takewhile

from bot.domain.minutes.drafts import NotesItem
from bot.domain.minutes.notes.vocabulary import mentions
from bot.domain.minutes.report_clauses import is_qualified
from bot.domain.minutes.report_items import verb_of
from bot.domain.minutes.report_passages import Passage, Sentence
from bot.domain.minutes.task_results import FINISHED, states_result
from bot.domain.minutes.task_words import (
    main_stems,
    names_object,
    names_other_part,
    names_task,
    overlaps,
    spelled_out,
    stems,
)

# Points of evidence. Any other word, the owner and a place in a review give one each.
_MAIN_WORD = 2
_CHANGE = 2
_TOPIC = 2
# A sentence with a status is a better start than one that only shares words.
_STATUS = 3
_ENOUGH = 2
# An action's number or full title outranks any other evidence.
_CITED = 100
_AS_NOUN = (
    r"the {stem}(?:\w+n|is|\w*ing(?! (?!any ?more|now)\w))"
    r"|{stem}\w*ions?|^{stem}\w*ing (?:by|is|was)"
    r"|^(?:the|both|all) {stem}\w* (?:is|are|was|were)"
)
_LABEL = re.compile(r"(\w+(?: \w+){1,3}): ")
_SUBJECT = re.compile(r"the (\w+(?: \w+){0,2}?) (?:is|are|was|were|has|have) ")
_SUBJECT_OF_STATE = re.compile(
    r"(?:Both |All )?(\w+(?: \w+){0,3}?)"
    rf"(?:(?::| -) \w+\W*$| (?i:ok)\W*$| will be | (?:is|are) {FINISHED}\W*$)"
)


def assign(
    passages: Sequence[Passage], actions: Sequence[NotesItem]
) -> list[tuple[NotesItem, Passage]]:
    """Give each action its best passage, unless that fits another action better."""
    fits = sorted(
        (
            (score, action, passage)
            for action in actions
            for score, passage in _scores(action, passages)
        ),
        key=lambda fit: -fit[0],
    )
    found: dict[tuple[int, ...], tuple[NotesItem, Passage]] = {}
    taken: dict[Sentence, int] = {}
    for score, action, passage in fits:
        if action.numbers not in found and taken.setdefault(passage[0], score) == score:
            found[action.numbers] = action, passage
    return [*found.values()]


def _scores(
    action: NotesItem, passages: Sequence[Passage]
) -> Iterator[tuple[int, Passage]]:
    """Yield the passages that may be about an action, each with its rank."""
    words = stems(action.outcome.text)
    for passage in passages:
        if passage[0].citations:
            if action.numbers in passage[0].citations:
                yield _CITED, passage
            continue
        if words.isdisjoint(passage[0].words):
            continue
        evidence = evidence_for(action, passage)
        if evidence >= _ENOUGH:
            is_topic = passage[0].topic & words - verb_of(action)
            rank = evidence + _TOPIC * bool(is_topic)
            rank += _STATUS * passage[0].has_status
            yield rank, passage


def evidence_for(action: NotesItem, passage: Passage) -> int:
    """Return how strongly a passage points to an action."""
    first = passage[0]
    verb = verb_of(action)
    shared = first.words & stems(action.outcome.text)
    # "The translation" names a task to translate, but "Anna sent" names nothing.
    nouns = (_AS_NOUN.format(stem=stem) for stem in verb & shared)
    has_noun = any(mentions(noun, spelled_out(first.text)) for noun in nouns)
    if not (shared - verb or has_noun) or _has_other_topic(passage, action):
        return 0
    if names_other_part(first.text, action.outcome.text):
        return 0
    main = main_stems(action.outcome.text) - verb
    evidence = sum(_MAIN_WORD if word in main else 1 for word in shared)
    evidence += not first.people.isdisjoint(action.outcome.owners)
    evidence += any(map(_is_listed, first.items)) or _is_its_subject(first, action)
    return evidence + _CHANGE * any(each.is_change for each in passage[:2])


def _is_its_subject(sentence: Sentence, action: NotesItem) -> bool:
    """Whether a sentence is like "The flyer will be late", or states its result."""
    task = action.outcome.text
    subject = _SUBJECT_OF_STATE.match(sentence.text)
    is_subject = subject is not None and names_task(subject[1], task)
    return is_subject or states_result(sentence.text, task)


def _is_listed(item: NotesItem) -> bool:
    return item.is_review or item.is_done or item.has_free_status


def _has_other_topic(passage: Passage, action: NotesItem) -> bool:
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
    remark = first.text[label.end() :]
    is_wider_topic = names_object(remark, action.outcome.text)
    return named.isdisjoint(task) and (is_qualified(first.text) or not is_wider_topic)
