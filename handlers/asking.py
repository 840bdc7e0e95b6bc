"""What a feature's functions are given: one request, and what can be done with it."""

import uuid
from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import cached_property
from typing import Any, ParamSpec, TypeVar

from slack_bolt import Args
from slack_sdk.models.views import View

from bot.deps import Deps
from bot.domain.errors import ConvenorError, InvalidInputError
from bot.domain.permissions import Permission
from bot.services import unsent
from bot.services.callers import Caller, Origin, require_permission
from bot.services.work import UseCase
from bot.slack_files import Parcel
from handlers.callers import caller, is_in_modal, origin_of
from handlers.errors import AnyView, guarded, is_private, open_view, tell, update_view
from handlers.listeners import Answer, Listeners
from handlers.memory import channel_of
from templates import forms, growing
from templates.forms import About
from templates.messages import Post
from templates.reports import File, Upload

P = ParamSpec("P")
T = TypeVar("T")


@dataclass(frozen=True)
class Ask:
    """A command, a press or a form of somebody.

    ``sig_id`` is the group that it is about, where a button says so; ``found`` who
    asks, where that was looked up already.
    """

    args: Args
    deps: Deps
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
        return forms.read_about(self.view)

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
        return Ask(self.args, self.deps, sig_id)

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

    def send_files(
        self,
        make: Callable[[], Iterable[File]],
        *,
        making: Post,
        delivered: Callable[[Upload], Post],
        not_made: Callable[[str], Post],
        nowhere: Post | None = None,
    ) -> None:
        """Make files in the small pool and send them to this person alone.

        One message shows how far they are; ``nowhere`` is said where none can be sent.
        """
        parcel = Parcel(self.args.client, str(self.who.person.user_id))

        def send(_: Args) -> None:
            parcel.show(delivered(parcel.upload(make())))

        def fail(_: Args, sentence: str) -> None:
            parcel.show(not_made(sentence))

        def run(args: Args) -> None:
            if parcel.open(making):
                guarded(send, failed=fail)(args)
            elif nowhere is not None:
                self.tell(nowhere)

        self.deps.slow.submit(guarded(run), self.args)


# What a menu offers to whoever types in it.
Options = Sequence[dict[str, Any]]
# What a form comes to: an answer once it is closed, or a view in its place.
Outcome = Post | AnyView | None


@dataclass(frozen=True, slots=True)
class Asking:
    """Binds functions that take an ``Ask``, as ``Listeners`` binds others."""

    listeners: Listeners
    deps: Deps

    def word(self, command: str, *words: str, then: Callable[[Ask, str], None]) -> None:
        """Bind words of a slash command; the word "" is the command alone."""
        self.listeners.word(command, *words, then=self._with_text(then))

    def otherwise(self, command: str, then: Callable[[Ask, str], None]) -> None:
        """Bind what a slash command does with text that begins with no such word."""
        self.listeners.otherwise(command, then=self._with_text(then))

    def _with_text(self, then: Callable[[Ask, str], None]) -> Answer:
        """Answer only people of the group, also where nothing of it is read."""
        return lambda args, text: then(
            Ask(args, self.deps, found=caller(args, self.deps)), text
        )

    def action(self, *action_ids: str, then: Callable[[Ask], None]) -> None:
        """Bind buttons or other elements; a form answers only people of the group."""

        def run(args: Args) -> None:
            found = caller(args, self.deps) if is_in_modal(args.body) else None
            then(Ask(args, self.deps, found=found))

        for action_id in action_ids:
            self.listeners.action(action_id, then=run)

    def options(self, action_id: str, take: Callable[[Ask, str], Options]) -> None:
        """Bind a menu whose options depend on what is typed."""

        def run(args: Args) -> None:
            typed = str(args.body.get("value") or "")
            args.ack(options=take(Ask(args, self.deps), typed))

        self.listeners.options(action_id, take=run)

    def form(
        self,
        *callback_ids: str,
        take: Callable[[Ask], Outcome],
        above: bool = False,
        closes_all: bool = False,
        whole: Callable[[Ask], View] | None = None,
        who: Callable[[Ask], Caller] | None = None,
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
            asked = Ask(args, self.deps)
            found = who(asked) if who else caller(args, self.deps)
            ask = Ask(args, self.deps, found=found)
            came = take(ask)
            if isinstance(came, View | dict):
                args.ack(**_shown(came, ask.form, above=above))
                return
            args.context["said"] = came
            if closes_all:
                args.ack(response_action="clear")
            else:
                args.ack()

        def say(args: Args) -> None:
            if (said := args.context.get("said")) is not None:
                tell(args, said)
            if "said" in args.context:
                _forget(Ask(args, self.deps))

        for callback_id in callback_ids:
            self.listeners.view(callback_id, take=run, then=say)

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


def _forget(ask: Ask) -> None:
    """Forget what was typed into a form that was sent."""
    with suppress(ConvenorError):
        ask.read(unsent.forget, view=str(ask.view.get("root_view_id")))


def _shown(view: AnyView, before: str, *, above: bool) -> dict[str, Any]:
    """Return how a view is shown after a form; the same form takes its own place."""
    shown = growing.small(view).to_dict() if isinstance(view, View) else view
    is_same = shown.get("callback_id") == before
    action = "push" if above and not is_same else "update"
    return {"response_action": action, "view": view if is_same else shown}
