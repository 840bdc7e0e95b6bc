"""The request object that handlers receive, and the router that registers them."""

import copy
import uuid
from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import cached_property, partial
from typing import Any, ParamSpec, TypeVar

from slack_bolt import Args
from slack_sdk.models.views import View

from bot.deps import Deps
from bot.domain.content import ContentKind
from bot.domain.errors import ConvenorError, InvalidInputError
from bot.domain.permissions import Permission
from bot.services import unsent
from bot.services.callers import Caller, Origin, require_permission
from bot.services.work import UseCase
from bot.slack_files import SharedFile
from handlers.callers import caller, is_in_modal, origin_of
from handlers.errors import (
    AnyView,
    guarded,
    in_same_modal,
    is_private,
    open_view,
    tell,
    update_view,
)
from handlers.jobs import JobWork, deliver_files, start_job
from handlers.listeners import Answer, FileKind, Listeners
from handlers.memory import channel_of, is_from_home
from templates import forms, growing, pages
from templates.files import File, Files, Sending
from templates.forms import About
from templates.messages import Post, paragraph

P = ParamSpec("P")
T = TypeVar("T")
Then = Callable[[], None]


@dataclass(frozen=True)
class Ask:
    """One Slack request: a command, button click, form submission or event.

    ``sig_id`` is the group, if a button names one; ``found`` is the caller, if already
    looked up.
    """

    args: Args
    deps: Deps
    listeners: Listeners
    sig_id: int | None = None
    found: Caller | None = None

    @cached_property
    def who(self) -> Caller:
        """The caller; a new user is onboarded first."""
        return self.found or caller(self.args, self.deps, sig_id=self.sig_id)

    @property
    def origin(self) -> Origin:
        """The workspace, channel and user that the request comes from."""
        return origin_of(self.args)

    @property
    def zone(self) -> str | None:
        """The caller's time zone, if known."""
        return self.who.person.zone

    @property
    def value(self) -> str:
        """The value of the clicked button or the selected option."""
        action = self.args.body["actions"][0]
        return str((action.get("selected_option") or action).get("value") or "")

    @property
    def numbers(self) -> tuple[int, ...]:
        """The button's value, read as colon-separated integers."""
        return tuple(map(int, self.value.split(":")))

    @property
    def pressed(self) -> str:
        """The action id of the clicked button."""
        return str(self.args.body["actions"][0]["action_id"])

    @property
    def channel(self) -> str | None:
        return channel_of(self.args.body)

    @property
    def view(self) -> Mapping[str, Any]:
        """The modal that was submitted or interacted with."""
        view: Mapping[str, Any] = self.args.body["view"]
        return view

    @property
    def form(self) -> str:
        """The callback id of the submitted modal."""
        return str(self.view["callback_id"])

    @property
    def about(self) -> About:
        """The state stored in the modal's ``private_metadata``."""
        return About.read(self.view)

    @property
    def typed(self) -> dict[str, Any]:
        """The modal's input values, by field name."""
        return forms.read_typed(self.view)

    @property
    def is_private(self) -> bool:
        """Whether only the caller can see the message they interacted with."""
        return is_private(self.args)

    def of(self, sig_id: int | None) -> "Ask":
        """Return the same request, scoped to the given group."""
        return replace(self, sig_id=sig_id, found=None)

    def as_if(self, body: dict[str, Any]) -> "Ask":
        """Return a request with another payload, so that an event can be replied to."""
        args = copy.copy(self.args)
        args.body = body
        return Ask(args, self.deps, self.listeners)

    def text(self, name: str) -> str:
        """Return a text field's value, which may be empty."""
        return str(self.typed.get(name) or "")

    def again(self, asked: Mapping[str, Any], *, channel: str | None = None) -> None:
        """Dispatch another command or button, reusing this request's trigger id."""
        self.listeners.again(self.args, asked, channel=channel)

    def give(self, who: Caller, file: SharedFile) -> None:
        """Pass a file, or pasted text, to the handler for its kind."""
        self.listeners.kind_of(file).then(self.args, who, file)

    def read(self, use_case: UseCase[P, T], *args: P.args, **kwargs: P.kwargs) -> T:
        """Run a use case without waking the outbox worker."""
        return use_case(self.deps.db, self.deps.clock, self.who, *args, **kwargs)

    def save(self, use_case: UseCase[P, T], *args: P.args, **kwargs: P.kwargs) -> T:
        """Run a use case, then wake the outbox worker to send its notifications."""
        result = self.read(use_case, *args, **kwargs)
        self.deps.wake()
        return result

    def tell(self, post: Post, *, instead: bool = False) -> None:
        """Reply privately; ``instead`` replaces the message that was clicked."""
        tell(self.args, post, instead=instead)

    def open(self, view: View) -> None:
        """Open a modal; an expandable one starts collapsed and offers any draft."""
        modal = growing.small(view)
        if isinstance(view, growing.Growing):
            typed = self.read(unsent.find, form=growing.key_of(view.to_dict()))
            modal = growing.offering(modal, typed) if typed else modal
        open_view(self.args, modal)

    def change(self, view: AnyView) -> bool:
        """Replace the current modal; False if it has been closed."""
        return update_view(self.args, view)

    def require(self, permission: Permission) -> None:
        """Raise ``NotAllowedError`` unless the caller has the permission."""
        require_permission(self.deps.clock, self.who, permission)

    def new(self, record_id: int = 0, version: int = 1) -> About:
        """Return the state for a new modal, with a fresh nonce."""
        return About(
            nonce=uuid.uuid4().hex,
            channel=self.channel,
            record_id=record_id,
            version=version,
        )

    def attempt(self, work: Then, failed: Callable[[str], None] | None = None) -> None:
        """Run work and report its errors privately, or through ``failed``."""
        report = None if failed is None else lambda _, sentence: failed(sentence)
        guarded(lambda _: work(), failed=report)(self.args)

    def later(self, work: Then, failed: Callable[[str], None] | None = None) -> None:
        """Like ``attempt``, but in the slow pool, so that no other request waits."""
        self.deps.slow.submit(self.attempt, work, failed)

    def run_job(self, work: JobWork, resume: Mapping[str, Any] | None = None) -> None:
        """Run a durable job in the slow pool; a restart replays this request."""
        start_job(self.args, self.deps, work, resume)

    def send_files(
        self, make: Callable[[], Iterable[File] | Files], said: Sending
    ) -> None:
        """Create files and send them to the caller, with one progress message."""
        user = str(self.who.person.user_id)
        if said.coming:
            self.tell(paragraph(said.coming))
        self.run_job(partial(deliver_files, self.args, user, make, said))


