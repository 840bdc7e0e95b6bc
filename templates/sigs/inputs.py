"""The inputs of the set-up form, each with what was typed so far."""

from collections.abc import Iterable

from slack_sdk.models.blocks import (
    ConversationFilter,
    ConversationSelectElement,
    InputBlock,
    Option,
)

from bot.domain.countries import COUNTRIES
from bot.domain.languages import LANGUAGES
from bot.domain.setup import (
    HIGHEST_PERCENT,
    LICENCES,
    MAX_CLUSTERS,
    MAX_HOLIDAY_COUNTRIES,
    NAME_LIMIT,
    USUAL_CLUSTERS,
    Typed,
)
from templates import forms, labels
from templates.options import COUNTRIES_BY_CONTINENT, LANGUAGES_BY_PLACE, Groups, option

ZONE = "sig_zone"
_SEARCH = "Type to search"
_LOW, _HIGH = USUAL_CLUSTERS


def step_1(typed: Typed, *, longest: int) -> list[InputBlock]:
    """Ask what the group is called and what it is for."""
    return [
        forms.text(
            "name",
            "Name of the group",
            _text(typed, "name"),
            limit=NAME_LIMIT,
            hint="As the white paper should print it, for example: Digitalisation SIG.",
            required=True,
        ),
        forms.text(
            "objectives",
            "What is the group for?",
            _text(typed, "objectives"),
            limit=longest,
            lines=True,
            hint="A few sentences; they open the white paper. Earlier texts are kept "
            f"with their day. Up to {longest} characters.",
        ),
    ]


def step_2(typed: Typed, *, is_new: bool) -> list[InputBlock]:
    """Ask for the licence and language of the paper, and the size of the group."""
    licence, language = _text(typed, "licence"), _text(typed, "language")
    known = dict.fromkeys((*LICENCES, *([licence] if licence else [])))
    hint = "Authors agree to it when they share a practice."
    if not is_new:
        hint += (
            " If you change it, practices shared under another one stay out of the "
            "paper until their authors agree to the new one."
        )
    languages: Groups = LANGUAGES_BY_PLACE
    if language and language not in LANGUAGES:
        languages = {"As it is": {language: language}, **languages}
    return [
        forms.menu(
            "licence",
            "Licence of the white paper",
            {each: labels.LICENCES.get(each, each) for each in known},
            licence,
            placeholder=None,
            hint=hint,
            required=True,
        ),
        forms.menu(
            "language",
            "Language of the white paper",
            languages,
            language,
            placeholder=_SEARCH,
            required=True,
        ),
        _number(typed, "min_clusters", "Clusters you expect: at least"),
        _number(
            typed,
            "max_clusters",
            "Clusters you expect: at most",
            hint=f"Most groups have {_LOW} to {_HIGH}. Other numbers are fine too.",
        ),
        _number(
            typed,
            "quorum_percent",
            "Quorum: percent of the clusters",
            hint="So many have to be there for a decision to count; each cluster has "
            "one voice, however many of its people come.",
            highest=HIGHEST_PERCENT,
        ),
    ]


def step_3(typed: Typed) -> list[InputBlock]:
    """Ask for what is about time."""
    holidays = typed.get("holiday_countries") or ()
    return [
        zone(
            _text(typed, "zone"),
            label="Home time zone",
            hint="Meetings keep their time on the clocks of this place, in summer and "
            "in winter.",
        ),
        *forms.many(
            "holiday_countries",
            "Public holidays to avoid",
            COUNTRIES_BY_CONTINENT,
            [code for code in holidays if code in COUNTRIES],
            placeholder=_SEARCH,
            most=MAX_HOLIDAY_COUNTRIES,
            hint="The countries of your members: no meeting is planned on their "
            "public holidays.",
        ),
        forms.time(
            "quiet_from", "Quiet hours: from", _text(typed, "quiet_from"), required=True
        ),
        forms.time(
            "quiet_until",
            "Quiet hours: until",
            _text(typed, "quiet_until"),
            hint="In everybody's own time zone; private reminders wait until then. "
            "The same time twice: no quiet hours.",
            required=True,
        ),
    ]


def step_4(typed: Typed) -> list[InputBlock]:
    """Ask for the private channel of those who lead."""
    select = ConversationSelectElement(
        action_id=forms.VALUE,
        placeholder="Choose a private channel",
        initial_conversation=_text(typed, "chairs_channel_id") or None,
        filter=ConversationFilter(
            include=["private"], exclude_external_shared_channels=True
        ),
    )
    return [
        forms.field(
            "chairs_channel_id",
            "Private channel of those who lead",
            select,
            hint="For what is not for everybody yet. I have to be in it: type "
            "/invite @Convenor there first. Without one I write to each of you.",
        )
    ]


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


def zone_options(zones: Iterable[str]) -> list[Option]:
    """Return the zones found as options."""
    return [zone_option(zone) for zone in zones]


def zone_option(zone: str) -> Option:
    """Return a time zone as an option."""
    return option(zone, zone.replace("_", " "))


def _number(
    typed: Typed,
    name: str,
    label: str,
    *,
    hint: str | None = None,
    highest: int = MAX_CLUSTERS,
) -> InputBlock:
    value = _text(typed, name)
    return forms.number(
        name, label, value, low=1, high=highest, hint=hint, required=True
    )


def _text(typed: Typed, name: str) -> str:
    value = typed.get(name)
    return value if isinstance(value, str) else ""
