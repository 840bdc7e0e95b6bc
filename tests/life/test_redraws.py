"""Posted messages follow their records, and a pressed one shows the result."""

from dataclasses import replace
from datetime import timedelta

import pytest

from bot.domain.actions import ActionStatus
from bot.domain.common.outbox import MessageKind
from bot.domain.meetings.decisions import DecisionKind
from bot.services.group.unit_of_work import UnitOfWork
from storage.actions import records as action_rows
from templates.common.messages import button, paragraph

from life.checks import controls
from life.people import SlackPerson
from life.rules import everyday, membership, paper, practices
from support.databases import stored
from support.slack.lasting import check_declared, redrawn

pytestmark = pytest.mark.extended


@pytest.fixture
def group(new_group):
    with new_group() as group:
        membership.found_group(group)
        everyday.pass_days(group, 3)
        yield group


@pytest.fixture
def owner(group):
    """A member who has been given A-1."""
    person = group.people[2]
    assign(person, "book a room")
    return person


def assign(person, task):
    person.group.chair.type(f"/action @{person.handle} {task}").press("Save.*")


def message(person, kind, index=-1):
    query = "SELECT ts FROM outbox WHERE kind = :kind"
    stamps = person.group.bot.values(query, kind=kind)
    return [each for each in person.messages() if each.ts in stamps][index]


def labels(person, kind, index=-1):
    return [each.label for each in person.buttons_in([message(person, kind, index)])]


def press(person, kind, label):
    assert label in labels(person, kind)
    return person.press(label, person.buttons_in([message(person, kind)]))


def replies(person):
    return [output.kind for output in person.last.replies]


def wait(group, **time):
    group.clock.advance(**time)
    event = group.perform(None, "runs its jobs", group.bot.convenor.tick)
    return [output for output in event.outputs if output.kind == "update"]


def test_kind_with_buttons_must_declare_its_records():
    blocks = paragraph("New", button("Done", "done")).content()["blocks"]

    with pytest.raises(AssertionError, match="Declare"):
        check_declared(MessageKind.RETENTION, blocks)


def test_done_shows_in_the_pressed_message_alone_and_can_be_undone(owner):
    press(owner, "actions_assigned", "Done")

    assert replies(owner) == ["update"]
    assert labels(owner, "actions_assigned") == ["View", "Undo"]
    assert labels(owner, "action_recorded") == ["View"]

    press(owner, "actions_assigned", "Undo")

    assert "Done" in labels(owner, "actions_assigned")


def test_result_of_a_form_shows_in_the_pressed_message(owner):
    press(owner, "actions_assigned", "Snooze").submit()

    assert replies(owner) == ["update"]
    assert "snoozed" in owner.last.reply


def test_result_of_a_form_replaces_a_private_card(owner):
    owner.type("/action show A-1")
    before = len(owner.messages())

    owner.press("Snooze").submit()

    assert len(owner.messages()) == before
    assert any("are snoozed until" in each.text for each in owner.messages())


def test_list_keeps_its_filter_after_done(group, owner):
    assign(owner, "send the logo")
    assign(group.people[1], "call Brussels")
    owner.type("/action mine")
    before = len(owner.messages())

    owner.press("Done")

    assert len(owner.messages()) == before
    (listing,) = (each for each in owner.messages() if "is done" in each.text)
    assert [each.label for each in owner.buttons_in([listing])].count("Done") == 1
    assert "Brussels" not in str(listing.blocks)


def test_message_follows_only_its_own_action_whoever_closes_it(group, owner):
    assign(owner, "send the logo")

    group.chair.type("/action done A-1")

    assert labels(owner, "actions_assigned", 0) == ["View", "Undo"]
    assert "Done" in labels(owner, "actions_assigned", 1)


def test_invitation_keeps_its_link_but_not_its_replies_once_it_starts(group):
    day = str(group.clock().date() + timedelta(days=1))
    link = "https://meet.example.org/sig"
    chair = group.chair.type("/meeting schedule")
    chair.submit(day=day, time="13:00", repeats="once", join_url=link)
    press(chair, "meeting_announced", "Attending")
    assert "Attending: 1 of" in str(message(chair, "meeting_announced").blocks)

    wait(group, days=1, minutes=5)

    assert labels(chair, "meeting_announced") == ["View"]
    assert link in message(chair, "meeting_announced").text

    wait(group, days=1)
    chair.type("/meeting minutes M-1\nDecision: Buy a van").press("Save and post.*")

    assert labels(chair, "minutes_missing") == ["View"]
    assert (
        "Minutes of M-1"
        in press(group.people[2], "meeting_announced", "View").last.reply
    )


