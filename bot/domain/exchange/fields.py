"""One object of a file; what is wrong is noted by its place, and nothing is raised."""

import re
from collections import Counter, defaultdict
from collections.abc import Hashable, Iterable
from dataclasses import dataclass, field
from datetime import date
from typing import Any, TypeVar

from bot.domain.text import normalise_line

K = TypeVar("K", str, int)
_NUMBER = re.compile(r"(?:.*[^0-9])?0*([1-9][0-9]{0,8})", re.ASCII | re.DOTALL)
_SHOWN = 40
_KINDS = {
    str: "text in quotes",
    int: "a whole number",
    bool: "true or false",
    list: "a list [ ... ]",
    dict: "an object { ... }",
}


@dataclass(frozen=True, slots=True, kw_only=True)
class Scene:
    """What the objects of a file share while it is read.

    ``known`` tells for each kind of record what one with this identifier is known by:
    the identifier, or a number. ``points`` counts those on the agendas of meetings;
    ``seen`` is for what must not be there twice.
    """

    today: date
    problems: list[str] = field(default_factory=list)
    doubts: list[str] = field(default_factory=list)
    known: defaultdict[str, dict[str, Any]] = field(
        default_factory=lambda: defaultdict(dict)
    )
    points: dict[int, int] = field(default_factory=dict)
    seen: set[Hashable] = field(default_factory=set)


class Fields:
    """One object; ``wrong`` are its fields that something was said about."""

    def __init__(
        self, raw: Any, scene: Scene, *, record: str = "", path: str = ""
    ) -> None:
        self.scene, self.record, self.path = scene, record, path
        self.wrong: set[str] = set()
        self.raw: dict[str, Any] = raw if isinstance(raw, dict) else {}
        if not isinstance(raw, dict):
            self.complain("", not_a(dict))

    @property
    def identifier(self) -> str:
        """What the record is called, or nothing."""
        found = self.raw.get("id")
        return found if isinstance(found, str) else ""

    def complain(self, name: str, reason: str) -> None:
        """Note a problem of a field."""
        self.wrong.add(name)
        place = f"{self.path}{name}".rstrip(".")
        said = ": ".join(filter(None, (self.record, place, reason)))
        self.scene.problems.append(said)

    def complain_of(self, problems: Iterable[tuple[str, str]]) -> None:
        """Note problems of fields, but of those of which one is known."""
        for name, reason in problems:
            if not self.wrong & {name, ""}:
                self.complain(name, reason)

    def note_repeated(
        self, name: str, keys: Iterable[Any], says: str = "{} is there twice."
    ) -> None:
        """Note what is there more than once."""
        for key in repeated(keys):
            self.complain(name, says.format(short(str(key))))

    def says(self, name: str) -> bool:
        """Whether the field is there and not null."""
        return self.raw.get(name) is not None

    def get(self, name: str, kind: type) -> Any:
        """Return a value of a type of JSON, or None."""
        value = self.raw.get(name)
        # For Python true is a number as well, for the file it is not.
        if value is None or type(value) is kind:
            return value
        self.complain(name, not_a(kind))
        return None

    def inner(self, name: str) -> "Fields | None":
        """Return an object within this one, or None."""
        value = self.get(name, dict)
        return None if value is None else self._inner(value, name)

    def inners(self, name: str) -> list["Fields"]:
        """Return the objects of a list within this one."""
        listed = enumerate(self.get(name, list) or ())
        return [self._inner(value, f"{name}[{place}]") for place, value in listed]

    def objects(self, name: str) -> list["Fields"]:
        """Return the same quietly: what is wrong is said when they are read."""
        listed = self.raw.get(name)
        return [
            self._inner(value, f"{name}[{place}]")
            for place, value in enumerate(listed if isinstance(listed, list) else ())
            if isinstance(value, dict)
        ]

    def _inner(self, raw: Any, name: str) -> "Fields":
        path = f"{self.path}{name}."
        return Fields(raw, self.scene, record=self.record, path=path)


def not_a(kind: type) -> str:
    """Return what to say of a value of another type."""
    return f"This must be {_KINDS[kind]}."


def short(key: str) -> str:
    """Return an identifier as it is shown in a report: short, on one line."""
    key = normalise_line(key)
    return key if len(key) <= _SHOWN else f"{key[: _SHOWN - 1]}…"


def number_in(key: str) -> int | None:
    """Return the number at the end of an identifier."""
    found = _NUMBER.fullmatch(key)
    return int(found[1]) if found else None


def repeated(keys: Iterable[K]) -> list[K]:
    """Return what is there more than once, in order."""
    return sorted(key for key, count in Counter(keys).items() if key and count > 1)
