"""Annotations that classify personal data; a test fails if a column has none.

Each text column is ``Said``, ``Made`` or ``Secret``. A row that belongs to a person
(``parent``) is erased with them; one that refers to them (``mention``) is kept without
the reference. ``Theirs`` and ``Proof`` mark the exceptions. Numbers and dates share the
fate of their row.
"""

from dataclasses import dataclass
from enum import Enum, auto
from typing import Annotated, TypeVar

from bot.domain.privacy import Period, Use

T = TypeVar("T")


class Holds(Enum):
    """The class of data in a column."""

    SAID = auto()
    MADE = auto()
    SECRET = auto()
    PROOF = auto()


@dataclass(frozen=True, slots=True)
class Theirs:
    """The person wrote the row: it is exported, and erased if ``goes`` (SQL) holds."""

    goes: str = "false"


@dataclass(frozen=True, slots=True)
class Kept:
    """A table's purpose, data category and retention period.

    ``what`` is shown to users and is also a key in their JSON export. After ``period``,
    rows are deleted if they match ``over``, a SQL condition with the parameter
    ``:before``.
    """

    use: Use
    what: str = ""
    period: Period | None = None
    over: str = "updated_at < :before"


Said = Annotated[T, Holds.SAID]  # user-written: may name anyone
Made = Annotated[T, Holds.MADE]  # system-written: at most a Slack id
Secret = Annotated[T, Holds.SECRET]  # never exported
Proof = Annotated[int | None, Holds.PROOF]  # replaced by a pseudonym on erasure
Author = Annotated[int | None, Theirs()]