def test_practices_of_one_day_share_a_message_that_shows_each_outcome(group):
    for author in group.people[2:4]:
        practices.share(author)
    chair = group.chair
    assert labels(chair, "practices_to_accept").count("Accept") == 2

    press(chair, "practices_to_accept", "Accept")

    assert replies(chair) == ["update"]
    assert labels(chair, "practices_to_accept").count("Accept") == 1

    press(chair, "practices_to_accept", "Undo")

    assert labels(chair, "practices_to_accept").count("Accept") == 2


def test_accepting_on_the_private_card_replaces_it(group):
    practices.share(group.people[2])
    chair = group.chair.type("/practice show P-1")
    before = len(chair.messages())

    chair.press("Accept")

    assert len(chair.messages()) == before
    assert "Accept" not in [each.label for each in chair.buttons_in(chair.messages())]


def test_direct_reply_stands_until_its_record_changes(group):
    day = str(group.clock().date() + timedelta(days=2))
    chair = group.chair.type("/meeting schedule")
    chair.submit(day=day, time="13:00", repeats="once")
    chair.say("When is the next meeting?").press("Attending")
    wait(group, days=1)
    assert "You're attending" in message(chair, "reply").text

    wait(group, days=2)

    assert labels(chair, "reply") == ["View"]


def test_digest_of_an_earlier_week_gains_no_later_action(group, owner):
    group.chair.type("/action due A-1 3 December")
    everyday.pass_days(group, 5)
    everyday.pass_days(group, 1)
    (digest,) = stored.messages(
        group.bot.db, "action_digest", recipient=owner.account, state="sent"
    )
    assign(owner, "send the logo by 9 December")

    blocks = str(redrawn(group.bot.db, digest, group.clock() + timedelta(8)).content())

    assert "book a room" in blocks.lower()
    assert "logo" not in blocks


def test_select_menu_of_an_earlier_release_still_works(group, owner):
    done = {"text": {"type": "plain_text", "text": "Done"}, "value": "action_done 1:1"}
    menu = {"type": "static_select", "action_id": "more_menu", "options": [done]}
    blocks = [{"type": "actions", "elements": [menu]}]
    old = group.workspace.post(
        group.workspace.channels[owner.direct], text="Old", blocks=blocks
    )

    owner.press("Done", owner.buttons_in([old]))

    assert group.bot.values("SELECT status FROM action_item") == ["done"]


def test_former_member_keeps_a_notice_but_cannot_open_its_action(group, owner):
    group.chair.type("/action cancel A-1 Too early")
    group.chair.type("/action reopen A-1")
    owner.type("/sig leave").press("Leave group")
    controls.check_messages(group)

    (view,) = owner.buttons_in([message(owner, "action_changed", 0)])
    owner.press(view.label, [view])

    assert "join" in owner.last.reply.lower()
    assert "room" not in owner.last.reply


def test_privacy_of_changes_after_the_reader_has_left(group, owner):
    group.chair.type("/action due A-1 1 March")
    owner.type("/sig leave").press("Leave group")

    group.chair.type("/action cancel A-1 The ministry has objected")

    assert (
        message(owner, "action_changed").text == "This no longer needs your attention."
    )


@pytest.mark.usefixtures("owner")
def test_unchanged_message_is_not_updated(group):
    with group.bot.db.begin() as session:
        UnitOfWork.for_group(session, 1, group.clock()).audit("changed", "action", 1)

    assert not wait(group, minutes=1)


def test_channel_that_the_group_has_left_keeps_its_posts(group, owner):
    before = message(owner, "action_recorded").text
    stored.update(group.bot.db, "sig", {"channel_id": "CNEW"})

    press(owner, "actions_assigned", "Done")

    assert message(owner, "action_recorded").text == before


