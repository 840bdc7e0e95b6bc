"""What saving notes does to the records that are already stored."""

from datetime import date, timedelta

import pytest

from bot.domain.actions import ActionStatus
from bot.domain.meetings import DecisionStatus
from bot.services.actions import commands as action_commands
from bot.services.minutes import withdrawals
from bot.services.minutes.notes import commands, drafts
from storage.actions import records as action_rows
from templates.minutes import document, preview
from templates.whitepaper.documents import words

from support.databases import stored
from support.meetings.live_meeting import make_meeting_group

pytestmark = pytest.mark.extended

FAIR = "## Fair\nACTION: Get two written quotes from local firms\n"


@pytest.fixture
def group(database):
    group = make_meeting_group(database)
    group.start()
    group.end()
    save(group, FAIR)
    group.moment += timedelta(days=60)
    return group


def save(group, text, ticks=None):
    draft = group.do(drafts.parse, "chair", text=text, names={}, held=group.number)
    group.do(drafts.store, "chair", draft=draft)
    return group.do(
        commands.save, "chair", token=draft.token, compose=lambda *_: text, ticks=ticks
    )


def statuses(group, database):
    with database.read() as session:
        actions = action_rows.all_actions(session, group.sig.id)
    return [action.status for action in actions if "quotes" in action.title]


def test_action_is_added_although_its_stored_twin_is_unticked(group, database):
    save(group, FAIR + FAIR.replace("Fair", "Website"), ticks={0: False})

    assert statuses(group, database) == [ActionStatus.OPEN] * 2


def test_action_reported_as_cancelled_is_cancelled(group, database):
    result = save(group, f"{FAIR}  - No longer needed")

    assert (result.cancelled, result.updated) == (1, 0)
    assert statuses(group, database) == [ActionStatus.CANCELLED]


def test_corrected_figure_rewords_the_decision(group):
    save(group, "Decision: Raise the fee to EUR 450")

    record = save(group, "Decision: Raise the fee to EUR 475").record

    assert [d.text for d in record.meeting.decisions] == ["Raise the fee to EUR 475"]
    assert "consensus" not in document.generate(record)
    assert words.decision_kind(record.meeting.decisions[0]) == "Recorded in the minutes"


@pytest.mark.parametrize("text", ["No news.", "Decision: Buy a van\nDefeated."])
def test_dropped_decision_can_be_withdrawn_and_put_back(group, text):
    save(group, "Decision: Buy a van")
    draft = group.do(drafts.parse, "chair", text=text, names={}, held=group.number)
    offers = [(item.kind, item.selected) for item in draft.items]
    assert offers == [("withdraw", True)]

    record = save(group, text).record
    assert not record.decisions

    undone, _ = group.do(
        withdrawals.undo, "chair", number=group.number, revision=record.revision
    )
    assert [d.status for d in undone.meeting.decisions] == [DecisionStatus.ADOPTED]


def test_minutes_of_an_added_meeting_state_no_time(group):
    draft = group.do(drafts.parse, "chair", text=FAIR, names={}, held=date(2027, 1, 5))
    group.do(drafts.store, "chair", draft=draft)

    saved = group.do(
        commands.save, "chair", token=draft.token, compose=document.compose
    )

    assert "January 2027.\n" in saved.record.newest.body


def save_other_meeting(group, text, ticks=None, day=5):
    draft = group.do(
        drafts.parse, "chair", text=text, names={}, held=date(2027, 1, day)
    )
    view = group.do(drafts.store, "chair", draft=draft)
    group.do(
        commands.save, "chair", token=draft.token, compose=document.compose, ticks=ticks
    )
    return str(preview.preview(view).blocks)


@pytest.mark.parametrize(
    ("heading", "status"), [("Fair", "Completed."), ("Matters arising", "Cancelled.")]
)
def test_corrected_status_reopens_the_action(group, database, heading, status):
    notes = FAIR.replace("Fair", heading)
    save_other_meeting(group, notes + status)
    assert "reopen" not in save_other_meeting(group, notes + status).lower()
    closed = closure(database)

    shown = save_other_meeting(group, f"{notes}Carried forward.")

    assert "Reopen A-1" in shown
    assert "no change" not in shown
    assert statuses(group, database) == [ActionStatus.OPEN]
    assert stored.column(database, "action_carry.read_out")[-1:] == [False]
    assert not lists_completed(database)

    group.do(withdrawals.undo, "chair", number=2, revision=2)

    assert closure(database) == closed


