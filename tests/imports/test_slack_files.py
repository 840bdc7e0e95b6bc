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

from bot.domain.common.errors import (
    ConvenorError,
    InvalidInputError,
    NotFoundError,
    UnavailableError,
)
from bot.domain.practices.offline_form import MAX_BYTES
from bot.playground.server import Playground
from bot.slack import files as slack_files
from templates.common.files import OutgoingFile, UploadOutcome
from templates.common.messages import sentence

RESPONSES = {
    "sign-in": lambda _: HTMLResponse("<html>Sign in</html>"),
    "moved": lambda request: RedirectResponse(f"/{request.path_params['rest']}"),
    "forbidden": lambda _: PlainTextResponse("no", 403),
    "broken": lambda _: PlainTextResponse("oops", 503),
    "huge": lambda _: Response(b"x" * (MAX_BYTES + 1), media_type="text/plain"),
}


@pytest.fixture
def slack():
    routes = [
        Route(f"/{name}/{{rest:path}}", respond) for name, respond in RESPONSES.items()
    ]
    with Playground(extra_routes=routes) as playground:
        playground.workspace.add_user(id="U1", name="member")
        yield playground


@pytest.fixture
def client(slack):
    return WebClient(slack.bot_token, base_url=slack.api_url, timeout=slack.patience)


def make_file(slack, data=b"## Title", *, under=""):
    file = slack.person("U1").new_file("form.md", data)
    file.base_url = f"{slack.url}{under}"
    return file.id


def test_proxys_page_is_logged_as_a_code(slack, client, caplog):
    slack.faults.server_error(method="chat.postMessage")

    assert not slack_files.FileUpload(client, "U1").open(sentence("Working…"))

    assert caplog.messages[-1].endswith(": service_unavailable")


def test_fetch_returns_name_owner_and_data(slack, client):
    file = slack_files.fetch(client, make_file(slack))

    assert (file.name, file.user, file.data) == ("form.md", "U1", b"## Title")


@pytest.mark.parametrize(
    ("under", "message"),
    [
        ("/sign-in", "download was refused.*files:read.*firewall"),
        ("/forbidden", "download was refused.*files:read.*firewall"),
        ("/broken", "I couldn't download the file from Slack."),
    ],
)
def test_failed_download_is_reported(slack, client, under, message):
    with pytest.raises(UnavailableError, match=message):
        slack_files.fetch(client, make_file(slack, under=under))


def test_block_page_is_not_taken_for_an_outage(slack, client):
    slack.faults.server_error(status=403, method="files.info")

    with pytest.raises(UnavailableError, match="firewall"):
        slack_files.fetch(client, make_file(slack))


def test_redirect_within_slack_is_followed(slack, client):
    file = slack_files.fetch(client, make_file(slack, under="/moved"))

    assert file.data == b"## Title"


def test_redirect_to_other_host_is_not_followed():
    requests = []
    spy = Route("/elsewhere", lambda request: requests.append(request) or Response())
    with Playground(extra_routes=[spy]) as other:
        redirect = RedirectResponse(f"{other.url}/elsewhere")
        with Playground(
            extra_routes=[Route("/a/{_:path}", lambda _: redirect)]
        ) as slack:
            slack.workspace.add_user(id="U1")
            client = WebClient(slack.bot_token, base_url=slack.api_url)

            with pytest.raises(UnavailableError):
                slack_files.fetch(client, make_file(slack, under="/a"))

    assert requests == []


def test_files_are_uploaded_in_batches_of_ten(slack, client):
    uploader = slack_files.FileUpload(client, "U1")
    uploader.open(sentence("Making them"))
    files = [
        OutgoingFile(name=f"{at}.csv", title="A", content=b"x", description="A table.")
        for at in range(21)
    ]

    assert uploader.upload(files, comment="Here") is UploadOutcome.DONE

    _, *shared = slack.person("U1").direct_messages()
    assert [(len(m.files), m.text) for m in shared] == [(10, "Here"), (10, ""), (1, "")]


