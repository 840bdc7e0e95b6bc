"""The setup modal for a new group, and a modal for each section of its settings."""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from datetime import date
from typing import Annotated, Any

from slack_sdk.models.blocks import (
    ConversationFilter,
    ConversationSelectElement,
    InputBlock,
    Option,
)
from slack_sdk.models.views import View

from bot.domain.common.places.countries import COUNTRIES
from bot.domain.common.places.languages import LANGUAGES
from bot.domain.common.records import FieldSpec, IntegerField, LongText, TimeOfDay, Zone
from bot.domain.group.models import USUAL_CLUSTERS
from bot.domain.group.settings import (
    DECLARED,
    FIELDS,
    LICENCES,
    MAX_HOLIDAY_COUNTRIES,
    STEPS,
    SettingsValues,
    is_usual_size,
)
from templates.common import fields, forms
from templates.common.forms import ModalState, StateKey
from templates.common.messages import button, row
from templates.common.options import (
    option,
)
from templates.common.text import mrkdwn
from templates.common.words import long_date
from templates.group import labels as group_labels
from templates.group import privacy_notice

ZONE = "sig_zone"
_LICENCE_WARNING = (
    " If you change it, practices shared under another licence will be left out of "
    "the white paper until their authors agree to the new one."
)


def setting_inputs(
    names: Iterable[str], values: SettingsValues
) -> Iterator[InputBlock]:
    """Yield the inputs for the named settings, prefilled from ``values``."""
    for name in names:
        if name == "holiday_countries":
            yield _holidays(values.get(name) or ())
        elif name == "chairs_channel_id":
            yield _private_channel(text_of(values, name))
        elif name in {"licence", "language"}:
            yield _menu(DECLARED[name], text_of(values, name))
        else:
            yield _input(DECLARED[name], text_of(values, name))


def _input(spec: FieldSpec, value: str) -> InputBlock:
    name = spec.attribute
    label = spec.label.text
    hint = spec.label.hint
    options: forms.InputOptions = {"hint": hint, "required": True}
    match spec.kind:
        case IntegerField(low=low, high=high):
            return forms.number(name, label, value, low=low, high=high, **options)
        case TimeOfDay():
            return forms.time_picker(name, label, value, **options)
        case Zone():
            return zone(value, label=label, hint=hint or "")
        case LongText(limit=limit):
            return fields.input_for(
                spec, value, hint=f"{hint} Up to {limit} characters."
            )
    return fields.input_for(spec, value, **options)


def _menu(spec: FieldSpec, value: str) -> InputBlock:
    """Return the licence or language menu, always including the current value."""
    name = spec.attribute
    label = spec.label.text
    if name == "licence":
        labels = {
            key: group_labels.LICENCES.get(key, key)
            for key in (*LICENCES, value)
            if key
        }
        hint = f"{spec.label.hint}{_LICENCE_WARNING}"
        return fields.input_for(
            spec, value, words=labels, placeholder=None, hint=hint, required=True
        )
    return forms.long_menu(name, label, value, required=True)


def _holidays(codes: Iterable[str]) -> InputBlock:
    label = DECLARED["holiday_countries"].label
    return forms.long_multi_select(
        "holiday_countries",
        label.text,
        [code for code in codes if code in COUNTRIES],
        max_selected=MAX_HOLIDAY_COUNTRIES,
        hint=label.hint,
    )


def _private_channel(channel_id: str) -> InputBlock:
    select = ConversationSelectElement(
        action_id=forms.VALUE,
        placeholder="Select a private channel",
        initial_conversation=channel_id or None,
        filter=ConversationFilter(
            include=["private"], exclude_external_shared_channels=True
        ),
    )
    return forms.field(
        "chairs_channel_id",
        "Chairs' private channel",
        select,
        hint=(
            "For messages to the chair and secretariat. Type /invite @Convenor there "
            "first. If you leave this blank, I'll message each of you directly."
        ),
    )


def zone(value: str, *, hint: str, label: str = "Time zone") -> InputBlock:
    """Return the time zone menu, searchable by city."""
    return forms.external_select(
        "zone",
        label,
        ZONE,
        zone_option(value) if value else None,
        placeholder="Type the name of a major city",
        least=1,
        hint=hint,
        required=True,
    )


def zone_option(zone: str) -> Option:
    return option(zone, zone.replace("_", " "))


def text_of(values: SettingsValues, name: str) -> str:
    """Return a field's input as a string."""
    value = values.get(name)
    return value if isinstance(value, str) else ""


SHARED = (
    ":information_source: This channel is shared with another workspace, so people "
    "there can read what's posted here. They can't change anything unless you invite "
    "them as guests."
)
_UNUSUAL_SIZE = (
    "\n:information_source: Most groups have {} to {} clusters: enough to hold a "
    "vote, but few enough for everyone to be heard. Yours can be different."
).format(*USUAL_CLUSTERS)
# Only the first is opened now; modals from an earlier release may still submit the
# others.
SETUP = tuple(f"sig_setup_{number}" for number in range(1, len(STEPS) + 1))
SETTINGS = tuple(f"sig_settings_{number}" for number in range(1, len(STEPS) + 1))
BACK = "sig_setup_back"
OVERVIEW = "sig_settings_back"
_DEFAULTS_NOTE = (
    "You'll be the chair. I'll use defaults for everything else, including your time "
    "zone ({}). You can change them at any time with `/sig setup`."
)


