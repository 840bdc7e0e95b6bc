"""`/action`: create, list and update action items."""

import uuid
from collections.abc import Callable, Mapping
from dataclasses import replace
from functools import partial
from typing import Any, NamedTuple

from slack_bolt import Args
from slack_sdk.models.views import View

from bot.domain.actions import drafts
from bot.domain.actions.drafts import MAX_CO_OWNERS, MAX_DETAIL, MAX_TITLE, Draft
from bot.domain.actions.listing import Filter, read_filter
from bot.domain.actions.states import Story, Worked
from bot.domain.permissions import Permission
from bot.domain.references import Kind, parse
from bot.scopes import SAVE_ACTION_SHORTCUT
from bot.services.actions import assigning, digests, recording, showing, working
from handlers import shortcuts as chosen
from handlers.asking import Ask, Asking
from handlers.listeners import Answer
from handlers.memory import is_on_home
from handlers.people import slack_names
from templates import holding as thread
from templates.actions import (
    answers,
    cards,
    files,
    forms,
    newforms,
    previews,
    words,
)
from templates.actions import digests as summary
from templates.messages import Post

COMMAND = "/action"


class _Step(NamedTuple):
    """An operation on an action item, with the view that confirms it.

    Text after the command is passed to the use case as the argument named ``more``. If
    there is none, ``form`` asks for it.
    """

    say: Callable[..., Worked]
    answer: Callable[[Worked], Post] = answers.changed
    more: str = ""
    form: Callable[[Story], View] | None = None


_SNOOZE = _Step(working.snooze, answers.snoozed, "words", forms.snooze)
_DUE = _Step(working.move, answers.moved, "words", forms.due)
_BLOCK = _Step(working.block, more="reason", form=forms.block)
_CANCEL = _Step(working.cancel, more="reason", form=forms.cancel)
_EVIDENCE = _Step(working.add_evidence, answers.evidenced, form=forms.evidence)
_ASSIGN = _Step(assigning.assign, answers.assigned, "typed")
# Keyed by action id. The subcommand is the id without its prefix.
_STEPS: Mapping[str, _Step] = {
    words.DONE: _Step(working.done, more="evidence"),
    words.START: _Step(working.start),
    words.REOPEN: _Step(working.reopen),
    words.UNBLOCK: _Step(working.unblock),
    words.TAKE: _Step(assigning.take, answers.taken),
    words.BLOCK: _BLOCK,
    words.CANCEL: _CANCEL,
    words.SNOOZE: _SNOOZE,
    words.DUE: _DUE,
    words.ASSIGN: _ASSIGN,
    words.LINK: _Step(working.link, answers.linked, "to", forms.link),
}
_UNLINK = _Step(working.unlink, answers.linked, "to", forms.link)
_FORMS: Mapping[str, tuple[_Step, Callable[[Mapping[str, Any]], dict[str, Any]]]] = {
    forms.SNOOZE: (_SNOOZE, forms.read_snooze),
    forms.BLOCK: (_BLOCK, forms.read_text),
    forms.CANCEL: (_CANCEL, forms.read_text),
    forms.DUE: (_DUE, forms.read_due),
    forms.EVIDENCE: (_EVIDENCE, forms.read_text),
    forms.LINK: (_Step(working.relink, answers.linked), forms.read_links),
    forms.ASSIGN: (_ASSIGN, forms.read_owner),
}


def register(on: Asking) -> None:
    on.word(COMMAND, "", then=lambda ask, _: _open(ask))
    on.action(thread.ACTION, then=_open)
    on.action(
        *previews.SAVES,
        *previews.SAVES_FOR,
        previews.CHANGE,
        previews.DISCARD,
        then=_judge,
    )
    on.form(newforms.FORM, take=_record, whole=_whole)
    on.shortcut(SAVE_ACTION_SHORTCUT, then=_save_message)
    # The caller cannot be identified until the group has been chosen.
    on.form(previews.WHICH, take=_go_on, anybody=True)
    on.word(COMMAND, "mine", then=lambda ask, _: _list(ask, Filter(is_mine=True)))
    on.word(COMMAND, "list", then=lambda ask, text: _list(ask, read_filter(text)))
    on.action(cards.BEFORE, cards.AFTER, then=_turn)
    on.word(COMMAND, "show", then=_show)
    on.action(words.SHOW, then=lambda ask: _show(*_pressed(ask)))
    on.word(COMMAND, "export", then=_export)
    on.word(COMMAND, "reminders", then=_setting)
    on.action(summary.PAUSE, summary.STOP, summary.RESUME, then=_set)
    for action_id, step in _STEPS.items():
        word = action_id.removeprefix("action_")
        on.word(COMMAND, word, then=partial(_typed, word, step))
        on.action(action_id, then=partial(_press, step))
    on.word(COMMAND, "unlink", then=partial(_typed, "unlink", _UNLINK))
    on.action(words.EVIDENCE, then=partial(_press, _EVIDENCE))
    on.form(*_FORMS, take=_take)
    _let_verbs_lead(on)


