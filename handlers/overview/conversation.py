"""Answers mentions, direct messages and sentences typed after a slash command."""

import re
from dataclasses import replace
from functools import partial
from typing import Any

from bot.domain.common.errors import ConvenorError, UnavailableError
from bot.domain.common.files.content import is_content
from bot.domain.common.pasting import slack_input
from bot.domain.common.permissions import Permission
from bot.domain.common.text import MENTION, decode_slack
from bot.domain.meetings.views import MeetingFilter
from bot.intents import catalogue, slots, subjects
from bot.intents.action_lists import (
    MAX_NEW_ACTIONS,
    announced_actions,
    assigned_actions,
)
from bot.intents.choices import Invocation, Recognition
from bot.intents.compound_requests import has_reply_to_meeting, split_requests
from bot.intents.context import Context
from bot.intents.long_requests import (
    fits_request,
    is_long_request,
    is_one_sentence,
    without_letter_form,
)
from bot.intents.recognition import has_own_text, is_clear_change, recognise
from bot.services.group import members
from bot.services.meetings import queries as meeting_queries
from bot.services.overview import home
from bot.slack import origins
from bot.slack.callers import possible_groups
from bot.slack.durable_jobs.job import button_request
from bot.slack.router import Request, Router
from handlers import actions as actions_handlers
from handlers.group import pending
from handlers.group.buttons import useful_buttons
from handlers.group.onboarding import member_or_welcome
from handlers.group.setup import explain_no_group
from handlers.imports import uploads
from handlers.overview import contexts, offers
from handlers.practices import short_form as short_form_handlers
from templates.common import buttons
from templates.common.messages import sentence
from templates.imports import uploads as upload_views
from templates.overview import conversation, group_card
from templates.overview.home import summary

_MAX_GROUPS = 20
# The key in the request body of a message that may also be notes or a practice.
_LONG_MESSAGE = "long_message"
_SHARE = "/practice new"
_NEW_ACTION = "/action …"
_COVERING_NOTE = re.compile(r"(?i)\b(?:here|attached|above|this is)\b")
# "Cancel the booking from A-1" may well be a new task.
_IN_PASSING = re.compile(r"(?i)\b(?:from|about|in) A-\d+")
_FORWARDED_FILES = (
    "I can't read the files in a forwarded message. Please download them and send them "
    "to me in a direct message."
)
# Events with these fields are files, edits, deletions or joins, not requests.
_IGNORED_FIELDS = ("subtype", "edited", "hidden")
# Members can't start these themselves, but may want the group to.
_FOR_THE_CHAIR = {
    "/meeting poll": Permission.POLL_DATES,
    "/decision …": Permission.RECORD_DECISION,
    "/sig ask": Permission.ASK_CLUSTERS,
}
_SUBJECTS = {
    "/sig": summary.screen,  # for guests, who may not see who is in the group
    "/meeting": summary.meetings,
    "/whitepaper": summary.paper,
}


def bind(on: Router) -> None:
    on.listeners.paste_detectors.append(
        lambda body: _is_content(str(body.get("event", {}).get("text") or ""))
    )
    for command in on.listeners.commands.values():
        command.answer = lambda args, text: answer(on.request(args), text)
        command.reread = lambda args, *lines: _reread(on.request(args), *lines)
    on.event("app_mention", handler=_on_message)
    on.event("message", handler=_on_direct_message)
    groups = (f"{conversation.IN_GROUP}_{index}" for index in range(_MAX_GROUPS))
    on.action(*groups, handler=_on_group_selected, anybody=True)
    on.action(upload_views.REQUEST, handler=_on_marked_as_request)


def _on_direct_message(request: Request) -> None:
    """Answer in direct messages only: in channels people talk to each other."""
    if request.args.body["event"].get("channel_type") == "im":
        _on_message(request)


