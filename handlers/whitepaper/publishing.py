"""Publishing: a private proof first, then exactly that edition in the channel."""

from dataclasses import replace
from functools import partial

from bot.domain.common.permissions import Permission
from bot.domain.inbox import Inbox
from bot.domain.whitepaper import Edition
from bot.domain.whitepaper.assembly import assemble
from bot.domain.whitepaper.coverage import Readiness
from bot.domain.whitepaper.editions import ExportFormat
from bot.domain.whitepaper.editors_check.withheld_text import WithheldText
from bot.services import inbox
from bot.services.whitepaper import editions as edition_service
from bot.services.whitepaper import proofs, publishing
from bot.slack.durable_jobs.job import Job
from bot.slack.files import FileUpload
from bot.slack.router import Request, Router
from handlers.whitepaper.building import build, run_in_channel, upload_publication
from templates import inbox as inbox_views
from templates.common.files import UploadOutcome
from templates.common.messages import paragraph
from templates.whitepaper import checks, editions
from templates.whitepaper import drafts as draft_views
from templates.whitepaper import proofs as proof_views
from templates.whitepaper.documents.drafts import PaperDraft, stored_draft
from templates.whitepaper.documents.export import citation_file, pdf_and_word
from templates.whitepaper.proofs import PublishButton


def bind(on: Router) -> None:
    """Register the listeners for the proof and for publishing."""
    on.action(editions.PUBLISH, handler=_press_publish)
    on.action(checks.OWN_WORDING, handler=_confirm_wording)


def publish_command(request: Request, _: str) -> None:
    snapshot, as_of, readiness = request.read(publishing.prepare_publication)
    if readiness.is_blocked:
        _explain_blockers(request, readiness)
        return

    def run(job: Job) -> None:
        if uploader := _start_proof(request, job):
            _send_proof(request, uploader, build(request, snapshot, as_of), readiness)

    request.run_job(run)


def _press_publish(request: Request) -> None:
    button = PublishButton.read(request.value)
    request = request.for_group(button.sig_id)
    # Check the permission before a job is recorded.
    request.require(Permission.PUBLISH_WHITEPAPER)
    request.run_job(partial(_publish_if_unchanged, request, button))


def _confirm_wording(request: Request) -> None:
    button = request.value_as(checks.WordingButton)
    request = request.for_group(button.sig_id)
    is_logged = request.save(publishing.confirm_wording, checksum=button.checksum)
    request.reply(checks.wording_confirmed(button.sig_id, is_logged=is_logged))


def _publish_if_unchanged(request: Request, button: PublishButton, job: Job) -> None:
    snapshot, as_of, readiness = request.read(publishing.prepare_publication)
    earlier = button.edition_among(snapshot.editions)
    # An interrupted job may have stored the edition without posting its files.
    if earlier and not job.is_resumed:
        request.reply(proof_views.already_published(earlier, button.sig_id))
        return
    if earlier and earlier.is_published:
        # The paper may have changed since, so the files come from the stored edition.
        _, pictures = request.read(edition_service.get_edition, version=earlier.version)
        document = assemble(snapshot, as_of=as_of)
        _publish(request, job, stored_draft(earlier, pictures, document))
        return
    if readiness.is_blocked:
        _explain_blockers(request, readiness)
        return
    draft = build(request, snapshot, as_of)
    is_unchanged = button.is_proof_of(draft.edition)
    # The editor's check doesn't read annexes, or the group's own templates.
    withheld = next(WithheldText(snapshot).found_in_edition(draft.edition), None)
    is_ready = is_unchanged and not withheld
    if is_ready and {*_objections(_pending(request))} <= {*button.objections}:
        _publish(request, job, draft)
    elif job.record.channel_id == request.caller.sig.channel_id:
        # An earlier attempt began in the channel, where a proof does not belong.
        job.report(draft_views.interrupted())
    elif withheld:
        request.reply(checks.withheld_sentence(*withheld, sig_id=button.sig_id))
    elif uploader := _start_proof(request, job):
        if is_unchanged:
            notice = proof_views.NEW_OBJECTION
        else:
            proof = request.read(proofs.find, snapshot=button.snapshot)
            notice = proof_views.changed_since(proof, draft.edition)
        _send_proof(request, uploader, draft, readiness, notice)


def _explain_blockers(request: Request, readiness: Readiness) -> None:
    sig_id = request.caller.sig.id
    pending = _pending(request)
    readiness = _without_repeats(readiness, pending)
    blocks = inbox_views.blocks(pending)
    request.reply(editions.publish_confirmation(readiness, sig_id, blocks))


def _pending(request: Request) -> Inbox:
    """Return the open decisions that affect the paper and that the check omits."""
    pending = request.read(inbox.read)
    files = tuple(item for item in pending.paper_requests if item.is_file)
    return replace(
        pending, clusters=(), overdue_actions=(), guests=(), paper_requests=files
    )


def _without_repeats(readiness: Readiness, pending: Inbox) -> Readiness:
    waiting = {record.ref for record in pending.recommendations}
    return readiness.without_endorsement_findings(waiting)


def _objections(pending: Inbox) -> list[int]:
    return [view.correction.id for view in pending.objections]


def _start_proof(request: Request, job: Job) -> FileUpload | None:
    """Open a direct message, since a file in a channel cannot be private."""
    uploader = job.file_upload(
        str(request.caller.person.user_id), request.caller.sig.id
    )
    if not uploader.open(proof_views.started()):
        request.reply(draft_views.no_direct_message())
        return None
    if not (request.channel or "").startswith("D"):
        request.reply(proof_views.sending_by_dm())
    return uploader


def _send_proof(
    request: Request,
    uploader: FileUpload,
    draft: PaperDraft,
    readiness: Readiness,
    notice: str = "",
) -> None:
    newest = readiness.newest
    if newest and newest.is_published and newest.sha256 == draft.sha256:
        uploader.show(proof_views.nothing_new(newest, readiness.sig_id))
        return
    request.run(proofs.save, edition=draft.edition)
    file, problem = proof_views.proof_file(draft)
    comment = proof_views.comment(draft)
    outcome = upload_publication(uploader, file, comment=comment)
    uploader.show(paragraph(comment))
    pending = _pending(request)
    post = editions.publish_confirmation(
        _without_repeats(readiness, pending),
        readiness.sig_id,
        inbox_views.blocks(pending),
        objections=_objections(pending),
        proof=draft.edition,
        introduction=proof_views.introduction(outcome, notice, problem),
    )
    # Buttons do not work on a message that holds files, so they get their own.
    FileUpload(uploader.client, uploader.recipient).start(post)


def _publish(request: Request, job: Job, draft: PaperDraft) -> None:
    def save_and_post(uploader: FileUpload) -> None:
        edition = _store(request, draft)
        if not job.is_resumed:
            request.reply(proof_views.published(edition), instead=True)
        files, error = pdf_and_word(edition, draft.pictures)
        files |= draft.files(ExportFormat.GFM) | citation_file(edition, draft.document)
        comment = draft_views.file_comment(edition)
        outcome = upload_publication(uploader, files, comment=comment)
        uploader.show(draft_views.published(draft, outcome, error))
        if outcome is UploadOutcome.UNCERTAIN and job.can_retry:
            job.needs_retry = True

    progress = editions.publishing_started(draft.version)
    run_in_channel(request, job, progress, save_and_post)


def _store(request: Request, draft: PaperDraft) -> Edition:
    publication = publishing.PublishRequest(
        edition=draft.edition,
        practices={box.number for box in draft.document.register},
        pictures=draft.pictures,
    )
    return request.save(publishing.publish, publication=publication)
