"""Replies, modals, and the one place where errors become Slack messages."""

import json
import logging
import uuid
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from http import HTTPStatus
from typing import Any

from slack_bolt import App, Args, BoltResponse, Respond
from slack_sdk.errors import SlackApiError
from slack_sdk.models.views import View
from slack_sdk.web import SlackResponse

from bot.domain.common.errors import (
    ConvenorError,
    ErrorMessage,
    ImportRejectedError,
    InvalidInputError,
    UnavailableError,
)
from bot.memory import when_queued
from bot.slack import errors, modals, origins, payloads, presses
from bot.slack.payloads import group_of, is_on_home, user_of
from templates.common import buttons, combined, messages
from templates.common.button_values import MalformedValueError
from templates.common.text import mrkdwn, truncate

logger = logging.getLogger(__name__)

BoltHandler = Callable[[Args], None]
ErrorReporter = Callable[[Args, str], None]
AnyView = View | dict[str, Any]
# The key in a request's context for where its last reply stays, if that matters.
REPLY_PLACE = "reply_place"
_MAX_ERROR_LENGTH = 300
_BULLET = "\n• "
_CLOSED = (
    "You closed the window, but nothing you saved has been lost. Repeat the last step "
    "to see it again."
)
_NO_FORM = (
    "This needs a form, which I can only open when you click a button or type a "
    "command such as /practice or /action."
)
_NOT_PERMITTED = (
    "Slack doesn't allow me to do that. Ask your Convenor administrator to add the {} "
    "permission and reinstall the app."
)
_QUEUED = (
    "I'm working on another large file, so yours is in the queue. I'll carry on as "
    "soon as that one is done."
)
_UNREADABLE = (
    "This button no longer works, probably because the message is old. Run the "
    "command again to get a new one, or type /sig help."
)


def register(app: App) -> None:
    """Handle errors raised before the acknowledgement."""

    @app.error
    def on_error(error: Exception, body: dict[str, Any]) -> BoltResponse:
        problems = _error_messages(error)
        payload: dict[str, Any] | None = None
        if body.get("type") == "block_suggestion":
            payload = {"options": []}
        elif "command" in body:
            text = mrkdwn(" ".join(problems.values()))
            payload = {"response_type": "ephemeral", "text": text}
        elif errors := _field_errors(problems, body.get("view") or {}):
            payload = {"response_action": "errors", "errors": errors}
        return BoltResponse(
            status=200,
            body=json.dumps(payload) if payload else "",
            headers={"Content-Type": "application/json"},
        )


def guarded(
    handler: BoltHandler, *, failed: ErrorReporter | None = None
) -> BoltHandler:
    """Wrap a handler so that its errors are reported to the user privately.

    ``failed`` overrides where they are reported.
    """

    def report(args: Args, message: str, next_steps: Sequence[str] = ()) -> None:
        if failed:
            failed(args, ErrorMessage(message, next_step=next(iter(next_steps), "")))
        else:
            _show_error(args, message, next_steps)

    def run(args: Args) -> None:
        try:
            with when_queued(lambda: report_queued(args)):
                handler(args)
        except ImportRejectedError as error:
            report(args, _BULLET.join([str(error), *error.problems]), error.next_steps)
        except ConvenorError as error:
            report(args, str(error), error.next_steps)
        except Exception as error:  # noqa: BLE001 - the boundary for every listener
            # Whatever the error, the user gets one polite sentence.
            report(args, _log_unexpected(error))

    return run


def report_queued(args: Args) -> None:
    """Tell the user that their request is waiting for other heavy work."""
    with suppress(*errors.CALL_ERRORS):  # the work matters more than this notice
        reply(args, messages.sentence(_QUEUED))


