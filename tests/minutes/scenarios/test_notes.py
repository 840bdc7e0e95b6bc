"""Importing notes through Slack, up to posted minutes and tracked actions."""

import json
from dataclasses import replace
from datetime import date, timedelta

import pytest

from bot.domain.actions import ActionStatus
from bot.domain.meetings import MeetingStatus, MinutesStatus
from storage.group import clusters
from storage.meetings import records as meetings

from support.clocks import Clock, tick
from support.groups import TEAM
from support.meetings.notes_group import (
    CHANNEL,
    FIRST,
    NAMES,
    NOTES,
    SECOND,
    block_of,
    messages_with,
    text_of,
)
from support.slack.lasting import as_posted

pytestmark = pytest.mark.extended


@pytest.fixture
def clock():
    return Clock(FIRST - timedelta(days=1))


@pytest.mark.slow
def test_paste_and_save_create_minutes_decisions_and_actions(group, slack):
    preview = group.paste(NOTES)
    assert "M-1" in text_of(preview)
    assert "*Not recognised:* Zora Quill" in text_of(preview)
    assert group.actions() == ()

    group.save(preview)

    meeting = group.meeting()
    assert meeting.minutes_status is MinutesStatus.CIRCULATED
    assert len(meeting.attendance.present) == 2
    assert len(meeting.attendance.absent) == 1
    assert [d.text for d in meeting.decisions] == ["The paper is published under CC BY"]
    slides, *figures, room = group.actions()
    assert (slides.owner, slides.due_on) == (f"{TEAM}.UOTHER", date(2026, 12, 18))
    assert {a.owner for a in figures} == {c.key for c in group.stored(clusters.active)}
    assert room.due_on == SECOND.date()
    body = group.minutes()[-1].body
    assert "**A-2 to A-4** Report the figures for 2026 (all 3 clusters" in body
    assert "### Licence" in body
    assert "- open ones\n    - with credit" in body
    assert "<b>" not in body
    assert "(member" not in body
    group.wait_for(slack.person("UNEW"), "Minutes of M-1")
    (notice,) = messages_with(slack.person("UOTHER"), "new action")
    assert "2 new actions from M-1" in notice.text
    slack.person("UOTHER").press(notice, "Done", value=f"{group.sig.id}:1")
    slack.wait_until(lambda: group.actions()[0].status is ActionStatus.DONE)


@pytest.mark.slow
def test_saving_same_notes_twice_is_idempotent(group, slack):
    first = group.paste(NOTES)
    second = group.paste(NOTES)
    group.save(first)
    before = group.actions()

    group.save(second)
    group.save(group.paste(NOTES))

    assert group.actions() == before
    assert len(group.meeting().decisions) == len(group.minutes()) == 1
    assert len(messages_with(slack.person("UNEW"), "Minutes of M-1")) == 1
    assert len(messages_with(slack.person("UOTHER"), "new action")) == 1


@pytest.mark.slow
def test_corrected_notes_update_saved_items(group):
    group.save(group.paste(NOTES))
    corrected = (
        NOTES.replace(
            "Piet to send the slides by 18", "Anna Tamm to send the slides by 21"
        )
        .replace("CC BY.", "CC BY 4.0.")
        .replace("- Anna Tamm to book a room\n", "")
    )

    preview = group.paste(corrected)
    group.chair.choose(preview, block_of(preview, "Book a room")["block_id"], ["on"])
    group.save(preview)

    slides, *_, room = group.actions()
    assert len(group.actions()) == 5
    assert (slides.owner, slides.due_on) == (f"{TEAM}.UMEMBER", date(2026, 12, 21))
    assert room.status is ActionStatus.CANCELLED
    assert [d.text[-9:] for d in group.meeting().decisions] == ["CC BY 4.0"]
    assert "room" not in group.minutes()[-1].body


@pytest.mark.slow
def test_earlier_actions_are_offered_as_done(group):
    group.save(group.paste(NOTES))
    group.advance_to(SECOND + timedelta(hours=2))

    preview = group.paste(
        "Review of actions\n- Piet to send the slides: done\n"
        "- Anna Tamm to book a room: still open\n\n"
        "New actions\n- Piet to draft the survey"
    )
    assert "Mark A-1 as done" in text_of(preview)
    group.save(preview)

    assert [a.number for a in group.actions() if not a.is_open] == [1]
    assert [a.title for a in group.actions() if a.meeting == 2] == ["Draft the survey"]
    assert "Completed since the last meeting\n\n- **A-1**" in group.minutes(2)[-1].body


