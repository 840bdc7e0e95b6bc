"""Stand-ins for what the declarations of commands have replaced."""

import re
from collections.abc import Callable, Collection, Mapping, Sequence
from datetime import date
from functools import cache, partial
from typing import Any

from slack_sdk.models.blocks import ButtonElement

from bot.domain.common.permissions import Role
from bot.domain.scheduling.typed_details import read_details
from bot.features import registry
from bot.features.base import Feature
from bot.features.command import Command
from bot.intents import recognition
from bot.intents.catalogue import Catalogue, Intent
from bot.intents.choices import Invocation, Recognition
from bot.intents.context import Context, Slots
from bot.intents.slot_filling import read_slots
from bot.slack.router import Router
from templates.common import buttons
from templates.common.help import HelpLine

Commands = Mapping[str, Collection[str]]
# Their package's ``register`` never included these.
_REGISTERED_SEPARATELY = {"handlers.practices.images", "handlers.practices.reviews"}
_RECOMMENDED = re.compile(
    r"(?<![^\s`(])/(?:action|decision|meeting|practice|sig|whitepaper) [a-z]+"
    r"(?: (?:all|cancelled|list|past|(?:[A-Z]-)?\d+))?"
    r"(?=[.,;)`]|$| (?:to|and|or|for|before)\b| \()"
)
SLASH_COMMANDS = {name.removeprefix("/"): name for name in registry.COMMANDS}


class _RegisterFunctions:
    """Gives the former ``register`` of a handler module or package, by its name."""

    def __getitem__(self, module: str) -> Callable[[Router], None]:
        return _register_function(module)


REGISTER = _RegisterFunctions()


@cache
def _register_function(module: str) -> Callable[[Router], None]:
    return partial(_register, module)


def _register(module: str, on: Router) -> None:
    for command in registry.DECLARED_COMMANDS:
        if command.handler and _is_defined_in(module, command.handler):
            command.bind(on)
    for feature in registry.FEATURES:
        for bind in feature.listeners:
            if _is_defined_in(module, bind):
                bind(on)


def _is_defined_in(module: str, function: Callable[..., object]) -> bool:
    home = getattr(function, "func", function).__module__
    if home in _REGISTERED_SEPARATELY:
        return home == module
    return module in {home, home.rpartition(".")[0]}


def init_feature_with_help(*args: Any, **fields: Any) -> None:
    commands = [_command_of(line) for line in fields.pop("help")]
    Feature.__init__(*args, commands=commands, **fields)


def _command_of(line: HelpLine) -> Command:
    return Command(line.example, help=line.does, needs=line.needs, rank=line.rank)


def recognise(
    text: str, commands: Commands, context: Context | None = None
) -> Recognition:
    return recognition.recognise(text, Catalogue(registry.INTENTS, commands), context)


def wanted(text: str, commands: Commands) -> Sequence[Invocation]:
    result = recognise(text, commands)
    invocations = tuple(choice.invocation for choice in result.choices)
    if result.is_sure or len(invocations) > 1:
        return invocations
    return tuple(each._replace(asks_first=True) for each in invocations)


def complete(
    intent: Intent, line: str, context: Context | None
) -> tuple[Intent, Slots]:
    name, slots = read_slots(intent, line, context)
    return registry.INTENTS[name], slots


def next_steps(message: str, *, sig_id: int, role: Role) -> list[ButtonElement]:
    unquoted = re.sub("“.*”", "", message, flags=re.DOTALL)
    commands = dict.fromkeys(_RECOMMENDED.findall(unquoted))
    return buttons.for_next_steps(commands, registry.HELP, sig_id=sig_id, role=role)


def prefill_schedule(text: str, *, today: date, zone: str) -> dict[str, str]:
    return read_details(text, today=today, zone=zone).values


def starts_task(word: str, rest: str) -> bool:
    """Whether a subcommand word is being used as the first verb of a task."""
    return any(
        word in wording.words.split(", ")
        and re.match(wording.then, rest.strip(), re.IGNORECASE)
        for command in registry.DECLARED_COMMANDS
        for wording in command.wordings
        if command.words == "/action" and wording.is_free_text
    )


def is_action_reference(line: str) -> bool:
    """Whether the line consists only of an action reference."""
    return bool(re.fullmatch(r"(?i)A-[0-9]{1,9}", line.strip()))
