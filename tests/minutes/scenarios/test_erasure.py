"""Erasing someone whom imported notes name in several ways."""

from datetime import timedelta

import pytest
import sqlalchemy as sa

from bot.jobs import erasures
from bot.services.group import members
from bot.services.overview import privacy
from storage.tables import metadata

from support.clocks import Clock, tick
from support.databases import stored
from support.groups import TEAM
from support.meetings.notes_group import (
    CHANNEL,
    FIRST,
    SECOND,
    messages_with,
    select,
    text_of,
)

NOTES = """Present: Tamm, Anna <at17@example.org>; Piet Sousa

Decision: TAMM Anna represents us, and A. Tamm reports back.
Decision: Anna keeps the keys, not Anna Kairys.
Action: Piet to send the figures of Anna Maria Tamm to at17@example.org
"""


@pytest.fixture
def clock():
    return Clock(FIRST - timedelta(days=1))


def stored_text(group):
    with group.db.read() as session:
        tables = metadata.tables.values()
        return str([session.connection().execute(sa.select(t)).all() for t in tables])


@pytest.mark.slow
def test_every_form_is_erased_and_the_chair_checks_the_rest(group, slack):
    chair = group.chair
    anna = slack.person("UMEMBER")
    piet = slack.person("UOTHER")
    group.open(chair, group.wait_for(chair, "Do you have notes"), "Add notes")
    chair.fill({"file": [chair.new_file("Tamm, Anna notes.txt", NOTES.encode())]})
    chair.submit()
    group.save(group.wait_for(chair, "Check the minutes"))
    group.wait_for(piet, "A. Tamm")

    anna.command("/sig", "privacy", channel=CHANNEL)
    anna.press(group.wait_for(anna, "Delete my data"), "Delete my data")
    anna.press(group.wait_for(anna, "What will be deleted"), "Delete")
    assert "remains in 2 places" in group.wait_for(anna, "has been deleted").text
    slack.wait_until(lambda: tick(group.convenor) or not messages_with(piet, "Tamm"))

    for trace in ("Tamm", "TAMM", "at17"):
        assert trace not in stored_text(group)
    review = group.wait_for(chair, "Please check 2 places")
    assert "Anna keeps the keys" in text_of(review)
    (block,) = (b for b in review.blocks if "*D-2*" in str(b))
    chair.press(review, "Remove", value=block["accessory"]["value"])
    chair.press(group.wait_for(chair, "Please check 1 place"), "Keep the rest")
    group.wait_for(chair, "no more places")

    assert group.meeting().decisions[1].text == "[…] keeps the keys, not Anna Kairys"

    attendance = group.meeting().attendance
    group.save(group.resend(NOTES + "\nThe old file is sent again."))

    assert "tamm" not in stored_text(group).lower()
    assert group.meeting().attendance == attendance


def erase_anna(group):
    origin = members.Origin(team_id=TEAM, user_id="UMEMBER", channel_id=CHANNEL)
    anna = members.find(group.db, origin)
    person = {"person_id": anna.person.id, "names": ["Anna Tamm"]}
    privacy.erase(group.db, group.clock, anna, **person)

    def is_finished():
        erasures.finish(group.convenor.deps)
        return not any(stored.column(group.db, "erasure.names"))

    group.slack.wait_until(is_finished)


def uploads(slack, start="minutes-"):
    files = list(slack.workspace.files.values())
    return [file for file in files if file.name.startswith(start) and file.channels]


def open_minutes(group, person):
    person.command("/meeting", "minutes M-1", channel=CHANNEL)
    return group.wait_for(person, "Create canvas")


@pytest.mark.slow
def test_uploaded_minutes_and_templates_with_the_name_are_deleted(group, slack):
    group.save(group.paste("Decision: Buy a van"))
    select(group.chair, open_minutes(group, group.chair), "Download")
    slack.wait_until(lambda: len(uploads(slack, "minutes-m-1")) == 5)
    without_name = uploads(slack)
    group.save(group.resend("Action: Piet to ask Anna Tamm for the figures"))
    reader = slack.person("UNEW")
    select(reader, open_minutes(group, reader), "Download")
    slack.wait_until(lambda: len(uploads(slack, "minutes-m-1")) == 10)
    group.advance_to(SECOND - timedelta(hours=20))
    slack.wait_until(lambda: uploads(slack, "minutes-template-m-2"))
    assert not stored.column(group.db, "outbox.id", recipient="UNEW")
    slack.faults.refuse("internal_error", method="files.delete")
    slack.faults.refuse("internal_error", method="files.list")

    erase_anna(group)

    assert [file.id for file in uploads(slack)] == [file.id for file in without_name]


@pytest.mark.extended
@pytest.mark.parametrize("error", [None, "cant_delete_file"])
def test_unreadable_file_is_deleted_unless_slack_refuses(group, slack, error):
    group.save(group.paste("Decision: Thank Anna Tamm"))
    slack.wait_until(lambda: uploads(slack, "minutes-m-1"))
    uploads(slack, "minutes-m-1")[0].data = b"%PDF-1.7 damaged"
    if error:
        slack.faults.refuse(error, times=99, method="files.delete")

    erase_anna(group)

    assert bool(uploads(slack, "minutes-m-1")) is bool(error)
    assert not messages_with(slack.person("UOTHER"), "Tamm")


@pytest.mark.extended
def test_old_download_is_uploaded_as_a_correction(group):
    chair = group.chair
    group.save(group.paste("Anna Tamm showed the figures.\n\nDecision: Buy a van"))
    old = group.minutes()[0].body.replace("figures", "slides")
    erase_anna(group)

    group.open(chair, open_minutes(group, chair), "Upload text")
    chair.fill({"file": [chair.new_file("Anna Tamm.md", old.encode())]})
    chair.submit()
    group.save(group.wait_for(chair, "Check the changes"), "Save changes")

    assert "slides" in group.minutes()[-1].body
    assert "Tamm" not in stored_text(group)
