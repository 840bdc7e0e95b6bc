"""`/sig merge` through Slack: merging five Danish clusters and undoing it."""

import re
from dataclasses import replace

import pytest

from bot.domain.common.permissions import Role
from storage.common.database import open_database
from storage.group import members

from support import danish_merger
from support.danish_merger import CLUSTERS, SUCCESSOR
from support.slack.forms import fill, messages_with, required_inputs

pytestmark = pytest.mark.extended

CHANNEL = "CSIG"
SINCE = "(since 2021 part of Danish Life Science Cluster)"
NAMES = [name for name, _ in CLUSTERS.values()]


@pytest.fixture
def database_url(sqlite_url):
    database = open_database(sqlite_url)
    danish_merger.prepare(database)
    database.close()
    return sqlite_url


@pytest.fixture
def chair(slack, convenor):
    return slack.person("UCHAIR")


def open_form(slack, person):
    assert person.command("/sig", "merge", channel=CHANNEL).ok
    slack.wait_until(lambda: person.view is not None)


def fill_in(slack, person):
    fill(
        slack,
        person,
        {
            "kind": "merger",
            "predecessors": NAMES,
            "new": SUCCESSOR,
            "effective_on": "2021-01-01",
        },
    )


def section_text(view):
    return "\n".join(
        block["text"]["text"] for block in view["blocks"] if block["type"] == "section"
    )


def draft_markdown(slack, person):
    """Draft the paper and return its Markdown."""

    def markdown_files():
        return [
            file
            for message in person.messages(CHANNEL)
            for file in message.files
            if file.name.endswith(".md")
        ]

    before = len(markdown_files())
    assert person.command("/whitepaper", "draft", channel=CHANNEL).ok
    slack.wait_until(lambda: len(markdown_files()) == before + 1)
    return person.download(markdown_files()[-1]).decode()


@pytest.mark.slow
def test_merge_five_clusters_and_undo(slack, chair):
    member = slack.person("UMEMBER")
    before = draft_markdown(slack, chair)
    open_form(slack, chair)
    fill_in(slack, chair)
    assert chair.submit().errors == {}

    preview = section_text(chair.view)
    assert (
        "5 practices will keep their original cluster names, as in “Biopeople " + SINCE
        in preview
    )
    assert "5 people will represent Danish Life Science Cluster." in preview
    assert "5 votes will become 1." in preview
    assert "2 open action items will be reassigned" in preview
    assert "hubs in Copenhagen, Aalborg, Aarhus and Odense" in preview
    assert messages_with(member, CHANNEL, "became part of") == [], (
        "nothing has happened yet"
    )

    # Input survives going back and forward.
    chair.press(chair.view, "Back")
    slack.wait_until(lambda: chair.view["callback_id"] == "succession_step_1")
    assert chair.submit().errors == {}
    fill(slack, chair, {"actions_0": ["27"], "note": "As announced in 2020."})
    assert chair.submit().errors == {}

    slack.wait_until(lambda: messages_with(chair, CHANNEL, "*Done.*"))
    slack.wait_until(lambda: messages_with(member, CHANNEL, "became part of"))
    (announcement,) = messages_with(member, CHANNEL, "became part of")
    assert "They now share one vote." in announcement.text
    assert "As announced" not in announcement.text
    between = draft_markdown(slack, chair)
    assert f"Welfare Tech {SINCE}" in between

    (done,) = messages_with(chair, CHANNEL, "*Done.*")
    assert done.ephemeral
    chair.press(done, "Undo")
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "*Undone.*"))
    slack.wait_until(
        lambda: messages_with(member, CHANNEL, "The change has been undone:")
    )

    assert without_version(draft_markdown(slack, chair)) == without_version(before)
    assert len(messages_with(member, CHANNEL, "became part of")) == 1
    assert slack.complaints == []


