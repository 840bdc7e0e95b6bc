"""Every injectable fault, as seen by the SDK."""

import http.client
import time
import urllib.error

import pytest
from slack_sdk import WebClient
from slack_sdk.errors import SlackApiError

from playground.helpers import error_code, modal


def test_rate_limit_sets_retry_after_and_expires(slack, client):
    slack.faults.rate_limit(2, retry_after=7, method="chat.postMessage")
    assert client.auth_test()["ok"]

    for _ in range(2):
        with pytest.raises(SlackApiError) as caught:
            client.chat_postMessage(channel="CSIG", text="x")
        assert caught.value.response.status_code == 429
        assert caught.value.response.headers["Retry-After"] == "7"
        assert caught.value.response["error"] == "ratelimited"
    assert client.chat_postMessage(channel="CSIG", text="x")["ok"]
    assert len(slack.person("UCHAIR").messages("CSIG")) == 1


def test_rate_limit_can_target_one_channel(slack, client):
    slack.faults.rate_limit(method="chat.postMessage", channel="CSIG")

    assert client.chat_postMessage(channel="CBOARD", text="x")["ok"]
    assert (
        error_code(client.chat_postMessage, channel="CSIG", text="x") == "ratelimited"
    )


def test_server_error_has_no_side_effects(slack, client):
    slack.faults.server_error(status=500)
    with pytest.raises(SlackApiError) as caught:
        client.chat_postMessage(channel="CSIG", text="x")

    assert caught.value.response.status_code == 500
    assert slack.person("UCHAIR").messages("CSIG") == []
    assert slack.calls[-1].error == "http_500"


def test_any_slack_error_can_be_injected(slack, client):
    slack.faults.refuse("fatal_error", method="chat.postMessage")
    with pytest.raises(SlackApiError) as caught:
        client.chat_postMessage(channel="CSIG", text="x")

    assert caught.value.response["error"] == "fatal_error"


def test_latency_delays_one_method_or_all(slack, client):
    slack.faults.latency(0.05, method="auth.test")
    start = time.monotonic()
    client.auth_test()
    elapsed = time.monotonic() - start
    client.users_info(user="UCHAIR")

    assert elapsed >= 0.05
    slack.faults.latency(0.05)
    start = time.monotonic()
    client.users_info(user="UCHAIR")
    assert time.monotonic() - start >= 0.05


def test_latency_expires_trigger_id(slack, client):
    slack.site.triggers.lifetime = 0.02
    slack.faults.latency(0.05, method="views.open")
    trigger_id = slack.site.triggers.issue("UCHAIR")
    with pytest.raises(SlackApiError) as caught:
        client.views_open(trigger_id=trigger_id, view=modal())

    assert caught.value.response["error"] == "expired_trigger_id"


def test_lost_response_still_posts_message(slack, client):
    slack.faults.lose_answer(method="chat.postMessage")
    with pytest.raises((http.client.RemoteDisconnected, urllib.error.URLError)):
        client.chat_postMessage(channel="CSIG", text="x")

    assert [m.text for m in slack.person("UCHAIR").messages("CSIG")] == ["x"]
    assert [call.answered for call in slack.calls] == [False]


@pytest.mark.extended
def test_sdk_default_retry_posts_twice_after_lost_response(slack):
    slack.faults.lose_answer(method="chat.postMessage")
    client = WebClient(token=slack.bot_token, base_url=slack.api_url)
    client.chat_postMessage(channel="CSIG", text="x")

    assert len(slack.person("UCHAIR").messages("CSIG")) == 2


def test_random_response_loss_is_reproducible(slack, client):
    def losses() -> list[bool]:
        slack.faults.lose_answers(0.5, seed=4, method="auth.test")
        return [slack.faults.loses_answer("auth.test") for _ in range(20)]

    first = losses()
    assert losses() == first
    assert set(first) == {True, False}
    slack.faults.clear()
    assert client.auth_test()["ok"]


def test_clear_removes_all_faults(slack, client):
    slack.faults.rate_limit(100)
    slack.faults.server_error(100)
    slack.faults.latency(60)
    slack.faults.clear()

    assert client.auth_test()["ok"]


def test_close_does_not_wait_for_slow_calls(slack, client):
    slack.faults.latency(3600)
    client.timeout = 0.05
    with pytest.raises(TimeoutError):
        client.auth_test()

    slack.close()  # would time out if it waited
