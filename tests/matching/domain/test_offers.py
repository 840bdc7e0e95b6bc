"""Validation of offers and requests, and the states of an introduction."""

from dataclasses import replace
from datetime import date, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.domain.common.errors import InvalidTransitionError
from bot.domain.matching import (
    Introduction,
    IntroductionStatus,
    OfferInput,
    OfferKind,
    OfferState,
    check_offer_input,
    default_until,
    latest_until,
    other_side,
)

from support.factories import NOW
from support.factories_matching import TODAY, make_offer, make_offer_input

NEED = OfferKind.NEED
OFFER = OfferKind.OFFER


# --- validation ---------------------------------------------------------------------


def problems(**changes):
    return check_offer_input(
        make_offer_input(**changes), day=TODAY, themes=["telehealth"]
    )


def test_valid_input_has_no_errors():
    assert problems() == {}
    assert check_offer_input(make_offer_input(theme=None), day=TODAY, themes=[]) == {}


@pytest.mark.parametrize(
    ("field", "value", "message"),
    [
        ("kind", None, "an offer or a request"),
        ("theme", None, "select one of the group's themes"),
        ("theme", "gardening", "select one of the group's themes"),
        ("text", " \n ", "Please describe it in a sentence or two."),
        ("text", "\u200b\u200b?!", "Please describe it in a sentence or two."),
        ("text", "x" * 301, "shorten it by 1"),
        ("until", None, "Please select an end date."),
        ("until", TODAY - timedelta(days=1), "date has passed"),
        ("until", latest_until(TODAY) + timedelta(days=1), "24 months from now"),
    ],
)
def test_invalid_value_is_reported_at_its_field(field, value, message):
    errors = problems(**{field: value})

    assert list(errors) == [field]
    assert message in errors[field]


def test_boundary_values_are_valid():
    assert problems(until=TODAY) == {}
    assert problems(until=latest_until(TODAY)) == {}
    assert problems(text="x" * 300) == {}


def test_expiry_dates_are_clamped_to_end_of_month():
    assert default_until(date(2026, 8, 31)) == date(2027, 2, 28)
    assert latest_until(date(2028, 2, 29)) == date(2030, 2, 28)


def test_expired_offer_is_closed_and_reopens_with_new_date():
    old = make_offer(until=TODAY - timedelta(days=1))

    assert make_offer(until=TODAY).is_open(TODAY)
    assert not old.is_open(TODAY)
    assert old.reopen(TODAY).until == default_until(TODAY)
    closed = make_offer(state=OfferState.CLOSED, until=TODAY + timedelta(days=3))
    assert closed.reopen(TODAY) == replace(closed, state=OfferState.OPEN)


# --- introductions ------------------------------------------------------------------


def make_introduction(**changes):
    values = {
        "id": 1,
        "sig_id": 1,
        "need_id": 1,
        "offer_id": 2,
        "need_person_id": 10,
        "offer_person_id": 20,
    }
    return Introduction(**values | changes)


def statuses(introduction, **changes):
    flags = {"is_open": True, "is_reachable": True} | changes
    return tuple(introduction.status_for(side, **flags) for side in (NEED, OFFER))


def test_two_yes_answers_make_introduction():
    first = make_introduction().answer(NEED, NOW, yes=True)
    both = first.answer(OFFER, NOW, yes=True)

    assert statuses(first) == (IntroductionStatus.WAITING, IntroductionStatus.ASKED)
    assert first.introduced_at is None
    assert statuses(both) == (
        IntroductionStatus.INTRODUCED,
        IntroductionStatus.INTRODUCED,
    )
    assert both.introduced_at == NOW


def test_refusal_is_final_once_both_have_answered():
    declined = make_introduction().answer(NEED, NOW, yes=False)
    settled = declined.answer(OFFER, NOW, yes=True)

    assert statuses(declined) == (
        IntroductionStatus.DECLINED,
        IntroductionStatus.ASKED,
    )
    assert statuses(settled) == (IntroductionStatus.OVER, IntroductionStatus.NOT_NOW)
    assert settled.introduced_at is None


def test_answer_can_change_until_both_have_answered():
    updated = make_introduction().answer(NEED, NOW, yes=False)
    updated = updated.answer(NEED, NOW, yes=True).answer(OFFER, NOW, yes=True)

    assert updated.is_agreed
    with pytest.raises(InvalidTransitionError, match="can no longer be changed"):
        updated.answer(NEED, NOW, yes=False)


def test_status_reflects_closed_offer_and_unreachable_contact():
    introduction = make_introduction()

    assert statuses(introduction, is_open=False) == (
        IntroductionStatus.CLOSED,
        IntroductionStatus.CLOSED,
    )
    assert statuses(introduction, is_reachable=False) == (
        IntroductionStatus.GONE,
        IntroductionStatus.GONE,
    )


def test_new_contact_resets_previous_answer():
    first = make_introduction().answer(NEED, NOW, yes=True)

    other = first.with_contacts(need_person_id=11, offer_person_id=20)
    same = first.with_contacts(need_person_id=10, offer_person_id=20)

    assert (other.need_answer, other.person_of(NEED)) == (None, 11)
    assert same == first
    settled = first.answer(OFFER, NOW, yes=False)
    assert settled.with_contacts(need_person_id=11, offer_person_id=21) == settled


@given(st.lists(st.tuples(st.sampled_from(OfferKind), st.booleans()), max_size=8))
def test_introduction_is_agreed_only_if_both_last_answers_are_yes(answers):
    introduction = make_introduction()
    latest = {}
    for side, yes in answers:
        if len(latest) == 2:
            break
        introduction = introduction.answer(side, NOW, yes=yes)
        latest[side] = yes

    agreed = len(latest) == 2 and all(latest.values())
    assert introduction.is_agreed is agreed
    assert (introduction.introduced_at is not None) is agreed
    for side in OfferKind:
        status = introduction.status_for(side, is_open=True, is_reachable=True)
        assert (status is IntroductionStatus.INTRODUCED) is agreed


def test_side_of_is_none_for_third_party():
    introduction = make_introduction()

    assert introduction.side_of(10) is NEED
    assert introduction.side_of(20) is OFFER
    assert introduction.side_of(30) is None
    assert other_side(other_side(NEED)) is NEED


def test_input_replaces_only_form_fields():
    offer = make_offer(person_id=3, cluster_id=4)

    updated = OfferInput(text=" new\u200b ", theme="ai").apply_to(offer)

    assert updated == replace(offer, text="new", theme="ai", practice_id=None)
