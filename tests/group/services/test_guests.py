"""Inviting, warning, extending and removing guests, on both databases."""

from datetime import UTC, date, datetime, timedelta

import pytest

from bot.domain.common.errors import (
    InvalidInputError,
    NotAllowedError,
    NotFoundError,
    StaleVersionError,
)
from bot.domain.common.outbox import MessageState
from bot.domain.common.permissions import Permission, Role
from bot.services import exchange
from bot.services.group import members
from bot.services.group.members import AccountEvent, SlackAccount
from bot.services.group.unit_of_work import UnitOfWork
from storage.common import outbox as outbox_rows
from storage.common.outbox import by_key

from support.groups import TEAM
from support.people import Group, reload

pytestmark = pytest.mark.extended

LAST_DAY = date(2027, 3, 8)
WARNING_DUE = datetime(2027, 3, 1, 8, tzinfo=UTC)  # 09:00 in Brussels


@pytest.fixture
def group(database):
    return Group(database)


@pytest.fixture
def chair(group):
    return group.add(Role.CHAIR, "UCHAIR")


@pytest.fixture
def estonia(group):
    return group.add(Role.MEMBER, "UEE", group.estonia)


def invite(group, caller, user="UEXT", *, team="TOTHER", version=0, **changes):
    values = {
        "sponsor": str(group.estonia.id),
        "organisation": "Hospital",
        "purpose": "Advice",
        "expires_on": LAST_DAY.isoformat(),
        "meetings": "",
        "may_submit": "yes",
    }
    return members.invite(
        group.database,
        group.clock,
        caller=caller,
        account=SlackAccount(user_id=user, team_id=team, zone="Europe/Helsinki"),
        version=version,
        values=values | changes,
    )


def warnings(group, state=MessageState.PENDING):
    rows = group.messages("external_ending")
    return [(row.recipient, row.due_at) for row in rows if row.state is state]


def send(group):
    """Mark the due messages as sent, as the worker would."""
    with group.database.begin() as session:
        lease = timedelta(minutes=1)
        while message := outbox_rows.claim(session, group.clock(), lease, "worker"):
            outbox_rows.confirm(
                session,
                message,
                worker="worker",
                ts="1.2",
                channel_id="D1",
                now=group.clock(),
            )


def test_member_invites_guest_for_own_cluster(group, estonia):
    entry = invite(group, estonia, meetings="M-4")

    membership = entry.member.membership
    assert (entry.sponsor, entry.organisation) == (group.estonia, "Hospital")
    assert (membership.expires_on, membership.meetings) == (LAST_DAY, (4,))
    assert membership.invited_by == estonia.person.id
    caller = group.find("UEXT", "TOTHER")
    assert caller.person.team_id == "TOTHER"
    assert caller.actor.role is Role.EXTERNAL
    (invitation,) = group.messages("external_invited")
    assert invitation.recipient == "UEXT"
    assert group.log() == ["invited"]


def test_invite_is_idempotent(group, estonia):
    first = invite(group, estonia)
    second = invite(group, estonia)

    assert first == second
    assert len(group.messages("external_invited")) == 1
    assert warnings(group) == [("UEE", WARNING_DUE)]


def test_only_leaders_choose_sponsor(group, estonia, chair):
    with pytest.raises(InvalidInputError) as caught:
        invite(group, estonia, sponsor=str(group.latvia.id))
    assert list(caught.value.fields) == ["sponsor"]

    entry = invite(group, chair, sponsor=str(group.latvia.id))
    assert entry.sponsor == group.latvia
    form = group.do(members.invitation_form, estonia)
    assert form.sponsors == (group.estonia,)
    assert (form.default_end, form.latest_end) == (
        date(2027, 5, 21),
        date(2028, 11, 21),
    )


def test_member_without_cluster_cannot_invite(group, database):
    unaffiliated = group.add(Role.MEMBER, "ULONELY")
    observer = group.add(Role.OBSERVER, "UOBS")

    for caller in (unaffiliated, observer):
        with pytest.raises(NotAllowedError):
            group.do(members.invitation_form, caller)
        with pytest.raises(NotAllowedError):
            invite(group, caller)


def test_existing_member_cannot_be_invited(group, estonia, chair):
    with pytest.raises(InvalidInputError, match="This person is already in the group"):
        invite(group, estonia, "UCHAIR", team=TEAM)


