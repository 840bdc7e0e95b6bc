"""What a file changes of a record that the group has, and what it cannot.

Each record has its own rules beside its declaration: ``completed.register`` says how it
is after an import, ``kept.register`` what of the file was not taken.
"""

from collections import Counter
from collections.abc import Callable, Hashable, Iterable, Iterator
from dataclasses import replace
from functools import singledispatch
from operator import attrgetter
from typing import Any, TypeVar

from bot.domain.records import PERSON, declared

P = TypeVar("P")
# Returns who speaks for a person or cluster now.
Voice = Callable[[str | None], Any]


@singledispatch
def completed(new: Any, _old: Any) -> Any:
    """Return a record as it is after an import; ``old`` is what the group has."""
    return new


@singledispatch
def kept(_new: Any, _old: Any, _name: str) -> Iterator[str]:
    """Say what of a record was not taken; ``name`` is what the file calls it."""
    return iter(())


@singledispatch
def followed(record: Any, _voice: Voice) -> Any:
    """Return a record that leaves nothing open with a cluster that has ended."""
    return record


def stays(name: str, here: str, there: str) -> str:
    """Say that a status stays."""
    here, there = here.replace("_", " "), there.replace("_", " ")
    return f"{name} is {here} here and stays so; the file says {there}."


def another(what: str) -> str:
    """Say that something is another thing here."""
    return f"{what} is another one here; the file's was not taken."


def merged(new: Iterable[P], old: Iterable[P], by: str) -> tuple[P, ...]:
    """Return the parts that there are: those known here as they are, then new ones."""
    held = named(old, by)
    return (
        *held.values(),
        *(p for key, p in named(new, by).items() if key not in held),
    )


def not_taken(
    new: Iterable[P], after: Iterable[P], by: str
) -> Iterator[tuple[Hashable, P]]:
    """Yield what of a file is another thing than what is there after it."""
    held = named(after, by)
    for key, each in named(new, by).items():
        if key in held and _nameless(each) != _nameless(held[key]):
            yield key, each


def named(parts: Iterable[P], by: str) -> dict[Hashable, P]:
    """Return parts by what they are known by; the second of a name says so."""
    seen: Counter[Hashable] = Counter()
    found: dict[Hashable, P] = {}
    for each in parts:
        name = attrgetter(by)(each)
        seen[name] += 1
        found[name if seen[name] == 1 else f"{name} ({seen[name]})"] = each
    return found


def _nameless(part: Any) -> Any:
    """Return a part without people: whoever left the group is in no file."""
    people = [each.attribute for each in declared(type(part)) if each.kind == PERSON]
    return replace(part, **dict.fromkeys(people))
