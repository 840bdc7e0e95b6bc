"""Interactions in a thread get a private reply in that thread."""

from concurrent.futures import ThreadPoolExecutor
from functools import partial

import pytest
from slack_sdk import WebClient
from slack_sdk.models.blocks import ActionsBlock, ButtonElement

from bot.metrics import InFlight
from bot.playground.server import Playground
from bot.settings import load
from bot.slack import bolt, workspaces
from bot.slack.listeners import Listeners
from bot.slack.replies import open_view, reply, update_view
from bot.slack.socket_mode import SocketConnection
from bot.slack.workspaces import SingleWorkspace
from templates.common.button_values import read_number
from templates.common.forms import RecordModalState, modal
from templates.common.messages import Post, section, sentence

from playground.helpers import client_of

CHANNEL = "CSIG"
PRIVATE = "CPRIVATE"
BUGS = (ValueError, IndexError, OverflowError)


def make_form(args, title="First"):
    channel = (args.body.get("channel") or {}).get("id") or CHANNEL
    state = RecordModalState(nonce="n", channel=channel, record_id=1)
    return modal("form", state, [section("A form")], title=title, submit="Send")


def fail(error, _args):
    raise error


def register(app):
    on = Listeners(app, permissions_of=lambda _: None)
    on.action("say", handler=lambda args: reply(args, sentence("Answered.")))
    on.action("turn", handler=lambda args: reply(args, sentence("Next."), instead=True))
    on.action("open", handler=lambda args: open_view(args, make_form(args)))
    on.action("again", handler=lambda args: update_view(args, make_form(args, "Again")))
    on.action("malformed", handler=lambda _: read_number("x"))
    for error in BUGS:
        on.action(error.__name__, handler=partial(fail, error))

    def on_submit(args):
        if args.body["view"]["title"]["text"] == "Second":
            args.ack()
        else:
            args.ack(response_action="update", view=make_form(args, "Second"))

    def after_ack(args):
        if args.body["view"]["title"]["text"] == "Second":
            reply(args, sentence("Sent."))

    on.view("form", on_submit=on_submit, after_ack=after_ack)


@pytest.fixture(scope="module")
def slack():
    with Playground() as playground:
        workspace = playground.workspace
        for user in ("U1", "U2"):
            workspace.add_user(id=user)
        workspace.add_channel(id=CHANNEL, members=["U1", "U2"])
        workspace.add_channel(
            id=PRIVATE, members=["U1", "U2"], private=True, bot_is_member=False
        )
        settings = load(
            None,
            slack_bot_token=playground.bot_token,
            slack_app_token=playground.app_token,
            slack_api_url=playground.api_url,
            database_url="sqlite://",
        )
        with ThreadPoolExecutor(4) as pool:
            app = bolt.create_app(
                settings, SingleWorkspace(client_of(playground)), pool
            )
            register(app)
            connection = SocketConnection(
                app,
                app_token=playground.app_token,
                web_client=workspaces.client(settings),
                before_connecting=lambda: None,
                in_flight=InFlight(),
            )
            connection.start()
            playground.wait_for_bot()
            yield playground
            connection.stop(drain_seconds=1)


@pytest.fixture
def client(slack):
    return WebClient(slack.bot_token, base_url=slack.api_url)


def buttons():
    names = ("say", "turn", "open")
    elements = [ButtonElement(text=name, action_id=name) for name in names]
    return Post(text="Press", blocks=[ActionsBlock(elements=elements)]).arguments()


def post_buttons(slack, client, channel, *, in_thread=True):
    """Post a message with buttons; return it as a member sees it, and its thread."""
    thread = None
    if in_thread:
        thread = client.chat_postMessage(channel=channel, text="Head")["ts"]
    ts = client.chat_postMessage(channel=channel, thread_ts=thread, **buttons())["ts"]
    person = slack.person("U1")
    return next(m for m in person.messages(channel) if m.ts == ts), thread


def wait_for_reply(slack, text, channel=CHANNEL):
    """Wait for a new reply to the member, and return it."""

    def find():
        replies = [m for m in slack.person("U1").messages(channel) if m.text == text]
        return replies[-1:] if replies and replies[-1].ts not in seen else None

    seen = slack.seen = getattr(slack, "seen", set())
    (message,) = slack.wait_until(find)
    seen.add(message.ts)
    return message


