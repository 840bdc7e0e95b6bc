"""`/meeting calendar`: a personal feed URL, read by a calendar client."""

import re
import urllib.error
import urllib.request

import pytest

from bot.domain.common.clock import system_clock
from bot.playground.server import Playground
from storage.common.database import open_database
from storage.group import sigs

from support.groups import TEAM, onboard
from support.meetings.calendar_client import CalendarClient, instants
from support.meetings.calendar_group import CalendarGroup, Clock, in_days
from support.processes import environment_of, free_port, http_get, run_process, wait_for
from support.slack.forms import messages_with

CHANNEL = "CSIG"
FEED_URL = re.compile(r"`(http://127\.0\.0\.1:\d+/calendar/([\w-]{43})\.ics)`")


@pytest.fixture
def environment(slack, sqlite_url):
    port = free_port()
    return environment_of(slack, sqlite_url, channel=CHANNEL) | {
        "CONVENOR_URL": f"http://127.0.0.1:{port}/",
        "LOG_LEVEL": "DEBUG",
        "PORT": str(port),
    }


@pytest.fixture
def bot(slack, environment, tmp_path):
    with run_process(["-m", "bot", "run"], environment, tmp_path) as running:
        slack.wait_for_bot()
        wait_for(lambda: http_get(f"{environment['CONVENOR_URL']}readyz")[0] == 200)
        yield running


@pytest.fixture
def group(bot, database_url):
    """The running bot's group, changed directly in the database."""
    database = open_database(database_url)
    onboard(database, CHANNEL, "UCHAIR", "UMEMBER", "UOTHER")
    with database.read() as session:
        sig = sigs.by_channel(session, TEAM, CHANNEL)
    yield CalendarGroup(database, Clock(system_clock()), sig)
    database.close()


def fetch(url, **headers):
    """Return the status, headers and body of a GET request."""
    request = urllib.request.Request(url, headers=headers)  # noqa: S310 - loopback
    try:
        with urllib.request.urlopen(request, timeout=Playground.patience) as response:  # noqa: S310
            return response.status, response.headers, response.read()
    except urllib.error.HTTPError as error:
        return error.code, error.headers, error.read()


def feed_urls(person):
    """Return the feed URLs shown to a person, oldest first."""
    urls = []
    for message in person.messages(CHANNEL):
        for block in message.blocks:
            urls += FEED_URL.findall(str(block.get("text", {}).get("text", "")))
    return urls


def subscribe(slack, person, count=1):
    assert person.command("/meeting", "calendar", channel=CHANNEL).ok
    slack.wait_until(lambda: len(feed_urls(person)) == count)
    return feed_urls(person)[-1]


@pytest.mark.slow
def test_feed_follows_meeting_changes(slack, bot, group):
    member = slack.person("UMEMBER")
    other = slack.person("UOTHER")
    now = group.clock()
    first = group.schedule(in_days(10, clock=now))
    second = group.schedule(in_days(200, clock=now))

    url, secret = subscribe(slack, member)
    status, headers, data = fetch(url)

    assert status == 200
    assert headers["Content-Type"] == "text/calendar; charset=utf-8"
    assert headers["Cache-Control"].startswith("private")
    assert instants(data) == [(m.starts_at, m.ends_at) for m in (first, second)]
    assert feed_urls(other) == []
    assert messages_with(member, CHANNEL, "Your calendar link for")[-1].ephemeral

    status, headers, body = fetch(url, **{"If-None-Match": headers["ETag"]})
    assert (status, body) == (304, b"")
    client = CalendarClient()
    client.subscribe(data)
    moved = group.move(first, in_days(12, clock=now))
    status, new_headers, data = fetch(url, **{"If-None-Match": headers["ETag"]})
    client.subscribe(data)
    assert status == 200
    assert new_headers["ETag"] != headers["ETag"]
    assert client.start_times == [moved.starts_at, second.starts_at]
    group.cancel(moved)
    client.subscribe(fetch(url)[2])
    assert client.start_times == [second.starts_at]

    bot.terminate()
    output = bot.communicate()[0]
    assert "Convenor is running." in output
    assert secret not in output


@pytest.mark.slow
def test_only_newest_url_works_until_switched_off(slack, bot, group, environment):
    member = slack.person("UMEMBER")
    group.schedule(in_days(10, clock=group.clock()))
    old, _ = subscribe(slack, member)
    assert_other_urls_not_found(environment["CONVENOR_URL"])
    assert member.command("/meeting", "calendar", channel=CHANNEL).ok
    slack.wait_until(lambda: messages_with(member, CHANNEL, "I don't store it"))
    message = messages_with(member, CHANNEL, "I don't store it")[-1]
    assert len(feed_urls(member)) == 1

    assert member.press(message, "New link").ok
    slack.wait_until(lambda: len(feed_urls(member)) == 2)
    new = feed_urls(member)[-1][0]

    assert fetch(old)[0] == 404
    assert fetch(new)[0] == 200
    message = messages_with(member, CHANNEL, "Your calendar link for")[-1]
    assert member.press(message, "Turn off").ok
    slack.wait_until(lambda: messages_with(member, CHANNEL, "has been turned off"))
    assert fetch(new)[0] == 404
    assert slack.complaints == []


def assert_other_urls_not_found(base_url):
    responses = [
        fetch(f"{base_url}calendar/{secret}.ics")
        for secret in ("x", "a" * 43, "%00", "%F0%9F%8E%89", "..%2f..%2fetc%2fpasswd")
    ]

    assert {status for status, _, _ in responses} == {404}
    assert fetch(f"{base_url}calendar/.ics")[0] == 404
    assert fetch(f"{base_url}calendar/")[0] == 404
    headers = {tuple(sorted(set(fields.keys()))) for _, fields, _ in responses[:2]}
    assert len(headers) == 1


def test_calendar_command_explains_missing_public_url(slack, convenor):
    member = slack.person("UMEMBER")

    assert member.command("/meeting", "calendar", channel=CHANNEL).ok

    slack.wait_until(lambda: messages_with(member, CHANNEL, "CONVENOR_URL"))
    assert (
        "*Add to my calendar*"
        in messages_with(member, CHANNEL, "CONVENOR_URL")[-1].text
    )
