"""What withdrawing minutes puts back, what it keeps, and who is told."""

from datetime import timedelta

import pytest

from bot.domain.actions import ActionStatus
from bot.domain.common.errors import InvalidTransitionError, StaleVersionError
from bot.domain.meetings import Attendance, MinutesStatus
from bot.domain.meetings.decisions import DecisionKind
from bot.domain.whitepaper.assembly import assemble
from bot.services.minutes import commands as minutes
from bot.services.minutes import withdrawals
from bot.services.overview import privacy
from bot.services.whitepaper import editions

from support.databases import stored
from support.meetings.live_meeting import make_meeting_group
from support.meetings.saved_notes import (
    ACTION,
    DECISION,
    LICENCE,
    OTHER_ACTION,
    UNSCHEDULED,
    save,
    undo,
    withdraw,
)

pytestmark = pytest.mark.extended


@pytest.fixture
def group(database):
    group = make_meeting_group(database)
    group.start()
    group.end()
    return group


def deliver(group, **where):
    stored.update(group.database, "outbox", {"state": "sent"}, state="pending", **where)


def told(group):
    """Return each correction's recipient, with the records that it lists."""
    listed = {}
    for message in stored.messages(group.database, "minutes_withdrawn"):
        loaded = withdrawals.load_correction(group.database, message)
        records = [*loaded.decisions, *(view.action for view in loaded.actions)]
        listed[message.recipient] = [record.ref for record in records]
    return listed


def test_unsent_post_is_cancelled_and_needs_no_correction(group, database):
    save(group, ACTION)

    withdrawal = withdraw(group)

    assert stored.column(database, "outbox.state", kind="minutes_circulated") == [
        "cancelled"
    ]
    assert (withdrawal.was_posted, told(group)) == (False, {})
    assert withdrawal.meeting.minutes_status is MinutesStatus.NONE
    assert stored.verbs(database, "meeting")[-1] == "withdrew minutes"
    assert withdraw(group) == undo(group)[0] == withdrawal


def test_channel_hears_of_everything_and_owners_of_their_own_actions(group, database):
    save(group, f"{DECISION}{ACTION}{OTHER_ACTION}ACTION: Zora Quill to pay the bill")
    deliver(group)
    group.moment = group.moment.replace(hour=23)

    withdrawal = withdraw(group, reason=" Wrong\nfile ")

    assert told(group) == {
        "CSIG": ["D-1", "A-1", "A-2", "A-3"],
        "UMEMBER": ["A-1"],
        "UOTHER": ["A-2"],
    }
    assert (withdrawal.reason, withdrawal.revision, withdrawal.kept) == (
        "Wrong file",
        0,
        (),
    )
    assert withdrawal.meeting.decisions == ()
    assert stored.column(database, "action_item.meeting_id") == [None] * 3
    assert set(stored.column(database, "action_item.reason")) == {
        "The minutes of M-1 were withdrawn."
    }
    last = stored.messages(database, "minutes_withdrawn")[-1]
    assert (last.due_at, last.not_after) == (
        group.moment,
        group.moment + timedelta(days=14),
    )
    assert withdraw(group) == withdrawal
    assert undo(group) == (withdrawal, None)


def test_only_the_owner_who_was_told_gets_a_correction(group):
    save(group, ACTION + OTHER_ACTION)
    deliver(group, recipient="UOTHER")

    withdraw(group)

    assert told(group) == {"UOTHER": ["A-2"]}


def test_posted_version_is_corrected_although_the_next_is_unsent(group):
    group.circulate()
    deliver(group)
    group.circulate("# Second", revision=1)

    withdrawal = withdraw(group, reason="Wrong file")

    assert (withdrawal.was_posted, withdrawal.reason) == (True, "Wrong file")
    assert undo(group)[0].was_posted


def test_draft_is_withdrawn_without_a_correction(group):
    group.edit("# Draft", revision=0)

    assert (withdraw(group).was_posted, told(group)) == (False, {})


@pytest.mark.parametrize("later", [None, "Reworded by the chair."])
def test_wording_is_put_back_unless_it_was_changed_again(group, database, later):
    save(group, DECISION)
    save(group, DECISION.replace("spring", "summer"))
    assert stored.column(database, "decision.text") == [
        LICENCE.replace("spring", "summer")
    ]
    if later:
        stored.update(database, "decision", {"text": later})

    withdrawal, _ = undo(group, 2)

    assert stored.column(database, "decision.text") == [later or LICENCE]
    assert len(withdrawal.decisions) == (0 if later else 1)
    assert withdrawal.revision == 1
    assert withdrawal.meeting.minutes_status is MinutesStatus.CIRCULATED


