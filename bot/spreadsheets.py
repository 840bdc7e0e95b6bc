"""From a file to what becomes of its rows, for Slack and for the command line."""

from collections.abc import Sequence

from bot.domain.clock import Clock
from bot.domain.errors import InvalidInputError, NotAllowedError
from bot.domain.spreadsheets.columns import Told
from bot.domain.spreadsheets.finding import (
    MOST_ROWS,
    TOO_LARGE,
    Outcome,
    Sheet,
    Table,
    tables_in,
)
from bot.services import practices, spreadsheets
from bot.services.callers import Caller
from storage.database import Database
from templates.practices import forms_outside
from templates.spreadsheets import Report

_NONE = (
    "I find no table in this. Please put headings such as Title, Country or Date above "
    "its columns. For an edited white paper: /whitepaper import"
)


def tables(sheets: Sequence[Sheet], told: Told | None) -> Sequence[Table]:
    """Return the tables, or raise ``InvalidInputError``: none, or too many rows."""
    labels = {each.label: each.name for each in forms_outside.questions(())}
    found = [table for sheet in sheets for table in tables_in(sheet, labels, told)]
    if not found or sum(len(each.rows) for each in found) > MOST_ROWS:
        raise InvalidInputError({"file": TOO_LARGE if found else _NONE})
    return found


def take(
    db: Database,
    clock: Clock,
    caller: Caller,
    sheets: Sequence[Sheet],
    *,
    told: Told | None = None,
    is_saved: bool = False,
    has_mail: bool = False,
) -> Report:
    """Take all tables in, or only say how.

    Raises:
        InvalidInputError: there is no table, or too much of them.
    """
    questions = forms_outside.questions(practices.choices(db, clock, caller).themes)
    notes = [note for each in sheets for note in each.notes]
    notes += [
        f"“{each.name or each.rows[0][0][:40]}” stays out: I find no headings there."
        for each in sheets
        if len(sheets) > 1 and each.rows and not tables_in(each, {})
    ]
    taken = []
    for table in tables(sheets, told):
        try:
            rows = spreadsheets.take(
                db,
                clock,
                caller,
                table=table,
                questions=questions,
                is_saved=is_saved,
                has_mail=has_mail,
            )
        except NotAllowedError as error:
            rows = [Outcome(table.rows[0].number, "and all others", refusal=str(error))]
        taken.append((table, rows))
    return Report(taken, notes)
