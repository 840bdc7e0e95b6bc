"""`convenor import`: a table that somebody took out of Slack, and changed."""

from collections.abc import Iterator
from pathlib import Path

import typer

from bot.cli import forms
from bot.cli.files import brought
from bot.domain.clock import Clock, system_clock
from bot.domain.practices.outside import Outside, Reading
from bot.domain.returned import Returned, is_table
from bot.domain.sigs import Sig
from bot.services import exchange, practices, sigs
from bot.services.actions import common
from bot.services.members import today
from storage import actions as action_rows
from storage import practices as practice_rows
from storage.database import Database
from storage.directory import directory
from templates import returned as views
from templates.actions import files as action_tables
from templates.practices import files as practice_files
from templates.practices import returned as practice_tables


def is_known(data: bytes) -> bool:
    """Whether a file is one of these tables."""
    return is_table(data, practice_files.COLUMNS) or action_tables.is_known(data)


def take_back(
    database: Database,
    file: Path,
    sponsor: str | None,
    *,
    yes: bool,
    sig_id: int | None = None,
    clock: Clock = system_clock,
) -> Iterator[str]:
    """Show what a table changes, ask, save it, and say what became of it.

    New practices are drafts of whoever speaks for the ``sponsor``.
    """
    sig = sigs.only(database, sig_id)
    found = _read(database, sig, brought(file)[1], clock)
    typer.echo(views.plain_text(file.name, found))
    if found.problems:
        raise typer.Exit(1)
    if not found.changes or not (yes or typer.confirm("Save?")):
        return
    for new in found.changes:
        if "content" in new.values and new.record is None:
            draft = [Outside(content=new.values["content"])]
            reading = Reading(digest=new.digest, practices=draft)
            yield from forms.take_in(database, sig, sponsor or "", reading=reading)
    known = [each for each in found.changes if each.record or "title" in each.values]
    if known:
        report = exchange.import_changes(database, clock, known, sig_id=sig.id)
        yield from report.lines


def _read(database: Database, sig: Sig, data: bytes, clock: Clock) -> Returned:
    day = today(clock, sig)
    with database.read() as session:
        if is_table(data, practice_files.COLUMNS):
            listed = practice_rows.numbered(session, sig.id)
        else:
            who = directory(session, sig.id)
            items = action_rows.all_actions(session, sig.id, who=who)
            found = common.shown(session, sig.id, items, who=who)
            return action_tables.read(data, found, who.names, today=day)
    return practice_tables.read(data, listed, practices.form_for(database, sig.id)[0])
