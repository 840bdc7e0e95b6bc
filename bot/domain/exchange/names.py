"""The identifiers a file may use: its own and those the group has already."""

from collections.abc import Iterable, Mapping
from typing import Any

from bot.domain.exchange.documents import (
    NUMBERED,
    PEOPLE,
    Document,
    identity,
)
from bot.domain.exchange.fields import Fields, Scene, number_in, repeated, short
from bot.domain.exchange.meetings import MeetingRecord
from bot.domain.exchange.practices import MADE_HERE, PracticeRecord
from bot.domain.exchange.registers import SUCCESSION, TWICE
from bot.domain.exchange.shapes import value
from bot.domain.records import Count
from bot.domain.references import Kind
from bot.domain.successions import Succession

Lists = Mapping[str, list[Fields]]
# The lists whose records others refer to by these words.
_WORDS = {
    "theme": ("themes",),
    "network": ("networks",),
    "source": ("sources",),
    "series": ("meeting_series",),
    "person": PEOPLE,
    "cluster": ("clusters",),
}
_IN_PAPER = {
    "section": ("sections", "key"),
    "window": ("comment_windows", "id"),
    "comment": ("comments", "id"),
}


def collect(scene: Scene, lists: Lists, group: Document, paper: Any) -> None:
    """Note what records are called, of the group and of a file; none may be twice."""
    people = {identity(each.value) for each in group.known("members").values()}
    for kind, name in NUMBERED.items():
        _number(scene, kind, lists[name], group)
    for meeting in lists["meetings"]:
        agenda = meeting.raw.get("agenda")
        number = scene.known[Kind.MEETING].get(meeting.identifier, 0)
        scene.points[number] = len(agenda) if isinstance(agenda, list) else 0
    decisions = [
        each for held in lists["meetings"] for each in held.objects("decisions")
    ]
    _number(scene, Kind.DECISION, [*decisions, *lists["decisions"]], group)
    # People and clusters share one set of identifiers: both can own an action.
    parties: dict[str, str] = {}
    for word, names in _WORDS.items():
        seen = parties if word in {"person", "cluster"} else {}
        known = scene.known[word]
        for name in names:
            known |= {key: key for key in group.known(name)}
            known |= {key: key for key in _keys(lists[name], seen)}
    offers = repeated(each.identifier for each in lists["offers"])
    scene.seen.update((TWICE, key) for key in offers)
    _keys(lists["calls"], {})
    for each in lists["clusters"]:
        if each.identifier in people:
            each.complain("id", "A person of this group has this identifier.")
    scene.known["party"] = scene.known["person"] | scene.known["cluster"]
    for word, (name, key) in _IN_PAPER.items():
        listed = paper.get(name) if isinstance(paper, dict) else None
        for each in listed if isinstance(listed, list) else ():
            found = each.get(key) if isinstance(each, dict) else None
            if isinstance(found, str):
                scene.known[word][found] = found
    _add_held(scene, group)


def _add_held(scene: Scene, group: Document) -> None:
    """Note what only the group knows: parts of its paper, and what was made here."""
    paper = group.paper.value if group.paper else None
    held: dict[str, tuple[Any, ...]] = {}
    if paper:
        held = {"section": paper.sections, "window": paper.windows}
        held["comment"] = paper.comments
    for word, listed in held.items():
        scene.known[word] |= {each.key: each.key for each in listed if each.key}
    for meeting in group.all(MeetingRecord):
        scene.points.setdefault(meeting.number, len(meeting.agenda))
    scene.known[SUCCESSION] = {each.nonce: each for each in group.all(Succession)}
    names = group.keys(Kind.PRACTICE)
    scene.known[MADE_HERE] = {
        names[each.number or 0]: each
        for each in group.all(PracticeRecord)
        if each.key is None
    }


def _number(
    scene: Scene, kind: Kind, listed: Iterable[Fields], group: Document
) -> None:
    """Give each record the number that it has or says, and that nobody else has."""
    owners = group.keys(kind)
    known = scene.known[kind]
    known |= {key: number for number, key in owners.items()}
    seen: dict[str, str] = {}
    for each in listed:
        key = each.identifier
        if not key or _is_twice(each, key, seen):
            continue
        said = value(each, "number", Count(1, 999_999_999), None)
        if key in known:
            if said not in {None, known[key]}:
                reason = f"{key} has the number {known[key]}; numbers never change."
                each.complain("number", reason)
            continue
        number = said or number_in(key)
        if number is None:
            each.complain("id", "There is no number at its end, as in P-07.")
            continue
        owner = owners.setdefault(number, key)
        if owner != key:
            each.complain("id", f"The number {number} belongs to {owner}.")
        known[key] = number


def _keys(listed: Iterable[Fields], seen: dict[str, str]) -> set[str]:
    named = [each for each in listed if each.identifier]
    for each in named:
        _is_twice(each, each.identifier, seen)
    return {each.identifier for each in named}


def _is_twice(given: Fields, key: str, seen: dict[str, str]) -> bool:
    place = f"{given.record} {given.path}".rstrip(" .")
    if key not in seen:
        seen[key] = place
        return False
    given.complain("id", f"{short(key)} is there twice; the first is {seen[key]}.")
    return True
