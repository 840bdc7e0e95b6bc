"""Agendas: ordering, durations, and carrying items over only once."""

from dataclasses import replace
from datetime import date, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.domain.actions import ActionItem, ActionStatus
from bot.domain.common.errors import InvalidInputError, InvalidTransitionError
from bot.domain.common.form_input import FormReader
from bot.domain.meetings import AgendaState, MeetingStatus, MinutesStatus
from bot.domain.meetings.agendas import accepted_items
from bot.domain.scheduling.agenda_views import (
    OpenBusiness,
    standing_items,
    suggestion,
    timing,
)
from bot.domain.scheduling.agendas import (
    MAX_ITEMS,
    MAX_MINUTES,
    MoveDirection,
    StandingItemKind,
    allowed_states,
    carry_over,
    move_item,
    move_to,
    next_meeting,
    parse_form,
    require_open,
    require_space,
    split_reference,
    with_state,
)

from support.factories import NOW, make_practice
from support.meetings.meeting_group import make_item, make_meeting

TODAY = NOW.date()
orders = st.lists(
    st.tuples(st.integers(0, 9), st.sampled_from(MoveDirection) | st.integers(-3, 20)),
    max_size=30,
)
# Imported agendas may have gaps or duplicate positions.
agendas = st.lists(st.integers(0, 12), max_size=8).map(
    lambda positions: [make_item(n, position) for n, position in enumerate(positions)]
)


@given(agendas, orders)
def test_any_moves_leave_permutation(items, moves):
    order = list(items)
    for item_id, step in moves:
        change = move_item if isinstance(step, MoveDirection) else move_to
        order = list(change(order, item_id, step))

        assert sorted(i.id for i in order) == sorted(i.id for i in items)
        assert [i.position for i in order] == [*range(1, len(items) + 1)]


@given(agendas, st.integers(0, 9))
def test_move_up_then_down_restores_order(items, item_id):
    before = move_item(items, -1, MoveDirection.UP)
    is_first = bool(before) and before[0].id == item_id

    back = move_item(
        move_item(before, item_id, MoveDirection.UP), item_id, MoveDirection.DOWN
    )

    assert is_first or back == before


@given(agendas, st.integers(0, 9), st.integers(1, 9))
def test_item_moves_to_given_position(items, item_id, place):
    order = move_to(items, item_id, place)
    ids = [i.id for i in order]

    if item_id in ids:
        assert ids.index(item_id) == min(place, len(ids)) - 1


def test_move_changes_only_swapped_items():
    items = [make_item(n) for n in range(1, 6)]
    after_move = move_item(items, 3, MoveDirection.UP)

    changed = {i.id for i in after_move if i not in items}
    assert changed == {2, 3}


@given(
    st.lists(
        st.tuples(st.integers(1, MAX_MINUTES), st.sampled_from(AgendaState)),
        max_size=12,
    ),
    st.integers(1, 600),
)
def test_timing_sums_accepted_and_done_items(specs, available):
    items = [
        make_item(n, minutes=minutes, state=state)
        for n, (minutes, state) in enumerate(specs)
    ]
    meeting = make_meeting(agenda=tuple(items), duration_minutes=available)
    counts = {AgendaState.ACCEPTED, AgendaState.DONE}

    result = timing(meeting)

    total = sum(minutes for minutes, state in specs if state in counts)
    assert result.planned == total
    assert result.overrun == max(0, total - available)
    assert sum(i.minutes for i in accepted_items(meeting)) == total


def test_timing_includes_standing_items():
    meeting = make_meeting(agenda=(make_item(1, minutes=85),))
    actions = (ActionItem(number=1, title="Send it"),)
    standing = standing_items(meeting, OpenBusiness(actions=actions, today=TODAY))

    assert timing(meeting, standing).planned == 95
    assert timing(meeting, standing).overrun == 5


@pytest.mark.parametrize("state", AgendaState)
@pytest.mark.parametrize("to", AgendaState)
def test_only_allowed_transitions_succeed(state, to):
    item = make_item(1, state=state)
    if to in allowed_states(item):
        assert with_state(item, to).state is to
    else:
        with pytest.raises(InvalidTransitionError, match="/meeting agenda"):
            with_state(item, to)


def test_action_review_lists_overdue_first():
    actions = (
        ActionItem(number=1, title="No day", owner="cl-a"),
        ActionItem(number=2, title="Late", due_on=TODAY - timedelta(days=2)),
        ActionItem(number=3, title="Soon", due_on=TODAY + timedelta(days=2)),
        ActionItem(number=4, title="Done", status=ActionStatus.DONE),
    )
    (review,) = standing_items(
        make_meeting(), OpenBusiness(actions=actions, today=TODAY)
    )

    assert [i.number for i in review.actions] == [2, 3, 1]
    assert review.overdue == 1


def test_approval_item_requires_circulated_minutes():
    last = make_meeting(NOW - timedelta(days=20), number=2, status=MeetingStatus.HELD)
    older = replace(
        last,
        number=1,
        starts_at=NOW - timedelta(days=50),
        minutes_status=MinutesStatus.CIRCULATED,
    )
    meeting = make_meeting(number=3)

    def kinds(*meetings):
        business = OpenBusiness(meetings=meetings, today=TODAY)
        return [i.kind for i in standing_items(meeting, business)]

    assert kinds(older, last) == []
    sent = replace(last, minutes_status=MinutesStatus.CIRCULATED)
    assert kinds(older, sent) == [StandingItemKind.MINUTES]
    assert kinds(replace(sent, minutes_status=MinutesStatus.APPROVED)) == []


