"""Buttons that name their group, so that they work outside its channel."""

from contextlib import suppress
from typing import Protocol

from bot.domain.common.errors import ConvenorError
from bot.services.group import members
from bot.slack.router import Request
from templates.common import buttons
from templates.common.button_values import Parsable


class _NamesGroup(Parsable, Protocol):
    @property
    def sig_id(self) -> int: ...


def group_button[V: _NamesGroup](request: Request, kind: type[V]) -> tuple[Request, V]:
    """Return the request in the pressed button's group, and the button's value."""
    value = request.value_as(kind)
    return request.for_group(value.sig_id), value


def useful_buttons(request: Request, command: str) -> list[buttons.Button]:
    """Return a command's three most useful buttons; only members get any."""
    with suppress(ConvenorError):
        if caller := members.find(request.deps.db, request.origin):
            lines = request.listeners.help.most_useful(command, caller.actor.role)
            return buttons.for_help_lines(lines, caller.sig.id)
    return []
