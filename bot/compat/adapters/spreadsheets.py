"""Adapters for importing tables in one step, which now takes a plan and its saving."""

from collections.abc import Mapping, Sequence
from datetime import date, datetime
from typing import Any, NamedTuple

from bot.domain.common.clock import Clock
from bot.domain.common.dates.times import read_times
from bot.domain.common.errors import InvalidInputError, NotAllowedError
from bot.domain.common.permissions import Permission
from bot.domain.imports import meetings as imported_meetings
from bot.domain.imports.spreadsheets.columns import ColumnMapping
from bot.domain.imports.spreadsheets.detection import (
    MAX_ROWS,
    DetectedTable,
    SheetGrid,
    detect_tables,
    too_large_error,
)
from bot.domain.imports.spreadsheets.plans import ImportPlan, PlannedRow, PlannedTable
from bot.domain.imports.spreadsheets.rows import RowReader
from bot.domain.practices.offline_form.answers import FormQuestion
from bot.services import practices
from bot.services.group.callers import Caller, require_permission
from bot.services.imports import table_plans
from bot.services.imports.spreadsheets import apply_plan
from bot.services.scheduling import creation
from storage.common.database import Database
from templates.common.messages import Post
from templates.imports import spreadsheets as spreadsheet_views
from templates.practices import offline_form as offline_form_views


class Outcome(NamedTuple):
    """What was or would be saved for a row, or why it was skipped."""

    number: int
    said: str
    doubts: Sequence[str] = ()
    refusal: str = ""


class Report(NamedTuple):
    """The outcomes of each table, and notes about the file's other content."""

    tables: Sequence[tuple[DetectedTable, Sequence[Outcome]]]
    notes: Sequence[str]

    @property
    def taken(self) -> int:
        """The number of rows that were not skipped."""
        return sum(not row.refusal for _, rows in self.tables for row in rows)


def tables(
    sheets: Sequence[SheetGrid], told: ColumnMapping | None
) -> Sequence[DetectedTable]:
    """Return the tables in the sheets."""
    labels = {
        question.label: question.name for question in offline_form_views.questions(())
    }
    detected = [each for sheet in sheets for each in detect_tables(sheet, labels, told)]
    if not detected:
        raise InvalidInputError({"file": "I can't find a table here."})
    if (rows := sum(len(table.rows) for table in detected)) > MAX_ROWS:
        raise too_large_error(rows=rows)
    return detected


def take_table(
    db: Database,
    clock: Clock,
    caller: Caller,
    *,
    table: DetectedTable,
    questions: Sequence[FormQuestion],
    is_saved: bool,
    has_mail: bool = False,
) -> Sequence[Outcome]:
    """Plan a table's import, and save it if ``is_saved``."""
    require_permission(clock, caller, table_plans.PERMISSIONS[table.kind])
    may_schedule = caller.may(clock, Permission.SCHEDULE_MEETINGS)
    planned = table_plans.plan_tables(
        db,
        clock,
        caller,
        tables=[table],
        questions=questions,
        defaults=creation.form_defaults(db, clock, caller) if may_schedule else {},
        has_mail=has_mail,
    )
    plan = ImportPlan(tables=planned)
    if is_saved:
        plan = apply_plan(db, clock, caller, plan=plan)
    return [Outcome(r.number, r.summary, r.doubts, r.refusal) for r in plan.rows()]


def take(
    db: Database,
    clock: Clock,
    caller: Caller,
    sheets: Sequence[SheetGrid],
    *,
    told: ColumnMapping | None = None,
    is_saved: bool = False,
    has_mail: bool = False,
) -> Report:
    """Plan the import of every table in the sheets, and save it if ``is_saved``."""
    questions = offline_form_views.questions(
        practices.form_options(db, clock, caller).themes
    )
    results = []
    for table in tables(sheets, told):
        try:
            rows = take_table(
                db,
                clock,
                caller,
                table=table,
                questions=questions,
                is_saved=is_saved,
                has_mail=has_mail,
            )
        except NotAllowedError as error:
            rows = [Outcome(table.rows[0].number, "All rows", refusal=str(error))]
        results.append((table, rows))
    return Report(results, [note for sheet in sheets for note in sheet.notes])


def plain_text(report: Report) -> str:
    return spreadsheet_views.plain_text(_plan_of(report))


def preview(report: Report, source: Mapping[str, Any]) -> Post:
    return spreadsheet_views.preview(_plan_of(report), source)


def saved(report: Report) -> str:
    plan = _plan_of(report)
    return spreadsheet_views.saved_message(plan, plan)


def _plan_of(report: Report) -> ImportPlan:
    planned = (
        PlannedTable(
            kind=table.kind,
            is_guess=table.is_guess,
            sheet=table.sheet,
            columns=tuple(table.columns),
            left=tuple(table.skipped),
            rows=tuple(map(_planned_row, rows)),
        )
        for table, rows in report.tables
    )
    return ImportPlan(tables=tuple(planned), notes=tuple(report.notes))


def _planned_row(row: Outcome) -> PlannedRow:
    return PlannedRow(
        number=row.number,
        summary=row.said,
        doubts=tuple(row.doubts),
        refusal=row.refusal,
    )


def day(self: RowReader, name: str) -> date | None:
    return next(iter(self.days(name)), None)


def meeting(self: RowReader) -> Mapping[str, str]:
    """Return a row's form values, with the time as written, whatever its zone."""
    first, last = imported_meetings._days(self)
    hours = read_times(self["time"] or self["day"]).hours
    if not hours:
        raise InvalidInputError({"day": "Add a start time, such as 14:00."})
    start = datetime.combine(first, hours[0])
    end = hours[-1] if len(hours) > 1 else None
    values = {
        "title": self["title"],
        "day": str(first),
        "time": f"{start:%H:%M}",
        "duration": str(imported_meetings._minutes(self, start, last, end) or ""),
    }
    filled = {name: value for name, value in values.items() if value}
    return filled | imported_meetings._venue(self)