@pytest.mark.essential
def test_items_can_be_unticked_edited_added_and_assigned(group, slack):
    chair = group.chair
    preview = group.paste(
        "Action: Anna to call the hospital\nAction: Piet to sing\nAction: Zora to write"
    )
    chair.choose(preview, block_of(preview, "Sing")["block_id"], [])
    chair.choose(preview, preview.blocks[4]["block_id"], f"{TEAM}.UNEW")
    preview = group.wait_for(chair, "<@UNEW>")
    chair.choose(preview, "notes_correct", "Write")
    slack.wait_until(lambda: chair.view is not None)
    chair.fill({"text": "Write the invitation", "owners": [f"{TEAM}.UOTHER"]})
    assert chair.submit().errors == {}
    group.open(chair, group.wait_for(chair, "Write the invitation"), "Add an item")
    chair.fill({"kind": "decision", "text": "We meet in Porto."})
    assert chair.submit().errors == {}

    preview = group.wait_for(chair, "We meet in Porto.")
    assert len(messages_with(chair, "Check the")) == 1
    group.save(preview)

    assert [(a.title, a.owner) for a in group.actions()] == [
        ("Call the hospital", f"{TEAM}.UNEW"),
        ("Write the invitation", f"{TEAM}.UOTHER"),
    ]
    assert [d.text for d in group.meeting().decisions] == ["We meet in Porto."]


@pytest.mark.slow
def test_minutes_request_accepts_file(group):
    chair = group.chair
    assert group.meeting().status is MeetingStatus.HELD

    group.open(chair, group.wait_for(chair, "Do you have notes"), "Add notes")
    chair.fill({"file": [chair.new_file("notes.md", NOTES.encode())]})
    assert chair.submit().errors == {}
    group.save(group.wait_for(chair, "Check the minutes"))

    assert group.minutes()[-1].reason == "From notes.md"
    group.advance_to(FIRST + timedelta(days=9))
    assert not messages_with(chair, "no minutes yet")


@pytest.mark.slow
def test_minutes_request_has_two_reminders(group):
    for days in range(1, 30):
        group.advance_to(FIRST + timedelta(days=days))

    requests = messages_with(group.chair, "No minutes needed")
    assert ["last reminder" in m.text for m in requests] == [False, False, True]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("button", "answer", "status"),
    [
        ("No minutes needed", "won't ask again", MeetingStatus.HELD),
        ("It didn't take place", "marked as cancelled", MeetingStatus.CANCELLED),
    ],
)
def test_waiving_or_cancelling_stops_reminders(group, button, answer, status):
    group.chair.press(group.wait_for(group.chair, "Do you have notes"), button)
    group.wait_for(group.chair, answer)

    group.advance_to(FIRST + timedelta(days=4))

    assert group.meeting().status is status
    assert not messages_with(group.chair, "no minutes yet")


@pytest.mark.slow
def test_not_held_can_be_undone(group):
    chair = group.chair
    chair.press(group.wait_for(chair, "Do you have notes"), "It didn't take place")
    chair.press(group.wait_for(chair, "marked as cancelled"), "Undo")
    group.wait_for(chair, "has been marked as held again")

    group.advance_to(FIRST + timedelta(hours=3))

    assert group.meeting().status is MeetingStatus.HELD


@pytest.mark.slow
def test_thread_replies_are_previewed(empty_group, slack):
    chair = empty_group.chair
    piet = slack.person("UOTHER")
    empty_group.schedule(FIRST)
    empty_group.advance_to(FIRST)
    chair.command("/meeting", "start", channel=CHANNEL)
    head = empty_group.wait_for(piet, "reply in this thread")
    piet.say(CHANNEL, "Action: @member to send the survey", thread_ts=head.ts)
    piet.say(CHANNEL, "The hospital liked the pilot.", thread_ts=head.ts)

    chair.command("/meeting", "end", channel=CHANNEL)
    empty_group.save(empty_group.wait_for(chair, "Check the minutes"))

    assert [(a.title, a.owner) for a in empty_group.actions()] == [
        ("Send the survey", f"{TEAM}.UMEMBER")
    ]
    assert empty_group.minutes()[-1].body.count("The hospital liked the pilot.") == 1


