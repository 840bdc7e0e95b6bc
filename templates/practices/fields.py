"""The fields of a practice in its form: asked for and read as they are declared."""

from collections.abc import Callable, Iterable, Mapping
from typing import Any

from slack_sdk.models.blocks import Block

from bot.domain import records
from bot.domain.practices import FIELDS, FORMATTABLE, PracticeContent, read_links
from templates.practices import details, inputs
from templates.practices.inputs import Choices

# What is asked for in a way of its own.
_OWN: Mapping[str, Callable[[PracticeContent, Choices], Iterable[Block]]] = {
    "country": inputs.country,
    "cluster": inputs.cluster,
    "themes": inputs.themes,
    "language": details.language,
    "nuts": details.region,
    "target_groups": details.target_groups,
    "funding": details.money,
}


def asked(
    names: Iterable[str], content: PracticeContent, choices: Choices
) -> list[Block]:
    """Return the inputs of these fields, each with what is known so far."""
    return [
        block
        for name in names
        for block in (
            _OWN[name](content, choices)
            if name in _OWN
            else [inputs.asked(name, content)]
        )
    ]


def read(names: Iterable[str], typed: Mapping[str, Any]) -> dict[str, Any]:
    """Return what was typed and chosen; texts with formatting are read apart.

    Raises:
        InvalidInputError: an amount of money is none.
    """
    plain = (name for name in names if name in FIELDS and name not in FORMATTABLE)
    return {name: _read(name, typed) for name in plain}


def _read(name: str, typed: Mapping[str, Any]) -> Any:
    said, default = typed.get(name), FIELDS[name].default
    match FIELDS[name].kind:
        case records.Choice(of=of):
            return of(said) if said else default
        case records.Choices() | records.RefersAll():
            return tuple(said or ())
        case records.Count():
            return int(said) if said else None
        case records.Lines():
            return read_links(said or "")
        case records.Record():
            return details.read_money(typed)
    return said or "" if default == "" else (said or "").strip() or None
