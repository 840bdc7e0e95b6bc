"""A database's history of restores: the periods it lacks, and its own backups."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from itertools import zip_longest

TOKEN_LENGTH = 8


@dataclass(frozen=True, slots=True, kw_only=True)
class Epoch:
    """A database's life from its first start, or from a restore, until the next one.

    ``data_from`` is the time of the restored backup or, in the first epoch, of the
    oldest data. ``is_incomplete`` means that records from before then are missing.
    """

    token: str
    started_at: datetime
    data_from: datetime
    is_incomplete: bool = False


@dataclass(frozen=True, slots=True)
class Lineage:
    """A database's epochs, oldest first."""

    epochs: Sequence[Epoch] = ()

    @property
    def restores(self) -> Sequence[Epoch]:
        """The epochs that began with a restore."""
        return self.epochs[1:]

    @property
    def token(self) -> str:
        """The current epoch's token, which every view carries."""
        return self.epochs[-1].token if self.epochs else ""

    @property
    def stamp(self) -> str:
        """What tells today's ids from lost ones; empty if none are known to be lost."""
        has_gap = self.restores or any(each.is_incomplete for each in self.epochs)
        return self.token if has_gap else ""

    def restore_that_lost(self, moment: datetime) -> Epoch | None:
        """Return the restore that discarded whatever happened at this moment."""
        lost = (e for e in self.restores if e.data_from <= moment < e.started_at)
        return next(lost, None)

    def may_lack(self, moment: datetime) -> bool:
        """Whether a record of this moment may be missing although it was backed up."""
        return any(e.is_incomplete and moment < e.data_from for e in self.epochs)

    def continues(self, token: str, made_at: datetime) -> bool:
        """Whether the database descends from a backup of this epoch and time.

        A backup from before epochs were recorded has no token.
        """
        first = self.epochs[0]
        if not token and first.data_from <= made_at <= first.started_at:
            token = first.token
        for epoch, following in zip_longest(self.epochs, self.restores):
            if epoch.token == token:
                return following is None or made_at <= following.data_from
        return False
