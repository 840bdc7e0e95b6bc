"""What a feature's functions are given: one request, and what can be done with it."""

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
    """A command, a press or a form of somebody.

    ``sig_id`` is the group that it is about, where a button says so; ``found`` who
    asks, where that was looked up already.
    """

    args: Args
    deps: Deps
    listeners: Listeners
    sig_id: int | None = None
    found: Caller | None = None

    @cached_property
    def who(self) -> Caller:
        """Who asks; somebody new comes into the group first."""
        return self.found or caller(self.args, self.deps, sig_id=self.sig_id)

    @property
    def origin(self) -> Origin:
        """Where it comes from, whoever asks."""
        return origin_of(self.args)

    @property
    def zone(self) -> str | None:
        """The time zone of who asks, where that is known."""
        return self.who.person.zone

    @property
    def value(self) -> str:
        """What the button that was pressed carries, or what was chosen in a menu."""
        used = self.args.body["actions"][0]
        return str((used.get("selected_option") or used).get("value") or "")

    @property
    def numbers(self) -> tuple[int, ...]:
        """The numbers that the button carries, with colons between them."""
        return tuple(map(int, self.value.split(":")))

    @property
    def pressed(self) -> str:
        """The action id of the button that was pressed."""
        return str(self.args.body["actions"][0]["action_id"])

    @property
    def channel(self) -> str | None:
        """The channel it comes from."""
        return channel_of(self.args.body)

    @property
    def view(self) -> Mapping[str, Any]:
        """The form that was sent, or in which something was pressed."""
        view: Mapping[str, Any] = self.args.body["view"]
        return view

    @property
    def form(self) -> str:
        """The callback id of the form that was sent."""
        return str(self.view["callback_id"])

    @property
    def about(self) -> About:
        """What the form is about."""
        return About.read(self.view)

    @property
    def typed(self) -> dict[str, Any]:
        """What was typed into the form, by the name of the field."""
        return forms.read_typed(self.view)

    @property
    def is_private(self) -> bool:
        """Whether the message that was used is read by this person alone."""
        return is_private(self.args)

    def of(self, sig_id: int | None) -> "Ask":
        """Return the same request about a group that its button names."""
        return replace(self, sig_id=sig_id, found=None)

    def as_if(self, body: dict[str, Any]) -> "Ask":
        """Return a request that says this instead, for an event that is answered."""
        args = copy.copy(self.args)
        args.body = body
        return Ask(args, self.deps, self.listeners)

    def text(self, name: str) -> str:
        """Return the text that was typed into a field, which may be empty."""
        return str(self.typed.get(name) or "")

    def again(self, asked: Mapping[str, Any], *, channel: str | None = None) -> None:
        """Do what another command or button does, with the trigger of this one."""
        self.listeners.again(self.args, asked, channel=channel)

    def give(self, who: Caller, file: SharedFile) -> None:
        """Give a file, or a text that stands for one, to the feature of its kind."""
        self.listeners.kind_of(file).then(self.args, who, file)

    def read(self, use_case: UseCase[P, T], *args: P.args, **kwargs: P.kwargs) -> T:
        """Do what changes nothing."""
        return use_case(self.deps.db, self.deps.clock, self.who, *args, **kwargs)

    def save(self, use_case: UseCase[P, T], *args: P.args, **kwargs: P.kwargs) -> T:
        """Do what changes something; whoever is to hear of it hears of it now."""
        done = self.read(use_case, *args, **kwargs)
        self.deps.wake()
        return done

    def tell(self, post: Post, *, instead: bool = False) -> None:
        """Answer the person alone; ``instead``: in the place of what was pressed."""
        tell(self.args, post, instead=instead)

    def open(self, view: View) -> None:
        """Open a form; one that can start small does, and offers what was not sent."""
        shown = growing.small(view)
        if isinstance(view, growing.Growing):
            typed = self.read(unsent.find, form=growing.key_of(view.to_dict()))
            shown = growing.offering(shown, typed) if typed else shown
        open_view(self.args, shown)

    def change(self, view: AnyView) -> bool:
        """Show a view in the place of the form that was used, if that is there."""
        return update_view(self.args, view)

    def require(self, permission: Permission) -> None:
        """Let somebody pass who may do this, or raise ``NotAllowedError``."""
        require_permission(self.deps.clock, self.who, permission)

    def new(self, record_id: int = 0, version: int = 1) -> About:
        """Return what a form that is opened now is about."""
        return About(
            nonce=uuid.uuid4().hex,
            channel=self.channel,
            record_id=record_id,
            version=version,
        )

    def attempt(self, work: Then, failed: Callable[[str], None] | None = None) -> None:
        """Do something whose errors are told privately, or where ``failed`` does."""
        report = None if failed is None else lambda _, sentence: failed(sentence)
        guarded(lambda _: work(), failed=report)(self.args)

    def later(self, work: Then, failed: Callable[[str], None] | None = None) -> None:
        """Attempt it in the small pool, so that nobody else waits for it."""
        self.deps.slow.submit(self.attempt, work, failed)

    def run_job(self, work: JobWork, resume: Mapping[str, Any] | None = None) -> None:
        """Do long work in the small pool; after a restart this request is repeated."""
        start_job(self.args, self.deps, work, resume)

    def send_files(
        self, make: Callable[[], Iterable[File] | Files], said: Sending
    ) -> None:
        """Make files and send them to this person; one message shows how far it is."""
        user = str(self.who.person.user_id)
        if said.coming:
            self.tell(paragraph(said.coming))
        self.run_job(partial(deliver_files, self.args, user, make, said))


