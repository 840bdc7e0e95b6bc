"""Help for the slash commands, with examples for the reader's role."""

import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import NamedTuple

from slack_sdk.models.blocks import ButtonElement

from bot.domain.common.comparing.diff import suggestions
from bot.domain.common.permissions import TABLE, Permission, Role
from templates.common.messages import Post, blocks_of, button, pack_lines, paragraph
from templates.common.text import mrkdwn, truncate

ALL = "help_all"
_SHORT_LENGTH = 5
# It declares no button, because an error must not offer a step that posts something.
_MAIN_JOBS = {"/whitepaper draft": "Create draft"}
UNRANKED = 100
# What anyone in the workspace can do: their first command makes them a member.
_GENERAL = frozenset(
    permission for permission, roles in TABLE.items() if Role.MEMBER in roles
)
# The vice-chair may do what the chair may, except hand over.
_ROLE_NAMES = {
    Role.CHAIR: "chair",
    Role.SECRETARIAT: "secretariat",
    Role.EDITOR: "editors",
    Role.REVIEWER: "reviewers",
}
# The headings of the full help, in order. The first also takes what no other lists.
_TASKS = {
    "/practice": {
        "Share and edit": "",
        "Find and read": "list search show mine compare suggest export",
        "Review": "review accept reject reopen supersede themes difficulties",
    },
    "/meeting": {
        "Attend": "",
        "Schedule": "schedule move link cancel reopen remind reminders guests poll",
        "Take minutes": "start note attendance end minutes",
    },
    "/action": {
        "Add and find": "",
        "Report progress": "done start block unblock cancel reopen",
        "Change": "take assign due snooze link unlink reminders",
    },
    "/whitepaper": {
        "Draft and check": "",
        "Write": "title outline edit section import undo conflicts logo credit",
        "Recommend": "recommend recommendations amend reopen",
        "Comment": "comment comments position",
        "Publish": "export history diff publish withdraw",
    },
    "/sig": {
        "Keep up to date": "",
        "Your messages and data": "mail pause privacy leave",
        "Run the group": "setup members clusters themes handover report page",
        "Ask the clusters": "ask",
        "Networks, funding, offers and mergers": (
            "networks funding offer match contacts merge"
        ),
    },
}


class HelpLine(NamedTuple):
    """An example command, what it does, and the permission that it needs.

    A line with a ``rank`` is listed before the others, so the short help shows it.
    ``button`` labels the command where it is offered as an error's next step.
    """

    example: str
    does: str
    needs: Permission | None = None
    rank: int = UNRANKED
    button: str = ""


def with_roles(description: str, permission: Permission | None) -> str:
    """Add who may use a command, unless every member may."""
    if permission is None or permission in _GENERAL:
        return description
    names = [name for role, name in _ROLE_NAMES.items() if role in permission.roles]
    return f"{description} ({', '.join(names)})"


def not_used(text: str) -> str:
    """Quote the part of a command that had no effect, if any."""
    return f"I haven't used “{mrkdwn(truncate(text, 300))}”." if text else ""