def answer_sentence(command: str, request: Request, text: str) -> None:
    """Answer free text after a command, which may also describe a new record."""
    first, _, more = text.partition(" ")
    is_one_word = not slots.REFERENCE.sub("", more)
    is_typo = is_one_word and request.listeners.help.nearest(command, first)
    # A button may replay a line that the user has confirmed as a task.
    is_confirmed = command == "/action" and "is_replayed" in request.args.body
    may_be_list = command == "/action" and not is_confirmed
    if may_be_list and (tasks := assigned_actions(request.raw_arguments)):
        _propose_each(request, tasks)
        return
    found = Recognition(catalogue.UNCLEAR)
    if not (is_typo or is_confirmed or subjects.is_new_record(command, text)):
        found = _read_sentence(request, command, request.raw_arguments)
    is_doubtful = found.is_sure and found.choices[1:]
    if is_doubtful and not offers.is_available(request, found.choices[0].invocation):
        if reference := _named_action(text, found.choices[0].invocation):
            actions_handlers.show_command(request, reference)
            return
        found = Recognition(catalogue.UNCLEAR)  # only a new action is left
    is_understood = found.intent not in {catalogue.UNCLEAR, catalogue.OFF_TOPIC}
    if found.intent == subjects.NEW_MEETING:
        request.listeners.commands[command].subcommands["schedule"](request.args, text)
    elif is_understood or (more and found.choices):
        answer(request, f"{command}: {request.raw_arguments}")
    elif command == "/action":
        actions_handlers.new_command(request, text)
    elif command == "/practice":
        short_form_handlers.free_text_command(request, text)
    else:
        useful = useful_buttons(request, command)
        request.reply(request.listeners.help.unknown(command, first, *useful))


def _propose_each(request: Request, tasks: list[str]) -> None:
    """Preview each task as a new action, whatever else its words might ask for."""
    if len(tasks) > MAX_NEW_ACTIONS:
        # Slack doesn't keep the text of a command.
        request.reply(conversation.too_many_actions(tasks))
        return
    for task in tasks:
        add = Invocation("/action", f"add {task}")
        request.run_guarded(partial(_run, request, add))


def _named_action(text: str, invocation: Invocation) -> str:
    """Return the action that a command is about, if its number was typed."""
    typed = slots.REFERENCE.findall(_IN_PASSING.sub("", text).upper())
    meant = slots.REFERENCE.findall(invocation.about)
    is_named = invocation.command == "/action" and meant and meant[0] in typed
    return meant[0] if is_named else ""


def _read_sentence(request: Request, command: str, text: str) -> Recognition:
    context = _context_if_known(request, text)
    return subjects.recognise_about(command, text, _catalogue(request), context)


def _context_if_known(request: Request, text: str) -> Context:
    try:
        return contexts.context_of(replace(request, known_caller=request.caller), text)
    except ConvenorError:  # they will be asked to join, or which group they mean
        return Context(today=request.deps.clock().date())


def _is_clear_request(request: Request, text: str) -> bool:
    """Whether a long message is a request, although it doesn't open like one."""
    words = _without_bot_mention(request, text)
    if announced_actions(words):
        return True
    if not fits_request(words):
        return False
    intents = _catalogue(request)
    context = _context_if_known(request, words)
    if has_reply_to_meeting(split_requests(words, intents, context)):
        return True
    return is_one_sentence(words) and is_clear_change(
        recognise(words, intents, context)
    )


def _reread(request: Request, typed: str, failed: str) -> bool:
    """Answer a line that failed as a command, if it has another, permitted meaning."""
    if "is_replayed" in request.args.body or not typed:
        return False
    command = failed.partition(" ")[0]
    found = _read_sentence(request, command, typed)
    if not (found.is_sure and found.choices):
        return False
    other = found.choices[0].invocation
    is_new = subjects.is_other_reading(other, failed)
    if not (is_new and offers.is_available(request, other)):
        return False
    answer(request, f"{command}: {typed}")
    return True


def _on_message(request: Request) -> None:
    """Answer a person's message once; ignore edits, files and bots."""
    event = request.args.body["event"]
    team = request.args.body.get("team_id")
    user = event.get("user")
    text = str(event.get("text") or "")
    is_ours = event.get("bot_id") or user in {None, request.args.context.bot_user_id}
    if is_ours or any(event.get(name) for name in _IGNORED_FIELDS):
        return
    channel = str(event["channel"])
    key = f"{team}:{channel}:{event['ts']}"
    body = {
        "user_id": user,
        "user": {"id": user, "team_id": event.get("user_team") or event.get("team")},
        "team_id": team,
        origins.KEY: origins.RequestOrigin(channel, event.get("thread_ts")),
    }
    scoped = request.with_payload(body)

    def answer_once() -> None:
        # Guarded too, because recording the message fails on a full disk.
        if not home.claim_message(*scoped.deps.db_and_clock, key=key):
            return
        has_files = any(each.get("files") for each in slack_input.forwarded(event))
        if has_files:
            scoped.reply(sentence(_FORWARDED_FILES))
        if _is_content(text) and not _is_clear_request(scoped, text):
            uploads.receive(scoped, event)
        elif not has_files:
            if _is_long(decode_slack(text)):
                body[_LONG_MESSAGE] = event
            answer(scoped, text)

    scoped.run_guarded(answer_once)


