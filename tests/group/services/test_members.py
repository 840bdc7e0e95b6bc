"""Membership use cases: joining, roles, leaving, accounts and the member list."""

import threading
from dataclasses import replace
from datetime import timedelta

import pytest
from sqlmodel import select

from bot.domain.common.errors import (
    InvalidInputError,
    NotAllowedError,
    NotFoundError,
    SetupNeededError,
    StaleVersionError,
)
from bot.domain.common.permissions import Role
from bot.domain.common.personal_data.privacy import NOTICE_VERSION
from bot.domain.group.models import PersonState
from bot.domain.practices import Practice
from bot.services import practices
from bot.services.group import members
from bot.services.group.members import AccountEvent, Origin, Profile
from storage.common.outbox import by_key
from storage.group import guests
from storage.group import members as member_rows
from storage.practices import records as practice_rows
from storage.tables import OrganisationRow, PracticeRow

from support.databases import stored
from support.factories import NOW, make_content
from support.groups import TEAM
from support.people import Group, reload

pytestmark = pytest.mark.extended


@pytest.fixture
def group(database):
    return Group(database)


@pytest.fixture
def chair(group):
    return group.add(Role.CHAIR, "UCHAIR")


@pytest.mark.parametrize(
    "profile", [Profile(is_guest=True), Profile(is_outside=True), Profile(is_bot=True)]
)
def test_guests_outsiders_and_bots_cannot_join_uninvited(profile):
    with pytest.raises(
        NotAllowedError,
        match=(
            "Guests need an invitation from a member cluster, so please ask the "
            "group's chair"
        ),
    ):
        members.require_may_join(profile)


def test_newcomer_is_asked_for_cluster_and_shown_notice_once(group, chair):
    welcome = members.load_welcome(group.database, group.origin("UNEW"))

    assert (welcome.is_new, welcome.asks_cluster, welcome.shows_notice) == (True,) * 3
    assert welcome.clusters == (group.estonia, group.latvia)
    assert welcome.chairs == (chair.person,)

    joined = group.join("UNEW", zone="Europe/Tallinn", cluster_id=group.estonia.id)

    welcome = members.load_welcome(group.database, group.origin("UNEW"))
    assert (welcome.is_new, welcome.asks_cluster, welcome.shows_notice) == (False,) * 3
    assert welcome.cluster == group.estonia
    caller = group.find("UNEW")
    assert caller == joined.caller
    assert caller.has_seen_notice
    assert caller.actor.role is Role.MEMBER
    assert caller.actor.cluster_id == group.estonia.id
    assert caller.person.zone == "Europe/Tallinn"
    assert caller.person.notice_version == NOTICE_VERSION
    assert caller.person.notice_seen_at == NOW
    assert group.log() == ["joined", "saw_notice"]
    actors = stored.column(group.database, "audit_event.actor_id", verb="joined")
    assert actors == [caller.person.id]


def test_join_is_idempotent(group):
    first = group.join("UNEW", cluster_id=group.estonia.id)
    second = group.join("UNEW", cluster_id=group.estonia.id)

    assert (first.has_changed, first.is_repeated) == (True, False)
    assert (second.has_changed, second.is_repeated) == (False, True)
    assert second.caller.actor == first.caller.actor
    assert group.log() == ["joined", "saw_notice"]