def closure(database):
    names = ("status", "done_on", "done_by_id", "reason")
    values = [stored.column(database, f"action_item.{name}") for name in names]
    return values, any(stored.column(database, "action_carry.read_out"))


def lists_completed(database):
    return "Completed since" in stored.column(database, "minutes.body")[-1]


def test_action_that_notes_reopened_can_be_closed_by_notes(group, database):
    for status in ("Completed.", "Ongoing.", "Completed."):
        save_other_meeting(group, FAIR + status)

    assert statuses(group, database) == [ActionStatus.DONE]
    assert lists_completed(database)


@pytest.mark.parametrize(
    ("text", "ticks", "is_listed"),
    [
        ("No news.", {0: False}, True),
        (f"{FAIR}Carried forward.", {0: False}, False),
        (f"{FAIR}Cancelled.", {0: False}, False),
    ],
)
def test_action_that_stays_done_is_listed_unless_the_notes_disagree(
    group, database, text, ticks, is_listed
):
    save_other_meeting(group, f"{FAIR}Completed.")

    assert "A-1" in save_other_meeting(group, text, ticks)

    assert statuses(group, database) == [ActionStatus.DONE]
    assert lists_completed(database) == is_listed


@pytest.mark.parametrize(
    "change", [action_commands.complete, action_commands.add_evidence]
)
def test_action_that_was_changed_since_stays_closed(group, database, change):
    notes = f"{FAIR}Carried forward."
    save_other_meeting(group, f"{FAIR}Completed.")
    draft = group.do(drafts.parse, "chair", text=notes, names={}, held=2)
    group.do(drafts.store, "chair", draft=draft)
    group.do(change, "chair", number=1, evidence="Sent")

    group.do(commands.save, "chair", token=draft.token, compose=document.compose)

    assert "done since 5 January 2027" in save_other_meeting(group, notes)
    assert statuses(group, database) == [ActionStatus.DONE]
    assert not lists_completed(database)


def test_action_that_was_reopened_by_hand_is_not_listed(group, database):
    save_other_meeting(group, f"{FAIR}Completed.")
    group.do(action_commands.reopen, "chair", number=1)

    save_other_meeting(group, "No news.")

    assert not lists_completed(database)


def test_repeated_task_is_not_taken_for_the_completed_one(group, database):
    notes = f"{FAIR.replace('Fair', 'Matters arising')}Completed.\n{FAIR}"

    for _ in range(2):
        save_other_meeting(group, notes)

        assert statuses(group, database) == [ActionStatus.DONE, ActionStatus.OPEN]


@pytest.mark.parametrize(
    ("headings", "closed"),
    [
        (["Matters arising"], 0),
        (["Website", "Roof"], 1),
        (["Website", "Matters arising"], 2),
    ],
)
def test_only_a_certain_match_is_closed(group, database, headings, closed):
    task = "ACTION: Compare quotes online\n"
    save(group, f"## Hall\n{task}## Website\n{task}")

    for day, heading in enumerate(headings, start=5):
        save_other_meeting(group, f"## {heading}\n{task}Completed.", day=day)

    assert statuses(group, database).count(ActionStatus.DONE) == closed


@pytest.mark.parametrize(
    ("text", "number"),
    [("Hold the conference in The Hague", 1), ("Hold the party in May", 2)],
)
def test_corrected_name_rewords_the_decision(group, text, number):
    save(group, "Decision: Hold the conference in Porto")

    decisions = save(group, f"Decision: {text}").record.meeting.decisions

    assert [(d.number, d.text) for d in decisions] == [(number, text)]


def test_minutes_keep_an_action_that_a_later_meeting_cancelled(group):
    save_other_meeting(group, f"{FAIR}Cancelled.")

    assert "since cancelled" in document.generate(save(group, FAIR).record)


def test_preview_warns_that_a_movers_name_may_be_printed(group):
    assert "any names" not in save_other_meeting(group, "Decision: Sell the desk")
    assert "any names" in save_other_meeting(group, "Jo moved to buy a van. Carried.")


def test_preview_says_that_a_motion_failed(group):
    assert "wasn't carried" in save_other_meeting(
        group, "Decision: Buy a van\nDefeated."
    )


def test_corrected_result_withdraws_the_decision(group):
    motion = "Purchase of a van was proposed, seconded and"
    save(group, f"{motion} carried.")

    assert not save(group, f"{motion} not carried.").record.decisions
