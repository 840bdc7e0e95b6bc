"""Shared base classes and column helpers: timestamps, enums, JSON, foreign keys."""

from datetime import date, datetime
from enum import StrEnum
from typing import Any, ClassVar

import sqlalchemy as sa
from pydantic import create_model
from pydantic.alias_generators import to_snake
from sqlalchemy.engine.default import DefaultExecutionContext
from sqlalchemy.orm import registry
from sqlmodel import Field, SQLModel

from bot.domain.common.records import (
    Country,
    Day,
    EnumField,
    IntegerField,
    LongText,
    PatternText,
    ShortText,
    UrlField,
    declared_fields,
)
from storage.tables.personal import RetentionPolicy, SystemText, UserText

# Named constraints can be altered by a migration on both databases.
_NAMING_CONVENTION = {
    "ix": "ix_%(table_name)s_%(column_0_N_name)s",
    "uq": "uq_%(table_name)s_%(column_0_N_name)s",
    "ck": "ck_%(table_name)s_%(constraint_name)s",
    "fk": "fk_%(table_name)s_%(column_0_N_name)s",
    "pk": "pk_%(table_name)s",
}
Json = dict[str, Any]
_COLUMN_TYPES: dict[type, Any] = {
    **dict.fromkeys((ShortText, LongText, UrlField), UserText[str]),
    **dict.fromkeys((PatternText, Country), SystemText[str]),
    IntegerField: int,
    Day: date,
}


def _now(context: DefaultExecutionContext) -> datetime:
    # The engine carries the application's clock (see open_database), so that a test
    # that sets the time affects timestamps too.
    clock = context.root_connection.get_execution_options()["clock"]
    moment: datetime = clock()
    return moment


class Table(
    SQLModel,
    registry=registry(metadata=sa.MetaData(naming_convention=_NAMING_CONVENTION)),
):
    """The base of all tables, with creation and update timestamps.

    ``CallAnswerRow`` is the table ``call_answer`` unless it sets ``__tablename__``.
    """

    __kept__: ClassVar[RetentionPolicy]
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
    """Adds an auto-incrementing primary key."""

    model_config = Table.model_config

    id: int = Field(default=None, primary_key=True)


class OfGroup(WithId):
    """Adds an id and the owning group; rows are deleted with their group."""

    sig_id: int = Field(foreign_key="sig.id", ondelete="CASCADE")


class Versioned(SQLModel):
    """Adds a version number for optimistic locking."""

    model_config = Table.model_config

    version: int = 1


def choice(kind: type[StrEnum], column: str, **options: Any) -> Any:
    """Return an enum field.

    It uses a CHECK constraint rather than PostgreSQL's enum type, so that both
    databases behave the same.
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


def added_flag(*, default: bool) -> Any:
    """Return a flag with a default for rows that the previous release inserts."""
    literal = sa.text("true" if default else "false")
    return Field(default=default, sa_column_kwargs={"server_default": literal})


def parent_fk(column: str, **options: Any) -> Any:
    """Return a foreign key with ON DELETE CASCADE."""
    return Field(foreign_key=column, ondelete="CASCADE", **options)


def optional_fk(column: str, **options: Any) -> Any:
    """Return a nullable foreign key with ON DELETE SET NULL."""
    return Field(default=None, foreign_key=column, ondelete="SET NULL", **options)


def columns_of(record: type[Any]) -> Any:
    """Return a base class with a column for each scalar or enum field of a record.

    Text counts as user-written unless the table overrides the column.
    """
    fields: dict[str, Any] = {}
    for field in declared_fields(record):
        name = field.attribute
        is_nullable = field.default is None
        default = ... if field.is_required else field.default
        if isinstance(field.kind, EnumField):
            stored = choice(field.kind.of, name, default=default, nullable=is_nullable)
            fields[name] = Any, stored
        elif annotation := _COLUMN_TYPES.get(type(field.kind)):
            fields[name] = annotation, Field(default, nullable=is_nullable)
    return create_model(f"{record.__name__}Columns", __base__=SQLModel, **fields)
