"""Help for each command: what it does, with examples for the reader's role."""

from collections.abc import Collection, Mapping, Sequence
from difflib import get_close_matches

from bot.domain.permissions import TABLE, Permission, Role
from templates.help.lines import ACTION, DECISION, MEETING, SIG, Line
from templates.help.paper import PRACTICE, WHITEPAPER
from templates.messages import Post, blocks_of, button, packed, paragraph
from templates.text import mrkdwn

# The pages under docs/ list the same lines.
COMMANDS: Mapping[str, Sequence[Line]] = {
    "/practice": PRACTICE,
    "/sig": SIG,
    "/meeting": MEETING,
    "/decision": DECISION,
    "/action": ACTION,
    "/whitepaper": WHITEPAPER,
}
ALL = "help_all"
_FIRST = 5
# What anyone in the workspace can do: their first command makes them a member.
_GENERAL = frozenset(
    permission for permission, roles in TABLE.items() if Role.MEMBER in roles
)


def subcommands(command: str) -> tuple[str, ...]:
    words = (line.example.split()[1:2] for line in COMMANDS[command])
    return tuple(dict.fromkeys(word[0] for word in words if word))


def short(command: str, allowed: Collection[Permission] | None = None) -> Post:
    """Show the first commands that the reader can use, and a button for the rest."""
    lines = _lines(command, allowed)
    if len(lines) <= _FIRST + 1:
        return show(command, allowed)
    text = "\n".join(map(_said, lines[:_FIRST]))
    every = button("All commands", ALL, command)
    return paragraph(text, every)


def show(
    command: str,
    allowed: Collection[Permission] | None = None,
    *,
    word: str | None = None,
) -> Post:
    """List the commands that the reader can use, with examples.

    ``allowed`` is the reader's permissions in the group; with None (not a member yet)
    they see what members can do. ``word`` limits the list to one subcommand, unless the
    reader cannot use it.
    """
    shown = _lines(command, allowed)
    about = [line for line in shown if line.example.split()[1:2] == [word]]
    if about:
        return paragraph("\n".join(map(_said, about)))
    lines = list(map(_said, shown))
    if rest := _words_without(command, shown):
        lines.append(f"_For other roles: {', '.join(rest)}._")
    return Post(text="\n".join(lines), blocks=blocks_of(packed(lines)))


def nearest(command: str, word: str) -> str | None:
    """Return the subcommand that is closest to a mistyped word."""
    near = get_close_matches(word.lower(), subcommands(command), n=1, cutoff=0.5)
    return near[0] if near else None


def unknown(command: str, word: str) -> Post:
    """Reply to an unknown subcommand with the closest one and a pointer to the help."""
    near = nearest(command, word)
    text = f"I don't recognise `{command} {mrkdwn(word[:40])}`."
    if near:
        text += f" Did you mean `{command} {near}`?"
    text += f"\n`{command} help` lists the commands, with examples."
    return paragraph(text)


def _lines(command: str, allowed: Collection[Permission] | None) -> list[Line]:
    permissions = _GENERAL if allowed is None else allowed
    return [
        line
        for line in COMMANDS[command]
        if line.needs is None or line.needs in permissions
    ]


def _said(line: Line) -> str:
    return f"`{line.example}` — {line.does}"


def _words_without(command: str, shown: Sequence[Line]) -> list[str]:
    """Return the subcommands that none of these lines mentions."""
    mentioned = {line.example.split()[1] for line in shown if " " in line.example}
    return [f"`{word}`" for word in subcommands(command) if word not in mentioned]
