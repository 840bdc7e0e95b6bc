"""Uploads files to Slack and downloads the files that users share."""

import logging
import time
import urllib.error
import urllib.request
from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass
from http import HTTPStatus
from http.client import HTTPException, IncompleteRead
from typing import Any, NamedTuple
from urllib.parse import urlsplit

from slack_sdk import WebClient
from slack_sdk.errors import SlackApiError

from bot.domain.common.clock import system_clock
from bot.domain.common.errors import ConvenorError, NotFoundError, UnavailableError
from bot.domain.common.files.content import MAX_BYTES
from bot.domain.practices.offline_form import require_form_size
from bot.slack import canvas_export, errors, file_sharing, lookups
from bot.slack.names import NameCache
from bot.uploads import workbooks
from templates.common.files import OutgoingFile, UploadOutcome
from templates.common.messages import Post

logger = logging.getLogger(__name__)
_TIMEOUT_SECONDS = 8
# Short, because some forms download within Slack's three seconds.
_DOWNLOAD_PAUSES = (0, 0.1, 0.5)
# Slack attaches at most ten files to one message.
_FILES_PER_UPLOAD = 10
_SHARING_PAUSES = (0, 0.5, 0.5, 1, 1)
_DELETED = {"file_not_found", "file_deleted"}
_HOSTS = ("slack.com", "slack-gov.com")
# Downloads can be redirected to signed addresses here, which need no token.
_SIGNED_HOSTS = ("slack-files.com", "slack-edge.com")
_NOT_PERMITTED = (
    "I don't have permission to read files here. Ask your Convenor administrator to "
    "add the files:read permission and reinstall the app."
)
# Slack's sign-in page and a firewall's block page can't be told apart.
_REFUSED = (
    "The download was refused, so I can't read this file. Ask your Convenor "
    "administrator to check the files:read permission and the firewall."
)
_FILE_DELETED = "This file is no longer available. Please share it again."
_HIDDEN = (
    "Slack's free plan hides older files, so I can't open this one. Please upload it "
    "again."
)
_NOT_VISIBLE = (
    "I don't have access to this file. Please share it with me in a direct message, or "
    "paste its text."
)
_DOWNLOAD_FAILED = (
    "I couldn't download the file from Slack. Please try again in a minute."
)
_INCOMPLETE = (
    "The download from Slack kept stopping before the end, so I haven't used any of "
    "this file. Please try again in a minute."
)


class DownloadInterruptedError(UnavailableError):
    """A download failed, but may succeed later."""


class MessageLocation(NamedTuple):
    """The channel and timestamp that identify a message."""

    channel: str
    ts: str


@dataclass(frozen=True, slots=True, kw_only=True)
class SharedFile:
    """A downloaded file, with its name and owner in Slack.

    If its kind was guessed, ``guessed_from`` is the value of a button to correct that.
    """

    name: str
    user: str
    data: bytes
    guessed_from: str = ""


@dataclass(slots=True)
class FileUpload:
    """An upload to one person or channel, with a progress message.

    Files cannot be ephemeral, so private ones go to the direct message with the bot.
    Posting there opens the conversation and returns its id, without the ``im:write``
    scope.
    """

    client: WebClient
    recipient: str
    location: MessageLocation | None = None

    def open(self, post: Post) -> bool:
        """Post the progress message; False if the recipient cannot be messaged."""
        try:
            self.start(post)
        except SlackApiError as error:
            code = errors.error_code(error)
            logger.warning("Could not message the user who requested a file: %s", code)
            return False
        return True

    def start(self, post: Post) -> None:
        """Post the progress message, or raise ``SlackApiError``."""
        self._post(post)

    def _post(self, post: Post, **more: Any) -> None:
        response = self.client.chat_postMessage(
            channel=self.recipient, **more, **post.arguments()
        )
        self.location = MessageLocation(str(response["channel"]), str(response["ts"]))

    def show(self, post: Post) -> None:
        """Update the progress message; a failure is only logged."""
        if self.location is None:
            return
        channel, ts = self.location
        try:
            self.client.chat_update(channel=channel, ts=ts, **post.content())
        except errors.CALL_ERRORS as error:
            logger.warning(
                "The progress message was not updated: %s", type(error).__name__
            )

    def move_to(self, file_name: str) -> None:
        """Continue in the message that carries this file, and delete the old one."""
        if self.location is None:
            return
        channel, old = self.location
        try:
            if message := find_upload(self.client, file_name, after=self.location):
                with errors.ignoring("message_not_found"):
                    self.client.chat_delete(channel=channel, ts=old)
                self.location = MessageLocation(channel, str(message["ts"]))
        except errors.CALL_ERRORS as error:
            logger.info("The progress message stays: %s", type(error).__name__)

    def upload(
        self,
        files: Iterable[OutgoingFile],
        *,
        comment: str | None = None,
        in_thread: bool = False,
    ) -> UploadOutcome:
        """Upload the files, below the progress message or into its thread."""
        channel, ts = self.location or (None, None)
        uploads = [*files]
        try:
            for start in range(0, len(uploads), _FILES_PER_UPLOAD):
                file_sharing.share(
                    self.client,
                    uploads[start : start + _FILES_PER_UPLOAD],
                    record=self._record,
                    channel_id=channel,
                    thread_ts=ts if in_thread else None,
                    initial_comment=None if start else comment,
                )
        except SlackApiError as error:
            return upload_failure(error)
        except errors.CALL_ERRORS as error:
            logger.warning("The upload is uncertain: %s", type(error).__name__)
            return UploadOutcome.UNCERTAIN
        return UploadOutcome.DONE

    def _record(self, files: Mapping[str, OutgoingFile]) -> None:
        """Record files by their ids; only a job's upload has a database for that."""


