"""The single entry point for files and long texts, which routes them to a feature.

Nothing is stored here. The buttons that ask for the kind or the group carry the
content's location in Slack, and it is fetched again when one is pressed.
"""

import logging
from collections.abc import Mapping
from dataclasses import replace
from functools import partial
from typing import Any

from bot.documents import open_file
from bot.domain.common.errors import NotAllowedError
from bot.domain.common.files.content import ContentKind, ContentSource, require_size
from bot.domain.common.permissions import Permission
from bot.domain.meetings.reminders import lacks_minutes
from bot.domain.meetings.views import MeetingFilter
from bot.intents.long_requests import fits_request
from bot.memory import when_queued
from bot.services import practices
from bot.services.group import callers, members
from bot.services.meetings import queries as meeting_queries
from bot.slack import files as slack_files
from bot.slack import lookups, origins
from bot.slack.callers import possible_groups
from bot.slack.durable_jobs.job import button_request
from bot.slack.files import SharedFile
from bot.slack.replies import replace_pressed
from bot.slack.router import Request, Router
from bot.slack.shortcuts import in_loading_view
from bot.uploads.classification import classify, read_as
from bot.uploads.drafts import has_draft_suffix, is_draft
from handlers.group.names import owner_names, plain_text
from handlers.group.old_uploads import require_no_erasure_since
from handlers.group.onboarding import member_or_welcome
from handlers.group.setup import explain_no_group
from templates.imports import uploads as upload_views
from templates.whitepaper.documents.export import is_edition_file

logger = logging.getLogger(__name__)
# The key in the request body that holds a pasted message with its formatting.
MESSAGE = "pasted_message"
_WRONG_SENDER = "Someone else shared this. Please send it to me yourself."
_REQUIRED_PERMISSIONS = {
    ContentKind.PRACTICE: Permission.SUBMIT_PRACTICE,
    ContentKind.NOTES: Permission.TAKE_NOTES,
    ContentKind.AGENDA: Permission.ORDER_AGENDA,
    ContentKind.PAPER: Permission.IMPORT_WHITEPAPER,
}


def bind(on: Router) -> None:
    on.event("file_shared", handler=_file_shared)
    on.file("/practice import", handler=_classify)
    on.action(*upload_views.GROUPS, handler=_group_chosen)
    on.action(*upload_views.KINDS, handler=_kind_chosen)
    on.action(upload_views.OTHER, handler=_reclassify)


def receive(request: Request, message: Mapping[str, Any] | None = None) -> None:
    """Process the request's file or message, asking for the group if necessary."""
    if message is not None:
        request.args.body[MESSAGE] = message
    groups = possible_groups(request.args, request.deps)
    if not groups:
        explain_no_group(request, request.origin)
        return
    if len(groups) > 1:
        request.reply(upload_views.group_prompt(groups, source_of(request)))
        return
    # After joining or a restart, resume as if the sender had chosen this group.
    sig_id = groups[0].id
    value = upload_views.value_of(sig_id, source_of(request))
    asked = button_request(upload_views.GROUPS[0], value)
    if member_or_welcome(request, sig_id, asked):
        request.run_job(
            lambda _: _fetch_and_route(request.for_group(sig_id)), resume=asked
        )


def source_of(request: Request) -> ContentSource:
    """Return the location in Slack of the request's file or message."""
    body = request.args.body
    source = source_of_message(body.get(MESSAGE) or {})
    return replace(source, file_id=body.get("file_id", ""))


def source_of_message(message: Mapping[str, Any]) -> ContentSource:
    """Return the location in Slack of a message."""
    return ContentSource(
        channel=message.get("channel", ""),
        ts=message.get("ts", ""),
        thread_ts=message.get("thread_ts", ""),
    )


