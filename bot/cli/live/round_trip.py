"""Sends a message and a file to one person, reads them back and deletes them."""

import signal
import time
import uuid
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import replace
from datetime import timedelta
from functools import partial
from urllib.error import HTTPError

from slack_sdk import WebClient
from slack_sdk.errors import SlackApiError

from bot.cli.checks import CheckResult
from bot.cli.live import advice
from bot.domain.common.clock import system_clock
from bot.domain.common.errors import ConvenorError
from bot.domain.common.outbox import MessageKind, OutboxMessage
from bot.slack import errors, file_sharing
from bot.slack import files as slack_files
from bot.slack.files import MessageLocation
from bot.slack.posting import DeliveryUnknownError, Destination, Poster
from bot.slack.retries import with_retries
from templates.common.files import OutgoingFile
from templates.common.messages import Post

_TEXT = "This is a test by `convenor doctor --live`. I'll delete it in a moment."
_CONTENT = "A test file from Convenor: Zürich, Łódź, Αθήνα.\n".encode() * 200
_ALREADY_DELETED = {"message_not_found", "file_not_found", "file_deleted"}
_BY_HAND = (
    "If it's still in your direct message with Convenor, a workspace admin may be able "
    "to delete it."
)
_NOT_FOUND = (
    "It couldn't be found. It may arrive late, or the history may be unreadable."
)
_READ_EDIT_TIME = "Read when the message was edited"
_ARRIVAL_SECONDS = 3
# The clock has just been checked, so the lookup needn't read earlier conversations.
_CLOCK_ERROR = timedelta(minutes=5)
_NO_HISTORY = (
    "Convenor can't read the direct message. Add the im:history and im:write "
    "permissions under OAuth & Permissions and reinstall the app."
)


class _StepFailedError(Exception):
    """A step's result is wrong; the text says what to do."""


