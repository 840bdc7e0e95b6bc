"""Saving notes approves what the meeting approved, and Undo takes it back."""

from datetime import date

import pytest

from bot.domain.common.errors import NotAllowedError
from bot.domain.minutes.approvals import only_approves_minutes
from bot.services.minutes import commands as minutes
from bot.services.minutes import withdrawals
from bot.services.minutes.notes import commands, drafts
from bot.services.recommendations import commands as recommendations
from templates.minutes import document

from support.meetings.monthly_minutes import after_first_minutes, shown

pytestmark = pytest.mark.extended

MARKED = "| Yes |"
VOUCHERS = {
    "title": "Share vouchers",
    "statement": "Regions should share vouchers.",
    "addressees": ["regional"],
}


@pytest.fixture
def group(database):
    group = after_first_minutes(database, "Decision: Buy a van")
    group.do(recommendations.propose, nonce="n", values=VOUCHERS)
    return group


def marked(group):
    text = group.template(2).replace(") |  |", f") {MARKED}")
    return text.replace("” |  |", f"” {MARKED}")


def recommendation(group):
    return group.do(recommendations.get_recommendation, text=1).record


def states(group):
    return group.record(1).meeting.minutes_status, recommendation(group).status


def test_saving_approves_and_undo_takes_it_back(group):
    assert "Adopt R-1" in group.save(2, marked(group))
    assert states(group) == ("approved", "adopted")
    assert group.record(1).approval.approved_on == date(2027, 2, 12)
    assert not recommendation(group).positions

    withdrawal, view = group.undo(2)

    assert withdrawal.approvals == ("M-1", "R-1")
    assert states(group) == ("circulated", "proposed")
    group.confirm(view)
    assert states(group) == ("approved", "adopted")


def test_approvals_move_with_the_minutes(group):
    group.save(2, marked(group))
    group.after(3)

    group.move(2, 3)

    assert states(group) == ("approved", "adopted")
    assert group.record(1).approval.meeting == 3
    group.withdraw(3)
    assert states(group) == ("circulated", "proposed")


def test_mere_mentions_only_get_the_offer(group):
    view = group.preview(2, "Anna approves of the last minutes.\n\nR-1 was adopted.")

    group.confirm(view)

    assert [each.ref for each in view.draft.approvals] == ["M-1", "R-1"]
    assert states(group) == ("circulated", "proposed")


def test_editor_can_neither_approve_nor_take_an_approval_back(group):
    view = group.preview(2, marked(group))
    assert "Only the chair" in shown(group.do(drafts.store, "editor", draft=view.draft))

    group.do(commands.save, "editor", token=view.draft.token, compose=document.compose)
    assert states(group) == ("circulated", "proposed")

    group.confirm(view)
    with pytest.raises(NotAllowedError):
        group.do(withdrawals.withdraw, "editor", number=2)


def test_nothing_is_approved_that_changed_after_the_preview(group):
    view = group.preview(2, marked(group))
    group.edit(1, "## Present", "## Present\n\nA visitor.")
    values = VOUCHERS | {"statement": "Regions should sell vouchers."}
    version = recommendation(group).version
    group.do(recommendations.edit, number=1, version=version, values=values)

    assert all(each.obstacle for each in group.confirm(view).approvals)
    assert states(group) == ("circulated", "proposed")


def test_open_correction_names_its_author_and_stops_the_approval(group):
    group.do(minutes.suggest_correction, "member", number=1, nonce="n", text="Not so")

    assert "Resolve the suggested corrections" in group.save(2, marked(group))
    assert group.record(1).corrections[0].user_id == "UMEMBER"
    assert states(group) == ("circulated", "adopted")


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("The minutes of the meeting held on 3 May 2027 were approved", True),
        ("minutes of january is approved", True),
        ("To approve the minutes of M-3", True),
        ("minutes is ok", True),
        ("The minutes and the budget were approved", False),
        ("Minutes will be approved by email", False),
    ],
)
def test_approval_of_minutes_is_told_from_other_decisions(text, expected):
    assert only_approves_minutes(text) is expected


def test_correction_can_be_resolved_between_preview_and_saving(group):
    group.do(minutes.suggest_correction, "member", number=1, nonce="n", text="Not so")
    view = group.preview(2, marked(group))
    group.do(minutes.resolve_correction, answer_id=group.record(1).corrections[0].id)

    group.confirm(view)

    assert states(group) == ("approved", "adopted")


def test_refused_approval_is_unticked_and_a_contradicted_one_asked(group):
    text = marked(group).replace(MARKED, "| No |", 1) + "\nDecision: R-1 is not adopted"

    preview = group.save(2, text)

    assert (preview.count("it stays open"), preview.count("Adopt R-1?")) == (1, 1)
    assert states(group) == ("circulated", "proposed")


ADOPTION = "R-1 is adopted: Share vouchers"


def test_adoption_is_a_decision_of_the_meeting_and_undo_withdraws_it(group):
    group.save(2, marked(group))
    assert group.decisions()[1:] == [(2, ADOPTION)]

    group.undo(2)

    assert group.decisions()[1:] == [(None, ADOPTION)]
    assert recommendation(group).recommendation.decision is None


@pytest.mark.parametrize(
    "line", ["R-1 is adopted", "The group adopted the recommendation on vouchers"]
)
def test_adoption_that_is_also_minuted_is_one_decision(group, line):
    group.save(2, f"{marked(group)}\nDecision: {line}")

    assert group.decisions()[1:] == [(2, line)]
    assert recommendation(group).recommendation.decision == 2