def without_version(text):
    """Strip the edition number and the list of earlier editions."""
    text = re.sub(r"\*\*Earlier editions\*\*\n\n(\|.*\n)+", "", text)
    return [line for line in text.splitlines() if line and "ersion" not in line]


def test_cross_border_merger_shows_country_as_required(slack, chair):
    open_form(slack, chair)
    (menu,) = [b for b in chair.view["blocks"] if b["block_id"] == "predecessors"]
    countries = menu["element"]["option_groups"][:2]
    clusters = [country["options"][0] for country in countries]

    chair.fill({"predecessors": clusters, "new": SUCCESSOR})
    slack.wait_until(lambda: "country" in required_inputs(chair))
    chair.fill({"predecessors": NAMES})
    slack.wait_until(lambda: "country" not in required_inputs(chair))


def test_field_errors_keep_input(slack, chair):
    open_form(slack, chair)
    fill(
        slack,
        chair,
        {
            "predecessors": [NAMES[0], NAMES[1]],
            "successors": [NAMES[1]],
            "effective_on": "2999-01-01",
        },
    )

    errors = chair.submit().errors

    assert "can't take over from itself" in errors["successors"]
    assert "come back on that day" in errors["effective_on"]
    values = chair.view["state"]["values"]
    assert len(values["predecessors"]["value"]["selected_options"]) == 2


@pytest.mark.slow
def test_second_concurrent_merger_is_rejected(slack, chair, convenor):
    other = slack.person("UOTHER")
    make_vice_chair(convenor.deps.db, other.id)
    for person in (chair, other):
        open_form(slack, person)
        fill_in(slack, person)
        assert person.submit().errors == {}
    assert chair.submit().errors == {}

    late = other.submit()

    assert "no longer exists" in " ".join(late.errors.values())
    slack.wait_until(lambda: messages_with(other, CHANNEL, "became part of"))
    assert len(messages_with(other, CHANNEL, "became part of")) == 1


def make_vice_chair(database, user_id):
    sig_id = danish_merger.chair(database).sig.id
    with database.begin() as session:
        person = members.find_person(session, danish_merger.TEAM, user_id)
        membership = members.membership(session, sig_id, person.id)
        members.set_membership(session, replace(membership, role=Role.VICE_CHAIR))


@pytest.mark.slow
def test_list_shows_history_and_offers_undo(slack, chair):
    assert chair.command("/sig", "merge list", channel=CHANNEL).ok
    slack.wait_until(
        lambda: messages_with(chair, CHANNEL, "No clusters have been merged")
    )
    open_form(slack, chair)
    fill_in(slack, chair)
    chair.submit()
    fill(slack, chair, {"note": "As announced in 2020."})
    chair.submit()
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "*Done.*"))

    chair.command("/sig", "merge list", channel=CHANNEL)
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "*Cluster changes*"))
    (listing,) = messages_with(chair, CHANNEL, "*Cluster changes*")
    assert "As announced in 2020." in listing.text
    chair.press(listing, "Undo")
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "*Undone.*"))
    chair.command("/sig", "merge list", channel=CHANNEL)
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "(undone)"))
    chair.command("/sig", "merge somebody", channel=CHANNEL)
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "Use `/sig merge` to merge"))


@pytest.mark.slow
def test_member_can_list_but_not_merge(slack, chair):
    member = slack.person("UMEMBER")
    member.command("/sig", "merge", channel=CHANNEL)
    slack.wait_until(
        lambda: messages_with(member, CHANNEL, "the chair or secretariat can")
    )
    assert member.view is None

    open_form(slack, chair)
    fill_in(slack, chair)
    chair.submit()
    chair.submit()
    slack.wait_until(lambda: messages_with(member, CHANNEL, "became part of"))
    member.command("/sig", "merge list", channel=CHANNEL)
    slack.wait_until(lambda: messages_with(member, CHANNEL, "*Cluster changes*"))

    (listing,) = messages_with(member, CHANNEL, "*Cluster changes*")
    assert "Undo" not in str(listing.blocks)
