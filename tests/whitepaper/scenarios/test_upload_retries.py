"""A published edition gets its files once, whatever happens to the upload."""

import pytest

from support.clocks import Clock
from support.paper.scenarios_papers import (
    CHANNEL,
    accept_practice,
    files,
    request_proof,
)
from support.processes import wait_for
from support.slack.forms import messages_with

pytestmark = pytest.mark.slow
COMPLETE = "files.completeUploadExternal"


@pytest.fixture
def clock():
    return Clock()


@pytest.fixture
def chair(slack, convenor):
    person = slack.person("UCHAIR")
    accept_practice(slack, slack.person("UMEMBER"), person)
    return person


def announcement(slack, convenor, chair):
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "has been published:*"))
    wait_for(lambda: not convenor.deps.jobs.held)
    (message,) = messages_with(chair, CHANNEL, "has been published:*")
    return message


def assert_complete(slack, convenor, chair):
    message = announcement(slack, convenor, chair)
    (proof,) = files(chair, slack.workspace.direct_channel(chair.id).id)
    suffixes = [file.name.rpartition(".")[2] for file in files(chair)]
    assert suffixes == ["pdf", "docx", "md", "html", "cff"]
    assert "The PDF is ready to share." in message.text
    assert chair.download(message.files[0]) == chair.download(proof)


def test_one_server_error_is_retried_at_once(slack, convenor, chair):
    proof = request_proof(slack, chair)
    slack.faults.server_error(method=COMPLETE)

    chair.press(proof, "Publish anyway")

    assert_complete(slack, convenor, chair)


@pytest.mark.parametrize("after", [0, 1], ids=["all files", "the thread's"])
def test_files_follow_an_outage_although_the_paper_has_changed(
    slack, convenor, chair, clock, after
):
    proof = request_proof(slack, chair)
    slack.faults.refuse("service_unavailable", 99, method=COMPLETE, after=after)
    chair.press(proof, "Publish anyway")
    assert "didn't confirm" in announcement(slack, convenor, chair).text
    chair.command("/whitepaper", "edit outlook", channel=CHANNEL)
    slack.wait_until(lambda: chair.view)
    chair.fill({"body": "Written after the publication."})
    assert chair.submit().errors == {}

    slack.faults.clear()
    clock.advance(seconds=61)
    convenor.tick()

    assert_complete(slack, convenor, chair)
