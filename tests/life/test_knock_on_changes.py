"""Messages stay accurate when a change affects other people's requests."""

import pytest

from life.checks import controls, messages
from life.people import SlackPerson
from life.rules import everyday, membership, paper, practices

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
