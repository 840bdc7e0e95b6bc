"""Recording an action: parsing, validation and idempotency."""

from dataclasses import replace
from datetime import UTC, date, datetime, timedelta

import pytest

from bot.domain.actions.drafts import ActionDraft, AssigneeWarning
from bot.domain.common.dates import AmbiguousDate, ExactDate
from bot.domain.common.errors import InvalidInputError, NotAllowedError
from bot.domain.group.models import PersonState
from bot.services import actions
from bot.services.actions import creation
from bot.services.actions.creation import form_options
from storage.actions import records as action_rows
from storage.common import outbox
from storage.group import members
from storage.meetings import records as meetings

from support.factories import NOW
from support.meetings.live_meeting import make_meeting_group

pytestmark = pytest.mark.extended

TOMORROW = NOW.date() + timedelta(days=1)


@pytest.fixture
def group(database):
    return make_meeting_group(database)


def interpret(group, text, name="member"):
    return group.do(creation.interpret, name, text=text)


def record(group, name="member", *, source="1", **changes):
    draft = ActionDraft(**({"title": "Send the list"} | changes))
    return group.do(actions.record, name, draft=draft, source=source)


def all_actions(group):
    with group.database.read() as session:
        return action_rows.all_actions(session, group.sig.id)


def outbox_message(group, key):
    with group.database.read() as session:
        return outbox.by_key(session, key)


def test_action_is_linked_to_running_meeting(group):
    group.start()
    proposal = interpret(
        group, "<@UOTHER|other> and <@UEDITOR> send   the list by 19 February 2027"
    )

    saved = group.do(actions.record, "member", draft=proposal.draft, source="1")

    (done,) = group.record().actions
    assert done.action.title == "send the list"
    assert done.action.due_on == date(2027, 2, 19)
    assert saved.view.owner_user_id == "UOTHER"
    assert done.action.meeting == group.number
    thread_key = outbox_message(
        group, f"action:{saved.view.action_id}:recorded"
    ).thread_key
    assert thread_key == f"meeting:{group.record().meeting.id}:started"


def test_record_is_idempotent_on_source(group):
    first = record(group)

    repeat = record(group, title="Something else")

    assert (first.is_new, repeat.is_new) == (True, False)
    assert repeat.view.action == first.view.action
    assert len(all_actions(group)) == 1


def test_all_draft_fields_are_stored(group):
    group.start()
    record(
        group,
        detail="With the new figures.",
        cluster="ee",
        co_owners=("UOTHER", "UEDITOR", "UOTHER"),
        due_on=TOMORROW,
        permalink="https://example.slack.com/archives/C1/p1",
    )

    (action,) = all_actions(group)

    assert action.detail == "With the new figures."
    assert action.owner == "ee"
    assert len(action.co_owners) == 2
    assert action.due_on == TOMORROW
    assert action.permalink.endswith("p1")
    assert action.meeting is None
    assert action.recorded_by == group.people["member"].person.id


@pytest.mark.parametrize(
    ("changes", "field", "message"),
    [
        ({"title": " "}, "title", "Please describe the action"),
        ({"title": "x" * 201}, "title", "the limit is 200"),
        ({"detail": "x" * 3001}, "detail", "the limit is 3000"),
        ({"owner": "UNOBODY"}, "owner", "The owner isn't in the group"),
        ({"co_owners": ("UNOBODY",)}, "co_owners", "co-owners isn't in the group"),
        ({"owner": "UOTHER", "cluster": "ee"}, "cluster", "one owner"),
        ({"cluster": "nowhere"}, "cluster", "This cluster is no longer in the group"),
        ({"due_on": NOW.date() - timedelta(days=3)}, "due_on", "has passed"),
        (
            {"co_owners": tuple(f"U{n}" for n in range(21))},
            "co_owners",
            "An action can have up to 20 co-owners",
        ),
        ({"meeting": 99}, "meeting", "no meeting"),
    ],
)
def test_invalid_draft_reports_field_error(group, changes, field, message):
    with pytest.raises(InvalidInputError, match=message) as error:
        record(group, **changes)

    assert list(error.value.fields) == [field]
    assert all_actions(group) == ()


def deactivate(group, name):
    """Deactivate a member's account."""
    with group.database.begin() as session:
        person = group.people[name].person
        members.save_person(session, replace(person, state=PersonState.LEFT))


