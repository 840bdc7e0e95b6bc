"""`/meeting agenda` for a chair, members, a guest and an observer."""

from datetime import timedelta

import pytest

from bot.domain.actions import ActionItem
from bot.domain.group.clusters import Network
from bot.domain.meetings import AgendaState, MeetingStatus, MinutesStatus
from bot.domain.meetings.agendas import accepted_items
from storage.actions import records as actions
from storage.group import networks
from storage.tables import AgendaItemRow

from support.meetings.meeting_group import (
    add_items,
    add_meeting,
    change,
    invite_guest,
    read,
)
from support.slack.forms import fill, messages_with

pytestmark = pytest.mark.extended

CHANNEL = "CSIG"


@pytest.fixture
def command(slack):
    def run(user, text, words):
        person = slack.person(user)
        before = len(messages_with(person, CHANNEL, words))
        assert person.command("/meeting", text, channel=CHANNEL).ok
        slack.wait_until(lambda: len(messages_with(person, CHANNEL, words)) > before)
        return messages_with(person, CHANNEL, words)[-1]

    return run


def open_form(slack, user, text):
    person = slack.person(user)
    assert person.command("/meeting", text, channel=CHANNEL).ok
    slack.wait_until(lambda: person.view is not None)
    return person


def submit(slack, person, words, **values):
    fill(slack, person, values)
    assert person.submit().errors == {}
    slack.wait_until(lambda: messages_with(person, CHANNEL, words))
    return messages_with(person, CHANNEL, words)[-1]


def press(slack, user, message, button, words, **target):
    person = slack.person(user)
    person.press(message, button, **target)
    slack.wait_until(lambda: messages_with(person, CHANNEL, words))
    return messages_with(person, CHANNEL, words)[-1]


def titles(db, sig, meeting):
    return [item.title for item in accepted_items(read(db, sig.id, meeting))]


def test_member_proposes_and_chair_accepts(slack, db, sig, meeting, command):
    member = open_form(slack, "UMEMBER", "agenda Licence of the paper")
    reply = submit(
        slack,
        member,
        "Your proposal has gone to the chair",
        minutes="25",
        kind="decision",
    )
    assert (
        "Proposed: *Licence of the paper* — Decision, <@UMEMBER>, 25 min" in reply.text
    )
    assert "*0 of 90 minutes allocated.*" in reply.text

    chair = slack.person("UCHAIR")
    slack.wait_until(chair.direct_messages)
    (notice,) = [
        m
        for m in chair.direct_messages()
        if "An agenda item has been proposed" in m.text
    ]
    assert "Licence of the paper" in notice.text
    chair.press(notice, "Review agenda")
    listing = slack.wait_until(lambda: chair.direct_messages()[1:])[-1]
    chair.press(listing, "Accept")
    slack.wait_until(lambda: titles(db, sig, meeting) == ["Licence of the paper"])

    agenda = command("UWATCH", "agenda", "*25 of 90 minutes")
    assert "1. *Licence of the paper*" in agenda.text
    assert agenda.ephemeral
    assert slack.complaints == []


def test_chair_reorders_items_and_sees_overrun(slack, db, sig, meeting, command):
    add_items(db, sig.id, meeting, "One", "Two", "Three", minutes=40)
    listing = command("UCHAIR", "agenda", "*120 of 90 minutes")
    assert "30 minutes over time" in listing.text

    (one, _, _) = read(db, sig.id, meeting).agenda
    down = {"value": f"{one.id}:{one.version}:0"}
    press(slack, "UCHAIR", listing, "Move down", "1. *Two*", **down)
    assert titles(db, sig, meeting) == ["Two", "One", "Three"]
    # A repeated click refers to an outdated version.
    press(slack, "UCHAIR", listing, "Move down", "your change wasn't applied", **down)
    assert titles(db, sig, meeting) == ["Two", "One", "Three"]


@pytest.mark.slow
def test_edit_form_moves_defers_and_withdraws(slack, db, sig, meeting, command):
    later = add_meeting(db, sig.id, now=meeting.starts_at, days=30)
    add_items(db, sig.id, meeting, "One", "Two", "Three")
    one, two, three = read(db, sig.id, meeting).agenda
    chair = slack.person("UCHAIR")
    listing = command("UCHAIR", "agenda", "1. *One*")

    def edit(item, **values):
        chair.press(listing, "Edit", value=f"{item.id}:{item.version}:0")
        slack.wait_until(lambda: chair.view is not None)
        fill(slack, chair, values)
        assert chair.submit().errors == {}
        slack.wait_until(lambda: chair.view is None)

    edit(three, place="1", title="Third & first")
    assert titles(db, sig, meeting) == ["Third & first", "One", "Two"]
    edit(one, state="deferred")
    edit(two, state="withdrawn")

    assert titles(db, sig, meeting) == ["Third & first"]
    (carried,) = read(db, sig.id, later).agenda
    assert (carried.title, carried.carried_from_id) == ("One", one.id)
    agenda = command("UCHAIR", "agenda", "Deferred to the next meeting: *One*")
    assert "Two" not in agenda.text
    following = command("UCHAIR", "agenda M-2", "Agenda for M-2")
    assert "1. *One* — Discussion, 10 min, carried over from the last" in following.text


