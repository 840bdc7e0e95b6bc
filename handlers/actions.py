"""`/action`: create, list and update action items."""

import re
import uuid
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from functools import partial
from typing import Any, NamedTuple

from slack_sdk.models.views import View

from bot.domain.actions import drafts
from bot.domain.actions.drafts import MAX_CO_OWNERS, MAX_DETAIL, MAX_TITLE, ActionDraft
from bot.domain.actions.lists import ActionFilter, parse_filter, split_due
from bot.domain.actions.nudges import parse_request
from bot.domain.actions.numbers import leading_numbers, split_arguments
from bot.domain.actions.rules import (
    ActionDetails,
    ActionEvent,
    ActionResult,
    allowed_events,
)
from bot.domain.common.errors import (
    InvalidInputError,
    InvalidTransitionError,
    NotAllowedError,
)
from bot.domain.common.permissions import Permission
from bot.domain.common.text import MENTION, decode_slack
from bot.domain.group.members import mentioned_user
from bot.intents.titles import sharing_most_words
from bot.services.actions import commands as action_commands
from bot.services.actions import creation, nudges
from bot.services.actions import offers as action_offers
from bot.services.actions import queries as action_queries
from bot.services.group import owners
from bot.services.group.owners import SlackNames
from bot.slack import presses, shortcuts
from bot.slack.payloads import outbox_key
from bot.slack.router import CommandHandler, Request, Router
from bot.slack.scopes import SAVE_ACTION_SHORTCUT
from handlers.group.buttons import group_button
from handlers.group.names import owner_names
from templates.actions import (
    cards,
    create_modal,
    edit_modals,
    previews,
)
from templates.actions import (
    confirmations as action_confirmations,
)
from templates.actions import (
    files as action_files,
)
from templates.actions import (
    formatting as action_formatting,
)
from templates.actions import nudges as nudge_views
from templates.actions import reminders as action_reminders
from templates.actions.formatting import ActionButton
from templates.common.messages import Post, paragraph
from templates.meetings import cards as meeting_cards

COMMAND = "/action"
# An export always has both formats.
_FORMAT = re.compile(r"(?i)\b(?:(?:to|as) )?(?:excel|xlsx?|csv|json|spreadsheet)\b")


class _Operation(NamedTuple):
    """An operation on an action item, with the view that confirms it.

    Text after the command is passed to the use case as the argument named
    ``parameter``. If there is none, ``form`` asks for it.
    """

    use_case: Callable[..., ActionResult]
    confirm: Callable[[ActionResult], Post] = action_confirmations.status_changed
    parameter: str = ""
    form: Callable[[ActionDetails], View] | None = None


