"""`/sig privacy`: for everybody, also before they come in and after they have left."""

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
    """Bind the listeners of this feature."""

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
    found, who = members.arrival(ask.deps.db, origin), members.find(ask.deps.db, origin)
    parts = words.notice(found.sig.name, privacy.uses(), ask.deps.keeping)
    if ask.sig_id and ask.pressed == views.READ:  # above the first form
        ask.open(as_view(views.notice(parts, found.chairs), ""))
        return
    leads = who is not None and who.may(ask.deps.clock, Permission.MANAGE_MEMBERS)
    ask.tell(
        views.notice(parts, found.chairs, *views.rights(found.sig.id, leads=leads))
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
    meant = [
        each
        for each in ask.read(privacy.people)
        if (account and each.user_id == account) or str(each.id) == listed
    ]
    if len(meant) != 1:
        said = "Please choose one person of whom this group has stored something."
        raise InvalidInputError({"account": said})
    names = ask.text("names").split(",")
    ask.later(lambda: _preview(ask, meant[0], names))


def _preview(ask: Ask, person: Person, names: Sequence[str] = ()) -> None:
    names = [*names, *names_of(ask.args.client, person.user_id)]
    found = ask.read(privacy.preview, person_id=person.id, names=names)
    parts = words.preview(found, ask.deps.keeping)
    ask.tell(views.preview(parts, ask.who.sig.id, person, found.names))


def _erase(ask: Ask) -> None:
    said = read_value(ask.value)
    person_id, names = int(said["p"]), [*map(str, said["n"])]

    def run(_: Job) -> None:
        ask.save(privacy.erase, person_id=person_id, names=names)
        ask.tell(sentence(words.DELETED), instead=True)

    ask.run_job(run)
