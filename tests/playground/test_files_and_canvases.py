"""Uploads in three steps, downloads, and canvases."""

import pytest
from slack_sdk.errors import SlackApiError

from playground.helpers import error_code, fetch, section


def document(markdown: str) -> dict:
    return {"type": "markdown", "markdown": markdown}


def test_sdk_uploads_file_to_channel(slack, client):
    response = client.files_upload_v2(
        channel="CSIG",
        content="# Paper",
        filename="paper.md",
        title="The paper",
        initial_comment="Here it is",
    )

    (message,) = slack.person("UMEMBER").messages("CSIG")
    assert message.text == "Here it is"
    assert message.files[0].title == "The paper"
    assert slack.person("UMEMBER").download(message.files[0]) == b"# Paper"
    assert response["file"]["id"] == message.files[0].id
    assert client.files_info(file=message.files[0].id)["file"]["size"] == 7


def test_upload_to_thread_and_several_channels(slack, client):
    ts = client.chat_postMessage(channel="CSIG", text="x")["ts"]
    client.files_upload_v2(channel="CSIG", thread_ts=ts, content="a", filename="a.txt")
    client.files_upload_v2(channels=["CSIG", "CBOARD"], content="b", filename="b.txt")

    chair = slack.person("UCHAIR")
    assert [m.thread_ts for m in chair.messages("CSIG")] == [None, ts, None]
    assert len(chair.messages("CBOARD")) == 1


def test_upload_can_be_completed_only_once(client):
    ticket = client.files_getUploadURLExternal(filename="a.txt", length=3)
    assert fetch(ticket["upload_url"], b"abc")[::2] == (200, b"OK - 3")
    arguments = {"files": [{"id": ticket["file_id"]}], "channel_id": "CSIG"}
    client.files_completeUploadExternal(**arguments)

    assert (
        error_code(client.files_completeUploadExternal, **arguments) == "file_not_found"
    )


def test_upload_without_content_cannot_be_completed(client):
    ticket = client.files_getUploadURLExternal(filename="a.txt", length=3)
    arguments = {"files": [{"id": ticket["file_id"]}], "channel_id": "CSIG"}

    assert fetch(ticket["upload_url"], b"too long")[0] == 400
    assert (
        error_code(client.files_completeUploadExternal, **arguments) == "file_not_found"
    )
    assert error_code(client.files_info, file=ticket["file_id"]) == "file_not_found"


def test_incomplete_upload_is_not_stored(slack, client):
    ticket = client.files_getUploadURLExternal(filename="a.txt", length=3)
    fetch(ticket["upload_url"], b"abc")

    assert slack.workspace.files == {}
    assert fetch(f"{slack.url}/upload/v1/F0", b"abc")[0] == 404


@pytest.mark.parametrize(
    ("channel", "error"),
    [
        ("COPEN", "not_in_channel"),
        ("CSECRET", "channel_not_found"),
        ("CNOWHERE", "channel_not_found"),
        ("COLD", "is_archived"),
    ],
)
def test_sharing_file_requires_membership(client, channel, error):
    ticket = client.files_getUploadURLExternal(filename="a.txt", length=3)
    fetch(ticket["upload_url"], b"abc")
    arguments = {"files": [{"id": ticket["file_id"]}], "channel_id": channel}

    assert error_code(client.files_completeUploadExternal, **arguments) == error


def test_upload_to_user_with_blocks_as_comment(slack, client):
    ticket = client.files_getUploadURLExternal(filename="a.txt", length=3)
    fetch(ticket["upload_url"], b"abc")
    client.api_call(
        "files.completeUploadExternal",
        json={
            "files": [{"id": ticket["file_id"]}],
            "channels": "UMEMBER",
            "blocks": [section("Your file")],
        },
    )

    (message,) = slack.person("UMEMBER").direct_messages()
    assert message.blocks[0]["text"]["text"] == "Your file"
    assert message.files[0].title == "a.txt"


def test_multipart_upload_is_accepted(client):
    ticket = client.files_getUploadURLExternal(filename="a.bin", length=4)
    head = b'--x\r\nContent-Disposition: form-data; name="f"; filename="a"\r\n\r\n'
    body = head + b"\x00\r\n\xff" + b"\r\n--x--\r\n"
    form = {"Content-Type": "multipart/form-data; boundary=x"}

    assert fetch(ticket["upload_url"], body, form)[2] == b"OK - 4"


@pytest.mark.parametrize(
    "arguments",
    [
        pytest.param({"files": []}, id="no files"),
        pytest.param({"files": [{}]}, id="no id"),
        pytest.param({"files": "nonsense"}, id="no list"),
    ],
)
def test_completion_requires_uploaded_files(client, arguments):
    error = error_code(
        client.api_call, api_method="files.completeUploadExternal", json=arguments
    )

    assert error in {"invalid_arguments", "file_not_found"}


def test_completion_validates_thread_and_channel_count(client):
    ticket = client.files_getUploadURLExternal(filename="a.txt", length=3)
    fetch(ticket["upload_url"], b"abc")
    files = [{"id": ticket["file_id"]}]

    assert (
        error_code(client.files_completeUploadExternal, files=files, thread_ts="1.2")
        == "invalid_arguments"
    )
    assert (
        error_code(
            client.files_completeUploadExternal,
            files=files,
            channels=["CSIG"] * 101,
        )
        == "channels_limit_exceeded"
    )