@pytest.mark.slow
def test_transcript_adds_attendance_and_is_not_stored(group):
    transcript = (
        "WEBVTT\n\n00:00:01.000 --> 00:00:04.000\n<v Anna Kairys>A secret</v>\n\n"
        "00:00:05.000 --> 00:00:09.000\n<v Piet Sousa>I will send it</v>\n"
    )
    group.save(group.paste(NOTES))
    chair = group.chair
    chair.command("/meeting", "minutes M-1", channel=CHANNEL)
    group.open(chair, group.wait_for(chair, "Create canvas"), "notes_add")
    chair.fill({"file": [chair.new_file("call.vtt", transcript.encode())]})
    chair.submit()
    preview = group.wait_for(chair, "Check the attendance")
    assert "recap" in text_of(preview)

    group.save(preview, "Save attendance")

    body = group.minutes()[-1].body
    assert len(group.meeting().attendance.present) == 3
    assert body.partition("## Present")[2].partition("##")[0].count("- ") == 3
    assert "### Licence" in body
    assert "secret" not in body


def test_notes_without_meeting_create_one(empty_group):
    preview = empty_group.paste(NOTES.replace("8 December", "1 December"))
    assert "saving will add one" in text_of(preview)

    empty_group.save(preview)

    meeting = empty_group.meeting()
    assert meeting.starts_local.date() == date(2026, 12, 1)
    assert meeting.status is MeetingStatus.HELD
    assert len(empty_group.actions()) == 5


@pytest.mark.slow
def test_notes_can_be_moved_to_another_meeting(group):
    chair = group.chair
    preview = group.paste(NOTES.replace("8 December", "3 November"))
    assert "no meeting on 3 November 2026" in text_of(preview)

    group.open(chair, preview, "Change")
    chair.fill({"meeting": "1"})
    assert chair.submit().errors == {}
    group.save(group.wait_for(chair, "but M-1 was on 8 December 2026"))

    assert len(group.stored(meetings.all_meetings)) == 2
    assert group.meeting().decisions


def test_approved_minutes_are_not_replaced(group):
    with group.db.begin() as session:
        approved = replace(group.meeting(), minutes_status=MinutesStatus.APPROVED)
        meetings.change(session, group.sig.id, approved)

    preview = text_of(group.paste(NOTES))

    assert "have been approved" in preview
    assert "notes_save" not in preview


def test_member_forwards_notes_to_chair(group, slack):
    piet = slack.person("UOTHER")

    piet.press(group.paste(NOTES, piet, "Shall I forward your notes"), "Forward notes")
    group.chair.press(group.wait_for(group.chair, "has sent you notes"), "Review notes")
    group.save(group.wait_for(group.chair, "Check the minutes"))

    assert len(group.actions()) == 5


def test_empty_notes_are_reported(group):
    chair = group.chair
    chair.command("/meeting", "minutes", channel=CHANNEL)
    group.slack.wait_until(lambda: chair.view is not None)

    chair.submit()

    group.wait_for(chair, "no text to read")


@pytest.mark.slow
def test_long_notes_are_paged_and_saved_in_full(group):
    chair = group.chair
    prose = "The clusters compared their pilots at some length. " * 60
    pages = [
        f"# Topic {n}\n{prose}\nAction: Piet to check pilot {n}\n" for n in range(100)
    ]
    group.open(chair, group.wait_for(chair, "Do you have notes"), "Add notes")
    chair.fill({"file": [chair.new_file("long.txt", "\n".join(pages).encode())]})
    chair.submit()

    chair.press(group.wait_for(chair, "items 1 to 11 of 100"), "Next")
    group.save(group.wait_for(chair, "items 12 to 23 of 100"))

    assert len(group.actions()) == 100
    assert group.minutes()[-1].body.count(prose.strip()) == 100
    group.wait_for(group.slack.person("UOTHER"), "100 new actions")
    group.wait_for(chair, "The full minutes list the rest")


