"""Binds listeners so that each acknowledges at once and no error is lost."""

import copy
import logging
import re
from collections.abc import Callable, Collection, Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Any

from slack_bolt import App, Args, BoltResponse

from bot.domain.content import ContentKind, is_content
from bot.domain.errors import ConvenorError
from bot.domain.permissions import Permission
from bot.domain.text import decode_slack
from bot.meter import Meter
from bot.services.callers import Caller
from bot.slack_files import SharedFile
from handlers.callers import NewcomerError
from handlers.errors import Work, guarded, in_place, readable, tell
from handlers.memory import channel_of, is_on_home
from templates import help as helps

logger = logging.getLogger(__name__)
# What follows a word of a command: `/practice show P-7` gives "P-7".
Answer = Callable[[Args, str], None]
# What is done with a file, and who gave it to the bot.
Receive = Callable[[Args, Caller, SharedFile], None]
# The same for content that has been classified, with its readable text.
ReceiveText = Callable[[Args, Caller, SharedFile, str], None]
# What the sender may do, without asking Slack; None for somebody unknown.
Rights = Callable[[Args], Collection[Permission] | None]
Welcome = Callable[[Args, NewcomerError], None]
# Shows somebody their Home, with what a press came to; empty: nothing to say.
Home = Callable[[Args, str], None]
# What is kept of a request that is done again once somebody has come in.
_ASKED = ("command", "text", "type", "actions", "container")
_ASKED_BY_SHORTCUT = ("callback_id", "message")
# What belongs to the request of now: who acts, and where a modal can be shown.
_OF_NOW = ("user", "user_id", "team", "team_id", "trigger_id", "waiting_view")


ANYTHING = re.compile(r".*", re.DOTALL)
# After these words any text is something to look for.
_TAKES_ANY_TEXT = {"search", "find"}
_NUMBER, _START = re.compile(r"\b[A-Za-z]-\d"), 20


def _asks_help(word: str, rest: str) -> bool:
    return rest.strip().lower() == "help" and word.lower() not in _TAKES_ANY_TEXT


def _is_pasted(word: str, typed: str) -> bool:
    """Whether it is a text such as "Review of medication…", not a typed command."""
    return word.istitle() and is_content(typed) and not _NUMBER.search(typed[:_START])


@dataclass(slots=True)
class Command:
    """What a slash command understands: words, and what to do with other text.

    With ``takes_pasted_text`` a long text is other text whichever word it starts with.
    """

    name: str
    rights: Rights
    words: dict[str, Answer] = field(default_factory=dict)
    otherwise: Answer | None = None
    takes_pasted_text: bool = False

    def __call__(self, args: Args) -> None:
        """Do what the typed word asks; an unknown word is answered by the help."""
        typed = decode_slack(str(args.body.get("text") or "")).strip()
        word, rest, *_ = (*typed.split(maxsplit=1), "", "")
        about = word.lower() if _asks_help(word, rest) else None
        if self.otherwise and self.takes_pasted_text and _is_pasted(word, typed):
            self.otherwise(args, typed)
        elif about in self.words:
            tell(args, helps.show(self.name, self.rights(args), word=about))
        elif word.lower() in self.words:
            self.words[word.lower()](args, rest.strip())
        elif word.lower() in {"", "help"}:
            tell(args, helps.short(self.name, self.rights(args)))
        elif self.otherwise is not None:
            self.otherwise(args, typed)
        else:
            tell(args, helps.unknown(self.name, word))


@dataclass(frozen=True, slots=True)
class FileKind:
    """A kind of file that people send to the bot; ``command`` is its other way in."""

    command: str
    is_it: Callable[[bytes], bool]
    then: Receive


