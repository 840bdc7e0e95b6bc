"""Setup views are escaped and within Slack's limits for any input."""

import json
from datetime import date

import pytest

from bot.domain.common.errors import InvalidInputError
from bot.domain.common.places.countries import COUNTRIES
from bot.domain.group.models import Sig
from bot.domain.group.settings import STEPS, FirstSteps, apply_settings, form_values
from bot.playground import validation as playground_validation
from templates.group import checklist
from templates.group import messages as group_messages
from templates.group import modals as group_modals
from templates.group.modals import SettingsModalState

# Maximum lengths, with every character that is special to Slack.
LONGEST = Sig(
    id=7,
    name="<!channel> & *bold* " * 7,
    objectives="<@U1> & `code`\n" * 190,
    licence="All rights reserved",
    language="sgn",
    zone="America/Argentina/ComodRivadavia",
    holiday_countries=tuple(sorted(COUNTRIES)[:30]),
    min_clusters=1,
    max_clusters=1000,
    channel_id="C0123456789",
    chairs_channel_id="G0123456789",
    is_shared=True,
    version=12,
)
SHORT = form_values(Sig(name="Digitalisation SIG", objectives="Share what works."))


def validated(view):
    """Return a view's payload after validating it as Slack would."""
    body = view.to_dict()
    playground_validation.check_view(body, kind="modal")
    return body


def test_setup_asks_for_name_and_objectives_with_privacy_notice():
    body = validated(group_modals.setup(SettingsModalState(channel="C1", typed=SHORT)))

    inputs = [block for block in body["blocks"] if block["type"] == "input"]
    optional = {block["block_id"]: block["optional"] for block in inputs}
    assert optional == {"name": False, "objectives": True}
    assert "*Your data:*" in str(body)


@pytest.mark.parametrize("step", range(1, len(STEPS) + 1))
def test_longest_settings_fit_in_edit_modal(step):
    state = SettingsModalState(
        channel="C1", step=step, typed=form_values(LONGEST), version=12
    )
    body = validated(
        group_modals.settings(
            state, warning=group_messages.conflict_warning(LONGEST, step)
        )
    )

    parsed = group_modals.read_form(body | {"state": {"values": {}}})
    assert (parsed.step, parsed.version, parsed.channel) == (step, 12, "C1")


def test_overview_escapes_longest_settings():
    body = validated(
        group_messages.overview(LONGEST, objectives_since=date(2026, 3, 1))
    )

    assert "(since 1 March 2026)" in str(body)
    assert "<!channel>" not in str(body)
    assert "<@U1>" not in str(body)
    assert "<#G0123456789>" in str(body)
    assert "shared with another workspace" in str(body)


def test_objectives_heading_without_date_is_well_formed():
    body = validated(group_messages.overview(LONGEST))

    assert "*Objectives:* " in str(body)


def test_already_set_up_repeats_unsaved_input():
    values = form_values(LONGEST) | {"name": "Mine & <!here>"}
    body = validated(
        group_messages.already_set_up(
            Sig(name="Theirs", channel_id="C1"), values, may_change=True
        )
    )

    assert "Theirs" in str(body)
    assert "Mine &amp; &lt;" in str(body)
    assert "Your entries" in str(body)
    assert "Edit" in str(body)


def test_already_set_up_omits_identical_input():
    sig = Sig(name="Same", channel_id="C1")

    assert "Your entries" not in str(
        validated(
            group_messages.already_set_up(sig, form_values(sig), may_change=False)
        )
    )


def test_move_offer_shows_create_button_only_if_allowed():
    groups = [Sig(id=n, name=f"<!channel> {n}") for n in range(30)]
    for may_create in (True, False):
        post = group_messages.offer_move(groups, may_create=may_create)
        playground_validation.check_message(post.content())

        assert ("Set up a new group" in str(post.content())) is may_create
        assert "<!channel>" not in str(post.content())


@pytest.mark.parametrize(
    "view",
    [
        group_messages.group_created,
        group_messages.archived,
        group_messages.deleted,
        group_messages.left,
        group_messages.shared,
        group_messages.chairs_channel_lost,
        lambda sig: checklist.setup_confirmation(sig, FirstSteps(has_meeting=False)),
        group_messages.moved,
        group_messages.took_over,
        group_messages.offer_chair,
    ],
)
def test_notices_are_valid_and_escape_name(view):
    content = view(LONGEST).content()

    playground_validation.check_message(content)
    assert "<!channel>" not in str(content)
    assert len(content["text"]) < 3000


def test_only_home_has_boxes_because_the_reply_is_never_updated():
    steps = FirstSteps(has_meeting=False)
    reply = str(checklist.setup_confirmation(LONGEST, steps).content())
    home = str([row.to_dict() for row in checklist.step_rows(steps, LONGEST.id)])

    assert "Schedule the monthly meeting" in reply
    assert "⬜" not in reply
    assert "⬜ Schedule the monthly meeting" in home


def test_setup_modal_from_earlier_release_is_parsed():
    meta = json.dumps({"c": "C1", "t": SHORT})
    view = {"callback_id": "sig_setup_4", "private_metadata": meta}

    assert group_modals.read_form(view) == SettingsModalState(channel="C1", typed=SHORT)


def test_every_input_type_is_parsed():
    values = {
        "zone": {"sig_zone": {"selected_option": {"value": "Europe/Lisbon"}}},
        "holiday_countries": {
            "value": {"selected_options": [{"value": "EE"}, {"value": "PT"}]}
        },
        "quiet_from": {"value": {"selected_time": "21:00"}},
        "quiet_until": {"value": {"selected_time": None}},
    }
    body = group_modals.setup(SettingsModalState(channel="C1", typed=SHORT)).to_dict()

    parsed = group_modals.read_form(body | {"state": {"values": values}})

    assert parsed.typed == SHORT | {
        "zone": "Europe/Lisbon",
        "holiday_countries": ("EE", "PT"),
        "quiet_from": "21:00",
        "quiet_until": "",
    }


def test_empty_form_gives_validation_error():
    parsed = group_modals.read_form(
        {"callback_id": "sig_settings_3", "state": {"values": {}}}
    )

    with pytest.raises(InvalidInputError):
        apply_settings(parsed.typed, parsed.fields, to=Sig())