def answer(request: Request, text: str) -> None:
    """Answer a request in plain words; an empty one shows the overview."""
    request.args.body["text"] = text
    _find_group_and_answer(request, _without_bot_mention(request, text))


def _without_bot_mention(request: Request, text: str) -> str:
    return text.replace(f"<@{request.args.context.bot_user_id}>", " ").strip()


def answer_bare(command: str, request: Request, _: str) -> None:
    """Show a command's own subject. Its name stands for the request's words."""
    _find_group_and_answer(request, command)


def _find_group_and_answer(request: Request, words: str) -> None:
    groups = possible_groups(request.args, request.deps)
    if len(groups) > 1:
        request.reply(conversation.group_question(groups, words))
    elif groups:
        _answer_in(request, groups[0].id, words)
    else:
        explain_no_group(request, request.origin)


def _on_group_selected(request: Request) -> None:
    _answer_in(request, *buttons.read(request.value))


def _on_marked_as_request(request: Request) -> None:
    """Answer a message that was first taken for pasted material."""
    sig_id, source = upload_views.read_value(request.value)
    request = uploads.scope_to(request, sig_id, source)
    uploads.fetch_own(request)  # refuses someone else's message
    text = request.args.body[uploads.MESSAGE]["text"]
    _answer_in(request, sig_id, _without_bot_mention(request, text))


def _answer_in(request: Request, sig_id: int, text: str) -> None:
    if _is_outsiders_privacy_request(request, sig_id, text):
        request.redispatch({"command": "/sig", "text": "privacy"}, sig_id=sig_id)
        return
    asked = button_request(f"{conversation.IN_GROUP}_0", buttons.value_of(sig_id, text))
    asked = _accompanied_upload(request, sig_id, text) or asked
    caller = member_or_welcome(request, sig_id, asked)
    if caller is None:
        return
    request = replace(request, known_caller=caller)
    if text in _SUBJECTS:
        _show_subject(request, text)
        return
    if tasks := announced_actions(text):
        _propose_each(request, tasks)
        return
    for words, recognition in _recognise(request, text):
        # Guarded, so that one refusal doesn't stop the other requests.
        request.run_guarded(partial(_answer_one, request, words, recognition))


def _answer_one(request: Request, text: str, recognition: Recognition) -> None:
    needed = _FOR_THE_CHAIR.get(recognition.intent)
    if needed and not request.caller.may(request.deps.clock, needed):
        _refer_to_chair(request, needed, text)
    else:
        _respond(request, recognition, text)


def _respond(request: Request, recognition: Recognition, text: str) -> None:
    """Run what was asked for, or ask for confirmation or clarification."""
    sig = request.caller.sig
    message = request.args.body.get(_LONG_MESSAGE)
    source = uploads.source_of_message(message) if message else None
    _show_action_that_is_taken(request, recognition)
    recognition = offers.screen(request, recognition)
    if invocation := _immediate(request, recognition):
        try:
            _run(request, invocation)
        except UnavailableError:
            if request.args.body.get("trigger_id"):
                raise
            # For this user it opens a form, and only a button press can do that.
            request.reply(conversation.confirmation(sig, recognition.choices[0]))
    elif not recognition.is_sure or recognition.intent == catalogue.OFF_TOPIC:
        request.reply(conversation.clarification(sig, recognition, text, source=source))
    elif recognition.choices:
        choices = recognition.choices[:2]
        request.reply(conversation.confirmation(sig, *choices, source=source))
    elif recognition.intent in {catalogue.GREETING, catalogue.WAITING}:
        request.reply(summary.screen(request.read(home.read, offsets={})))
    else:
        request.reply(conversation.small_talk(sig, recognition.intent))