_SNOOZE = _Operation(
    action_commands.snooze, action_confirmations.snoozed, "phrase", edit_modals.snooze
)
_DUE = _Operation(
    action_commands.set_due_date,
    action_confirmations.due_date_changed,
    "phrase",
    edit_modals.due,
)
_BLOCK = _Operation(action_commands.block, parameter="reason", form=edit_modals.block)
_CANCEL = _Operation(
    action_commands.cancel, parameter="reason", form=edit_modals.cancel
)
_EVIDENCE = _Operation(
    action_commands.add_evidence,
    action_confirmations.result_added,
    form=edit_modals.evidence,
)
_ASSIGN = _Operation(action_commands.assign, action_confirmations.assigned, "text")
# Keyed by action id. The subcommand is the id without its prefix.
_OPERATIONS: Mapping[str, _Operation] = {
    action_formatting.DONE: _Operation(action_commands.complete, parameter="evidence"),
    action_formatting.START: _Operation(action_commands.start),
    action_formatting.REOPEN: _Operation(action_commands.reopen),
    action_formatting.UNBLOCK: _Operation(action_commands.unblock),
    action_formatting.TAKE: _Operation(
        action_commands.assign_to_self, action_confirmations.taken
    ),
    action_formatting.BLOCK: _BLOCK,
    action_formatting.CANCEL: _CANCEL,
    action_formatting.SNOOZE: _SNOOZE,
    action_formatting.DUE: _DUE,
    action_formatting.ASSIGN: _ASSIGN,
    action_formatting.LINK: _Operation(
        action_commands.link, action_confirmations.linked, "to", edit_modals.link
    ),
}
_UNLINK = _Operation(
    action_commands.unlink, action_confirmations.linked, "to", edit_modals.link
)
# The use cases that do the same to several actions at once.
_FOR_SEVERAL: Mapping[object, Callable[..., list[ActionResult]]] = {
    action_commands.complete: partial(
        action_commands.set_statuses, event=ActionEvent.DONE
    ),
    action_commands.cancel: partial(
        action_commands.set_statuses, event=ActionEvent.CANCEL
    ),
    action_commands.reopen: partial(
        action_commands.set_statuses, event=ActionEvent.REOPEN
    ),
    action_commands.set_due_date: action_commands.set_due_dates,
}
_ONE_AT_A_TIME = (
    "That works on one action at a time. You can give several numbers to /action done, "
    "cancel, due and reopen."
)
_FORMS: Mapping[
    str, tuple[_Operation, Callable[[Mapping[str, Any]], dict[str, Any]]]
] = {
    edit_modals.SNOOZE: (_SNOOZE, edit_modals.read_snooze),
    edit_modals.BLOCK: (_BLOCK, edit_modals.read_text),
    edit_modals.CANCEL: (_CANCEL, edit_modals.read_text),
    edit_modals.DUE: (_DUE, edit_modals.read_due),
    edit_modals.EVIDENCE: (_EVIDENCE, edit_modals.read_text),
    edit_modals.LINK: (
        _Operation(action_commands.relink, action_confirmations.linked),
        edit_modals.read_links,
    ),
    edit_modals.ASSIGN: (_ASSIGN, edit_modals.read_owner),
}


def bind(on: Router) -> None:
    on.action(meeting_cards.ACTION, handler=new_command)
    on.action(
        *previews.SAVES,
        *previews.SAVES_FOR,
        previews.CHANGE,
        previews.DISCARD,
        handler=_handle_preview,
    )
    on.form(create_modal.FORM, on_submit=_record, expand=_expanded_form)
    on.shortcut(SAVE_ACTION_SHORTCUT, handler=_save_message)
    # The caller cannot be identified until the group has been chosen.
    on.form(previews.GROUP_FORM, on_submit=_submit_group, anybody=True)
    on.action(nudge_views.SEND, handler=_remind)
    on.action(cards.BEFORE, cards.AFTER, handler=_turn_page)
    on.action(action_formatting.SHOW, handler=_show_button)
    for action_id, operation in _OPERATIONS.items():
        on.action(action_id, handler=partial(_run_button, operation))
    on.action(action_formatting.EVIDENCE, handler=partial(_run_button, _EVIDENCE))
    on.form(*_FORMS, on_submit=_submit)
    on.action(
        action_reminders.TAKE_UP,
        handler=lambda request: request.for_group(request.number).save(
            action_offers.take_up
        ),
    )
    on.listeners.arrivals.append(
        lambda args, caller: on.request(args, caller).save(action_offers.take_up)
    )


def new_command(request: Request, text: str = "") -> None:
    if text:
        _propose(request, request.raw_arguments)
    else:
        request.open_modal(_form(request, ActionDraft(), f"form:{uuid.uuid4().hex}"))


def mine_command(request: Request, _: str) -> None:
    _list(request, ActionFilter(is_mine=True))


def list_command(request: Request, text: str) -> None:
    text, due_by, unused = split_due(request.raw_arguments, today=request.today)
    _list(request, replace(parse_filter(text), due_by=due_by))
    request.report_unused(unused)


def remind_command(request: Request, _: str) -> None:
    numbers, who, subject = parse_request(request.raw_arguments)
    if request.caller.may(request.deps.clock, Permission.MANAGE_ACTIONS):
        names = owner_names(request) if who else {}
        if subject and not numbers:
            numbers = _named_by(request, subject)
        plan = request.read(nudges.preview, numbers=numbers, who=who, names=names)
        request.reply(nudge_views.question(plan))
        return
    if numbers:
        show_command(request, numbers[0])
    else:
        _list(request, ActionFilter(user_id=mentioned_user(who) or ""))
    request.reply(paragraph(nudge_views.AUTOMATIC))


