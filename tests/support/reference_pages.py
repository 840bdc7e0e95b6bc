"""Generate the lists of commands and roles in the manual and the manifests."""

import json
from collections import defaultdict

from bot.domain.common.permissions import Permission, Role
from bot.features.registry import HELP
from templates.group.labels import ROLES

_GENERATED = '<!-- Generated: UPDATE_GOLDEN=1 make test ARGS="-k docs" -->'
_COMMANDS = """\
# Slack commands

In Slack, add `help` to a command to see what [your role](roles.md) can use.

- Everyday words work too, such as `add`, `view`, `edit`, `complete` and `generate`.
  `delete` asks before it withdraws or cancels anything.
- A number needs no letter, and may come first: `/action 3 done`. On its own, it shows
  the record.
- A filter needs no `list`: `/action overdue`, `/action for @Anna`.
- `/meeting schedule` fills in the form from details in any order:
  `Board first Tuesday of every month 10:00 CET 45 min`, and a link. `2:30` means 14:30;
  `02:30` and `2:30am` don't. A series can have a break: `except in July and August`.
  The form quotes any date or time that it hasn't used.
- `/meeting move M-4 from 15:00 to 16:00` changes the start and keeps the duration.
- You can write a sentence: `/whitepaper what is missing`. If it's unclear, you get up
  to three choices. After `/action` and `/decision`, a statement describes a new one.
- `/meeting reminders 1 day before` opens the series with those reminders.
"""
_ROLES = """\
# Roles and permissions

The chair or secretariat assigns roles with `/sig members change`. An alternate is a
cluster's second person, with the same rights as a member. Someone who chose their own
cluster acts for it only [once confirmed](../SECURITY.md).

Guests are limited to their invitation: its meetings, its last day, and whether it
allows sharing practices. They can read their own practices and accepted public ones.
Rejected and withdrawn practices are visible to their authors, editors, the chair and
the secretariat; those returned for changes, to reviewers too. Members can write only
the sections assigned to them or their cluster.
"""
# What members need most often; `help` makes five.
HINTS = {
    "/practice": ("a description or link", "list", "search", "mine"),
    "/sig": ("status", "search", "members", "deadlines"),
    "/meeting": ("next", "agenda", "minutes", "schedule"),
    "/decision": ("the decision", "list", "show"),
    "/action": ("@someone task by 3 December", "mine", "list", "done"),
    "/whitepaper": ("status", "draft", "export", "recommend"),
}


def commands() -> str:
    """Return docs/commands.md."""
    parts = [_GENERATED, _COMMANDS.strip()]
    for command, lines in HELP.commands.items():
        parts.append(f"## {command}")
        parts.append("\n".join(f"- `{line.example}`: {line.does}" for line in lines))
    return "\n\n".join(parts) + "\n"


def with_usage_hints(manifest: str) -> str:
    """Return a manifest whose hints list the commonest subcommands."""
    for command in json.loads(manifest)["features"]["slash_commands"]:
        hint = f"[{' | '.join(HINTS[command['command']])} | help]"
        manifest = manifest.replace(command["usage_hint"], hint)
    return manifest


def roles() -> str:
    """Return docs/roles.md, with a section for each set of roles."""
    by_roles = defaultdict(list)
    for permission in Permission:
        by_roles[permission.roles].append(permission)
    parts = [_GENERATED, _ROLES.strip()]
    for allowed in sorted(by_roles, key=len, reverse=True):
        parts.append(f"## {_heading(allowed)}")
        parts.append("\n".join(f"- {permission}" for permission in by_roles[allowed]))
    return "\n\n".join(parts) + "\n"


def _heading(allowed: frozenset[Role]) -> str:
    excluded = set(Role) - allowed
    if not excluded:
        return "Everyone"
    if len(excluded) < len(allowed) - 1:
        return f"Everyone except: {_names(excluded)}"
    return f"Only: {_names(allowed)}"


def _names(roles: set[Role] | frozenset[Role]) -> str:
    return ", ".join(ROLES[role].lower() for role in Role if role in roles)