def _file_shared(request: Request) -> None:
    """Process a file sent to the bot; in a channel, only a draft of the paper."""
    event = request.args.body["event"]
    file_id, channel_id = (
        str(event.get(key) or "") for key in ("file_id", "channel_id")
    )
    if not file_id or event["user_id"] == request.args.context.bot_user_id:
        return
    body = {"user_id": event["user_id"], "file_id": file_id}
    origin = origins.RequestOrigin(channel_id)
    scoped = request.with_payload(body | {origins.KEY: origin})
    if origin.is_direct:
        scoped.run_guarded(partial(_receive_once, scoped))
    else:
        scoped.run_guarded(partial(_check_name, scoped), _log_ignored)


def _is_first_event(request: Request) -> bool:
    """Whether the event is not a repeat; recording it fails on a full disk."""
    file_id = request.args.body["file_id"]
    return practices.claim_file_event(*request.deps.db_and_clock, file_id=file_id)


def _receive_once(request: Request) -> None:
    if _is_first_event(request):
        receive(request)


def _check_name(request: Request) -> None:
    """Go on if a file could be a draft; in other channels, its name must say so."""
    groups = callers.groups_for(request.deps.db, request.origin)
    is_own_channel = any(sig.channel_id == request.channel for sig in groups)
    name = slack_files.name_of(request.args.client, request.args.body["file_id"])
    if is_edition_file(name) or (is_own_channel and has_draft_suffix(name)):
        request.run_in_background(partial(_check_content, request), _log_ignored)


def _check_content(request: Request) -> None:
    """Say and store nothing, not even an error, until the file proves to be a draft."""
    # Someone who was appointed may not have seen the privacy notice yet.
    caller = members.find(request.deps.db, request.origin) or request.caller
    # This also admits the secretariat.
    callers.require_permission(request.deps.clock, caller, Permission.WRITE_SECTION)
    with when_queued(lambda: None):
        file = _fetch(request)
        is_ours = is_draft(request.deps.db, caller.sig.id, file.data)
    if is_ours and caller.has_seen_notice:
        request.run_guarded(partial(_preview_once, request, file))
    elif is_ours:
        request.run_guarded(partial(_receive_once, request))


def _preview_once(request: Request, file: SharedFile) -> None:
    if _is_first_event(request):
        _dispatch(request, ContentKind.PAPER, file, "")


def _log_ignored(reason: str) -> None:
    logger.info("Ignored a file in a channel: %s", reason)


def _fetch_and_route(request: Request) -> None:
    caller = request.caller  # checked first, so that nothing is fetched for a stranger
    request.dispatch_file(caller, _fetch(request))


def _classify(request: Request, file: SharedFile) -> None:
    if file.user != request.caller.person.user_id:
        raise NotAllowedError(_WRONG_SENDER)
    file = replace(file, data=open_file(file.name, file.data))
    classification = classify(file.name, file.data)
    kind = classification.kind
    if classification.is_guess:
        kind = _expected_kind(request, kind)
    if kind is None and classification.may_be_notes and _owes_notes(request):
        kind = ContentKind.NOTES
    if kind is None:
        _ask_for_kind(request)
        return
    is_guess = classification.is_guess and source_of(request).is_known
    # The replies about notes and practices have their own button for other readings.
    if is_guess and kind is ContentKind.NOTES:
        source = upload_views.value_of(request.caller.sig.id, source_of(request))
        file = replace(file, guessed_from=source)
    elif is_guess and kind is not ContentKind.PRACTICE:
        sig_id = request.caller.sig.id
        kinds = _allowed_kinds(request)
        request.reply(upload_views.guess(kind, kinds, sig_id, source_of(request)))
    _dispatch(request, kind, file, classification.text)


def _expected_kind(request: Request, guess: ContentKind | None) -> ContentKind | None:
    """Let the form for importing practices overrule a guess."""
    if not source_of(request).is_known:  # pasted into its field for a table
        return ContentKind.TABLE
    is_from_form = request.args.body.get("type") == "view_submission"
    if is_from_form and guess is not ContentKind.TABLE:
        return ContentKind.PRACTICE
    return guess


