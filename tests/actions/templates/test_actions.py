"""Action item cards, lists and files escape all user text."""

import csv
import io
from datetime import date, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.domain.actions import ActionItem, ActionStatus, ActionView
from bot.domain.actions.lists import (
    ActionFilter,
    ActionList,
    ActionStatusFilter,
    EscalatedActions,
    read_filter,
)
from bot.domain.actions.rules import (
    ActionChange,
    ActionDetails,
    ActionNotification,
    ActionResult,
)
from templates.actions import cards, confirmations, edit_modals, files, reminders
from templates.common.messages import Post
from templates.common.text import utf16_length

from support.meeting_group import a_meeting

TODAY = date(2026, 11, 21)
HOSTILE = "=HYPERLINK(1) <!channel> <@U1> *bold* & <https://bank.example|here>"


def shown(number=13, **changes):
    """Return an action item of a cluster, due in ten days."""
    values = {
        "id": number,
        "number": number,
        "title": HOSTILE,
        "owner": "cl-ee",
        "due_on": TODAY + timedelta(days=10),
        "detail": HOSTILE,
        "reason": HOSTILE,
        "evidence": HOSTILE,
        "note": HOSTILE,
    }
    action = ActionItem(**(values | changes))
    name = "" if action.owner is None else f"Cluster {HOSTILE}"
    return ActionView(action=action, action_id=number, sig_id=1, owner=name)


def everything(each):
    """Yield all that is ever shown of an action item."""
    worked = ActionResult(shown=each, today=TODAY)
    yield cards.detail_card(
        ActionDetails(shown=each, today=TODAY, may_work=True, section=HOSTILE)
    )
    yield cards.detail_card(ActionDetails(shown=each, today=TODAY, may_work=False))
    for answer in (
        *(confirmations.changed, confirmations.assigned),
        *(
            confirmations.taken,
            confirmations.due_date_changed,
            confirmations.snoozed,
            confirmations.result_added,
        ),
        confirmations.linked,
    ):
        yield answer(worked)
    for verb in ActionChange:
        yield confirmations.notice(
            ActionNotification(shown=each, verb=verb, today=TODAY)
        )
    yield reminders.to_assign(EscalatedActions(actions=[each] * 20, today=TODAY))
    raised = EscalatedActions(meeting=a_meeting().ref, actions=[each] * 20, today=TODAY)
    yield reminders.carried_over(raised)
    yield cards.listing(a_list([each] * 11))


def a_list(found, **chosen):
    """Return a list as one person sees it."""
    return ActionList(found=found, chosen=ActionFilter(**chosen), today=TODAY, sig_id=1)


def test_what_people_typed_stays_text_wherever_it_is_shown():
    for status in ActionStatus:
        for owner in ("cl-ee", None):
            for post in everything(shown(status=status, owner=owner, carried=2)):
                said = str(post.arguments())
                assert isinstance(post, Post)
                assert len(post.blocks) <= 50
                assert "<!channel>" not in said
                assert "<@U1>" not in said
                assert "<https://bank" not in said


def test_the_longest_texts_fit_into_cards_and_forms():
    long = shown(
        title="&" * 200, detail="&" * 3000, reason="&" * 300, evidence="&" * 300
    )

    for post in everything(long):
        post.arguments()
    told = ActionDetails(shown=long, today=TODAY, may_work=True)
    for view in (
        edit_modals.snooze(told),
        edit_modals.block(told),
        edit_modals.cancel(told),
        edit_modals.assign(long, ()),
        edit_modals.due(told),
        edit_modals.evidence(told),
        edit_modals.link(told),
    ):
        assert len(view.to_dict()["private_metadata"]) < 3000


def test_a_list_says_what_is_missing_and_pages_with_its_filter():
    found = [shown(n, owner=None, due_on=None) for n in range(1, 26)]

    post = cards.listing(
        a_list(found, which=ActionStatusFilter.ALL, meeting=4), offset=10
    )
    later = cards.read_page(post.blocks[-1].elements[-1].value)

    assert "11 to 20" in post.text
    assert "25 need an owner, 25 need a due date" in str(post.blocks[0].to_dict())
    assert (later.offset, later.chosen) == (
        20,
        ActionFilter(which=ActionStatusFilter.ALL, meeting=4),
    )
    assert str(post.blocks).count("late") == 0


@pytest.mark.parametrize("sign", ["a", "Ω", "ж", "🎉", '"'])
def test_a_list_turns_its_pages_however_long_its_filter_is(sign):
    found = [shown(n) for n in range(1, 26)]

    later = cards.listing(a_list(found, cluster=sign * 1500)).blocks[-1].elements[-1]

    assert utf16_length(later.to_dict()["value"]) <= 2000
    assert cards.read_page(later.value).chosen.cluster.startswith(sign * 300)


@given(
    which=st.sampled_from(list(ActionStatusFilter)),
    meeting=st.none() | st.integers(1, 999),
    cluster=st.text(st.characters(categories=("Lu", "Ll", "Nd")), max_size=20),
)
def test_a_filter_is_read_as_it_is_written(which, meeting, cluster):
    chosen = ActionFilter(which=which, meeting=meeting, cluster=cluster)

    assert read_filter(chosen.typed) == chosen


def test_a_table_has_no_formula_and_all_there_is():
    table = files.table([shown(status=ActionStatus.DONE, done_on=TODAY)], TODAY)

    (head, row) = csv.reader(io.StringIO(table.decode("utf-8-sig")))
    said = dict(zip(head, row, strict=True))
    assert said["What"].startswith("'=HYPERLINK")
    assert (said["State"], said["Done on"]) == ("done", "2026-11-21")
    assert not [cell for cell in row if cell[:1] in "=+-@" and cell]
