"""Slack file downloads send the token only to Slack, and time out."""

import pytest
from slack_sdk import WebClient
from starlette.responses import (
    HTMLResponse,
    PlainTextResponse,
    RedirectResponse,
    Response,
)
from starlette.routing import Route

from bot.domain.common.errors import ConvenorError, InvalidInputError, UnavailableError
from bot.domain.practices.offline_form import MAX_BYTES
from bot.playground.server import Playground
from bot.slack import files as slack_files
from templates.common.files import OutgoingFile, UploadOutcome
from templates.common.messages import sentence

ANSWERS = {
    "sign-in": lambda _: HTMLResponse("<html>Sign in</html>"),
    "moved": lambda request: RedirectResponse(f"/{request.path_params['rest']}"),
    "forbidden": lambda _: PlainTextResponse("no", 403),
    "broken": lambda _: PlainTextResponse("oops", 503),
    "huge": lambda _: Response(b"x" * (MAX_BYTES + 1), media_type="text/plain"),
}


@pytest.fixture
def slack():
    routes = [Route(f"/{name}/{{rest:path}}", say) for name, say in ANSWERS.items()]
    with Playground(extra_routes=routes) as playground:
        playground.workspace.add_user(id="U1", name="member")
        yield playground


@pytest.fixture
def client(slack):
    return WebClient(slack.bot_token, base_url=slack.api_url, timeout=slack.patience)


def a_file(slack, data=b"## Title", *, under=""):
    file = slack.person("U1").new_file("form.md", data)
    file.base_url = f"{slack.url}{under}"
    return file.id


def test_a_file_comes_with_its_name_and_owner(slack, client):
    found = slack_files.fetch(client, a_file(slack))

    assert (found.name, found.user, found.data) == ("form.md", "U1", b"## Title")


@pytest.mark.parametrize(
    ("under", "words"),
    [
        ("/sign-in", "I don't have permission to read files here."),
        ("/forbidden", "I don't have permission to read files here."),
        ("/broken", "I couldn't download the file from Slack."),
    ],
)
def test_what_slack_does_not_give_is_said(slack, client, under, words):
    with pytest.raises(UnavailableError, match=words):
        slack_files.fetch(client, a_file(slack, under=under))


def test_a_redirect_within_slack_is_followed_with_the_token(slack, client):
    found = slack_files.fetch(client, a_file(slack, under="/moved"))

    assert found.data == b"## Title"


def test_a_redirect_to_another_host_is_not_followed():
    asked = []
    note = Route("/elsewhere", lambda request: asked.append(request) or Response())
    with Playground(extra_routes=[note]) as other:
        away = RedirectResponse(f"{other.url}/elsewhere")
        with Playground(extra_routes=[Route("/a/{_:path}", lambda _: away)]) as slack:
            slack.workspace.add_user(id="U1")
            client = WebClient(slack.bot_token, base_url=slack.api_url)

            with pytest.raises(UnavailableError):
                slack_files.fetch(client, a_file(slack, under="/a"))

    assert asked == []


def test_many_files_are_uploaded_ten_at_a_time(slack, client):
    parcel = slack_files.FileUpload(client, "U1")
    parcel.open(sentence("Making them"))
    files = [
        OutgoingFile(name=f"{at}.csv", title="A", content=b"x", description="A table.")
        for at in range(21)
    ]

    assert parcel.upload(files, comment="Here") is UploadOutcome.DONE

    _, *shared = slack.person("U1").direct_messages()
    assert [(len(e.files), e.text) for e in shared] == [(10, "Here"), (10, ""), (1, "")]


def test_a_file_that_is_larger_than_it_says_is_not_read_to_its_end(slack, client):
    with pytest.raises(InvalidInputError, match="This file is 200 kB"):
        slack_files.fetch(client, a_file(slack, under="/huge"))


@pytest.mark.parametrize(
    "address",
    [
        "http://evil.example",
        "https://slack.com.evil.example",
        "http://files.slack.com",
        "https://files.slack.com@evil.example",
        "file:///etc",
        "",
    ],
)
def test_the_token_goes_to_nobody_else(slack, client, address):
    file_id = a_file(slack)
    slack.workspace.files[file_id].base_url = address

    with pytest.raises(UnavailableError, match="is stored outside Slack"):
        slack_files.fetch(client, file_id)


@pytest.mark.parametrize(
    "address",
    ["https://files.slack.com/x", "https://a.slack-gov.com/x", "https://slack.com/x"],
)
def test_slacks_own_hosts_are_known(client, address):
    assert slack_files._is_slack_url(client, address)


def test_a_slack_that_cannot_be_reached_is_said(client):
    client.base_url = "http://127.0.0.1:9/api/"

    with pytest.raises(ConvenorError, match="couldn't download the file"):
        slack_files.fetch(client, "F1")


def test_a_parcel_shows_how_far_it_is(slack, client):
    parcel = slack_files.FileUpload(client, "U1")
    file = OutgoingFile(name="a.csv", title="A", content=b"x", description="A table.")

    assert parcel.open(sentence("Making it"))
    upload = parcel.upload([file])
    parcel.show(sentence("There"))

    assert upload is UploadOutcome.DONE
    texts = [message.text for message in slack.person("U1").direct_messages()]
    assert texts == ["There", ""]


@pytest.mark.parametrize(
    ("error", "expected"),
    [
        ("storage_limit_reached", UploadOutcome.REFUSED),
        ("nobody_has_heard_of_it", UploadOutcome.REFUSED),
        ("account_inactive", UploadOutcome.REFUSED),
        ("internal_error", UploadOutcome.UNCERTAIN),
    ],
)
def test_a_refused_upload_is_not_called_uncertain(slack, client, error, expected):
    slack.faults.refuse(error, method="files.getUploadURLExternal")
    file = OutgoingFile(name="a.csv", title="A", content=b"x", description="A table.")

    assert slack_files.FileUpload(client, "U1").upload([file]) is expected
