"""Updating action items: permissions, notifications, repeats and concurrency."""

import json
from collections import Counter
from dataclasses import replace
from datetime import datetime, timedelta

import pytest

from bot.domain.actions import ActionStatus
from bot.domain.actions.lists import ActionFilter, parse_filter
from bot.domain.common.errors import (
    InvalidInputError,
    InvalidTransitionError,
    NotAllowedError,
    NotFoundError,
    StaleVersionError,
)
from bot.domain.common.permissions import Role
from bot.domain.common.references import RecordKind
from bot.domain.group.models import Sig
from bot.services.actions import commands as action_commands
from bot.services.actions import queries as action_queries
from bot.services.whitepaper import outline as outline_service
from storage.actions import records as actions
from storage.group import sigs
from storage.group.directory import directory
from templates.actions.formatting import line

from support.exchange.exchange_files import CORPUS
from support.groups import add_caller, import_sample_group
from support.meetings.action_group import ActionFixture, days


@pytest.fixture
def group(database):
    return ActionFixture(database)


def test_second_done_reports_first_actor(group):
    group.add()

    first = group.do(
        action_commands.complete, "member", number=1, evidence="See the list"
    )
    second = group.do(action_commands.complete, "chair", number=1)

    assert first.is_new
    assert not second.is_new
    assert second.by_user_id == "UMEMBER"
    stored = group.read()
    assert (stored.status, stored.done_on) == (ActionStatus.DONE, days(0))
    assert stored.evidence == "See the list"
    assert group.notifications() == []


def test_change_by_other_notifies_owner_and_creator(group):
    editor = group.meeting.people["editor"].person.id
    group.add(recorded_by=editor)

    group.do(action_commands.complete, "chair", number=1)
    group.do(action_commands.reopen, "chair", number=1)
    group.do(action_commands.block, "chair", number=1, reason="No figures yet")

    assert sorted(group.notifications()) == [
        (verb, user_id)
        for verb in ("blocked", "done", "reopened")
        for user_id in ("UEDITOR", "UMEMBER")
    ]


def test_only_owner_and_managers_can_update(group):
    group.add()

    with pytest.raises(NotAllowedError, match="A-1 is assigned to someone else"):
        group.do(action_commands.complete, "other", number=1)

    assert group.read().status is ActionStatus.OPEN
    for name in ("editor", "chair"):
        assert group.do(action_commands.start, name, number=1)


def test_owning_cluster_members_can_update(group):
    with group.database.read() as session:
        parties = directory(session, group.sig.id)
    cluster = group.meeting.people["member"].actor.cluster_id
    group.add(owner=parties.clusters[cluster])

    group.do(action_commands.start, "colleague", number=1)
    with pytest.raises(NotAllowedError):
        group.do(action_commands.complete, "other", number=1)

    assert group.read().status is ActionStatus.IN_PROGRESS


def test_guest_sees_and_updates_only_own_actions(group):
    group.add()
    group.add("Review it", owner="guest")

    with pytest.raises(NotAllowedError, match="A-1 isn't one of your actions"):
        group.do(action_commands.complete, "guest", number=1)
    with pytest.raises(NotAllowedError):
        group.do(action_queries.show, "guest", reference="A-1")
    listing = group.do(
        action_queries.list_actions, "guest", filters=parse_filter("all")
    )
    group.do(action_commands.complete, "guest", number=2)

    assert [v.action.ref for v in listing.actions] == ["A-2"]
    assert group.read(2).status is ActionStatus.DONE


def test_unowned_action_can_be_taken_once(group):
    group.add(owner=None)
    with pytest.raises(NotAllowedError, match="no owner yet"):
        group.do(action_commands.complete, "other", number=1)

    group.do(action_commands.assign_to_self, "other", number=1)

    assert group.read().owner == group.key("other")
    with pytest.raises(
        InvalidTransitionError, match="A-1 has already been assigned to someone else"
    ):
        group.do(action_commands.assign_to_self, "member", number=1)


def test_assign_notifies_new_and_previous_owner(group):
    group.add()

    result = group.do(action_commands.assign, "chair", number=1, text="<@UOTHER>")
    same = group.do(action_commands.assign, "chair", number=1, user_id="UOTHER")

    assert result.view.owner_user_id == "UOTHER"
    assert not same.is_new
    assert sorted(group.notifications()) == [
        ("assigned", "UOTHER"),
        ("taken_away", "UMEMBER"),
    ]


