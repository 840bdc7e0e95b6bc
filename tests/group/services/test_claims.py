"""Confirming people who chose their own cluster, and coming back after leaving."""

from dataclasses import replace
from datetime import date, timedelta

import pytest

from bot.domain.common.errors import (
    InvalidTransitionError,
    NotAllowedError,
    UnconfirmedError,
)
from bot.domain.common.outbox import MessageKind
from bot.domain.common.permissions import Role
from bot.domain.exchange.group import MemberRecord, merge_record
from bot.domain.practices import ShortFormAnswers
from bot.services import decisions, inbox, practices, surveys
from bot.services.actions import commands as actions
from bot.services.group import claims, clusters, members
from bot.services.matching import offers
from bot.services.minutes.notes import commands as notes
from bot.services.minutes.notes import drafts
from bot.services.overview import privacy
from bot.services.polls import commands as polls
from bot.services.recommendations import commands as recommendations
from bot.services.whitepaper import comments
from templates.group import members as member_views
from templates.minutes import document

from support.databases import stored
from support.people import Group

pytestmark = pytest.mark.extended

NEW_CLUSTER = {"name": "Vendor", "country": "EE"}


@pytest.fixture
def group(database):
    group = Group(database)
    group.chair = group.add(Role.CHAIR, "UCHAIR")
    group.add(Role.MEMBER, "UEE", group.estonia)
    group.add(Role.ALTERNATE, "UALT", group.estonia)
    group.add(Role.MEMBER, "ULV", group.latvia)
    group.new = group.join("UNEW", cluster_id=group.estonia.id).caller
    return group


def decide(group, user, *, is_confirmed=True):
    group.do(
        claims.decide,
        group.find(user),
        person_id=group.new.person.id,
        cluster_id=group.estonia.id,
        is_confirmed=is_confirmed,
    )
    return group.find("UNEW").actor


def test_unconfirmed_member_does_nothing_for_the_cluster(group):
    for use_case, arguments in {
        decisions.vote: {"number": 1, "choice": "for"},
        surveys.answer: {"survey_id": 1, "values": {}},
        polls.voter_answers: {"poll_id": 1},
        offers.form_options: {},
        members.invitation_form: {},
        clusters.get_editable: {"record_id": group.estonia.id},
        comments.save_position: {"section_id": 1, "version": 1, "values": {}},
    }.items():
        with pytest.raises(UnconfirmedError):
            group.do(use_case, group.new, **arguments)


@pytest.mark.parametrize("user", ["UEE", "UCHAIR"])
def test_representative_or_chair_confirms_once(group, user):
    group.join("UNEW", cluster_id=group.estonia.id)
    asked = group.messages(MessageKind.CLUSTER_CLAIMED)
    assert [message.recipient for message in asked] == ["UCHAIR", "UEE"]
    assert len(group.do(inbox.read, group.chair)) == 1

    decide(group, user)

    assert decide(group, user).speaks_for == group.estonia.id
    assert len(group.messages(MessageKind.CLAIM_DECIDED)) == 1
    assert claims.load_question(group.database, asked[0]) is None


@pytest.mark.parametrize("user", ["UNEW", "UALT", "ULV"])
def test_nobody_else_confirms(group, user):
    with pytest.raises(NotAllowedError):
        decide(group, user)


def test_only_person_of_a_cluster_cannot_confirm_themselves(group):
    for user in ("UEE", "UALT"):
        group.do(members.leave, group.find(user))
    with pytest.raises(NotAllowedError):
        decide(group, "UNEW")


def test_old_button_does_not_confirm_another_cluster(group):
    assert decide(group, "UEE", is_confirmed=False).cluster_id is None
    group.join("UNEW", cluster_id=group.latvia.id)

    with pytest.raises(InvalidTransitionError):
        decide(group, "UEE")


def test_restoring_does_not_confirm_but_assigning_does(group):
    group.do(members.leave, group.new)
    group.do(members.restore, group.chair, person_id=group.new.person.id)
    assert group.find("UNEW").actor.speaks_for is None

    group.change(group.chair, "UNEW", Role.ALTERNATE, group.estonia)

    assert group.find("UNEW").actor.speaks_for == group.estonia.id


def test_cluster_chosen_later_applies_to_own_earlier_practices(group):
    for user_id in ("UAUTHOR", "UBYSTANDER"):
        author = group.add(Role.MEMBER, user_id)
        group.do(
            practices.save_draft, author, nonce=user_id, change=lambda content: content
        )

    group.join("UAUTHOR", cluster_id=group.latvia.id)

    clusters = stored.column(group.database, "practice.cluster_id")
    assert clusters == [group.latvia.id, None]


def test_cluster_chosen_in_a_practice_needs_confirming(group):
    author = group.add(Role.MEMBER, "UAUTHOR")

    group.do(
        practices.save_draft,
        author,
        nonce="n",
        change=lambda content: content,
        cluster_id=group.latvia.id,
    )

    assert not group.find("UAUTHOR").actor.is_confirmed