def test_only_leaders_can_reinvite_removed_guest(group, estonia, chair):
    guest = invite(group, estonia).member.person
    group.do(members.remove, chair, person_id=guest.id)
    assert warnings(group) == []

    with pytest.raises(
        InvalidInputError, match="This person was removed from the group"
    ):
        invite(group, estonia)
    group.clock.moment += timedelta(seconds=1)
    assert invite(group, chair).member.membership.expires_on == LAST_DAY


def test_other_cluster_cannot_change_invitation(group, estonia):
    person_id = invite(group, estonia).member.person.id
    latvia = group.add(Role.MEMBER, "ULV", group.latvia)

    with pytest.raises(
        NotAllowedError, match="This guest was invited by another cluster"
    ):
        invite(group, latvia, sponsor=str(group.latvia.id), version=1)
    with pytest.raises(NotAllowedError):
        group.do(members.invitation_form, latvia, person_id=person_id)
    with pytest.raises(NotAllowedError):
        group.do(members.extend, latvia, person_id=person_id, seen=LAST_DAY)
    with pytest.raises(NotAllowedError):
        group.do(members.let_expire, latvia, person_id=person_id)

    changed = invite(group, estonia, purpose="More advice", version=1)
    assert changed.member.membership.purpose == "More advice"
    with pytest.raises(StaleVersionError):
        invite(group, estonia, purpose="Other advice", version=1)
    assert len(group.messages("external_invited")) == 1


def test_expired_guest_can_be_invited_again(group, estonia):
    invite(group, estonia)
    group.clock.moment = datetime(2027, 3, 20, tzinfo=UTC)

    entry = invite(group, estonia, expires_on="2027-09-01")

    assert entry.member.membership.expires_on == date(2027, 9, 1)
    assert len(group.messages("external_invited")) == 2


def test_new_invitation_does_not_replace_a_current_one(group, estonia):
    invite(group, estonia)

    with pytest.raises(InvalidInputError, match="already a guest"):
        invite(group, estonia, purpose="Other advice")


def test_warning_is_replanned_with_end_date(group, estonia):
    invite(group, estonia)
    later = LAST_DAY + timedelta(days=10)

    invite(group, estonia, expires_on=later.isoformat(), version=1)
    assert warnings(group) == [("UEE", WARNING_DUE + timedelta(days=10))]
    invite(group, estonia, expires_on=LAST_DAY.isoformat(), version=2)
    assert warnings(group) == [("UEE", WARNING_DUE)]


def test_warning_recipient_follows_membership_changes(group, estonia, chair):
    colleague = group.add(Role.ALTERNATE, "UCOLLEAGUE", group.estonia)
    invite(group, estonia)
    assert [user for user, _ in warnings(group)] == ["UEE"]

    group.do(members.leave, estonia)
    assert [user for user, _ in warnings(group)] == ["UCOLLEAGUE"]
    group.do(members.leave, colleague)
    assert [user for user, _ in warnings(group)] == ["UCHAIR"]
    group.do(members.restore, chair, person_id=estonia.person.id)
    assert [user for user, _ in warnings(group)] == ["UEE"]


def test_next_recipient_is_warned_if_inviter_leaves_in_last_week(group, estonia, chair):
    invite(group, estonia)
    group.clock.moment = WARNING_DUE + timedelta(hours=1)

    group.do(members.leave, estonia)

    assert [user for user, _ in warnings(group)] == ["UCHAIR"]


def test_sent_warning_is_not_repeated_to_new_recipient(group, estonia, chair):
    invite(group, estonia)
    group.clock.moment = WARNING_DUE
    send(group)

    group.do(members.leave, estonia)
    with group.database.begin() as session:
        members.replan(UnitOfWork(session=session, sig=group.sig, now=group.clock()))

    assert warnings(group) == []
    assert len(warnings(group, MessageState.SENT)) == 1


def test_no_warning_for_end_date_under_a_week_away(group, estonia):
    soon = group.clock().date() + timedelta(days=3)

    invite(group, estonia, expires_on=soon.isoformat())

    assert warnings(group) == []


