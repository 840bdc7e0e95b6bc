"""Guests: access periods, approval and expiry warnings."""

from dataclasses import replace
from datetime import UTC, date, datetime, time

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.domain.common.errors import NotAllowedError
from bot.domain.common.form_input import FormReader
from bot.domain.common.permissions import Role
from bot.domain.group import guests as rules
from bot.domain.group.guests import InvitationTerms
from bot.domain.group.models import Membership, Person, PersonState, Sig

from support.factories import make_member

TODAY = date(2026, 11, 21)
SIG = Sig(id=1, zone="Europe/Brussels")
VALUES = {
    "sponsor": "7",
    "organisation": " Hospital ",
    "purpose": "Advice on wards",
    "expires_on": "2027-03-01",
    "meetings": "M-4, m7 4",
    "may_submit": "yes",
}


def read_terms(**changes):
    form = FormReader(VALUES | changes)
    return rules.read_terms(form, sponsors={7, 8}, today=TODAY), form.problems


def test_terms_are_parsed():
    terms, problems = read_terms()

    assert problems == {}
    assert terms == InvitationTerms(
        sponsor_cluster_id=7,
        organisation="Hospital",
        purpose="Advice on wards",
        expires_on=date(2027, 3, 1),
        may_submit=True,
        meetings=(4, 7),
    )
    assert read_terms(meetings=" ")[0].meetings is None
    assert read_terms(may_submit="no")[0].may_submit is False


@pytest.mark.parametrize(
    ("field", "value"),
    [
        ("sponsor", "9"),
        ("sponsor", None),
        ("organisation", " "),
        ("purpose", "x" * 201),
        ("purpose", ""),
        ("expires_on", "2026-11-20"),
        ("expires_on", "2028-11-22"),
        ("expires_on", "soon"),
        ("expires_on", None),
        ("meetings", "P-4"),
        ("meetings", "next"),
    ],
)
def test_invalid_terms_give_field_error(field, value):
    assert list(read_terms(**{field: value})[1]) == [field]


@pytest.mark.parametrize("last_day", ["2026-11-21", "2028-11-21"])
def test_earliest_and_latest_end_dates_are_accepted(last_day):
    assert read_terms(expires_on=last_day)[1] == {}


@given(st.dates(date(2020, 1, 1), date(2035, 1, 1)))
def test_extension_is_in_future_and_within_two_years(last):
    after = rules.extended_end(min(last, rules.latest_end(TODAY)), TODAY)

    assert TODAY < after <= rules.latest_end(TODAY)


@pytest.mark.parametrize(
    ("last_day", "expected"),
    [(date(2026, 11, 20), True), (TODAY, False), (None, False)],
)
def test_access_expires_after_last_day(last_day, expected):
    membership = Membership(
        sig_id=1, person_id=1, role=Role.EXTERNAL, expires_on=last_day
    )

    assert rules.has_expired(membership, TODAY) is expected
    assert not rules.has_expired(replace(membership, role=Role.MEMBER), TODAY)


GUEST = Membership(
    sig_id=1, person_id=9, role=Role.EXTERNAL, sponsor_cluster_id=7, invited_by=3
)


@pytest.mark.parametrize(
    ("reader", "allowed"),
    [
        pytest.param(make_member(1, Role.CHAIR), True, id="leads"),
        pytest.param(make_member(2, Role.ALTERNATE, 7), True, id="sponsor"),
        pytest.param(make_member(3, Role.MEMBER, 8), True, id="invited them"),
        pytest.param(make_member(4, Role.MEMBER, 8), False, id="another cluster"),
        pytest.param(make_member(5, Role.MEMBER), False, id="no cluster"),
    ],
)
def test_who_may_manage_guest(reader, allowed):
    assert rules.is_sponsor(reader, GUEST) is allowed
    if not allowed:
        with pytest.raises(NotAllowedError, match="invited by another cluster"):
            rules.require_sponsor(reader, GUEST)


def test_member_without_cluster_is_not_sponsor():
    orphan = replace(GUEST, sponsor_cluster_id=None, invited_by=None)

    assert not rules.is_sponsor(make_member(5, Role.MEMBER), orphan)


def recipient_ids(*people):
    return [person.id for person in rules.expiry_recipients(people, GUEST)]


def test_warning_goes_to_inviter_then_sponsor_then_chairs():
    inviter = make_member(3, Role.MEMBER, 8)
    colleague = make_member(2, Role.ALTERNATE, 7)
    chair = make_member(1, Role.CHAIR)
    secretariat = make_member(4, Role.SECRETARIAT)
    deactivated = make_member(3, Role.MEMBER, 8, state=PersonState.LEFT)
    unreachable = replace(colleague, person=Person(id=2))

    assert recipient_ids(chair, colleague, inviter) == [3]
    assert recipient_ids(chair, colleague, deactivated) == [2]
    assert recipient_ids(chair, unreachable, deactivated) == [1]
    assert recipient_ids(secretariat) == [4]
    assert recipient_ids() == []
    assert recipient_ids(make_member(3, Role.EXTERNAL), chair) == [1]


def test_warning_is_due_week_before_in_recipients_morning():
    reader = Person(id=1, zone="Europe/Tallinn")

    due = rules.warning_due(SIG, reader, date(2027, 3, 8))

    assert due == datetime(2027, 3, 1, 7, tzinfo=UTC)


def test_quiet_hours_delay_warning():
    sig = replace(SIG, quiet_from=time(20), quiet_until=time(10, 30))

    due = rules.warning_due(sig, Person(id=1), date(2027, 3, 8))

    assert due == datetime(2027, 3, 1, 9, 30, tzinfo=UTC)


def test_day_ends_at_midnight_in_group_zone():
    assert SIG.end_of(date(2027, 3, 8)) == datetime(2027, 3, 8, 23, tzinfo=UTC)
