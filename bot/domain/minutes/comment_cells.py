"""Find another owner or due date in a comment on an action."""

import re
from calendar import month_name
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date, timedelta
from itertools import islice, pairwise

from bot.domain.minutes.drafts import NotesItem
from bot.domain.minutes.history import History
from bot.domain.minutes.imports import ItemValues
from bot.domain.minutes.notes.actions import read_due
from bot.domain.minutes.notes.duplicates import keywords
from bot.domain.minutes.notes.models import MAX_ITEM_LENGTH
from bot.domain.minutes.notes.prose import NEXT_DATE, split_statements
from bot.domain.minutes.notes.vocabulary import PARTICIPLE, mentions

_HANDOVER = (
    r"(?:tak\w+|took|hand\w*) (?:\w+ ){0,3}?over|reassigned"
    "|instead of (?:me|him|her)|continues? with (?:it|this)"
)
CHANGE = (
    rf"{_HANDOVER}|postpon\w+|delayed|pushed|slipped|"
    "extended|moved|new (?:date|deadline)|needs? (?:until|till)|more time|try again"
)
_DEADLINE = r"deadline|(?:by|before|until) (?:the )?(?:\d\w*|\w+day|end)"
# Dates say nothing about the subject, and "not" has the same stem as "note".
_NO_SUBJECT = re.compile(rf"\bnot\b|\b\d\d? (?:{'|'.join(month_name[1:])})\b")
_MAX_WORDS = 60
_MAX_LINES = 50
_MAX_DATE_WORDS = 4
# A later reading of "asked in March" is more likely a day in the past.
_AHEAD = timedelta(days=270)
_DONE_ON = re.compile(
    rf"(?i)(?!expected|planned|promised){PARTICIPLE} [^,;.]*\b(?:on|last) \w+day\W*"
)
_WORD = re.compile(r"\w[\w./-]*")
_STARTS_DATE = re.compile(r"\d|[A-Z]|end|mid|early|next")


def with_hints(
    item: NotesItem, history: History, key_of: Callable[[str], str]
) -> NotesItem:
    """Note what a comment says that differs from the row; ``key_of`` finds a member."""
    if not (item.comment and item.numbers) or item.is_done:
        return item
    words = [word.rstrip(".") for word in _WORD.findall(item.comment)[:_MAX_WORDS]]
    is_past = _DONE_ON.fullmatch(item.comment) and not mentions(CHANGE, item.comment)
    due = None if is_past else _latest_day(words, history.blank.at.date())
    known = set(item.outcome.owners)
    known |= {history.cluster_of.get(key, "") for key in known}
    # Beside an action for all clusters, a name says who has finished.
    keys = [*map(key_of, () if item.is_copy else _possible_owners(item))]
    owners = [key for key in keys if key and key not in known][:1]
    staying = [key for key in item.outcome.owners if key not in keys]
    if owners and len(staying) < len(item.outcome.owners):  # "takes over from Clara"
        owners += staying
    # A cell that was overwritten, or an earlier answer, has settled its field.
    hinted = ItemValues(
        owners=() if item.owners else tuple(owners),
        due=None if item.due or due == item.outcome.due else due,
    )
    return replace(item, hinted=hinted)


def find_comments(
    items: Sequence[NotesItem], text: str, reports: Mapping[str, int] | None = None
) -> Iterator[NotesItem]:
    """Return the actions that a sentence may postpone or hand over, with its words.

    ``reports`` has the lines that are known to report on an action, with its index.
    """
    reports = reports or {}
    lines = (
        line for line in text.split("\n") if line in reports or mentions(CHANGE, line)
    )
    comments: dict[int, str] = {}
    for line in islice(lines, _MAX_LINES):
        subject = [reports[line]] if line in reports else []
        sentences = split_statements(line[:MAX_ITEM_LENGTH].strip(" -*•◦"))
        for before, sentence in pairwise(["", *sentences]):
            if mentions(NEXT_DATE, sentence):
                continue
            if mentions(CHANGE, sentence):
                found = best_fit(items, sentence) or best_fit(items, before) or subject
            else:
                found = subject if mentions(_DEADLINE, sentence) else []
            for at in found:
                comments[at] = f"{comments.get(at, '')} {sentence}".strip()
    return (replace(items[at], comment=words) for at, words in comments.items())


def best_fit(items: Sequence[NotesItem], sentence: str) -> list[int]:
    """Return the indexes of the actions that share the most words with a sentence."""
    sentence = _NO_SUBJECT.sub("", sentence)
    words = keywords(sentence)
    # A name counts for less: "Clara said" isn't about "Send the logo to Clara".
    ordinary = keywords(" ".join(filter(str.islower, sentence.split())))
    titles = (keywords(item.outcome.text) for item in items)
    scores = [len(words & title) + len(ordinary & title) for title in titles]
    return [at for at, score in enumerate(scores) if 0 < score == max(scores)]


def _possible_owners(item: NotesItem) -> list[str]:
    """Return a comment's capitalised words, those before "takes over" first."""
    before, *after = re.split(rf"(?i)\b(?:{_HANDOVER})\b", item.comment, maxsplit=1)
    if not (after or item.entry):  # prose names people for many other reasons
        return []
    words = [*reversed(_WORD.findall(before)), *_WORD.findall("".join(after))]
    return [word.rstrip(".") for word in words if word[0].isupper()][:_MAX_WORDS]


def _latest_day(words: list[str], held_on: date) -> date | None:
    """Return the last day in the coming months that the words name."""
    days = []
    start = 0
    while start < len(words):
        longest = _MAX_DATE_WORDS if _STARTS_DATE.match(words[start]) else 0
        for end in range(min(start + longest, len(words)), start, -1):
            phrase = " ".join(words[start:end])
            if not phrase.isdigit() and (day := read_due(phrase, held_on)):
                days.append(day)
                start = end - 1
                break
        start += 1
    return max((day for day in days if held_on < day < held_on + _AHEAD), default=None)