def find_upload(
    client: WebClient, file_name: str, *, after: MessageLocation
) -> Mapping[str, Any] | None:
    """Return the message that carries a file that has just been uploaded."""
    for pause in _SHARING_PAUSES:  # Slack posts an upload a moment after answering
        time.sleep(pause)
        history = client.conversations_history(
            channel=after.channel, oldest=after.ts, limit=20
        )
        for message in history["messages"]:
            names = {file.get("name") for file in message.get("files") or ()}
            if file_name in names:
                return dict(message)
    return None


def upload_failure(error: SlackApiError) -> UploadOutcome:
    """Classify a rejected upload as a permanent failure or as uncertain."""
    failure = errors.classify(error)
    logger.warning("Files cannot be uploaded here: %s.", failure.code)
    return UploadOutcome.UNCERTAIN if failure.is_temporary else UploadOutcome.REFUSED


def shares_of(
    client: WebClient, file_id: str
) -> Iterator[tuple[str, Mapping[str, Any]]]:
    """Yield the channel and the details of each message that carries a file."""
    by_visibility = client.files_info(file=file_id)["file"].get("shares") or {}
    for by_channel in by_visibility.values():
        for channel, shares in by_channel.items():
            yield from ((channel, share) for share in shares)


def name_of(client: WebClient, file_id: str) -> str:
    """Return a file's name, or "" if Slack does not provide it."""
    try:
        return str(client.files_info(file=file_id)["file"].get("name") or "")
    except errors.CALL_ERRORS as error:
        logger.info("A shared file's name could not be read: %s.", type(error).__name__)
        return ""


def fetch(
    client: WebClient,
    file_id: str,
    *,
    seconds: int = _TIMEOUT_SECONDS,
    require: Callable[[int], None] = require_form_size,
) -> SharedFile:
    """Download a shared file into memory.

    Our own forms and tables are returned as text, even if Word or Excel saved them.
    A canvas is returned as a web page, with its sender as the owner.
    ``seconds`` is the timeout for each of the two calls to Slack. ``require`` checks
    the size in bytes, before and after the download.

    Raises:
        InvalidInputError: the file is too large.
        NotFoundError: it has been deleted.
        UnavailableError: the scope is missing, or Slack does not send the whole file.
    """
    client = lookups.impatient(client, seconds)
    try:
        file = client.files_info(file=file_id)["file"]
    except SlackApiError as error:
        raise _lookup_failure(error) from None
    except errors.CALL_ERRORS as error:
        logger.warning(
            "A shared file could not be looked up: %s.", type(error).__name__
        )
        raise UnavailableError(_DOWNLOAD_FAILED) from None
    if file.get("mode") == "hidden_by_limit":
        raise NotFoundError(_HIDDEN)
    if file.get("mode") == "tombstone":
        raise NotFoundError(_FILE_DELETED)
    require(int(file.get("size") or 0))
    if canvas_export.is_canvas(file):
        return _fetch_canvas(client, file, require)
    data = content_of(client, file)
    require(len(data))
    name, data = workbooks.to_original_format(str(file.get("name") or "file"), data)
    return SharedFile(name=name, user=str(file.get("user") or ""), data=data)


def content_of(client: WebClient, file: Mapping[str, Any]) -> bytes:
    """Download the file that a file object describes, or raise ``UnavailableError``."""
    size = int(file.get("size") or 0)
    url = str(file.get("url_private_download") or file.get("url_private") or "")
    data, is_html = _download(client, url, size=size)
    # Slack returns its sign-in page if the token may not read the file.
    if is_html and len(data) != size:
        raise UnavailableError(_REFUSED)
    return data


