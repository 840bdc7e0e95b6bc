"""`/whitepaper import`: import a draft or an existing paper, and resolve conflicts."""

from slack_sdk.models.views import View

from bot.domain.common.content import ContentKind
from bot.domain.common.errors import InvalidInputError
from bot.domain.common.permissions import Permission
from bot.domain.whitepaper.markers import require_size
from bot.services.whitepaper import imports as whitepaper_imports
from bot.services.whitepaper.imports import PaperImportPreview
from bot.slack import files as slack_files
from bot.slack.files import SharedFile
from bot.slack.job import Job
from bot.slack.router import Request, Router
from bot.uploads import whitepaper
from templates.common import forms
from templates.common.messages import Post
from templates.whitepaper import imports as whitepaper_views
from templates.whitepaper.imports import ImportTarget

COMMAND = "/whitepaper"


def register(on: Router) -> None:
    """Register the import and conflict listeners."""
    on.subcommand(COMMAND, "import", handler=_open)
    on.form(whitepaper_views.IMPORT, on_submit=_submit_file)
    on.content(
        ContentKind.PAPER, handler=lambda request, file, _: _preview_file(request, file)
    )
    on.action(whitepaper_views.APPLY, handler=_apply_import)
    on.action(whitepaper_views.DISCARD, handler=_discard)
    on.action(whitepaper_views.SAVE_AS_COMMENTS, handler=_save_as_comments)
    on.subcommand(COMMAND, "conflicts", handler=_list_conflicts)
    on.action(whitepaper_views.RESOLVE, handler=_open_conflict)
    on.form(whitepaper_views.RESOLVE_MODAL, on_submit=_resolve_conflict)


def _open(request: Request, _: str) -> None:
    request.require(Permission.IMPORT_WHITEPAPER)
    request.open_modal(
        whitepaper_views.upload_modal(
            channel=request.channel, sig_id=request.caller.sig.id
        )
    )


def _submit_file(request: Request) -> None:
    request.require(Permission.IMPORT_WHITEPAPER)
    upload = forms.read_file(request.view, whitepaper_views.FILE)
    if upload is None:
        raise InvalidInputError({whitepaper_views.FILE: "Please upload a file."})

    def fetch(_: Job) -> None:
        _preview_file(
            request,
            slack_files.fetch(request.args.client, upload.id, require=require_size),
        )

    # Comparing a large draft takes a second, so keep it off the listener threads.
    request.run_job(fetch)


def _preview_file(request: Request, file: SharedFile) -> None:
    """Preview what an edited draft or an existing paper would change."""
    request.require(Permission.IMPORT_WHITEPAPER)
    name = file.name or "Pasted text"
    data, notes = whitepaper.parse_upload(
        request.deps.db,
        request.caller.sig.id,
        file.data,
        request.deps.custom,
        name=name,
    )
    preview = request.read(
        whitepaper_imports.preview_import, file_name=name, data=data, notes=notes
    )
    plan = preview.plan
    is_unchanged = plan.changes_nothing and not plan.generated and not plan.losses
    if is_unchanged and "file_id" in request.args.body and request.channel:
        return  # an unedited draft was shared in the channel
    request.reply(_preview_message(request, preview))


def _preview_message(
    request: Request, preview: PaperImportPreview, *, is_refreshed: bool = False
) -> Post:
    target = ImportTarget(preview.import_id, request.caller.sig.id)
    return whitepaper_views.preview(
        preview.name, preview.plan, target, is_refreshed=is_refreshed
    )


def _apply_import(request: Request) -> None:
    request, target = _button_target(request)
    result = request.save(whitepaper_imports.apply_import, import_id=target.id)
    if result.is_applied:
        conflicts = request.read(whitepaper_imports.list_conflicts)
        request.reply(
            whitepaper_views.import_result(result.plan, conflicts, target), instead=True
        )
    else:
        request.reply(
            _preview_message(request, result, is_refreshed=True), instead=True
        )


def _discard(request: Request) -> None:
    request, target = _button_target(request)
    name = request.save(whitepaper_imports.discard, import_id=target.id)
    request.reply(whitepaper_views.discarded(name), instead=True)


def _save_as_comments(request: Request) -> None:
    request, target = _button_target(request)
    result = request.save(whitepaper_imports.save_as_comments, import_id=target.id)
    request.reply(whitepaper_views.comments_saved(result.titles, result.skipped))


def _list_conflicts(request: Request, _: str) -> None:
    request.reply(
        whitepaper_views.conflict_list(
            request.read(whitepaper_imports.list_conflicts), request.caller.sig.id
        )
    )


def _open_conflict(request: Request) -> None:
    request, target = _button_target(request)
    view = request.read(whitepaper_imports.get_conflict, conflict_id=target.id)
    request.open_modal(
        whitepaper_views.conflict_modal(
            view, channel=request.channel, sig_id=request.caller.sig.id
        )
    )


def _resolve_conflict(request: Request) -> Post | View:
    resolution = whitepaper_views.read_resolution(request.view)
    view = request.save(whitepaper_imports.resolve_conflict, resolution=resolution)
    if view.is_resolved:
        return whitepaper_views.conflict_resolved(view.conflict.title)
    return whitepaper_views.conflict_modal(
        view,
        channel=request.channel,
        sig_id=request.caller.sig.id,
        own_text=resolution.body,
    )


def _button_target(request: Request) -> tuple[Request, ImportTarget]:
    """Return the request scoped to a button's group, and the button's target."""
    target = whitepaper_views.read_target(request.value)
    return request.for_group(target.sig_id), target