class Help:
    """The help lines of all features, grouped by slash command."""

    def __init__(
        self, commands: Iterable[str] = (), lines: Iterable[HelpLine] = ()
    ) -> None:
        grouped: dict[str, list[HelpLine]] = {command: [] for command in commands}
        for line in sorted(lines, key=lambda line: line.rank):
            grouped[line.example.split()[0]].append(line)
        self.commands: Mapping[str, Sequence[HelpLine]] = {
            command: (*own, HelpLine(f"{command} help", "show this list"))
            for command, own in grouped.items()
        }

    def subcommands(self, command: str) -> tuple[str, ...]:
        words = map(_subcommand, self.commands.get(command, ()))
        return tuple(dict.fromkeys(filter(None, words)))

    def line_for(self, command_line: str) -> HelpLine:
        """Return the shortest line whose example starts most like a command line."""
        words = _without_numbers(command_line)
        lines = sorted(self.commands[words[0]], key=lambda line: len(line.example))
        return max(lines, key=lambda line: _common_length(line, words))

    def button_label(self, command_line: str, role: Role) -> str:
        """Return the label of a button for a command; empty if the role gets none."""
        line = self.line_for(command_line)
        is_declared = line.example.split()[:2] == command_line.split()[:2]
        is_allowed = line.needs is None or role in line.needs.roles
        return line.button if is_declared and is_allowed else ""

    def short(
        self, command: str, allowed: Collection[Permission] | None = None
    ) -> Post:
        """Show the first commands that the reader can use, and a button for more."""
        lines = self._allowed_lines(command, allowed)
        if len(lines) <= _SHORT_LENGTH + 1:
            return self.show(command, allowed)
        text = "\n".join(map(_format_line, lines[:_SHORT_LENGTH]))
        return paragraph(text, button("All commands", ALL, command))

    def show(
        self,
        command: str,
        allowed: Collection[Permission] | None = None,
        *,
        word: str | None = None,
    ) -> Post:
        """List the commands that the reader can use, with examples.

        ``allowed`` is the reader's permissions in the group; with None (not a member
        yet) they see what members can do. ``word`` limits the list to one subcommand,
        unless the reader cannot use it.
        """
        lines = self._allowed_lines(command, allowed)
        if matching := [line for line in lines if word and _subcommand(line) == word]:
            return paragraph("\n".join(map(_format_line, matching)))
        texts = _by_task(command, lines)
        listed = set(map(_subcommand, lines))
        others = [name for name in self.subcommands(command) if name not in listed]
        if others:
            texts.append(f"_For other roles: `{'`, `'.join(others)}`._")
        return Post(text="\n".join(texts), blocks=blocks_of(pack_lines(texts)))

    def most_useful(self, command: str, role: Role) -> list[HelpLine]:
        """Return the lines for a role that a button can run without arguments."""
        allowed = [permission for permission in TABLE if role in permission.roles]
        lines = self._allowed_lines(command, allowed)
        lines = [
            line._replace(button=_MAIN_JOBS.get(line.example, line.button))
            for line in lines
        ]
        lines = [line for line in lines if line.button and line.example.count(" ") == 1]
        # The chair is more likely to schedule a meeting than to read its agenda.
        return sorted(lines, key=lambda ln: (ln.rank == UNRANKED, ln.needs in _GENERAL))

    def nearest(self, command: str, word: str) -> str | None:
        """Return the subcommand that is closest to a mistyped word."""
        words = self.subcommands(command)
        return next(iter(suggestions(word.lower(), words, min_share=0.6)), None)

    def unknown(self, command: str, word: str, *buttons: ButtonElement) -> Post:
        """Reply to an unknown subcommand with the closest one and how to get help."""
        text = f"I don't recognise `{command} {mrkdwn(word[:40])}`."
        if closest := self.nearest(command, word):
            text += f" Did you mean `{command} {closest}`?"
        text += f"\n`{command} help` lists the commands, with examples."
        return paragraph(text, *buttons)

    def _allowed_lines(
        self, command: str, allowed: Collection[Permission] | None
    ) -> list[HelpLine]:
        permissions = _GENERAL if allowed is None else allowed
        return [
            line
            for line in self.commands.get(command, ())
            if line.needs is None or line.needs in permissions
        ]


def subcommand_of(command_line: str) -> str:
    """Return the second word; empty for a bare command."""
    words = command_line.split()
    return words[1] if len(words) > 1 else ""


def _subcommand(line: HelpLine) -> str:
    return subcommand_of(line.example)


def _without_numbers(command_line: str) -> list[str]:
    return re.sub(r"\d+", "#", command_line).split()


def _common_length(line: HelpLine, words: Sequence[str]) -> int:
    """Return how many of the words the line's example starts with."""
    length = 0
    for one, other in zip(_without_numbers(line.example), words, strict=False):
        if one != other:
            break
        length += 1
    return length


def _by_task(command: str, lines: Sequence[HelpLine]) -> list[str]:
    """Return the lines under the headings of their tasks, if the command has any."""
    tasks = _TASKS.get(command)
    if tasks is None:
        return list(map(_format_line, lines))
    first = next(iter(tasks))
    groups: dict[str, list[str]] = {task: [] for task in tasks}
    for line in lines:
        matches = (task for task in tasks if _subcommand(line) in tasks[task].split())
        groups[next(matches, first)].append(_format_line(line))
    texts = []
    for task, own in groups.items():
        texts += pack_lines([f"*{task}*", *own]) if own else []
    return texts


def _format_line(line: HelpLine) -> str:
    return f"`{line.example}` — {line.does}"