@pytest.mark.parametrize(
    "line",
    [
        "We agreed to translate R-1",
        "Recommendation R-2 is adopted",
        "The other recommendation is not adopted",
    ],
)
def test_other_decision_on_a_recommendation_is_not_its_adoption(group, line):
    group.save(2, f"{marked(group)}\nDecision: {line}")

    assert group.decisions()[2:] == [(2, ADOPTION)]


@pytest.mark.parametrize("line", ["", "Decision: R-1 is adopted"])
def test_adoption_keeps_a_decision_when_the_minutes_are_corrected(group, line):
    text = marked(group)
    group.save(2, f"{text}\n{line}")
    view = group.preview(2, f"{text}\nDecision: Sell the boat")

    group.confirm(view, dict.fromkeys(range(len(view.draft.items)), True))

    number = recommendation(group).recommendation.decision
    assert group.decisions()[number - 1] == (2, ADOPTION)
    assert len(group.record(2).decisions) == 2


@pytest.mark.parametrize("line", ["", "Decision: R-1 is adopted"])
def test_correction_to_no_takes_the_approvals_back_until_undone(group, line):
    text = marked(group)
    group.save(2, f"{text}\n{line}")

    assert "Take back" in group.save(2, text.replace(MARKED, "| No |"))
    assert states(group) == ("circulated", "proposed")
    assert [meeting for meeting, _ in group.decisions()] == [1, None]

    _, view = group.undo(2)
    assert states(group) == ("approved", "adopted")
    assert [meeting for meeting, _ in group.decisions()] == [1, 2]

    group.confirm(view)
    group.withdraw(2)
    assert states(group) == ("circulated", "proposed")


def test_edit_takes_an_approval_back_or_gives_it(group):
    group.save(2, marked(group))

    group.confirm(group.correct(2, MARKED, "| No |"))
    assert states(group) == ("circulated", "proposed")
    assert ADOPTION not in group.record(2).newest.body

    group.confirm(group.correct(2, "| No |", MARKED))
    assert states(group) == ("approved", "adopted")


@pytest.mark.parametrize(("sent", "edited"), [(MARKED, "| No |"), ("| No |", MARKED)])
def test_edited_approval_outlasts_corrected_notes(group, sent, edited):
    notes = marked(group).replace(MARKED, sent)
    group.save(2, notes)
    group.confirm(group.correct(2, sent, edited))
    before = states(group)

    result = group.confirm(group.preview(2, f"{notes}\n\nPiet left early."))

    assert (result.is_posted, states(group)) == (True, before)


def test_approval_that_an_edit_has_refused_is_not_offered(group):
    notes = marked(group)
    group.save(2, notes)
    group.confirm(group.correct(2, MARKED, "| No |"))

    result = group.confirm(group.preview(2, f"{notes}\n\nWe met."), {10_000: True})

    assert result.is_posted
    assert (group.record(1).approval, group.changes(2)) == (None, None)


def test_unticked_approval_stays_so_if_the_minutes_are_edited_meanwhile(group):
    group.save(2, "We met.")
    view = group.preview(2, marked(group))
    group.edit(2, "We met.", "We met online.")

    group.confirm(view, {10_000: False})

    assert states(group) == ("circulated", "adopted")


def test_withdrawing_the_adoption_from_the_list_takes_it_back(group):
    group.save(2, f"{marked(group)}\nDecision: Sell the boat")

    group.withdraw_decision(2, 3)

    assert states(group) == ("approved", "proposed")


def test_adoption_is_announced_in_the_preview_and_printed_once(group):
    assert "is recorded as a decision" in group.save(2, marked(group))

    text = group.printed(2)
    assert text.count("Share vouchers") == text.count("D-2") == 1


def test_minuted_rejection_is_not_labelled_as_adopted(group):
    group.save(2, "Decision: R-1 is rejected")

    assert document.outcomes(group.record(2).newest.body).endswith("R-1 is rejected\n")


def test_decision_to_adopt_without_its_tick_is_pointed_out(group):
    view = group.preview(2, "Decision: R-1 is adopted.")
    assert "A decision below says" in shown(view)

    (result,) = group.confirm(view).approvals

    assert "wasn't ticked" in result.obstacle


def test_reworded_adoption_is_taken_back_without_a_ruling(group):
    text = f"{marked(group)}\nDecision: R-1 is adopted"
    group.save(2, text)

    group.save(
        2, text.replace(MARKED, "| No |").replace("is adopted", "is not adopted")
    )
    group.undo(2)

    assert group.decisions()[1:] == [(2, "R-1 is adopted")]
    assert states(group) == ("approved", "adopted")


@pytest.mark.parametrize(
    ("cell", "line", "status"),
    [
        ("", "R-1 is adopted.", "adopted"),
        ("No", "R-1 is adopted.", "proposed"),
        ("", "R-1 is adopted if Porto agrees.", "proposed"),
        ("", "~~R-1 is adopted.~~", "proposed"),
    ],
)
def test_templates_plain_decision_adopts_unless_its_row_differs(
    group, cell, line, status
):
    text = group.template(2).replace("” |  |", f"” | {cell} |")

    group.save(2, f"{text}\nDecision: {line}")

    assert recommendation(group).status == status
