"""`/action`: who does what until when, and what became of it."""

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
    """Something that is said of an action item, and the answer to it.

    The use case knows ``more`` words behind the command by that name; where there are
    none, a ``form`` asks for them.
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
# By their buttons; the word of the command is the end of that name.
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
    """Bind the listeners of this feature."""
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
    # Who asks is known only once the group is.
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
    """Let words that are verbs begin a line, too: call it when all are bound.

    What follows tells them apart: `/action start A-13`, `/action start the survey`.
    The name of an action alone shows it.
    """
    known = on.listeners.commands[COMMAND]
    show = known.words["show"]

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

    known.otherwise = typed
    for word in drafts.VERBS + drafts.LISTING_VERBS:
        known.words[word] = partial(begun, word, known.words[word])


def _form(ask: Ask, draft: Draft, source: str, **on_top: str) -> View:
    """Return the form of a new action item, with what is known of it filled in.

    ``source`` is what the action is made of: the same source is the same action.
    """
    offered = ask.read(recording.to_record, draft=draft)
    return newforms.form(offered, source=source, group=ask.who.sig.id, **on_top)


def _open(ask: Ask) -> None:
    ask.open(_form(ask, Draft(), f"form:{uuid.uuid4().hex}"))


def _whole(ask: Ask) -> View:
    kept = newforms.read(ask.view)
    return _form(ask, kept.draft, kept.source)


def _record(ask: Ask, kept: newforms.Kept | None = None) -> Post:
    kept = kept or newforms.read(ask.view)
    recorded = ask.save(recording.record, draft=kept.draft, source=kept.source)
    return newforms.thanks(recorded)


def _propose(ask: Ask) -> None:
    """Show what a line says; what fits in no title is shown in the form."""
    body = ask.args.body
    # As Slack sent it: a mention is an account only before it is decoded.
    typed = str(body.get("text") or "")
    names = {} if typed.startswith("<@") else slack_names(ask)
    found = ask.read(recording.understand, typed=typed, names=names)
    source = f"typed:{uuid.uuid5(uuid.NAMESPACE_OID, body['trigger_id']).hex}"
    helpers = len(found.draft.co_owners)
    if 0 < len(found.whole) <= MAX_TITLE and helpers <= MAX_CO_OWNERS:
        ask.tell(previews.preview(found, source=source, group=ask.who.sig.id))
    elif len(found.whole) > MAX_DETAIL:
        ask.tell(newforms.too_long(found.whole))
    else:
        draft = replace(found.draft, co_owners=found.draft.co_owners[:MAX_CO_OWNERS])
        if len(found.whole) > MAX_TITLE:
            draft = replace(draft, title=found.whole, detail=found.whole)
        problem = newforms.problem_of(found.whole, helpers=helpers)
        ask.open(_form(ask, draft, source, problem=problem))


def _judge(ask: Ask) -> None:
    """Change, discard or save what a preview shows, as the button says."""
    kept = previews.read(ask.value)
    ask = ask.of(kept.group)
    if ask.pressed == previews.CHANGE:
        ask.open(_form(ask, kept.draft, kept.source, problem=previews.question(kept)))
    elif ask.pressed == previews.DISCARD:
        ask.require(Permission.RECORD_ACTION)
        ask.tell(previews.discarded(kept.draft), instead=True)
    else:
        ask.tell(_record(ask, kept), instead=True)


def _save_message(ask: Ask) -> None:
    """Show the form of a message, or the question which group it is for."""
    groups = chosen.groups_of(ask)
    if len(groups) == 1:
        # Asked before a modal waits: who is new needs the trigger for the welcome.
        ask = ask.of(groups[0].id)
        ask.require(Permission.RECORD_ACTION)

    def work() -> None:
        said = chosen.read(ask, drafts.said_in, drafts.mentioned)
        # The same message is the same action item, whoever saves it.
        ts = ask.args.body["message"]["ts"]
        source = f"message:{ask.origin.team_id}:{ask.channel}:{ts}"
        if len(groups) > 1:
            ask.open(previews.which_group(groups, said, source=source))
        else:
            ask.open(_collected(ask, said, source))

    chosen.in_waiting_view(ask, work, title=previews.SAVE_AS, said=previews.SAVING)


def _go_on(ask: Ask) -> dict[str, Any]:
    """Return the form as it is, with all its inputs."""
    kept = previews.read_group(ask.view)
    view = _collected(chosen.in_group(ask, kept.sig_id), kept.said, kept.source)
    return view.to_dict()


def _collected(ask: Ask, said: drafts.Said, source: str) -> View:
    """Return the form of a message, or the action item that it is already."""
    found = ask.read(
        recording.collect, said=said, source=source, names=slack_names(ask)
    )
    if found.known is not None:
        return previews.known(found.known)
    problem, remark = previews.problem_of(found), previews.remark_of(found)
    return _form(ask, found.draft, source, problem=problem, remark=remark)


def _list(ask: Ask, which: Filter) -> None:
    ask.tell(cards.listing(ask.read(showing.listed, chosen=which)))


def _turn(ask: Ask) -> None:
    place = cards.read_place(ask.value)
    found = ask.of(place.sig_id).read(showing.listed, chosen=place.chosen)
    ask.tell(cards.listing(found, offset=place.offset), instead=True)


def _show(ask: Ask, named: str | int) -> None:
    if named == "":
        ask.tell(cards.which("show"))
    else:
        ask.tell(cards.story(ask.read(showing.show, named=named)))


def _export(ask: Ask, filters: str) -> None:
    found = ask.read(showing.export, text=filters)
    make = partial(files.files_of, found, group=ask.who.sig.name)
    ask.send_files(make, files.sending(found))


def _setting(ask: Ask, _: str) -> None:
    ask.tell(summary.setting(ask.read(digests.setting)))


def _set(ask: Ask) -> None:
    """Pause the weekly summary, stop it, or send it again, as the button says."""
    ask = ask.of(int(ask.value))
    if ask.pressed == summary.RESUME:
        found = ask.save(digests.resume)
    else:
        found = ask.save(digests.pause, for_good=ask.pressed == summary.STOP)
    # Below the summary, or in the place of such an answer.
    ask.tell(summary.setting(found), instead=_is_answer(ask))


def _typed(word: str, step: _Step, ask: Ask, rest: str) -> None:
    name, _, more = rest.strip().partition(" ")
    if not name:
        ask.tell(cards.which(word))
        return
    if step is _ASSIGN and more:
        # As Slack sent it: a mention is an account only before it is decoded.
        more = str(ask.args.body.get("text") or "").split(maxsplit=2)[2]
    _say(step, ask, parse(name, Kind.ACTION), more.strip())


def _press(step: _Step, ask: Ask) -> None:
    _say(step, *_pressed(ask))


def _say(step: _Step, ask: Ask, number: int, more: str = "") -> None:
    """Do it, or open the form that asks for more."""
    if step is _ASSIGN and not more:
        ask.open(forms.assign(*ask.read(assigning.assign_form, number=number)))
    elif step.form and not more:
        ask.open(step.form(ask.read(showing.to_change, number=number)))
    else:
        said: dict[str, Any] = {step.more: more} if step.more else {}
        if step is _ASSIGN:
            said["names"] = slack_names(ask)
        post = step.answer(ask.save(step.say, number=number, **said))
        # In the place of an answer; never of a message that stays.
        ask.tell(post, instead=_is_answer(ask) or is_on_home(ask.args.body))


def _take(ask: Ask) -> Post:
    step, read = _FORMS[ask.form]
    number = forms.read_number(ask.view)
    return step.answer(ask.save(step.say, number=number, **read(ask.view)))


def _pressed(ask: Ask) -> tuple[Ask, int]:
    """Return the request of the action's group, and its number."""
    sig_id, number = ask.numbers
    return ask.of(sig_id), number


def _is_answer(ask: Ask) -> bool:
    """Whether what was pressed is in a message that is shown only once."""
    return bool((ask.args.body.get("container") or {}).get("is_ephemeral"))
