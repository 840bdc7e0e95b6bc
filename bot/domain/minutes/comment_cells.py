"""Find another owner or due date in a comment on an action."""

import re
from calendar import month_name
from collections.abc import Callable, Iterator
from dataclasses import replace
from datetime import date, timedelta
from functools import partial
from itertools import chain

from bot.domain.minutes.drafts import NotesItem
from bot.domain.minutes.history import History
from bot.domain.minutes.imports import ItemValues
from bot.domain.minutes.named_handovers import named_taker
from bot.domain.minutes.notes.due_dates import read_due
from bot.domain.minutes.notes.signals import ABSENCE, CHANGE, EXTENSION, HANDOVER
from bot.domain.minutes.notes.vocabulary import PARTICIPLE, mentions

# In prose, "she is on leave in May" is more usual than "she will finish in May".
_NO_DEADLINE = re.compile(
    rf"(?<! it )(?<! them )\bin (?:{'|'.join(month_name[1:])})\b(?! \d\d?\b)"
    r"|\b(?:last|since) \w+day|\bwill be discussed\b[^,.;]*"
    rf"|\b{ABSENCE}\b(?:(?! so )[^,.;])*"
)
_UNTIL_NEXT_MEETING = "(?:to|until|till|by|before) (?:the )?next (?:meeting|time|call)"
_SPACED_DATE = re.compile(r"\b(\d\d?\.) (\d\d?\.)")
_GIVER = re.compile(
    r"\bover (?:\w+ ){,5}?from ([\w-]+)|\b([\w-]+) (?:will hand|hands|handed) "
)
_MAX_WORDS = 60
_SHORT_WORD = 3
_MAX_DATE_WORDS = 4
# A later reading of "asked in March" is more likely a day in the past.
_AHEAD = timedelta(days=270)
_DONE_ON = re.compile(
    rf"(?i)(?!expected|planned|promised){PARTICIPLE} [^,;.]*\b(?:on|last) \w+day\W*"
)
_SENTENCE_END = re.compile(r"\. (?=[A-Z]\w* \w+ \w)")
_WORD = re.compile(r"\w[\w./-]*")
_STARTS_DATE = re.compile(r"\d|[A-Z]|end|mid|early|next|\w+day")


def with_hints(
    item: NotesItem, history: History, key_of: Callable[[str], str]
) -> NotesItem:
    """Note what a comment says that differs from the row; ``key_of`` finds a member."""
    if not (item.comment and item.numbers) or item.is_done:
        return item
    is_past = _DONE_ON.fullmatch(item.comment) and not mentions(CHANGE, item.comment)
    due = None if is_past else max(coming_days(item, history), default=None)
    known = set(item.outcome.owners)
    known |= {history.cluster_of.get(key, "") for key in known}
    # Beside an action for all clusters, a name says who has finished.
    keys = [*map(key_of, () if item.is_copy else _possible_owners(item, key_of))]
    givers = {key_of(a or b) for a, b in _GIVER.findall(item.comment)} - {""}
    # Someone who doesn't have the action can only be handing over other work.
    is_own = all(known & {key, history.cluster_of.get(key)} - {""} for key in givers)
    takers = keys if is_own or not known else []
    owners = [key for key in takers if key and key not in known][:1]
    staying = [key for key in item.outcome.owners if key not in keys]
    if owners and len(staying) < len(item.outcome.owners):  # "takes over from Clara"
        owners += staying
    # A cell that was overwritten, or an earlier answer, has settled its field.
    hinted = ItemValues(
        owners=() if item.owners else tuple(owners),
        due=None if item.due or due == item.outcome.due else due,
    )
    return replace(item, hinted=hinted)


def _possible_owners(item: NotesItem, key_of: Callable[[str], str]) -> list[str]:
    """Return a comment's capitalised words, the likeliest new owner first."""
    verb = re.escape(item.outcome.text.partition(" ")[0])
    takes_it = rf"{HANDOVER}|(?:will {verb}|{verb}s) (?:it|them)"
    before, *after = re.split(rf"(?i)\b(?=(?:{takes_it})\b)", item.comment, maxsplit=1)
    taker = named_taker(item.comment, item, key_of)
    if not (after or taker or item.entry):  # prose names people for many other reasons
        return []
    handover, *later = _SENTENCE_END.split("".join(after))
    # A later sentence may be about something else: "Jo will finish it. Al is in Riga".
    related = filter(partial(mentions, f"{takes_it}|it|them|this"), later)
    rest = " ".join([handover, *related])
    words = [*taker.split(), *reversed(_WORD.findall(before)), *_WORD.findall(rest)]
    if item.comment.islower():  # short words could be mistaken for country codes
        words = [word.title() if word[_SHORT_WORD:] else word for word in words]
    return [
        word.rstrip(".") for word in words if word[0].isupper() or word in {"me", "me."}
    ][:_MAX_WORDS]


def coming_days(item: NotesItem, history: History) -> Iterator[date]:
    """Yield the days in the coming months that an item's comment names."""
    text = item.comment if item.entry else _NO_DEADLINE.sub("", item.comment)
    text = _SPACED_DATE.sub(r"\1\2", text)
    words = [word.rstrip(".") for word in _WORD.findall(text)[:_MAX_WORDS]]
    held_on = history.blank.at.date()
    days = chain(_days_in(words, held_on), _relative_days(item, history))
    return (day for day in days if held_on < day < held_on + _AHEAD)


def _relative_days(item: NotesItem, history: History) -> Iterator[date]:
    """Yield the day that "to the next meeting" or "by two weeks" means."""
    if history.default_due and mentions(_UNTIL_NEXT_MEETING, item.comment):
        yield history.default_due
    if delay := re.search(rf"(?i)\b{EXTENSION}\b", item.comment):
        start = max(history.blank.at.date(), item.outcome.due or date.min)
        if day := read_due(f"in {delay[1] or delay[2] or 1} {delay[3]}s", start):
            yield day


def _days_in(words: list[str], held_on: date) -> Iterator[date]:
    start = 0
    while start < len(words):
        longest = _MAX_DATE_WORDS if _STARTS_DATE.match(words[start]) else 0
        for end in range(min(start + longest, len(words)), start, -1):
            phrase = " ".join(words[start:end])
            if not phrase.isdigit() and (day := read_due(phrase, held_on)):
                yield day
                start = end - 1
                break
        start += 1