def test_records_that_someone_has_acted_on_are_kept(group, database):
    save(group, DECISION + ACTION)
    group.decide(kind=DecisionKind.RULING, supersedes=1)
    stored.update(database, "action_item", {"status": ActionStatus.IN_PROGRESS})

    withdrawal = withdraw(group)

    assert withdrawal.kept == ("D-1", "A-1")
    assert (withdrawal.decisions, withdrawal.actions) == ((), ())


def test_action_that_the_notes_closed_is_reopened(group, database):
    save(group, ACTION)
    save(group, f"{ACTION}  - No longer needed")

    withdrawal, _ = undo(group, 2)

    assert [view.action.status for view in withdrawal.actions] == [ActionStatus.OPEN]
    assert stored.verbs(database, "action")[-1] == "reopened"


def test_earlier_owner_gets_the_action_back_and_both_are_told(group, database):
    save(group, ACTION)
    save(group, ACTION.replace("Anna Tamm", "Piet Sousa"))
    deliver(group)

    undo(group, 2)

    assert stored.column(database, "action_item.owner_person_id") == [
        group.people["member"].person.id
    ]
    assert stored.verbs(database, "action")[-1] == "assigned"
    assert told(group) == {"CSIG": ["A-1"], "UMEMBER": ["A-1"], "UOTHER": ["A-1"]}


def test_undo_puts_back_the_attendance_and_returns_the_preview(group, database):
    saved = save(group, f"Present: Anna Tamm\n\n{DECISION}")
    assert saved.record.meeting.attendance.present

    withdrawal, preview = undo(group)

    assert withdrawal.meeting.attendance == Attendance()
    assert stored.verbs(database, "meeting")[-2:] == [
        "marked attendance",
        "withdrew minutes",
    ]
    assert not withdrawal.meeting.is_cancelled
    assert len(preview.draft.items) == 1


def test_records_can_be_kept(group, database):
    save(group, ACTION)

    withdrawal = withdraw(group, with_records=False)

    assert (withdrawal.actions, withdrawal.kept) == ((), ())
    assert stored.column(database, "action_item.status") == [ActionStatus.OPEN]


def test_text_can_become_a_draft_again_and_be_withdrawn_later(group, database):
    save(group, ACTION)

    withdrawal, preview = undo(group, keep_draft=True)

    assert (
        stored.column(database, "minutes.reason")[-1]
        == "Draft again after version 1 was withdrawn"
    )
    assert (withdrawal.revision, preview) == (0, None)
    assert withdrawal.meeting.minutes_status is MinutesStatus.DRAFT
    assert stored.column(database, "action_item.status") == [ActionStatus.OPEN]
    group.moment += timedelta(hours=1)
    assert [view.action.status for view in withdraw(group).actions] == [
        ActionStatus.CANCELLED
    ]


def test_withdrawal_does_not_repeat_an_earlier_one(group):
    save(group, ACTION)
    undo(group)
    group.moment += timedelta(hours=1)
    save(group, OTHER_ACTION)

    for _ in range(2):
        assert [view.action.ref for view in withdraw(group).actions] == ["A-2"]
    assert [view.action.ref for view in undo(group)[0].actions] == ["A-1"]


def test_meeting_that_the_notes_added_is_cancelled_silently(group, database):
    save(group, ACTION)
    group.moment += timedelta(days=30)
    save(group, f"{DECISION}{ACTION}  - Done", held=group.moment.date())
    assert stored.column(database, "action_carry.read_out", meeting_id=2) == [True]

    withdrawal, _ = undo(group, number=2)

    assert withdrawal.meeting.is_cancelled
    assert withdrawal.meeting.cancelled_reason == "It was added by mistake."
    assert stored.column(database, "action_carry.read_out", meeting_id=2) == []
    assert stored.messages(database, "meeting_cancelled") == []


def test_added_meeting_stays_if_it_has_a_decision_of_its_own(group):
    save(group, UNSCHEDULED + DECISION, held=None)
    group.decide(kind=DecisionKind.RULING, supersedes=1)

    withdrawal, _ = undo(group, number=2)

    assert withdrawal.kept == ("D-1",)
    assert not withdrawal.meeting.is_cancelled


def test_added_meeting_stays_if_it_has_an_action_of_its_own(group, database):
    save(group, UNSCHEDULED + ACTION, held=None)
    stored.update(database, "action_item", {"status": ActionStatus.IN_PROGRESS})

    withdrawal, _ = undo(group, number=2)

    assert withdrawal.kept == ("A-1",)
    assert not withdrawal.meeting.is_cancelled


