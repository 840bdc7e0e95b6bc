"""Import practices, actions, members or meetings from an uploaded or pasted table.

The preview stores its import plan for the user who sees it; *Save* applies that plan.
"""

from collections.abc import Mapping
from dataclasses import replace
from functools import partial
from typing import Any

from bot.documents.blocks import require_size
from bot.domain.common.errors import NotAllowedError, NotFoundError
from bot.domain.common.files.content import ContentKind
from bot.domain.common.text import digest
from bot.domain.imports.spreadsheets.columns import ColumnMapping, TableKind
from bot.domain.imports.spreadsheets.plans import ImportPlan
from bot.services.group import form_drafts
from bot.services.imports.spreadsheets import apply_plan
from bot.slack import files as slack_files
from bot.slack.durable_jobs.job import Job
from bot.slack.files import SharedFile
from bot.slack.router import Request, Router
from bot.uploads import spreadsheets
from handlers.group.names import slack_names
from handlers.group.old_uploads import require_no_erasure_since
from templates.common.messages import sentence
from templates.imports import spreadsheets as spreadsheet_views

# See ``spreadsheet_views.read_button`` for the keys.
ButtonPayload = Mapping[str, Any]
_PASTED_PREFIX = "table:"
_SLOW_ROW_COUNT = 40  # rows; saving this many takes a few seconds


def bind(on: Router) -> None:
    on.content(ContentKind.TABLE, handler=_handle_table)
    on.action(spreadsheet_views.SAVE, handler=_save)
    on.action(spreadsheet_views.FULL, handler=_send_preview)
    on.action(spreadsheet_views.COLUMNS, handler=_open_columns)
    on.action(
        *(f"{spreadsheet_views.READ_AS}{kind}" for kind in TableKind), handler=_read_as
    )
    on.form(spreadsheet_views.COLUMNS, on_submit=_submit_columns)


def _handle_table(request: Request, file: SharedFile, _: str) -> None:
    source = request.args.body.get("file_id")
    if source is None:  # pasted text has no file, so store it as a form draft
        text = file.data.decode()
        source = _PASTED_PREFIX + digest(text)[:16]
        request.run(
            form_drafts.save_draft, form=source, view=source, values={"text": text}
        )
    _preview(request, {"f": source, "g": request.caller.sig.id}, file=file)


def _read_button(request: Request) -> tuple[Request, ButtonPayload]:
    payload = spreadsheet_views.read_button(request.value)
    caller = request.for_group(payload["g"]).caller
    request = replace(request, known_caller=caller)
    require_no_erasure_since(request)
    return request, payload


def _read_as(request: Request) -> None:
    request, payload = _read_button(request)
    request.run_in_background(partial(_preview, request, payload, instead=True))


def _open_columns(request: Request) -> None:
    request, payload = _read_button(request)
    if plan := _stored_plan(request, payload):
        request.open_modal(
            spreadsheet_views.columns_form(plan.tables[0], payload, request.channel)
        )
    else:
        request.run_in_background(partial(_refresh_preview, request, payload))


def _submit_columns(request: Request) -> None:
    request.run_in_background(
        partial(_preview, request, spreadsheet_views.read_columns(request.view))
    )


def _send_preview(request: Request) -> None:
    request, payload = _read_button(request)
    if plan := _stored_plan(request, payload):
        request.send_files(
            lambda: [spreadsheet_views.as_file(plan)], spreadsheet_views.SENDING
        )
    else:
        request.run_in_background(partial(_refresh_preview, request, payload))


def _save(request: Request) -> None:
    request, payload = _read_button(request)

    def save(job: Job) -> None:
        plan = _stored_plan(request, payload)
        if plan is None:
            _refresh_preview(request, payload)
            return
        if plan.importable_count > _SLOW_ROW_COUNT:
            request.reply(spreadsheet_views.WORKING, instead=True)
        since = job.started_at if job.is_resumed else None
        result = request.save(apply_plan, plan=plan, since=since)
        request.reply(
            sentence(spreadsheet_views.saved_message(plan, result)), instead=True
        )

    request.run_job(save)


def _refresh_preview(request: Request, payload: ButtonPayload) -> None:
    """Replace a superseded or expired preview with a new one."""
    _preview(request, payload, instead=True, is_renewed=True)


def _preview(
    request: Request,
    payload: ButtonPayload,
    *,
    file: SharedFile | None = None,
    instead: bool = False,
    is_renewed: bool = False,
) -> None:
    file = file or _fetch_source(request, str(payload["f"]))
    if file.user != request.caller.person.user_id:
        raise NotAllowedError(
            "Someone else shared this table. Please share it again yourself."
        )
    mapping = (
        ColumnMapping(TableKind(payload["k"]), payload.get("m", ()))
        if "k" in payload
        else None
    )
    plan = request.read(
        spreadsheets.plan,
        file.data,
        mapping=mapping,
        has_mail=request.deps.has_links,
        slack_names=partial(slack_names, request),
    )
    plan_id = digest(repr(plan))[:16]
    stored = {"id": plan_id, "plan": spreadsheets.to_json(plan)}
    request.run(
        form_drafts.save_draft, form=f"plan:{payload['f']}", view=plan_id, values=stored
    )
    post = spreadsheet_views.preview(
        plan, {**payload, "p": plan_id}, is_renewed=is_renewed
    )
    request.reply(post, instead=instead)


def _stored_plan(request: Request, payload: ButtonPayload) -> ImportPlan | None:
    stored = request.read(form_drafts.find, form=f"plan:{payload['f']}")
    is_same = stored and stored["id"] == payload.get("p")
    return spreadsheets.from_json(stored["plan"]) if is_same else None


def _fetch_source(request: Request, source: str) -> SharedFile:
    if not source.startswith(_PASTED_PREFIX):
        return slack_files.fetch(request.args.client, source, require=require_size)
    if text := request.read(form_drafts.find, form=source).get("text"):
        return SharedFile(name="", user=request.origin.user_id, data=text.encode())
    raise NotFoundError("This table is no longer available. Please paste it again.")
