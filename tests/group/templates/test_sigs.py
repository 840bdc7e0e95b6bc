"""Setup views are escaped and within Slack's limits for any input."""

import json
from datetime import date

import pytest

from bot.domain.common.countries import COUNTRIES
from bot.domain.common.errors import InvalidInputError
from bot.domain.group.models import Sig
from bot.domain.group.settings import STEPS, FirstSteps, apply_settings, form_values
from bot.playground import validation as playground_validation
from templates.group import checklist
from templates.group import messages as group_messages
from templates.group import modals as group_modals
from templates.group.modals import SettingsModalState

# Everything as long as it may be, and every sign that means something to Slack.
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


def shown(view):
    """Return a view as it is sent, after Slack's own checks."""
    body = view.to_dict()
    playground_validation.check_view(body, kind="modal")
    return body


def test_setup_asks_for_a_name_and_a_purpose_and_shows_the_privacy_notice():
    body = shown(group_modals.setup(SettingsModalState(channel="C1", typed=SHORT)))

    inputs = [each for each in body["blocks"] if each["type"] == "input"]
    asked = {each["block_id"]: each["optional"] for each in inputs}
    assert asked == {"name": False, "objectives": True}
    assert "*Your data:*" in str(body)


@pytest.mark.parametrize("step", range(1, len(STEPS) + 1))
def test_the_longest_settings_can_still_be_changed(step):
    about = SettingsModalState(
        channel="C1", step=step, typed=form_values(LONGEST), version=12
    )
    body = shown(
        group_modals.settings(
            about, warning=group_messages.conflict_warning(LONGEST, step)
        )
    )

    read = group_modals.read_form(body | {"state": {"values": {}}})
    assert (read.step, read.version, read.channel) == (step, 12, "C1")


def test_the_longest_settings_are_shown_without_ringing_anybody():
    body = shown(group_messages.overview(LONGEST, objectives_since=date(2026, 3, 1)))

    assert "(since 1 March 2026)" in str(body)
    assert "<!channel>" not in str(body)
    assert "<@U1>" not in str(body)
    assert "<#G0123456789>" in str(body)
    assert "shared with another workspace" in str(body)


def test_a_heading_without_a_day_has_no_signs_left_over():
    body = shown(group_messages.overview(LONGEST))

    assert "*Objectives:* " in str(body)


def test_what_somebody_typed_too_late_is_shown_beside_what_holds():
    typed = form_values(LONGEST) | {"name": "Mine & <!here>"}
    body = shown(
        group_messages.already_set_up(
            Sig(name="Theirs", channel_id="C1"), typed, may_change=True
        )
    )

    assert "Theirs" in str(body)
    assert "Mine &amp; &lt;" in str(body)
    assert "Your entries" in str(body)
    assert "Edit" in str(body)


def test_whoever_typed_the_same_is_not_shown_it_twice():
    sig = Sig(name="Same", channel_id="C1")

    assert "Your entries" not in str(
        shown(group_messages.already_set_up(sig, form_values(sig), may_change=False))
    )


def test_an_offer_names_each_group_and_a_new_one_only_to_those_who_may():
    lost = [Sig(id=n, name=f"<!channel> {n}") for n in range(30)]
    for may_found in (True, False):
        post = group_messages.offer_move(lost, may_found=may_found)
        playground_validation.check_message(post.content())

        assert ("Set up a new group" in str(post.content())) is may_found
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
def test_every_notice_passes_slacks_checks_and_escapes_the_name(view):
    content = view(LONGEST).content()

    playground_validation.check_message(content)
    assert "<!channel>" not in str(content)
    assert len(content["text"]) < 3000


def test_the_last_step_of_a_setup_begun_in_an_earlier_release_is_read_whole():
    meta = json.dumps({"c": "C1", "t": SHORT})
    view = {"callback_id": "sig_setup_4", "private_metadata": meta}

    assert group_modals.read_form(view) == SettingsModalState(channel="C1", typed=SHORT)


def test_the_state_of_every_kind_of_field_is_read():
    state = {
        "zone": {"sig_zone": {"selected_option": {"value": "Europe/Lisbon"}}},
        "holiday_countries": {
            "value": {"selected_options": [{"value": "EE"}, {"value": "PT"}]}
        },
        "quiet_from": {"value": {"selected_time": "21:00"}},
        "quiet_until": {"value": {"selected_time": None}},
    }
    body = group_modals.setup(SettingsModalState(channel="C1", typed=SHORT)).to_dict()

    read = group_modals.read_form(body | {"state": {"values": state}})

    assert read.typed == SHORT | {
        "zone": "Europe/Lisbon",
        "holiday_countries": ("EE", "PT"),
        "quiet_from": "21:00",
        "quiet_until": "",
    }


def test_a_form_of_nothing_is_read_and_explained():
    read = group_modals.read_form(
        {"callback_id": "sig_settings_3", "state": {"values": {}}}
    )

    with pytest.raises(InvalidInputError):
        apply_settings(read.typed, read.fields, to=Sig())
