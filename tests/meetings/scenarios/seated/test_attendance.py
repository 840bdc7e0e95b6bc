"""`/meeting attendance`: the chair records attendance and members view it."""

from datetime import timedelta

import pytest

from bot.domain.meetings import Attendance, MeetingStatus, MinutesStatus, Rsvp
from storage.group import members
from storage.meetings import attendance, rsvps
from storage.meetings.rsvps import StoredRsvp

from support.groups import TEAM
from support.meetings.meeting_group import add_meeting, change, invite_guest, read
from support.slack.forms import messages_with

pytestmark = pytest.mark.extended

CHANNEL = "CSIG"


@pytest.fixture
def meeting(convenor, sig):
    """A meeting that started an hour ago, with one acceptance and one apology."""
    db = convenor.deps.db
    now = convenor.deps.clock() - timedelta(hours=1)
    invite_guest(db, CHANNEL, "UEXT")
    meeting = add_meeting(db, sig.id, now=now, days=0, status=MeetingStatus.IN_PROGRESS)
    replies = {"UMEMBER": Rsvp.YES, "UTHIRD": Rsvp.NO, "UEXT": Rsvp.YES}
    with db.begin() as session:
        for user, answer in replies.items():
            person = members.find_person(session, TEAM, user)
            reply = StoredRsvp(person_id=person.id, cluster_id=None, answer=answer)
            rsvps.answer(session, meeting.id, reply)
    return meeting


def run_command(slack, user, text, words):
    person = slack.person(user)
    before = len(messages_with(person, CHANNEL, words))
    assert person.command("/meeting", text, channel=CHANNEL).ok
    slack.wait_until(lambda: len(messages_with(person, CHANNEL, words)) > before)
    return messages_with(person, CHANNEL, words)[-1]


def open_form(slack, user="UCHAIR", text="attendance"):
    person = slack.person(user)
    assert person.command("/meeting", text, channel=CHANNEL).ok
    slack.wait_until(lambda: person.view is not None)
    return person


def selected(person, name):
    state = person.view["state"]["values"][name]["value"]
    return [option["value"] for option in state["selected_options"]]


def test_form_is_prefilled_but_stores_nothing_until_saved(slack, db, sig, meeting):
    chair = open_form(slack)

    assert selected(chair, "present") == ["cl-ee"]
    assert selected(chair, "apologies") == ["cl-dk"]
    assert len(selected(chair, "externals")) == 1
    assert "Please check it before saving" in str(chair.view["blocks"])
    assert read(db, sig.id, meeting).attendance == Attendance()
    reply = run_command(
        slack, "UMEMBER", "attendance", "Attendance hasn't been recorded yet"
    )
    assert "attendance_mark" not in str(reply.blocks)

    chair.fill({"guests": "Ministry of health\n\nA <!here> guest"})
    assert chair.submit().errors == {}
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "Saved."))
    (card,) = messages_with(chair, CHANNEL, "Saved.")
    assert "*Present:* Cluster EE" in card.text
    assert "*Apologies:* Cluster DK" in card.text
    assert "*Other guests:* Ministry of health, A &lt;!here&gt; guest" in card.text
    assert "1 of 2 clusters attended. The quorum of 1 was met." in card.text
    assert slack.complaints == []


def test_attendance_is_editable_until_minutes_are_approved(slack, db, sig, meeting):
    chair = open_form(slack)
    chair.fill({"present": [], "apologies": ["cl-dk"], "externals": []})
    assert chair.submit().errors == {}
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "Saved."))
    (card,) = messages_with(chair, CHANNEL, "Saved.")
    assert "*Absent:* Cluster EE" in card.text
    assert "0 of 2 clusters attended. The quorum of 1 was not met." in card.text
    change(db, sig.id, meeting, status=MeetingStatus.HELD)

    chair.press(card, "Edit attendance")
    slack.wait_until(lambda: chair.view is not None)
    chair.fill({"present": ["cl-ee", "cl-dk"]})
    errors = chair.submit().errors
    assert "Cluster DK is listed both as present and under" in errors["apologies"]
    chair.fill({"apologies": []})
    assert chair.submit().errors == {}
    slack.wait_until(lambda: len(messages_with(chair, CHANNEL, "Saved.")) > 1)
    assert read(db, sig.id, meeting).attendance.present == ("cl-ee", "cl-dk")

    change(db, sig.id, meeting, minutes_status=MinutesStatus.APPROVED)
    chair.press(card, "Edit attendance")
    slack.wait_until(
        lambda: messages_with(chair, CHANNEL, "The minutes of M-1 have been approved")
    )
    reply = run_command(
        slack, "UCHAIR", "attendance M-1", "*Present:* Cluster EE, Cluster DK"
    )
    assert "attendance_mark" not in str(reply.blocks)


def test_concurrent_edit_shows_both_versions(slack, db, sig, meeting):
    chair = open_form(slack)
    with db.begin() as session:
        elsewhere = Attendance(present=("cl-dk",), absent=("cl-ee",))
        attendance.save(session, sig.id, meeting.id, elsewhere)

    assert chair.submit().errors == {}

    assert "Someone else saved the attendance" in str(chair.view["blocks"][1])
    assert "*Present:* Cluster DK" in str(chair.view["blocks"][1])
    assert selected(chair, "present") == ["cl-ee"]
    assert read(db, sig.id, meeting).attendance == elsewhere
    assert chair.submit().errors == {}
    assert read(db, sig.id, meeting).attendance.present == ("cl-ee",)


def test_future_and_cancelled_meetings_have_no_attendance(slack, db, sig, meeting):
    add_meeting(db, sig.id, now=meeting.starts_at)
    run_command(
        slack, "UCHAIR", "attendance M-2", "Attendance hasn't been recorded yet"
    )
    change(db, sig.id, meeting, status=MeetingStatus.CANCELLED)
    run_command(slack, "UCHAIR", "attendance", "No meeting has started yet")
    run_command(
        slack,
        "UEXT",
        "attendance M-1",
        "Only members of the group can see who is attending",
    )