def test_standing_item_is_skipped_if_agenda_has_its_kind():
    business = OpenBusiness(actions=(ActionItem(number=1, title="Ask"),), today=TODAY)
    item = make_item(1, kind="action_review")

    assert len(standing_items(make_meeting(), business)) == 1
    assert standing_items(make_meeting(agenda=(item,)), business) == ()
    withdrawn = replace(item, state=AgendaState.WITHDRAWN)
    assert len(standing_items(make_meeting(agenda=(withdrawn,)), business)) == 1
    held = make_meeting(status=MeetingStatus.HELD)
    assert standing_items(held, business) == ()


def test_practice_is_suggested_unless_one_is_planned():
    practice = make_practice()
    business = OpenBusiness(practice=practice, today=TODAY)
    planned = make_item(1, kind="practice_presentation", state=AgendaState.PROPOSED)

    assert suggestion(make_meeting(), business) == practice
    assert suggestion(make_meeting(agenda=(planned,)), business) is None


def test_carried_item_refers_to_original():
    item = make_item(7, state=AgendaState.DEFERRED, version=5)

    new = carry_over(item, 3)

    assert (new.id, new.position, new.carried_from_id, new.version) == (0, 3, 7, 1)
    assert new.state is AgendaState.ACCEPTED
    proposal = replace(item, state=AgendaState.PROPOSED)
    assert carry_over(proposal, 1).state is AgendaState.PROPOSED


def test_next_meeting_skips_cancelled():
    first = make_meeting(number=1)
    cancelled = make_meeting(
        NOW + timedelta(days=20), number=2, status=MeetingStatus.CANCELLED
    )
    late = make_meeting(NOW + timedelta(days=60), number=3)
    next_one = make_meeting(NOW + timedelta(days=40), number=4)
    meetings = (first, cancelled, late, next_one)

    assert next_meeting(meetings, first, now=NOW) == next_one
    assert next_meeting(meetings, late, now=NOW) is None


def test_agenda_closes_when_meeting_ends():
    meeting = make_meeting()
    require_open(meeting, now=NOW)
    require_open(replace(meeting, status=MeetingStatus.IN_PROGRESS), now=NOW)
    for status in (MeetingStatus.HELD, MeetingStatus.CANCELLED):
        with pytest.raises(InvalidTransitionError):
            require_open(replace(meeting, status=status), now=NOW)
    with pytest.raises(InvalidTransitionError, match="M-1 has ended"):
        require_open(meeting, now=NOW + timedelta(days=365))


def test_full_agenda_rejects_new_item():
    items = tuple(make_item(n) for n in range(MAX_ITEMS))
    with pytest.raises(InvalidInputError, match="already has 60 items"):
        require_space(make_meeting(agenda=items))
    withdrawn = replace(items[0], state=AgendaState.WITHDRAWN)
    require_space(make_meeting(agenda=(withdrawn, *items[1:])))


@pytest.mark.parametrize(
    ("text", "meeting", "topic"),
    [
        ("", "", ""),
        ("M-5", "M-5", ""),
        ("m5  Licence of the paper", "m5", "Licence of the paper"),
        ("5", "5", ""),
        ("next", "next", ""),
        ("5 minutes for news", "", "5 minutes for news"),
        ("Next steps of the paper", "", "Next steps of the paper"),
        ("P-7 by Estonia", "", "P-7 by Estonia"),
    ],
)
def test_split_takes_leading_meeting_reference(text, meeting, topic):
    assert split_reference(text) == (meeting, topic)


@given(st.text(max_size=200))
def test_split_loses_no_words(text):
    meeting, topic = split_reference(text)

    assert f"{meeting} {topic}".split() == text.split()


@pytest.mark.parametrize("value", ["", "0", "-5", "481", "1.5", "ten", "٣", "9" * 30])
def test_invalid_minutes_are_rejected(value):
    form = FormReader({"title": "A point", "kind": "decision", "minutes": value})
    parse_form(form, make_item(1))

    assert "from 1 to 480" in form.problems["minutes"]


@given(
    st.fixed_dictionaries(
        {
            name: st.none() | st.text(max_size=150) | st.lists(st.text(max_size=5))
            for name in ("title", "kind", "minutes", "person", "cluster", "practice")
        }
    )
)
def test_any_form_input_is_parsed_without_exception(typed):
    form = FormReader(typed)
    draft = parse_form(form, make_item(1))

    assert form.problems or draft.title
    assert 1 <= draft.minutes <= MAX_MINUTES


def test_person_and_cluster_cannot_both_present():
    both = {"person": "U1", "cluster": "cl-a"}
    form = FormReader({"title": "A", "kind": "aob", "minutes": "5"} | both)
    parse_form(form, make_item(1))

    assert form.problems == {
        "cluster": "Select either a person or a cluster, not both."
    }


def test_action_due_today_is_not_overdue():
    action = ActionItem(number=1, title="Today", due_on=date(2026, 11, 21))
    (review,) = standing_items(
        make_meeting(), OpenBusiness(actions=(action,), today=TODAY)
    )

    assert review.overdue == 0
