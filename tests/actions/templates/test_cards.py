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
    parse_filter,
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

from support.meetings.meeting_group import make_meeting

pytestmark = pytest.mark.extended

TODAY = date(2026, 11, 21)
HOSTILE = "=HYPERLINK(1) <!channel> <@U1> *bold* & <https://bank.example|here>"


def make_view(number=13, **changes):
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


def all_posts(view):
    """Yield every message that shows an action item."""
    result = ActionResult(view=view, today=TODAY)
    yield cards.detail_card(
        ActionDetails(view=view, today=TODAY, may_update=True, section=HOSTILE)
    )
    yield cards.detail_card(ActionDetails(view=view, today=TODAY, may_update=False))
    for confirm in (
        *(confirmations.status_changed, confirmations.assigned),
        *(
            confirmations.taken,
            confirmations.due_date_changed,
            confirmations.snoozed,
            confirmations.result_added,
        ),
        confirmations.linked,
    ):
        yield confirm(result)
    for verb in ActionChange:
        yield confirmations.notice(
            ActionNotification(view=view, verb=verb, today=TODAY)
        )
    yield reminders.to_assign(EscalatedActions(actions=[view] * 20, today=TODAY))
    escalated = EscalatedActions(
        meeting=make_meeting().ref, actions=[view] * 20, today=TODAY
    )
    yield reminders.carried_over(escalated)
    yield cards.listing(make_list([view] * 11))


def make_list(views, **filters):
    """Return an action list with this filter."""
    return ActionList(
        actions=views, filters=ActionFilter(**filters), today=TODAY, sig_id=1
    )


def test_user_text_is_escaped_in_all_views():
    for status in ActionStatus:
        for owner in ("cl-ee", None):
            for post in all_posts(make_view(status=status, owner=owner, carried=2)):
                payload = str(post.arguments())
                assert isinstance(post, Post)
                assert len(post.blocks) <= 50
                assert "<!channel>" not in payload
                assert "<@U1>" not in payload
                assert "<https://bank" not in payload


@pytest.mark.essential
def test_longest_texts_fit_cards_and_modals():
    long = make_view(
        title="&" * 200, detail="&" * 3000, reason="&" * 300, evidence="&" * 300
    )

    for post in all_posts(long):
        post.arguments()
    details = ActionDetails(view=long, today=TODAY, may_update=True)
    for view in (
        edit_modals.snooze(details),
        edit_modals.block(details),
        edit_modals.cancel(details),
        edit_modals.assign(long, ()),
        edit_modals.due(details),
        edit_modals.evidence(details),
        edit_modals.link(details),
    ):
        assert len(view.to_dict()["private_metadata"]) < 3000


def test_list_warns_of_gaps_and_pages_with_filter():
    views = [make_view(n, owner=None, due_on=None) for n in range(1, 26)]

    post = cards.listing(
        make_list(views, status=ActionStatusFilter.ALL, meeting=4), offset=10
    )
    later = cards.read_page(post.blocks[-1].elements[-1].value)

    assert "11 to 20" in post.text
    assert "25 need an owner, 25 need a due date" in str(post.blocks[0].to_dict())
    assert (later.offset, later.filters) == (
        20,
        ActionFilter(status=ActionStatusFilter.ALL, meeting=4),
    )
    assert str(post.blocks).count("late") == 0


def test_due_limit_is_named_and_survives_paging_and_redrawing():
    action_list = make_list([make_view(n) for n in range(1, 26)], due_by=TODAY)

    post = cards.listing(action_list)

    later = cards.read_page(post.blocks[-1].elements[-1].value)
    redrawn = cards.page_of_row(post.blocks[1].block_id)
    assert f"Open actions due by {TODAY.day} November 2026" in post.text
    assert later.filters == redrawn.filters == action_list.filters


def test_button_without_a_due_limit_lists_everything():
    page = cards.read_page('{"g":1,"f":"open","m":false,"o":10}')

    assert page.filters == ActionFilter()


@pytest.mark.parametrize("char", ["a", "Ω", "ж", "🎉", '"'])
def test_paging_value_fits_with_long_filter(char):
    views = [make_view(n) for n in range(1, 26)]

    later = cards.listing(make_list(views, cluster=char * 1500)).blocks[-1].elements[-1]

    assert utf16_length(later.to_dict()["value"]) <= 2000
    assert cards.read_page(later.value).filters.cluster.startswith(char * 300)


@given(
    status=st.sampled_from(list(ActionStatusFilter)),
    meeting=st.none() | st.integers(1, 999),
    cluster=st.text(st.characters(categories=("Lu", "Ll", "Nd")), max_size=20),
)
def test_filter_round_trips_through_text(status, meeting, cluster):
    filters = ActionFilter(status=status, meeting=meeting, cluster=cluster)

    assert parse_filter(filters.as_text) == filters


def test_csv_escapes_formulas():
    table = files.table([make_view(status=ActionStatus.DONE, done_on=TODAY)], TODAY)

    (head, row) = csv.reader(io.StringIO(table.decode("utf-8-sig")))
    cells = dict(zip(head, row, strict=True))
    assert cells["What"].startswith("'=HYPERLINK")
    assert (cells["State"], cells["Done on"]) == ("done", "2026-11-21")
    assert not [cell for cell in row if cell[:1] in "=+-@" and cell]