def test_message_of_an_earlier_release_catches_up_only_when_pressed(group, owner):
    stored.update(group.bot.db, "outbox", {"about": None, "shown": None})
    group.chair.type("/action done A-1")
    assert not wait(group, minutes=1)

    press(owner, "actions_assigned", "Done")

    assert labels(owner, "actions_assigned") == ["View", "Undo"]


@pytest.mark.parametrize(
    ("error", "retried"), [("internal_error", 2), ("message_not_found", 0)]
)
def test_only_a_temporary_failure_is_retried_and_none_is_reported(
    group, owner, error, retried
):
    group.bot.slack.faults.refuse(error, times=2, method="chat.update")

    owner.type("/action done A-1")

    assert len(wait(group, minutes=2)) == retried
    assert not group.bot.rows("SELECT id FROM outbox WHERE kind = 'delivery_failed'")


def test_redraw_of_a_stopped_worker_is_taken_over_after_its_lease(group, owner):
    lease = {"redraw_lease": group.clock() + timedelta(minutes=1)}
    stored.update(group.bot.db, "outbox", lease, kind="actions_assigned")
    owner.type("/action done A-1")
    assert "Done" in labels(owner, "actions_assigned")

    assert len(wait(group, minutes=2)) == 1


@pytest.mark.slow
@pytest.mark.timeout(600)
def test_closing_200_actions_costs_one_update_each_within_the_rate_limit(group):
    chair = group.chair
    for number in range(200):
        assign(chair, f"check chapter {number}x")
    with group.bot.db.begin() as session:
        work = UnitOfWork.for_group(session, 1, group.clock())
        for action in action_rows.all_actions(session, 1):
            done = replace(action, status=ActionStatus.DONE, done_on=work.today)
            action_rows.change(session, 1, done)
            work.audit("done", "action", action.id)
        work.notify_channel(MessageKind.RETENTION, 1, key="due")
    before = len(group.history)

    minutes = [wait(group, minutes=1) for _ in range(6)]

    assert group.history[before].key == "due"
    assert [len(updates) for updates in minutes] == [40, 40, 40, 40, 40, 0]
    assert len({each.body["ts"] for updates in minutes for each in updates}) == 200


def offered_directly(person):
    return [each.label for each in person.buttons_in(person.client.direct_messages())]


def schedule(group, days):
    day = str(group.clock().date() + timedelta(days=days))
    group.chair.type("/meeting schedule").submit(day=day, time="13:00", repeats="once")


def test_welcome_loses_its_button_after_joining(group):
    assert not labels(group.people[2], "member_greeting")
    assert labels(SlackPerson(group), "member_greeting") == ["Start"]


def test_result_replaces_the_question_that_was_confirmed(owner):
    owner.say("A-1 is done")
    before = len(owner.messages())

    owner.press("Yes")

    assert len(owner.messages()) == before
    assert "Yes" not in offered_directly(owner)


def test_question_about_a_file_shows_the_choice(group):
    chair = group.chair.upload("text.txt", b"Lorem ipsum dolor sit amet.")
    assert "An agenda" in offered_directly(chair)

    chair.press("Meeting notes")

    assert "An agenda" not in offered_directly(chair)


@pytest.mark.parametrize("words", ["hello", "my actions"])
def test_list_in_a_direct_reply_follows_its_actions(owner, words):
    schedule(owner.group, 9)
    assert "Done" in [each.label for each in owner.say(words).offered()]

    owner.type("/action done A-1")

    assert "Done" not in offered_directly(owner)


def test_overview_follows_a_reply_given_elsewhere(group, owner):
    schedule(group, 9)
    owner.say("hello")

    press(owner, "meeting_announced", "Attending")

    assert "You're attending" in message(owner, "reply").text


def test_request_for_changes_shows_in_the_list_alone(group):
    practices.share(group.people[2])

    press(group.chair, "practices_to_accept", "Request changes").submit()

    assert replies(group.chair) == ["update"]
    assert "Undo" in labels(group.chair, "practices_to_accept")


def test_vote_shows_on_the_private_card(group, owner):
    day = str(group.clock().date() + timedelta(days=9))
    group.chair.type("/decision Buy a van").submit(
        kind=DecisionKind.WRITTEN, ends_on=day
    )
    owner.type("/decision show D-1")
    before = len(owner.messages())

    owner.press("Abstain")

    assert len(owner.messages()) == before
    assert any("has voted on D-1" in each.text for each in owner.messages())


