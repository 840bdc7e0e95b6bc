"""Tell a settled postponement or handover from one that needs a question."""

import re
from dataclasses import replace
from itertools import dropwhile

from bot.domain.minutes.comment_cells import coming_days
from bot.domain.minutes.drafts import NotesItem
from bot.domain.minutes.history import History
from bot.domain.minutes.imports import ItemValues
from bot.domain.minutes.notes import assent
from bot.domain.minutes.notes.phrases import any_of
from bot.domain.minutes.notes.prose import split_statements
from bot.domain.minutes.notes.signals import (
    DAY,
    EXTENSION,
    HANDOVER,
    NEW_OWNER,
    is_question,
)
from bot.domain.minutes.notes.vocabulary import HEDGE, mentions
from bot.domain.minutes.notes.word_features import IsMember
from bot.domain.minutes.progress_estimates import sets_deadline
from bot.domain.minutes.task_results import results_of
from bot.domain.minutes.task_words import stems

_MOVES = r"(?:mov|push|postpon|extend|prolong|slip|shift|delay|defer)\w*"
_ABOUT_TASK = any_of(rf"""{_MOVES}, held over, it, them, rest, (?<!no )time, give,
    gave, given""")
_PROMISE = r"(?:will|ll) (?:\w+ (?:it|them)|be)(?: sent(?: out)?| ready| done)?"
# "Until" alone is not enough: "Anna is on leave until 3 May".
_BEFORE_DEADLINE = any_of(rf"""(?<!back )by, due, now, becomes, deadline, not yet,
    latest, target, eta, (?:new|revised|with) (?:date|term|time), {_MOVES} on,
    {_ABOUT_TASK},?(?: \w+){{0,3}} (?:to|until|till|within|before),
    (?:needs?|has|gets) (?:until|till), we (?:said|set|fix(?:ed)?|noted)(?: for)?,
    {_PROMISE}(?: on| for| before)?,
    (?:leave it|(?:aim|promis|expect)\w*(?: \w+){{0,4}}) (?:for|on|at)""")
_DEADLINE = (
    rf"{_BEFORE_DEADLINE}[:,]?(?: is| of)?(?: the)?(?: next)? "
    rf"(?:{DAY}|\d\d?(?:st|nd|rd)|\w+ \d\d?|\w+day|end|meeting)"
    rf"|(?:needs? )?{EXTENSION}"
)
_UNSETTLED = any_of(rf"""{HEDGE}, if, unless, whether, could(?! not), would, should,
    may (?!\d)\w+, (?:goes to|now with) \w+ for (?:comment|review|approval|check)\w*,
    (?:wonder|refus|declin|reject)\w*,
    (?:not|cannot|never|\w+n.t)(?: be| been)? (?:{_MOVES}|(?:tak|hand|pass)\w+)""")
_REQUEST = r"(?:propos|suggest)e?[sd]?|offer(?:ed|s to)|ask(?:s|ed)?|wants?"
_GRANTED = any_of(rf"""gave, given, granted, accepted, agreed, said yes,
    \w+{assent.AT_END}, (?<=[,] )(?:\w+ ){{0,3}}(?:moves|slips) to""")
_SUBJECT = re.compile(
    r"(?i)\b(?:the|our|his|her|their) (\w+(?: \w+)??) (?:is|are|was|were|has|have|will)"
    r" [^,.;]*\d"
)
_BARE_SUBJECT = re.compile(
    r"(?i)(?:^|[.;] )(?!now |it |this )(\w+) (?:is |was )?(?:moved|postponed|due) "
    r"(?:to |until |\d)"
)
_WORDS_AFTER_THE = re.compile(r"(?i)\bthe (\w+(?: \w+)?)")
_PART_OF_TASK = "date deadline term rest"


def with_plain_changes(
    item: NotesItem, history: History, is_member: IsMember
) -> NotesItem:
    """Apply the hints from a report such as "Moved to 1 March" or "Jo takes over"."""
    sentences = split_statements(item.comment)
    change = " ".join(dropwhile(_states_no_change, sentences))
    is_deadline = mentions(_DEADLINE, change)
    if item.hinted.due and not is_deadline:
        is_deadline = sets_deadline(item.comment, item.outcome.text, is_member)
        change = change or sentences[-1]
    if not change or _is_unsettled(change):
        return item
    if any(_is_about_other_work(each, item) for each in sentences):
        return item
    # "The room is booked, but moved to 3 May" may be finished work.
    if mentions(f"(?:is|are|been) (?:{results_of(item.outcome.text)})", change):
        return item
    if item.hinted.due and not (is_deadline and _is_own_date(change, item, history)):
        return item
    return replace(
        item,
        owners=item.hinted.owners,
        due=item.hinted.due,
        hinted=ItemValues(),
        report=item.comment,
    )


def _is_unsettled(change: str) -> bool:
    is_pending = mentions(_REQUEST, change) and not mentions(_GRANTED, change)
    return is_question(change) or is_pending or mentions(_UNSETTLED, change)


def _is_about_other_work(sentence: str, item: NotesItem) -> bool:
    """Whether a sentence is like "Jo is now responsible for the budget"."""
    first_clause = sentence.partition(",")[0]
    subjects = " ".join(_WORDS_AFTER_THE.findall(first_clause))
    if not (subjects and mentions(NEW_OWNER, sentence)):
        return False
    return stems(subjects).isdisjoint(stems(item.outcome.text))


def _states_no_change(sentence: str) -> bool:
    return not mentions(f"{_DEADLINE}|{HANDOVER}", sentence)


def _is_own_date(change: str, item: NotesItem, history: History) -> bool:
    """Whether a report's only date is the task's, unlike "The fair moved to 3 May"."""
    own = stems(f"{item.outcome.text} {_PART_OF_TASK}")
    subjects = (*_SUBJECT.findall(change), *_BARE_SUBJECT.findall(change))
    is_own = all(stems(subject) & own for subject in subjects)
    has_one_date = len({*coming_days(item, history)}) == 1
    return is_own and has_one_date
