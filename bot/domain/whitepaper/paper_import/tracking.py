"""Decides whose tracked changes in a Word file are an editor's."""

from collections.abc import Sequence
from dataclasses import dataclass, field

from bot.domain.common import names
from bot.domain.common.personal_data.name_fingerprints import NameFingerprints
from bot.domain.common.personal_data.privacy import PersonIdentifiers


@dataclass(frozen=True, slots=True, kw_only=True)
class KnownNames:
    """The names of the group's ``editors`` and of its ``other`` members.

    With ``takes_all``, every tracked change counts as the sender's own, unless its
    author is ``erased`` or fits the ``fingerprints``.
    """

    editors: tuple[str, ...] = ()
    others: tuple[str, ...] = ()
    takes_all: bool = False
    erased: PersonIdentifiers = field(default_factory=PersonIdentifiers)
    fingerprints: NameFingerprints = field(default_factory=NameFingerprints)

    def is_erased(self, author: str) -> bool:
        """Whether an author's data was deleted, and they have not joined again."""
        fits = self.erased.is_named(author) or self.fingerprints.fits(author)
        return fits and not _is_among(author, (*self.editors, *self.others))

    def editors_among(self, authors: Sequence[str]) -> list[str]:
        """Return the authors of tracked changes who are editors.

        Word often has another name for a person than Slack, or none. So a file's only
        author is taken to be the editor who sent it, unless it is another member.
        """
        authors = [author for author in authors if not self.is_erased(author)]
        if self.takes_all:
            return [*authors]
        if len(authors) == 1 and not _is_among(authors[0], self.others):
            return [*authors]
        return [author for author in authors if _is_among(author, self.editors)]


def _is_among(author: str, known: Sequence[str]) -> bool:
    # Company directories put the family name first: "de Vries, Anna".
    family, _, given = author.partition(",")
    forms = (author, f"{given} {family}")
    return any(names.are_same(form, name) for form in forms for name in known)