def summary(
    values: SettingsValues, *, objectives_since: date | None = None
) -> list[str]:
    """Return an escaped summary of each settings section."""
    texts = {name: text_of(values, name) for name in FIELDS}
    since = f"* (since {long_date(objectives_since)})*" if objectives_since else ""
    basics = (
        f"*Name:* {mrkdwn(texts['name']) or '_not set_'}\n"
        f"*Objectives{since}:* {mrkdwn(texts['objectives']) or '_not set_'}"
    )
    channel = texts["chairs_channel_id"]
    no_channel = "none (I send direct messages instead)"
    link = f"<#{channel}>" if channel.isalnum() else no_channel
    chairs = f"*Chairs' private channel:* {link}"
    holidays = values.get("holiday_countries") or ()
    return [basics, _paper_and_size(texts), _times(texts, holidays), chairs]


def _paper_and_size(values: Mapping[str, str]) -> str:
    """Summarise the paper, size and quorum settings, noting an unusual size."""
    licence = values["licence"]
    code = values["language"]
    low = values["min_clusters"]
    high = values["max_clusters"]
    paper = (
        f"{group_labels.LICENCES.get(licence, licence)}, in {LANGUAGES.get(code, code)}"
    )
    are_numbers = low.isdecimal() and high.isdecimal()
    is_unusual = are_numbers and not is_usual_size(int(low), int(high))
    return (
        f"*White paper:* {mrkdwn(paper)}\n"
        f"*Expected size:* {mrkdwn(f'{low} to {high} clusters')}\n"
        f"*Quorum:* {mrkdwn(values['quorum_percent'])}% of clusters"
        f"{_UNUSUAL_SIZE if is_unusual else ''}"
    )


def _times(values: Mapping[str, str], holidays: Iterable[str]) -> str:
    countries = ", ".join(COUNTRIES.get(code, code) for code in holidays)
    start = values["quiet_from"]
    end = values["quiet_until"]
    quiet = "none" if start == end else f"{start} to {end}, in each person's time zone"
    return (
        f"*Time zone:* {mrkdwn(values['zone'])}\n"
        f"*Public holidays to avoid:* {mrkdwn(countries) or 'none'}\n"
        f"*Quiet hours:* {mrkdwn(quiet)}"
    )


@dataclass(frozen=True, kw_only=True)
class SettingsModalState(ModalState):
    """State of the setup modal or a settings modal; ``step`` counts from 1.

    ``version`` is the settings' version when the modal opened. ``is_shared`` is set if
    the channel is shared with another workspace.
    """

    channel: Annotated[str, StateKey("c")] = ""
    step: int = 1
    typed: SettingsValues = field(default_factory=dict)
    version: Annotated[int | None, StateKey("v")] = None
    is_shared: Annotated[bool, StateKey("s")] = False

    @property
    def fields(self) -> tuple[str, ...]:
        """The fields of this step."""
        return STEPS[self.step - 1]

    def at(self, step: int) -> SettingsModalState:
        """Return a copy for another step."""
        return replace(self, step=step)


def setup(form: SettingsModalState) -> View:
    """Return the setup modal; its metadata carries the defaults it does not show."""
    blocks = (
        setting_inputs(STEPS[0], form.typed),
        forms.note(_DEFAULTS_NOTE.format(mrkdwn(text_of(form.typed, "zone")))),
        SHARED if form.is_shared else "",
        privacy_notice.SHORT,
    )
    return forms.modal(
        SETUP[0], _meta(form), blocks, title="Set up the group", submit="Set up"
    )


def settings(form: SettingsModalState, *, warning: str = "") -> View:
    """Return the modal for one settings section, with ``warning`` at the top."""
    inputs = setting_inputs(form.fields, form.typed)
    blocks = warning, inputs, row(button("Back", OVERVIEW), block_id="back")
    name = SETTINGS[form.step - 1]
    state = replace(form, typed={})
    return forms.modal(name, _meta(state), blocks, title="Settings")


def read_form(view: Mapping[str, Any]) -> SettingsModalState:
    """Read the modal's state, with the input overriding the stored values."""
    callback_id = str(view.get("callback_id"))
    step = SETTINGS.index(callback_id) + 1 if callback_id in SETTINGS else 1
    values = (forms.unpack_metadata(view).get("t") or {}) | forms.read_values(view)
    return replace(
        SettingsModalState.read(view), step=step, typed=_lists_to_tuples(values)
    )


def _lists_to_tuples(values: Mapping[str, Any]) -> dict[str, str | tuple[str, ...]]:
    converted: dict[str, str | tuple[str, ...]] = {}
    for name, value in values.items():
        if isinstance(value, list):
            converted[name] = tuple(value)
        else:
            converted[name] = str(value or "")
    return converted


def _meta(form: SettingsModalState) -> dict[str, Any]:
    return form.meta() | {"t": {**form.typed}}
