"""The inputs of the set-up form, each with what was typed so far."""

from collections.abc import Iterable, Iterator

from slack_sdk.models.blocks import (
    ConversationFilter,
    ConversationSelectElement,
    InputBlock,
    Option,
)

from bot.domain.countries import COUNTRIES
from bot.domain.languages import LANGUAGES
from bot.domain.records import Clock, Count, Declared, Words, Zone
from bot.domain.setup import DECLARED, LICENCES, MAX_HOLIDAY_COUNTRIES, Typed
from templates import fields, forms, labels
from templates.options import COUNTRIES_BY_CONTINENT, LANGUAGES_BY_PLACE, Groups, option

ZONE = "sig_zone"
_SEARCH = "Type to search"
_NEW_LICENCE = (
    " If you change it, practices shared under another one stay out of the paper until "
    "their authors agree to the new one."
)
# What is typed travels in the wizard until its last step, so it has to leave room.
_FIRST_OBJECTIVES = 1500


def asking(names: Iterable[str], typed: Typed, *, is_new: bool) -> Iterator[InputBlock]:
    """Yield the inputs of these settings, each with what was typed so far."""
    for name in names:
        if name == "holiday_countries":
            yield from _holidays(typed.get(name) or ())
        elif name == "chairs_channel_id":
            yield _private_channel(text_of(typed, name))
        elif name in {"licence", "language"}:
            yield _menu(DECLARED[name], text_of(typed, name), is_new=is_new)
        else:
            yield _input(DECLARED[name], text_of(typed, name), is_new=is_new)


def _input(of: Declared, value: str, *, is_new: bool) -> InputBlock:
    name, label, hint = of.attribute, of.label.text, of.label.hint
    needed: forms.More = {"hint": hint, "required": True}
    match of.kind:
        case Count(low=low, high=high):
            return forms.number(name, label, value, low=low, high=high, **needed)
        case Clock():
            return forms.time(name, label, value, **needed)
        case Zone():
            return zone(value, label=label, hint=hint or "")
        case Words(limit=limit):
            limit = _FIRST_OBJECTIVES if is_new else limit
            return fields.ask(
                of, value, limit=limit, hint=f"{hint} Up to {limit} characters."
            )
    return fields.ask(of, value, **needed)


def _menu(of: Declared, value: str, *, is_new: bool) -> InputBlock:
    """Ask for the licence or the language of the paper; what it has stays on offer."""
    name, label = of.attribute, of.label.text
    if name == "licence":
        words = {e: labels.LICENCES.get(e, e) for e in (*LICENCES, value) if e}
        hint = f"{of.label.hint}{'' if is_new else _NEW_LICENCE}"
        return fields.ask(
            of, value, words=words, placeholder=None, hint=hint, required=True
        )
    known: Groups = LANGUAGES_BY_PLACE
    if value and value not in LANGUAGES:
        known = {"As it is": {value: value}, **known}
    return forms.menu(name, label, known, value, placeholder=_SEARCH, required=True)


def _holidays(codes: Iterable[str]) -> list[InputBlock]:
    label = DECLARED["holiday_countries"].label
    return forms.many(
        "holiday_countries",
        label.text,
        COUNTRIES_BY_CONTINENT,
        [code for code in codes if code in COUNTRIES],
        placeholder=_SEARCH,
        most=MAX_HOLIDAY_COUNTRIES,
        hint=label.hint,
    )


def _private_channel(chosen: str) -> InputBlock:
    select = ConversationSelectElement(
        action_id=forms.VALUE,
        placeholder="Choose a private channel",
        initial_conversation=chosen or None,
        filter=ConversationFilter(
            include=["private"], exclude_external_shared_channels=True
        ),
    )
    return forms.field(
        "chairs_channel_id",
        "Private channel of those who lead",
        select,
        hint="For what is not for everybody yet. I have to be in it: type "
        "/invite @Convenor there first. Without one I write to each of you.",
    )


def zone(chosen: str, *, hint: str, label: str = "Time zone") -> InputBlock:
    """Return the menu of time zones, which is searched by the names of cities."""
    return forms.search(
        "zone",
        label,
        ZONE,
        zone_option(chosen) if chosen else None,
        placeholder="Type the name of a large city",
        least=1,
        hint=hint,
        required=True,
    )


def zone_option(zone: str) -> Option:
    """Return a time zone as an option."""
    return option(zone, zone.replace("_", " "))


def text_of(typed: Typed, name: str) -> str:
    """Return what was typed into a field."""
    value = typed.get(name)
    return value if isinstance(value, str) else ""
