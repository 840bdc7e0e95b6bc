"""The order of the paper's practices and recommendations, and those left out."""

from collections.abc import Iterable
from dataclasses import dataclass

from bot.domain.common.references import RecordKind


@dataclass(frozen=True, slots=True, kw_only=True)
class PaperRecordTitle:
    """A practice or recommendation that may be printed, with its author."""

    ref: str
    title: str
    author_id: int | None


@dataclass(frozen=True, slots=True, kw_only=True)
class SelectionNotice:
    """An author's records that have been left out of the paper or put back."""

    sig_id: int
    left_out: tuple[PaperRecordTitle, ...]
    put_back: tuple[PaperRecordTitle, ...]


def by_number(refs: Iterable[str]) -> tuple[str, ...]:
    """Return distinct references: practices by number, then recommendations."""
    return tuple(sorted(set(refs), key=kind_and_number))


def kind_and_number(ref: str) -> tuple[str, int]:
    kind, _, number = ref.partition("-")
    return kind, int(number)


class RecordOrder:
    """A stored order; records that it lacks come after the others."""

    def __init__(self, refs: Iterable[str]) -> None:
        self._positions = {ref: at for at, ref in enumerate(dict.fromkeys(refs))}

    def position(self, ref: str) -> int:
        """Return a record's position, which is the same for all unlisted ones."""
        return self._positions.get(ref, len(self._positions))

    def key(self, ref: str) -> tuple[int, tuple[str, int]]:
        """Return a sort key that puts unlisted records in order of their numbers."""
        return self.position(ref), kind_and_number(ref)


def has_kind(refs: Iterable[str], kind: RecordKind) -> bool:
    """Whether any of the references is to a record of this kind."""
    return any(ref.startswith(kind) for ref in refs)
