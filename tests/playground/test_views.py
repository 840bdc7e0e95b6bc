"""Modals and Home tabs through the Web API: triggers, stack, hashes, ids."""

import time

import pytest
from slack_sdk.errors import SlackApiError

from bot.playground.people import ClientRefusalError

from playground.helpers import (
    error_code,
    field,
    home,
    modal,
    plain,
    section,
    text_input,
)


@pytest.fixture
def trigger(slack):
    """Issue a trigger id for the chair, from the open modal if there is one."""

    def issue() -> str:
        stack = slack.workspace.stack("UCHAIR")
        root = stack[0].root_view_id if stack else None
        return slack.site.triggers.issue("UCHAIR", root)

    return issue


def test_modal_opens_for_triggering_user(slack, client, trigger, chair):
    response = client.views_open(trigger_id=trigger(), view=modal())

    assert chair.view["id"] == response["view"]["id"]
    assert chair.view["root_view_id"] == chair.view["id"]
    assert slack.person("UMEMBER").view is None


def test_trigger_id_is_single_use(client, trigger):
    trigger_id = trigger()
    client.views_open(trigger_id=trigger_id, view=modal())

    assert (
        error_code(client.views_open, trigger_id=trigger_id, view=modal())
        == "exchanged_trigger_id"
    )


def test_trigger_id_expires(slack, client, trigger):
    slack.site.triggers.lifetime = 0.01
    trigger_id = trigger()
    time.sleep(0.02)

    assert (
        error_code(client.views_open, trigger_id=trigger_id, view=modal())
        == "expired_trigger_id"
    )


def test_unknown_trigger_id_is_rejected(client):
    assert (
        error_code(client.views_open, trigger_id="1.2.3", view=modal())
        == "invalid_trigger_id"
    )


def test_invalid_view_error_has_details(client, trigger):
    with pytest.raises(SlackApiError) as caught:
        client.views_open(trigger_id=trigger(), view=modal(title=plain("x" * 25)))

    assert caught.value.response["error"] == "invalid_arguments"
    assert "[ERROR] must be less than 25 characters" in str(caught.value.response)


def test_modal_stack_is_limited_to_three(client, trigger, chair):
    first = client.views_open(trigger_id=trigger(), view=modal())["view"]
    client.views_push(trigger_id=trigger(), view=modal())
    third = client.views_push(trigger_id=trigger(), view=modal())["view"]

    assert third["root_view_id"] == first["id"]
    assert third["previous_view_id"]
    assert (
        error_code(client.views_push, trigger_id=trigger(), view=modal())
        == "push_limit_reached"
    )
    chair.close_view()
    assert chair.view["id"] == third["previous_view_id"]


def test_push_requires_trigger_from_open_modal(slack, client, trigger):
    outside = slack.site.triggers.issue("UCHAIR")
    client.views_open(trigger_id=trigger(), view=modal())

    assert (
        error_code(client.views_push, trigger_id=outside, view=modal()) == "not_found"
    )


def test_update_checks_view_id_external_id_and_hash(client, trigger, chair):
    view = client.views_open(trigger_id=trigger(), view=modal(external_id="e1"))["view"]
    client.views_update(
        view_id=view["id"], hash=view["hash"], view=modal(title=plain("B"))
    )

    assert chair.view["title"]["text"] == "B"
    assert (
        error_code(
            client.views_update, view_id=view["id"], hash=view["hash"], view=modal()
        )
        == "hash_conflict"
    )
    assert (
        error_code(client.views_update, external_id="e1", view=modal()) == "not_found"
    )
    assert error_code(client.views_update, view_id="V1", view=modal()) == "not_found"
    assert (
        error_code(client.api_call, api_method="views.update", json={"view": modal()})
        == "invalid_arguments"
    )


def test_external_id_must_be_unique(client, trigger):
    client.views_open(trigger_id=trigger(), view=modal(external_id="e1"))

    assert (
        error_code(
            client.views_push, trigger_id=trigger(), view=modal(external_id="e1")
        )
        == "duplicate_external_id"
    )


def test_input_survives_update_with_same_ids(client, trigger, chair):
    title = field("Title", text_input("t"), block_id="b")
    view = client.views_open(trigger_id=trigger(), view=modal(title))["view"]
    chair.fill({"Title": "Typed"})
    client.views_update(view_id=view["id"], view=modal(section("More"), title))

    assert chair.view["state"]["values"]["b"]["t"]["value"] == "Typed"

    renamed = field("Title", text_input("other", initial_value="New"), block_id="b")
    client.views_update(view_id=view["id"], view=modal(renamed))
    assert chair.view["state"]["values"] == {
        "b": {"other": {"type": "plain_text_input", "value": "New"}}
    }


def test_closed_view_cannot_be_updated(client, trigger, chair):
    view = client.views_open(trigger_id=trigger(), view=modal())["view"]
    chair.close_view()

    assert (
        error_code(client.views_update, view_id=view["id"], view=modal()) == "not_found"
    )
    with pytest.raises(ClientRefusalError):
        chair.submit()


def test_home_tab_publish_checks_hash(client, chair):
    first = client.views_publish(user_id="UCHAIR", view=home(section("1")))["view"]
    second = client.views_publish(
        user_id="UCHAIR", view=home(section("2")), hash=first["hash"]
    )["view"]

    assert second["id"] == first["id"]
    assert chair.home["blocks"][0]["text"]["text"] == "2"
    assert (
        error_code(
            client.views_publish,
            user_id="UCHAIR",
            view=home(section("3")),
            hash=first["hash"],
        )
        == "hash_conflict"
    )


def test_home_tab_requires_known_user_and_feature(slack, client):
    assert (
        error_code(client.views_publish, user_id="U1", view=home()) == "user_not_found"
    )
    slack.installation.home_tab = False
    assert (
        error_code(client.views_publish, user_id="UCHAIR", view=home()) == "not_enabled"
    )


def test_modal_cannot_be_published_as_home_tab(client):
    assert (
        error_code(client.views_publish, user_id="UCHAIR", view=modal())
        == "invalid_arguments"
    )
