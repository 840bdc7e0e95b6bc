"""Re-import of practices and action items that were edited in a spreadsheet."""

from collections.abc import Iterator
from dataclasses import replace
from functools import partial

from bot.domain.common.errors import ConvenorError, NotAllowedError
from bot.domain.common.files.content import ContentKind, require_size
from bot.domain.common.files.file_positions import FilePosition, FileProblem
from bot.domain.common.files.reimport import RecordChange, TableReimport
from bot.domain.practices import PracticeContent
from bot.domain.practices.offline_form import ParsedForm, ParsedPractice
from bot.sandbox import run
from bot.services import practices
from bot.services.actions import queries as action_queries
from bot.services.imports import actions
from bot.slack import files as slack_files
from bot.slack.files import SharedFile
from bot.slack.router import Request, Router
from handlers.group.names import slack_names
from handlers.group.old_uploads import require_no_erasure_since
from templates.actions import files as action_files
from templates.common.messages import Post
from templates.imports import reimport as reimport_views
from templates.practices import exports as practice_exports
lazy from bot.services import exchange


def bind(on: Router) -> None:
    on.content(ContentKind.EXPORT, handler=_on_file_shared)
    on.action(reimport_views.SAVE, handler=_apply)


def _on_file_shared(request: Request, file: SharedFile, _: str) -> None:
    if practice_exports.is_markdown_export(file.data):
        request.reply(practice_exports.read_only_notice())
    else:
        request.reply(_preview(request, file, request.args.body["file_id"]))


def _preview(request: Request, file: SharedFile, file_id: str) -> Post:
    """Return a preview of a spreadsheet's changes, with its errors and warnings."""
    reimport = _read(request, file)
    problems = list(reimport.problems)
    notes = list(reimport.notes)
    if not problems:
        for change in reimport.changes:
            for issue in _validate(request, change):
                if isinstance(issue, FileProblem):
                    problems.append(issue)
                else:
                    notes.append(issue)
    reimport = replace(reimport, problems=problems, notes=notes)
    return reimport_views.preview(
        file.name, reimport, file_id=file_id, sig_id=request.caller.sig.id
    )


def _apply(request: Request) -> None:
    """Save the spreadsheet's changes, each record separately as if edited in Slack."""
    button = request.value_as(reimport_views.ReimportButton)
    caller = request.for_group(button.sig_id).caller  # authorise before downloading
    request = replace(request, known_caller=caller)
    require_no_erasure_since(request)
    file = slack_files.fetch(request.args.client, button.file_id, require=require_size)
    reimport = _read(request, file)
    if reimport.problems or not reimport.changes:
        request.reply(_preview(request, file, button.file_id), instead=True)
        return
    results = []
    for change in reimport.changes:
        try:
            results.append(_save(request, change))
        except ConvenorError as error:
            results.append(f"{change.title} wasn't updated: {error}")
    request.reply(reimport_views.saved(results), instead=True)


def _read(request: Request, file: SharedFile) -> TableReimport:
    if file.user != request.caller.person.user_id:
        raise NotAllowedError(
            "Someone else shared this spreadsheet. Upload it yourself to import it."
        )
    if action_files.is_export(file.data):
        export = request.read(action_queries.export)
        names = request.read(actions.owner_names)
        owners = request.read(actions.owner_keys, names=slack_names(request))
        read = partial(action_files.read, today=export.today, owners=owners)
        return run(read, file.data, export.actions, names)
    themes = request.read(practices.form_options).themes
    stored = request.read(practices.list_practices)
    if practice_exports.is_json_export(file.data):
        records = exchange.practices_in(
            *request.deps.db_and_clock, caller=request.caller, data=file.data
        )
        return practice_exports.compare(records, stored, themes)
    return run(practice_exports.read, file.data, stored, themes)


def _validate(request: Request, change: RecordChange) -> Iterator[FileProblem | str]:
    """Dry-run a change and yield its errors and warnings."""
    try:
        if "content" not in change.values:
            request.read(actions.check_change, change=change)
        elif change.record:
            checked = request.read(
                practices.edit_warnings,
                practice_id=change.record.id,
                change=lambda _: change.values["content"],
            )
            for matches in checked.contacts.values():
                yield (
                    f"{change.title}: check that “{', '.join(matches)}” isn't "
                    "someone's personal contact details."
                )
    except ConvenorError as error:
        yield FileProblem(FilePosition(), change.title, str(error))


def _save(request: Request, change: RecordChange) -> str:
    content: PracticeContent | None = change.values.get("content")
    if content is None:
        ref = request.save(actions.apply_change, change=change)
        return f"{ref} has been saved."
    if change.record is None:
        new = ParsedForm(
            digest=change.digest, practices=[ParsedPractice(content=content)]
        )
        request.save(practices.import_form, form=new)
        return (
            f"{change.title} has been saved as a draft that only you can see "
            "(/practice mine)."
        )
    before = change.record

    def text(current: PracticeContent) -> PracticeContent:
        if current != before.content:
            message = (
                "you have unsaved changes to it. Open them with /practice edit "
                f"{before.ref}."
            )
            raise NotAllowedError(message)
        return content

    edited = request.save(
        practices.edit,
        practice_id=before.id,
        revision=before.revision,
        change=text,
        needed=request.deps.reviews,
    )
    if edited.is_saved:
        return f"{before.ref} has been saved."
    return (
        f"Someone else has edited {before.ref}. Compare both versions with /practice "
        f"edit {before.ref}."
    )
