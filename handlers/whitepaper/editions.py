"""Commands that draft, withdraw, compare and export editions, and show progress."""

from collections.abc import Sequence
from dataclasses import replace

from slack_sdk.models.views import View

from bot.domain.common.files.uploaded import (
    FileSource,
    UploadKind,
)
from bot.domain.common.permissions import Permission
from bot.domain.practices.images import Picture
from bot.domain.whitepaper import Edition
from bot.domain.whitepaper.changes import with_titles
from bot.domain.whitepaper.editions import (
    ExportFormat,
    PublicationKind,
    format_in_slack,
    is_empty,
    names_version,
    parse_export_request,
    parse_publication,
    unused_in_publication,
)
from bot.domain.whitepaper.outline import PAPER_TITLE_LIMIT
from bot.services import inbox
from bot.services.group.setup import channels
from bot.services.practices import images as image_service
from bot.services.whitepaper import credit, posted_drafts, publishing
from bot.services.whitepaper import editions as edition_service
from bot.services.whitepaper import outline as outline_service
from bot.slack import canvases
from bot.slack.canvases import CanvasLocation
from bot.slack.durable_jobs.job import Job
from bot.slack.files import FileUpload
from bot.slack.router import Request, Router
from handlers.group.buttons import group_button
from handlers.whitepaper.building import (
    build,
    run_in_channel,
    upload_pictures,
    upload_publication,
)
from templates.common.files import OutgoingFile, UploadOutcome
from templates.common.help import not_used
from templates.common.messages import Post, paragraph
from templates.whitepaper import checks, coverage, editions
from templates.whitepaper import drafts as draft_views
from templates.whitepaper import posted_drafts as posted_draft_views
from templates.whitepaper.documents.canvas import canvas_text
from templates.whitepaper.documents.drafts import PaperDraft
from templates.whitepaper.documents.export import (
    export,
    pdf_and_word,
    reading_format,
)
from templates.whitepaper.documents.graphics import figures
lazy from templates.whitepaper.documents import publications


def bind(on: Router) -> None:
    """Register the listeners for editions, status and coverage."""
    on.form(checks.TITLE, on_submit=_submit_title)
    on.form(editions.WITHDRAW, on_submit=_withdraw)
    on.pagination(editions.FEATURE, edition_service.list_editions, editions.history)
    on.form(coverage.CREDIT, on_submit=_submit_roles)
    on.action(posted_draft_views.DELETE, handler=_delete_drafts)


def check_command(request: Request, _: str) -> None:
    request.reply(checks.check_report(request.read(publishing.status)))


def draft_command(request: Request, text: str) -> None:
    # Check permission before posting anything, so that a refusal stays private.
    snapshot, as_of = request.read(edition_service.load_snapshot)
    kind, numbers = parse_publication(text)
    if is_empty(snapshot, kind):
        request.reply(draft_views.nothing_to_draft(snapshot, request.read(inbox.read)))
        return

    def post_excerpt(uploader: FileUpload) -> None:
        draft = build(request, snapshot, as_of)
        printed = (box.number for box in draft.document.register)
        images = image_service.for_publication(
            request.deps.db, request.caller.sig.id, printed
        )
        forms = publications.formats()
        files = publications.files(draft, kind, images, forms=forms, numbers=numbers)
        # The excerpt cites its source edition, so that edition must be saved.
        request.save(
            edition_service.save_edition, edition=draft.edition, pictures=draft.pictures
        )
        source = _source_of(draft, numbers if kind is PublicationKind.SLIDES else ())
        outcome = upload_publication(uploader, files, comment=kind.word, source=source)
        uploader.show(draft_views.publication_ready(kind, draft, outcome))
        _send_notes(request, text)

    def save_and_post(uploader: FileUpload) -> None:
        draft = build(request, snapshot, as_of)
        edition = request.save(
            edition_service.save_edition, edition=draft.edition, pictures=draft.pictures
        )
        files, error = pdf_and_word(edition, draft.pictures)
        comment = draft_views.file_comment(edition)
        files |= draft.files(ExportFormat.GFM)
        source = _source_of(draft)
        outcome = upload_publication(uploader, files, comment=comment, source=source)
        is_first = not snapshot.editions or snapshot.editions[0].id == edition.id
        changes = "" if is_first else with_titles(edition.summary, snapshot)
        uploader.show(draft_views.draft_ready(draft, outcome, changes, error))
        check = draft_views.draft_check(
            request.read(publishing.status), request.read(inbox.read)
        )
        _send_notes(request, text, check)

    post = save_and_post if kind is PublicationKind.REPORT else post_excerpt
    progress = draft_views.draft_started(snapshot)
    request.run_job(
        lambda job: run_in_channel(request, job, progress, post, says_where=False)
    )


