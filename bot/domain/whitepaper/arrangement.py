"""The order of the paper's practices and recommendations, and those left out."""

from collections.abc import Iterable
from dataclasses import dataclass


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
    return tuple(sorted(set(refs), key=_kind_and_number))


def _kind_and_number(ref: str) -> tuple[str, int]:
    kind, _, number = ref.partition("-")
    return kind, int(number)
