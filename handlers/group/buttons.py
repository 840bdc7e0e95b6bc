"""Buttons that name their group, so that they work outside its channel."""

from typing import Protocol, TypeVar

from bot.slack.router import Request
from templates.common.button_values import Parsable


class _NamesGroup(Parsable, Protocol):
    @property
    def sig_id(self) -> int: ...


V = TypeVar("V", bound=_NamesGroup)


def group_button(request: Request, kind: type[V]) -> tuple[Request, V]:
    """Return the request in the pressed button's group, and the button's value."""
    value = request.value_as(kind)
    return request.for_group(value.sig_id), value
