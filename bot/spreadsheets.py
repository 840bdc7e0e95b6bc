"""Turn a file's sheets into an import plan, for both Slack and the command line."""

from collections.abc import Callable, Sequence
from functools import cache
from typing import Any

from pydantic import TypeAdapter

from bot import workbooks
from bot.domain.clock import Clock
from bot.domain.errors import InvalidInputError
from bot.domain.permissions import Permission
from bot.domain.spreadsheets.columns import Kind, Told
from bot.domain.spreadsheets.finding import (
    MOST_ROWS,
    Table,
    tables_in,
    too_large,
)
from bot.domain.spreadsheets.plans import Plan
from bot.sandbox import isolated
from bot.services import practices, table_plans
from bot.services.callers import Caller
from bot.services.meetings import scheduling
from bot.services.owners import SlackNames
from storage.database import Database
from templates.practices import forms_outside

_NONE = (
    "I can't find a table here. It needs headings such as Title, Country or Date, and "
    "at least one row below them."
)


@isolated
def read(
    data: bytes, told: Told | None = None, page: str | None = None
) -> tuple[Sequence[Table], Sequence[str]]:
    """Return a file's tables, and notes about its other content.

    Raises:
        InvalidInputError: The file has no table, or too many rows.
    """
    questions = forms_outside.questions(())
    labels = {label: each.name for each in questions for label in each.all_labels}
    tables, notes = list[Table](), list[str]()
    for sheet in workbooks.sheets(data, page):
        detected = tables_in(sheet, labels, told)
        tables += detected
        notes += sheet.notes
        first = next((cell for row in sheet.rows for cell in row if cell), "")
        if first and not detected:
            name = sheet.name or first[:40]
            notes.append(f"I skipped “{name}” because I can't find any headings in it.")
    if not tables:
        raise InvalidInputError({"file": _NONE})
    if (rows := sum(len(each.rows) for each in tables)) > MOST_ROWS:
        raise too_large(rows=rows)
    return tables, notes


def plan(
    db: Database,
    clock: Clock,
    caller: Caller,
    data: bytes,
    *,
    told: Told | None = None,
    page: str | None = None,
    has_mail: bool = False,
    slack_names: Callable[[], SlackNames] = dict,
) -> Plan:
    """Return the plan for importing a file's tables.

    Raises:
        InvalidInputError: The file has no table, or too many rows.
    """
    tables, notes = read(data, told, page)
    may_schedule = caller.may(clock, Permission.SCHEDULE_MEETINGS)
    planned = table_plans.plan(
        db,
        clock,
        caller,
        tables=tables,
        questions=forms_outside.questions(practices.choices(db, clock, caller).themes),
        defaults=scheduling.blank(db, clock, caller) if may_schedule else {},
        has_mail=has_mail,
        slack_names=slack_names() if Kind.ACTIONS in {e.kind for e in tables} else {},
    )
    return Plan(tables=planned, notes=tuple(notes))


def to_json(found: Plan) -> Any:
    """Serialise a plan, to store it until the user confirms."""
    return _adapter().dump_python(found, mode="json")


def from_json(stored: Any) -> Plan:
    """Deserialise a stored plan."""
    return _adapter().validate_python(stored)


@cache
def _adapter() -> TypeAdapter[Plan]:
    return TypeAdapter(Plan)
