"""Member views are escaped, within Slack's limits, and keep their state."""

from dataclasses import replace
from datetime import date

import pytest

from bot.domain.common.permissions import Role
from bot.domain.common.personal_data.privacy import RetentionPeriods
from bot.domain.group.clusters import Cluster
from bot.domain.group.guests import InvitationForm
from bot.domain.group.members import (
    ClusterProposal,
    GuestNotice,
    MemberCard,
    MemberEntry,
    ProposalNotice,
    ProposedCluster,
    Roster,
)
from bot.domain.group.models import Person, ProposalState, Sig
from bot.playground import validation as playground_validation
from storage.common import personal_data
from templates.group import labels as group_labels
from templates.group import member_modals, members
from templates.overview import privacy

from support.factories import make_member

HOSTILE = "<!channel> & *bold* <https://evil.example|x>"
SIG = Sig(id=1, name=HOSTILE, channel_id="C1")
CLUSTER = Cluster(id=7, key="x", name=HOSTILE * 3, country="EE")


def make_entry(number=1, role=Role.MEMBER, **changes):
    member = make_member(number, role, 7)
    limits = {"purpose": HOSTILE, "expires_on": date(2027, 3, 8), "meetings": (4,)}
    if role is Role.EXTERNAL:
        member = replace(member, membership=replace(member.membership, **limits))
    values = {"member": member, "organisation": HOSTILE * 4, "sponsor": CLUSTER}
    return MemberEntry(**(values | changes))


def validated(view):
    return (
        playground_validation.check_view(view.to_dict(), kind="modal") or view.to_dict()
    )


def is_escaped(post):
    text = post.text + str([block.to_dict() for block in post.blocks])
    return "<!channel>" not in text and "<https://evil" not in text


def test_every_role_has_label():
    assert set(group_labels.ROLES) == set(Role)


@pytest.mark.parametrize("number", [0, 98, 99, 250])
@pytest.mark.parametrize("chairs", [None, (), (Person(id=1, user_id="U1"),)])
def test_welcome_is_valid_for_any_number_of_clusters(number, chairs):
    clusters = [replace(CLUSTER, id=n + 1) for n in range(number)]
    state = member_modals.MemberModalState(sig_id=1, asked={"command": "/practice"})

    view = validated(
        member_modals.welcome(
            state, group=HOSTILE, clusters=clusters, chairs=chairs, is_new=bool(number)
        )
    )

    sections = [b["text"]["text"] for b in view["blocks"] if b["type"] == "section"]
    assert "<!channel>" not in str(sections)
    assert member_modals.read_state(view) == state


def test_overlong_pending_request_is_stored_as_empty():
    state = member_modals.MemberModalState(sig_id=1, asked={"text": "x" * 5000})

    view = validated(member_modals.not_listed(state))

    assert member_modals.read_state(view).asked == {}


def test_privacy_notice_covers_required_topics():
    parts = privacy.privacy_texts.notice(
        "Group", personal_data.categories_by_purpose(), RetentionPeriods()
    )
    text = privacy.notice(parts, [Person(id=1, user_id="U1")]).text

    for expected in (
        "responsible",
        "Slack ID",
        "role",
        "cluster",
        "time zone",
        "what you enter",
        "Why",
        "How long",
        "rights",
        "<@U1>",
    ):
        assert expected in text
    assert "the group's chair" in privacy.notice(parts, []).text


@pytest.mark.parametrize(
    ("value", "expected"),
    [
        ("7", member_modals.ClusterSelection(cluster_id=7)),
        (member_modals.UNLISTED, member_modals.ClusterSelection(is_unlisted=True)),
        (member_modals.NONE, member_modals.ClusterSelection()),
    ],
)
def test_cluster_selection_is_parsed(value, expected):
    state = {"cluster": {"value": {"selected_option": {"value": value}}}}

    assert member_modals.read_selection({"state": {"values": state}}) == expected
    assert member_modals.read_selection({}) == member_modals.ClusterSelection()


@pytest.mark.parametrize("offset", [0, 15, 30, 999])
def test_list_page_with_long_names_is_valid_and_escaped(offset):
    entries = tuple(
        make_entry(
            number, Role.EXTERNAL if number > 20 else Role.MEMBER, cluster=CLUSTER
        )
        for number in range(1, 40)
    )
    roster = Roster(entries=entries, may_manage=True, may_invite=True)

    post = members.listing(roster, SIG, offset=offset, only="latvia")

    blocks = [block.to_dict() for block in post.blocks]
    playground_validation.check_blocks(blocks)
    lines = str(blocks).count("• ")
    assert lines == min(15, 39 - min(offset, 30))
    assert is_escaped(post)


def test_empty_list_explains_how_to_see_everyone():
    post = members.listing(Roster(entries=(), may_manage=False, may_invite=False), SIG)

    assert "/sig members" in post.text


def test_card_buttons_follow_permissions():
    member = make_entry()
    guest = make_entry(2, Role.EXTERNAL)

    def buttons(card):
        blocks = [block.to_dict() for block in members.card(card).blocks]
        return [e["text"]["text"] for b in blocks for e in b.get("elements", ())]

    assert buttons(MemberCard(entry=member)) == []
    assert buttons(MemberCard(entry=member, may_invite=True)) == []
    assert buttons(MemberCard(entry=member, may_manage=True)) == ["Edit", "Remove"]
    assert buttons(MemberCard(entry=guest, may_invite=True)) == ["Edit"]
    assert is_escaped(members.card(MemberCard(entry=guest, may_manage=True)))


