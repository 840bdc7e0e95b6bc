"""Short checksums that confirm an erased name, but from which it cannot be read."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from typing import Self

from bot.domain.common.personal_data.person_names import name_letters
from bot.domain.common.text import digest

# One name in 4,096 fits by chance. A longer fingerprint, or further ones for a name's
# short forms or address, would single it out of a large directory.
_HEX_DIGITS = 3


@dataclass(frozen=True, slots=True, kw_only=True)
class NameFingerprints:
    """The fingerprints of a group's erased names, sorted to hide whose is which.

    They may not explain every gap in a draft: ``lacks_names`` means that a full name
    was erased without one, and ``lacks_words`` that the chair removed part of a name.
    ``ids`` are those of the people's Slack ids, or else their keys, since an export
    has no name for most members.
    """

    salt: str = ""
    values: Sequence[str] = ()
    ids: Sequence[str] = ()
    lacks_names: bool = False
    lacks_words: bool = False

    def with_names(self, names: Iterable[str]) -> Self:
        """Add the fingerprints of full names; addresses get none."""
        new = {self._of(name) for name in names if "@" not in name}
        return replace(self, values=sorted({*self.values, *new}))

    def with_id(self, identifier: str) -> Self:
        """Add the fingerprint of a Slack id or key."""
        return replace(self, ids=sorted({*self.ids, self._hash(identifier)}))

    def fits_person(self, identifier: str, name: str) -> bool:
        """Whether a person in an export has the id or the name of an erased one."""
        return self._hash(identifier) in self.ids or self.fits(name)

    def fits(self, name: str) -> bool:
        """Whether a name has the fingerprint of an erased one."""
        return bool(name and self.values) and self._of(name) in self.values

    def _of(self, name: str) -> str:
        return self._hash(name_letters(name))

    def _hash(self, text: str) -> str:
        return digest(f"{self.salt}:{text}")[:_HEX_DIGITS]