def test_missing_changed_or_approved_minutes_are_refused(group):
    with pytest.raises(InvalidTransitionError, match="no minutes"):
        withdraw(group)
    with pytest.raises(StaleVersionError):
        undo(group)
    group.circulate()
    group.circulate("# Second", revision=1)
    with pytest.raises(StaleVersionError):
        undo(group)
    group.do(minutes.approve, "chair", number=1, revision=2)
    with pytest.raises(InvalidTransitionError, match="approved"):
        undo(group, 2)
    with pytest.raises(InvalidTransitionError, match="approved"):
        withdraw(group)


def test_notes_are_requested_again_after_a_withdrawal(group, database):
    group.circulate()
    assert not stored.messages(database, "minutes_missing", state="pending")

    withdraw(group)

    assert stored.messages(database, "minutes_missing", state="pending")


def test_action_does_not_go_back_to_an_erased_owner(group, database):
    save(group, ACTION)
    save(group, ACTION.replace("Anna Tamm", "Piet Sousa and Zora Quill"))
    group.do(privacy.erase, "chair", person_id=group.people["member"].person.id)

    undo(group, 2)

    assert stored.column(database, "action_item.owner_person_id") == [None]
    assert stored.column(database, "statement.read_owners")[0] == []


def test_earlier_action_that_the_notes_completed_is_carried_forward(group, database):
    save(group, UNSCHEDULED + ACTION, held=None)
    save(group, f"{ACTION}  - Done")
    assert stored.column(database, "action_carry.read_out", meeting_id=1) == [True]

    undo(group)

    assert stored.column(database, "action_carry.read_out", meeting_id=1) == [False]


def test_action_that_the_notes_reopened_is_done_again(group, database):
    for text in (ACTION, f"{ACTION}  - Done", f"{ACTION}  - Carried forward"):
        save(group, text)
    assert stored.column(database, "action_item.status") == [ActionStatus.OPEN]

    (view,) = undo(group, 3)[0].actions

    assert (view.action.status, view.action.done_on) == (
        ActionStatus.DONE,
        group.moment.date(),
    )


def test_decision_that_the_notes_withdrew_is_adopted_again(group):
    save(group, DECISION)
    assert not save(group, f"{DECISION}Defeated.").record.decisions

    withdrawal, _ = undo(group, 2)

    assert [decision.status for decision in withdrawal.decisions] == ["adopted"]
    assert withdrawal.meeting.decisions == withdrawal.decisions


def test_representatives_hear_of_their_clusters_action(group):
    save(group, "ACTION: All clusters to send their logos")
    deliver(group)

    withdraw(group)

    assert told(group) == {
        "CSIG": ["A-1", "A-2"],
        "UOTHER": ["A-1"],
        "UEDITOR": ["A-2"],
        "UMEMBER": ["A-2"],
        "UCOLLEAGUE": ["A-2"],
    }


def test_repeated_undo_says_nothing_of_later_minutes(group):
    group.circulate()
    undo(group)
    group.moment += timedelta(hours=1)
    save(group, DECISION)
    deliver(group)
    assert undo(group)[0].revision == 0

    withdraw(group)

    assert not undo(group)[0].was_posted


def test_earlier_draft_is_not_said_to_apply_again(group):
    group.edit("# Draft", revision=0)
    group.circulate(revision=1)

    withdrawal, _ = undo(group, 2)

    assert (withdrawal.revision, withdrawal.meeting.minutes_status) == (
        0,
        MinutesStatus.DRAFT,
    )


def test_paper_has_no_trace_of_notes_that_were_undone(group, database):
    save(group, UNSCHEDULED + DECISION, held=None)
    group.do(withdrawals.undo, "chair", number=2, revision=1)

    snapshot = editions.snapshot_for_operator(database, group.sig.id)
    paper = assemble(snapshot, as_of=group.moment.date())

    assert [entry.meeting.number for entry in paper.meetings] == [1]
    assert paper.counts.decisions_unprinted == 0


def test_former_owner_hears_that_corrected_notes_reassign_an_action(group, database):
    save(group, ACTION)

    save(group, ACTION.replace("Anna Tamm", "Piet Sousa"))

    changes = stored.messages(database, "action_changed")
    assert {message.recipient for message in changes} == {"UMEMBER", "UOTHER"}


def test_corrected_notes_can_excuse_the_only_cluster_that_was_present(group):
    before = save(group, f"Present: Anna Tamm\n{DECISION}").record.meeting.attendance

    text = f"Present: Jo Doe\nApologies: Anna Tamm\n{DECISION}"
    after = save(group, text).record.meeting.attendance

    assert (after.present, after.apologies) == ((), before.present)


def test_later_owner_is_told_of_a_cancellation(group, database):
    save(group, ACTION)
    deliver(group)
    owner = {"owner_person_id": group.people["other"].person.id}
    stored.update(database, "action_item", owner)

    withdraw(group)

    assert told(group)["UOTHER"] == ["A-1"]
