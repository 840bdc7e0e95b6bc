"""Tell the items that only say how things stand from those that set a task."""

import re

from bot.domain.minutes.completion import states_progress
from bot.domain.minutes.drafts import NotesItem
from bot.domain.minutes.notes import signals
from bot.domain.minutes.notes.people import starts_with_verb
from bot.domain.minutes.notes.prose import gives_work
from bot.domain.minutes.notes.vocabulary import mentions
from bot.domain.minutes.task_words import is_subject_of, stems

_FINITE_VERB = rf"(?:{signals.PAST}|is|are|was|were|ha(?:s|ve|d))"
_STATES_FACT = rf"(?<= ){_FINITE_VERB}|^(?:did|has|have|could) ?n[o'\u2019]t"
_STATEMENT = re.compile(
    rf"(?i)(?:^(?:\w+ ){{0,3}}| [-\u2013\u2014] ){_FINITE_VERB}\b| (?:is|was) |[.:] \w"
)
# The first word may be a noun: "List of courses: ...", "Call for papers was sent".
_HAS_SUBJECT = re.compile(r"\w+ (?:for|of) \w+(?: is| was|:) ")
_LABELLED_PROMISE = re.compile(r"[^:]{1,60}: will be \w+")
# Such a task has no object of its own, at most the topic that it was found under.
_CONTINUATION = re.compile(
    r"(?:Do|Finish|Complete|Have)(?: it| them)?(?: instead)?(?= \(| of |$)"
    r"|Deliver(?= \(|$)|Pick (?:it|this|that) up(?= again)"
    r"|Keep (?:on )?\w+ing(?= \(|$)"
    r"|Get (?=until |till |\w+ more (?:week|month)|another (?:week|month))"
)
_LABELLED_ENTRY = re.compile(
    r"(\w+(?: \w+){0,2})(?: \([^()]+\))?(?::| [-\u2013\u2014]) (.+)"
)
# "Flyer printed".
_RESULT = re.compile(rf"(\w+(?: \w+){{0,3}}) ({signals.PAST})")
_NEXT_PART = re.compile(r"[,;.] | [-\u2013\u2014] ")
_BARE_VERB = re.compile(r"(\w+)(?: it| them)?(?: \([^()]+\))?")


def sets_task(item: NotesItem) -> bool:
    """Whether an item is an instruction with a subject of its own."""
    goes_on = continues_task(item) or mentions(f"^{signals.CHANGE}", item.text)
    return _is_instruction(item) and " " in item.text and not goes_on


def _is_instruction(item: NotesItem) -> bool:
    return starts_with_verb(item.text) and not _HAS_SUBJECT.match(item.text)


def is_report(item: NotesItem) -> bool:
    """Whether an item only says how things stand, and so sets no new task."""
    is_instruction = _is_instruction(item)
    if continues_task(item) or (item.has_free_status and not is_instruction):
        return True
    if _LABELLED_PROMISE.match(item.text):
        return True
    if not item.is_review:
        is_fact = item.is_done or mentions(_STATES_FACT, item.text)
        return is_fact and not (is_instruction or gives_work(item.text))
    if item.choices and (item.is_done or item.is_open or item.has_free_status):
        return True
    if is_instruction:
        is_task = bool(item.owners) or not re.search(r": | [-\u2013\u2014] ", item.text)
    else:
        is_task = bool(item.owners) and not _STATEMENT.search(item.text)
    return not is_task and (item.is_done or item.is_open or not item.selected)


def is_mere_guess(item: NotesItem) -> bool:
    """Whether no rule takes a sentence for a task, so that it is only suggested."""
    return item.is_suggestion and not item.warning


def is_status_of(item: NotesItem, action: NotesItem) -> bool:
    """Whether an item is only some of an action's words, and then how that stands."""
    task = action.outcome.text
    is_other_owner = item.owners and set(item.owners).isdisjoint(action.outcome.owners)
    if item.is_decision or item.due or (item.is_done and is_other_owner):
        return False
    if item.row is not None:
        is_unlinked = item.has_free_status and not item.numbers
        return is_unlinked and is_subject_of(item.text, task)
    subject, remark = _subject_and_remark(item)
    if not is_subject_of(subject, task) or _may_set_task(item, remark):
        return False
    return item.is_done or states_progress(f"{subject}: {remark}") or _is_clause(remark)


def _may_set_task(item: NotesItem, remark: str) -> bool:
    """Whether a remark has an instruction, or goes on to work for an owner."""
    has_more = gives_work(remark) or ": " in remark
    has_instruction = any(map(starts_with_verb, _NEXT_PART.split(remark)))
    return has_instruction or (bool(item.owners) and has_more)


def _is_clause(remark: str) -> bool:
    """Whether a remark has a subject and then a verb, as in "the bank pays half"."""
    verbs = (word for word in remark.split()[1:3] if word.endswith("s"))
    return any(starts_with_verb(verb.removesuffix("s")) for verb in verbs)


def _subject_and_remark(item: NotesItem) -> tuple[str, str]:
    """Split an entry after its label, which may have been taken for an owner."""
    if item.written and not (item.owners or item.candidates or item.newcomers):
        return item.written, item.text
    if entry := _LABELLED_ENTRY.fullmatch(item.text) or _RESULT.fullmatch(item.text):
        return entry[1], entry[2]
    is_subject = item.is_done and not (item.numbers or sets_task(item))
    return item.text if is_subject else "", ""


def continues_task(item: NotesItem) -> bool:
    """Whether an item is like "Finish it", and so only says who goes on with a task."""
    return bool(_CONTINUATION.match(item.text))


def repeats_verb(item: NotesItem, action: NotesItem) -> bool:
    """Whether an item only has an action's owner and verb, like "Send (Figures)"."""
    bare = _BARE_VERB.fullmatch(item.text)
    if bare is None or not stems(bare[1]) & verb_of(action):
        return False
    return action.is_copy or not set(item.owners).isdisjoint(action.outcome.owners)


def has_continuation(text: str, item: NotesItem) -> bool:
    """Whether a text has the words of an item such as "Finish it"."""
    phrase = _CONTINUATION.match(item.text)
    return phrase is not None and mentions(phrase[0].lower(), text)


def verb_of(action: NotesItem) -> set[str]:
    """Return the stem of a task's verb, if it begins with one."""
    task = action.outcome.text
    return stems(task.partition(" ")[0]) if starts_with_verb(task) else set()
