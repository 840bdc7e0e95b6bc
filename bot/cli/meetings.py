"""`convenor meeting`: minutes from a file of notes, without Slack."""

import json
from collections.abc import Iterable, Iterator
from contextlib import ExitStack
from dataclasses import replace
from datetime import date
from enum import StrEnum
from functools import partial
from itertools import groupby
from pathlib import Path
from typing import Annotated

import typer

from bot import documents
from bot.cli.common import echo, open_group, read_up_to, write_all
from bot.cli.options import DatabaseUrl, GroupOption, YesOption
from bot.domain.actions import ALL_CLUSTERS
from bot.domain.common.clock import system_clock
from bot.domain.common.errors import ConvenorError, NotFoundError
from bot.domain.common.files.content import MAX_BYTES, require_size
from bot.domain.common.references import RecordKind, parse
from bot.domain.meetings import Meeting, MinutesStatus
from bot.domain.minutes.drafts import (
    ImportedNotes,
    NotesDraft,
    NotesItem,
    NotesItemKind,
    NotesPreview,
)
from bot.domain.minutes.notes.models import MAX_ITEMS
from bot.services.group import owners
from bot.services.group.callers import Caller
from bot.services.group.owners import SlackNames
from bot.services.imports.spreadsheets import operator_caller
from bot.services.minutes.documents import get_template
from bot.services.minutes.notes import commands as note_commands
from bot.services.minutes.notes import drafts
from bot.settings import SettingsError, load
from bot.slack import workspaces
from bot.slack.names import NameCache
from storage.common.database import Database
from templates.common.words import count, long_date
from templates.minutes import blank, document, preview_items
from templates.minutes.preview import early_notes

commands = typer.Typer(
    help="Create minutes from a file of notes.", no_args_is_help=True
)


class _TemplateFormat(StrEnum):
    DOCX = "docx"
    MD = "md"


@commands.command("template")
def write_template(
    *,
    meeting: Annotated[
        str, typer.Option(help="Such as M-4. Default: the next meeting.")
    ] = "",
    output: Annotated[Path, typer.Option(help="The folder to write to.")] = Path(),
    form: Annotated[
        _TemplateFormat, typer.Option("--format", help="Word or Markdown.")
    ] = _TemplateFormat.DOCX,
    database_url: DatabaseUrl = None,
    sig: GroupOption = None,
) -> None:
    """Write a meeting's minutes template, to fill in and import."""
    with open_group(database_url, sig) as (db, group):
        chair = operator_caller(db, group, None)
        template = get_template(db, system_clock, chair, text=meeting)
    render = blank.markdown_file if form is _TemplateFormat.MD else blank.word_file
    file = render(template)
    if (output / file.name).exists():  # it may have been filled in
        raise ConvenorError(
            f"{output / file.name} already exists. Move it, or choose another folder."
        )
    echo(write_all(output, {file.name: file.content}))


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
    """Import a file of meeting notes, and post the minutes.

    Reads .docx, .pdf, .md, .txt, .eml, .vtt and .csv. Only the ticked items are saved,
    on behalf of the chair. Importing the same notes twice creates no duplicates.
    """
    number = parse(meeting, RecordKind.MEETING) if meeting else None
    data = read_up_to(file, MAX_BYTES)
    require_size(len(data))
    content = documents.read_document(file.name, data)
    text = content.text
    for omission in content.omissions:
        typer.echo(omission, err=True)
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
                drafts.preview_without_group(text, system_clock().date()),
                as_json=as_json,
            )
            return
        names = _slack_names(db, chair)
        read = partial(drafts.preview_file, db, system_clock, chair, names=names)
        preview = read(text=text, name=file.name, held=number, compose=document.compose)
        if is_preview:
            _show(preview, as_json=as_json)
            typer.echo("Nothing was saved.", err=True)
        else:
            _require_meeting(preview, is_chosen=number is not None)
            _save(db, chair, preview, names, yes=yes, as_json=as_json)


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
    known = NameCache().get(client, ids, system_clock())
    if not known.is_complete:
        typer.echo("Some names could not be looked up in Slack.", err=True)
    return known.names


def _show(preview: NotesPreview, *, as_json: bool) -> None:
    echo([preview_json(preview)] if as_json else preview_lines(preview))
    for remark in remarks(preview, with_earlier=as_json):
        typer.echo(remark, err=True)


def _require_meeting(preview: NotesPreview, *, is_chosen: bool) -> None:
    """Refuse notes that would end up in the wrong minutes, even with --yes."""
    draft = preview.draft
    if not is_chosen and draft.stated_meeting not in {None, draft.meeting}:
        raise ConvenorError(
            f"These notes seem to be for M-{draft.stated_meeting}, which hasn't taken "
            "place. Specify the meeting with --meeting. Nothing was saved."
        )
    if draft.must_choose and not (is_chosen and draft.stated_on == draft.held_on):
        raise ConvenorError(f"{_doubt(draft)} Nothing was saved.")
    if preview.meeting and preview.is_locked:
        raise ConvenorError(
            f"The minutes of {preview.meeting.ref} have been approved and can't be "
            "changed. If these notes are for another meeting, specify it with "
            "--meeting."
        )


