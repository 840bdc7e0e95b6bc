"""What a file changes of a record that the group has, and what it cannot.

Each record has its own rules beside its declaration: ``completed.register`` says how it
is after an import, ``kept.register`` what of the file was not taken.
"""

from collections import Counter
from collections.abc import Callable, Hashable, Iterable, Iterator
from dataclasses import replace
from functools import singledispatch
from operator import attrgetter
from typing import TYPE_CHECKING, Any, TypeVar

from bot.domain.records import PERSON, declared

if TYPE_CHECKING:
    from _typeshed import DataclassInstance

P = TypeVar("P")
R = TypeVar("R", bound="DataclassInstance")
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


def taken(record: R, of: Any, *names: str) -> R:
    """Return a record in which these fields are as another one has them."""
    return replace(record, **{name: getattr(of, name) for name in names})


def filled(new: R, old: R, *names: str) -> R:
    """Return a record in which those of these fields that say nothing are as before."""
    return taken(new, old, *(name for name in names if not getattr(new, name)))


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
    return tuple((held | named(new, by) | held).values())


def not_taken(new: Iterable[P], after: Iterable[P], by: str) -> Iterator[Hashable]:
    """Yield the names of what in a file is another thing than is there after it."""
    held = named(after, by)
    for key, each in named(new, by).items():
        if key in held and _nameless(each) != _nameless(held[key]):
            yield key


def in_order(parts: Iterable[P], *by: str) -> tuple[P, ...]:
    """Return parts sorted by these fields."""
    return tuple(sorted(parts, key=attrgetter(*by)))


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
