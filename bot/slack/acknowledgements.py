"""Keeps every Socket Mode acknowledgement within Slack's frame limit.

Slack closes the connection on a larger frame (see docs/slack.md). A modal that does not
fit is replaced by a loading view and sent afterwards with ``views.update``. Handlers
need not know: they can return a view of any size.
"""

import json
import logging
import uuid
from collections.abc import Mapping
from dataclasses import dataclass
from functools import partial
from typing import Any

from slack_sdk import WebClient

from bot.slack import errors
from bot.slack.payloads import user_of
from bot.slack.retries import with_retries
from templates.common import prefill
from templates.common.messages import section
from templates.common.text import truncate

logger = logging.getLogger(__name__)

Json = dict[str, Any]
FRAME_LIMIT = 20_480  # bytes; a frame must be smaller
_NOT_FOUND = "not_found"
# This stays on screen if Slack accepts no update, so it has to offer a way out.
_LOADING = "Loading… If nothing appears, please close this window and try again."
_NOT_LOADED = (
    ":warning: Slack couldn't show the next step. Anything you've already saved is "
    "still there. Please close the form and try again."
)


@dataclass(frozen=True, slots=True)
class DeferredView:
    """A modal to show in place of the loading view with this external id.

    A pushed view's own id is never reported. The external id also orders the two
    steps: Slack does not find it until the acknowledgement has taken effect, so the
    loading view cannot overwrite the modal. An updated view keeps its ``view_id``,
    which serves if Slack never finds the external id.
    """

    view: Json
    external_id: str
    view_id: str | None = None
    user: str | None = None

    def show(self, client: WebClient) -> None:
        """Replace the loading view with the modal, or failing that apologise."""
        for view in (self.view, _small_view(self.view, _NOT_LOADED)):
            error = _update(client, view, external_id=self.external_id)
            if error == _NOT_FOUND and self.view_id:
                error = _update(client, view, view_id=self.view_id)
            if error is None:
                return
            if error == _NOT_FOUND:
                break
        self._apologise_by_message(client)

    def _apologise_by_message(self, client: WebClient) -> None:
        if self.user is None:
            return
        try:
            client.chat_postMessage(channel=self.user, text=_NOT_LOADED)
        except errors.CALL_ERRORS as error:
            logger.warning("The apology was not sent: %s", errors.error_code(error))


def _update(
    client: WebClient,
    view: Json,
    *,
    external_id: str | None = None,
    view_id: str | None = None,
) -> str | None:
    """Update a loading view; log and return the error code if that fails."""
    update = partial(
        client.views_update, view=view, external_id=external_id, view_id=view_id
    )
    try:
        with_retries(update, also_on={_NOT_FOUND} if external_id else ())
    except errors.CALL_ERRORS as error:
        code = errors.error_code(error)
        logger.warning("A loading view could not be replaced: %s", code)
        return code
    return None


@dataclass(frozen=True, slots=True)
class Acknowledgement:
    """The frame to send, and the modal that has to follow it, if any."""

    frame: str
    deferred: DeferredView | None = None


def fit(envelope_id: str, payload: Json, request: Mapping[str, Any]) -> Acknowledgement:
    """Return the acknowledgement of a request, within the limit."""
    frame = _encode(envelope_id, payload)
    if _fits(frame):
        return Acknowledgement(frame)
    if "view" in payload:
        return _defer_view(envelope_id, payload, request)
    while not _fits(frame):
        payload = _shortened(payload)
        frame = _encode(envelope_id, payload)
    return Acknowledgement(frame)


def _encode(envelope_id: str, payload: Json) -> str:
    """Serialise a frame; the SDK's ASCII escapes would triple the size of Greek."""
    body: Json = {"envelope_id": envelope_id}
    if payload:
        body["payload"] = payload
    text = json.dumps(body, separators=(",", ":"), ensure_ascii=False)
    return text.encode(errors="backslashreplace").decode()  # escapes lone surrogates


def _fits(frame: str) -> bool:
    return len(frame.encode()) < FRAME_LIMIT


def _defer_view(
    envelope_id: str, payload: Json, request: Mapping[str, Any]
) -> Acknowledgement:
    submitted = request["view"]
    view = payload["view"]
    external_id = uuid.uuid4().hex
    loading: Json = _small_view(view, _LOADING) | {"external_id": external_id}
    view_id = None
    if payload["response_action"] == "update":
        view_id = submitted.get("id")
        # Slack forgets the inputs that the loading view lacks.
        view = prefill.with_input_of(view, submitted)
        if inputs := _inputs_to_keep(view, submitted):
            loading["blocks"] += inputs
            loading["submit"] = view["submit"]
    frame = _encode(envelope_id, payload | {"view": loading})
    deferred = DeferredView(view, external_id, view_id, user_of(request))
    return Acknowledgement(frame, deferred)


def _inputs_to_keep(view: Json, submitted: Mapping[str, Any]) -> list[Json]:
    """Return the inputs whose contents cannot be prefilled, such as attached files."""
    blocks = []
    for block in view["blocks"]:
        state = prefill.kept_state(block, submitted)
        if state and not prefill.can_prefill(state):
            element = dict(block["element"])
            element.pop("initial_value", None)
            blocks.append(block | {"element": element})
    return blocks


def _small_view(view: Json, text: str) -> Json:
    return {
        "type": "modal",
        "title": view["title"],
        "blocks": [section(text).to_dict()],
    }


def _shortened(payload: Json) -> Json:
    """Return a smaller response: fewer options, or shorter messages."""
    if options := payload.get("options"):
        return {"options": options[:-1]}
    if problems := payload.get("errors"):
        limit = max(map(len, problems.values())) // 2
        if limit:
            shorter = {name: truncate(text, limit) for name, text in problems.items()}
            return payload | {"errors": shorter}
        return payload | {"errors": dict(list(problems.items())[:-1])}
    if text := payload.get("text"):
        return payload | {"text": truncate(text, len(text) // 2)}
    logger.error("Dropped a response that is too large: %s", sorted(payload))
    return {}
