"""Builds the paper for a request, and posts its files."""

from collections.abc import Callable, Mapping, Sequence
from datetime import date

from slack_sdk.errors import SlackApiError

from bot.domain.common.errors import UnavailableError
from bot.domain.common.files.uploaded import (
    FileSource,
)
from bot.domain.practices.images import Picture
from bot.domain.whitepaper import Snapshot
from bot.domain.whitepaper.document import Document
from bot.services.whitepaper import automatic_text
from bot.slack import errors
from bot.slack.durable_jobs.job import Job
from bot.slack.files import FileUpload
from bot.slack.router import Request
from templates.common import notices
from templates.common.files import OutgoingFile, UploadOutcome
from templates.common.messages import Post
from templates.whitepaper import drafts as draft_views
from templates.whitepaper.documents import drafts as paper_drafts
from templates.whitepaper.documents import summaries
from templates.whitepaper.documents.drafts import PaperDraft
from templates.whitepaper.documents.export import split_for_thread
from templates.whitepaper.documents.graphics import figures


def build(request: Request, snapshot: Snapshot, as_of: date) -> PaperDraft:
    """Build the paper with its charts; this takes seconds, so call it in a job."""
    draft = paper_drafts.build_draft(
        snapshot,
        as_of=as_of,
        custom=request.deps.custom,
        draw=figures.render_for_readers,
    )
    remember_automatic_text(request, draft.document)
    return draft


def remember_automatic_text(request: Request, paper: Document) -> None:
    """Record the summary's automatic parts before someone can edit them."""
    if checksums := summaries.new_checksums(paper):
        request.run(automatic_text.remember, checksums=checksums)


def start_in_channel(
    request: Request, job: Job, progress: Post, *, says_where: bool = True
) -> FileUpload:
    """Post in the group's channel, wherever the command was typed.

    In another channel, people outside the group could read the paper.

    Raises:
        UnavailableError: The bot cannot post there.
    """
    uploader = job.file_upload(
        str(request.caller.sig.channel_id), request.caller.sig.id
    )
    try:
        uploader.start(progress)
    except SlackApiError as error:
        refusal = errors.classify(error)
        if refusal.is_temporary:
            raise
        raise UnavailableError(notices.paper_upload_failed(refusal.code)) from None
    if says_where and request.channel != uploader.recipient and not job.earlier_message:
        request.reply(draft_views.posting_in_channel(uploader.recipient))
    return uploader


def run_in_channel(
    request: Request,
    job: Job,
    progress: Post,
    post: Callable[[FileUpload], None],
    *,
    says_where: bool = True,
) -> None:
    """Post the paper in the group's channel; a failure replaces the progress."""
    uploader = start_in_channel(request, job, progress, says_where=says_where)
    request.run_guarded(
        lambda: post(uploader),
        lambda reason: uploader.show(draft_views.draft_failed(reason)),
    )


def upload_publication(
    uploader: FileUpload,
    files: Mapping[str, bytes],
    *,
    comment: str,
    source: FileSource | None = None,
) -> UploadOutcome:
    """Upload the files, and move the progress message to the one that holds them."""
    source = source or FileSource()
    main, others = split_for_thread(files)
    outcome = uploader.upload(_as_files(main, source), comment=comment)
    if outcome is not UploadOutcome.DONE:
        return outcome
    uploader.move_to(next(iter(main)))
    return uploader.upload(_as_files(others, source), in_thread=True)


def upload_pictures(uploader: FileUpload, pictures: Sequence[Picture]) -> UploadOutcome:
    """Upload the pictures that a Markdown file links to, in its thread."""
    _, files = split_for_thread({each.name: each.content for each in pictures})
    return uploader.upload(_as_files(files, FileSource()), in_thread=True)


def _as_files(files: Mapping[str, bytes], source: FileSource) -> list[OutgoingFile]:
    return [
        OutgoingFile(name=name, title=name, content=content, source=source)
        for name, content in files.items()
    ]
