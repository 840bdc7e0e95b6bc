"""Messages stay accurate when a change affects other people's requests."""

from datetime import timedelta

import pytest

from bot.domain.meetings.decisions import DecisionKind

from life.checks import controls, messages
from life.people import SlackPerson
from life.rules import everyday, meetings, membership, paper, practices

pytestmark = pytest.mark.slow


@pytest.fixture
def group(new_group):
    with new_group() as group:
        membership.found_group(group)
        everyday.pass_days(group, 3)
        group.checks = (messages.check_once, messages.check_promises)
        yield group


def give_role(person, role, **values):
    chair = person.group.chair.type("/sig members change")
    chair.submit(person=person.account, role=role, **values)


def received(person, event, kind="message"):
    return [o.text for o in event.outputs if o.reader is person and o.kind == kind]


def test_confirmation_and_new_role_are_one_message(group):
    newcomer = SlackPerson(group)
    newcomer.type("/practice mine").submit(cluster="Baltic Health")

    give_role(newcomer, "reviewer", cluster="Baltic Health")

    (text,) = received(newcomer, group.chair.last)
    assert "You've been confirmed" in text
    assert "*Reviewer*" in text


def test_edit_of_a_past_meeting_promises_no_announcement(group):
    day = str(group.clock().date())
    group.chair.type("/meeting schedule").submit(day=day, time="16:00", repeats="once")
    everyday.pass_days(group, 2)

    group.chair.type("/meeting move M-1").submit(title="Kick-off")

    assert "Saved." in group.chair.last.reply
    assert "announce" not in group.chair.last.reply


def test_request_for_reviewers_follows_the_roles(group):
    give_role(group.people[3], "reviewer", cluster="Nordic Medtech")
    practices.share(group.people[2])

    give_role(group.people[3], "observer")

    controls.check_messages(group)


def test_survey_is_asked_again_of_whoever_answers_for_the_cluster(group):
    member = group.people[2]
    colleague = group.people[3]
    group.chair.type("/sig ask").submit(kind="practices", choices=None)
    give_role(member, "alternate", cluster="Nordic Medtech")
    give_role(colleague, "member", cluster="Nordic Medtech")

    give_role(colleague, "observer")

    (text,) = received(member, group.chair.last, "update")
    assert "A question for your cluster" in text


def test_suggestions_follow_another_import(group):
    practices.share(group.chair, what="Nurses call care homes at night.")
    paper.draft(group)
    (draft,) = (f for f in group.workspace.files.values() if f.name.endswith(".md"))
    edited = draft.data.replace(b"at night", b"daily")
    group.people[2].upload(draft.name, edited).press("whitepaper_import_send")

    group.chair.upload(draft.name, edited.replace(b"Nurses call", b"We call"))
    group.chair.press("Import")

    assert received(group.someone("editor"), group.chair.last, "update")


def test_late_objection_that_replaces_the_chairs_reply_is_one_message(group):
    chair = group.chair
    colleague = group.people[3]
    give_role(colleague, "member", cluster="Baltic Health")
    paper.recommend(group)
    chair.type("/whitepaper recommend R-1").press("recommendation_ask").submit()
    chair.type("/whitepaper recommend R-1").press("recommendation_say_object").submit()
    everyday.pass_days(group, 15)

    colleague.type("/whitepaper recommend R-1").press("recommendation_say_object")
    colleague.submit()

    (text,) = received(chair, colleague.last)
    assert "has replaced your reply" in text
    assert "Late objection" in text


def buttons(person):
    direct = person.client.direct_messages()
    return [each.action_id for each in person.buttons_in(direct)]


def test_question_about_a_practice_ends_with_its_consent(group):
    author = group.people[2]
    practices.share(author)
    group.chair.type("/practice accept P-1")
    for _ in range(9):
        everyday.pass_days(group, 1)
    assert "practice_question_answer" in buttons(author)

    author.type("/sig privacy").press("privacy_choose").submit(consents=["reminders"])

    assert "practice_question_answer" not in buttons(author)


def vote_while_unconfirmed(group, *subjects):
    day = str(group.clock().date() + timedelta(days=9))
    newcomer = SlackPerson(group)
    newcomer.type("/practice mine").submit(cluster="Baltic Health")
    for number, subject in enumerate(subjects, start=1):
        chair = group.chair.type(f"/decision {subject}")
        chair.submit(kind=DecisionKind.WRITTEN, ends_on=day)
        posts = [m for m in newcomer.messages() if f"D-{number} (open)" in m.text]
        newcomer.press("decision_vote_for", newcomer.buttons_in(posts))
    group.chair.type("/practice review").press("members_claim_confirm")
    assert "has voted" in newcomer.respond("members_claim_continue").last.reply
    return newcomer


def test_vote_that_waited_for_a_confirmation_leaves_no_buttons(group):
    assert not buttons(vote_while_unconfirmed(group, "Buy a van"))


def test_resuming_one_vote_keeps_the_other_that_waited(group):
    newcomer = vote_while_unconfirmed(group, "Buy a van", "Hire a driver")

    assert "members_claim_continue" in buttons(newcomer)


def test_alert_about_carried_actions_follows_meetings_held_out_of_order(group):
    chair = group.chair
    chair.type(f"/action @{group.people[2].handle} book a room").press("Save.*")
    day = str(group.clock().date() + timedelta(days=1))
    chair.type("/meeting schedule").submit(day=day, time="08:00", repeats="once")
    group.clock.advance(days=1)
    meetings.hold_meeting(group)
    everyday.pass_days(group, 3)
    everyday.pass_days(group, 4)
    assert "action_assign" in buttons(chair)

    meetings.hold_meeting(group)

    controls.check_messages(group)