@pytest.mark.parametrize(
    ("role", "last_day"),
    [
        (Role.OBSERVER, None),
        (Role.EXTERNAL, date(2099, 1, 1)),
        (Role.EXTERNAL, date(2020, 1, 1)),
    ],
)
def test_guest_or_observer_comes_back_as_one(group, role, last_day):
    before = group.add(role, "UVENDOR", expires_on=last_day)
    group.do(members.leave, before)

    assert (
        group.join("UVENDOR", cluster_id=group.estonia.id).caller.actor == before.actor
    )


def test_new_cluster_and_its_proposer_take_one_press(group):
    group.join("UVENDOR", proposed=NEW_CLUSTER)
    waiting = group.do(inbox.read, group.chair)
    assert len(waiting.claims) == 1

    group.do(
        members.accept_cluster,
        group.chair,
        proposal_id=waiting.clusters[0].id,
        version=1,
    )

    assert group.find("UVENDOR").actor.speaks_for


def test_erasure_gives_no_vote_to_a_person_or_their_cluster(group):
    vendor = group.join("UVENDOR", proposed=NEW_CLUSTER).caller

    group.do(privacy.erase, vendor, person_id=vendor.person.id)

    assert "Vendor" not in stored.column(group.database, "organisation.name")
    assert not group.join("UVENDOR", cluster_id=group.latvia.id).caller.actor.speaks_for


def test_erasure_keeps_an_unconfirmed_clusters_credit_without_a_vote(group):
    vendor = group.join("UVENDOR", proposed=NEW_CLUSTER).caller
    idea = ShortFormAnswers(what="We call every patient")
    group.do(practices.share, vendor, nonce="n", idea=idea)

    group.do(privacy.erase, vendor, person_id=vendor.person.id)

    assert group.do(practices.find, group.chair, number=1).cluster_name == "Vendor"
    assert stored.column(group.database, "organisation.status")[-1] == "dissolved"


def test_second_proposal_does_not_confirm_the_first(group):
    group.do(members.leave, group.join("UVENDOR", proposed=NEW_CLUSTER).caller)

    group.join("UVENDOR", proposed=NEW_CLUSTER | {"name": "Another"})

    assert "Vendor" not in stored.column(group.database, "organisation.name")


def test_older_export_neither_confirms_nor_undoes_it():
    confirmed = MemberRecord(key="a", role=Role.MEMBER, cluster="ee")
    waiting = replace(confirmed, is_confirmed=False)

    assert merge_record(replace(confirmed, cluster="lv"), waiting) == waiting
    assert merge_record(waiting, confirmed) == confirmed
    declined = replace(confirmed, cluster=None, user_id="U1")
    assert not merge_record(confirmed, declined).is_confirmed


def test_unconfirmed_proposal_is_not_the_clusters_support(group):
    values = {"statement": "Buy our kit.", "title": "Kit", "addressees": ["regional"]}

    view = group.do(recommendations.propose, group.new, nonce="n", values=values)

    assert view.record.author_cluster_id is None


def test_unconfirmed_member_neither_gets_nor_closes_the_clusters_action(group):
    draft = group.do(drafts.parse, group.chair, text="Action: Estonia to pay", names={})
    group.do(drafts.store, group.chair, draft=draft)
    group.do(notes.save, group.chair, token=draft.token, compose=document.compose)

    told = {m.recipient for m in group.messages(MessageKind.ACTIONS_ASSIGNED)}
    assert told == {"UEE", "UALT"}
    with pytest.raises(UnconfirmedError):
        group.do(actions.complete, group.new, number=1)


def test_replaced_survey_answer_is_reported(group):
    day = (group.clock() + timedelta(days=7)).date().isoformat()
    values = {"text": "How many members?", "until": day}
    group.do(surveys.send_survey, group.chair, nonce="n", values=values)

    for user in ("UEE", "UALT"):
        group.do(surveys.answer, group.find(user), survey_id=1, values={"text": user})

    assert [m.recipient for m in group.messages(MessageKind.VOTE_REPLACED)] == ["UEE"]


def test_member_confirmed_before_their_cluster_hears_of_both(group):
    cluster = group.join("UVENDOR", proposed=NEW_CLUSTER).cluster
    person = group.join("USECOND", cluster_id=cluster.id).caller.person
    (proposal,) = group.do(inbox.read, group.chair).clusters

    claim = group.do(
        claims.decide,
        group.chair,
        person_id=person.id,
        cluster_id=cluster.id,
        is_confirmed=True,
    )
    assert "can now vote" not in member_views.claim_decided(claim).text
    assert "can now vote" not in member_views.claim_decided_for_actor(claim).text

    group.do(members.accept_cluster, group.chair, proposal_id=proposal.id, version=1)

    _, message = group.messages(MessageKind.CLAIM_DECIDED)
    claim = claims.load_outcome(group.database, message)
    assert "can now vote" in member_views.claim_decided(claim).text
