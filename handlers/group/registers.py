"""Handlers shared by all registers: subcommands, buttons, paging and the edit form."""

from collections.abc import Callable
from dataclasses import dataclass, field
from functools import partial
from typing import Any

from slack_sdk.models.views import View

from bot.domain.group.registers import EditResult, RecordCard
from bot.services.group import registers
from bot.services.group.unit_of_work import UseCase
from bot.slack.router import Request, Router
from templates.common import expandable
from templates.common.forms import RecordModalState
from templates.common.messages import Post, sentence
from templates.group import registers as register_views

COMMAND = "/sig"
type RecordHandler[C] = Callable[[Request, C], None]
Save = Callable[..., Any]
# Builds a record's form, or a blank one, after checking permissions.
type FormBuilder[C] = Callable[[Request, RecordModalState, C | None], View]
# Rebuilds the form after an edit conflict.
FormRebuilder = Callable[[Request, RecordModalState, EditResult[Any]], View]


@dataclass(frozen=True, kw_only=True)
class RegisterHandlers[C: RecordCard[Any]]:
    """Binds one register's use cases to its views; ``C`` is the record's card type.

    ``own`` finds the record that `edit` without a name refers to. ``words`` maps
    subcommands to handlers that take a named record.
    """

    on: Router
    noun: str
    listed: UseCase[..., Any]
    find: UseCase[..., C]
    read: UseCase[..., C]
    listing: Callable[[Any, int], Post]
    card: Callable[[C, str], Post]
    form: FormBuilder[C]
    own: UseCase[..., C] | None = None
    words: dict[str, RecordHandler[C]] = field(default_factory=dict)

    def __post_init__(self) -> None:
        plural = f"{self.noun}s"
        self.on.subcommand(COMMAND, plural, self.noun, handler=self.dispatch)
        self.bind_action("show", f"{plural}_show", self.show)
        self.bind_action("edit", f"{plural}_edit", self.edit)
        self.on.action(f"{plural}_add", handler=self.edit)
        self.on.pagination(plural, self.listed, self.listing)

    def bind_action(self, word: str, action_id: str, does: RecordHandler[C]) -> None:
        """Bind a record handler to both a subcommand and a button."""
        self.words[word] = does
        self.on.action(
            action_id,
            handler=lambda request: does(
                request, request.read(self.read, record_id=request.number)
            ),
        )

    def dispatch(self, request: Request, text: str) -> None:
        """Dispatch the text that follows the register's name in the command."""
        word, _, name = text.partition(" ")
        if word.lower() in {"", "list"}:
            request.reply(self.listing(request.read(self.listed), 0))
        elif word.lower() == "add":
            blank = self.form(request, request.new_modal_state(), None)
            request.open_modal(register_views.with_name(blank, name.strip()))
        elif self.own and text.lower() == "edit":
            self.edit(request, request.read(self.own))
        elif handler := self.words.get(word.lower()):
            handler(request, request.read(self.find, name=name.strip()))
        else:
            self.show(request, request.read(self.find, name=text))

    def show(self, request: Request, found: C) -> None:
        request.reply(self.card(found, ""))

    def edit(self, request: Request, found: C | None = None) -> None:
        """Open a record's form, or a blank one."""
        state = request.new_modal_state()
        if found:
            state = state.of(found.record)
        request.open_modal(self.form(request, state, found))

    def expanded_form(self, request: Request) -> View:
        """Return the current form with all its fields expanded."""
        record_id = request.modal_state.record_id
        card = request.read(self.read, record_id=record_id) if record_id else None
        return expandable.carry_over_state(
            self.form(request, request.modal_state, card), request.view
        )

    def bind_form(
        self,
        form_id: str,
        again: FormRebuilder,
        *,
        edit: Save,
        add: Save,
        whole: Callable[[Request], View] | None = None,
    ) -> None:
        """Bind a form: save and show the record, or reopen the form on a conflict."""

        def on_submit(request: Request) -> Post | View:
            result = save(request, edit=edit, add=add)
            if result.unsaved is not None:
                return again(request, request.modal_state.of(result.stored), result)
            return self.card(
                request.read(self.read, record_id=result.stored.id), "Saved. "
            )

        self.on.form(form_id, on_submit=on_submit, expand=whole)


def save(request: Request, *, edit: Save, add: Save) -> EditResult[Any]:
    """Save a form as a new record (idempotently) or as an edit."""
    state = request.modal_state
    inputs = request.inputs
    if not state.record_id:
        return EditResult(stored=request.save(add, nonce=state.nonce, typed=inputs))
    result: EditResult[Any] = request.save(
        edit, record_id=state.record_id, version=state.version, typed=inputs
    )
    return result


def bind(
    on: Router,
    register: registers.RegisterSpec[Any],
    *,
    listing: Callable[[Any, int], Post],
    card: Callable[[Any, str], Post],
    form: Callable[[Request, RecordModalState, EditResult[Any], Any], View],
) -> RegisterHandlers[Any]:
    """Bind a register that uses the generic register use cases.

    ``form`` receives the record, and its card if one was opened.
    """

    def build_form(
        request: Request, state: RecordModalState, card: RecordCard[Any] | None
    ) -> View:
        request.require(register.manage)
        record = card.record if card else register.blank
        return form(request, state, EditResult(stored=record), card)

    return RegisterHandlers(
        on=on,
        noun=register.rows.noun,
        listed=partial(registers.list_records, register=register),
        find=partial(registers.find, register=register),
        read=partial(registers.read, register=register),
        listing=listing,
        card=card,
        form=build_form,
    )


def bind_details(
    handlers: RegisterHandlers[Any],
    register: registers.RegisterSpec[Any],
    rebuild: FormRebuilder,
) -> None:
    """Bind the form that adds and edits the register's records."""
    edit = partial(registers.edit, register=register)
    add = partial(registers.add, register=register)
    handlers.bind_form(
        f"{handlers.noun}_details",
        rebuild,
        edit=edit,
        add=add,
        whole=handlers.expanded_form,
    )


def bind_plain(
    on: Router,
    register: registers.RegisterSpec[Any],
    listing: Callable[[Any, int], Post] | None = None,
) -> RegisterHandlers[Any]:
    """Bind a register whose form, card and default list follow from its fields."""
    noun = register.rows.noun

    def form(
        _: Request,
        state: RecordModalState,
        result: EditResult[Any],
        _card: object = None,
    ) -> View:
        return register_views.form(noun, state, result)

    def remove(request: Request) -> None:
        removed = request.save(
            registers.remove, register=register, record_id=request.number
        )
        request.reply(sentence(f"{removed.name} has been removed."), instead=True)

    listing = listing or partial(register_views.generic_listing, noun)
    card = partial(register_views.generic_card, noun)
    handlers = bind(on, register, listing=listing, card=card, form=form)
    bind_details(handlers, register, form)
    on.action(f"{noun}s_remove", handler=remove)
    return handlers