def _refer_to_chair(request: Request, needed: Permission, text: str) -> None:
    """Refuse a request, and offer to propose its words for the next meeting."""
    roster = contexts.read_if_allowed(request, members.list_members)
    coming = request.read(meeting_queries.list_meetings, period=MeetingFilter.COMING)
    proposal = f"{coming.meetings[0].ref} {text}" if coming.meetings else ""
    request.reply(conversation.referral(request.caller.sig, needed, roster, proposal))


def _show_action_that_is_taken(request: Request, recognition: Recognition) -> None:
    """Show an action that the user offers to take but can't; the refusal follows."""
    if not (recognition.intent == "/action take" and recognition.choices):
        return
    invocation = recognition.choices[0].invocation
    references = slots.REFERENCE.findall(invocation.about)
    if len(references) == 1 and not offers.is_available(request, invocation):
        actions_handlers.show_command(request, references[0])


def _is_outsiders_privacy_request(request: Request, sig_id: int, text: str) -> bool:
    """Whether someone who isn't a member, perhaps no longer, asks about their data."""
    if members.find(request.deps.db, replace(request.origin, sig_id=sig_id)):
        return False
    found = recognise(text.removeprefix("/sig: "), _catalogue(request))
    return found.is_sure and found.intent == "/sig privacy"


def _recognise(request: Request, text: str) -> list[tuple[str, Recognition]]:
    """Return each request's words and meaning; "/meeting: …" names its subject."""
    intents = _catalogue(request)
    if not text:
        return [(text, recognise(text, intents))]
    context = contexts.context_of(request, text)
    command, _, words = text.partition(": ")
    if words and command in intents.commands:
        return [(words, subjects.recognise_about(command, words, intents, context))]
    parts = split_requests(text, intents, context)
    return [(part, recognise(part, intents, context)) for part in parts]


def _accompanied_upload(
    request: Request, sig_id: int, text: str
) -> dict[str, Any] | None:
    """Return a newcomer's pending upload, if these words are only its covering note."""
    upload = pending.press_of(request, sig_id, upload_views.GROUPS)
    if upload is None or text in _SUBJECTS:
        return None
    recognition = recognise(text, _catalogue(request))
    is_other = (
        recognition.is_sure and recognition.choices and recognition.intent != _SHARE
    )
    return None if is_other and not _COVERING_NOTE.search(text) else upload


def _show_subject(request: Request, command: str) -> None:
    if command == "/sig" and (
        roster := contexts.read_if_allowed(request, members.list_members)
    ):
        request.reply(group_card.card(request.caller.sig, roster))
    else:
        request.reply(_SUBJECTS[command](request.read(home.read, offsets={})))


def _run(request: Request, invocation: Invocation) -> None:
    command = {"command": invocation.command, "text": invocation.about}
    request.redispatch(command, sig_id=request.caller.sig.id)


def _immediate(request: Request, recognition: Recognition) -> Invocation | None:
    """Return the command to run without asking: understood, and read-only."""
    if not (recognition.is_sure and recognition.choices):
        return None
    choice = recognition.choices[0]
    if recognition.intent == _SHARE and request.args.body.get("trigger_id"):
        return choice.invocation  # it only opens a form
    if recognition.intent == _NEW_ACTION and not recognition.choices[1:]:
        return choice.invocation  # its preview is the confirmation
    return (
        None if choice.invocation.asks_first or choice.unmatched else choice.invocation
    )


def _catalogue(request: Request) -> catalogue.Catalogue:
    commands = request.listeners.commands.values()
    subcommands = {command.name: command.subcommands for command in commands}
    return catalogue.Catalogue(request.listeners.intents, subcommands)


def _is_long(text: str) -> bool:
    return is_content(without_letter_form(text))


def _is_content(text: str) -> bool:
    """Whether a message is a long text, a link, a table or a short agenda."""
    plain = decode_slack(MENTION.sub("", text)).strip()
    if has_own_text(plain) or is_long_request(plain):
        return False
    rows = [line for line in plain.split("\n") if re.search(r"[\t|;]|,\S", line)]
    is_agenda = re.match(r"(?i)\W*agenda\b.*\n+.+\n+.", plain) is not None
    return _is_long(plain) or len(rows) > 1 or is_agenda
