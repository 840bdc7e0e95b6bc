"""Annotations that declare how export and erasure treat each table and column.

``storage.common.personal_data`` checks them when it is imported, so the bot does not
start if one is missing or cannot be honoured.

Each text, JSON or binary column has one ``DataClass``. A row that belongs to a person
(``parent_fk``) is exported and deleted with them. Any other reference to a person is
``AuthoredBy``, ``Mentioned`` or ``Pseudonymised``. Numbers and dates share the fate of
their row.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field
from enum import Enum, auto
from typing import Annotated, Any, TypeVar

from bot.domain.common.personal_data.privacy import DataPurpose, RetentionCategory

# The annotations below are not `type` statements, which would hide their metadata.
T = TypeVar("T")


class DataClass(Enum):
    """The class of data in a column."""

    USER_TEXT = auto()
    SYSTEM_TEXT = auto()
    SECRET = auto()
    IMAGE = auto()
    NAMED_KEY = auto()
    PSEUDONYMISED = auto()
    MENTIONED = auto()


@dataclass(frozen=True, slots=True, eq=False)
class AuthoredBy:
    """The person wrote the row: it is exported, and erased if ``erase_if`` holds.

    If they wrote ``only`` some columns, just those are exported. With a ``tombstone``,
    an erased row gets those values instead of being deleted. The rows that are kept get
    the values in ``cleared``.
    """

    erase_if: str = "false"
    only: tuple[str, ...] = ()
    tombstone: Mapping[str, Any] = field(default_factory=dict)
    cleared: Mapping[str, Any] = field(default_factory=dict)


@dataclass(frozen=True, slots=True)
class RetentionPolicy:
    """A table's purpose, data category and retention period.

    ``what`` is shown to users and is also a key in their JSON export. After ``period``,
    rows are deleted if they match ``over``, a SQL condition with the parameter
    ``:before``.

    Export and erasure work through one group's rows. A table that they do not reach
    that way says in ``outside_groups`` why that is safe.
    """

    use: DataPurpose
    what: str = ""
    period: RetentionCategory | None = None
    over: str = "updated_at < :before"
    outside_groups: str = ""


UserText = Annotated[T, DataClass.USER_TEXT]  # user-written: may name anyone
SystemText = Annotated[T, DataClass.SYSTEM_TEXT]  # system-written: at most a Slack id
Secret = Annotated[T, DataClass.SECRET]  # never exported
Image = Annotated[T, DataClass.IMAGE]  # neither searched nor exported
NamedKey = Annotated[T, DataClass.NAMED_KEY]  # made from a title: renamed on erasure
Mentioned = Annotated[int | None, DataClass.MENTIONED]  # wrote none of the row's text
Pseudonymised = Annotated[int | None, DataClass.PSEUDONYMISED]  # replaced on erasure
Author = Annotated[int | None, AuthoredBy()]
