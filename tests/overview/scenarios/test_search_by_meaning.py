"""Search by meaning and suggested themes through Slack, with the real model."""

import pytest

from bot.embeddings.files import DEFAULT_MODEL
from bot.embeddings.model import search_model
from bot.sandbox import exclusive
from bot.services.overview.search import refresh_vectors

from support.practices import search_sets
from support.slack.forms import messages_with

CHANNEL = "CSIG"
KEYS = {"ransom", "postnatal"}
pytestmark = pytest.mark.slow


@pytest.fixture
def settings(settings):
    yield settings.model_copy(update={"convenor_search_model": DEFAULT_MODEL})
    search_model.use("")


@pytest.fixture
def chair(slack, convenor, tmp_path):
    examples = [e for e in search_sets.examples("tuning") if e.key in KEYS]
    database = convenor.deps.db
    search_sets.import_examples(database, tmp_path, examples, status="submitted")
    convenor.tick()
    assert search_model._process is not None
    refresh_vectors(database, seconds=120)  # on a busy machine, one round is too short
    return slack.person("UCHAIR")


def reply(slack, person, text):
    slack.wait_until(lambda: messages_with(person, CHANNEL, text))
    return messages_with(person, CHANNEL, text)[-1]


def test_search_can_be_repeated_once_model_is_ready(slack, chair):
    with exclusive():
        chair.command("/sig", "search Cyberangriff", channel=CHANNEL)
        partial = reply(slack, chair, "No results")
    assert "only compared words" in str(partial.blocks)
    search_model.encode("Start")

    chair.press(partial, "Search again")
    assert "Ransomware drills" in reply(slack, chair, "Nearest matches").text

    chair.command("/sig", "search epilepsy", channel=CHANNEL)
    assert "No good matches" in reply(slack, chair, "Weak matches").text
    assert slack.complaints == []


def test_themes_are_suggested_and_a_person_chooses(slack, chair):
    chair.command("/practice", "accept P-2", channel=CHANNEL)
    accepted = reply(slack, chair, "has been accepted")
    chair.press(accepted, "Set theme")
    slack.wait_until(lambda: chair.view is not None)
    (menu,) = (block for block in chair.view["blocks"] if block["type"] == "input")
    assert "initial_options" not in menu["element"]
    labels = menu["hint"]["text"].removeprefix("Suggested: ").split(" · ")
    assert "Mental health" in labels
    assert len(labels) <= 3
    chair.close_view()

    slack.faults.duplicate_next()
    chair.press(accepted, "Mental health")

    chair.press(reply(slack, chair, "I've added the theme"), "Set theme")
    slack.wait_until(lambda: chair.view is not None)
    (menu,) = (block for block in chair.view["blocks"] if block["type"] == "input")
    assert [option["value"] for option in menu["element"]["initial_options"]] == [
        "mental"
    ]
    assert slack.complaints == []
