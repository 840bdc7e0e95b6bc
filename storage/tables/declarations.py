"""Checks that a table says how export and erasure treat it, and that they can."""

from collections.abc import Iterator, Sequence
from typing import Any

import sqlalchemy as sa
from sqlmodel import SQLModel

from storage.tables.personal import AuthoredBy, DataClass

_NO_TEXT = (sa.Enum, sa.Integer, sa.Float, sa.Boolean, sa.Date, sa.DateTime, sa.Time)
_OF_TEXT = {
    DataClass.USER_TEXT,
    DataClass.SYSTEM_TEXT,
    DataClass.NAMED_KEY,
    DataClass.SECRET,
}
# Redaction cannot read bytes, so they must not pass for text.
_OF_BYTES = {DataClass.IMAGE, DataClass.SECRET}
_OF_PEOPLE = {DataClass.MENTIONED, DataClass.PSEUDONYMISED}


def require_declared(table: sa.Table, row_class: type[SQLModel] | None) -> None:
    """Check a table's annotations.

    Raises:
        TypeError: One is missing, or does not fit its column.
    """
    if problems := "; ".join(_problems(table, row_class)):
        message = f"Table {table.name}: {problems}. See storage/tables/personal.py."
        raise TypeError(message)


def _problems(table: sa.Table, row_class: type[SQLModel] | None) -> Iterator[str]:
    policy = getattr(row_class, "__kept__", None)
    if row_class is None or policy is None:
        yield "it needs a RetentionPolicy"
        return
    for column in table.columns:
        annotations = row_class.model_fields[column.name].metadata
        declared = [a for a in annotations if isinstance(a, DataClass | AuthoredBy)]
        if problem := _column_problem(column, declared):
            yield f"{column.name} {problem}"
        if _person_key(column) and (policy.outside_groups or not policy.what):
            yield f"{column.name} needs a group, and a category in the policy"


def _column_problem(
    column: sa.Column[Any], declared: Sequence[DataClass | AuthoredBy]
) -> str:
    kind = getattr(column.type, "impl", column.type)
    declaration = declared[0] if len(declared) == 1 else None
    key = _person_key(column)
    if key and key.ondelete == "CASCADE":
        return "is deleted with its person, whatever it declares" if declared else ""
    if key:
        is_declared = isinstance(declaration, AuthoredBy) or declaration in _OF_PEOPLE
        return "" if is_declared else "must be AuthoredBy, Mentioned or Pseudonymised"
    if isinstance(kind, _NO_TEXT):
        is_person = declared or column.name.endswith(("person_id", "author_id"))
        is_lost = is_person and declaration is not DataClass.PSEUDONYMISED
        return "needs a foreign key to person" if is_lost else ""
    if isinstance(kind, sa.LargeBinary):
        return "" if declaration in _OF_BYTES else "must be Image or Secret"
    if declaration not in _OF_TEXT:
        return "must be UserText, SystemText, NamedKey or Secret"
    return ""


def _person_key(column: sa.Column[Any]) -> sa.ForeignKey | None:
    keys = (key for key in column.foreign_keys if key.target_fullname == "person.id")
    return next(keys, None)
