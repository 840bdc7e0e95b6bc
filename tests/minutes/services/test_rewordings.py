"""Decisions that are corrected or superseded after their minutes were saved."""

import html

import pytest

from bot.domain.common.errors import StaleVersionError
from bot.domain.meetings.decisions import DecisionKind
from bot.services import decisions
from bot.services.minutes import commands as minutes
from bot.services.minutes import rewordings, withdrawals
from templates.common.text import markdown_inline
from templates.minutes import document, messages
from templates.minutes import withdrawals as withdrawal_views

from support.databases import stored
from support.meetings.monthly_minutes import (
    after_first_minutes,
    shown,
    table,
)

pytestmark = pytest.mark.extended

ROOM = "1 | Book a room | Anna Tamm | 1 June 2027 | Open"
FEE = "Raise the fee to EUR 450"
JANUARY = f"# Meeting of 12 January 2027\n\nPresent: Anna Tamm\n\nDecision: {FEE}\n\n"


@pytest.fixture
def group(database):
    group = after_first_minutes(database, JANUARY + table(ROOM))
    group.after(2)
    return group


def test_rewording_that_fails_halfway_can_be_repeated(group):
    def fail(*_):
        raise MemoryError

    with pytest.raises(MemoryError):
        group.reword("Charge more", escape=fail)

    assert group.decisions() == [(1, FEE)]
    group.reword("Charge more")
    assert FEE not in group.record(1).newest.body


def test_outdated_form_corrects_nothing(group):
    group.reword("Charge more")
    form = {"number": 1, "version": 1, "values": {"text": "Charge less"}}

    edited = group.do(rewordings.reword, **form, escape=markdown_inline)

    assert edited.unsaved.decision.text == "Charge less"
    assert "less" not in group.record(1).newest.body


@pytest.mark.essential
@pytest.mark.parametrize("keyword", ["values", "typed"])
@pytest.mark.filterwarnings("ignore::DeprecationWarning")
def test_released_use_case_still_rewords(group, keyword):
    group.do(decisions.reword, number=1, version=1, **{keyword: {"text": "No fee"}})

    assert group.decisions() == [(1, "No fee")]


def test_rewording_can_be_edited_back(group):
    group.reword("Charge more")

    group.confirm(group.correct(1, "Charge more", FEE))

    assert group.decisions() == [(1, FEE)]


def test_rewording_outlasts_the_same_notes(group):
    group.reword("Charge more")

    group.save(1, JANUARY + table(ROOM))

    assert group.decisions() == [(1, "Charge more")]
    assert FEE not in group.record(1).newest.body


@pytest.mark.parametrize("text", ["We buy two tablets", "We buy two tablets."])
def test_notes_with_the_earlier_wording_of_a_live_decision_add_nothing(group, text):
    group.group.decide(text, kind=DecisionKind.CONSENSUS)
    group.reword("We buy three", number=2)

    preview = group.save(2, "Decision: We buy two tablets.")

    assert "We buy three" in preview
    assert group.decisions() == [(1, FEE), (2, "We buy three")]


def test_notes_with_both_wordings_have_two_decisions(group):
    group.group.decide("We buy tablets", kind=DecisionKind.CONSENSUS)
    group.reword("We rent a van", number=2)

    group.save(2, "Decision: We buy tablets.\nDecision: We rent a van.")

    assert group.decisions()[1:] == [(2, "We rent a van"), (2, "We buy tablets")]


def test_rewording_does_not_restore_a_deleted_line(group):
    group.edit_whole(1, f"- **D-1** {FEE} (adopted)", "None.")

    group.reword("Charge more")

    assert "D-1" not in group.record(1).newest.body


@pytest.mark.parametrize("text", [f"{FEE}0", "Charge more (R&D too)", "Raise the fee"])
def test_minutes_follow_a_rewording(group, text):
    group.reword(text)
    group.reword(text)

    record = group.record(1)
    assert record.revision == 2
    assert f"**D-1** {text} (adopted)" in html.unescape(record.newest.body)
    assert f"Decision: {text}\n" in html.unescape(record.newest.body)
    assert group.edit(1, "Meeting of", "Call of") is None
    group.confirm(group.correct(1, "| 1 June", "| 9 June"))
    assert group.decisions() == [(1, text)]


@pytest.mark.parametrize("is_other_edited", [False, True])
def test_notes_that_catch_up_with_a_rewording_change_nothing(group, is_other_edited):
    other = "We buy a domain for the conference too"
    group.save(
        2, f"Decision: We buy a domain.\nDecision: {other}.\n\nIdea: We buy a domain."
    )
    group.reword("We rent a domain", number=2)
    if is_other_edited:
        group.confirm(group.correct(2, "conference too", "summer school"))

    assert group.edit(2, "We buy a domain.", "We rent a domain.") is None