@pytest.mark.parametrize(
    ("line", "button", "owners"),
    [
        ("Piet to send the slides by 26 January", "Save", ["UOTHER"]),
        ("PS: send the slides", "Save", ["UOTHER"]),
        ("Anna to send the slides", "action_save_for_1", ["UNEW"]),
        ("Estonia to send the slides", "Save", ["UMEMBER"]),
        ("All: send the slides", "Save", list(NAMES)),
    ],
)
def test_action_command_resolves_owner_names(group, slack, line, button, owners):
    group.chair.command("/action", line, channel=CHANNEL)

    group.chair.press(group.wait_for(group.chair, "Is this right?"), button)

    for user in owners:
        assert "action_done" in text_of(
            group.wait_for(slack.person(user), "a new action")
        )
    assert [a.title for a in group.actions()] == ["send the slides"] * len(owners)


@pytest.mark.slow
def test_action_for_all_clusters_is_one_line_with_count(group, slack):
    group.chair.command("/action", "All: send the figures", channel=CHANNEL)
    group.chair.press(group.wait_for(group.chair, "Is this right?"), "Save")
    piet = slack.person("UOTHER")

    piet.press(group.wait_for(piet, "a new action"), "Done")

    group.wait_for(piet, "3 clusters, 1 done")
    group.chair.command("/action", "list", channel=CHANNEL)
    listing = group.wait_for(group.chair, "still open:")
    assert json.dumps(listing.blocks).count("send the figures") == 1


@pytest.mark.slow
def test_missing_join_link_is_reported_and_set(empty_group):
    chair = empty_group.chair
    empty_group.schedule(SECOND)
    empty_group.advance_to(SECOND - timedelta(days=3))

    empty_group.open(
        chair, empty_group.wait_for(chair, "has no join link"), "Add join link"
    )
    assert len(chair.view["blocks"]) == 1
    chair.fill({"join_url": "https://meet.example.org/late"})
    assert chair.submit().errors == {}
    empty_group.advance_to(SECOND - timedelta(minutes=14))

    assert "https://meet.example.org/late" in json.dumps(
        empty_group.wait_for(chair, "Starting soon").blocks
    )


@pytest.mark.slow
def test_meeting_assumed_held_can_be_moved(group):
    chair = group.chair
    chair.command("/meeting", "move M-1", channel=CHANNEL)
    group.slack.wait_until(lambda: chair.view is not None)

    chair.fill({"day": "2026-12-15"})

    assert chair.submit().errors == {}
    group.advance_to(FIRST + timedelta(days=4))
    assert group.meeting().status is MeetingStatus.SCHEDULED
    assert not messages_with(chair, "no minutes yet")


@pytest.mark.slow
def test_link_command_updates_whole_series(empty_group):
    chair = empty_group.chair
    chair.command("/meeting", "schedule", channel=CHANNEL)
    empty_group.slack.wait_until(lambda: chair.view is not None)
    assert "Join link" in json.dumps(chair.view["blocks"])
    chair.fill({"day": "2026-12-15", "time": "14:00"})
    chair.submit()
    assert "no join link" in json.dumps(chair.view["blocks"])
    chair.submit()
    empty_group.wait_for(chair, "Add join link")

    chair.command(
        "/meeting", "link https://meet.example.org/a?b=1&c=2", channel=CHANNEL
    )
    empty_group.wait_for(chair, "rest of the series")
    empty_group.advance_to(SECOND)

    links = [m.join_url for m in empty_group.stored(meetings.all_meetings)]
    assert links == ["https://meet.example.org/a?b=1&c=2"] * 4


@pytest.mark.slow
def test_absent_cluster_gets_recap_in_digest(group, slack):
    group.save(group.paste(NOTES))
    absent = slack.person("UNEW")

    for days in (2, 6, 9, 13):
        group.advance_to(FIRST + timedelta(days=days))

    (summary,) = messages_with(absent, "Your cluster missed")
    assert "published under CC BY" in text_of(summary)
    assert "Report the figures" in text_of(summary)
    assert not messages_with(slack.person("UOTHER"), "Your cluster missed")


def test_digest_suppresses_nudges_that_week(empty_group, slack):
    piet = slack.person("UOTHER")
    monday = SECOND - timedelta(days=8)
    empty_group.schedule(monday + timedelta(days=4))
    empty_group.advance_to(monday - timedelta(days=1))
    empty_group.advance_to(monday)

    empty_group.chair.command("/meeting", "remind", channel=CHANNEL)
    empty_group.wait_for(empty_group.chair, "I'll remind 3 clusters")
    empty_group.advance_to(monday + timedelta(days=1))

    (summary,) = piet.direct_messages()
    piet.press(summary, "Attending")
    empty_group.wait_for(piet, "Attending: 1 of 3")
    assert messages_with(piet, "This week in")


