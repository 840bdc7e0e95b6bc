"""Bolt over a real WebSocket: events and their redelivery."""

import pytest

from playground.helpers import OTHER_TEAM, open_modal

pytestmark = [pytest.mark.extended, pytest.mark.usefixtures("quiet_bolt")]


def test_events_have_ids_and_authorizations(slack, app, connect, chair, payloads):
    for name in ("app_home_opened", "app_mention", "message", "member_joined_channel"):
        app.event(name)(lambda: None)
    connect()

    assert chair.open_home().ok
    chair.open_messages_tab()
    chair.say("CSIG", "Hello @convenor & all")
    chair.say(slack.workspace.direct_channel("UCHAIR").id, "Only you")
    slack.person("UMEMBER").join("CBOARD")
    events = [body["event"] for body in payloads]
    assert [event["type"] for event in events] == [
        "app_home_opened",
        "app_home_opened",
        "app_mention",
        "message",
        "member_joined_channel",
    ]
    assert [event.get("tab") for event in events[:2]] == ["home", "messages"]
    assert events[2]["text"] == f"Hello <@{slack.bot_user_id}> &amp; all"
    assert events[3]["channel_type"] == "im"
    assert len({body["event_id"] for body in payloads}) == 5
    assert payloads[0]["authorizations"][0]["user_id"] == slack.bot_user_id
    assert payloads[2]["is_ext_shared_channel"]


def test_admin_changes_emit_events(slack, app, connect, payloads):
    admin = slack.admin
    changes = {
        "channel_archive": lambda: admin.archive("CSIG"),
        "channel_unarchive": lambda: admin.unarchive("CSIG"),
        "channel_rename": lambda: admin.rename("CSIG", "digital"),
        "channel_shared": lambda: admin.share("COPEN", with_team=OTHER_TEAM),
        "channel_unshared": lambda: admin.unshare("COPEN", with_team=OTHER_TEAM),
        "group_left": lambda: admin.remove_bot("CBOARD"),
        "member_joined_channel": lambda: admin.invite_bot("CBOARD"),
        "channel_id_changed": lambda: admin.change_id("CSIG", "CNEW"),
        "channel_deleted": lambda: admin.delete("CNEW"),
        "user_change": lambda: admin.change_user("UMEMBER", deleted=True),
        "team_join": lambda: admin.add_user(id="UNEW", name="new"),
    }
    for name in (*changes, "tokens_revoked", "app_uninstalled"):
        app.event(name)(lambda: None)
    connect()
    for change in changes.values():
        delivery = change()
        if hasattr(delivery, "wait"):
            assert delivery.wait()
    slack.wait_until(lambda: len(payloads) == len(changes))
    admin.uninstall()
    slack.wait_until(lambda: len(payloads) == len(changes) + 2)

    types = [body["event"]["type"] for body in payloads]
    assert types[: len(changes)] == list(changes)
    assert set(types[len(changes) :]) == {"tokens_revoked", "app_uninstalled"}


def test_events_require_subscription_and_scope(slack, chair):
    slack.installation.events = {"app_home_opened", "app_mention", "message.channels"}
    slack.installation.scopes.remove("app_mentions:read")
    chair.say("CSIG", "@convenor")
    chair.say(slack.workspace.direct_channel("UCHAIR").id, "x")

    types = {delivery.payload["event"]["type"] for delivery in slack.deliveries}
    assert types == {"message"}


def test_arbitrary_event_can_be_delivered(slack, app, connect, payloads):
    app.event("pin_added")(lambda: None)
    connect()

    assert slack.event("pin_added", user="UCHAIR", channel_id="CSIG").wait()
    assert payloads[0]["event"]["channel_id"] == "CSIG"


def test_unacked_event_is_retried_with_retry_headers(slack, app, connect, payloads):
    slack.courier.timeout = 0.05
    slack.courier.retry_delays = (0.0, 0.01, 0.01)
    headers = []
    app.use(lambda req, next_: headers.append(req.headers) or next_())
    connect()

    slack.event("nobody_listens")
    slack.wait_until(lambda: len(slack.deliveries) == 4)
    slack.wait_until(lambda: len(payloads) == 4)
    assert len({body["event_id"] for body in payloads}) == 1
    # Bolt handles them in several threads, so their order may change.
    retries = sorted(
        (header["x-slack-retry-num"][0], header["x-slack-retry-reason"][0])
        for header in headers
    )
    assert retries == [("0", "")] + [(str(n), "http_timeout") for n in (1, 2, 3)]


def test_delivery_can_be_duplicated(slack, app, connect, chair, payloads):
    app.event("app_home_opened")(lambda: None)
    app.action("go")(lambda ack: ack())
    app.view("form")(lambda ack: ack())
    connect()

    chair.open_home()
    slack.redeliver_last()
    assert payloads[0]["event_id"] == payloads[1]["event_id"]
    slack.faults.duplicate_next()
    open_modal(slack)
    chair.submit()
    slack.wait_until(lambda: len(payloads) == 4)
    assert payloads[2]["view"]["id"] == payloads[3]["view"]["id"]