@dataclass(frozen=True, slots=True)
class Listeners:
    """The work of all features, by the names under which ``Asking`` has bound it.

    ``then`` runs after the acknowledgement, in the pool; ``take`` runs before it,
    commits, and acknowledges itself. Bolt has one listener of each kind, which finds
    the work by its name: it would ask hundreds of listeners in turn at each request.
    """

    app: App
    rights: Rights
    meter: Meter = field(default_factory=Meter)
    commands: dict[str, Command] = field(default_factory=dict)
    actions: dict[str, Work] = field(default_factory=dict)
    shortcuts: dict[str, Work] = field(default_factory=dict)
    views: dict[str, Work] = field(default_factory=dict)
    followed: dict[str, Work] = field(default_factory=dict)
    menus: dict[str, Work] = field(default_factory=dict)
    welcomes: list[Welcome] = field(default_factory=list)
    homes: list[Home] = field(default_factory=list)
    files: list[FileKind] = field(default_factory=list)
    contents: dict[ContentKind, ReceiveText] = field(default_factory=dict)

    def __post_init__(self) -> None:
        """Take from Bolt whatever is bound under a name."""
        app, command = self.app, self._welcoming(self._timed(_each(self.commands)))
        app.command(ANYTHING, _one_of(self.commands))(
            ack=_acknowledge, lazy=[guarded(command)]
        )
        press = guarded(readable(self._welcoming(self._timed(_each(self.actions)))))
        app.action(ANYTHING, _one_of(self.actions))(
            ack=_acknowledge, lazy=[self._on_screen(press)]
        )
        shortcut = guarded(self._welcoming(self._timed(_each(self.shortcuts))))
        app.shortcut(ANYTHING, _one_of(self.shortcuts))(
            ack=_acknowledge, lazy=[shortcut]
        )
        take = _with_args(self._timed(_each(self.views)))
        app.view(ANYTHING, _one_of(self.views))(ack=self._following(take), lazy=[])
        app.options(ANYTHING, _one_of(self.menus))(
            ack=_with_args(self._timed(_each(self.menus))), lazy=[]
        )

    def again(
        self, args: Args, asked: Mapping[str, Any], *, channel: str | None = None
    ) -> None:
        """Do what somebody asked before they came in, with the trigger of now.

        ``channel`` is where it is done, when not where this request comes from.
        """
        body = dict(asked)
        for name in _OF_NOW:
            body[name] = args.body.get(name)
        body["channel_id"] = channel or channel_of(args.body)
        later = copy.copy(args)
        later.body = body
        if command := self.commands.get(str(body.get("command"))):
            command(later)
        for action in body.get("actions") or ():
            if work := self.actions.get(str(action.get("action_id"))):
                work(later)
        if work := self.shortcuts.get(str(body.get("callback_id"))):
            work(later)

    def word(self, command: str, *words: str, then: Answer) -> None:
        """Bind words of a slash command; the word "" is the command alone."""
        known = self.command(command)
        for word in words:
            if word in known.words:
                raise ValueError(f"{command} {word} is bound twice")
            known.words[word] = then

    def action(self, action_id: str, *, then: Work) -> None:
        """Bind a button or another element."""
        self.actions[action_id] = then

    def view(self, callback_id: str, *, take: Work, then: Work | None = None) -> None:
        """Bind the submission of a modal."""
        self.views[callback_id] = take
        if then:
            self.followed[callback_id] = self._on_screen(guarded(then))

    def event(self, name: str, *, then: Work) -> None:
        """Bind an event; Slack may deliver it again, so ``then`` must not mind."""
        self.app.event(name)(ack=_acknowledge, lazy=[_logged(self._timed(then, name))])

    def kind_of(self, file: SharedFile) -> FileKind:
        """Return the kind of a file, or of a text that stands for one."""
        return next(each for each in self.files if each.is_it(file.data))

    def command(self, name: str) -> Command:
        """Return what a slash command understands so far."""
        return self.commands.setdefault(name, Command(name, self.rights))

    def _timed(self, work: Work, name: str = "") -> Work:
        def run(args: Args) -> None:
            with self.meter.request(name or _name(args.body)):
                work(args)

        return run

    def _following(self, take: Work) -> Work:
        """Begin what follows a form; for lazy work Bolt would copy all of it first."""
        pool = self.app.listener_runner.listener_executor

        def follow(args: Args) -> None:
            self.meter.in_flight.give_way()
            _each(self.followed)(args)

        def run(args: Args) -> None:
            try:
                take(args)
            finally:
                with suppress(RuntimeError):  # shutting down: it is saved all the same
                    pool.submit(_logged(follow), args)

        return run

    def _on_screen(self, work: Work) -> Work:
        """After a press on Home, or a form from there, show on Home what came of it."""

        def run(args: Args) -> None:
            work(args)
            args.context["home_shown"] = True
            notice = str(args.context.get("home_notice") or "")
            if is_on_home(args.body) or notice:
                for show in self.homes:
                    show(args, notice)

        return run

    def _welcoming(self, work: Work) -> Work:
        """Let somebody new come in first, where the work asks who they are."""

        def run(args: Args) -> None:
            try:
                work(args)
            except NewcomerError as newcomer:
                for welcome in self.welcomes:
                    welcome(args, newcomer)

        return run


def asked(args: Args) -> dict[str, Any]:
    """Return what somebody typed or pressed, to be done again later."""
    is_shortcut = "callback_id" in args.body
    names = (*_ASKED, *_ASKED_BY_SHORTCUT) if is_shortcut else _ASKED
    return {name: args.body[name] for name in names if name in args.body}


def _name(body: Mapping[str, Any]) -> str:
    """Return the name under which the work for a request is bound."""
    (asked, *_) = body.get("actions") or [body]
    names = (asked.get(name) for name in ("command", "action_id", "callback_id"))
    return str(next(filter(None, names), None) or body["view"]["callback_id"])


def _one_of(works: Mapping[str, Work]) -> list[Callable[..., bool]]:
    return [lambda body: _name(body) in works]


def _each(works: Mapping[str, Work]) -> Work:
    """Return what does the work of a request, if there is any."""

    def run(args: Args) -> None:
        if work := works.get(_name(args.body)):
            work(args)

    return run


def _acknowledge(args: Args) -> None:
    args.ack()


def _with_args(take: Work) -> Callable[[Args], None]:
    """Wrap work that acknowledges; the next step of a form knows the thread too."""

    def run(args: Args) -> None:
        ack = args.ack

        def acknowledge(**answer: Any) -> BoltResponse:
            if "view" in answer:
                answer["view"] = in_place(args.body, answer["view"])
            return ack(**answer)

        args.ack = acknowledge  # type: ignore[assignment]  # called the same way
        take(args)

    return run


def _logged(work: Work) -> Work:
    """Wrap work that nobody waits for: what fails is logged, without its text."""

    def run(args: Args) -> None:
        event: dict[str, Any] = args.body.get("event") or args.body
        try:
            work(args)
        except ConvenorError as error:
            kind = type(error).__name__
            logger.info("Nothing was done about %s: %s", event.get("type"), kind)
        except Exception:
            # Nobody waits for an answer; the log is the only place.
            logger.exception("The event %s failed.", event.get("type"))

    return run