def guard_button_value(handler: BoltHandler) -> BoltHandler:
    """Wrap a button handler so that a malformed value gets a reply.

    Slack signs its requests, so such a value comes from an older release or from
    tampering. It is still logged, because it may be our bug. Other errors pass through.
    """

    def run(args: Args) -> None:
        try:
            handler(args)
        except MalformedValueError as error:
            actions = args.body.get("actions") or [{}]
            name = actions[0].get("action_id")
            logger.warning("Button %s has a malformed value.", name, exc_info=error)
            raise UnavailableError(_UNREADABLE) from None

    return run


def reply(args: Args, post: messages.Post, *, instead: bool = False) -> None:
    """Reply privately: ephemerally if Slack allows it, else by direct message.

    ``instead`` replaces the private message that was clicked. The Home tab has no
    channel, so a short reply appears at the top and a longer one in a modal (see
    ``Listeners``).
    """
    origin = origins.of(args.body)
    # This covers several matters: the reply about one must not replace the others.
    is_combined = combined.is_combined(args.body.get("message") or {})
    instead = instead and presses.press_of(args).is_replaceable and not is_combined
    if _try_on_screen(args, post, instead=instead):
        return
    # A response_url posts to the channel, even if the button is in a thread.
    if origin.thread and not instead and _try_in_conversation(args, post):
        return
    if args.body.get("response_url") and _try_response_url(
        args.respond, post, instead=instead
    ):
        args.context[REPLY_PLACE] = presses.lasting_place(args.body) if instead else ()
    elif user_of(args.body) and not _try_in_conversation(args, post):
        reply_directly(args, post)


def replace_pressed(url: str, post: messages.Post) -> bool:
    """Replace a message through its ``response_url``; False if that has expired."""
    return _try_response_url(Respond(response_url=url), post, instead=True)


def reply_directly(args: Args, post: messages.Post) -> None:
    """Reply by direct message, with metadata that identifies the group."""
    _post(args, post, channel=str(user_of(args.body)))


def _post(args: Args, post: messages.Post, *, channel: str, **more: Any) -> bool:
    """Post a reply; this is the last resort, so a failure is only logged."""
    metadata = _group_metadata(args)
    try:
        response = args.client.chat_postMessage(
            channel=channel, metadata=metadata, **more, **post.arguments()
        )
    except SlackApiError as error:
        logger.warning("A reply could not be posted: %s", errors.error_code(error))
        return False
    args.context[REPLY_PLACE] = (response["channel"], response["ts"])
    return True


def open_view(args: Args, view: View) -> None:
    """Open a modal on top of the current one; a redelivered request opens nothing.

    Raises:
        UnavailableError: the trigger id has expired (after three seconds), or there is
            none: only clicks and commands have one.
    """
    if not args.body.get("trigger_id"):
        raise UnavailableError(_NO_FORM)
    view.private_metadata = origins.carry(
        args.body, view.private_metadata, _group(args)
    )
    if modals.collect(view):
        return
    if args.body.get("waiting_view"):
        _replace_loading_view(args, view)
        return
    if not modals.can_open(args):
        raise UnavailableError(_NO_FORM)
    is_above = (args.body.get("view") or {}).get("type") == "modal"
    show = args.client.views_push if is_above else args.client.views_open
    _show_with_trigger(args, show, with_origin(args.body, view))


def in_same_modal(args: Args, work: Callable[[], None]) -> View | None:
    """Run work for a submitted form; return the modal it opened, to show in its place.

    None closes the form. Errors are reported privately, as the form is already saved.
    """
    with modals.collecting() as views:
        guarded(lambda _: work())(args)
    for earlier in views[:-1]:
        blocks = earlier.blocks or ()
        reply_directly(args, messages.Post(text="Convenor", blocks=blocks))
    return views[-1] if views else None


def _show_with_trigger(
    args: Args, show: Callable[..., SlackResponse], view: AnyView
) -> SlackResponse | None:
    """Show a modal and return Slack's response; None if the trigger is used up."""
    try:
        return show(trigger_id=args.body["trigger_id"], view=stamped(args, view))
    except SlackApiError as error:
        code = errors.error_code(error)
        if code == "expired_trigger_id":
            raise UnavailableError(
                "I couldn't open the form in time. Please try again."
            ) from None
        if code != "exchanged_trigger_id":
            raise
        return None