def _named_by(request: Request, words: str) -> list[int]:
    """Return the numbers of the open actions whose titles fit these words best."""
    views = request.read(action_queries.list_actions, filters=ActionFilter()).actions
    refs = sharing_most_words(words, {v.action.ref: v.action.title for v in views})
    return [n for view in views if view.action.ref in refs for n in view.numbers]


def _remind(request: Request) -> None:
    request, button = group_button(request, nudge_views.NudgeButton)
    plan = request.save(
        nudges.send, numbers=button.numbers, person_ids=button.person_ids
    )
    request.reply(nudge_views.receipt(plan), instead=True)


def remove_command(request: Request, text: str) -> None:
    """Ask before cancelling, even if the reason has been given."""
    if not text:
        request.reply(cards.ask_which_action("cancel"))
        return
    (number, *others), reason = split_arguments(text)
    details = request.read(action_queries.editable, number=number, others=others)
    request.open_modal(edit_modals.cancel(details, reason))


def operation_command(word: str) -> CommandHandler:
    """Return the handler for a subcommand that changes an action item."""
    operation = _UNLINK if word == "unlink" else _OPERATIONS[f"action_{word}"]
    return partial(_run_command, word, operation)


def _form(request: Request, draft: ActionDraft, source: str, **notices: str) -> View:
    """Return the new action item modal, pre-filled from the draft.

    ``source`` is the idempotency key: one source creates at most one action.
    """
    options = request.read(creation.form_options, draft=draft)
    return create_modal.form(
        options, source=source, group=request.caller.sig.id, **notices
    )


def _expanded_form(request: Request) -> View:
    submitted = create_modal.read(request.view)
    return _form(request, submitted.draft, submitted.source)


def _record(request: Request, action: create_modal.PendingAction | None = None) -> Post:
    action = action or create_modal.read(request.view)
    names = _names_for(request, action.draft.owner, *action.draft.co_owners)
    recorded = request.save(
        creation.record, draft=action.draft, source=action.source, names=names
    )
    return create_modal.confirmation(recorded)


def _names_for(request: Request, *user_ids: str) -> SlackNames:
    """Ask Slack about the channel only if one of these people hasn't joined."""
    new = request.read(owners.newcomer_ids, among=[*filter(None, user_ids)])
    return owner_names(request) if new else {}


def _propose(request: Request, text: str) -> None:
    """Preview a typed action item, or open the modal if it exceeds a limit."""
    # A message has no trigger, but is only ever answered once.
    trigger = request.args.body.get("trigger_id") or uuid.uuid4().hex
    text = drafts.with_owner_first(text)
    names = owner_names(request)
    parsed = request.read(creation.interpret, text=text, names=names)
    # One command may list several actions.
    source = f"typed:{uuid.uuid5(uuid.NAMESPACE_OID, trigger + text).hex}"
    co_owners = len(parsed.draft.co_owners)
    if 0 < len(parsed.full_title) <= MAX_TITLE and co_owners <= MAX_CO_OWNERS:
        request.reply(
            previews.preview(parsed, source=source, group=request.caller.sig.id)
        )
    elif len(parsed.full_title) > MAX_DETAIL:
        request.reply(create_modal.too_long(parsed.full_title))
    else:
        draft = replace(parsed.draft, co_owners=parsed.draft.co_owners[:MAX_CO_OWNERS])
        if len(parsed.full_title) > MAX_TITLE:
            draft = replace(draft, title=parsed.full_title, detail=parsed.full_title)
        problem = create_modal.problem_of(parsed.full_title, co_owners=co_owners)
        request.open_modal(_form(request, draft, source, problem=problem))


