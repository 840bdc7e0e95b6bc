"""Responses that are too large for one Socket Mode frame."""

import json

import pytest
from slack_sdk import WebClient
from slack_sdk.models.blocks import RichTextInputElement

from bot.domain.common.errors import InvalidInputError
from bot.playground.delivery.sockets import FRAME_LIMIT
from bot.slack import acknowledgements, retries
from bot.slack.router import Router
from templates.common import forms
from templates.common.options import option

from support.slack.forms import field_text
from support.slack.scenario_fixtures import CHAIR, CHANNEL

pytestmark = pytest.mark.extended

GREEK = "ω" * 3000
NAMES = [f"field_{number}" for number in range(40)]


def small_form():
    return forms.modal(
        "small",
        {"c": CHANNEL},
        forms.text("title", "Title", "Suggested", limit=100),
        forms.text("remark", "Remark", "Suggested", limit=100),
        forms.menu("size", "Size", {"s": "Small", "l": "Large"}, "s"),
        forms.field("story", "Story", RichTextInputElement(action_id=forms.VALUE)),
        forms.file_input("file", "File", ["txt"]),
        forms.external_select("find", "Find", "find", None, placeholder="Search"),
        *(forms.text(name, name, None, limit=10) for name in NAMES),
        title="Small",
    )


def large_form(_):
    view = small_form()
    view.callback_id = "large"
    view.blocks += [
        forms.text(f"long_{number}", "Long", GREEK, limit=3000, lines=True)
        for number in range(5)
    ]
    return view


@pytest.fixture
def on(convenor):
    return Router(convenor._listeners, convenor.deps)


@pytest.fixture
def chair(slack, on):
    """The chair, with the small form open."""
    on.subcommand("/sig", "try", handler=lambda ask, _: ask.open_modal(small_form()))
    person = slack.person(CHAIR)
    person.command("/sig", "try", channel=CHANNEL)
    slack.wait_until(lambda: person.view)
    yield person
    assert slack.complaints == []
    assert slack.sockets.largest_frame < FRAME_LIMIT


def test_large_modal_keeps_what_was_entered(slack, on, chair):
    on.form("small", on_submit=large_form)
    file = slack.workspace.new_file("notes.txt", CHAIR)
    chair.fill({"title": "Typed", "remark": None, "size": "l", "file": [file]})

    assert chair.submit().ok

    values = forms.read_values(chair.view)
    assert (values["title"], values["remark"], values["size"]) == ("Typed", None, "l")
    assert forms.read_file(chair.view, "file").name == "notes.txt"
    assert field_text(chair.view, "long_4") == GREEK


def test_large_modal_keeps_a_mention_and_can_be_submitted(on, chair):
    submitted = []
    on.form("small", on_submit=large_form)
    on.form("large", on_submit=lambda ask: submitted.append(ask.inputs["story"]))
    chair.fill({"story": "Ask @member"})
    typed = forms.read_values(chair.view)["story"]

    assert chair.submit().ok
    assert chair.submit().ok

    assert "UMEMBER" in str(typed)
    assert submitted == [typed]


def test_large_modal_is_pushed_on_top(on, chair):
    on.form("small", on_submit=large_form, push=True)
    chair.fill({"title": "Typed"})

    assert chair.submit().ok

    assert chair.view["callback_id"] == "large"
    chair.close_view()
    assert field_text(chair.view, "title") == "Typed"


@pytest.mark.parametrize("error", ["not_found", "service_unavailable"])
def test_large_modal_is_sent_again_after_an_error(slack, on, chair, error):
    on.form("small", on_submit=large_form)
    slack.faults.refuse(error, method="views.update")

    chair.submit()

    assert chair.view["callback_id"] == "large"


def test_rejected_modal_does_not_leave_the_user_waiting(slack, on, chair):
    on.form("small", on_submit=large_form)
    slack.faults.refuse("view_too_large", method="views.update")

    chair.submit()

    assert "couldn't show the next step" in str(chair.view["blocks"])


@pytest.fixture
def no_pauses(monkeypatch):
    monkeypatch.setattr(retries, "_PAUSE_SECONDS", ())


def test_view_is_found_by_its_id_if_not_by_its_external_id(
    slack, convenor, chair, no_pauses, caplog
):
    response = {"response_action": "update", "view": large_form(None).to_dict()}
    ack = acknowledgements.fit("id", response, {"view": chair.view})

    ack.deferred.show(WebClient(slack.bot_token, base_url=slack.api_url))

    assert chair.view["callback_id"] == "large"
    assert "could not be replaced: not_found" in caplog.text


def test_user_is_told_if_the_loading_view_is_never_found(slack, chair, no_pauses):
    response = {"response_action": "push", "view": large_form(None).to_dict()}
    request = {"view": chair.view, "user": {"id": CHAIR}}
    ack = acknowledgements.fit("id", response, request)

    ack.deferred.show(WebClient(slack.bot_token, base_url=slack.api_url))

    assert "couldn't show the next step" in chair.direct_messages()[-1].text
    assert chair.view["callback_id"] == "small"


def test_every_field_keeps_its_error(on, chair):
    def reject(_):
        raise InvalidInputError(dict.fromkeys(NAMES, GREEK))

    on.form("small", on_submit=reject)
    chair.fill(dict.fromkeys([*NAMES, "title"], "Typed"))

    errors = chair.submit().errors

    assert list(errors) == NAMES
    assert all(text.startswith(GREEK[:100]) for text in errors.values())
    assert field_text(chair.view, "title") == "Typed"


def test_first_options_are_kept(on, chair):
    options = [option(str(number), "語" * 75).to_dict() for number in range(100)]
    on.options("find", lambda *_: options)

    offered = chair.options("find", "")

    assert 50 < len(offered) < 100
    assert offered == options[: len(offered)]


def test_long_reply_to_a_command_is_shortened():
    frame = acknowledgements.fit("id", {"text": GREEK * 5}, {}).frame

    assert len(frame.encode()) < FRAME_LIMIT
    assert json.loads(frame)["payload"]["text"].startswith(GREEK)


def test_half_an_emoji_can_be_sent():
    frame = acknowledgements.fit("id", {"text": "é\ud83d"}, {}).frame

    assert json.loads(frame.encode())["payload"]["text"] == "é\ud83d"
