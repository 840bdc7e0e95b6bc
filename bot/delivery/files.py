"""Uploads the files that follow a message, and deletes or replaces uploaded files.

An upload carries no idempotency key, but its file name differs for each change. When an
upload's outcome is unknown, it is looked up by name before being retried
(https://docs.slack.dev/messaging/working-with-files).
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from slack_sdk import WebClient
from slack_sdk.errors import SlackApiError

from bot.delivery import UndeliverableError
from bot.domain.common.clock import Clock
from bot.domain.common.files.uploaded import (
    UploadedFile,
    UploadKind,
    UploadState,
)
from bot.domain.common.outbox import MessageKind, OutboxMessage
from bot.domain.minutes.keys import CirculatedKey
from bot.services import surveys
from bot.services.meetings import calendars
from bot.services.minutes import circulation, documents
from bot.services.overview import delivery
from bot.slack import errors
from bot.slack import files as slack_files
from bot.slack.posting import destination_history
from bot.slack.workspaces import Workspace, Workspaces
from storage.common import redraws, uploaded_files
from storage.common.database import Database
from templates.common.files import OutgoingFile
from templates.meetings.invitations import ics_file
from templates.minutes import blank, printing
from templates.surveys import files as survey_files
from templates.whitepaper import posted_drafts as posted_draft_views

_UNVERIFIED = "Could not check whether the file was uploaded"


@dataclass(frozen=True, slots=True, kw_only=True)
class FileUploader:
    """Uploads a message's files once the message has been posted."""

    db: Database
    clock: Clock
    workspaces: Workspaces
    mail_from: str | None = None

    def __call__(self, message: OutboxMessage) -> str | None:
        """Upload the files and return the first one's id, or None if they are obsolete.

        Raises:
            SlackApiError: Slack rejected the upload.
            UndeliverableError: An earlier attempt could not be verified.
            SlackClientError: The outcome is unknown.
        """
        workspace = self.workspaces.of_message(message)
        if workspace is None:
            return None
        if message.kind is MessageKind.FILE_REMOVAL:
            return self._remove(workspace, message)
        if message.kind is MessageKind.MINUTES_FILE_REMOVAL:
            if file_id := circulation.load_file_id(self.db, message):
                self._delete(workspace.client, message.sig_id, file_id)
            return file_id
        return self._upload(workspace, message)

    def _remove(self, workspace: Workspace, message: OutboxMessage) -> str | None:
        """Delete a recorded file; posted minutes get a new one in their thread."""
        with self.db.read() as session:
            file = uploaded_files.FILES.first(
                session, sig_id=message.sig_id, id=message.object_id
            )
        if file is None or file.state is UploadState.REPLACED:
            return None
        if file.kind is UploadKind.DRAFT:
            _clear_post(workspace.client, file)
        self._delete(workspace.client, file.sig_id, file.file_id)
        if file.is_posted_minutes and self._upload(workspace, _reupload(message, file)):
            self._set_state(file.sig_id, file.file_id, UploadState.REPLACED)
        return file.file_id

    def _delete(self, client: WebClient, sig_id: int, file_id: str) -> None:
        with errors.ignoring("file_deleted", "file_not_found"):
            client.files_delete(file=file_id)
        self._set_state(sig_id, file_id, UploadState.DELETED)

    def _set_state(self, sig_id: int, file_id: str, state: UploadState) -> None:
        with self.db.begin() as session:
            uploaded_files.update(session, sig_id, file_id, state=state, text="")
            redraws.mark_about(session, sig_id, {"upload"}, self.clock())

    def _upload(self, workspace: Workspace, message: OutboxMessage) -> str | None:
        thread = delivery.thread_of(self.db, message)
        files = self._files(message) if thread else ()
        if not files or thread is None:
            return None
        # Post below the message rather than in its thread: a direct message has no
        # thread to search, and a chart should be visible to everyone.
        channel, notice_ts = thread
        is_below = message.kind is MessageKind.CALL_FILES or channel.startswith("D")
        thread_ts = None if is_below else notice_ts
        ids = []
        if message.is_uncertain:
            messages = destination_history(
                workspace.client, channel, thread_ts, notice_ts
            )
            ids = _find_files(messages, files[0].name, workspace.bot_user_id)
        if not ids:
            response = workspace.client.files_upload_v2(
                file_uploads=[file.upload for file in files],
                channel=channel,
                thread_ts=thread_ts,
            )
            ids = [str(file["id"]) for file in response["files"]]
        with self.db.begin() as session:
            for file_id, file in zip(ids, files, strict=False):
                uploaded_files.add(
                    session,
                    message.sig_id,
                    file_id,
                    file.source,
                    post_key=message.thread_key,
                )
        return ids[0]

    def _files(self, message: OutboxMessage) -> Sequence[OutgoingFile]:
        """Generate a message's files from current data."""
        if message.kind is MessageKind.CALL_FILES:
            answers = surveys.load_message(self.db, message)
            accent = delivery.load_accent(self.db, message)
            if answers is None or accent is None:
                return ()
            return survey_files.files(answers, colour=f"#{accent}")
        if message.kind is MessageKind.MINUTES_FILE:
            posted = documents.load_posted(self.db, message)
            return [printing.pdf_file(*posted)] if posted else ()
        if message.kind is MessageKind.MINUTES_TEMPLATE_FILE:
            template = documents.load_template(self.db, message)
            return [blank.word_file(template)] if template else ()
        invitation = calendars.load_file(self.db, message, now=self.clock())
        if invitation is None:
            return ()
        content = ics_file(invitation, mail_from=self.mail_from)
        name = invitation.file_name
        return (OutgoingFile(name=name, title=name, content=content, description=""),)


def _clear_post(client: WebClient, file: UploadedFile) -> None:
    """Replace the text that a draft was posted with, which may name its practices."""
    content = posted_draft_views.in_channel(file.reference).content()
    try:
        for channel, share in slack_files.shares_of(client, file.file_id):
            if share.get("thread_ts") in {None, share["ts"]}:
                client.chat_update(channel=channel, ts=share["ts"], **content)
    except SlackApiError as error:
        if errors.is_temporary(error):  # any other must not keep the file there
            raise


def _reupload(removal: OutboxMessage, file: UploadedFile) -> OutboxMessage:
    """Return the message that uploads the same minutes to the same thread."""
    post = CirculatedKey.parse(file.post_key or "")
    return replace(
        removal,
        kind=MessageKind.MINUTES_FILE,
        key=str(post),
        thread_key=str(post),
        object_id=post.meeting_id,
    )


def _find_files(
    messages: Iterable[Mapping[str, Any]], name: str, bot: str | None
) -> list[str]:
    """Return the ids of the bot's file with this name and those uploaded with it."""
    try:
        for entry in messages:
            files = entry.get("files") or ()
            own = [file for file in files if bot in {None, file.get("user")}]
            if any(file.get("name") == name for file in own):
                return [str(file["id"]) for file in own]
    except SlackApiError as error:
        if errors.classify(error).is_unavailable:
            raise UndeliverableError(_UNVERIFIED) from None
        raise
    return []
