"""What all tables share: names of constraints, times, enumerations, JSON."""

from datetime import date, datetime
from enum import StrEnum
from typing import Any, ClassVar

import sqlalchemy as sa
from pydantic import create_model
from pydantic.alias_generators import to_snake
from sqlalchemy.engine.default import DefaultExecutionContext
from sqlalchemy.orm import registry
from sqlmodel import Field, SQLModel

from bot.domain.records import (
    Address,
    Choice,
    Code,
    Count,
    Country,
    Day,
    Line,
    Words,
    declared,
)
from storage.tables.personal import Kept, Made, Said

# Named constraints can be altered by a migration on both databases.
_NAMES = {
    "ix": "ix_%(table_name)s_%(column_0_N_name)s",
    "uq": "uq_%(table_name)s_%(column_0_N_name)s",
    "ck": "ck_%(table_name)s_%(constraint_name)s",
    "fk": "fk_%(table_name)s_%(column_0_N_name)s",
    "pk": "pk_%(table_name)s",
}
Json = dict[str, Any]
_HOLDS: dict[type, Any] = {
    **dict.fromkeys((Line, Words, Address), Said[str]),
    **dict.fromkeys((Code, Country), Made[str]),
    Count: int,
    Day: date,
}


def _now(context: DefaultExecutionContext) -> datetime:
    # The engine carries the program's clock (see open_database), so that a test
    # which sets the time sees that time here too.
    clock = context.root_connection.get_execution_options()["clock"]
    moment: datetime = clock()
    return moment


class Table(
    SQLModel, registry=registry(metadata=sa.MetaData(naming_convention=_NAMES))
):
    """A table whose rows know when they were made and last changed.

    ``CallAnswerRow`` is the table ``call_answer``, unless it says otherwise.
    """

    __kept__: ClassVar[Kept]
    model_config = {"defer_build": True}  # rows are never validated

    created_at: datetime = Field(default=None, sa_column_kwargs={"default": _now})
    updated_at: datetime = Field(
        default=None, sa_column_kwargs={"default": _now, "onupdate": _now}
    )

    def __init_subclass__(cls, **options: Any) -> None:
        if "__tablename__" not in vars(cls):
            cls.__tablename__ = to_snake(cls.__name__.removesuffix("Row"))
        super().__init_subclass__(**options)


class WithId(SQLModel):
    """The id that the database assigns."""

    model_config = Table.model_config

    id: int = Field(default=None, primary_key=True)


class OfGroup(WithId):
    """That, and the group with which the row goes."""

    sig_id: int = Field(foreign_key="sig.id", ondelete="CASCADE")


class Versioned(SQLModel):
    """The number that each change raises, so that none overwrites another unseen."""

    model_config = Table.model_config

    version: int = 1


def choice(kind: type[StrEnum], column: str, **options: Any) -> Any:
    """Return a field that stores the values of ``kind`` and checks them.

    A CHECK and not PostgreSQL's own enum type: both databases then say the same.
    """
    stored: Any = sa.Enum(
        kind,
        values_callable=lambda members: [member.value for member in members],
        native_enum=False,
        create_constraint=True,
        validate_strings=True,
        length=30,
        name=column,
    )
    return Field(sa_type=stored, **options)


def json_field(*, default: Any = None) -> Any:
    """Return a field for lists and objects that are only ever read as a whole."""
    if default is None:
        return Field(default=None, sa_type=sa.JSON(none_as_null=True))
    return Field(default_factory=lambda: default, sa_type=sa.JSON)


def parent(column: str, **options: Any) -> Any:
    """Return a field for the owner of a row: the row goes when its owner goes."""
    return Field(foreign_key=column, ondelete="CASCADE", **options)


def mention(column: str, **options: Any) -> Any:
    """Return a field for a row spoken of, that is forgotten when it goes."""
    return Field(default=None, foreign_key=column, ondelete="SET NULL", **options)


def columns_of(record: type[Any]) -> Any:
    """Return a base with a column for each plain field of a record, and each choice.

    A text counts as said by people. The table itself names what is otherwise.
    """
    made: dict[str, Any] = {}
    for each in declared(record):
        name, may_lack = each.attribute, each.default is None
        default = ... if each.is_needed else each.default
        if isinstance(each.kind, Choice):
            stored = choice(each.kind.of, name, default=default, nullable=may_lack)
            made[name] = Any, stored
        elif holds := _HOLDS.get(type(each.kind)):
            made[name] = holds, Field(default, nullable=may_lack)
    return create_model(f"{record.__name__}Columns", __base__=SQLModel, **made)
