"""`/sig privacy`: available to everyone, including non-members and former members."""

from collections.abc import Callable, Sequence
from dataclasses import replace
from functools import partial

from bot.domain.errors import InvalidInputError
from bot.domain.permissions import Permission
from bot.domain.sigs import Person
from bot.jobs.job import Job
from bot.services import members, privacy
from bot.services.callers import Caller
from bot.slack_messages import names_of
from handlers.asking import Ask, Asking
from templates import privacy as views
from templates.messages import Post, as_view, read_value, sentence
from templates.privacy import words


def register(on: Asking) -> None:

    def pressed(then: Callable[[Ask], None], ask: Ask) -> None:
        is_erasing = ask.pressed == views.ERASE
        ask = ask.of(int(read_value(ask.value)["g"] if is_erasing else ask.value))
        is_open = ask.pressed in {views.READ, views.MINE}
        then(ask if is_open else replace(ask, found=_subject(ask)))

    on.word("/sig", "privacy", then=lambda ask, _: _notice(ask), anybody=True)
    for action_id, then in {
        views.READ: _notice,
        views.MINE: _notice,
        views.SHOW: _show,
        views.SEND: _send,
        views.CHOOSE: _open_choices,
        views.PREVIEW: lambda ask: _preview(ask, ask.who.person),
        views.OTHER: _open_other,
        views.ERASE: _erase,
    }.items():
        on.action(action_id, then=partial(pressed, then), anybody=True)
    on.form(views.CHOOSE, take=_choose, who=_subject)
    on.form(views.OTHER, take=_take_other)


def _subject(ask: Ask) -> Caller:
    origin = replace(ask.origin, sig_id=ask.sig_id or ask.origin.sig_id)
    return privacy.subject(ask.deps.db, origin)


def _notice(ask: Ask) -> None:
    origin = replace(ask.origin, sig_id=ask.sig_id)
    arrival, who = (
        members.arrival(ask.deps.db, origin),
        members.find(ask.deps.db, origin),
    )
    parts = words.notice(arrival.sig.name, privacy.uses(), ask.deps.keeping)
    if ask.sig_id and ask.pressed == views.READ:  # pushed on top of the welcome modal
        ask.open(as_view(views.notice(parts, arrival.chairs), ""))
        return
    may_manage = who is not None and who.may(ask.deps.clock, Permission.MANAGE_MEMBERS)
    ask.tell(
        views.notice(
            parts, arrival.chairs, *views.rights(arrival.sig.id, leads=may_manage)
        )
    )


def _show(ask: Ask) -> None:
    ask.tell(views.stored(ask.read(privacy.copy), ask.who.sig.id))


def _send(ask: Ask) -> None:
    ask.send_files(
        lambda: views.files(ask.who.sig.name, ask.read(privacy.copy)), views.SENDING
    )


def _open_choices(ask: Ask) -> None:
    ask.open(views.choices_form(ask.new(ask.who.sig.id), ask.read(privacy.choices)))


def _choose(ask: Ask) -> Post:
    name = ask.text("name")
    ask.save(privacy.choose, name=name, said=views.read_choices(ask.view))
    return sentence(words.CHOSEN)


def _open_other(ask: Ask) -> None:
    ask.open(views.other_form(ask.new(ask.who.sig.id), ask.read(privacy.people)))


def _take_other(ask: Ask) -> None:
    account, listed = ask.typed.get("account"), ask.typed.get("person")
    matches = [
        each
        for each in ask.read(privacy.people)
        if (account and each.user_id == account) or str(each.id) == listed
    ]
    if len(matches) != 1:
        message = "Please select one person whose data is stored by this group."
        raise InvalidInputError({"account": message})
    names = ask.text("names").split(",")
    ask.later(lambda: _preview(ask, matches[0], names))


def _preview(ask: Ask, person: Person, names: Sequence[str] = ()) -> None:
    names = [*names, *names_of(ask.args.client, person.user_id)]
    erasure = ask.read(privacy.preview, person_id=person.id, names=names)
    parts = words.preview(erasure, ask.deps.keeping)
    ask.tell(views.preview(parts, ask.who.sig.id, person, erasure.names))


def _erase(ask: Ask) -> None:
    payload = read_value(ask.value)
    person_id, names = int(payload["p"]), [*map(str, payload["n"])]

    def run(_: Job) -> None:
        ask.save(privacy.erase, person_id=person_id, names=names)
        ask.tell(sentence(words.DELETED), instead=True)

    ask.run_job(run)
