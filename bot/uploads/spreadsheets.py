"""Turn a file's sheets into an import plan, for both Slack and the command line."""

from collections.abc import Callable
from functools import cache
from typing import Any

from pydantic import TypeAdapter

from bot.domain.common.clock import Clock
from bot.domain.common.permissions import Permission
from bot.domain.imports.spreadsheets.columns import ColumnMapping, TableKind
from bot.domain.imports.spreadsheets.plans import ImportPlan
from bot.services import practices
from bot.services.group.callers import Caller
from bot.services.group.owners import SlackNames
from bot.services.imports import table_plans
from bot.services.scheduling import creation
from bot.uploads import table_reader
from storage.common.database import Database
from templates.practices import offline_form as offline_form_views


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
    tables, notes = table_reader.read(data, mapping, page)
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