def _source_of(draft: PaperDraft, selected: Sequence[int] = ()) -> FileSource:
    practices = selected or [box.number for box in draft.document.register]
    return FileSource(
        kind=UploadKind.DRAFT, reference=draft.version, practices=practices
    )


def _send_notes(request: Request, text: str, check: Sequence[Post] = ()) -> None:
    """Send the one private message that follows a draft."""
    notes = []
    channel = str(request.caller.sig.channel_id)
    if request.channel != channel:
        notes.append(draft_views.posted_in_channel(channel))
    if names_version(text):
        notes.append(draft_views.version_ignored())
    elif unused := unused_in_publication(text):
        notes.append(paragraph(not_used(unused)))
    if notes or check:
        request.reply(draft_views.as_one_message([*notes, *check]))


def _delete_drafts(request: Request) -> None:
    request, button = group_button(request, posted_draft_views.DeleteDraftsButton)
    drafts = request.save(posted_drafts.delete_files, number=button.number)
    request.reply(posted_draft_views.deleted(drafts), instead=True)


def title_command(request: Request, title: str) -> None:
    request.require(Permission.OUTLINE_WHITEPAPER)
    paper = request.read(edition_service.current_document)
    paper = replace(paper, title=title.strip('"“”')[:PAPER_TITLE_LIMIT] or paper.title)
    request.open_modal(checks.title_form(request.new_modal_state(), paper))


def _submit_title(request: Request) -> Post:
    return checks.title_saved(
        request.save(outline_service.update_title, values=request.inputs),
        request.caller.sig.id,
    )


def withdraw_command(request: Request, text: str) -> None:
    edition = request.read(publishing.get_withdrawable, version=text.strip())
    request.open_modal(editions.withdraw_form(edition, channel=request.channel))


def _withdraw(request: Request) -> Post:
    reason = request.text("reason")
    edition = request.save(
        publishing.withdraw, version=request.modal_state.nonce, reason=reason
    )
    return editions.withdrawal_confirmation(edition)


def history_command(request: Request, _: str) -> None:
    request.reply(editions.history(request.read(edition_service.list_editions)))


def preview_command(request: Request, _: str) -> None:
    """Send the paper by DM, for reading only: no edition is saved."""
    snapshot, as_of = request.read(edition_service.load_snapshot)
    if is_empty(snapshot, PublicationKind.REPORT):
        request.reply(draft_views.nothing_to_draft(snapshot, request.read(inbox.read)))
        return

    def make() -> list[OutgoingFile]:
        draft = build(request, snapshot, as_of)
        form = reading_format()
        content = export(draft.edition, form, pictures=draft.pictures).content
        return [OutgoingFile(name=f"preview.{form}", title="Preview", content=content)]

    request.send_files(make, editions.PREVIEW_PROGRESS)


def status_command(request: Request, _: str) -> None:
    request.reply(editions.status(request.read(publishing.status)))


def diff_command(request: Request, text: str) -> None:
    """Show the changes between two editions, and send the full comparison by DM."""
    changes, newer = request.read(edition_service.compare, text=text)

    def run(job: Job) -> None:
        request.reply(editions.comparison(changes, has_file=bool(changes.changes)))
        uploader = job.file_upload(
            str(request.caller.person.user_id), request.caller.sig.id
        )
        progress = editions.comparison_progress(changes)
        if changes.changes and uploader.open(paragraph(progress.progress)):
            file = editions.comparison_file(changes, f"Edition {newer.version}")
            uploader.show(progress.delivered(uploader.upload([file])))

    request.run_job(run)


