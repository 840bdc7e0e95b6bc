"""What saving notes does to the records that are already stored."""

from datetime import date

import pytest

from bot.domain.actions import ActionStatus
from bot.domain.meetings import DecisionStatus
from bot.services.minutes import withdrawals
from bot.services.minutes.notes import commands, drafts
from storage.actions import records as action_rows
from templates.minutes import document, preview

from support.live_meeting import make_meeting_group

FAIR = "## Fair\nACTION: Get two written quotes from local firms\n"


@pytest.fixture
def group(database):
    group = make_meeting_group(database)
    group.start()
    group.end()
    save(group, FAIR)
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
    save(group, f"{FAIR}  - No longer needed")

    assert statuses(group, database) == [ActionStatus.CANCELLED]


def test_cancellation_is_counted_as_one(group):
    result = save(group, f"{FAIR}  - No longer needed")

    assert (result.cancelled, result.updated) == (1, 0)


def test_corrected_figure_rewords_the_decision(group):
    save(group, "Decision: Raise the fee to EUR 450")

    record = save(group, "Decision: Raise the fee to EUR 475").record

    assert [d.text for d in record.meeting.decisions] == ["Raise the fee to EUR 475"]
    assert "consensus" not in document.generate(record)


@pytest.mark.parametrize(
    ("text", "selected"),
    [("No news.", False), ("Decision: Buy a van\nDefeated.", True)],
)
def test_dropped_decision_can_be_withdrawn_and_put_back(group, text, selected):
    save(group, "Decision: Buy a van")
    draft = group.do(drafts.parse, "chair", text=text, names={}, held=group.number)
    offers = [(item.kind, item.selected) for item in draft.items]
    assert offers == [("cancel", False), ("withdraw", selected)]

    record = save(group, text, ticks={len(draft.items) - 1: True}).record
    assert not record.decisions

    undone, _ = group.do(
        withdrawals.undo, "chair", number=group.number, revision=record.revision
    )
    assert [d.status for d in undone.meeting.decisions] == [DecisionStatus.ADOPTED]


def test_minutes_of_an_added_meeting_state_no_time(group):
    draft = group.do(drafts.parse, "chair", text=FAIR, names={}, held=date(2026, 1, 5))
    group.do(drafts.store, "chair", draft=draft)

    saved = group.do(
        commands.save, "chair", token=draft.token, compose=document.compose
    )

    assert "January 2026.\n" in saved.record.newest.body


def save_other_meeting(group, text):
    draft = group.do(drafts.parse, "chair", text=text, names={}, held=date(2026, 1, 5))
    view = group.do(drafts.store, "chair", draft=draft)
    group.do(commands.save, "chair", token=draft.token, compose=lambda *_: text)
    return str(preview.preview(view).blocks)


@pytest.mark.parametrize(
    ("heading", "status"), [("Fair", "Completed."), ("Matters arising", "Cancelled.")]
)
def test_corrected_status_is_pointed_out(group, database, heading, status):
    notes = FAIR.replace("Fair", heading)
    save_other_meeting(group, notes + status)

    assert "/action reopen" not in save_other_meeting(group, notes + status)
    assert "/action reopen" in save_other_meeting(group, f"{notes}Carried forward.")
    assert len(statuses(group, database)) == 1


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

    for heading in headings:
        save_other_meeting(group, f"## {heading}\n{task}Completed.")

    assert statuses(group, database).count(ActionStatus.DONE) == closed
