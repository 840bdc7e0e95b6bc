"""Removes erased people from the notes of a Word file that predates the erasure."""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import replace

from bot.domain.common.privacy import PersonIdentifiers, full_names
from bot.domain.whitepaper.reimport import GeneratedEdit
from bot.domain.whitepaper.tracking import KnownNames
from bot.domain.whitepaper.word_authors import entries_of, without_author


def strangers(
    notes: Iterable[GeneratedEdit], authors: Iterable[str], names: KnownNames
) -> PersonIdentifiers:
    """Return the authors who are not known as members: any may be the erased person."""
    entries = (entry for note in notes for entry in entries_of(note.said, note.by))
    unknown = []
    for listed in sorted({*authors, *(entry.author for entry in entries)}):
        # "Berg, Anna" is one author, and "Anna Berg, Paul Rossi" are two.
        full = full_names([listed, *listed.split(", ")], common=())
        unknown += [author for author in full if not names.is_member(author)]
    return PersonIdentifiers(names=unknown)


def remaining_notes(
    notes: Iterable[GeneratedEdit], names: KnownNames, redact: Callable[[str], str]
) -> Iterator[GeneratedEdit]:
    """Yield the notes that no erased person wrote, with their texts redacted."""
    for note in notes:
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
