"""What importing a document would change in a group."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from bot.domain.exchange.documents import PEOPLE, Document
from bot.domain.exchange.writing import listed

# Of these there is one each, or they are taken as one.
_PAPER, _SERIES = "white_paper", "meeting_series"


@dataclass(frozen=True, slots=True, kw_only=True)
class Difference:
    """Identifiers of records by the name of their list, and the records to store."""

    added: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    changed: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    unchanged: int = 0
    to_store: Document = field(default_factory=Document)

    @property
    def is_empty(self) -> bool:
        """Whether there is nothing to do."""
        return not (self.added or self.changed)


def compare(document: Document, group: Document) -> Difference:
    """Return what differs between a completed document and the group."""
    new, old = listed(document, refer_to=group), listed(group)
    tally = _Tally()
    lists = {}
    for name, entries in document.lists.items():
        if name == _SERIES:
            is_new = entries and tally.note(name, name, new[name], old.get(name))
            lists[name] = entries if is_new else ()
            continue
        # Somebody who is in another list than before has changed.
        names = PEOPLE if name in PEOPLE else (name,)
        known = {each["id"]: (one, each) for one in names for each in old.get(one, ())}
        lists[name] = tuple(
            entry
            for entry, record in zip(entries, new.get(name, ()), strict=True)
            if tally.note(name, record["id"], (name, record), known.get(record["id"]))
        )
    has_paper = document.paper and tally.note(
        _PAPER, _PAPER, new[_PAPER], old.get(_PAPER)
    )
    has_sig = document.sig and tally.note("sig", "sig", new["sig"], old.get("sig"))
    extras = dict(document.extra) or None, dict(group.extra) or None
    has_extra = tally.note("file", "file", *extras)
    return Difference(
        added={name: tuple(ids) for name, ids in tally.added.items()},
        changed={name: tuple(ids) for name, ids in tally.changed.items()},
        unchanged=tally.unchanged,
        to_store=Document(
            sig=document.sig if has_sig else None,
            lists=lists,
            paper=document.paper if has_paper else None,
            extra=document.extra if has_extra else {},
        ),
    )


class _Tally:
    def __init__(self) -> None:
        self.added: dict[str, list[str]] = {}
        self.changed: dict[str, list[str]] = {}
        self.unchanged = 0

    def note(self, name: str, key: str, new: Any, old: Any) -> bool:
        """Count a record and say whether it is to be stored."""
        if new == old:
            self.unchanged += 1
            return False
        there = self.added if old is None else self.changed
        there.setdefault(name, []).append(key)
        return True