def test_deactivated_member_cannot_be_owner(group):
    deactivate(group, "other")

    proposal = interpret(group, "<@UOTHER> send it")

    assert proposal.warnings == {"UOTHER": AssigneeWarning.GONE}
    with pytest.raises(InvalidInputError, match="deactivated"):
        record(group, owner="UOTHER")


def test_non_member_is_flagged_in_proposal(group):
    proposal = interpret(group, "<@UNOBODY> and <@UOTHER> send it")

    assert proposal.warnings == {"UNOBODY": AssigneeWarning.NOT_HERE}


def test_sponsor_of_guest_owner_is_notified_once(group):
    set_sponsor(group, "other")
    proposal = interpret(group, "<@UGUEST> send it")
    assert proposal.warnings == {"UGUEST": AssigneeWarning.EXTERNAL}

    first = record(group, owner="UGUEST")
    record(group, owner="UGUEST")

    assert first.notified == 1
    key = f"action:{first.view.action_id}:sponsored:v1:UOTHER"
    assert outbox_message(group, key).recipient == "UOTHER"


def set_sponsor(group, name):
    """Make this member's cluster the guest's sponsor."""
    with group.database.begin() as session:
        guest = members.any_membership(
            session, group.sig.id, group.people["guest"].person.id
        )
        cluster = group.people[name].actor.cluster_id
        members.set_membership(session, replace(guest, sponsor_cluster_id=cluster))


def test_dates_use_callers_zone(group):
    """It is Thursday in Kiritimati while it is still Wednesday elsewhere."""
    group.moment = datetime(2027, 2, 10, 11, tzinfo=UTC)
    set_zone(group, "member", "Pacific/Kiritimati")
    set_zone(group, "other", "Pacific/Pago_Pago")

    east = interpret(group, "send it tomorrow", "member")
    west = interpret(group, "send it tomorrow", "other")

    assert (east.draft.due_on, west.draft.due_on) == (
        date(2027, 2, 12),
        date(2027, 2, 11),
    )
    record(group, "other", due_on=date(2027, 2, 10), source="west")
    with pytest.raises(InvalidInputError, match="has passed"):
        record(group, "member", due_on=date(2027, 2, 10), source="east")


def test_date_only_line_has_empty_title(group):
    group.moment = datetime(2027, 2, 10, 11, tzinfo=UTC)

    proposal = interpret(group, "<@UMEMBER> by Friday", "member")

    assert (proposal.draft.title, proposal.full_title) == ("", "by Friday")
    assert proposal.draft.owner == "UMEMBER"
    assert proposal.draft.due_on == date(2027, 2, 12)


def set_zone(group, name, zone):
    caller = group.people[name]
    group.people[name] = replace(caller, person=replace(caller.person, zone=zone))


def test_ambiguous_date_leaves_due_date_empty(group):
    group.moment = datetime(2027, 2, 10, 12, tzinfo=UTC)

    proposal = interpret(group, "send it by 03/04")

    assert proposal.draft.due_on is None
    assert proposal.draft.title == "send it"
    assert proposal.full_title == "send it by 03/04"
    assert isinstance(proposal.when, AmbiguousDate)
    assert proposal.when.days == (date(2027, 3, 4), date(2027, 4, 3))


def test_next_meeting_is_parsed_as_date(group):
    with group.database.read() as session:
        meeting = meetings.find(session, group.sig.id, group.number)
    group.moment = NOW - timedelta(days=2)

    proposal = interpret(group, "send it before the next meeting")

    assert isinstance(proposal.when, ExactDate)
    assert proposal.draft.due_on == meeting.starts_local.date()


def test_cluster_name_is_parsed_as_owner(group):
    proposal = interpret(group, "Tallinn Health Cluster: send it")

    assert (proposal.draft.cluster, proposal.cluster) == (
        "ee",
        "Tallinn Health Cluster",
    )


def test_observers_and_guests_cannot_record(group):
    for name in ("observer", "guest"):
        with pytest.raises(NotAllowedError):
            record(group, name)
        with pytest.raises(NotAllowedError):
            interpret(group, "send it", name)

    assert all_actions(group) == ()


def test_form_options_preselect_running_meeting(group):
    group.moment = NOW - timedelta(days=1)
    assert group.do(form_options, "member", draft=ActionDraft()).draft.meeting is None
    group.moment = NOW
    group.start()

    options = group.do(form_options, "member", draft=ActionDraft())
    linked = group.do(form_options, "member", draft=ActionDraft(decision=1))

    assert options.draft.meeting == group.number
    assert [m.number for m in options.meetings] == [group.number]
    assert len(options.clusters) == 2
    assert linked.draft.meeting is None