def _doubt(draft: NotesDraft) -> str:
    if draft.document:
        return (
            "This file seems to cover several meetings. Specify one of them with "
            "--meeting, or send the file to Convenor in Slack to choose a part."
        )
    if early := early_notes(draft):
        return f"Specify the meeting for these notes with --meeting. {early}"
    other = draft.readings[0].meeting
    likely = "another meeting" if other in {None, draft.meeting} else f"M-{other}"
    return (
        f"These notes point to M-{draft.meeting}, which already has minutes, but may "
        f"be for {likely}. Specify the meeting with --meeting."
    )


def _save(
    db: Database,
    chair: Caller,
    preview: NotesPreview,
    names: SlackNames,
    *,
    yes: bool,
    as_json: bool,
) -> None:
    if not as_json:
        _show(preview, as_json=False)
    if not (yes or typer.confirm("Save?")):
        typer.echo("Nothing was saved.")
        return
    drafts.store(db, system_clock, chair, draft=preview.draft)
    saved = note_commands.save(
        db,
        system_clock,
        chair,
        token=preview.draft.token,
        compose=document.compose,
        names=names,
    )
    if as_json:  # a new meeting has no number until it is saved
        typer.echo(preview_json(preview, saved.record.meeting))
    typer.echo(saved_summary(saved), err=as_json)
    for approval in saved.approvals:
        typer.echo(preview_items.approval_outcome(approval), err=as_json)


def preview_json(preview: NotesPreview, meeting: Meeting | None = None) -> str:
    """Return the meeting, who was present, the decisions and the actions."""
    draft = preview.draft
    meeting = meeting or preview.meeting
    decisions = _items_of_kind(preview, NotesItemKind.DECISION)
    actions = _items_of_kind(preview, NotesItemKind.ACTION)
    for item in _items_of_kind(preview, NotesItemKind.CLOSED):
        if item.text and not (item.numbers or item.is_earlier):
            actions.append(replace(item, selected=False))
    value = {
        "meeting": str(meeting.ref) if meeting else None,
        "present": [*_attendees(preview), *draft.strangers],
        "decisions": [
            {"text": item.text, "selected": item.selected} for item in decisions
        ],
        "actions": [_action_json(preview, item) for item in actions],
    }
    return json.dumps(value, ensure_ascii=False, indent=2)


def _action_json(preview: NotesPreview, item: NotesItem) -> dict[str, object]:
    due = _due(preview, item)
    return {
        "text": preview_items.title(item),
        "owner": _owner(preview, item) or None,
        "due": due.isoformat() if due else None,
        "selected": item.selected and not item.choices,
    }


def preview_lines(preview: NotesPreview) -> Iterator[str]:
    """Yield the preview as text; [x] marks what will be saved."""
    draft = preview.draft
    meeting = preview.meeting
    name = f"{meeting.ref} {meeting.title}" if meeting else "A new meeting"
    yield f"{name}, {long_date(draft.held_on)}"
    yield f"Present: {', '.join(_attendees(preview)) or 'no members named'}"
    if draft.attendance.apologies:
        yield f"Apologies: {', '.join(_names(preview, draft.attendance.apologies))}"
    if draft.without_cluster:
        yield f"Not counted (no cluster): {', '.join(draft.without_cluster)}"
    if draft.strangers:
        yield f"Not recognised: {', '.join(draft.strangers)}"
    for approval in draft.approvals:
        mark = "x" if approval.selected and not approval.obstacle else " "
        label = preview_items.approval_label(approval)
        yield f"  [{mark}] {label} ({approval.obstacle or approval.title})"
    for heading, items in groupby(draft.items, key=preview_items.heading):
        yield f"\n{heading}"
        yield from (_line(preview, item) for item in items)


def remarks(preview: NotesPreview, *, with_earlier: bool) -> Iterator[str]:
    """Yield warnings to show before saving; ``with_earlier`` adds completed actions."""
    draft = preview.draft
    meeting = preview.meeting
    if draft.stated_meeting not in {None, draft.meeting}:
        yield f"These notes seem to be for M-{draft.stated_meeting}."
    elif meeting and draft.stated_on not in {None, draft.held_on}:
        yield (
            f"These notes are dated {draft.stated_on}, which isn't the date of "
            f"{meeting.ref}."
        )
    if meeting and draft.text and meeting.minutes_status is not MinutesStatus.NONE:
        yield (
            f"{meeting.ref} already has minutes. These will replace them as a new "
            "version."
        )
    yield from _lost_edits(draft)
    yield from _questions(draft)
    if draft.is_attendance_only:
        yield (
            "Only attendance will be saved. To add actions, import the recap or your "
            "notes."
        )
    elif not draft.items:
        yield "No decisions or actions were found."
    for reply in draft.replies:
        yield f"A later email may correct these notes, and wasn't applied: {reply}"
    if draft.is_truncated:
        yield f"Only the first {MAX_ITEMS} decisions and actions were read."
    for item in _items_of_kind(preview, NotesItemKind.DONE) if with_earlier else ():
        yield f"Reported as done: {_references(item)}"


