"""Reimporting exported spreadsheets after they have been edited."""

import csv
import io

import pytest

from bot.domain.actions import ActionItem, ActionStatus
from bot.domain.common.permissions import Role
from storage.actions import records as actions
from storage.group import members, sigs
from storage.group.directory import directory
from storage.practices import records as practices

from support.groups import TEAM, assign_role
from support.slack.forms import messages_with, share_practice

pytestmark = pytest.mark.extended

CHANNEL = "CSIG"


def direct_messages(person, words):
    return [m for m in person.direct_messages() if words in m.text]


def export(slack, person, command, text, name):
    """Run an export command and return the file's text."""
    before = len(person.direct_messages())
    assert person.command(command, text, channel=CHANNEL).ok
    slack.wait_until(
        lambda: any(
            file.name == name
            for message in person.direct_messages()[before:]
            for file in message.files
        )
    )
    file = next(
        file
        for message in person.direct_messages()[before:]
        for file in message.files
        if file.name == name
    )
    return person.download(file).decode("utf-8-sig")


def rows_of(text):
    return list(csv.reader(io.StringIO(text)))


def to_csv(rows):
    text = io.StringIO()
    csv.writer(text, delimiter=";").writerows(rows)
    return text.getvalue()


def upload(slack, person, name, text, answer):
    """Upload a file in a direct message and return the bot's reply."""
    channel = slack.workspace.direct_channel(person.id).id
    before = len(direct_messages(person, answer))
    person.upload(channel, name, text.encode("utf-16"))
    slack.wait_until(lambda: len(direct_messages(person, answer)) > before)
    return direct_messages(person, answer)[-1]


def actions_by_title(convenor):
    with convenor.deps.db.read() as session:
        sig = sigs.by_channel(session, TEAM, CHANNEL)
        return {action.title: action for action in actions.all_actions(session, sig.id)}


def title(convenor):
    with convenor.deps.db.read() as session:
        return practices.get(session, 1, 1).content.title


@pytest.mark.slow
def test_edited_action_export_is_reimported(slack, convenor):
    member = slack.person("UMEMBER")
    with convenor.deps.db.begin() as session:
        sig = sigs.by_channel(session, TEAM, CHANNEL)
        parties = directory(session, sig.id)
        owner = parties.people[members.find_person(session, TEAM, member.id).id]
        for title in ("Thing 1", "Thing 2"):
            item = ActionItem(number=0, title=title, owner=owner)
            actions.add(session, sig.id, item)
    rows = rows_of(export(slack, member, "/action", "export", "actions.csv"))
    column = rows[0].index
    edited = next(row for row in rows if row[column("What")] == "Thing 1")
    edited[column("State")] = "done"
    edited[column("Evidence")] = "They said yes"
    rows.append(["", "Write to Bern", *[""] * (len(rows[0]) - 2)])

    post = upload(slack, member, "actions (1).csv", to_csv(rows), "New: Write to Bern")
    assert "State: open → done" in post.text
    assert "Thing 2" not in post.text
    member.press(post, "Save")
    slack.wait_until(lambda: direct_messages(member, "has been saved."))

    stored = actions_by_title(convenor)
    assert stored["Thing 1"].status is ActionStatus.DONE
    assert stored["Thing 1"].evidence == "They said yes"
    assert stored["Thing 2"].status is ActionStatus.OPEN
    assert len(stored) == 3

    member.press(
        upload(slack, member, "actions.csv", to_csv(rows), "New: Write"), "Save"
    )
    slack.wait_until(lambda: len(direct_messages(member, "has been saved.")) > 1)
    assert actions_by_title(convenor) == stored
    assert slack.complaints == []


@pytest.mark.slow
def test_edited_practice_export_is_reimported(slack, convenor):
    member = slack.person("UMEMBER")
    other = slack.person("UOTHER")
    assign_role(convenor.deps.db, CHANNEL, "UMEMBER", Role.MEMBER, "EE")
    share_practice(slack, member, channel=CHANNEL)
    rows = rows_of(export(slack, member, "/practice", "export csv", "practices.csv"))
    rows[1][rows[0].index("Title")] = "Remote heart check at sea"

    refused = upload(slack, other, "practices.csv", to_csv(rows), "practices.csv")
    assert "Only" in refused.text
    assert "Save" not in str(refused.blocks)
    post = upload(slack, member, "practices.csv", to_csv(rows), "practices.csv")
    member.press(post, "Save")
    slack.wait_until(lambda: direct_messages(member, "P-1 has been saved."))

    assert title(convenor) == "Remote heart check at sea"
    repeat = upload(slack, member, "practices.csv", to_csv(rows), "practices.csv")
    assert "no changes to import" in repeat.text

    exported = export(slack, member, "/practice", "export json", "practices.json")
    exported = exported.replace(" at sea", " on board")
    member.press(upload(slack, member, "practices.json", exported, " on board"), "Save")
    slack.wait_until(lambda: len(direct_messages(member, "P-1 has been saved.")) == 2)
    assert title(convenor) == "Remote heart check on board"

    member.command("/practice", "import", channel=CHANNEL)
    slack.wait_until(lambda: member.view is not None)
    old = member.new_file("practices.csv", to_csv(rows).encode())
    member.fill({"file": [old]})
    assert member.submit().errors == {}
    slack.wait_until(
        lambda: messages_with(member, CHANNEL, "P-1 has changed since this spreadsheet")
    )
    assert slack.complaints == []


def test_markdown_export_points_to_editable_format(slack, convenor):
    member = slack.person("UMEMBER")
    share_practice(slack, member, channel=CHANNEL)
    text = export(slack, member, "/practice", "export md", "practices.md")

    reply = upload(slack, member, "practices.md", text, "This export is read-only")

    assert "`/practice export csv`" in reply.text