def test_concurrent_joins_create_one_person(group):
    start = threading.Barrier(8)
    roles = []

    def run(index):
        start.wait()
        joined = group.join("UNEW", f"nonce-{index}", cluster_id=group.estonia.id)
        roles.append((joined.caller.person.id, joined.caller.actor.role))

    threads = [threading.Thread(target=run, args=(n,)) for n in range(8)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()

    assert len(roles) == 8
    assert len(set(roles)) == 1
    assert group.log().count("joined") == 1


def test_second_person_of_cluster_joins_as_alternate(group):
    first = group.join("UFIRST", cluster_id=group.estonia.id)
    group.change(group.add(Role.CHAIR, "UBOSS"), "UFIRST", Role.MEMBER, group.estonia)
    second = group.join("USECOND", "other", cluster_id=group.estonia.id)

    assert first.voter is None
    assert second.caller.actor.role is Role.ALTERNATE
    assert second.voter == first.caller.person


def test_existing_member_keeps_role_and_cluster(group):
    existing = group.add(Role.EDITOR, "UEDIT", group.latvia)
    assert not existing.has_seen_notice
    welcome = members.load_welcome(group.database, group.origin("UEDIT"))
    assert (welcome.is_new, welcome.asks_cluster) == (False, False)

    joined = group.join("UEDIT", cluster_id=group.estonia.id)

    assert joined.caller.actor == existing.actor
    assert joined.caller.has_seen_notice
    assert not joined.has_changed


@pytest.mark.parametrize(
    ("role", "expected"),
    [
        (Role.CHAIR, True),
        (Role.MEMBER, True),
        (Role.SECRETARIAT, False),
        (Role.OBSERVER, False),
        (Role.EXTERNAL, False),
    ],
)
def test_only_voting_roles_are_asked_for_cluster(group, role, expected):
    group.add(role, "UKNOWN")

    welcome = members.load_welcome(group.database, group.origin("UKNOWN"))

    assert welcome.asks_cluster is expected


def test_chair_who_chooses_cluster_stays_chair(group, chair):
    group.add(Role.MEMBER, "UMEMBER", group.estonia)

    joined = group.join("UCHAIR", cluster_id=group.estonia.id)

    assert joined.caller.actor.role is Role.CHAIR
    assert joined.caller.actor.cluster_id == group.estonia.id


def test_unknown_cluster_gives_field_error(group):
    with pytest.raises(InvalidInputError) as caught:
        group.join("UNEW", cluster_id=999)

    assert list(caught.value.fields) == ["cluster"]
    assert group.find("UNEW") is None


def test_cluster_of_other_group_is_rejected(group, database):
    other = Group(database, channel="COTHER")

    with pytest.raises(InvalidInputError):
        group.join("UNEW", cluster_id=other.estonia.id)


def test_outsider_cannot_join_by_form(group):
    origin = group.origin("USTRANGER", "TOTHER")

    with pytest.raises(NotAllowedError):
        members.join(group.database, group.clock, origin, nonce="n")
    with pytest.raises(NotAllowedError):
        members.load_welcome(group.database, origin)


def test_same_user_id_in_other_workspace_is_different_person(group):
    group.join("UNEW", cluster_id=group.estonia.id)

    assert group.find("UNEW", "TOTHER") is None


def test_sig_id_in_origin_selects_group(group, database):
    other = Group(database, channel="COTHER")
    for item in (group, other):
        item.add(Role.MEMBER, "UBOTH")
    origin = Origin(team_id=TEAM, user_id="UBOTH", channel_id="DBOTH")
    with pytest.raises(SetupNeededError, match="several groups"):
        members.find(database, origin)

    caller = members.find(database, replace(origin, sig_id=other.sig.id))

    assert caller.sig == other.sig
    with pytest.raises(SetupNeededError, match="This group no longer exists"):
        members.find(database, replace(origin, sig_id=999))
    elsewhere = replace(origin, sig_id=other.sig.id, team_id="TOTHER")
    with pytest.raises(SetupNeededError, match="This group no longer exists"):
        members.find(database, elsewhere)


def test_search_clusters_ignores_accents(group):
    origin = group.origin("UNEW")

    assert members.search_clusters(group.database, origin, "éston") == (group.estonia,)
    assert members.search_clusters(group.database, origin, "zz") == ()


def test_role_change_is_idempotent(group, chair):
    group.add(Role.MEMBER, "UMEMBER", group.estonia)

    entry = group.change(chair, "UMEMBER", Role.REVIEWER, group.latvia)
    repeated = group.change(chair, "UMEMBER", Role.REVIEWER, group.latvia)

    assert entry == repeated
    assert entry.member.membership.role is Role.REVIEWER
    assert entry.cluster == group.latvia
    assert entry.is_voting
    assert group.log() == ["changed_role"]


def add_practice(group, author, cluster=None):
    draft = Practice(
        sig_id=group.sig.id,
        author_id=author.person.id,
        cluster_id=cluster.id if cluster else None,
        content=make_content(themes=()),
    )
    with group.database.begin() as session:
        return practice_rows.add_draft(session, draft, f"{author.person.id}:{cluster}")


def credited_cluster(group, practice):
    with group.database.read() as session:
        return session.get(PracticeRow, practice.id).cluster_id


@pytest.mark.parametrize("chosen_by", ["chair", "member", "practice form"])
def test_first_cluster_is_credited_for_earlier_practices(group, chair, chosen_by):
    member = group.add(Role.MEMBER, "UMEMBER")
    uncredited = add_practice(group, member)
    credited = add_practice(group, member, group.latvia)
    chairs = add_practice(group, chair)

    if chosen_by == "chair":
        group.change(chair, "UMEMBER", Role.MEMBER, group.estonia)
    elif chosen_by == "member":
        group.join("UMEMBER", cluster_id=group.estonia.id)
    else:
        group.do(
            practices.save_draft,
            member,
            nonce="next",
            change=lambda content: content,
            cluster_id=group.estonia.id,
        )

    assert credited_cluster(group, uncredited) == group.estonia.id
    assert credited_cluster(group, credited) == group.latvia.id
    assert credited_cluster(group, chairs) is None


def test_guest_who_becomes_a_member_keeps_the_earlier_credit(group, chair):
    guest = group.add(Role.EXTERNAL, "UGUEST")
    practice = add_practice(group, guest)

    group.change(chair, "UGUEST", Role.MEMBER, group.estonia)

    assert credited_cluster(group, practice) is None


def test_role_change_adds_new_member(group, chair):
    entry = group.change(chair, "UNEW", Role.CHAIR, version=0)

    assert entry.member.membership.role is Role.CHAIR
    assert group.find("UNEW").actor.role is Role.CHAIR
    assert group.log() == ["added"]


def test_stale_role_change_is_rejected(group, chair):
    group.add(Role.MEMBER, "UMEMBER", group.estonia)
    group.change(chair, "UMEMBER", Role.REVIEWER, group.estonia)

    with pytest.raises(StaleVersionError, match="Someone else has just changed"):
        group.change(chair, "UMEMBER", Role.EDITOR, group.estonia)

    assert group.find("UMEMBER").actor.role is Role.REVIEWER


def test_user_from_other_workspace_cannot_be_member(group, chair):
    with pytest.raises(
        InvalidInputError,
        match="People from other workspaces can only take part as guests",
    ):
        group.change(chair, "UX", Role.MEMBER, version=0, team="TOTHER")

    assert group.find("UX", "TOTHER") is None


@pytest.mark.parametrize("role", [Role.MEMBER, Role.EDITOR, Role.OBSERVER])
def test_only_leaders_manage_members(group, chair, role):
    caller = group.add(role, "UCALLER")

    with pytest.raises(NotAllowedError):
        group.change(caller, "UCHAIR", Role.MEMBER)
    with pytest.raises(NotAllowedError):
        group.do(members.remove, caller, person_id=chair.person.id)
    with pytest.raises(NotAllowedError):
        group.do(members.restore, caller, person_id=chair.person.id)
    with pytest.raises(NotAllowedError):
        group.do(members.role_form, caller, user_id="UCHAIR")
    with pytest.raises(NotAllowedError):
        group.do(members.get_removable, caller, person_id=chair.person.id)


def test_last_chair_cannot_leave_or_be_removed(group, chair):
    secretariat = group.add(Role.SECRETARIAT, "USEC")

    with pytest.raises(NotAllowedError, match="appoint another one first"):
        group.do(members.leave, chair)
    with pytest.raises(NotAllowedError, match="A group needs at least one chair"):
        group.do(members.require_can_leave, chair)
    with pytest.raises(NotAllowedError, match="A group needs at least one chair"):
        group.do(members.remove, secretariat, person_id=chair.person.id)
    with pytest.raises(NotAllowedError, match="A group needs at least one chair"):
        group.do(members.get_removable, secretariat, person_id=chair.person.id)
    with pytest.raises(NotAllowedError, match="A group needs at least one chair"):
        group.change(secretariat, "UCHAIR", Role.MEMBER)

    group.change(secretariat, "USECOND", Role.CHAIR, version=0)
    group.do(members.leave, chair)
    assert reload(group, chair) is None


def test_concurrent_leaves_keep_one_chair(group, chair):
    other = group.add(Role.CHAIR, "UOTHER")
    start = threading.Barrier(2)
    refused = []

    def run(caller):
        start.wait()
        try:
            group.do(members.leave, caller)
        except NotAllowedError:
            refused.append(caller)

    threads = [threading.Thread(target=run, args=(item,)) for item in (chair, other)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()

    assert len(refused) == 1
    assert reload(group, refused[0]).actor.role is Role.CHAIR


def test_removed_member_returns_only_by_restore(group, chair):
    member = group.add(Role.EDITOR, "UMEMBER", group.estonia)

    removed = group.do(members.remove, chair, person_id=member.person.id)
    repeated = group.do(members.remove, chair, person_id=member.person.id)

    assert removed.person == repeated.person
    assert reload(group, member) is None
    with pytest.raises(
        NotAllowedError, match="You're no longer a member of Digitalisation"
    ):
        members.load_welcome(group.database, group.origin("UMEMBER"))
    with pytest.raises(NotAllowedError):
        group.join("UMEMBER", cluster_id=group.estonia.id)

    restored = group.do(members.restore, chair, person_id=member.person.id)
    group.do(members.restore, chair, person_id=member.person.id)

    assert restored.member.membership.role is Role.EDITOR
    assert reload(group, member).actor == member.actor
    assert group.log() == ["removed", "put_back"]


def test_member_who_left_can_rejoin(group, chair):
    member = group.add(Role.EDITOR, "UMEMBER", group.estonia)
    group.do(members.leave, member)
    group.do(members.leave, member)

    joined = group.join("UMEMBER", cluster_id=group.latvia.id)

    assert joined.caller.actor.role is Role.MEMBER
    assert joined.caller.actor.cluster_id == group.latvia.id
    with pytest.raises(NotFoundError):
        group.do(members.restore, chair, person_id=999)


def test_members_of_other_group_are_not_found(group, chair, database):
    other = Group(database, channel="COTHER")
    stranger = other.add(Role.MEMBER, "UOTHER")
    index = stranger.person.id

    for use_case in (members.remove, members.member_card, members.get_removable):
        with pytest.raises(NotFoundError):
            group.do(use_case, chair, person_id=index)
    with pytest.raises(NotFoundError):
        group.do(members.restore, chair, person_id=index)
    with pytest.raises(NotFoundError):
        group.do(members.id_of, chair, user_id="UOTHER")
    assert reload(other, stranger) == stranger


def test_request_reactivates_deactivated_account(group, chair):
    with group.database.begin() as session:
        member_rows.save_person(session, replace(chair.person, state=PersonState.LEFT))
    origin = group.origin("UCHAIR")
    assert members.find(group.database, origin) is None

    caller = members.reactivate(group.database, group.clock, origin)

    assert caller.actor == chair.actor
    assert members.reactivate(group.database, group.clock, origin) is None
    assert members.reactivate(group.database, group.clock, group.origin("UNEW")) is None
    assert group.log() == ["returned"]
    actors = stored.column(group.database, "audit_event.actor_id", verb="returned")
    assert actors == [caller.person.id]


def test_expired_guest_is_told_end_date(group):
    yesterday = NOW.date() - timedelta(days=1)
    guest = group.add(Role.EXTERNAL, "UEXT", expires_on=yesterday)

    with pytest.raises(NotAllowedError, match="ended on 20 November 2026"):
        group.do(members.list_members, guest)


def account_event(group, user, team=TEAM, **fields):
    fields = AccountEvent(
        **({"team_id": team, "user_id": user, "is_deactivated": False} | fields)
    )
    members.apply_account_event(group.database, group.clock, fields)


def vacancy_notices(group):
    notices = []
    for row in group.messages("chair_gone"):
        with group.database.read() as session:
            message = by_key(session, row.key)
        vacancy = members.load_vacancy_message(group.database, message)
        notices.append((row.recipient, vacancy and vacancy.can_appoint))
    return notices


def test_deactivated_chair_notifies_secretariat_once(group, chair):
    secretariat = group.add(Role.SECRETARIAT, "USEC")
    group.add(Role.EDITOR, "UEDIT")

    account_event(group, "UCHAIR", is_deactivated=True)
    account_event(group, "UCHAIR", is_deactivated=True, zone="Europe/Oslo")

    assert vacancy_notices(group) == [("USEC", True)]
    assert reload(group, chair) is None
    group.change(secretariat, "UNEXT", Role.CHAIR, version=0)
    assert vacancy_notices(group) == [("USEC", None)]


@pytest.mark.parametrize(
    ("roles", "expected"),
    [
        ([Role.VICE_CHAIR, Role.EDITOR], [("U0", True)]),
        ([Role.EDITOR, Role.EDITOR], [("U0", False), ("U1", False)]),
        ([Role.MEMBER, Role.OBSERVER], [("U0", False)]),
        ([Role.CHAIR, Role.SECRETARIAT], []),
        ([], []),
    ],
)
def test_vacancy_notice_falls_back_on_next_role(group, chair, roles, expected):
    for number, role in enumerate(roles):
        group.add(role, f"U{number}")

    account_event(group, "UCHAIR", is_deactivated=True)

    assert vacancy_notices(group) == expected


def test_reactivated_account_keeps_membership(group, chair):
    group.add(Role.SECRETARIAT, "USEC")
    account_event(group, "UCHAIR", is_deactivated=True)
    account_event(group, "UCHAIR")

    assert reload(group, chair).actor == chair.actor
    assert vacancy_notices(group) == [("USEC", None)]
    assert group.log() == ["deactivated", "reactivated"]


def test_account_event_updates_valid_time_zone(group, chair):
    account_event(group, "UCHAIR", zone="Europe/Riga")
    account_event(group, "UCHAIR", zone="Europe/Atlantis")
    account_event(group, "UCHAIR")
    account_event(group, "UNOBODY", zone="Europe/Riga")

    assert reload(group, chair).person.zone == "Europe/Riga"
    assert group.log() == []


def test_erased_account_stays_erased(group, chair):
    with group.database.begin() as session:
        erased = replace(chair.person, state=PersonState.ERASED)
        member_rows.save_person(session, erased)

    account_event(group, "UCHAIR", zone="Europe/Riga")

    with group.database.read() as session:
        person = member_rows.person(session, chair.person.id)
    assert (person.state, person.zone) == (PersonState.ERASED, None)


def test_list_is_sorted_by_cluster_with_guests_last(group, chair):
    group.add(Role.EXTERNAL, "UEXT", sponsor_cluster_id=group.latvia.id)
    group.add(Role.ALTERNATE, "UALT", group.estonia)
    group.add(Role.MEMBER, "ULV", group.latvia)
    group.add(Role.MEMBER, "UEE", group.estonia)

    roster = group.do(members.list_members, chair)

    users = [e.member.person.user_id for e in roster.entries]
    assert users == ["UEE", "UALT", "ULV", "UCHAIR", "UEXT"]
    voting = {e.member.person.user_id for e in roster.entries if e.is_voting}
    assert voting == {"UEE", "ULV"}
    assert (roster.may_manage, roster.may_invite) == (True, True)


@pytest.mark.parametrize(
    ("only", "users"),
    [
        ("latvia", ["ULV", "UEXT"]),
        ("externals", ["UEXT"]),
        ("vice chair", []),
        ("CHAIR", ["UCHAIR"]),
        ("nobody", []),
    ],
)
def test_list_filters_by_role_or_cluster(group, chair, only, users):
    group.add(Role.EXTERNAL, "UEXT", sponsor_cluster_id=group.latvia.id)
    group.add(Role.MEMBER, "ULV", group.latvia)

    roster = group.do(members.list_members, chair, only=only)

    assert [e.member.person.user_id for e in roster.entries] == users


def test_list_shows_guests_organisation_type(group, chair):
    guest = group.add(Role.EXTERNAL, "UEXT", sponsor_cluster_id=group.latvia.id)
    with group.database.begin() as session:
        guests.set_organisation(session, group.sig.id, guest.person.id, name="Hospital")
        query = select(OrganisationRow).where(OrganisationRow.name == "Hospital")
        session.exec(query).one().kind = "care_provider"

    (entry,) = group.do(members.list_members, chair, only="externals").entries
    card_entry = group.do(members.member_card, chair, person_id=guest.person.id).entry

    assert (entry.organisation, entry.kind) == ("Hospital", "care_provider")
    assert (card_entry.organisation, card_entry.kind) == ("Hospital", "care_provider")


def test_guest_cannot_see_members(group, chair):
    guest = group.add(Role.EXTERNAL, "UEXT")

    for use_case in (members.list_members,):
        with pytest.raises(NotAllowedError):
            group.do(use_case, guest)
    with pytest.raises(NotAllowedError):
        group.do(members.member_card, guest, person_id=chair.person.id)
    with pytest.raises(NotAllowedError):
        group.do(members.id_of, guest, user_id="UCHAIR")