def _lost_edits(draft: NotesDraft) -> Iterator[str]:
    lost = draft.correction.lost if draft.correction else ()
    if lost:
        yield f"These notes replace {count(len(lost), 'edited line')}."
    for edit in lost:
        yield f"Edit not carried over: {edit.after or f'(deleted) {edit.before}'}"


def _questions(draft: NotesDraft) -> Iterator[str]:
    yield from (f"Not read: {entry}" for entry in draft.unread)
    for item in draft.items:
        if item.is_unread and item.remark:
            yield f"Status not fully read: {preview_items.title(item)}: {item.remark}"
        if item.due_text and not item.due:
            yield f"Date not read: {preview_items.title(item)}: {item.due_text}"
    if draft.must_choose:
        yield _doubt(draft)
    elif draft.document:
        yield f"This file covers several meetings. Only {draft.stated_on} was read."
    if questions := sum(bool(item.choices) for item in draft.items):
        yield (
            f"{count(questions, 'item')} may already be on the action list, and won't "
            "be saved. To decide, send the notes to Convenor in Slack."
        )
    if unclear := sum(bool(item.questions) for item in draft.items):
        yield (
            f"What is unclear about {count(unclear, 'item')} won't be saved. To answer "
            "the questions, send the notes to Convenor in Slack."
        )


def saved_summary(result: ImportedNotes) -> str:
    """Return a summary of what was saved."""
    meeting = result.record.meeting
    if result.is_attendance_only:
        present = count(len(meeting.attendance.present), "cluster")
        return f"Attendance saved for {meeting.ref}: {present} present."
    cancelled = f", {result.cancelled} cancelled" if result.cancelled else ""
    reopened = f", {result.reopened} reopened" if result.reopened else ""
    changes = (
        f"{count(result.decisions, 'new decision')}, "
        f"{count(result.actions, 'new action')}, {result.updated} updated, "
        f"{result.done} marked as done{cancelled}{reopened}."
    )
    if result.is_held_back:
        return (
            f"Minutes saved for {meeting.ref}, but not posted: {changes} An earlier "
            "edit awaits an answer. To give it, circulate them in Slack."
        )
    if not result.is_posted:
        return f"The minutes of {meeting.ref} are already up to date: {changes}"
    return f"Minutes saved for {meeting.ref}: {changes} The bot will post them."


def _items_of_kind(preview: NotesPreview, kind: NotesItemKind) -> list[NotesItem]:
    return [item for item in preview.draft.items if item.kind is kind]


def _names(preview: NotesPreview, keys: Iterable[str]) -> list[str]:
    return [
        "all" if key == ALL_CLUSTERS else preview.names.get(key, key) for key in keys
    ]


def _attendees(preview: NotesPreview) -> list[str]:
    attendance = preview.draft.attendance
    return _names(preview, (*attendance.present, *attendance.external_present))


def _owner(preview: NotesPreview, item: NotesItem) -> str:
    return ", ".join(
        filter(None, [*_names(preview, item.outcome.owners), item.written])
    )


def _due(preview: NotesPreview, item: NotesItem) -> date | None:
    """Return the date in the notes; a new action without one gets the next meeting."""
    return item.outcome.due or (None if item.numbers else preview.next_meeting)


def _references(item: NotesItem) -> str:
    letter = "D" if item.is_decision else "A"
    return ", ".join(f"{letter}-{number}" for number in item.affected or item.numbers)


def _line(preview: NotesPreview, item: NotesItem) -> str:
    details = [_references(item)]
    if item.kind is NotesItemKind.ACTION:
        owner = _owner(preview, item)
        due = _due(preview, item)
        if item.written and preview.sig_id:
            owner += " - several matches" if item.candidates else " - not in the group"
        details += [owner, f"due {long_date(due)}" if due else ""]
    if item.changed_fields and item.kind is not NotesItemKind.DONE:
        details.append(f"changes: {', '.join(item.changed_fields)}")
    details.append(item.warning)
    if item.is_conflict:
        details.append("may undo a later correction")
    details += (f"may be A-{number}" for number in item.choices)
    if item.is_omitted:
        details = [preview_items.tick_label(item)]
    elif item.closed_as and not item.affected:
        details.append(preview_items.closure(item))
    mark = "x" if item.selected else " "
    suffix = "; ".join(filter(None, details))
    is_left_out = item.choices or (item.questions and not item.selected)
    line = f"  [{'?' if is_left_out else mark}] {preview_items.title(item)}"
    return f"{line} ({suffix})" if suffix else line