@pytest.mark.parametrize(
    ("text", "error", "message"),
    [
        ("<@UNOBODY>", InvalidInputError, "This person isn't in the group yet"),
        ("Nowhere at all", NotFoundError, "cluster"),
    ],
)
def test_unknown_owner_is_rejected(group, text, error, message):
    group.add()

    with pytest.raises(error, match=message):
        group.do(action_commands.assign, "chair", number=1, text=text)

    assert group.read().owner == group.key("member")


def test_guest_whose_access_has_ended_is_rejected(group):
    group.add()
    ended = group.meeting.clock().date() - timedelta(days=2)
    add_caller(group.database, group.sig, Role.EXTERNAL, "UGONE", expires_on=ended)

    with pytest.raises(InvalidInputError, match="has left the group"):
        group.do(action_commands.assign, "chair", number=1, user_id="UGONE")


def test_stale_version_is_rejected(group):
    group.add()
    group.do(action_commands.start, "member", number=1)

    with pytest.raises(StaleVersionError, match="Someone else has just changed A-1"):
        group.do(
            action_commands.set_due_date, "chair", number=1, due_on=days(3), version=1
        )

    assert group.read().due_on is None
    stale = replace(group.read(), version=1)
    with group.database.begin() as session, pytest.raises(StaleVersionError):
        actions.change(session, group.sig.id, stale)


def test_due_and_snooze_accept_date_phrases(group):
    group.add(due_on=days(2))

    group.do(action_commands.set_due_date, "member", number=1, phrase="in two weeks")
    assert group.read().due_on == days(14)
    group.do(action_commands.snooze, "member", number=1, phrase="tomorrow")
    assert group.read().snoozed_until == days(1)
    with pytest.raises(InvalidInputError, match="mean Thursday 4 March 2027 or"):
        group.do(action_commands.set_due_date, "member", number=1, phrase="03/04/2027")
    with pytest.raises(
        InvalidInputError,
        match=(
            "A-1 is due on 5 December 2026, so it can't be snoozed until 12 "
            "December 2026"
        ),
    ):
        group.do(action_commands.snooze, "member", number=1, phrase="in three weeks")
    with pytest.raises(
        InvalidInputError, match="I don't recognise “whenever” as a date"
    ):
        group.do(action_commands.set_due_date, "member", number=1, phrase="whenever")
    group.do(action_commands.set_due_date, "member", number=1, phrase="none")
    assert group.read().due_on is None


def test_list_is_sorted_by_due_date_and_counts_gaps(group):
    group.add("Late", due_on=days(-3))
    group.add("Soon", due_on=days(3))
    group.add("Some day", owner=None)
    group.add("Of others", owner="other", due_on=days(1))
    group.add("Over", status=ActionStatus.DONE, done_on=days(-1))

    all_open = group.do(action_queries.list_actions, "member", filters=parse_filter(""))
    late = group.do(
        action_queries.list_actions, "member", filters=parse_filter("overdue")
    )
    own = group.do(
        action_queries.list_actions, "member", filters=ActionFilter(is_mine=True)
    )

    assert [v.action.title for v in all_open.actions] == [
        "Late",
        "Of others",
        "Soon",
        "Some day",
    ]
    summary = all_open.open_actions
    assert (summary.overdue, summary.without_owner, summary.without_date) == (1, 1, 1)
    assert [v.action.title for v in late.actions] == ["Late"]
    assert [v.action.title for v in own.actions] == ["Late", "Soon"]
    assert own.filters.is_mine


def test_unknown_filter_word_is_rejected(group):
    with pytest.raises(InvalidInputError, match="“lately”"):
        group.do(
            action_queries.list_actions, "member", filters=parse_filter("open lately")
        )


def test_filter_by_unknown_meeting_raises(group):
    assert (
        group.do(
            action_queries.list_actions, "chair", filters=parse_filter("meeting M-1")
        ).actions
        == ()
    )

    with pytest.raises(NotFoundError, match="M-99"):
        group.do(
            action_queries.list_actions, "chair", filters=parse_filter("meeting M-99")
        )


