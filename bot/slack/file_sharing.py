"""Shares files in Slack's three steps, and retries each step by itself.

No retry can double a file: nobody sees one before the last step, which Slack accepts
only once (https://docs.slack.dev/reference/methods/files.completeUploadExternal).
"""

import logging
import time
import urllib.error
import urllib.request
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from functools import partial
from typing import Any

from slack_sdk import WebClient
from slack_sdk.errors import SlackApiError, SlackRequestError

from bot.slack import errors
from templates.common.files import OutgoingFile

logger = logging.getLogger(__name__)
_PAUSES = (0.2, 1, 3)
# Waiting blocks a thread, so a rate limit of a minute, say, is left to the caller.
_MAX_WAIT_SECONDS = 30
# For a whole file, of which the client's timeout for a call would allow only a part.
_SEND_SECONDS = 300


def share(
    client: WebClient,
    files: Sequence[OutgoingFile],
    *,
    record: Callable[[Mapping[str, OutgoingFile]], None] | None = None,
    **message: Any,
) -> list[str]:
    """Post the files as one message; return their ids or raise ``CALL_ERRORS``.

    ``record`` gets them by id before anyone can see them, so a crash loses no id.
    """
    sent = [_with_retries(partial(_send, client, file)) for file in files]
    ids = [file["id"] for file in sent]
    if record:
        record(dict(zip(ids, files, strict=True)))
    is_uncertain = False

    def complete() -> None:
        nonlocal is_uncertain
        try:
            client.files_completeUploadExternal(files=sent, **message)
        except errors.CALL_ERRORS as error:
            if errors.is_temporary(error) or not is_uncertain:
                is_uncertain = True
                raise
            # Slack also refuses if an earlier call has succeeded without an answer.
            if not _is_shared(client, sent[0]["id"]):
                raise SlackRequestError("The upload is unconfirmed.") from None

    _with_retries(complete)
    return ids


def _send(client: WebClient, file: OutgoingFile) -> dict[str, Any]:
    ticket = client.files_getUploadURLExternal(
        filename=file.name, length=len(file.content), alt_txt=file.description or None
    )
    try:
        urllib.request.urlopen(  # noqa: S310 - Slack's own address, without the token
            ticket["upload_url"], file.content, _SEND_SECONDS, context=client.ssl
        ).close()
    except urllib.error.HTTPError as error:
        error.close()
        raise
    return {"id": ticket["file_id"], "title": file.title}


def _is_shared(client: WebClient, file_id: str) -> bool:
    with suppress(SlackApiError):
        return bool(client.files_info(file=file_id)["file"].get("shares"))
    return False


def _with_retries[T](step: Callable[[], T]) -> T:
    for pause in _PAUSES:
        try:
            return step()
        except errors.CALL_ERRORS as error:
            wait = errors.wait_after(error)
            if not errors.is_temporary(error) or wait > _MAX_WAIT_SECONDS:
                raise
            logger.info("An upload will be retried: %s", errors.error_code(error))
        time.sleep(max(pause, wait))
    return step()
