"""Annotations that classify personal data; a test fails if a column has none.

Each text column is ``UserText``, ``SystemText`` or ``Secret``. A row that belongs to a
person (``parent``) is erased with them; one that refers to them (``mention``) is kept
without the reference. ``AuthoredBy`` and ``Pseudonymised`` mark the exceptions. Numbers
and dates share the fate of their row.
"""

from dataclasses import dataclass
from enum import Enum, auto
from typing import Annotated, TypeVar

from bot.domain.common.privacy import DataPurpose, RetentionCategory

T = TypeVar("T")


class DataClass(Enum):
    """The class of data in a column."""

    USER_TEXT = auto()
    SYSTEM_TEXT = auto()
    SECRET = auto()
    PSEUDONYMISED = auto()


@dataclass(frozen=True, slots=True)
class AuthoredBy:
    """The person wrote the row: it is exported, and erased if ``erase_if`` holds."""

    erase_if: str = "false"


@dataclass(frozen=True, slots=True)
class RetentionPolicy:
    """A table's purpose, data category and retention period.

    ``what`` is shown to users and is also a key in their JSON export. After ``period``,
    rows are deleted if they match ``over``, a SQL condition with the parameter
    ``:before``.
    """

    use: DataPurpose
    what: str = ""
    period: RetentionCategory | None = None
    over: str = "updated_at < :before"


UserText = Annotated[T, DataClass.USER_TEXT]  # user-written: may name anyone
SystemText = Annotated[T, DataClass.SYSTEM_TEXT]  # system-written: at most a Slack id
Secret = Annotated[T, DataClass.SECRET]  # never exported
Pseudonymised = Annotated[int | None, DataClass.PSEUDONYMISED]  # replaced on erasure
Author = Annotated[int | None, AuthoredBy()]
