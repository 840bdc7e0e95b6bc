"""`/practice list`, `export` and `suggest`, through Slack."""

import csv
import io
import json

import pytest

from bot.domain.common.permissions import Role

from support.groups import assign_role, import_sample_group_at
from support.slack.forms import messages_with

pytestmark = pytest.mark.extended

CHANNEL = "CSIG"


@pytest.fixture
def convenor(start, database_url):
    import_sample_group_at(database_url)
    return start()


def run_command(slack, person, text, *, answer):
    assert person.command("/practice", text, channel=CHANNEL).ok
    slack.wait_until(lambda: messages_with(person, CHANNEL, answer))
    return messages_with(person, CHANNEL, answer)[-1]


def direct_messages(person, words):
    return [message for message in person.direct_messages() if words in message.text]


def files(person):
    return [file for message in person.direct_messages() for file in message.files]


def test_paging_keeps_filter(slack, convenor):
    member = slack.person("UMEMBER")

    first = run_command(
        slack, member, "list status:accepted", answer="status: accepted, 1 to"
    )
    total = int(first.text.split("*")[1].split()[0])
    assert first.ephemeral
    assert total > 20
    assert len([block for block in first.blocks if block.get("accessory")]) == 10

    member.press(first, "Next")
    slack.wait_until(
        lambda: messages_with(member, CHANNEL, "status: accepted, 11 to 20")
    )
    (second,) = messages_with(member, CHANNEL, "status: accepted, 11 to 20")
    member.press(second, "Next")
    slack.wait_until(lambda: messages_with(member, CHANNEL, f"accepted, 21 to {total}"))
    (last,) = messages_with(member, CHANNEL, f"accepted, 21 to {total}")
    member.press(last, "Previous")
    slack.wait_until(lambda: messages_with(member, CHANNEL, "accepted, 11 to 20"))

    assert (
        len([message for message in member.messages(CHANNEL) if message.ephemeral]) == 1
    )
    assert slack.complaints == []


def test_row_shows_country_and_status_and_opens_practice(slack, convenor):
    member = slack.person("UMEMBER")

    post = run_command(
        slack, member, "list country:Eesti", answer="I don't recognise the country"
    )
    assert "Try, for example, Estonia" in post.text
    post = run_command(
        slack, member, "list country:estonia theme:ePresc", answer="of 2"
    )

    assert "country: Estonia" in post.text
    row = next(block for block in post.blocks if block.get("accessory"))
    assert "(🇪🇪 Estonia)" in row["text"]["text"]
    member.press(post, "Read", value=row["accessory"]["value"])
    slack.wait_until(lambda: member.view is not None)


@pytest.mark.parametrize(
    ("text", "answer"),
    [
        (
            "list topic:x",
            "You can filter by: mine, theme:…, country:…, cluster:…, status:….",
        ),
        ("list theme:zzz", "I don't recognise the theme “zzz”. Choose from: "),
        ("list mine", "You haven't shared a practice yet."),
        ("list theme:skills country:MT", "*No practices* match theme: "),
        ("export", "Choose a format: `/practice export csv`"),
        ("export xlsx", "I can't export to “xlsx”"),
        ("export csv theme:zzz", "I don't recognise the theme “zzz”."),
        ("export csv mine", "You have no practices to export."),
        ("export <!channel>", "“&lt;!channel&gt;”"),
    ],
)
def test_invalid_command_gets_ephemeral_reply(slack, convenor, text, answer):
    member = slack.person("UMEMBER")

    post = run_command(slack, member, text, answer=answer)

    assert post.ephemeral
    assert member.direct_messages() == []


def test_empty_list_offers_share_button(slack, start):
    start()
    post = run_command(
        slack,
        slack.person("UMEMBER"),
        "list",
        answer="No one has shared a practice yet",
    )

    assert "Share a practice" in str(post.blocks)


def test_csv_export_arrives_by_dm(slack, convenor):
    member = slack.person("UMEMBER")
    chair = slack.person("UCHAIR")

    run_command(slack, member, "export csv country:EE", answer="in a direct message")
    slack.wait_until(lambda: direct_messages(member, "as a CSV file."))

    (file,) = files(member)
    assert file.name == "practices.csv"
    rows = list(csv.DictReader(io.StringIO(member.download(file).decode("utf-8-sig"))))
    assert {row["Country"] for row in rows} == {"Estonia"}
    assert all(row["Title"] and row["State"] for row in rows)
    assert chair.direct_messages() == []
    assert slack.complaints == []


@pytest.mark.slow
def test_json_export_omits_authors(slack, convenor):
    assign_role(convenor.deps.db, CHANNEL, "UMEMBER", Role.CHAIR)
    member = slack.person("UMEMBER")

    run_command(slack, member, "export json", answer="in a direct message")
    slack.wait_until(lambda: direct_messages(member, "as a JSON file"))

    value = json.loads(member.download(files(member)[0]))
    assert value["schema_version"] == "1.0"
    assert len(value["practices"]) > 20
    assert all("author" not in record for record in value["practices"])
    assert {"id", "title", "country", "status", "consent"} <= set(value["practices"][0])


def test_markdown_export_matches_list(slack, convenor):
    member = slack.person("UMEMBER")
    listing = run_command(
        slack, member, "list theme:ePrescription", answer="theme: ePr"
    ).text

    run_command(
        slack,
        member,
        "export MD theme:ePrescription",
        answer="in a direct message",
    )
    slack.wait_until(lambda: direct_messages(member, "as a Markdown file"))

    text = member.download(files(member)[0]).decode()
    headings = [line for line in text.split("\n") if line.startswith("## ")]
    assert len(headings) == len(listing.split("\n")) - 1
    assert "(theme: ePrescription" in text


def test_export_reports_missing_upload_or_dm_permission(slack, convenor):
    member = slack.person("UMEMBER")
    slack.installation.scopes.discard("files:write")
    run_command(slack, member, "export csv", answer="in a direct message")
    slack.wait_until(
        lambda: direct_messages(member, "I'm not allowed to upload files here.")
    )

    slack.installation.methods_off.add("chat.postMessage")
    run_command(slack, member, "export csv", answer="I can't send you direct messages")


def test_suggestion_is_for_members_only(slack, convenor):
    assign_role(convenor.deps.db, CHANNEL, "UGUEST", Role.EXTERNAL)
    member = slack.person("UMEMBER")
    guest = slack.person("UGUEST")

    post = run_command(slack, member, "suggest", answer="*Practice of the month:*")
    run_command(
        slack, guest, "suggest", answer="Only members of the group can read this"
    )

    assert post.ephemeral
    member.press(post, "Read")
    slack.wait_until(lambda: member.view is not None)


def test_card_fallback_text_is_complete(slack, convenor):
    member = slack.person("UMEMBER")
    listing = run_command(
        slack, member, "list country:EE status:accepted", answer="of "
    )
    ref = listing.text.split("\n")[1].split("*")[1]

    card = run_command(slack, member, f"show {ref}", answer=f"{ref} ")

    head = card.text.split("\n")[1]
    assert "🇪🇪 Estonia" in head
    assert "shared by" in head
    assert "accepted" in head
    assert "correct as of" in head
    for block in card.blocks:
        if block["type"] == "section" and block["text"]["text"].startswith(
            "*The challenge"
        ):
            assert block["text"]["text"].split("\n", 1)[1][:60] in card.text