def open_loading_view(args: Args, view: View) -> bool:
    """Open a loading modal, which the next modal replaces.

    For work that may outlast the trigger id's three seconds. Returns False for a
    redelivered request.

    Raises:
        UnavailableError: the trigger id has already expired.
    """
    if modals.is_collecting():  # the submitted modal is still open
        return True
    response = _show_with_trigger(args, args.client.views_open, view)
    if response is not None:
        args.body["waiting_view"] = str(response["view"]["id"])
    return response is not None


def _replace_loading_view(args: Args, view: View) -> None:
    """Replace the loading modal, or tell the user if they have closed it."""
    args.body["view"] = {"id": args.body["waiting_view"]}
    if not update_view(args, view):
        reply(args, messages.sentence(_CLOSED))


def update_view(args: Args, view: AnyView, *, view_hash: str | None = None) -> bool:
    """Update the current modal; return whether it was still open.

    The input has been saved by then, so a closed modal is not an error. With
    ``view_hash``, a modal that has changed since is left as it is.
    """
    payload = stamped(args, with_origin(args.body, view))
    try:
        args.client.views_update(
            view_id=args.body["view"]["id"], view=payload, hash=view_hash
        )
    except SlackApiError as error:
        code = errors.error_code(error)
        if code not in {"not_found", "hash_conflict", "unknown_method"}:
            raise
        logger.info("The modal was not updated: %s", code)
        return False
    return True


def _show_error(args: Args, message: str, next_steps: Sequence[str]) -> None:
    """Show an error in the current modal, or else in a private reply."""
    view = args.body.get("view") or {}
    is_modal = args.body.get("type") == "block_actions" and view.get("type") == "modal"
    if not (is_modal and update_view(args, messages.with_error(view, message))):
        reply(args, error_post(args, message, next_steps))


def error_post(args: Args, message: str, next_steps: Sequence[str]) -> messages.Post:
    """Return an error with buttons for its next steps.

    Home shows errors as a line of text at the top, so it gets no buttons.
    """
    actor = args.context.get("actor")
    help_lines = args.context.get("help")
    if actor is None or help_lines is None or origins.of(args.body).is_home:
        return messages.sentence(message)
    steps = buttons.for_next_steps(
        next_steps, help_lines, sig_id=actor.sig_id, role=actor.role
    )
    return messages.paragraph(mrkdwn(message), *steps)


def _try_response_url(respond: Respond, post: messages.Post, *, instead: bool) -> bool:
    try:
        response = respond(
            response_type="ephemeral", replace_original=instead, **post.arguments()
        )
    except OSError as error:
        logger.info("The response_url failed: %s", type(error).__name__)
        return False
    # It expires after five uses or thirty minutes; the caller then falls back.
    return response.status_code == HTTPStatus.OK


def is_private(args: Args) -> bool:
    """Whether only the user can see the message they interacted with."""
    is_direct = origins.of(args.body).is_direct
    return is_direct or is_on_home(args.body) or payloads.is_ephemeral(args.body)


def with_origin(body: Mapping[str, Any], view: AnyView) -> AnyView:
    """Store in a modal where its flow began: channel, thread or Home tab."""
    payload = view.to_dict() if isinstance(view, View) else view
    carried = origins.carry(body, payload.get("private_metadata"), None)
    metadata = presses.carry(body, carried)
    return payload | {"private_metadata": metadata}


def stamped(args: Args, view: AnyView) -> AnyView:
    """Mark a view as opened since the latest restore."""
    return payloads.with_stamp(view, args.context.get(payloads.STAMP))