def test_rewording_leaves_a_longer_sentence_alone(group):
    group.save(2, "Decision: We buy a **van**.\n\nWe buy a van every year, said Piet.")

    group.reword("We rent a bus", number=2)

    assert "We buy a van every year" in group.record(2).newest.body


@pytest.mark.parametrize(
    "text", ["Raise every fee to EUR 460", "Cut the fee to EUR 450"]
)
def test_disputed_decision_is_pointed_out_and_never_mixed(group, text):
    group.reword(text)

    preview = group.save(1, JANUARY.replace("450", "475") + table(ROOM))

    assert "aren't carried over" in preview
    assert text in preview
    assert "Decision: Raise the fee to EUR 475\n" in group.record(1).newest.body
    assert group.decisions() == [(1, "Raise the fee to EUR 475")]


@pytest.mark.parametrize("text", [None, "Charge less"])
def test_withdrawn_decision_is_saved_again_as_previewed(group, text):
    group.reword("Charge more")
    group.withdraw(1)
    view = group.preview(1, JANUARY)
    assert "Edits to them aren't included" in shown(view)
    if text:
        view = group.edit_item(view, text=text, kind="decision")

    group.confirm(view)

    assert group.decisions() == [(1, view.draft.items[0].outcome.text)]
    assert group.decisions() == [(1, text or "Charge more")]


def test_approval_sends_a_version_that_was_never_circulated(group, database):
    group.reword("Charge more")

    record = group.do(minutes.approve, number=1, revision=2)

    key = minutes.circulated_key(record.meeting.id, 2)
    assert key in stored.column(database, "outbox.key")


def test_post_of_a_replaced_version_says_so_after_approval(group):
    group.reword("Charge more")

    record = group.do(minutes.approve, number=1, revision=2)

    assert "replaced by version 2" in messages.channel_post((record, 1)).text
    assert "replaced" not in messages.channel_post((record, 2)).text


@pytest.mark.parametrize(("month", "status"), [(1, "superseded"), (2, "adopted")])
def test_minutes_show_what_their_own_meeting_has_superseded(group, month, status):
    group.after(month)

    group.group.decide("No fee", kind=DecisionKind.RULING, supersedes=1)

    assert f"**D-1** {FEE} ({status})" in document.text_of(group.record(1))


@pytest.mark.parametrize("is_reworded", [False, True])
def test_undo_says_if_the_version_that_applies_was_never_circulated(group, is_reworded):
    if is_reworded:
        group.reword("Charge more")
    group.confirm(group.correct(1, "1 June", "9 June"))

    text = withdrawal_views.correction(group.undo(1)[0]).text

    assert ("hasn't been circulated" in text) == is_reworded


@pytest.mark.essential
def test_undoing_a_second_circulation_does_not_say_that_no_minutes_stand(group):
    group.reword("Charge more")
    latest = group.record(1).newest
    version = {"number": 1, "revision": 2}
    group.do(minutes.circulate, **version, body=latest.body, takes_in=latest.takes_in)

    withdrawal, _ = group.do(withdrawals.undo, **version, keep_draft=True)

    assert "still await approval" in withdrawal_views.correction(withdrawal).text
    assert "This version has" in messages.channel_post((group.record(1), 2)).text


def test_older_button_circulates_only_the_users_own_edit(group, database):
    group.edit(1, "Meeting of", "Call of")
    latest = group.record(1).newest
    press = {
        "number": 1,
        "revision": 1,
        "body": latest.body,
        "takes_in": latest.takes_in,
    }

    with pytest.raises(StaleVersionError):
        group.do(minutes.circulate, "editor", **press)
    group.do(minutes.circulate, **press)
    repeated = group.do(minutes.circulate, "editor", **press)

    assert "already been circulated" in messages.circulated(repeated).text
    key = minutes.circulated_key(group.record(1).meeting.id, 2)
    assert key in stored.column(database, "outbox.key")


def test_rewording_still_counts_after_its_post_is_undone(group):
    group.reword("Charge more")
    group.do(withdrawals.undo, number=1, revision=2, keep_draft=True)

    group.confirm(group.correct(1, "Charge more", "Charge less"))

    assert group.record(1).newest.body.count("Charge less") == 2


def test_line_that_replaces_a_live_decision_is_asked_about(group):
    group.group.decide("We hire one intern", kind=DecisionKind.RULING)
    group.save(2, "Decision: We hire one intern.")

    preview = group.save(2, "Decision: We hire three interns.")

    assert "no longer have D-2" in preview
    assert group.decisions()[1:] == [(2, "We hire one intern")]
