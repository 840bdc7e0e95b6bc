"""The action that results from what minutes and people have said about it."""

from dataclasses import replace
from datetime import date, timedelta

import pytest

from bot.domain.actions.models import ActionItem, ActionStatus
from bot.domain.actions.statements import (
    ReplacedBy,
    Statement,
    StatementKind,
    change_of,
    compute_action,
    creation_of,
    unrecorded,
)

from support.factories import NOW

MARCH, APRIL, MAY = (date(2027, month, 1) for month in (3, 4, 5))
ACTION = ActionItem(number=1, title="Book a room", due_on=MARCH)
CANCELLED = replace(ACTION, status=ActionStatus.CANCELLED, reason="We meet online.")
CREATION = creation_of(ACTION, NOW)


def minuted(week, **values):
    at = NOW + timedelta(weeks=week)
    return Statement(kind=StatementKind.MINUTED, at=at, meeting=week, **values)


def minuted_due(week, day, **values):
    return minuted(week, fields=("due",), due_on=day, read_due=day, **values)


def changed(week, before, after):
    return change_of(before, after, NOW + timedelta(weeks=week), person_id=1)


def result_of(*statements, stored=ACTION):
    return compute_action(stored, [CREATION, *statements], parties=())


@pytest.mark.parametrize(("row", "title"), [("1", "Find a hall"), (None, ACTION.title)])
def test_table_renames_an_action_but_prose_does_not(row, title):
    text = "Find a hall"
    review = minuted(1, fields=("text",), text=text, read_text=text, row=row)

    assert result_of(review).title == title


def test_assignment_includes_the_co_owners():
    shared = replace(ACTION, owner="cl-ee", co_owners=("cl-lv",))
    said = CREATION, changed(1, ACTION, shared)

    assert compute_action(ACTION, said, parties={"cl-ee", "cl-lv"}) == shared


def test_reason_lasts_as_long_as_the_cancellation():
    cancellation = changed(1, ACTION, CANCELLED)
    withdrawn = replace(cancellation, is_withdrawn=True)

    assert result_of(cancellation) == CANCELLED
    assert result_of(withdrawn, stored=CANCELLED) == ACTION


@pytest.mark.parametrize(("listed", "expected"), [(MARCH, MAY), (APRIL, APRIL)])
def test_only_a_new_date_in_the_minutes_overrides_a_postponement(listed, expected):
    postponement = changed(1, ACTION, replace(ACTION, due_on=MAY))
    said = postponement, minuted_due(2, listed)

    assert result_of(*said).due_on == expected
    # Without the creation, only the postponement has the old date.
    assert compute_action(ACTION, said, parties=()).due_on == expected


def test_copy_of_withdrawn_minutes_does_not_override_a_postponement():
    withdrawn = minuted_due(1, APRIL, is_withdrawn=True)
    postponement = changed(2, ACTION, replace(ACTION, due_on=MAY))

    assert result_of(withdrawn, postponement, minuted_due(3, APRIL)).due_on == MAY


def test_reopened_action_is_only_cancelled_by_a_new_reassignment():
    reason = str(ReplacedBy(number=2))
    reopened = minuted(1, reason=reason), changed(2, CANCELLED, ACTION)
    given_back = minuted(3, fields=("owners",))
    reassigned = minuted(4, reason=reason)

    assert result_of(*reopened, reassigned).is_open
    assert not result_of(*reopened, given_back, reassigned).is_open


def test_imported_date_overrides_earlier_changes_but_not_the_next_minutes():
    postponement = changed(1, ACTION, replace(ACTION, due_on=APRIL))
    imported = replace(ACTION, due_on=MAY)
    june = date(2027, 6, 1)

    (change,) = unrecorded(imported, [CREATION, postponement], parties=())

    assert result_of(postponement, change) == imported
    assert result_of(postponement, change, minuted_due(2, june)).due_on == june
