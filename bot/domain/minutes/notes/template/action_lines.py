"""Read a line under "Action:", which is known to state one or more tasks."""

import re
from calendar import month_name
from collections.abc import Iterator
from dataclasses import replace
from itertools import islice

from bot.domain.common import dates
from bot.domain.common.capitals import CAPITAL, CAPITALISED
from bot.domain.group.owners import OwnerIndex
from bot.domain.minutes.notes.actions import (
    MONTH_OF_EVENT,
    OPEN_CLAUSE,
    ActionReader,
    as_sentence,
)
from bot.domain.minutes.notes.models import ProposedAction
from bot.domain.minutes.notes.vocabulary import FEW

# Other ways to write what the shared reader knows.
_SYNONYMS = {
    r"^I(?: will|['\u2019]ll| to) ": "",
    r"^(?:Members|Clusters|Partners)(?= to | will |:)": "All",
    rf"^((?:{CAPITALISED} |and |clusters? ){{1,3}})ha(?:s|ve) to ": r"\1to ",
    r"\bResp\.?:": "Responsible:",
    r"(?<=[.,;] )Date:": "Deadline:",
    r"\bwithin (?=\d\d?[./]\d)": "by ",
    r"(?<=\d),? (?:h\.?|at) \d\d?[.:]\d\d\.?$": "",
}
_NEXT_TASK = re.compile(
    rf"(?:(?<=\.)|;|,? and(?= \w+(?: [A-Z]\w+)? will )) (?={CAPITAL})"
)
_ALL_EXCEPT = re.compile(r"(?i)((?:all|every\w*)(?: \w+)?) \(?(?:except|but)(?: for)? ")
_LOOSE_DEADLINE = re.compile(r"(?i)(?:until|till?|within) .+")
_MONTH = "|".join(month_name[1:])
_POSSIBLE_DEADLINE = re.compile(
    rf"(?:\b\d\d?[./]\d\d?|(?:\bfor \d\d?|(?<=, )[\w ]+) (?:{_MONTH}))$"
)
# Such an object could belong to any topic.
_GENERIC = (
    "(?:text|name|draft|version|proposal|quote|date|link|reminder|comment|idea|option"
    "|example|paragraph|offer)s?|copies|feedback|input"
)
_VAGUE = re.compile(
    r"\w+(?: (?:it|them)\b.*| this(?: \w+)?| th(?:ese|ose)|(?: \w+){1,3} of it)?"
    r"|Do (?:so|that)|Take care of (?:this|that)|Ask around|Find out"
    r"|\w+(?: for)? one|(?:Deal with|Look into) (?:it|them|this)"
    r"|\w+ (?:him|her)(?: (?:to|for|the|an?|our) .*)?"
    r"|(?:Ask|Call|Contact) (?:his|her|their|our) \w+"
    rf"|\w+(?: (?:an?|the|their|some|\d+|{FEW}))?"
    rf"(?: (?:short|first|new|final|possible))? (?:{_GENERIC})"
)
_MAX_NAME_WORDS = 10
_MAX_TASKS = 12


def read_tasks(line: str, reader: ActionReader) -> list[ProposedAction]:
    """Return a line's actions. An unreadable deadline is kept as ``due_text``."""
    line = reader.people.with_author(line)
    for source, usual in _SYNONYMS.items():
        line = re.sub(source, usual, line)
    actions = (each for part in _tasks(line, reader) for each in reader.read_all(part))
    return [_with_deadline(action, reader) for action in actions]


def _tasks(line: str, reader: ActionReader) -> Iterator[str]:
    """Split a line where a sentence starts with another known owner."""
    start = 0
    for gap in islice(_NEXT_TASK.finditer(line), _MAX_TASKS):
        first = reader.read(line[start : gap.start()])
        owners, _ = reader.people.leading(line[gap.end() :])
        is_known = owners and all(map(reader.people.is_known, owners))
        is_whole = " " in first.text and not OPEN_CLAUSE.search(first.text)
        if is_known and first.owners and is_whole:
            yield line[start : gap.start()]
            start = gap.end()
    yield line[start:]


def _with_deadline(action: ProposedAction, reader: ActionReader) -> ProposedAction:
    if MONTH_OF_EVENT.search(action.text):
        return action
    if action.due is None:
        found = dates.find(action.text, dates.DateContext(day=reader.held_on)).reading
        words = _POSSIBLE_DEADLINE.findall(action.text) or [
            found.words if found else ""
        ]
        return replace(action, due_text=words[0].strip(", "))
    if _LOOSE_DEADLINE.fullmatch(action.due_text):
        text = action.text.removesuffix(action.due_text.rstrip("."))
        return replace(action, text=as_sentence(text))
    return action


def with_topic(action: ProposedAction, agenda_item: str) -> ProposedAction:
    """Add the agenda item to a task such as "Submit", which says nothing in a list."""
    is_other = agenda_item not in action.text
    if is_other and action.owners and _VAGUE.fullmatch(action.text):
        return replace(action, text=f"{action.text} ({agenda_item})")
    return action


def without_exception(
    text: str, group: OwnerIndex | None
) -> tuple[str, tuple[str, ...]]:
    """Split "All except Porto to…" into "All to…" and that cluster's key."""
    found = _ALL_EXCEPT.match(text)
    if not (found and group):
        return text, ()
    rest = text[found.end() :]
    for word in reversed([*re.finditer(r"[^\s:)]+", rest)][:_MAX_NAME_WORDS]):
        if keys := clusters_named(rest[: word.end()], group):
            return found[1] + rest[word.end() :].removeprefix(")"), keys
    return text, ()


def clusters_named(names: str, group: OwnerIndex) -> tuple[str, ...]:
    """Return the clusters' keys if a text consists only of their or members' names."""
    owners = [match.owner for match in group.resolve_each(names)]
    keys = tuple(each.cluster.key for each in owners if each and each.cluster)
    return keys if len(keys) == len(owners) else ()