def test_digest_shows_the_reply_to_its_invitation(group, owner):
    group.chair.type("/action due A-1 3 December")
    schedule(group, 9)
    everyday.pass_days(group, 5)
    everyday.pass_days(group, 1)

    press(owner, "action_digest", "Attending")

    assert "You're attending" in str(message(owner, "action_digest").blocks)
    assert "message" not in replies(owner)


def test_preview_replaces_the_question_that_was_confirmed(group):
    chair = group.chair.say("remind me to book the venue by Friday").press("Save.*")
    chair.say("/action: venue is booked")
    assert "Yes" in offered_directly(chair)

    chair.press("New action").press("Save.*")

    assert sorted(group.bot.values("SELECT number FROM action_item")) == [1, 2]
    assert "Yes" not in offered_directly(chair)


def post_minutes(group):
    schedule(group, 1)
    wait(group, days=2)
    group.chair.type("/meeting minutes M-1\nDecision: Buy a van").press(
        "Save and post.*"
    )


def test_action_after_the_minutes_were_posted_stays_out_of_them(group):
    post_minutes(group)

    assign(group.people[2], "call the printer")

    assert group.bot.values("SELECT meeting_id FROM action_item") == [None]


def test_card_of_minutes_gives_way_to_a_later_version(group):
    post_minutes(group)
    chair = group.chair.say("show the minutes of M-1")

    chair.type("/meeting minutes M-1\nDecision: Buy a van\nWe talked.").press("Save.*")

    assert "version 2" in message(chair, "reply").text


def test_request_for_a_new_owner_ends_when_the_owner_rejoins(group, owner):
    owner.type("/sig leave").press("Leave group")
    assert labels(group.chair, "actions_to_assign")

    owner.type("/practice mine").submit()

    assert "new owner" not in message(group.chair, "actions_to_assign").text


@pytest.mark.slow
def test_question_about_a_version_is_settled_for_the_other_editor(group, owner):
    practices.share(owner)
    group.chair.type("/practice accept P-1")
    paper.draft(group)
    paper.send_edited_draft(group, owner, "word").press("whitepaper_import_send")
    press(group.chair, "paper_suggestions", "Apply suggestions")
    paper.send_edited_draft(group, owner, "word").press("whitepaper_import_send")

    press(group.chair, "paper_suggestions", "It's a new version")

    assert labels(group.chair, "paper_suggestions")
    assert not labels(group.someone("editor"), "paper_suggestions")


def test_former_chair_is_no_longer_asked_to_approve(group, owner):
    chair = group.chair
    practices.share(owner)
    assert "Accept" in labels(chair, "practices_to_accept")

    chair.type("/sig handover").submit(person=owner.account, role="observer")

    assert not labels(chair, "practices_to_accept")


def test_digest_follows_a_meeting_that_is_scheduled_later(group, owner):
    group.chair.type("/action due A-1 3 December")
    everyday.pass_days(group, 5)
    everyday.pass_days(group, 1)

    schedule(group, 3)

    assert "Attending" in labels(owner, "action_digest")


def test_poll_loses_the_answers_of_someone_who_has_left(group, owner):
    group.chair.type("/meeting poll").submit()
    press(owner, "poll_opened", labels(owner, "poll_opened")[0]).submit()
    assert "View answers" in labels(group.chair, "poll_opened")

    owner.type("/sig leave").press("Leave group")

    assert "View answers" not in labels(group.chair, "poll_opened")


@pytest.mark.slow
def test_undoing_an_import_settles_its_question_about_the_purpose(group):
    editor = group.someone("editor")
    practices.share(group.chair, what="Nurses call care homes at night.")
    stored.update(group.bot.db, "sig", {"objectives": "We compare care."}, id=1)
    paper.draft(group)
    (draft,) = (f for f in group.workspace.files.values() if f.name.endswith(".md"))
    edited = draft.data.replace(b"** We compare", b"** We improve")
    editor.upload(draft.name, edited.replace(b"at night", b"daily")).press("Import")
    assert "Choose a version" in labels(group.chair, "purpose_suggested")

    editor.type("/whitepaper undo").press("whitepaper_import_undo")

    assert "Choose a version" not in labels(group.chair, "purpose_suggested")