# The options that an external select offers for the typed text.
Options = Sequence[dict[str, Any]]
# A submission's result: the next modal, or a reply or callback for after it closes.
Outcome = AnyView | Post | Then | None
Does = Callable[[Ask], None]
Reads = Callable[[Ask, str], None]


@dataclass(frozen=True, slots=True)
class Asking:
    """Registers handlers, which take the request object.

    Commands and modals are restricted to members of the group, even if they read none
    of its data. With ``anybody``, the caller is looked up only if the handler asks.
    """

    listeners: Listeners
    deps: Deps

    def ask(self, args: Args, found: Caller | None = None) -> Ask:
        """Wrap Bolt's arguments in a request object."""
        return Ask(args, self.deps, self.listeners, found=found)

    def word(
        self, command: str, *words: str, then: Reads, anybody: bool = False
    ) -> None:
        """Register sub-commands of a slash command; "" is the bare command."""
        self.listeners.word(
            command, *words, then=self._command_handler(then, anybody=anybody)
        )

    def otherwise(self, command: str, then: Reads, *, anybody: bool = False) -> None:
        """Register the handler for text that starts with no known sub-command."""
        self.listeners.command(command).otherwise = self._command_handler(
            then, anybody=anybody
        )

    def _command_handler(self, then: Reads, *, anybody: bool) -> Answer:
        return lambda args, text: then(
            self.ask(args, None if anybody else caller(args, self.deps)), text
        )

    def action(self, *action_ids: str, then: Does, anybody: bool = False) -> None:
        """Register buttons or other elements; in modals, only members may use them."""

        def run(args: Args) -> None:
            is_checked = is_in_modal(args.body) and not anybody
            then(self.ask(args, caller(args, self.deps) if is_checked else None))

        for action_id in action_ids:
            self.listeners.action(action_id, then=run)

    def pages(
        self, feature: str, listed: UseCase[[], Any], view: Callable[..., Post]
    ) -> None:
        """Register a list's pagination buttons, whose value is the ``offset``."""

        def turn(ask: Ask) -> None:
            ask.tell(view(ask.read(listed), offset=int(ask.value)), instead=True)

        self.action(*pages.turns(feature), then=turn)

    def shortcut(self, callback_id: str, then: Does) -> None:
        """Register a message shortcut or a global shortcut."""
        self.listeners.shortcuts[callback_id] = lambda args: then(self.ask(args))

    def event(self, *names: str, then: Does) -> None:
        """Register events; handlers must be idempotent, as Slack may redeliver."""
        for name in names:
            self.listeners.event(name, then=lambda args: then(self.ask(args)))

    def file(
        self,
        command: str,
        then: Callable[[Ask, SharedFile], None],
        is_it: Callable[[bytes], bool] | None = None,
    ) -> None:
        """Register a handler for all files, or those that ``is_it`` recognises."""

        def run(args: Args, who: Caller, file: SharedFile) -> None:
            then(self.ask(args, who), file)

        if is_it is None:
            self.listeners.files.append(FileKind(command, lambda _: True, run))
        else:
            self.listeners.files.insert(0, FileKind(command, is_it, run))

    def content(
        self, kind: ContentKind, then: Callable[[Ask, SharedFile, str], None]
    ) -> None:
        """Register a handler for a kind of content; it gets the file and its text."""
        self.listeners.contents[kind] = lambda args, who, file, text: then(
            self.ask(args, who), file, text
        )

    def options(self, action_id: str, take: Callable[[Ask, str], Options]) -> None:
        """Register the options loader of an external select."""

        def run(args: Args) -> None:
            typed = str(args.body.get("value") or "")
            args.ack(options=take(self.ask(args), typed))

        self.listeners.menus[action_id] = run

    def form(
        self,
        *callback_ids: str,
        take: Callable[[Ask], Outcome],
        above: bool = False,
        closes_all: bool = False,
        whole: Callable[[Ask], View] | None = None,
        who: Callable[[Ask], Caller] | None = None,
        anybody: bool = False,
    ) -> None:
        """Register modals; ``take`` saves a submission before it is acknowledged.

        ``above`` pushes the resulting view on top of the modal; ``closes_all`` closes
        the whole stack. ``whole`` returns an expandable modal with all its fields, for
        *More options* and for errors in hidden fields. ``who`` adds the submitter to
        the group.
        """
        if whole is not None:
            take = self._expandable(callback_ids, take, whole)

        def run(args: Args) -> None:
            ask = self.ask(args)
            if not anybody:
                ask = replace(ask, found=who(ask) if who else ask.who)
            outcome = take(ask)
            if (
                isinstance(outcome, Post)
                and is_from_home(args.body)
                and not outcome.is_short
            ):
                outcome = in_same_modal(args, partial(_say, self.ask(args), outcome))
            if isinstance(outcome, View | dict):
                args.ack(**_shown(outcome, ask.form, above=above))
                return
            then = (
                outcome if callable(outcome) else partial(_say, self.ask(args), outcome)
            )
            args.context["then"] = then
            args.ack(response_action="clear" if closes_all else None)

        def follow(args: Args) -> None:
            if then := args.context.get("then"):  # unset if the submission was rejected
                then()

        for callback_id in callback_ids:
            self.listeners.view(callback_id, take=run, then=follow)

    def _expandable(
        self,
        callback_ids: Iterable[str],
        take: Callable[[Ask], Outcome],
        whole: Callable[[Ask], View],
    ) -> Callable[[Ask], Outcome]:
        """Expand the modal on request, or when a hidden field has an error."""

        def run(ask: Ask) -> Outcome:
            try:
                return take(ask)
            except InvalidInputError as error:
                if not growing.hides(ask.view, error.fields):
                    raise
                return growing.whole(whole(ask), ask.view, error.fields)

        def unfold(ask: Ask) -> None:
            ask.change(growing.whole(whole(ask), ask.view))

        def take_back(ask: Ask) -> None:
            typed = ask.read(unsent.find, form=growing.key_of(ask.view))
            keep(ask, typed)
            ask.change(growing.taken_back(whole(ask), ask.view, typed))

        self.action(*(f"{growing.MORE}:{each}" for each in callback_ids), then=unfold)
        again = (f"{growing.AGAIN}:{each}" for each in callback_ids)
        self.action(*again, then=take_back)
        return run


def keep(ask: Ask, typed: Mapping[str, Any]) -> None:
    """Save a modal's input as a draft until it is submitted."""
    form, view = growing.key_of(ask.view), str(ask.view["root_view_id"])
    ask.read(unsent.keep, form=form, view=view, typed=typed)


def _say(ask: Ask, said: Post | None) -> None:
    """Reply to a submission and delete its draft."""
    if said is not None:
        ask.tell(said)
    with suppress(ConvenorError):
        ask.read(unsent.forget, view=str(ask.view.get("root_view_id")))


def _shown(view: AnyView, before: str, *, above: bool) -> dict[str, Any]:
    """Return the response that shows a view; the same modal is updated, not pushed."""
    payload = growing.small(view).to_dict() if isinstance(view, View) else view
    is_same = payload.get("callback_id") == before
    action = "push" if above and not is_same else "update"
    return {"response_action": action, "view": view if is_same else payload}
