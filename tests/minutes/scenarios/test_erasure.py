"""Erasing someone whom imported notes name in several ways."""

from datetime import timedelta

import pytest
import sqlalchemy as sa

from bot.services.group import members
from bot.services.group.unit_of_work import UnitOfWork
from bot.services.minutes import circulation
from bot.services.overview import privacy
from storage.tables import metadata

from support.clocks import Clock, tick
from support.databases import stored
from support.groups import TEAM
from support.meetings.notes_group import (
    CHANNEL,
    FIRST,
    SECOND,
    block_of,
    messages_with,
    text_of,
)
from support.meetings.posted_files import (
    let_retries_run,
    post_minutes,
    posted_pdf,
    reports,
    thread_of,
    uploads,
    words_of,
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
    let_retries_run(group)


def open_minutes(group, person):
    person.command("/meeting", "minutes M-1", channel=CHANNEL)
    return group.wait_for(person, "Create canvas")


@pytest.mark.slow
def test_uploaded_minutes_and_templates_with_the_name_are_deleted(group, slack):
    group.save(group.paste("Decision: Buy a van"))
    group.chair.press(open_minutes(group, group.chair), "Download")
    slack.wait_until(lambda: len(uploads(slack, "minutes-m-1")) == 5)
    without_name = uploads(slack)
    group.save(group.resend("Action: Piet to ask Anna Tamm for the figures"))
    reader = slack.person("UNEW")
    reader.press(open_minutes(group, reader), "Download")
    slack.wait_until(lambda: len(uploads(slack, "minutes-m-1")) == 10)
    group.advance_to(SECOND - timedelta(hours=20))
    slack.wait_until(lambda: uploads(slack, "minutes-template-m-2"))
    assert not stored.column(group.db, "outbox.id", recipient="UNEW")
    slack.faults.refuse("internal_error", method="files.delete")
    slack.faults.refuse("internal_error", method="files.list")

    erase_anna(group)

    *kept, fresh = uploads(slack)
    assert kept == without_name
    assert "ask […] for" in words_of(fresh)
    (report,) = reports(group)
    assert "the downloaded minutes of M-1 and the minutes template for M-2" in report


@pytest.mark.extended
@pytest.mark.parametrize("is_recorded", [True, False])
def test_posted_minutes_get_a_fresh_pdf_in_their_thread(group, slack, is_recorded):
    old = post_minutes(group, "Present: Anna Tamm\n\nDecision: Thank Anna Tamm")
    if not is_recorded:
        stored.delete(group.db, "uploaded_file")
    piet = slack.person("UOTHER")
    before = len(piet.direct_messages())
    slack.faults.fail_downloads(99 if is_recorded else 1)
    slack.faults.lose_answer(method="files.completeUploadExternal")

    erase_anna(group)

    assert "Thank […]" in words_of(posted_pdf(group))
    assert thread_of(posted_pdf(group)) == thread_of(old)
    assert len(piet.direct_messages()) == before
    assert "Tamm" not in stored_text(group)
    (report,) = reports(group)
    assert "I've replaced the posted minutes of M-1" in report


@pytest.mark.slow
@pytest.mark.parametrize("is_recorded", [True, False])
def test_file_that_names_only_a_namesake_stays(group, slack, is_recorded):
    old = post_minutes(group, "Decision: Thank Anna Rossi and Mr Tamm")
    if not is_recorded:
        stored.delete(group.db, "uploaded_file")
    slack.faults.fail_downloads()

    erase_anna(group)

    assert posted_pdf(group) is old
    assert not reports(group)


@pytest.mark.slow
@pytest.mark.parametrize("fault", ["damaged", "unavailable"])
def test_unrecorded_file_that_cannot_be_read_stays_and_is_reported(group, slack, fault):
    old = post_minutes(group, "Decision: Buy a van")
    stored.delete(group.db, "uploaded_file")
    if fault == "damaged":
        old.data = b"%PDF-1.7 damaged"
    else:
        slack.faults.fail_downloads(999)

    erase_anna(group)
    group.clock.advance(days=1)
    let_retries_run(group)

    assert posted_pdf(group) is old
    (report,) = reports(group)
    assert "I couldn't read" in report
    assert "the posted minutes of M-1" in report
    assert not any(stored.column(group.db, "erasure.names"))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("method", "error", "words"),
    [
        ("files.delete", "cant_delete_file", "wouldn't let me delete the posted"),
        ("files.completeUploadExternal", "is_archived", "couldn't post a new version"),
    ],
)
def test_chair_is_told_once_what_slack_refused(group, slack, method, error, words):
    post_minutes(group, "Decision: Thank Anna Tamm")
    slack.faults.refuse(error, times=99, method=method)

    erase_anna(group)

    (report,) = reports(group)
    assert words in report
    assert not stored.column(group.db, "outbox.id", kind="delivery_failed")


@pytest.mark.extended
def test_first_name_that_the_chair_removes_leaves_the_pdf_too(group):
    post_minutes(group, "Anna showed the figures.\n\nDecision: We thank Anna")
    erase_anna(group)

    review = group.wait_for(group.chair, "Please check 2 places")
    assert "Anna showed" in text_of(review)
    value = block_of(review, "*M-1*")["accessory"]["value"]
    group.chair.press(review, "Remove", value=value)
    group.chair.press(group.wait_for(group.chair, "Please check 1 place"), "Remove")
    group.wait_for(group.chair, "no more places")
    let_retries_run(group)

    assert "[…] showed" in words_of(posted_pdf(group))
    assert not messages_with(group.chair, "thank Anna")
    assert len(stored.messages(group.db, "file_removal")) == 1
    assert not reports(group)


@pytest.mark.slow
def test_withdrawing_minutes_deletes_the_fresh_pdf(group, slack):
    post_minutes(group, "Decision: Thank Anna Tamm")
    erase_anna(group)

    with group.db.begin() as session:
        work = UnitOfWork(session=session, sig=group.sig, now=group.clock())
        circulation.recall(work, group.meeting(), [1])
    let_retries_run(group)

    assert not uploads(slack, "minutes-m-1")


@pytest.mark.slow
def test_old_download_is_uploaded_as_a_correction(group):
    chair = group.chair
    group.save(group.paste("Anna Tamm showed the figures.\n\nDecision: Buy a van"))
    old = group.minutes()[0].body.replace("figures", "slides")
    erase_anna(group)

    group.open(chair, open_minutes(group, chair), "Upload text")
    chair.fill({"file": [chair.new_file("Anna Tamm.md", old.encode())]})
    chair.submit()
    preview = group.wait_for(chair, "Check the changes")
    group.save(preview, "Save changes")

    assert "first name or surname" in text_of(preview)
    assert "slides" in group.minutes()[-1].body
    assert "Tamm" not in stored_text(group)


@pytest.mark.extended
def test_one_press_removes_the_name_from_all_places_shown(group):
    post_minutes(group, "Anna showed the figures.\n\nDecision: We thank Anna")
    erase_anna(group)

    review = group.wait_for(group.chair, "Please check 2 places")
    group.chair.press(review, "Remove all 2 shown")
    group.wait_for(group.chair, "no more places")
    let_retries_run(group)

    assert "Anna" not in words_of(posted_pdf(group))
