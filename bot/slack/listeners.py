"""Registers Bolt listeners that acknowledge at once and report every error."""

import copy
import logging
import re
from collections.abc import Callable, Collection, Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Any

from slack_bolt import App, Args, BoltResponse

from bot.domain.common.command_lines import CommandLine, Grammar
from bot.domain.common.errors import (
    ConvenorError,
    InvalidInputError,
    NotAllowedError,
    NotFoundError,
)
from bot.domain.common.files.content import ContentKind
from bot.domain.common.permissions import Permission
from bot.domain.common.text import decode_slack
from bot.intents.catalogue import Intent
from bot.metrics import Metrics
from bot.services.group.callers import Caller, NoGroupError
from bot.slack import lost_requests, origins
from bot.slack.callers import NewcomerError
from bot.slack.files import SharedFile
from bot.slack.payloads import group_of, is_on_home
from bot.slack.replies import (
    BoltHandler,
    guard_button_value,
    guarded,
    reply,
    stamped,
    with_origin,
)
from templates.common.forms import VALUE
from templates.common.help import Help, not_used
from templates.common.messages import paragraph

logger = logging.getLogger(__name__)
# Gets the text after the sub-command: "P-7" for `/practice show P-7`.
SubcommandHandler = Callable[[Args, str], None]
# Handles a file, given who sent it.
FileHandler = Callable[[Args, Caller, SharedFile], None]
# The same for content that has been classified, with its readable text.
ContentHandler = Callable[[Args, Caller, SharedFile, str], None]
# The sender's permissions, without calling Slack; None for a non-member.
PermissionsLookup = Callable[[Args], Collection[Permission] | None]
WelcomeHandler = Callable[[Args, NewcomerError], None]
# Offers to set up a group in the channel; returns whether the user may do so.
SetupOffer = Callable[[Args], bool]
# Publishes a user's Home tab with a notice at the top, which may be empty.
HomePublisher = Callable[[Args, str], None]
ANYTHING = re.compile(r".*", re.DOTALL)
# After these sub-commands, any text is a search query.
_TAKES_ANY_TEXT = {"search", "find"}


def _asks_help(words: list[str]) -> bool:
    return words[1:] == ["help"] and words[0] not in _TAKES_ANY_TEXT


@dataclass(slots=True)
class SlashCommand:
    """A slash command's sub-commands, and its handler for any other text.

    With ``takes_pasted_text``, a long text goes to that handler whatever its first
    word. ``checks`` has the router's availability checks, by sub-command.
    ``answer`` gets a request in plain words. ``reread`` gets a typed line and the
    command that it failed as, and returns whether it could answer it as a sentence.
    """

    name: str
    permissions_of: PermissionsLookup
    help: Help = field(default_factory=Help)
    subcommands: dict[str, SubcommandHandler] = field(default_factory=dict)
    fallback: SubcommandHandler | None = None
    takes_pasted_text: bool = False
    checks: dict[str, Callable[[Any, str, str], None]] = field(default_factory=dict)
    answer: SubcommandHandler | None = None
    reread: Callable[[Args, str, str], bool] | None = None
    grammar: Grammar = field(init=False)

    def __post_init__(self) -> None:
        self.grammar = Grammar(self.name)

    def __call__(self, args: Args) -> None:
        """Dispatch the sub-command; reply to an unknown one with help."""
        typed = str(args.body.get("text") or "").strip()
        line = self.read(typed)
        args.context["arguments"] = line.arguments
        text = decode_slack(line.arguments).strip()
        if _asks_help(typed.lower().split()) and line.subcommand in self.subcommands:
            allowed = self.permissions_of(args)
            reply(args, self.help.show(self.name, allowed, word=line.subcommand))
            return
        # A button may replay a question that the user has confirmed as a task.
        is_confirmed = line.subcommand is None and "is_replayed" in args.body
        if self.answer and line.request and not is_confirmed:
            self.answer(args, line.request)
        elif line.subcommand in self.subcommands:
            try:
                self.subcommands[line.subcommand](args, text)
            except (InvalidInputError, NotFoundError, NotAllowedError) as error:
                failed = f"{self.name} {line.subcommand} {line.arguments}".strip()
                may_differ = line.arguments or isinstance(error, NotAllowedError)
                if not (
                    may_differ and self.reread and self.reread(args, typed, failed)
                ):
                    raise
                return
        elif line.subcommand == "help":
            reply(args, self.help.short(self.name, self.permissions_of(args)))
        elif self.fallback is not None:
            self.fallback(args, text)
        else:
            reply(args, self.help.unknown(self.name, typed.partition(" ")[0]))
        if remark := f"{line.note} {not_used(decode_slack(line.unused))}".strip():
            reply(args, paragraph(remark))

    def read(self, text: str) -> CommandLine:
        """Return what a line means."""
        return self.grammar.interpret(
            text, self.subcommands, takes_pasted_text=self.takes_pasted_text
        )


@dataclass(frozen=True, slots=True)
class FileKind:
    """A kind of file that users send; ``command`` is the equivalent slash command."""

    command: str
    matches: Callable[[bytes], bool]
    handler: FileHandler


