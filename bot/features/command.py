"""The declaration of a command, from which routing and help follow."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import KW_ONLY, dataclass

from bot.domain.common import command_words as say
from bot.domain.common.command_lines import Route
from bot.domain.common.command_words import Takes, Wording
from bot.domain.common.permissions import Permission
from bot.intents.catalogue import Effect, Intent, IntentSpec
from bot.services.group.unit_of_work import permission_of
from bot.slack.router import AvailabilityCheck, CommandHandler, Router
from templates.common.help import UNRANKED, HelpLine, subcommand_of, with_roles

# The everyday words for a third word, as in `/sig clusters add`.
_VERBS = {
    "add": say.CREATE,
    "edit": say.CHANGE,
    "remove": say.REMOVE,
    "show": say.SHOW,
}


@dataclass(frozen=True, slots=True)
class Command:
    """One way to use a slash command.

    Attributes:
        words: The slash command and its fixed words, such as ``/action done``.
        example: Arguments to show in the help, such as ``A-13``.
        handler: Gets the text after the subcommand, which is the second word. Further
            uses of that subcommand, such as ``/sig offer list``, are declared without
            one. So is a register, which binds its own name.
        aliases: Other names for the subcommand.
        takes: What the handler reads. A record's number is passed first, as ``A-13``.
        wordings: What else people type for it; the help does not list these.
        anybody: Whether people outside the group reach the handler too.
        fallback: For a bare command, gets any text that starts with no subcommand.
        takes_pasted_text: Whether a long text goes to the fallback, whatever its first
            word.
        use_case: What it runs. Its permission decides who is offered the command.
        needs: That permission, if the use case checks it only once it has the record.
        help: What it does, as the help lists it; the roles are added.
        rank: Its position in the short help.
        button: Its label as an error's next step. Give one only to a command that
            shows something or opens a form: the button runs it without a confirmation.
        intents: The requests in plain words that lead to it.
        check: Raises if it cannot be run now, so that such a request is not offered it.
    """

    words: str
    example: str = ""
    _: KW_ONLY
    handler: CommandHandler | None = None
    aliases: Sequence[str] = ()
    takes: Takes = Takes.TEXT
    wordings: Sequence[Wording] = ()
    anybody: bool = False
    fallback: CommandHandler | None = None
    takes_pasted_text: bool = False
    use_case: Callable[..., object] | None = None
    needs: Permission | None = None
    help: str = ""
    rank: int = UNRANKED
    button: str = ""
    intents: Sequence[IntentSpec] = ()
    check: AvailabilityCheck | None = None

    @property
    def slash_command(self) -> str:
        return self.words.split()[0]

    @property
    def subcommand(self) -> str:
        return subcommand_of(self.words)

    @property
    def permission(self) -> Permission | None:
        if self.needs or self.use_case is None:
            return self.needs
        return permission_of(self.use_case)

    @property
    def help_line(self) -> HelpLine:
        return HelpLine(
            example=f"{self.words} {self.example}".strip(),
            does=with_roles(self.help, self.permission),
            needs=self.permission,
            rank=self.rank,
            button=self.button,
        )

    def catalogue_entries(self) -> Iterator[Intent]:
        """Yield its intents, each with a name and a whole command line."""
        for spec in self.intents:
            line = f"{self.words} {spec.arguments}"
            yield Intent(spec.name or self.words, line, spec.label, spec.effect)

    def routes(self) -> Iterator[Route]:
        """Yield its wordings, and those that follow from its name."""
        name = self.subcommand
        fixed = " ".join(self.words.split()[2:])
        wordings = [*self.wordings]
        if self.handler and name:
            wordings.append(Wording(name))
        if fixed in _VERBS:
            for verb in _VERBS[fixed].split(", "):
                phrases = f"{name} {verb}, {verb} {name.removesuffix('s')}"
                wordings.append(Wording(phrases, then="." if fixed == "show" else ""))
        elif self.intents and self.intents[0].effect is Effect.READS and not fixed:
            verbs = say.SHOW if name == "mine" else f"{say.SHOW}, {say.LIST}"
            wordings.append(Wording(name, after=verbs))
        for wording in wordings:
            yield Route(name, self.takes, wording._replace(adds=wording.adds or fixed))

    def bind(self, on: Router) -> None:
        """Route the command to its handlers."""
        name = self.slash_command
        if self.handler:
            words = (self.subcommand, *self.aliases)
            on.subcommand(name, *words, handler=self.handler, anybody=self.anybody)
        for route in self.routes():
            on.listeners.command(name).grammar.add(route)
        if self.fallback:
            on.fallback(name, self.fallback, anybody=self.anybody)
        if self.takes_pasted_text:
            on.listeners.command(name).takes_pasted_text = True
        if self.check:
            on.listeners.command(name).checks[self.subcommand] = self.check