class RoundTrip:
    """Runs the steps with the bot's own code, and passes each result to ``show``."""

    def __init__(
        self, client: WebClient, user_id: str, show: Callable[[CheckResult], None]
    ) -> None:
        nonce = uuid.uuid4().hex[:8]
        self._client = client
        self._poster = Poster(client, clock_error=_CLOCK_ERROR)
        self._show = show
        self._destination = Destination(recipient=user_id)
        self._message = OutboxMessage(  # never stored
            key=f"doctor:{nonce}",
            kind=MessageKind.BOT_GREETING,
            sig_id=0,
            object_id=0,
            recipient=user_id,
            due_at=system_clock(),
        )
        self._file_name = f"convenor-test-{nonce}.txt"
        self._posted: MessageLocation | None = None
        self._is_updated = False
        self._file_id: str | None = None
        self._file_ts: str | None = None
        self._deletions: list[tuple[str, Callable[[], None]]] = []

    def run(self) -> None:
        """Run the steps that are possible, and clean up however they end."""
        with ExitStack() as afterwards:
            for number in (signal.SIGTERM, signal.SIGHUP):  # treated like Ctrl-C
                previous = signal.signal(number, signal.default_int_handler)
                afterwards.callback(signal.signal, number, previous)
            afterwards.callback(self._clean_up)  # also if the one below is interrupted
            self._send_and_read()
            self._clean_up()

    def _send_and_read(self) -> None:
        self._step("Post a message", self._post)
        if not (posted := self._posted):
            self._skip("The other steps with messages and files")
            return
        self._step("Update the message", partial(self._update, posted))
        self._step("Find the message by its metadata", partial(self._find, posted))
        if self._is_updated:
            self._step(_READ_EDIT_TIME, partial(self._read_edit_time, posted))
        else:
            self._skip(_READ_EDIT_TIME)
        self._step("Upload a file", partial(self._upload, posted))
        if self._file_id:
            self._step("Find the file's message", partial(self._find_file, posted))
            self._step("Download the file", partial(self._download, self._file_id))
        else:
            self._skip("Find and download the file")

    def _skip(self, name: str) -> None:
        self._show(CheckResult(f"{name} (not tested)", is_untested=True))

    def _clean_up(self) -> None:
        while self._deletions:
            self._step(*self._deletions[-1], note=_BY_HAND)
            self._deletions.pop()

    def _step(self, name: str, action: Callable[[], None], *, note: str = "") -> None:
        problem = None
        try:
            action()
        except errors.CALL_ERRORS as error:
            problem = advice.for_error(error)
        except DeliveryUnknownError:
            problem = _NO_HISTORY
        except _StepFailedError as error:
            problem = str(error)
        self._show(CheckResult(name, problem and f"{problem} {note}".strip()))

    @contextmanager
    def _deleted_later(self, name: str, delete: Callable[[], None]) -> Iterator[None]:
        """Plan the deletion first: a call can take effect without an answer."""
        self._deletions.append((name, delete))
        try:
            yield
        except SlackApiError as error:
            if not errors.is_temporary(error):
                self._deletions.pop()
            raise
        except HTTPError:  # the file's content was refused, so it was never shared
            self._deletions.pop()
            raise

    def _post(self) -> None:
        with self._deleted_later("Delete the message", self._delete_message):
            posted = self._poster.post(self._message, Post.of(_TEXT), self._destination)
        self._posted = MessageLocation(*posted)

    def _update(self, posted: MessageLocation) -> None:
        earlier = replace(self._message, channel_id=posted.channel, ts=posted.ts)
        post = Post.of(_TEXT, "It has been updated.")
        with_retries(lambda: self._poster.update(earlier, post))
        self._is_updated = True

    def _read_edit_time(self, posted: MessageLocation) -> None:
        history = with_retries(
            lambda: self._client.conversations_history(
                channel=posted.channel,
                oldest=posted.ts,
                latest=posted.ts,
                inclusive=True,
            )
        )
        if not any("ts" in each.get("edited", {}) for each in history["messages"]):
            raise _StepFailedError(
                "Slack doesn't say when. This only matters if you restore a backup: a "
                "button that was added to an older message since then could act on the "
                f"wrong record. {advice.REPORT}"
            )

    def _find(self, posted: MessageLocation) -> None:
        try:
            found = self._look_up(self._destination)
        except DeliveryUnknownError:
            # Looking in a person's messages needs im:write, which is optional.
            found = self._look_up(Destination(recipient=posted.channel))
        if found != posted:
            raise _StepFailedError(
                "It wasn't found in the history, so a message could be sent twice "
                f"after a crash. {advice.REPORT}"
            )

    def _look_up(self, destination: Destination) -> tuple[str, str] | None:
        return with_retries(lambda: self._poster.find(self._message, destination))

    def _upload(self, posted: MessageLocation) -> None:
        file = OutgoingFile(name=self._file_name, title="Test file", content=_CONTENT)
        delete_message = partial(self._delete_file_message, posted)
        with (
            self._deleted_later("Delete the file's message", delete_message),
            self._deleted_later("Delete the file", partial(self._delete_file, posted)),
        ):
            (self._file_id,) = file_sharing.share(
                self._client, [file], channel_id=posted.channel
            )

    def _find_file(self, posted: MessageLocation) -> None:
        message = with_retries(
            lambda: slack_files.find_upload(self._client, self._file_name, after=posted)
        )
        if message is None:
            raise _StepFailedError(
                f"The file didn't appear within three seconds. {advice.REPORT}"
            )
        self._file_ts = message["ts"]
        self._file_id = message["files"][0]["id"]

    def _download(self, file_id: str) -> None:
        # Asked first for Slack's error code, which ``fetch`` rewords for members.
        with_retries(lambda: self._client.files_info(file=file_id))
        try:
            data = slack_files.fetch(self._client, file_id).data
        except ConvenorError as error:
            problem = f'Members would be told: "{error}" {advice.NETWORK}'
            raise _StepFailedError(problem) from None
        if data != _CONTENT:
            raise _StepFailedError(
                "It differs from the uploaded file. Check whether a proxy alters "
                "downloads from files.slack.com."
            )

    def _delete_file(self, posted: MessageLocation) -> None:
        # Once the file is deleted, its message can no longer be found by its name.
        with suppress(_StepFailedError, *errors.CALL_ERRORS):
            if not self._file_ts:
                self._find_file(posted)
        if not self._file_id:
            raise _StepFailedError(_NOT_FOUND)
        _delete(self._client.files_delete, file=self._file_id)

    def _delete_file_message(self, posted: MessageLocation) -> None:
        if not self._file_ts:
            raise _StepFailedError(_NOT_FOUND)
        _delete(self._client.chat_delete, channel=posted.channel, ts=self._file_ts)

    def _delete_message(self) -> None:
        if not self._posted:
            time.sleep(_ARRIVAL_SECONDS)  # an interrupted post may be on its way
        posted = self._posted or self._look_up(self._destination)
        if posted is None:
            raise _StepFailedError(_NOT_FOUND)
        channel, ts = posted
        _delete(self._client.chat_delete, channel=channel, ts=ts)


def _delete(method: Callable[..., object], **arguments: str) -> None:
    with errors.ignoring(*_ALREADY_DELETED):
        with_retries(lambda: method(**arguments))