def test_obsolete_guest_messages_are_dropped(group, estonia, chair):
    person = invite(group, estonia).member.person
    with group.database.read() as session:
        message = by_key(session, group.messages("external_ending")[0].key)

    notice = members.load_expiry_message(group.database, message)
    assert notice.entry.member.person == person
    group.do(members.extend, estonia, person_id=person.id, seen=LAST_DAY)
    assert members.load_expiry_message(group.database, message) is None
    with group.database.read() as session:
        invited = by_key(session, group.messages("external_invited")[0].key)
    assert members.load_invitation_message(group.database, invited).sig == group.sig
    group.do(members.remove, chair, person_id=person.id)
    assert members.load_invitation_message(group.database, invited) is None


def test_extend_adds_six_months_once(group, estonia):
    person_id = invite(group, estonia).member.person.id

    first = group.do(members.extend, estonia, person_id=person_id, seen=LAST_DAY)
    second = group.do(members.extend, estonia, person_id=person_id, seen=LAST_DAY)

    assert first.member.membership.expires_on == date(2027, 9, 8)
    assert second == first
    assert warnings(group) == [("UEE", datetime(2027, 9, 1, 7, tzinfo=UTC))]


def test_let_expire_is_only_audited(group, estonia):
    person_id = invite(group, estonia).member.person.id

    entry = group.do(members.let_expire, estonia, person_id=person_id)

    assert entry.member.membership.expires_on == LAST_DAY
    assert group.log()[-1] == "let_end"


def test_access_expires_and_resumes_on_extension(group, estonia):
    person_id = invite(group, estonia).member.person.id
    guest = group.find("UEXT", "TOTHER")
    submit = Permission.SUBMIT_PRACTICE
    members.require_permission(group.clock, guest, submit)
    group.clock.moment = datetime(2027, 3, 9, tzinfo=UTC)

    with pytest.raises(NotAllowedError, match="ended on 8 March 2027"):
        members.require_permission(group.clock, guest, submit)
    group.do(members.extend, estonia, person_id=person_id, seen=LAST_DAY)
    members.require_permission(group.clock, reload(group, guest), submit)


def test_guest_use_cases_reject_members(group, estonia, chair):
    for use_case, kwargs in (
        (members.extend, {"seen": LAST_DAY}),
        (members.let_expire, {}),
        (members.invitation_form, {}),
    ):
        with pytest.raises(NotFoundError):
            group.do(use_case, estonia, person_id=chair.person.id, **kwargs)


def account_event(group, user, team=TEAM, **fields):
    fields = AccountEvent(
        **({"team_id": team, "user_id": user, "is_deactivated": False} | fields)
    )
    members.apply_account_event(group.database, group.clock, fields)


def test_warning_moves_on_when_inviter_is_deactivated(group, estonia, chair):
    invite(group, estonia)

    account_event(group, "UEE", is_deactivated=True)
    assert [user for user, _ in warnings(group)] == ["UCHAIR"]
    account_event(group, "UEE")
    assert [user for user, _ in warnings(group)] == ["UEE"]


def test_warnings_are_planned_per_group(group, estonia, database):
    other = Group(database, channel="COTHER")
    inviter = other.add(Role.MEMBER, "UELSE", other.estonia)
    invite(group, estonia)

    invite(other, inviter)
    other.do(members.leave, inviter)

    rows = group.messages("external_ending")
    states = {row.recipient: row.state.value for row in rows}
    assert states == {"UEE": "pending", "UELSE": "cancelled"}


def test_guest_round_trips_through_export(group, estonia, second_database, tmp_path):
    invite(group, estonia)

    first = exchange.export(group.database, group.sig.id, tmp_path / "first")
    exchange.import_file(second_database, group.clock, first[0].read_bytes())

    second = exchange.export(second_database, None, tmp_path / "second")
    assert [p.read_bytes() for p in first] == [p.read_bytes() for p in second]


def test_reimport_keeps_guest_limits(group, estonia, tmp_path):
    invite(group, estonia, meetings="M-4")
    (file, *_) = exchange.export(group.database, group.sig.id, tmp_path)
    changed = file.read_text("utf-8").replace("Advice", "Other advice")

    exchange.import_file(group.database, group.clock, changed.encode())

    person_id = group.find("UEXT", "TOTHER").person.id
    membership = group.do(
        members.member_card, estonia, person_id=person_id
    ).entry.member.membership
    assert (membership.purpose, membership.meetings) == ("Other advice", (4,))
    assert membership.invited_by == estonia.person.id