def test_upload_requires_length(client):
    assert (
        error_code(client.files_getUploadURLExternal, filename="a.txt", length=0)
        == "missing_argument"
    )


def test_download_without_token_gives_sign_in_page(slack, client):
    file = slack.person("UCHAIR").upload("CSIG", "a.txt", b"abc")
    url = client.files_info(file=file.id)["file"]["url_private_download"]

    _status, kind, _page = fetch(url)
    assert kind.startswith("text/html")
    token = {"Authorization": f"Bearer {slack.bot_token}"}
    assert fetch(url, headers=token)[2] == b"abc"


def test_canvas_is_visible_after_access_is_granted(slack, client):
    canvas = client.canvases_create(title="Notes", document_content=document("# A"))
    chair = slack.person("UCHAIR")
    assert chair.canvases() == []

    client.canvases_access_set(
        canvas_id=canvas["canvas_id"], access_level="read", channel_ids=["CSIG"]
    )
    assert [item["title"] for item in chair.canvases()] == ["Notes"]


def test_free_workspace_allows_one_canvas_per_channel(slack, client):
    slack.workspace.is_free = True
    try:
        standalone_error = error_code(client.canvases_create, title="Notes")
        canvas_id = client.conversations_canvases_create(
            channel_id="CSIG", document_content=document("# A")
        )["canvas_id"]
        duplicate_error = error_code(client.canvases_create, channel_id="CSIG")
    finally:
        slack.workspace.is_free = False

    assert standalone_error == "free_teams_cannot_create_standalone_canvases"
    assert duplicate_error == "free_team_canvas_tab_already_exists"
    properties = client.conversations_info(channel="CSIG")["channel"]["properties"]
    assert properties["tabs"][-1]["data"] == {"file_id": canvas_id}


def test_canvas_edit_takes_one_operation_per_call(slack, client):
    canvas = client.canvases_create(document_content=document("middle"))["canvas_id"]

    def edit(operation: str, text: str) -> dict:
        name = "title_content" if operation == "rename" else "document_content"
        return {"operation": operation, name: document(text)}

    client.canvases_edit(canvas_id=canvas, changes=[edit("insert_at_start", "start")])
    client.canvases_edit(canvas_id=canvas, changes=[edit("insert_at_end", "end")])
    client.canvases_edit(canvas_id=canvas, changes=[edit("rename", "Title")])

    stored = slack.workspace.canvases[canvas]
    assert stored["markdown"] == "start\nmiddle\nend"
    assert stored["title"] == "Title"
    assert (
        error_code(
            client.canvases_edit, canvas_id=canvas, changes=[edit("replace", "x")] * 2
        )
        == "invalid_arguments"
    )
    assert (
        error_code(client.canvases_edit, canvas_id="F1", changes=[edit("replace", "x")])
        == "canvas_not_found"
    )


def test_unsupported_canvas_operations_are_rejected(client):
    canvas = client.canvases_create(channel_id="CSIG")["canvas_id"]

    def error(operation: str) -> str:
        change = {"operation": operation, "document_content": document("x")}
        return error_code(client.canvases_edit, canvas_id=canvas, changes=[change])

    assert error("insert_after") == "canvas_editing_failed"
    assert error("shuffle") == "invalid_arguments"
    arguments = {"channel_id": "COPEN", "document_content": document("x")}
    assert (
        error_code(client.conversations_canvases_create, **arguments)
        == "not_in_channel"
    )


@pytest.mark.parametrize(
    "markdown",
    [
        pytest.param("#### Deep", id="heading"),
        pytest.param("> - item", id="list in a quote"),
        pytest.param("|" + "a|" * 301, id="table"),
    ],
)
def test_unsupported_canvas_markdown_error_names_line(client, markdown):
    with pytest.raises(SlackApiError) as caught:
        client.canvases_create(document_content=document(f"ok\n{markdown}"))

    assert caught.value.response["error"] == "canvas_creation_failed"
    assert "line 2" in caught.value.response["detail"]


def test_channel_has_at_most_one_canvas(slack, client):
    arguments = {"channel_id": "CSIG", "document_content": document("# Notes")}
    client.conversations_canvases_create(**arguments)

    assert len(slack.person("UMEMBER").canvases()) == 1
    assert (
        error_code(client.conversations_canvases_create, **arguments)
        == "channel_canvas_already_exists"
    )


def test_canvas_access_takes_channels_or_users_not_both(client):
    canvas = client.canvases_create()["canvas_id"]
    both = {"channel_ids": ["CSIG"], "user_ids": ["UCHAIR"]}

    assert (
        error_code(
            client.canvases_access_set, canvas_id=canvas, access_level="read", **both
        )
        == "invalid_arguments"
    )
    assert (
        error_code(
            client.canvases_access_set,
            canvas_id=canvas,
            access_level="read",
            user_ids=["U1"],
        )
        == "user_not_found"
    )