@pytest.mark.slow
def test_only_first_nudge_of_week_is_sent_without_digest(empty_group, slack):
    piet = slack.person("UOTHER")
    tuesday = FIRST + timedelta(days=7)
    empty_group.advance_to(tuesday)
    empty_group.schedule(SECOND)
    sent = []

    for days in (0, 1, 2):
        empty_group.advance_to(tuesday + timedelta(days=days))
        empty_group.chair.command("/meeting", "remind", channel=CHANNEL)
        slack.wait_until(
            lambda n=days: len(messages_with(empty_group.chair, "I'll remind")) > n
        )
        tick(empty_group.convenor)
        sent.append(len(piet.direct_messages()))

    assert sent == [1, 1, 1]


@pytest.mark.slow
def test_assign_by_name_asks_if_ambiguous(group):
    chair = group.chair
    group.save(group.paste("Decision: we go on\nAction: book a room"))
    assert "action_assign" in text_of(group.wait_for(chair, "has no owner yet"))

    chair.command("/action", "assign A-1 Anna", channel=CHANNEL)
    assert "Anna Tamm" in group.wait_for(chair, "Do you mean").text
    chair.command("/action", "assign A-1 Anna Kairys", channel=CHANNEL)

    group.wait_for(chair, "is now assigned to <@UNEW>")


@pytest.mark.slow
def test_short_text_requests_minutes_instead_of_importing(group):
    group.save(group.paste(NOTES))

    group.chair.command("/meeting", "minutes of M-1", channel=CHANNEL)

    assert "Add notes" in text_of(group.wait_for(group.chair, "minutes_approve"))


@pytest.mark.slow
def test_notes_in_direct_message_are_recognised(group):
    channel = group.wait_for(group.chair, "Do you have notes").channel

    group.chair.say(channel, NOTES.replace("Piet to", "@other to"))
    group.save(group.wait_for(group.chair, "Check the minutes"))

    assert group.actions()[0].owner == f"{TEAM}.UOTHER"


@pytest.mark.slow
def test_deferred_question_is_included_in_next_digest(empty_group, slack):
    piet = slack.person("UOTHER")
    monday = SECOND - timedelta(days=15)
    # A meeting in each of three weeks gives each of them a digest.
    empty_group.schedule(monday + timedelta(days=4))
    empty_group.schedule(SECOND - timedelta(days=7))
    empty_group.schedule(SECOND)
    empty_group.advance_to(monday - timedelta(days=1))
    empty_group.advance_to(monday)
    empty_group.clock.moment += timedelta(days=1)
    piet.command("/practice", "", channel=CHANNEL)
    slack.wait_until(lambda: piet.view is not None)
    piet.fill({"title": "Vouchers", "what": "Start-ups test their product."})
    piet.fill({"result": "Ten did.", "publish": "publish"})
    assert piet.submit().errors == {}
    empty_group.chair.command("/practice", "accept P-1", channel=CHANNEL)
    slack.wait_until(lambda: "has been accepted" in str(piet.direct_messages()))

    for hours in range(48, 24 * 15, 12):
        empty_group.advance_to(monday + timedelta(hours=hours))

    direct = as_posted(slack, "DOTHER")
    unsolicited = [m for m in direct if "has been accepted" not in m["text"]]
    assert all("This week in" in m["text"] for m in unsolicited)
    assert len(unsolicited) == 3
    assert sum("One optional question" in str(m) for m in unsolicited) == 1


@pytest.mark.slow
def test_line_for_all_clusters_says_if_their_dates_differ(group):
    chair = group.chair
    chair.command("/action", "All: send the figures by 1 March", channel=CHANNEL)
    chair.press(group.wait_for(chair, "Is this right?"), "Save")
    group.slack.wait_until(group.actions)
    chair.command("/action", "due A-2 1 April", channel=CHANNEL)
    group.wait_for(chair, "1 April")

    chair.command("/action", "list", channel=CHANNEL)

    assert "1 March" in text_of(group.wait_for(chair, "some clusters have more time"))