def _let_verbs_lead(on: Asking) -> None:
    """Allow an action's title to start with a verb that is also a subcommand.

    The rest of the line tells them apart: `/action start A-13` or `/action start the
    survey`. A reference on its own shows that action. Call this after all subcommands
    are registered.
    """
    command = on.listeners.commands[COMMAND]
    show = command.words["show"]

    def typed(args: Args, line: str) -> None:
        if drafts.is_name(line):
            show(args, line)
        else:
            _propose(on.ask(args))

    def begun(word: str, then: Answer, args: Args, rest: str) -> None:
        if drafts.is_sentence(word, rest):
            _propose(on.ask(args))
        else:
            then(args, rest)

    command.otherwise = typed
    for word in drafts.VERBS + drafts.LISTING_VERBS:
        command.words[word] = partial(begun, word, command.words[word])


def _form(ask: Ask, draft: Draft, source: str, **on_top: str) -> View:
    """Return the new action item modal, pre-filled from the draft.

    ``source`` is the idempotency key: one source creates at most one action.
    """
    offered = ask.read(recording.to_record, draft=draft)
    return newforms.form(offered, source=source, group=ask.who.sig.id, **on_top)


def _open(ask: Ask) -> None:
    ask.open(_form(ask, Draft(), f"form:{uuid.uuid4().hex}"))


def _whole(ask: Ask) -> View:
    submitted = newforms.read(ask.view)
    return _form(ask, submitted.draft, submitted.source)


def _record(ask: Ask, kept: newforms.Kept | None = None) -> Post:
    kept = kept or newforms.read(ask.view)
    recorded = ask.save(recording.record, draft=kept.draft, source=kept.source)
    return newforms.thanks(recorded)


def _propose(ask: Ask) -> None:
    """Preview a typed action item, or open the modal if it exceeds a limit."""
    body = ask.args.body
    # Use the raw text: decoding a mention loses its user id.
    typed = str(body.get("text") or "")
    names = {} if typed.startswith("<@") else slack_names(ask)
    parsed = ask.read(recording.understand, typed=typed, names=names)
    source = f"typed:{uuid.uuid5(uuid.NAMESPACE_OID, body['trigger_id']).hex}"
    helpers = len(parsed.draft.co_owners)
    if 0 < len(parsed.whole) <= MAX_TITLE and helpers <= MAX_CO_OWNERS:
        ask.tell(previews.preview(parsed, source=source, group=ask.who.sig.id))
    elif len(parsed.whole) > MAX_DETAIL:
        ask.tell(newforms.too_long(parsed.whole))
    else:
        draft = replace(parsed.draft, co_owners=parsed.draft.co_owners[:MAX_CO_OWNERS])
        if len(parsed.whole) > MAX_TITLE:
            draft = replace(draft, title=parsed.whole, detail=parsed.whole)
        problem = newforms.problem_of(parsed.whole, helpers=helpers)
        ask.open(_form(ask, draft, source, problem=problem))


def _judge(ask: Ask) -> None:
    """Edit, discard or save a previewed action item, depending on the button."""
    previewed = previews.read(ask.value)
    ask = ask.of(previewed.group)
    if ask.pressed == previews.CHANGE:
        ask.open(
            _form(
                ask,
                previewed.draft,
                previewed.source,
                problem=previews.question(previewed),
            )
        )
    elif ask.pressed == previews.DISCARD:
        ask.require(Permission.RECORD_ACTION)
        ask.tell(previews.discarded(previewed.draft), instead=True)
    else:
        ask.tell(_record(ask, previewed), instead=True)


