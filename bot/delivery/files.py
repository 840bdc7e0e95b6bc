"""Upload the files that follow a message: calendar files, survey answers and minutes.

An upload carries no idempotency key, but its file name differs for each change. When an
upload's outcome is unknown, it is looked up by name before being retried
(https://docs.slack.dev/messaging/working-with-files).
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from slack_sdk import WebClient
from slack_sdk.errors import SlackApiError

from bot.delivery import UndeliverableError
from bot.domain.common.clock import Clock
from bot.domain.common.outbox import MessageKind, OutboxMessage
from bot.services import surveys
from bot.services.meetings import calendars
from bot.services.minutes import circulation, documents
from bot.services.overview import delivery
from bot.slack import errors
from bot.slack.posting import history
from bot.slack.workspaces import Workspaces
from storage.common.database import Database
from templates.common.files import OutgoingFile
from templates.meetings.invitations import ics_file
from templates.minutes import blank, printing
from templates.surveys import files as survey_files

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
        if workspace and message.kind is MessageKind.MINUTES_FILE_REMOVAL:
            file_id = circulation.load_file_id(self.db, message)
            return _delete(workspace.client, file_id) if file_id else None
        thread = delivery.thread_of(self.db, message)
        files = self._files(message) if thread else ()
        if not files or thread is None or workspace is None:
            return None
        # Post below the message rather than in its thread: a direct message has no
        # thread to search, and a chart should be visible to everyone.
        channel, notice_ts = thread
        is_below = message.kind is MessageKind.CALL_FILES or channel.startswith("D")
        thread_ts = None if is_below else notice_ts
        if message.is_uncertain:
            messages = history(workspace.client, channel, thread_ts, notice_ts)
            if file_id := _find_file(messages, files[0].name, workspace.bot_user_id):
                return file_id
        response = workspace.client.files_upload_v2(
            file_uploads=[file.upload for file in files],
            channel=channel,
            thread_ts=thread_ts,
        )
        return str(response["files"][0]["id"])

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


def _delete(client: WebClient, file_id: str) -> str:
    """Delete one of the bot's files, unless it is gone already, and return its id."""
    with errors.ignoring("file_deleted", "file_not_found"):
        client.files_delete(file=file_id)
    return file_id


def _find_file(
    messages: Iterable[Mapping[str, Any]], name: str, bot: str | None
) -> str | None:
    """Return the id of the bot's file with this name, if it has been uploaded."""
    try:
        for file in (file for entry in messages for file in entry.get("files") or ()):
            if file.get("name") == name and bot in {None, file.get("user")}:
                return str(file["id"])
    except SlackApiError as error:
        if errors.classify(error).is_unavailable:
            raise UndeliverableError(_UNVERIFIED) from None
        raise
    return None
