"""How a table says what is personal in it; a test fails where it does not.

Each text is ``Said``, ``Made`` or ``Secret``. A row that belongs to a person
(``parent``) goes with them, one that speaks of them (``mention``) stays without them;
``Theirs`` and ``Proof`` say where it is otherwise. Numbers and dates follow their row.
"""

from dataclasses import dataclass
from enum import Enum, auto
from typing import Annotated, TypeVar

from bot.domain.privacy import Period, Use

T = TypeVar("T")


class Holds(Enum):
    """What stands in a column."""

    SAID = auto()
    MADE = auto()
    SECRET = auto()
    PROOF = auto()


@dataclass(frozen=True, slots=True)
class Theirs:
    """The person wrote the row, so it is in their copy; it ``goes`` where SQL says."""

    goes: str = "false"


@dataclass(frozen=True, slots=True)
class Kept:
    """What the rows of a table are for, and what people call those about them.

    After a ``period`` the rows go that are ``over``: SQL that knows ``:before``.
    """

    use: Use
    what: str = ""
    period: Period | None = None
    over: str = "updated_at < :before"


Said = Annotated[T, Holds.SAID]  # by people: it may name anybody
Made = Annotated[T, Holds.MADE]  # by the program: at most a Slack id is in it
Secret = Annotated[T, Holds.SECRET]  # in no copy and no export
Proof = Annotated[int | None, Holds.PROOF]  # a pseudonym takes the person's place
Author = Annotated[int | None, Theirs()]