def test_download_stops_at_size_limit(slack, client):
    with pytest.raises(InvalidInputError, match="This file is 200 kB"):
        slack_files.fetch(client, make_file(slack, under="/huge"))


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
def test_token_is_not_sent_outside_slack(slack, client, address):
    file_id = make_file(slack)
    slack.workspace.files[file_id].base_url = address

    with pytest.raises(UnavailableError, match="is stored outside Slack"):
        slack_files.fetch(client, file_id)


@pytest.mark.parametrize(
    "address",
    ["https://files.slack.com/x", "https://a.slack-gov.com/x", "https://slack.com/x"],
)
def test_slack_hosts_are_recognised(client, address):
    assert slack_files._is_slack_url(client, address)


@pytest.mark.extended
def test_unreachable_slack_is_reported(client):
    client.base_url = "http://127.0.0.1:9/api/"

    with pytest.raises(ConvenorError, match="couldn't download the file"):
        slack_files.fetch(client, "F1")


def test_upload_updates_progress_message(slack, client):
    uploader = slack_files.FileUpload(client, "U1")
    file = OutgoingFile(name="a.csv", title="A", content=b"x", description="A table.")

    assert uploader.open(sentence("Making it"))
    outcome = uploader.upload([file])
    uploader.show(sentence("There"))

    assert outcome is UploadOutcome.DONE
    texts = [message.text for message in slack.person("U1").direct_messages()]
    assert texts == ["There", ""]


@pytest.mark.parametrize(
    ("error", "expected"),
    [
        ("storage_limit_reached", UploadOutcome.REFUSED),
        ("nobody_has_heard_of_it", UploadOutcome.REFUSED),
        ("account_inactive", UploadOutcome.REFUSED),
        pytest.param("internal_error", UploadOutcome.UNCERTAIN, marks=pytest.mark.slow),
    ],
)
def test_rejected_upload_is_not_uncertain(slack, client, error, expected):
    slack.faults.refuse(error, 99, method="files.getUploadURLExternal")
    file = OutgoingFile(name="a.csv", title="A", content=b"x", description="A table.")

    assert slack_files.FileUpload(client, "U1").upload([file]) is expected


@pytest.mark.extended
@pytest.mark.parametrize("fault", ["server_error", "lose_answer"])
@pytest.mark.parametrize("step", ["getUploadURLExternal", "completeUploadExternal"])
def test_retried_upload_arrives_once(slack, client, fault, step):
    client.retry_handlers = []  # like the bot's own client
    getattr(slack.faults, fault)(method=f"files.{step}")
    uploader = slack_files.FileUpload(client, "U1")
    uploader.start(sentence("Here"))

    outcome = uploader.upload([OutgoingFile(name="a.csv", title="A", content=b"x")])

    assert outcome is UploadOutcome.DONE
    assert [len(m.files) for m in slack.person("U1").direct_messages()] == [0, 1]


def test_web_page_is_not_taken_for_the_sign_in_page(slack, client):
    page = b"<!DOCTYPE html><p>Our project"
    file = slack.person("U1").new_file("project.html", page)

    assert slack_files.fetch(client, file.id).data == page


def test_canvas_that_downloads_as_the_sign_in_page_is_reported(slack, client):
    direct = slack.workspace.direct_channel("U1").id
    canvas = slack.person("U1").share_canvas(direct, "Notes", "<p>Text</p>")
    canvas.base_url = f"{slack.url}/sign-in"

    with pytest.raises(UnavailableError, match="Please share it with me"):
        slack_files.fetch(client, canvas.id)


def test_file_hidden_by_the_free_plan_is_explained(slack, client):
    file_id = make_file(slack)
    slack.workspace.is_free = True
    slack.workspace.files[file_id].created -= 91 * 24 * 60 * 60

    with pytest.raises(NotFoundError, match="free plan hides older files"):
        slack_files.fetch(client, file_id)