def test_agenda_starts_with_standing_items(slack, db, sig, meeting, command):
    now = meeting.starts_at
    last = add_meeting(db, sig.id, now=now, days=-30)
    change(
        db,
        sig.id,
        last,
        status=MeetingStatus.HELD,
        minutes_status=MinutesStatus.CIRCULATED,
    )
    due = now.date() - timedelta(days=20)
    with db.begin() as session:
        items = [
            ActionItem(number=1, title="Send the figures", due_on=due),
            ActionItem(number=2, title="Book a room"),
        ]
        actions.save(session, sig.id, items)
        network = Network(slug="sb", name="ScanBalt", kind="network", relation="host")
        networks.ROWS.add(session, sig.id, network)

    listing = command("UMEMBER", "agenda", "*15 of 90 minutes")

    assert "ScanBalt" not in listing.text
    for words in (
        "*Approval of the minutes of M-2*",
        "2 actions are open (1 overdue), 10 min\n• A-1 Send the figures",
    ):
        assert words in listing.text
    add_items(db, sig.id, meeting, "Minutes of last time", kind="minutes_approval")
    updated = command("UMEMBER", "agenda", "*20 of 90 minutes")
    assert "*Approval of the minutes of M-2*" not in updated.text


@pytest.mark.slow
def test_guest_proposes_but_sees_no_group_records(slack, db, sig, meeting, command):
    invite_guest(db, CHANNEL, "UEXT", meetings=(1,))
    with db.begin() as session:
        actions.save(session, sig.id, [ActionItem(number=1, title="Secret title")])

    person = open_form(slack, "UEXT", "agenda M-1 Our test bed")
    assert "Cluster EE" not in str(person.view)
    reply = submit(slack, person, "Your proposal has gone to the chair")

    assert "1 action is open" in reply.text
    assert "Secret title" not in reply.text
    add_meeting(db, sig.id, now=meeting.starts_at)
    command("UEXT", "agenda M-2", "find a meeting M-2 that you're invited to.")
    command("UEXT", "agenda M-2 A word", "find a meeting M-2")


@pytest.mark.parametrize("text", ["x" * 3000, "<!channel> *bold* & <@UCHAIR>"])
def test_any_text_becomes_title(slack, db, sig, meeting, text):
    member = open_form(slack, "UMEMBER", f"agenda {text}")
    submit(slack, member, "Your proposal has gone to the chair")

    (item,) = read(db, sig.id, meeting).agenda
    assert len(item.title) <= 120
    assert slack.complaints == []


def test_invalid_input_shows_field_errors(slack, db, sig, meeting):
    member = open_form(slack, "UMEMBER", "agenda A word")
    fill(
        slack,
        member,
        {
            "title": " ",
            "minutes": "half an h",
            "practice": "P-99",
            "person": "UEXT",
        },
    )
    errors = member.submit().errors

    assert set(errors) == {"title", "minutes", "practice", "person"}
    assert "P-99" in errors["practice"]
    fill(slack, member, {"title": "A word", "minutes": "0"})
    assert "from 1 to 480" in member.submit().errors["minutes"]
    assert read(db, sig.id, meeting).agenda == ()


def test_duplicate_submission_adds_one_item(slack, db, sig, meeting):
    member = open_form(slack, "UMEMBER", "agenda Once")
    slack.faults.duplicate_next()
    submit(slack, member, "Your proposal has gone to the chair")

    assert len(read(db, sig.id, meeting).agenda) == 1


def test_member_edits_only_own_proposal(slack, db, sig, meeting, command):
    member = open_form(slack, "UMEMBER", "agenda Mine")
    listing = submit(slack, member, "Your proposal has gone to the chair")
    member.press(listing, "Edit")
    slack.wait_until(lambda: member.view is not None)
    assert submit(slack, member, "Saved.", title="Mine, and better")
    (item,) = read(db, sig.id, meeting).agenda
    assert (item.title, item.state) == ("Mine, and better", AgendaState.PROPOSED)

    for user in ("UOTHER", "UWATCH"):
        agenda = command(user, "agenda", "Mine, and better")
        assert "agenda_edit" not in str(agenda.blocks)
        assert "agenda_accept" not in str(agenda.blocks)


def test_concurrent_edit_shows_both_titles(slack, db, sig, meeting, command):
    (item,) = add_items(db, sig.id, meeting, "First words")
    chair = slack.person("UCHAIR")
    listing = command("UCHAIR", "agenda", "First words")
    chair.press(listing, "Edit")
    slack.wait_until(lambda: chair.view is not None)
    with db.begin() as session:
        from_elsewhere = read_item(session, item.id)
        from_elsewhere.title = "Second words"
        from_elsewhere.version = 2
    fill(slack, chair, {"title": "Third words"})

    assert chair.submit().errors == {}
    assert "It now reads: *Second words*" in str(chair.view["blocks"][0])
    assert titles(db, sig, meeting) == ["Second words"]
    assert chair.submit().errors == {}
    assert titles(db, sig, meeting) == ["Third words"]


def read_item(session, item_id):
    return session.get(AgendaItemRow, item_id)


def test_past_or_cancelled_meeting_rejects_items(slack, db, sig, meeting, command):
    change(db, sig.id, meeting, status=MeetingStatus.HELD)
    command("UMEMBER", "agenda M-1 Too late", "M-1 has ended.")
    change(db, sig.id, meeting, status=MeetingStatus.CANCELLED)
    command("UMEMBER", "agenda M-1 Too late", "M-1 has been cancelled.")
    command("UMEMBER", "agenda Anything", "No meeting is scheduled.")

    assert read(db, sig.id, meeting).agenda == ()