def test_member_without_account_is_shown_by_role():
    role_only = make_entry()
    role_only = replace(
        role_only,
        member=replace(role_only.member, person=Person(id=1)),
    )

    post = members.card(MemberCard(entry=role_only, may_manage=True))

    assert "Member (not linked to a Slack account)" in post.text


def test_guests_without_account_are_shown_by_name_or_affiliation():
    def guest(number, name="", **changes):
        entry = make_entry(number, Role.EXTERNAL, **changes)
        person = Person(id=number, display_name=name)
        membership = replace(entry.member.membership, expires_on=None)
        member = replace(entry.member, person=person, membership=membership)
        return replace(entry, member=member)

    estonia = replace(CLUSTER, name="Estonia")
    roster = Roster(
        entries=(
            guest(1, organisation="", kind="care_provider", sponsor=estonia),
            guest(2, organisation="Region", kind="public_authority", sponsor=None),
            guest(3, organisation="", kind="other", sponsor=estonia),
            guest(4, organisation="", sponsor=None),
            guest(5, "Ana Borg", organisation="Region", sponsor=None),
        ),
        may_manage=False,
        may_invite=False,
    )

    text = members.listing(roster, SIG).text

    assert [line for line in text.splitlines() if line.startswith("•")] == [
        ("• Guest (not linked to a Slack account) — care provider, invited by Estonia"),
        "• Guest (not linked to a Slack account) — Region, public authority",
        "• Guest (not linked to a Slack account) — invited by Estonia",
        "• Guest (not linked to a Slack account)",
        "• Ana Borg (not in Slack) — Guest, Region",
    ]


def test_guest_with_account_is_shown_with_affiliation():
    entry = make_entry(2, Role.EXTERNAL, organisation="Hospital", kind="care_provider")
    entry = replace(entry, sponsor=replace(CLUSTER, name="Estonia"))
    roster = Roster(entries=(entry,), may_manage=False, may_invite=False)

    line = members.listing(roster, SIG).text.splitlines()[-1]
    card = members.card(MemberCard(entry=entry)).text

    assert line == (
        "• <@U2> — Guest, Hospital, care provider, invited by Estonia, "
        "until 8 March 2027"
    )
    assert "Type of organisation: care provider" in card


@pytest.mark.parametrize("name", ["The Health SIG", "Digitalisation SIG"])
def test_welcome_heading_includes_group_name(name):
    state = member_modals.MemberModalState(sig_id=1)

    view = member_modals.welcome(
        state, group=name, clusters=None, chairs=(), is_new=True
    )

    text = view.to_dict()["blocks"][0]["text"]["text"]
    assert text.startswith(f"*Welcome to {name}.* ")


def test_cluster_question_is_separated_from_group_name():
    state = member_modals.MemberModalState(sig_id=1)

    view = member_modals.welcome(
        state, group="Health SIG", clusters=(), chairs=None, is_new=False
    )

    text = view.to_dict()["blocks"][0]["text"]["text"]
    assert text.startswith("*Health SIG:* One quick question")


@pytest.mark.parametrize("entry", [None, make_entry(), make_entry(role=Role.EXTERNAL)])
@pytest.mark.parametrize("number", [0, 1, 100, 101])
def test_member_modals_are_valid_and_keep_state(entry, number):
    clusters = tuple(replace(CLUSTER, id=n + 1) for n in range(number))
    state = member_modals.MemberModalState(
        sig_id=1, user="U1", team="T1", zone="UTC", version=3
    )
    form = InvitationForm(
        sponsors=clusters or (CLUSTER,),
        default_end=date(2027, 5, 1),
        latest_end=date(2028, 5, 1),
        entry=entry,
    )

    for view in (
        member_modals.select_person(state),
        member_modals.change(state, entry=entry, clusters=clusters),
        member_modals.invite(state, form),
    ):
        assert member_modals.read_state(validated(view)) == state


def make_notice(state):
    proposed = ProposedCluster(
        name=HOSTILE, country="LT", website="https://x.example/<!channel>"
    )
    proposal = ClusterProposal(
        id=2, sig_id=1, person_id=1, cluster=proposed, state=state
    )
    person = Person(id=1, user_id="U1")
    return ProposalNotice(
        sig=SIG,
        proposal=proposal,
        proposer=person,
        cluster=CLUSTER if state is ProposalState.ACCEPTED else None,
        decided_by=None if state is ProposalState.OPEN else person,
    )


@pytest.mark.parametrize("state", ProposalState)
def test_proposal_messages_are_escaped(state):
    notice = make_notice(state)

    for view in (members.proposed, members.decided, members.decided_for_actor):
        post = view(notice)
        playground_validation.check_blocks([b.to_dict() for b in post.blocks])
        assert is_escaped(post)
    blocks = str([block.to_dict() for block in members.proposed(notice).blocks])
    assert ("Confirm cluster" in blocks) is (state is ProposalState.OPEN)


def test_guest_messages_are_escaped():
    guest = GuestNotice(sig=SIG, entry=make_entry(9, Role.EXTERNAL))

    for post in (
        members.invited(guest),
        members.access_expiring(guest),
        members.access_extended(guest.entry, is_extended=True),
        members.invitation_sent(guest.entry),
        members.confirm_leaving(SIG),
    ):
        playground_validation.check_blocks([b.to_dict() for b in post.blocks])
        assert is_escaped(post)
