"""Handlers shared by all registers: subcommands, buttons, paging and the edit form."""

from collections.abc import Callable
from dataclasses import dataclass, field
from functools import partial
from typing import Any, Generic, TypeVar

from slack_sdk.models.views import View

from bot.domain.registers import Card, Edited
from bot.services import registers
from bot.services.work import UseCase
from handlers.asking import Ask, Asking
from templates import growing
from templates import registers as views
from templates.forms import About
from templates.messages import Post, sentence

COMMAND = "/sig"
C = TypeVar("C", bound=Card[Any])
Does = Callable[[Ask, C], None]
Save = Callable[..., Any]
# Builds a record's form, or a blank one, after checking permissions.
Form = Callable[[Ask, About, C | None], View]
# Rebuilds the form after an edit conflict.
Again = Callable[[Ask, About, Edited[Any]], View]


@dataclass(frozen=True, kw_only=True)
class Register(Generic[C]):
    """Binds one register's use cases to its views; ``C`` is the record's card type.

    ``own`` finds the record that `edit` without a name refers to. ``words`` maps
    subcommands to handlers that take a named record.
    """

    on: Asking
    noun: str
    listed: UseCase[..., Any]
    find: UseCase[..., C]
    read: UseCase[..., C]
    listing: Callable[[Any, int], Post]
    card: Callable[[C, str], Post]
    form: Form[C]
    own: UseCase[..., C] | None = None
    words: dict[str, Does[C]] = field(default_factory=dict)

    def __post_init__(self) -> None:
        many = f"{self.noun}s"
        self.on.word(COMMAND, many, self.noun, then=self.typed)
        self.offer("show", f"{many}_show", self.show)
        self.offer("edit", f"{many}_edit", self.edit)
        self.on.action(f"{many}_add", then=self.edit)
        self.on.pages(many, self.listed, self.listing)

    def offer(self, word: str, action_id: str, does: Does[C]) -> None:
        """Bind a record handler to both a subcommand and a button."""
        self.words[word] = does
        self.on.action(
            action_id,
            then=lambda ask: does(ask, ask.read(self.read, record_id=int(ask.value))),
        )

    def typed(self, ask: Ask, text: str) -> None:
        """Dispatch the text that follows the register's name in the command."""
        word, _, name = text.partition(" ")
        if word.lower() in {"", "list"}:
            ask.tell(self.listing(ask.read(self.listed), 0))
        elif word.lower() == "add":
            self.edit(ask)
        elif self.own and text.lower() == "edit":
            self.edit(ask, ask.read(self.own))
        elif does := self.words.get(word.lower()):
            does(ask, ask.read(self.find, name=name.strip()))
        else:
            self.show(ask, ask.read(self.find, name=text))

    def show(self, ask: Ask, found: C) -> None:
        ask.tell(self.card(found, ""))

    def edit(self, ask: Ask, found: C | None = None) -> None:
        """Open a record's form, or a blank one."""
        about = ask.new().of(found.record) if found else ask.new()
        ask.open(self.form(ask, about, found))

    def whole(self, ask: Ask) -> View:
        """Return the current form with all its fields expanded."""
        record_id = ask.about.record_id
        card = ask.read(self.read, record_id=record_id) if record_id else None
        return growing.remembering(self.form(ask, ask.about, card), ask.view)

    def submitted(
        self,
        form_id: str,
        again: Again,
        *,
        edit: Save,
        add: Save,
        whole: Callable[[Ask], View] | None = None,
    ) -> None:
        """Bind a form: save and show the record, or reopen the form on a conflict."""

        def take(ask: Ask) -> Post | View:
            edited = save(ask, edit=edit, add=add)
            if edited.typed is not None:
                return again(ask, ask.about.of(edited.stored), edited)
            return self.card(ask.read(self.read, record_id=edited.stored.id), "Saved. ")

        self.on.form(form_id, take=take, whole=whole)


def save(ask: Ask, *, edit: Save, add: Save) -> Edited[Any]:
    """Save a form as a new record (idempotently) or as an edit."""
    about, typed = ask.about, ask.typed
    if not about.record_id:
        return Edited(stored=ask.save(add, nonce=about.nonce, typed=typed))
    version, record_id = about.version, about.record_id
    edited: Edited[Any] = ask.save(
        edit, record_id=record_id, version=version, typed=typed
    )
    return edited


def bind(
    on: Asking,
    register: registers.Register[Any],
    *,
    listing: Callable[[Any, int], Post],
    card: Callable[[Any, str], Post],
    form: Callable[[Ask, About, Edited[Any], Any], View],
) -> Register[Any]:
    """Bind a register that uses the generic register use cases.

    ``form`` receives the record, and its card if one was opened.
    """

    def opened(ask: Ask, about: About, found: Card[Any] | None) -> View:
        ask.require(register.manage)
        record = found.record if found else register.blank
        return form(ask, about, Edited(stored=record), found)

    return Register(
        on=on,
        noun=register.rows.noun,
        listed=partial(registers.listed, register=register),
        find=partial(registers.find, register=register),
        read=partial(registers.read, register=register),
        listing=listing,
        card=card,
        form=opened,
    )


def bind_details(
    bound: Register[Any], register: registers.Register[Any], again: Again
) -> None:
    """Bind the form that adds and edits the register's records."""
    edit = partial(registers.edit, register=register)
    add = partial(registers.add, register=register)
    bound.submitted(
        f"{bound.noun}_details", again, edit=edit, add=add, whole=bound.whole
    )


def bind_plain(on: Asking, register: registers.Register[Any]) -> Register[Any]:
    """Bind a register whose views are derived entirely from its record fields."""
    noun = register.rows.noun

    def form(_: Ask, about: About, edited: Edited[Any], _card: object = None) -> View:
        return views.form(noun, about, edited)

    def remove(ask: Ask) -> None:
        removed = ask.save(
            registers.remove, register=register, record_id=int(ask.value)
        )
        ask.tell(sentence(f"{removed.name} has been removed."), instead=True)

    listing, card = partial(views.shelf, noun), partial(views.one, noun)
    bound = bind(on, register, listing=listing, card=card, form=form)
    bind_details(bound, register, form)
    on.action(f"{noun}s_remove", then=remove)
    return bound
