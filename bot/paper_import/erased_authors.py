"""Removes erased people from the notes of a Word file that predates the erasure."""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import replace
from itertools import pairwise

from bot.domain.common.personal_data.privacy import full_names
from bot.domain.whitepaper.paper_import.reimport import GeneratedEdit
from bot.domain.whitepaper.paper_import.tracking import KnownNames
from bot.domain.whitepaper.paper_import.word_authors import entries_of, without_author


def find(notes: Iterable[GeneratedEdit], names: KnownNames) -> list[str]:
    """Return the full names of the erased people among the notes' authors."""
    entries = (entry for note in notes for entry in entries_of(note.said, note.by))
    authors = {author for entry in entries for author in _listed(entry.author)}
    return full_names(filter(names.is_erased, sorted(authors)), common=())


def _listed(authors: str) -> list[str]:
    # "Berg, Anna" is one author, and "Anna Berg, Paul Rossi" are two.
    parts = authors.split(", ")
    return [*parts, *map(", ".join, pairwise(parts))]


def remaining_notes(
    notes: Iterable[GeneratedEdit], names: KnownNames, redact: Callable[[str], str]
) -> Iterator[GeneratedEdit]:
    """Yield the notes that no erased person wrote, with their texts redacted."""
    for note in notes:
        if not note.said and any(map(names.is_erased, _listed(note.by))):
            continue  # a tracked change, which may have several authors
        said = without_author(note.said, note.by, names.is_erased)
        if said is not None:
            yield replace(
                note,
                said=redact(said),
                by=redact(note.by),
                before=redact(note.before),
                after=redact(note.after),
                title=redact(note.title),
            )