def _save_message(ask: Ask) -> None:
    """Open the modal for saving a message, asking for the group first if needed."""
    groups = chosen.groups_of(ask)
    if len(groups) == 1:
        # Check before opening the loading modal: a new user's welcome needs the trigger
        # id.
        ask = ask.of(groups[0].id)
        ask.require(Permission.RECORD_ACTION)

    def work() -> None:
        message = chosen.read(ask, drafts.said_in, drafts.mentioned)
        # One message creates one action item, no matter who saves it.
        ts = ask.args.body["message"]["ts"]
        source = f"message:{ask.origin.team_id}:{ask.channel}:{ts}"
        if len(groups) > 1:
            ask.open(previews.which_group(groups, message, source=source))
        else:
            ask.open(_collected(ask, message, source))

    chosen.in_waiting_view(ask, work, title=previews.SAVE_AS, said=previews.SAVING)


def _go_on(ask: Ask) -> dict[str, Any]:
    """Return the fully expanded modal once the group has been chosen."""
    pending = previews.read_group(ask.view)
    view = _collected(
        chosen.in_group(ask, pending.sig_id), pending.said, pending.source
    )
    return view.to_dict()


def _collected(ask: Ask, said: drafts.Said, source: str) -> View:
    """Return the modal for a message, or its action item if it was saved before."""
    collected = ask.read(
        recording.collect, said=said, source=source, names=slack_names(ask)
    )
    if collected.known is not None:
        return previews.known(collected.known)
    problem, remark = previews.problem_of(collected), previews.remark_of(collected)
    return _form(ask, collected.draft, source, problem=problem, remark=remark)


def _list(ask: Ask, which: Filter) -> None:
    ask.tell(cards.listing(ask.read(showing.listed, chosen=which)))


def _turn(ask: Ask) -> None:
    place = cards.read_place(ask.value)
    listing = ask.of(place.sig_id).read(showing.listed, chosen=place.chosen)
    ask.tell(cards.listing(listing, offset=place.offset), instead=True)


def _show(ask: Ask, named: str | int) -> None:
    if named == "":
        ask.tell(cards.which("show"))
    else:
        ask.tell(cards.story(ask.read(showing.show, named=named)))


def _export(ask: Ask, filters: str) -> None:
    listing = ask.read(showing.export, text=filters)
    make = partial(files.files_of, listing, group=ask.who.sig.name)
    ask.send_files(make, files.sending(listing))


def _setting(ask: Ask, _: str) -> None:
    ask.tell(summary.setting(ask.read(digests.setting)))


def _set(ask: Ask) -> None:
    """Pause, stop or resume the weekly digest, depending on the button."""
    ask = ask.of(int(ask.value))
    if ask.pressed == summary.RESUME:
        setting = ask.save(digests.resume)
    else:
        setting = ask.save(digests.pause, for_good=ask.pressed == summary.STOP)
    # Reply below the digest, or replace an earlier ephemeral reply.
    ask.tell(summary.setting(setting), instead=_is_answer(ask))


def _typed(word: str, step: _Step, ask: Ask, rest: str) -> None:
    name, _, more = rest.strip().partition(" ")
    if not name:
        ask.tell(cards.which(word))
        return
    if step is _ASSIGN and more:
        # Use the raw text: decoding a mention loses its user id.
        more = str(ask.args.body.get("text") or "").split(maxsplit=2)[2]
    _say(step, ask, parse(name, Kind.ACTION), more.strip())


def _press(step: _Step, ask: Ask) -> None:
    _say(step, *_pressed(ask))


def _say(step: _Step, ask: Ask, number: int, more: str = "") -> None:
    """Run the operation, or open its modal if more input is needed."""
    if step is _ASSIGN and not more:
        ask.open(forms.assign(*ask.read(assigning.assign_form, number=number)))
    elif step.form and not more:
        ask.open(step.form(ask.read(showing.to_change, number=number)))
    else:
        arguments: dict[str, Any] = {step.more: more} if step.more else {}
        if step is _ASSIGN:
            arguments["names"] = slack_names(ask)
        post = step.answer(ask.save(step.say, number=number, **arguments))
        # Replace ephemeral replies only, never a permanent message.
        ask.tell(post, instead=_is_answer(ask) or is_on_home(ask.args.body))


def _take(ask: Ask) -> Post:
    step, read = _FORMS[ask.form]
    number = forms.read_number(ask.view)
    return step.answer(ask.save(step.say, number=number, **read(ask.view)))


def _pressed(ask: Ask) -> tuple[Ask, int]:
    """Return the request scoped to the action's group, and the action's number."""
    sig_id, number = ask.numbers
    return ask.of(sig_id), number


def _is_answer(ask: Ask) -> bool:
    """Whether the clicked button is in an ephemeral message."""
    return bool((ask.args.body.get("container") or {}).get("is_ephemeral"))
