"""Rules for merging an imported record into an existing one.

Each record type registers its rules beside its declaration, with ``merge_record``,
``merge_warnings`` and ``redirect_record``.
"""

from collections import Counter
from collections.abc import Callable, Hashable, Iterable, Iterator
from dataclasses import replace
from functools import singledispatch
from operator import attrgetter
from typing import TYPE_CHECKING, Any

from bot.domain.common.records import PERSON, declared_fields

if TYPE_CHECKING:
    from _typeshed import DataclassInstance

# Maps a person or cluster to its current successor.
SuccessorLookup = Callable[[str | None], Any]


@singledispatch
def merge_record(new: Any, _old: Any) -> Any:
    """Return the result of merging the imported ``new`` into the stored ``old``."""
    return new


@singledispatch
def merge_warnings(_new: Any, _old: Any, _name: str) -> Iterator[str]:
    """Yield warnings about what was not imported for the record with this id."""
    return iter(())


@singledispatch
def redirect_record(record: Any, _successor_of: SuccessorLookup) -> Any:
    """Return a record with former clusters' open items moved to successors."""
    return record


def copy_fields[R: DataclassInstance](record: R, source: Any, *names: str) -> R:
    """Return a copy of ``record`` with the named fields taken from ``source``."""
    return replace(record, **{name: getattr(source, name) for name in names})


def fill_empty[R: DataclassInstance](new: R, old: R, *names: str) -> R:
    """Return ``new`` with the named fields taken from ``old`` where they are empty."""
    return copy_fields(new, old, *(name for name in names if not getattr(new, name)))


def status_kept_warning(name: str, stored: str, imported: str) -> str:
    """Return the warning that a stored status was kept."""
    stored = stored.replace("_", " ")
    imported = imported.replace("_", " ")
    return f"{name} remains {stored}, although the file says {imported}."


def conflict_warning(subject: str) -> str:
    """Return the warning that a conflicting value was not imported."""
    return f"{subject} differs from the version in the file, which wasn't imported."


def merge_parts[P](new: Iterable[P], old: Iterable[P], by: str) -> tuple[P, ...]:
    """Return the existing parts unchanged, followed by the new ones."""
    existing = index_by(old, by)
    return tuple((existing | index_by(new, by) | existing).values())


def rejected_keys[P](
    new: Iterable[P], merged: Iterable[P], by: str
) -> Iterator[Hashable]:
    """Yield the keys of imported parts that differ from the merged result."""
    result = index_by(merged, by)
    for key, part in index_by(new, by).items():
        if key in result and _without_people(part) != _without_people(result[key]):
            yield key


def sorted_by[P](parts: Iterable[P], *by: str) -> tuple[P, ...]:
    """Sort parts by the given fields."""
    return tuple(sorted(parts, key=attrgetter(*by)))


def index_by[P](parts: Iterable[P], by: str) -> dict[Hashable, P]:
    """Index parts by a field; repeated values get a suffix such as " (2)"."""
    seen: Counter[Hashable] = Counter()
    indexed: dict[Hashable, P] = {}
    for part in parts:
        name = attrgetter(by)(part)
        seen[name] += 1
        indexed[name if seen[name] == 1 else f"{name} ({seen[name]})"] = part
    return indexed


def _without_people(part: Any) -> Any:
    """Clear a part's person fields, since exports omit people who have left."""
    people = [
        field.attribute for field in declared_fields(type(part)) if field.kind == PERSON
    ]
    return replace(part, **dict.fromkeys(people))