# What a menu offers to whoever types in it.
Options = Sequence[dict[str, Any]]
# What a form comes to: a view in its place, or once it is closed an answer or work.
Outcome = AnyView | Post | Then | None
Does = Callable[[Ask], None]
Reads = Callable[[Ask, str], None]


@dataclass(frozen=True, slots=True)
class Asking:
    """Binds functions that take an ``Ask``.

    Words and forms answer only people of the group, also where nothing of it is read.
    With ``anybody`` no group has to know who asks, until the function wants to know.
    """

    listeners: Listeners
    deps: Deps

    def ask(self, args: Args, found: Caller | None = None) -> Ask:
        """Return a request of Bolt as features know it."""
        return Ask(args, self.deps, self.listeners, found=found)

    def word(
        self, command: str, *words: str, then: Reads, anybody: bool = False
    ) -> None:
        """Bind words of a slash command; the word "" is the command alone."""
        self.listeners.word(command, *words, then=self._answer(then, anybody=anybody))

    def otherwise(self, command: str, then: Reads, *, anybody: bool = False) -> None:
        """Bind what a slash command does with text that begins with no such word."""
        self.listeners.command(command).otherwise = self._answer(then, anybody=anybody)

    def _answer(self, then: Reads, *, anybody: bool) -> Answer:
        return lambda args, text: then(
            self.ask(args, None if anybody else caller(args, self.deps)), text
        )

    def action(self, *action_ids: str, then: Does, anybody: bool = False) -> None:
        """Bind buttons or other elements; a form answers only people of the group."""

        def run(args: Args) -> None:
            is_checked = is_in_modal(args.body) and not anybody
            then(self.ask(args, caller(args, self.deps) if is_checked else None))

        for action_id in action_ids:
            self.listeners.action(action_id, then=run)

    def pages(
        self, feature: str, listed: UseCase[[], Any], view: Callable[..., Post]
    ) -> None:
        """Bind the buttons that turn the pages of a list; they carry its ``offset``."""

        def turn(ask: Ask) -> None:
            ask.tell(view(ask.read(listed), offset=int(ask.value)), instead=True)

        self.action(*pages.turns(feature), then=turn)

    def shortcut(self, callback_id: str, then: Does) -> None:
        """Bind a shortcut, of a message or of the whole workspace."""
        self.listeners.shortcuts[callback_id] = lambda args: then(self.ask(args))

    def event(self, *names: str, then: Does) -> None:
        """Bind events; Slack may deliver one again, so ``then`` must not mind."""
        for name in names:
            self.listeners.event(name, then=lambda args: then(self.ask(args)))

    def file(
        self,
        command: str,
        then: Callable[[Ask, SharedFile], None],
        is_it: Callable[[bytes], bool] | None = None,
    ) -> None:
        """Bind files that ``is_it`` recognises before they are classified, or all."""

        def run(args: Args, who: Caller, file: SharedFile) -> None:
            then(self.ask(args, who), file)

        if is_it is None:
            self.listeners.files.append(FileKind(command, lambda _: True, run))
        else:
            self.listeners.files.insert(0, FileKind(command, is_it, run))

    def content(
        self, kind: ContentKind, then: Callable[[Ask, SharedFile, str], None]
    ) -> None:
        """Bind a kind of content; ``then`` gets the file and its readable text."""
        self.listeners.contents[kind] = lambda args, who, file, text: then(
            self.ask(args, who), file, text
        )

    def options(self, action_id: str, take: Callable[[Ask, str], Options]) -> None:
        """Bind a menu whose options depend on what is typed."""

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
        """Bind forms; ``take`` saves what one says before it is acknowledged.

        ``above``: its view is shown above the form, which stays; ``closes_all``: the
        forms below it close, too. ``whole`` returns a form that starts small with all
        that it asks, for *More options* and for an error in what is not shown. ``who``
        takes somebody into the group who sends it.
        """
        if whole is not None:
            take = self._growing(callback_ids, take, whole)

        def run(args: Args) -> None:
            ask = self.ask(args)
            if not anybody:
                ask = replace(ask, found=who(ask) if who else ask.who)
            came = take(ask)
            if isinstance(came, Post) and is_from_home(args.body) and not came.is_short:
                came = in_same_modal(args, partial(_say, self.ask(args), came))
            if isinstance(came, View | dict):
                args.ack(**_shown(came, ask.form, above=above))
                return
            then = came if callable(came) else partial(_say, self.ask(args), came)
            args.context["then"] = then
            args.ack(response_action="clear" if closes_all else None)

        def follow(args: Args) -> None:
            if then := args.context.get("then"):  # else the form was sent back
                then()

        for callback_id in callback_ids:
            self.listeners.view(callback_id, take=run, then=follow)

    def _growing(
        self,
        callback_ids: Iterable[str],
        take: Callable[[Ask], Outcome],
        whole: Callable[[Ask], View],
    ) -> Callable[[Ask], Outcome]:
        """Show such a form whole when somebody wants more, or has to mend it there."""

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
    """Keep what somebody has typed into a form, until it is sent."""
    form, view = growing.key_of(ask.view), str(ask.view["root_view_id"])
    ask.read(unsent.keep, form=form, view=view, typed=typed)


def _say(ask: Ask, said: Post | None) -> None:
    """Answer a form that was sent, and forget what was typed into it."""
    if said is not None:
        ask.tell(said)
    with suppress(ConvenorError):
        ask.read(unsent.forget, view=str(ask.view.get("root_view_id")))


def _shown(view: AnyView, before: str, *, above: bool) -> dict[str, Any]:
    """Return how a view is shown after a form; the same form takes its own place."""
    shown = growing.small(view).to_dict() if isinstance(view, View) else view
    is_same = shown.get("callback_id") == before
    action = "push" if above and not is_same else "update"
    return {"response_action": action, "view": view if is_same else shown}