@dataclass(frozen=True, slots=True)
class Listeners:
    """The handlers of all features, by command, action id or callback id.

    Handlers run in the pool after the acknowledgement, except for a modal's
    ``on_submit``, which runs before it, commits and acknowledges. Bolt gets one
    listener of each type, which looks the handler up by name; otherwise it would try
    hundreds of listeners on every request. A command or event that one of the
    ``paste_detectors`` recognises also runs first, so that a crash loses nothing. The
    ``arrivals`` run when someone has joined.
    """

    app: App
    permissions_of: PermissionsLookup
    metrics: Metrics = field(default_factory=Metrics)
    help: Help = field(default_factory=Help)
    commands: dict[str, SlashCommand] = field(default_factory=dict)
    actions: dict[str, BoltHandler] = field(default_factory=dict)
    shortcuts: dict[str, BoltHandler] = field(default_factory=dict)
    views: dict[str, BoltHandler] = field(default_factory=dict)
    follow_ups: dict[str, BoltHandler] = field(default_factory=dict)
    option_loaders: dict[str, BoltHandler] = field(default_factory=dict)
    welcomes: list[WelcomeHandler] = field(default_factory=list)
    setup_offers: list[SetupOffer] = field(default_factory=list)
    homes: list[HomePublisher] = field(default_factory=list)
    files: list[FileKind] = field(default_factory=list)
    contents: dict[ContentKind, ContentHandler] = field(default_factory=dict)
    intents: Mapping[str, Intent] = field(default_factory=dict)
    paste_detectors: list[Callable[[Mapping[str, Any]], bool]] = field(
        default_factory=list
    )
    arrivals: list[Callable[[Args, Caller], None]] = field(default_factory=list)

    def __post_init__(self) -> None:
        """Register one dispatching Bolt listener for each type of request."""
        app = self.app

        def dispatch(handlers: Mapping[str, BoltHandler]) -> BoltHandler:
            return self._prepared(_dispatcher(handlers))

        command = self._with_onboarding(dispatch(self.commands))
        command = guarded(self._with_setup_offer(command))
        app.command(ANYTHING, [self._is_paste])(_before_ack(command))
        app.command(ANYTHING, _matcher(self.commands))(ack=_acknowledge, lazy=[command])
        press = self._with_onboarding(dispatch(self.actions))
        press = self._with_home_refresh(guarded(press))
        app.action(ANYTHING, _matcher(self.actions))(ack=_acknowledge, lazy=[press])
        start = guarded(self._with_onboarding(dispatch(self.shortcuts)))
        app.shortcut(ANYTHING, _matcher(self.shortcuts))(ack=_acknowledge, lazy=[start])
        submit = self._with_follow_up(_with_origin_on_ack(dispatch(self.views)))
        app.view(ANYTHING, _matcher(self.views))(ack=submit, lazy=[])
        load = _with_origin_on_ack(dispatch(self.option_loaders))
        app.options(ANYTHING, _matcher(self.option_loaders))(ack=load, lazy=[])

    def replay(
        self, args: Args, request: Mapping[str, Any], *, sig_id: int | None = None
    ) -> None:
        """Run another request for the same user and origin, by default in its group."""
        body = {
            key: value for key, value in args.body.items() if key not in origins.ASKED
        }
        body |= {origins.KEY: origins.of(body), "g": sig_id or group_of(body)}
        if body.get("type") == "view_submission":  # that form is closing
            del body["type"], body["view"]
        body |= {**request, "is_replayed": True}
        replayed = copy.copy(args)
        replayed.body = body
        replayed.context["help"] = self.help
        if command := self.commands.get(str(body.get("command"))):
            command(replayed)
        for action in body.get("actions") or ():
            if handler := self.actions.get(str(action.get("action_id"))):
                handler(replayed)
        if handler := self.shortcuts.get(str(body.get("callback_id"))):
            handler(replayed)
        if handler := self.views.get(request.get("view", {}).get("callback_id")):
            handler(replayed)
            replayed.context["after_ack"]()

    def subcommand(self, command: str, *words: str, handler: SubcommandHandler) -> None:
        """Register sub-commands of a slash command; "" is the bare command."""
        slash_command = self.command(command)
        for word in words:
            if word in slash_command.subcommands:
                raise ValueError(f"{command} {word} is registered twice")
            slash_command.subcommands[word] = handler

    def action(self, action_id: str, *, handler: BoltHandler) -> None:
        """Register a button or another element."""
        self.actions[action_id] = guard_button_value(handler)

    def view(
        self,
        callback_id: str,
        *,
        on_submit: BoltHandler,
        after_ack: BoltHandler | None = None,
    ) -> None:
        """Register a modal's submission handler."""
        self.views[callback_id] = on_submit
        if after_ack:
            self.follow_ups[callback_id] = self._with_home_refresh(guarded(after_ack))

    def closed(self, callback_id: str, handler: BoltHandler) -> None:
        """Register the handler for a modal that was closed without submitting it."""
        run = guarded(self._prepared(handler))
        self.app.view_closed(callback_id)(ack=_acknowledge, lazy=[run])

    def event(self, name: str, *, handler: BoltHandler) -> None:
        """Register an event handler; it must be idempotent, as Slack may redeliver."""
        run = _log_errors(self._prepared(handler, name))
        if name in {"message", "app_mention"}:
            self.app.event(name, [self._is_paste])(_before_ack(run))
        self.app.event(name)(ack=_acknowledge, lazy=[run])

    def _is_paste(self, body: Mapping[str, Any]) -> bool:
        return any(detects(body) for detects in self.paste_detectors)

    def kind_of(self, file: SharedFile) -> FileKind:
        """Return the kind of a file or pasted text."""
        return next(kind for kind in self.files if kind.matches(file.data))

    def command(self, name: str) -> SlashCommand:
        """Return a slash command, creating it on first use."""
        return self.commands.setdefault(
            name, SlashCommand(name, self.permissions_of, self.help)
        )

    def _prepared(self, handler: BoltHandler, name: str = "") -> BoltHandler:
        """Time a handler, give its request the help, and refuse a lost one."""

        def run(args: Args) -> None:
            args.context["help"] = self.help  # labels the buttons of an error
            with self.metrics.time_request(name or _handler_name(args.body)):
                lost_requests.require_current(args)
                handler(args)

        return run

    def _with_follow_up(self, handler: BoltHandler) -> BoltHandler:
        """Schedule a submission's follow-up; a lazy listener would copy the payload."""
        pool = self.app.listener_runner.listener_executor

        def follow(args: Args) -> None:
            self.metrics.in_flight.yield_to_requests()
            _dispatcher(self.follow_ups)(args)

        def run(args: Args) -> None:
            try:
                handler(args)
            finally:
                with suppress(RuntimeError):  # shutting down; the input is saved
                    pool.submit(_log_errors(follow), args)

        return run

    def _with_home_refresh(self, handler: BoltHandler) -> BoltHandler:
        """Republish the Home tab with the result of a click or form started there."""

        def run(args: Args) -> None:
            handler(args)
            args.context["home_shown"] = True
            notice = str(args.context.get("home_notice") or "")
            if is_on_home(args.body) or notice:
                for show in self.homes:
                    show(args, notice)

        return run

    def _with_setup_offer(self, handler: BoltHandler) -> BoltHandler:
        """Offer to set up a group if a command needs one and the channel has none."""

        def run(args: Args) -> None:
            try:
                handler(args)
            except NoGroupError:
                if not any(offer(args) for offer in self.setup_offers):
                    raise

        return run

    def _with_onboarding(self, handler: BoltHandler) -> BoltHandler:
        """Onboard a new user first if the handler needs to know the caller."""

        def run(args: Args) -> None:
            try:
                handler(args)
            except NewcomerError as newcomer:
                for welcome in self.welcomes:
                    welcome(args, newcomer)

        return run