def _owes_notes(request: Request) -> bool:
    """Whether the sender may write minutes, and the last meeting has none yet."""
    if not request.caller.may(request.deps.clock, Permission.WRITE_MINUTES):
        return False
    past = request.read(meeting_queries.list_meetings, period=MeetingFilter.PAST)
    return bool(past.meetings) and lacks_minutes(past.meetings[0])


def _dispatch(request: Request, kind: ContentKind, file: SharedFile, text: str) -> None:
    request.listeners.contents[kind](request.args, request.caller, file, text)


def _ask_for_kind(request: Request) -> None:
    kinds = _allowed_kinds(request)
    sig_id = request.caller.sig.id
    text = request.args.body.get(MESSAGE, {}).get("text") or ""
    prompt = upload_views.content_kind_prompt(
        kinds, sig_id, source_of(request), may_be_request=fits_request(text)
    )
    request.reply(prompt)


def _allowed_kinds(request: Request) -> list[ContentKind]:
    """Return the kinds that the sender may upload."""
    return [
        kind
        for kind in upload_views.KINDS.values()
        if kind not in _REQUIRED_PERMISSIONS
        or request.caller.may(request.deps.clock, _REQUIRED_PERMISSIONS[kind])
    ]


def _group_chosen(request: Request) -> None:
    request = _scope_to_button(request)
    request.run_job(lambda _: _fetch_and_route(request))


def _reclassify(request: Request) -> None:
    _ask_for_kind(_scope_to_button(request))


def _kind_chosen(request: Request) -> None:
    request = _scope_to_button(request)
    kind = upload_views.KINDS[request.action_id]

    def run() -> None:
        file = fetch_own(request)
        if url := request.args.body.get("response_url"):
            sig_id = request.caller.sig.id
            replace_pressed(url, upload_views.chosen(kind, sig_id, source_of(request)))
        _dispatch(request, kind, file, read_as(kind, file.name, file.data))

    if kind is ContentKind.PRACTICE:  # its form opens without a further click
        in_loading_view(
            request, run, title=upload_views.READING_TITLE, message=upload_views.READING
        )
    else:
        request.run_job(lambda _: run())


def _scope_to_button(request: Request) -> Request:
    """Return the request scoped to the button's group and source."""
    return scope_to(request, *upload_views.read_value(request.value))


def scope_to(request: Request, sig_id: int, source: ContentSource) -> Request:
    """Return the request scoped to a group, and to a file or message."""
    request = request.for_group(sig_id)
    # A newcomer joins at this point.
    members.require_access(request.deps.clock, request.caller)
    require_no_erasure_since(request)
    if source.file_id:
        request.args.body["file_id"] = source.file_id
    else:
        request.args.body[MESSAGE] = lookups.fetch_message(request.args.client, source)
    return request


def fetch_own(request: Request) -> SharedFile:
    """Fetch the request's file or message, which the caller must have sent."""
    file = _fetch(request)
    if file.user != request.caller.person.user_id:
        raise NotAllowedError(_WRONG_SENDER)
    return file


def _fetch(request: Request) -> SharedFile:
    """Fetch the request's file or message and read it, once for all later steps."""
    file = _download(request)
    return replace(file, data=open_file(file.name, file.data))


def _download(request: Request) -> SharedFile:
    """Fetch the request's file or message; each kind also has its own size limit."""
    body = request.args.body
    if MESSAGE not in body:
        return slack_files.fetch(
            request.args.client, body["file_id"], require=require_size
        )
    mention = f"<@{request.args.context.bot_user_id}>"
    raw = str(body[MESSAGE].get("text") or "").replace(mention, "")
    text = plain_text(raw, owner_names(request) if "<@" in raw else {})
    data = text.strip(" \n").encode(errors="replace")
    return SharedFile(name="", user=str(body[MESSAGE].get("user")), data=data)