def _try_in_conversation(args: Args, post: messages.Post) -> bool:
    """Reply where the user asked, ephemerally in a channel; False if that fails."""
    origin = origins.of(args.body)
    if not origin.channel:
        return False
    if origin.is_direct:
        place = {"channel": origin.channel, "thread_ts": origin.thread or ""}
        return bool(origin.thread) and _post(args, post, **place)
    try:
        args.client.chat_postEphemeral(
            channel=origin.channel,
            user=str(user_of(args.body)),
            thread_ts=origin.thread,
            **post.content(),
        )
    except SlackApiError as error:
        code = errors.error_code(error)
        logger.info("Ephemeral reply failed (%s); falling back.", code)
        return False
    return True


def _group(args: Args) -> int | None:
    actor = args.context.get("actor")
    return actor.sig_id if actor else group_of(args.body)


def _group_metadata(args: Args) -> dict[str, Any] | None:
    """Return the metadata that ties a direct message's buttons to their group.

    https://docs.slack.dev/messaging/message-metadata
    """
    group = _group(args)
    if group is None:
        return None
    return {"event_type": "convenor_group", "event_payload": {"g": group}}


def _try_on_screen(args: Args, post: messages.Post, *, instead: bool) -> bool:
    """Reply in the answer modal, at the top of the Home tab, or in a new modal."""
    body = args.body
    view = args.body.get("view") or {}
    if (
        view.get("callback_id") == messages.ANSWER
        and body.get("type") == "block_actions"
    ):
        answer = messages.as_view(post, view["private_metadata"])
        answer.clear_on_close = view.get("clear_on_close")
        return update_view(args, answer)
    origin = origins.of(body)
    is_sent_from_home = origin.is_home and body.get("type") == "view_submission"
    if (is_on_home(body) or is_sent_from_home) and (instead or post.is_short):
        earlier = args.context.get("home_notice")
        args.context["home_notice"] = (
            f"{earlier}\n{post.text}" if earlier else post.text
        )
        # Slow work ends after Home was published, so it replies by direct message.
        return not args.context.get("home_shown")
    return (origin.is_home or origin.is_shortcut) and _try_modal(args, post)


def _try_modal(args: Args, post: messages.Post) -> bool:
    body = args.body
    modal = messages.as_view(post, origins.carry(body, None, _group(args)))
    if modals.collect(modal):
        return True
    if not modals.can_open(args) or body.get("view", {}).get("type") == "modal":
        return False
    try:
        args.client.views_open(trigger_id=body["trigger_id"], view=stamped(args, modal))
    except SlackApiError as error:
        logger.info("The reply modal could not be opened: %s", errors.error_code(error))
        return False
    return True


def _error_messages(error: Exception) -> dict[str, str]:
    if isinstance(error, InvalidInputError):
        return error.fields
    if isinstance(error, ConvenorError):
        return {"": str(error)}
    return {"": _log_unexpected(error)}


def _log_unexpected(error: Exception) -> str:
    """Log an unexpected error and return the message for the user."""
    if scope := errors.missing_scope(error):
        logger.error("The Slack app lacks the %s permission.", scope)
        return _NOT_PERMITTED.format(scope)
    error_id = uuid.uuid4().hex[:8]
    if isinstance(error, errors.CALL_ERRORS):
        # The traceback of a Slack error may contain user text.
        logger.error("Error %s: Slack returned %s.", error_id, errors.error_code(error))
    else:
        logger.error("Error %s", error_id, exc_info=error)
    return (
        "Sorry, something went wrong. Anything you entered in a form is still there, "
        "so please try again. If it keeps happening, give the chair this error code: "
        f"{error_id}."
    )


def _field_errors(
    problems: Mapping[str, str], view: Mapping[str, Any]
) -> dict[str, str]:
    """Map problems to the input blocks of this view, the rest to the first one."""
    inputs = [
        block["block_id"]
        for block in view.get("blocks", ())
        if block.get("type") == "input"
    ]
    by_block: dict[str, str] = {}
    for name, message in problems.items():
        block = name if name in inputs else next(iter(inputs), None)
        if block is not None:
            combined = f"{by_block[block]} {message}" if block in by_block else message
            by_block[block] = truncate(combined, _MAX_ERROR_LENGTH)
    return by_block