def _handler_name(body: Mapping[str, Any]) -> str:
    """Return the name under which a request's handler is registered."""
    if body.get("type") == "block_suggestion" and body["action_id"].startswith(VALUE):
        return VALUE  # forms add a suffix when Slack must forget an input's contents
    (source, *_) = body.get("actions") or [body]
    names = (source.get(name) for name in ("command", "action_id", "callback_id"))
    return str(next(filter(None, names), None) or body["view"]["callback_id"])


def _matcher(handlers: Mapping[str, BoltHandler]) -> list[Callable[..., bool]]:
    return [lambda body: _handler_name(body) in handlers]


def _dispatcher(handlers: Mapping[str, BoltHandler]) -> BoltHandler:
    """Return a handler that dispatches by name and ignores unknown names."""

    def run(args: Args) -> None:
        if handler := handlers.get(_handler_name(args.body)):
            handler(args)

    return run


def _acknowledge(args: Args) -> None:
    args.ack()


def _before_ack(handler: BoltHandler) -> BoltHandler:
    def run(args: Args) -> None:
        handler(args)
        args.ack()

    return run


def _with_origin_on_ack(handler: BoltHandler) -> Callable[[Args], None]:
    """Wrap a handler that acknowledges, so that the next modal keeps the thread."""

    def run(args: Args) -> None:
        ack = args.ack

        def acknowledge(**response: Any) -> BoltResponse:
            if "view" in response:
                response["view"] = stamped(
                    args, with_origin(args.body, response["view"])
                )
            return ack(**response)

        args.ack = acknowledge  # type: ignore[assignment]  # called the same way
        handler(args)

    return run


def _log_errors(handler: BoltHandler) -> BoltHandler:
    """Wrap a background handler: failures are logged, without user text."""

    def run(args: Args) -> None:
        event: dict[str, Any] = args.body.get("event") or args.body
        try:
            handler(args)
        except ConvenorError as error:
            kind = type(error).__name__
            logger.info("Ignored %s: %s", event.get("type"), kind)
        except Exception:
            # No one is waiting for a reply, so it can only be logged.
            logger.exception("The event %s failed.", event.get("type"))

    return run
