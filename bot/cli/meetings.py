"""`convenor meeting`: minutes from a file of notes, without Slack."""

from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from functools import partial
from pathlib import Path
from typing import Annotated

import typer

from bot import documents
from bot.cli import meeting_preview
from bot.cli.common import (
    DatabaseUrl,
    GroupOption,
    YesOption,
    echo,
    open_group,
    read_up_to,
)
from bot.domain.common.clock import system_clock
from bot.domain.common.content import MAX_BYTES, require_size
from bot.domain.common.errors import ConvenorError, NotFoundError
from bot.domain.common.references import RecordKind, parse
from bot.domain.minutes.drafts import NotesPreview
from bot.services.group import owners
from bot.services.group.callers import Caller
from bot.services.group.owners import SlackNames
from bot.services.imports.spreadsheets import operator_caller
from bot.services.minutes.notes import commands as note_commands
from bot.services.minutes.notes import drafts, offline
from bot.settings import SettingsError, load
from bot.slack import lookups, workspaces
from storage.common.database import Database
from templates.minutes import document

commands = typer.Typer(
    help="Create minutes from a file of notes.", no_args_is_help=True
)
_LOOKUP_THREADS = 8


@commands.command("import")
def import_notes(
    file: Annotated[
        Path,
        typer.Argument(help="Notes, a recap, an attendance report or a transcript."),
    ],
    *,
    meeting: Annotated[
        str | None, typer.Option(help="Such as M-4. Default: detected from the notes.")
    ] = None,
    dry_run: Annotated[
        bool, typer.Option("--dry-run", help="Only show what was found.")
    ] = False,
    as_json: Annotated[
        bool, typer.Option("--json", help="Print JSON. Saves only with --yes.")
    ] = False,
    yes: YesOption = False,
    database_url: DatabaseUrl = None,
    sig: GroupOption = None,
) -> None:
    """Save attendance, decisions and actions from notes, and post the minutes.

    Reads .docx, .pdf, .md, .txt, .eml, .vtt and .csv. Only the ticked items are saved,
    on behalf of the chair. Importing the same notes twice creates no duplicates.
    """
    number = parse(meeting, RecordKind.MEETING) if meeting else None
    data = read_up_to(file, MAX_BYTES)
    require_size(len(data))
    text = documents.read_text(file.name, data)
    is_preview = dry_run or (as_json and not yes)
    with ExitStack() as stack:
        try:
            db, group = stack.enter_context(open_group(database_url, sig))
            chair = operator_caller(db, group, None)
        except NotFoundError as error:
            if not is_preview or number or sig:
                raise
            typer.echo(f"Names are shown as written. {error}", err=True)
            _show(
                offline.preview_without_group(text, system_clock().date()),
                as_json=as_json,
            )
            return
        names = _slack_names(db, chair)
        preview = offline.preview_file(
            db, system_clock, chair, text=text, names=names, name=file.name, held=number
        )
        if is_preview:
            _show(preview, as_json=as_json)
            typer.echo("Nothing was saved.", err=True)
        else:
            _require_meeting(preview, is_chosen=number is not None)
            _save(db, chair, preview, yes=yes, as_json=as_json)


def _slack_names(db: Database, chair: Caller) -> SlackNames:
    """Look up members' Slack names, which are not stored; needs a bot token."""
    try:
        settings = load()
    except SettingsError:
        return {}
    if settings.slack_bot_token is None:
        return {}
    client = workspaces.client(settings, settings.slack_bot_token.get_secret_value())
    ids = owners.user_ids(db, system_clock, chair)
    with ThreadPoolExecutor(_LOOKUP_THREADS) as pool:
        names = pool.map(partial(lookups.profile_names, client), ids)
        return {user: name[0] for user, name in zip(ids, names, strict=True) if name}


def _show(preview: NotesPreview, *, as_json: bool) -> None:
    echo(
        [meeting_preview.preview_json(preview)]
        if as_json
        else meeting_preview.preview_lines(preview)
    )
    for remark in meeting_preview.remarks(preview, with_earlier=as_json):
        typer.echo(remark, err=True)


def _require_meeting(preview: NotesPreview, *, is_chosen: bool) -> None:
    """Refuse notes that would end up in the wrong minutes, even with --yes."""
    draft = preview.draft
    if not is_chosen and draft.stated_meeting not in {None, draft.meeting}:
        raise ConvenorError(
            f"These notes seem to be for M-{draft.stated_meeting}, which hasn't taken "
            "place. Specify the meeting with --meeting. Nothing was saved."
        )
    if preview.meeting and preview.is_locked:
        raise ConvenorError(
            f"The minutes of {preview.meeting.ref} have been approved and can't be "
            "changed. If these notes are for another meeting, specify it with "
            "--meeting."
        )


def _save(
    db: Database, chair: Caller, preview: NotesPreview, *, yes: bool, as_json: bool
) -> None:
    if not as_json:
        _show(preview, as_json=False)
    if not (yes or typer.confirm("Save?")):
        typer.echo("Nothing was saved.")
        return
    drafts.store(db, system_clock, chair, draft=preview.draft)
    saved = note_commands.save(
        db, system_clock, chair, token=preview.draft.token, compose=document.compose
    )
    if as_json:  # a new meeting has no number until it is saved
        typer.echo(meeting_preview.preview_json(preview, saved.record.meeting))
    typer.echo(meeting_preview.saved_summary(saved), err=as_json)
