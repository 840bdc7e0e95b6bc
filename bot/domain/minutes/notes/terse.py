"""Read an entry that is only a subject, an owner and a date, in any order."""

import re
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from datetime import date

from bot.domain.minutes.notes.models import ProposedAction
from bot.domain.minutes.notes.people import (
    NameRecogniser,
    is_usual_topic,
    starts_with_verb,
)
from bot.domain.minutes.notes.vocabulary import TAKES_PEOPLE, mentions

# Between the parts of "Flyer, Anna, 3 March", "Flyer (Anna) by 3 March" and the like.
_SEPARATOR = re.compile(r"[\])]?[,;:\])] | [-\u2013\u2014/>] | [\[(]| (?=by |until )")
_OWNER_THEN_DATE = re.compile(r"(\D+) (\d.*|(?i:asap))")
_NEXT_ENTRY = re.compile("[,;] ")
_OWNER_AND_TOPIC = re.compile(
    r"(?P<owner>\w+(?: (?:and|[+&]) \w+)?) "
    r"(?P<task>(?P<noun>[a-z]+)(?: (?:by|until) [\w ./]+)?)\.?"
)
_TOPIC_AND_OWNER = re.compile(
    r"(?P<task>(?P<noun>[a-z]+)) [-\u2013\u2014] (?P<owner>\w+)\.?"
)


def with_listed_owner(
    action: ProposedAction,
    people: NameRecogniser,
    read_due: Callable[[str], date | None],
) -> ProposedAction:
    """Read "Flyer, Anna, 3 March"; return any other action as it is."""
    parts = list(_parts(action.text, people))
    names = [part for part in parts if people.is_person(part)]
    days = [part for part in parts if part not in names and read_due(part)]
    tasks = [p for p in parts if p not in {*names, *days} and p.lower() != "asap"]
    if parts[1:2] == names and _has_topic(tasks):
        tasks = [": ".join(tasks)]  # "Fair - Anna - print the flyer"
    if not len(names) == len(tasks) == 1 or days[1:]:
        return action
    task = tasks[0]
    owners = people.names(names[0])
    if action.owners not in {(), owners}:
        return action
    if people.is_person(task.rpartition(" ")[2]):  # "Call Jo, Anna, 3 May"
        return action
    if days:
        action = replace(action, due=read_due(days[0]), due_text=days[0])
    elif action.text == f"{task}, {names[0]}" and mentions(TAKES_PEOPLE, task):
        return action
    return replace(action, text=task, owners=owners)


def with_owner_labels(text: str, people: NameRecogniser) -> str:
    """Rewrite "Anna flyer, budget - Piet" as "Anna: flyer; Piet: budget"."""
    entries = [_with_owner_label(each, people) for each in _NEXT_ENTRY.split(text)]
    return "; ".join(entries) if all(entries) else text


def _with_owner_label(entry: str, people: NameRecogniser) -> str:
    match = _OWNER_AND_TOPIC.fullmatch(entry) or _TOPIC_AND_OWNER.fullmatch(entry)
    if match and is_usual_topic(match["noun"]) and people.is_person(match["owner"]):
        return f"{match['owner']}: {match['task']}"
    return ""


def _has_topic(tasks: Sequence[str]) -> bool:
    """Whether these are one word or two, and then what is to be done about them."""
    topic, *rest = tasks or [""]
    if len(rest) != 1 or topic.count(" ") > 1:
        return False
    return starts_with_verb(rest[0]) or is_usual_topic(topic)


def _parts(text: str, people: NameRecogniser) -> Iterator[str]:
    for part in _SEPARATOR.split(text, maxsplit=3):
        both = _OWNER_THEN_DATE.fullmatch(part)
        yield from both.groups() if both and people.is_person(both[1]) else [part]
