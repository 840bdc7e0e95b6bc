"""Help for each command: what it does, with examples for the reader's role."""

from collections.abc import Collection, Mapping, Sequence
from difflib import get_close_matches

from bot.domain.common.permissions import TABLE, Permission, Role
from templates.common.help.group import ACTION, DECISION, MEETING, SIG, HelpLine
from templates.common.help.paper import PRACTICE, WHITEPAPER
from templates.common.messages import Post, blocks_of, button, pack_lines, paragraph
from templates.common.text import mrkdwn

# The pages under docs/ list the same lines.
COMMANDS: Mapping[str, Sequence[HelpLine]] = {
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
    lines = _allowed_lines(command, allowed)
    if len(lines) <= _FIRST + 1:
        return show(command, allowed)
    text = "\n".join(map(_format_line, lines[:_FIRST]))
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
    shown = _allowed_lines(command, allowed)
    about = [line for line in shown if line.example.split()[1:2] == [word]]
    if about:
        return paragraph("\n".join(map(_format_line, about)))
    lines = list(map(_format_line, shown))
    if rest := _unlisted_subcommands(command, shown):
        lines.append(f"_For other roles: {', '.join(rest)}._")
    return Post(text="\n".join(lines), blocks=blocks_of(pack_lines(lines)))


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


def _allowed_lines(
    command: str, allowed: Collection[Permission] | None
) -> list[HelpLine]:
    permissions = _GENERAL if allowed is None else allowed
    return [
        line
        for line in COMMANDS[command]
        if line.needs is None or line.needs in permissions
    ]


def _format_line(line: HelpLine) -> str:
    return f"`{line.example}` — {line.does}"


def _unlisted_subcommands(command: str, lines: Sequence[HelpLine]) -> list[str]:
    """Return the subcommands that none of these lines mentions."""
    mentioned = {line.example.split()[1] for line in lines if " " in line.example}
    return [f"`{word}`" for word in subcommands(command) if word not in mentioned]