@pytest.mark.parametrize("in_thread", [True, False])
def test_reply_goes_to_buttons_thread(slack, client, in_thread):
    message, thread = post_buttons(slack, client, CHANNEL, in_thread=in_thread)

    slack.person("U1").press(message, "say")

    response = wait_for_reply(slack, "Answered.")
    assert response.thread_ts == thread
    assert response.ephemeral
    assert all(m.ts != response.ts for m in slack.person("U2").messages(CHANNEL))


def test_button_in_ephemeral_thread_message_replies_in_thread(slack, client):
    _, thread = post_buttons(slack, client, CHANNEL)
    client.chat_postEphemeral(
        channel=CHANNEL,
        user="U1",
        thread_ts=thread,
        text="x",
        blocks=buttons()["blocks"],
    )

    slack.person("U1").press(slack.person("U1").messages(CHANNEL)[-1], "say")

    assert wait_for_reply(slack, "Answered.").thread_ts == thread


def test_pagination_in_thread_replaces_message(slack, client):
    _, thread = post_buttons(slack, client, CHANNEL)
    client.chat_postEphemeral(
        channel=CHANNEL,
        user="U1",
        thread_ts=thread,
        text="x",
        blocks=buttons()["blocks"],
    )
    message = slack.person("U1").messages(CHANNEL)[-1]

    slack.person("U1").press(message, "turn")

    assert wait_for_reply(slack, "Next.").ts == message.ts


def test_multi_step_form_keeps_thread(slack, client):
    person = slack.person("U1")
    message, thread = post_buttons(slack, client, CHANNEL)

    person.press(message, "open")
    slack.wait_until(lambda: person.view is not None)
    assert person.submit().errors == {}
    assert person.view["title"]["text"] == "Second"
    person.submit()

    assert wait_for_reply(slack, "Sent.").thread_ts == thread


def test_reply_falls_back_when_bot_is_not_in_channel(slack, client):
    workspace = slack.workspace
    workspace.channels[PRIVATE].members.append(slack.bot_user_id)
    message, _ = post_buttons(slack, client, PRIVATE)
    workspace.channels[PRIVATE].members.remove(slack.bot_user_id)

    slack.person("U1").press(message, "say")

    assert wait_for_reply(slack, "Answered.", PRIVATE).ephemeral


def test_direct_message_reply_is_not_ephemeral(slack, client):
    message, _ = post_buttons(slack, client, slack.workspace.direct_channel("U1").id)

    slack.person("U1").press(message, "say")

    wait_for_reply(slack, "Answered.", message.channel)
    calls = [call for call in slack.calls if call.method == "chat.postEphemeral"]
    assert all(call.args["channel"] != message.channel for call in calls)


@pytest.mark.parametrize("error", ["restricted_action", "nobody_has_heard_of_it"])
def test_reply_falls_back_when_thread_post_fails(slack, client, error):
    message, _ = post_buttons(slack, client, CHANNEL)
    slack.faults.refuse(error, method="chat.postEphemeral")

    slack.person("U1").press(message, "say")

    assert wait_for_reply(slack, "Answered.").thread_ts is None


def reply_to_button(slack, client, action_id):
    """Post a button, press it, and return the text of the reply."""
    button = ButtonElement(text="Press", action_id=action_id)
    post = Post(text="Press", blocks=[ActionsBlock(elements=[button])])
    client.chat_postMessage(channel=CHANNEL, **post.arguments())
    person = slack.person("U2")
    before = person.messages(CHANNEL)

    person.press(before[-1], action_id)

    (response,) = slack.wait_until(lambda: person.messages(CHANNEL)[len(before) :])
    return response.text


def test_malformed_value_is_blamed_on_an_old_message(slack, client, caplog):
    text = reply_to_button(slack, client, "malformed")

    assert text.startswith("This button no longer works")
    (record,) = [r for r in caplog.records if r.name == "bot.slack.replies"]
    assert record.levelname == "WARNING"


@pytest.mark.parametrize("error", BUGS)
def test_bug_in_button_handler_is_logged_with_a_code(slack, client, caplog, error):
    text = reply_to_button(slack, client, error.__name__)

    assert text.startswith("Sorry, something went wrong")
    (record,) = [r for r in caplog.records if r.name == "bot.slack.replies"]
    assert record.levelname == "ERROR"
    assert record.exc_info[0] is error
    assert record.args[0] in text
