"""The data served to the demo page: messages, threads, files and updates."""

import http.client
import json
import threading
from datetime import datetime
from zoneinfo import ZoneInfo

import pytest

from bot.playground import page
from bot.playground.server import Playground

from playground.kit import seed_workspace
from playground.paging import act, messages, request_page, state, tree_text
from support.processes import wait_for


def test_messages_are_grouped_by_day_in_user_time_zone(web_slack):
    web_slack.person("UCHAIR").say("CSIG", "Hello <b> & *all*")

    items = state(web_slack, "UMEMBER", "CSIG")["items"]

    now = web_slack.workspace.now()
    today = datetime.fromtimestamp(now, ZoneInfo("Europe/Lisbon"))
    assert len(items) == 2
    assert tree_text([items[0]["tree"]]) == f"{today:%A} {today.day} {today:%B %Y}"
    assert "Hello <b> & *all*" in tree_text([items[1]["tree"]])


def test_only_latest_messages_are_shown(web_slack):
    chair = web_slack.person("UCHAIR")
    for number in range(12):
        chair.say("CSIG", f"number {number}")

    items = state(web_slack, "UCHAIR", "CSIG", last=5)["items"]

    assert "Show earlier" in tree_text([items[0]["tree"]])
    assert len(items) == 1 + 1 + 5


@pytest.mark.parametrize("last", ["-1", "x", "٣", "9" * 5000])
def test_invalid_message_count_is_tolerated(web_slack, last):
    web_slack.person("UCHAIR").say("CSIG", "hello")

    assert state(web_slack, "UCHAIR", "CSIG", last=last)["items"]


def test_replies_are_counted_and_shown_in_thread(web_slack):
    chair = web_slack.person("UCHAIR")
    root = chair.say("CSIG", "question")
    assert act(web_slack, "UMEMBER", "CSIG", "send", text="answer", thread_ts=root.ts)[
        "ok"
    ]

    screen = state(web_slack, "UCHAIR", "CSIG", thread=root.ts)

    assert [tree_text([i["tree"]]).count("1 reply") for i in screen["items"]] == [0, 1]
    assert "answer" not in tree_text([i["tree"] for i in screen["items"]])
    assert "answer" in tree_text([i["tree"] for i in screen["thread"]])
    assert state(web_slack, "UCHAIR", "CSIG", thread="1.0")["thread"] == []


def test_non_member_cannot_read_or_post(web_slack):
    web_slack.person("UCHAIR").say("CBOARD", "for the board")

    assert messages(web_slack, "UMEMBER", "CBOARD") == []
    outcome = act(web_slack, "UMEMBER", "CBOARD", "send", text="hello")
    assert outcome["text"] == "You aren't in this channel."


def test_download_requires_access_to_file(web_slack):
    file = web_slack.person("UCHAIR").upload(
        "CBOARD", "plän <b>.html", b"<script>1</script>"
    )

    allowed = request_page(web_slack, f"/play/file/{file.id}", me="UCHAIR")
    denied = request_page(web_slack, f"/play/file/{file.id}", me="UMEMBER")

    assert allowed.body == b"<script>1</script>"
    disposition = allowed.headers["Content-Disposition"]
    assert disposition == "attachment; filename*=UTF-8''pl%C3%A4n%20%3Cb%3E.html"
    assert allowed.headers["Content-Security-Policy"] == "default-src 'none'; sandbox"
    assert denied.status == 403
    assert request_page(web_slack, "/play/file/F0", me="UCHAIR").status == 404


@pytest.fixture
def no_polling(monkeypatch):
    """Disable periodic polling, so that only a change can end a long poll."""
    monkeypatch.setattr(page, "_POLL_SECONDS", 3600)


def has_waiters(slack):
    return slack.workspace._changed._waiters


def test_long_poll_returns_on_new_message(web_slack, no_polling):
    digest = state(web_slack, "UMEMBER", "CSIG")["digest"]
    results = []

    poller = threading.Thread(
        target=lambda: results.append(state(web_slack, "UMEMBER", "CSIG", since=digest))
    )
    poller.start()
    wait_for(lambda: has_waiters(web_slack))
    assert results == []
    web_slack.person("UCHAIR").say("CSIG", "news")
    poller.join()

    assert "news" in json.dumps(results[0]["items"])


def test_long_poll_ignores_invisible_changes(web_slack, no_polling):
    digest = state(web_slack, "UGUEST", "CSIG")["digest"]
    results = []
    poller = threading.Thread(
        target=lambda: results.append(state(web_slack, "UGUEST", "CSIG", since=digest))
    )
    poller.start()
    wait_for(lambda: has_waiters(web_slack))

    web_slack.person("UCHAIR").say("CBOARD", "not for guests")
    wait_for(lambda: has_waiters(web_slack))

    assert results == []
    web_slack.person("UCHAIR").say("CSIG", "for all")
    poller.join()
    assert results


def test_long_poll_does_not_block_shutdown(monkeypatch):
    monkeypatch.setattr(page, "WAIT_SECONDS", 3600)
    playground = Playground()
    playground.extra_routes += page.routes(playground)
    playground.start()
    seed_workspace(playground)
    digest = state(playground, "UCHAIR", "CSIG")["digest"]
    ended = []

    def wait() -> None:
        try:
            state(playground, "UCHAIR", "CSIG", since=digest)
        except (OSError, http.client.HTTPException):
            ended.append(True)

    poller = threading.Thread(target=wait)
    poller.start()
    wait_for(lambda: has_waiters(playground))
    playground.close()

    poller.join()
    assert ended


@pytest.mark.parametrize(
    ("name", "details"),
    [
        pytest.param("paper.pdf", "PDF · 5 bytes · Download", id="with-a-suffix"),
        pytest.param("notes", " 5 bytes · Download", id="without-one"),
    ],
)
def test_file_link_shows_type_and_size(web_slack, name, details):
    web_slack.person("UCHAIR").upload("CSIG", name, b"words")

    assert details in messages(web_slack, "UCHAIR", "CSIG")[-1]
