"""Rules for merging an imported record into an existing one.

Each record type registers its rules beside its declaration: ``completed.register`` for
the merge, and ``kept.register`` for warnings about what was not imported.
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
# Maps a person or cluster to its current successor.
Voice = Callable[[str | None], Any]


@singledispatch
def completed(new: Any, _old: Any) -> Any:
    """Return the result of merging the imported ``new`` into the stored ``old``."""
    return new


@singledispatch
def kept(_new: Any, _old: Any, _name: str) -> Iterator[str]:
    """Yield warnings about what was not imported for the record with this id."""
    return iter(())


@singledispatch
def followed(record: Any, _voice: Voice) -> Any:
    """Return a record with former clusters' open items moved to successors."""
    return record


def taken(record: R, of: Any, *names: str) -> R:
    """Return a copy of ``record`` with the named fields taken from ``of``."""
    return replace(record, **{name: getattr(of, name) for name in names})


def filled(new: R, old: R, *names: str) -> R:
    """Return ``new`` with the named fields taken from ``old`` where they are empty."""
    return taken(new, old, *(name for name in names if not getattr(new, name)))


def stays(name: str, here: str, there: str) -> str:
    """Return the warning that a stored status was kept."""
    here, there = here.replace("_", " "), there.replace("_", " ")
    return f"{name} remains {here}, although the file says {there}."


def another(what: str) -> str:
    """Return the warning that a conflicting value was not imported."""
    return f"{what} differs from the version in the file, which wasn't imported."


def merged(new: Iterable[P], old: Iterable[P], by: str) -> tuple[P, ...]:
    """Return the existing parts unchanged, followed by the new ones."""
    existing = named(old, by)
    return tuple((existing | named(new, by) | existing).values())


def not_taken(new: Iterable[P], after: Iterable[P], by: str) -> Iterator[Hashable]:
    """Yield the keys of imported parts that differ from the merged result."""
    result = named(after, by)
    for key, each in named(new, by).items():
        if key in result and _nameless(each) != _nameless(result[key]):
            yield key


def in_order(parts: Iterable[P], *by: str) -> tuple[P, ...]:
    """Sort parts by the given fields."""
    return tuple(sorted(parts, key=attrgetter(*by)))


def named(parts: Iterable[P], by: str) -> dict[Hashable, P]:
    """Index parts by a field; repeated values get a suffix such as " (2)"."""
    seen: Counter[Hashable] = Counter()
    indexed: dict[Hashable, P] = {}
    for each in parts:
        name = attrgetter(by)(each)
        seen[name] += 1
        indexed[name if seen[name] == 1 else f"{name} ({seen[name]})"] = each
    return indexed


def _nameless(part: Any) -> Any:
    """Clear a part's person fields, since exports omit people who have left."""
    people = [each.attribute for each in declared(type(part)) if each.kind == PERSON]
    return replace(part, **dict.fromkeys(people))
