"""Each error produces one polite reply in the right place, and one log line."""

import json

import pytest
from slack_bolt import BoltRequest

from bot import app as composition
from bot.playground.server import Playground
from bot.settings import load

pytestmark = pytest.mark.extended


@pytest.fixture(scope="module")
def slack():
    with Playground() as playground:
        yield playground


@pytest.fixture
def convenor(slack, sqlite_url):
    settings = load(
        None,
        slack_bot_token=slack.bot_token,
        slack_app_token=slack.app_token,
        slack_api_url=slack.api_url,
        database_url=sqlite_url,
        convenor_channel="CSIG",
        convenor_chairs=("UCHAIR",),
    )
    built = composition.build(settings)
    built.set_up_in("T1")
    yield built
    built.close()


def make_submission(**view):
    return {
        "type": "view_submission",
        "team": {"id": "T1"},
        "user": {"id": "UCHAIR", "team_id": "T1"},
        "api_app_id": "A1",
        "token": "t",
        "view": {
            "id": "V1",
            "root_view_id": "V1",
            "type": "modal",
            "callback_id": "practice_step_1",
            "private_metadata": json.dumps({"n": "nonce", "c": "CSIG"}),
            "blocks": [{"type": "input", "block_id": "title"}],
            "state": {"values": {}},
            **view,
        },
    }


def dispatch(convenor, body):
    request = BoltRequest(body=body, mode="socket_mode")
    return convenor.slack.dispatch(request)


def test_errors_for_absent_fields_go_to_first_input(convenor):
    response = dispatch(convenor, make_submission())

    errors = json.loads(response.body)["errors"]
    assert list(errors) == ["title"]
    assert "Please enter a title." in errors["title"]
    assert "Please enter a country." in errors["title"]


@pytest.mark.parametrize("metadata", ["no json", "[]"])
def test_unexpected_error_shows_logged_error_id(convenor, caplog, metadata):
    response = dispatch(convenor, make_submission(private_metadata=metadata))

    (message,) = json.loads(response.body)["errors"].values()
    assert "Sorry, something went wrong." in message
    error_id = message.rstrip(".").split()[-1]
    assert error_id in caplog.text
    assert response.status == 200


def test_view_without_inputs_is_closed_on_error(convenor):
    response = dispatch(convenor, make_submission(blocks=[]))

    assert (response.status, response.body) == (200, "")


def test_unhandled_requests_are_acknowledged(convenor):
    event = {
        "type": "event_callback",
        "team_id": "T1",
        "api_app_id": "A1",
        "event": {"type": "something_new"},
    }
    action = {
        "type": "block_actions",
        "team": {"id": "T1"},
        "user": {"id": "UCHAIR"},
        "actions": [{"type": "button", "action_id": "old", "block_id": "b"}],
    }

    assert dispatch(convenor, event).status == 200
    assert dispatch(convenor, action).status == 200
