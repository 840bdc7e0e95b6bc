"""Turn a file's sheets into an import plan, for both Slack and the command line."""

from collections.abc import Callable, Sequence
from functools import cache
from itertools import chain
from typing import Any

from pydantic import TypeAdapter

from bot.domain.common.clock import Clock
from bot.domain.common.errors import InvalidInputError
from bot.domain.common.permissions import Permission
from bot.domain.imports.spreadsheets.columns import ColumnMapping, TableKind
from bot.domain.imports.spreadsheets.detection import (
    MAX_ROWS,
    DetectedTable,
    detect_tables,
    too_large_error,
)
from bot.domain.imports.spreadsheets.plans import ImportPlan
from bot.sandbox import isolated
from bot.services import practices
from bot.services.group.callers import Caller
from bot.services.group.owners import SlackNames
from bot.services.imports import table_plans
from bot.services.scheduling import creation
from bot.uploads import workbooks
from storage.common.database import Database
from templates.practices import offline_form as offline_form_views

_NO_TABLE = (
    "I can't find a table here. It needs headings such as Title, Country or Date, and "
    "at least one row below them."
)


@isolated
def read(
    data: bytes, mapping: ColumnMapping | None = None, page: str | None = None
) -> tuple[Sequence[DetectedTable], Sequence[str]]:
    """Return a file's tables, and notes about its other content.

    Raises:
        InvalidInputError: The file has no table, or too many rows.
    """
    questions = offline_form_views.questions(())
    labels = {label: q.name for q in questions for label in q.all_labels}
    tables = list[DetectedTable]()
    notes = list[str]()
    for sheet in workbooks.sheets(data, page):
        detected = detect_tables(sheet, labels, mapping)
        tables += detected
        notes += sheet.notes
        cells = chain.from_iterable(sheet.rows)
        first = next(filter(None, cells), "")
        if first and not detected:
            name = sheet.name or first[:40]
            notes.append(f"I skipped “{name}” because I can't find any headings in it.")
    if not tables:
        raise InvalidInputError({"file": _NO_TABLE})
    if (rows := sum(len(table.rows) for table in tables)) > MAX_ROWS:
        raise too_large_error(rows=rows)
    return tables, notes


def plan(
    db: Database,
    clock: Clock,
    caller: Caller,
    data: bytes,
    *,
    mapping: ColumnMapping | None = None,
    page: str | None = None,
    has_mail: bool = False,
    slack_names: Callable[[], SlackNames] = dict,
) -> ImportPlan:
    """Return the plan for importing a file's tables.

    Raises:
        InvalidInputError: The file has no table, or too many rows.
    """
    tables, notes = read(data, mapping, page)
    may_schedule = caller.may(clock, Permission.SCHEDULE_MEETINGS)
    planned = table_plans.plan_tables(
        db,
        clock,
        caller,
        tables=tables,
        questions=offline_form_views.questions(
            practices.form_options(db, clock, caller).themes
        ),
        defaults=creation.form_defaults(db, clock, caller) if may_schedule else {},
        has_mail=has_mail,
        slack_names=slack_names()
        if TableKind.ACTIONS in {table.kind for table in tables}
        else {},
    )
    return ImportPlan(tables=planned, notes=tuple(notes))


def to_json(import_plan: ImportPlan) -> Any:
    """Serialise a plan, to store it until the user confirms."""
    return _adapter().dump_python(import_plan, mode="json")


def from_json(stored: Any) -> ImportPlan:
    """Deserialise a stored plan."""
    return _adapter().validate_python(stored)


@cache
def _adapter() -> TypeAdapter[ImportPlan]:
    return TypeAdapter(ImportPlan)