def _handle_preview(request: Request) -> None:
    """Edit, discard or save a previewed action item, depending on the button."""
    previewed = previews.parse_button_value(request.value)
    request = request.for_group(previewed.group)
    if request.action_id == previews.CHANGE:
        request.open_modal(
            _form(
                request,
                previewed.draft,
                previewed.source,
                problem=previews.due_date_prompt(previewed),
            ),
            instead=True,
        )
    elif request.action_id == previews.DISCARD:
        request.require(Permission.RECORD_ACTION)
        request.reply(previews.discarded(previewed.draft), instead=True)
    else:
        request.reply(_record(request, previewed), instead=True)


def _save_message(request: Request) -> None:
    """Open the modal for saving a message, asking for the group first if needed."""
    groups = shortcuts.groups_of(request)
    if len(groups) == 1:
        # Check before opening the loading modal: a new user's welcome needs the trigger
        # id.
        request = request.for_group(groups[0].id)
        request.require(Permission.RECORD_ACTION)

    def open_form() -> None:
        message = shortcuts.read(request, drafts.parse_message, drafts.message_mentions)
        # One message creates one action item, no matter who saves it.
        ts = request.args.body["message"]["ts"]
        source = f"message:{request.origin.team_id}:{request.channel}:{ts}"
        if len(groups) > 1:
            request.open_modal(previews.group_form(groups, message, source=source))
        else:
            request.open_modal(_message_form(request, message, source))

    shortcuts.in_loading_view(
        request, open_form, title=previews.SAVE_AS, message=previews.SAVING
    )


def _submit_group(request: Request) -> dict[str, Any]:
    """Return the fully expanded modal once the group has been chosen."""
    pending = previews.read_group(request.view)
    view = _message_form(
        shortcuts.in_group(request, pending.sig_id), pending.message, pending.source
    )
    return view.to_dict()


def _message_form(request: Request, message: drafts.SourceMessage, source: str) -> View:
    """Return the modal for a message, or its action item if it was saved before."""
    parsed = request.read(
        creation.draft_from_message,
        message=message,
        source=source,
        names=owner_names(request),
    )
    if parsed.existing is not None:
        return previews.already_saved_modal(parsed.existing)
    problem = previews.form_warning(parsed)
    remark = previews.due_date_note(parsed)
    return _form(request, parsed.draft, source, problem=problem, remark=remark)


def _list(request: Request, filters: ActionFilter) -> None:
    listing = request.read(action_queries.list_actions, filters=filters)
    may_add = request.caller.may(request.deps.clock, Permission.RECORD_ACTION)
    request.reply(cards.listing(listing, may_add=may_add))


def _turn_page(request: Request) -> None:
    request.reply(_page(request, cards.read_page(request.value)), instead=True)


def _page(request: Request, page: cards.ActionListPage) -> Post:
    listing = request.for_group(page.sig_id).read(
        action_queries.list_actions, filters=page.filters
    )
    return cards.listing(listing, offset=page.offset)


def show_command(request: Request, reference: str | int) -> None:
    if reference == "":
        request.reply(cards.ask_which_action("show"))
    elif len(leading_numbers(str(reference))[0]) > 1:
        raise InvalidInputError({"reference": _ONE_AT_A_TIME})
    else:
        request.reply(
            cards.detail_card(request.read(action_queries.show, reference=reference))
        )


def _show_button(request: Request) -> None:
    request, numbers = _button_target(request)
    details = request.read(action_queries.show_copies, numbers=numbers)
    request.reply(cards.detail_card(details))


def export_command(request: Request, filters: str) -> None:
    filters = _FORMAT.sub("", request.raw_arguments)
    listing = request.read(action_queries.export, text=filters)
    make = partial(action_files.export_files, listing, group=request.caller.sig.name)
    request.send_files(make, action_files.delivery_messages(listing))


def _run_command(word: str, operation: _Operation, request: Request, rest: str) -> None:
    if not rest.strip():
        request.reply(cards.ask_which_action(word))
        return
    numbers, more = split_arguments(rest, is_date=operation in {_DUE, _SNOOZE})
    unused = "" if operation.parameter else more
    if operation is _ASSIGN and more:
        more = split_arguments(request.raw_arguments)[1].removeprefix("to ")
        more = f"<@{request.origin.user_id}>" if more == "me" else more
        if mention := MENTION.search(more):
            unused = decode_slack(more[mention.end() :]).strip()
    _run(operation, request, numbers, more.strip())
    request.report_unused(unused)


