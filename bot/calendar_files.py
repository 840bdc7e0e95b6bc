"""Files in Slack that follow a message: of a meeting, or of what clusters answered.

An upload carries no key. What Slack keeps of it is the name, and that is another one
for each change: by it a doubtful upload is looked up where it belongs, before it is
repeated (https://docs.slack.dev/messaging/working-with-files).
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from slack_sdk.errors import SlackApiError

from bot.delivery import RefusedError, refusals
from bot.delivery.posting import history
from bot.domain.clock import Clock
from bot.domain.outbox import Message, MessageKind
from bot.services import calendars, calls, outbox
from bot.workspaces import Workspaces
from storage.database import Database
from templates.calendars.invitations import file_of
from templates.calls import files as call_files
from templates.files import File

_DOUBTFUL = "I cannot find out whether the file was uploaded"


@dataclass(frozen=True, slots=True, kw_only=True)
class FileCarrier:
    """Uploads what belongs to a message once that stands there."""

    db: Database
    clock: Clock
    workspaces: Workspaces
    mail_from: str | None = None

    def __call__(self, message: Message) -> str | None:
        """Upload it; return the id of the first file, or None when its reason is gone.

        Raises:
            SlackApiError: Slack refuses it.
            RefusedError: whether it is there cannot be found out.
            SlackClientError: Slack may have it.
        """
        files, thread = self._files(message), outbox.thread_of(self.db, message)
        workspace = self.workspaces.of_message(message)
        if not files or thread is None or workspace is None:
            return None
        # In a direct message there is no thread to look for a file in; a picture is
        # for everybody to see.
        channel, notice_ts = thread
        is_below = message.kind is MessageKind.CALL_FILES or channel.startswith("D")
        thread_ts = None if is_below else notice_ts
        if message.is_uncertain:
            there = history(workspace.client, channel, thread_ts, notice_ts)
            if found := _find(there, files[0].name, workspace.bot_user_id):
                return found
        answer = workspace.client.files_upload_v2(
            file_uploads=[each.upload for each in files],
            channel=channel,
            thread_ts=thread_ts,
        )
        return str(answer["files"][0]["id"])

    def _files(self, message: Message) -> Sequence[File]:
        """Make the files that a message stands for, from what is true now."""
        if message.kind is MessageKind.CALL_FILES:
            answers = calls.for_message(self.db, message)
            return call_files.files(answers) if answers else ()
        found = calendars.file_for_message(self.db, message, now=self.clock())
        if found is None:
            return ()
        content = file_of(found, mail_from=self.mail_from)
        name = found.file_name
        return (File(name=name, title=name, content=content, description=""),)


def _find(there: Iterable[Mapping[str, Any]], name: str, bot: str | None) -> str | None:
    """Return the id of the file of this name that the bot put there."""
    try:
        for file in (file for entry in there for file in entry.get("files") or ()):
            if file.get("name") == name and bot in {None, file.get("user")}:
                return str(file["id"])
    except SlackApiError as error:
        if refusals.read(error).cannot_look:
            raise RefusedError(_DOUBTFUL) from None
        raise
    return None