def coverage_command(request: Request, _: str) -> None:
    """Summarise the paper's coverage, and send the charts by DM."""
    document = request.read(edition_service.current_document, with_unconfirmed=True)
    request.reply(coverage.coverage(document))
    if figures.alt_texts_by_name(document):
        request.send_files(
            lambda: coverage.files(figures.render_charts(document)),
            coverage.CHART_PROGRESS,
        )


def _requested_export(
    request: Request, text: str
) -> tuple[ExportFormat, Edition, Sequence[Picture]]:
    """Return what to export; guests get published editions only."""
    requested, version = parse_export_request(text or reading_format())
    published = None
    if not request.caller.may(request.deps.clock, Permission.READ_WHITEPAPER):
        published = request.read(edition_service.find_published, version=version)
        if requested is ExportFormat.CANVAS:  # which would be added to the channel
            requested = ExportFormat.HTML
    edition, images = published or request.read(
        edition_service.get_edition, version=version
    )
    return format_in_slack(requested, edition), edition, images


def export_command(request: Request, text: str) -> None:
    """Send a stored edition to the user as a file or canvas."""
    requested, edition, images = _requested_export(request, text)

    def send(uploader: FileUpload, form: ExportFormat) -> None:
        exported = export(edition, form, pictures=images)
        uploader.show(draft_views.export_uploading(edition, form))
        file = draft_views.file_of(edition, form, exported)
        outcome = uploader.upload([file], comment=file.title)
        if outcome is UploadOutcome.DONE:
            uploader.move_to(file.name)
            if file.name.endswith(".md"):
                outcome = upload_pictures(uploader, images)
        uploader.show(
            draft_views.export_result(edition, form, outcome=outcome, exported=exported)
        )

    def make(uploader: FileUpload) -> None:
        if requested is not ExportFormat.CANVAS:
            send(uploader, requested)
            return
        outcome = canvases.create(
            request.args.client,
            user=uploader.recipient,
            title=f"White paper, edition {edition.version}",
            markdown=canvas_text(edition.markdown, pictures=images),
            channel=request.read(channels.free_channel),
        )
        if outcome is CanvasLocation.NOWHERE:
            uploader.show(draft_views.no_canvas(edition))
            send(uploader, ExportFormat.HTML)
        else:
            is_shared = outcome is CanvasLocation.IN_CHANNEL
            uploader.show(draft_views.canvas_ready(edition, is_shared=is_shared))

    def run(job: Job) -> None:
        uploader = job.file_upload(
            str(request.caller.person.user_id), request.caller.sig.id
        )
        if not uploader.open(draft_views.export_started(edition, requested)):
            request.reply(draft_views.no_direct_message())
            return
        request.run_guarded(
            lambda: make(uploader),
            lambda reason: uploader.show(
                draft_views.export_failed(edition, requested, reason)
            ),
        )

    # Before the job, so that Home can show it: later, it would be a direct message too.
    if not (request.channel or "").startswith("D"):
        request.reply(draft_views.sending_by_dm(edition, requested))
    request.run_job(run)


def credit_command(request: Request, text: str) -> None:
    contributor = request.read(credit.roles_form_data, text=text)
    request.open_modal(
        coverage.roles_modal(
            request.new_modal_state(contributor.person_id), contributor
        )
    )


def _submit_roles(request: Request) -> Post | View:
    contributor = request.save(
        credit.save_roles,
        person_id=request.modal_state.record_id,
        version=request.modal_state.version - 1,  # modal versions start at 1
        chosen=request.inputs.get(coverage.ROLES) or (),
    )
    if contributor.unsaved is None:
        return coverage.roles_saved(contributor)
    return coverage.roles_modal(request.modal_state, contributor)


def check_withdraw(request: Request, _: str, version: str) -> None:
    request.read(publishing.get_withdrawable, version=version)