def _fetch_canvas(
    client: WebClient, file: Mapping[str, Any], require: Callable[[int], None]
) -> SharedFile:
    url = str(file.get("url_private") or file.get("url_private_download") or "")
    data, _ = _download(client, url)
    if not canvas_export.is_export(data):
        raise UnavailableError(_NOT_VISIBLE)
    require(len(data))
    export = data.decode(errors="replace")
    # These need not be members, so their names are not kept.
    people = canvas_export.mentioned_users(export)
    known = NameCache().get(client, people, system_clock())
    if not known.names and not known.is_complete:
        raise UnavailableError(_DOWNLOAD_FAILED)
    page = canvas_export.as_web_page(export, file, known.names)
    title = str(file.get("title") or file.get("name") or "Canvas")
    sender = canvas_export.sender_of(file)
    return SharedFile(name=f"{title}.html", user=sender, data=page.encode())


def _download(client: WebClient, url: str, *, size: int = 0) -> tuple[bytes, bool]:
    """Return a file's data and whether it is HTML; the token only goes to Slack."""
    if not _is_slack_url(client, url):
        logger.warning("A shared file is hosted outside Slack.")
        raise UnavailableError(
            "This file is stored outside Slack, so I can't open it. Please upload it."
        )
    for pause in _DOWNLOAD_PAUSES:
        time.sleep(pause)
        if download := _try_download(client, url, size=size):
            return download
        logger.warning("The download of a shared file ended early.")
    raise DownloadInterruptedError(_INCOMPLETE)


def _try_download(
    client: WebClient, url: str, *, size: int
) -> tuple[bytes, bool] | None:
    """Download once; return None if the data ended early."""
    request = urllib.request.Request(  # noqa: S310 - checked by the caller
        url, headers={"Authorization": f"Bearer {client.token}"}
    )
    opener = urllib.request.build_opener(_SlackRedirectHandler(client))
    try:
        with opener.open(request, timeout=client.timeout) as response:
            kind = response.headers.get_content_type()
            data: bytes = response.read(MAX_BYTES + 1)
    except IncompleteRead, ConnectionResetError:
        return None
    except urllib.error.HTTPError as error:
        code = error.code
        error.close()
        logger.warning("A shared file could not be downloaded: HTTP %s.", code)
        raise _http_failure(code) from None
    except (OSError, HTTPException) as error:
        logger.warning(
            "A shared file could not be downloaded: %s.", type(error).__name__
        )
        raise DownloadInterruptedError(_DOWNLOAD_FAILED) from None
    is_html = kind == "text/html"
    # ``length`` is the part of Content-Length that has not arrived.
    expected = len(data) + (response.length or 0)
    # A proxy may drop or rewrite that header, so the stored size counts too. It does
    # not apply to the sign-in page, nor to an image that may have lost its metadata.
    if not is_html and not kind.startswith("image/"):
        expected = max(expected, size)
    if len(data) < min(expected, MAX_BYTES + 1):
        return None
    return data, is_html


def _http_failure(status: int) -> UnavailableError:
    is_busy = status == HTTPStatus.TOO_MANY_REQUESTS
    if is_busy or status >= HTTPStatus.INTERNAL_SERVER_ERROR:
        return DownloadInterruptedError(_DOWNLOAD_FAILED)
    return UnavailableError(_REFUSED)


def _lookup_failure(error: SlackApiError) -> ConvenorError:
    failure = errors.classify(error)
    logger.warning("A shared file could not be looked up: %s.", failure.code)
    if errors.is_error_page(error):
        return _http_failure(error.response.status_code)
    if failure.code in _DELETED:
        return NotFoundError(_FILE_DELETED)
    if failure.code == "not_visible":
        return UnavailableError(_NOT_VISIBLE)
    return UnavailableError(
        _DOWNLOAD_FAILED if failure.is_temporary else _NOT_PERMITTED
    )


def _is_slack_url(client: WebClient, url: str) -> bool:
    """Whether the token may be sent there: Slack's hosts or the configured API host."""
    target = urlsplit(url)
    api = urlsplit(client.base_url)
    if (target.scheme, target.netloc) == (api.scheme, api.netloc):
        return True
    return _is_hosted_on(url, _HOSTS)


def _is_hosted_on(url: str, domains: Iterable[str]) -> bool:
    parts = urlsplit(url)
    host = f".{parts.hostname}"
    return parts.scheme == "https" and any(
        host.endswith(f".{domain}") for domain in domains
    )


class _SlackRedirectHandler(urllib.request.HTTPRedirectHandler):
    """Follows the redirects of Enterprise Grid, but only to Slack's own hosts."""

    def __init__(self, client: WebClient) -> None:
        self._client = client

    def redirect_request(self, *args: Any) -> urllib.request.Request | None:
        """Return the next request, or None to stop."""
        request = super().redirect_request(*args)
        url = args[-1]
        if _is_slack_url(self._client, url):
            return request
        if request is None or not _is_hosted_on(url, _SIGNED_HOSTS):
            return None
        request.remove_header("Authorization")
        return request