def _run_button(operation: _Operation, request: Request) -> None:
    request, numbers = _button_target(request)
    if len(numbers) > 1:
        numbers = request.read(action_queries.show_copies, numbers=numbers).view.numbers
    _run(operation, request, numbers)


def _run(
    operation: _Operation, request: Request, numbers: Sequence[int], argument: str = ""
) -> None:
    """Run the operation, or open its modal if more input is needed."""
    number, *others = numbers
    if others and operation.use_case not in _FOR_SEVERAL:
        raise InvalidInputError({"reference": _ONE_AT_A_TIME})
    if operation is _ASSIGN and not argument:
        request.open_modal(
            edit_modals.assign(
                *request.read(action_commands.assign_form, number=number),
                request.read(action_commands.email_owners),
            ),
            instead=_is_replaceable(request),
        )
    elif operation.form and not argument:
        details = request.read(action_queries.editable, number=number, others=others)
        request.open_modal(operation.form(details), instead=_is_replaceable(request))
    else:
        arguments: dict[str, Any] = (
            {operation.parameter: argument} if operation.parameter else {}
        )
        if operation is _ASSIGN:
            arguments["names"] = owner_names(request)
        post = _save(operation, request, numbers, **arguments)
        if page := cards.page_of_row(presses.block_id(request.args.body)):
            post = cards.below(post, _page(request, page))
        request.reply(post, instead=bool(page) or _is_replaceable(request))


def _is_replaceable(request: Request) -> bool:
    """Whether what was clicked is a private reply about this one action."""
    body = request.args.body
    is_reply = "actions" in body and request.is_private and not outbox_key(body)
    return is_reply and not presses.block_id(request.args.body).startswith(
        cards.LIST_ROW
    )


def _submit(request: Request) -> Post:
    operation, read = _FORMS[request.callback_id]
    number = edit_modals.read_number(request.view)
    numbers = edit_modals.read_numbers(request.view) or [number]
    values = read(request.view)
    if operation is _ASSIGN:
        values["names"] = _names_for(request, values.get("user_id") or "")
    return _save(operation, request, numbers, **values)


def _save(
    operation: _Operation, request: Request, numbers: Sequence[int], **arguments: Any
) -> Post:
    if len(numbers) == 1:
        result = request.save(operation.use_case, number=numbers[0], **arguments)
        return operation.confirm(result)
    # A cluster that finishes its copy meanwhile must not invalidate the form.
    arguments.pop("version", None)
    use_case = _FOR_SEVERAL[operation.use_case]
    results = request.save(use_case, numbers=numbers, **arguments)
    return action_confirmations.several_changed(results, is_date=operation is _DUE)


def _button_target(request: Request) -> tuple[Request, tuple[int, ...]]:
    """Return the request scoped to the actions' group, and their numbers."""
    request, button = group_button(request, ActionButton)
    return request, (button.number, *button.others)


def check_action(request: Request, word: str, name: str) -> None:
    numbers, _ = leading_numbers(name)
    # Any other text after these words describes a new action.
    if not numbers:
        return
    number, *others = numbers
    if others:
        if _OPERATIONS.get(f"action_{word}", _UNLINK).use_case not in _FOR_SEVERAL:
            raise InvalidInputError({"reference": _ONE_AT_A_TIME})
        request.read(action_queries.editable, number=number, others=others)
        return
    name = f"A-{number}"
    if word == "take":
        view = request.read(action_queries.show, reference=number).view
        if view.owner:
            raise NotAllowedError(
                f"{name} already has an owner. Its owner, the chair, the secretariat "
                "or an editor can reassign it."
            )
    else:
        view = request.read(action_queries.editable, number=number).view
    if word in tuple(ActionEvent):
        is_possible = word in allowed_events(view.action)
    else:
        is_possible = view.action.is_open or word in {"link", "unlink"}
    if not is_possible:
        status = view.action.status.replace("_", " ")
        raise InvalidTransitionError(
            f"{name} is {status}. See /action show {name}.",
            next_step=f"/action show {name}",
        )