def test_link_and_unlink(group):
    group.add()
    group.meeting.start()
    group.meeting.decide("We go on.")

    group.do(action_commands.link, "member", number=1, to="d-1")
    group.do(action_commands.link, "member", number=1, to="M-1")
    with pytest.raises(NotFoundError):
        group.do(action_commands.link, "member", number=1, to="D-9")
    with pytest.raises(
        InvalidInputError,
        match=(
            r"Link it to a meeting \(M-4\), a decision \(D-5\), a practice \(P-7\) "
            "or a white paper section"
        ),
    ):
        group.do(action_commands.link, "member", number=1, to="A-3")
    with pytest.raises(NotFoundError, match="no section"):
        group.do(action_commands.link, "member", number=1, to="introduction")
    details = group.do(action_queries.show, "member", reference="A-1")

    assert (details.meeting.ref, details.decision.ref) == ("M-1", "D-1")
    related = group.do(
        action_queries.related_to, "other", kind=RecordKind.MEETING, number=1
    )
    assert [v.action.ref for v in related.actions] == ["A-1"]
    assert [v.ref for v in related.decisions] == ["D-1"]
    of_guest = group.do(
        action_queries.related_to, "guest", kind=RecordKind.DECISION, number=1
    )
    assert (of_guest.actions, of_guest.decisions) == ((), ())
    group.do(action_commands.unlink, "member", number=1, to="D-1")
    assert group.read().decision is None
    assert group.read().meeting == 1


def test_relink_reports_errors_per_field(group):
    group.add()

    with pytest.raises(InvalidInputError) as caught:
        group.do(
            action_commands.relink,
            "member",
            number=1,
            values={
                "meeting": "M-77",
                "decision": "D-8",
                "practice": "",
                "section": "",
            },
        )

    assert sorted(caught.value.fields) == ["decision", "meeting"]
    group.do(action_commands.relink, "member", number=1, values={"meeting": "1"})
    assert group.read().meeting == 1


def test_section_is_linked_and_unlinked_by_title(group):
    group.add()
    values = {"title": "Care at home"}
    added = group.do(outline_service.add, "chair", nonce="1", values=values)

    group.do(action_commands.link, "member", number=1, to="CARE AT HOME")
    assert group.read().section == added.section.key
    group.do(action_commands.unlink, "member", number=1, to="Care at home")
    assert group.read().section is None
    links = {"section": "Care at home"}
    group.do(action_commands.relink, "member", number=1, values=links)
    assert group.read().section == added.section.key


def test_action_of_other_group_is_not_found(group):
    group.add()
    with group.database.begin() as session:
        elsewhere = sigs.add(session, Sig(name="Elsewhere"))
    stranger = add_caller(group.database, elsewhere, Role.CHAIR)

    for use_case in (
        action_commands.complete,
        action_commands.reopen,
        action_commands.assign_to_self,
    ):
        with pytest.raises(NotFoundError):
            use_case(group.database, group.meeting.clock, caller=stranger, number=1)

    assert group.read().status is ActionStatus.OPEN


@pytest.mark.slow
def test_sample_group_matches_expected_counts(database):
    expected = json.loads(CORPUS.read_text("utf-8"))["expected"]
    day = datetime.fromisoformat(f"{expected['as_of']}T12:00:00+00:00")
    sig = import_sample_group(database)
    caller = add_caller(database, sig, Role.CHAIR)

    views = action_queries.list_actions(
        database, lambda: day, caller=caller, filters=parse_filter("all")
    ).actions
    late = action_queries.list_actions(
        database, lambda: day, caller=caller, filters=parse_filter("overdue")
    ).actions

    def keys(predicate, among=views):
        return sorted(v.action.key for v in among if predicate(v))

    def flagged(v):
        return "needs an owner" in line(v, day.date())

    assert keys(lambda _: True, late) == expected["actions_overdue"]
    assert keys(lambda v: v.action.is_done_late) == expected["actions_done_late"]
    assert keys(flagged) == expected["actions_without_owner"]
    assert (
        Counter(v.action.status.value for v in views) == (expected["actions_by_status"])
    )


def test_agenda_item_link_follows_meeting(group):
    group.add()
    group.do(action_commands.link, "member", number=1, to="M-1")
    (first, _) = group.do(action_queries.show, "member", reference=1).meeting.agenda

    values = {"meeting": "M-1", "point": str(first.id)}
    group.do(action_commands.relink, "member", number=1, values=values)
    with pytest.raises(InvalidInputError, match="This item is no longer on the agenda"):
        group.do(
            action_commands.relink,
            "member",
            number=1,
            values={"meeting": "1", "point": "99"},
        )

    assert group.do(action_queries.show, "member", reference=1).agenda_item == first
    related = group.do(
        action_queries.related_to, "member", kind=RecordKind.MEETING, number=1
    )
    assert related.agenda_titles[related.actions[0].action.agenda_item] == first.title
    group.do(action_commands.unlink, "member", number=1, to="M-1")
    assert group.read().agenda_item is None
