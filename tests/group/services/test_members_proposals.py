"""Clusters added by newcomers join immediately; their vote is confirmed once."""

import pytest

from bot.domain.common.errors import (
    InvalidInputError,
    InvalidTransitionError,
    NotAllowedError,
    NotFoundError,
    StaleVersionError,
)
from bot.domain.common.permissions import Role
from bot.domain.group.members import ProposedCluster
from bot.domain.practices import ShortFormAnswers
from bot.services import practices
from bot.services.group import members
from storage.common.outbox import by_key
from storage.group import cluster_proposals
from storage.group import clusters as cluster_rows

from support.people import Group, reload

LITHUANIA = {"name": "Health Lithuania", "country": "LT", "website": ""}


@pytest.fixture
def group(database):
    return Group(database)


@pytest.fixture
def chair(group):
    return group.add(Role.CHAIR, "UCHAIR")


@pytest.fixture
def secretariat(group, chair):
    return group.add(Role.SECRETARIAT, "USEC")


def question(group, recipient):
    return next(
        row for row in group.messages("cluster_proposed") if row.recipient == recipient
    )


def news(group, kind, number=0):
    row = group.messages(kind)[number]
    with group.database.read() as session:
        message = by_key(session, row.key)
    return members.proposal_for_message(group.database, message)


def decide(group, use_case, caller, proposal_id=1, version=1):
    return group.do(use_case, caller, proposal_id=proposal_id, version=version)


def test_a_proposal_is_told_to_those_who_lead_and_the_newcomer_is_in(
    group, secretariat
):
    joined = group.join("UNEW", proposed=LITHUANIA)

    assert joined.has_proposed
    assert joined.caller.actor.role is Role.MEMBER
    told = [row.recipient for row in group.messages("cluster_proposed")]
    assert told == ["UCHAIR", "USEC"]
    assert news(group, "cluster_proposed").proposal.cluster.name == "Health Lithuania"
    assert group.log() == ["added", "joined", "saw_notice"]
    assert joined.caller.actor.cluster_id == joined.cluster.id
    assert without_vote(group) == {joined.cluster.id}


def without_vote(group):
    with group.database.read() as session:
        return cluster_proposals.without_vote(session, group.sig.id)


def cluster_names(group):
    with group.database.read() as session:
        return [each.name for each in cluster_rows.active(session, group.sig.id)]


def test_a_cluster_that_is_listed_is_joined_and_not_added_again(group, secretariat):
    joined = group.join("UNEW", proposed=LITHUANIA | {"name": "ESTONIA!"})

    assert (joined.cluster.id, joined.has_proposed) == (group.estonia.id, False)
    assert group.messages() == []


def test_the_chairs_own_cluster_needs_no_confirmation(group, chair):
    joined = group.join("UCHAIR", proposed=LITHUANIA)

    assert joined.caller.actor.cluster_id == joined.cluster.id
    assert (without_vote(group), group.messages()) == (set(), [])


def test_a_proposal_stored_by_an_earlier_release_adds_its_cluster(group, secretariat):
    newcomer = group.join("UNEW").caller
    proposed = ProposedCluster(name="Health Lithuania", country="LT")
    with group.database.begin() as session:
        cluster_proposals.store(
            session, group.sig.id, newcomer.person.id, proposed=proposed
        )

    accepted = decide(group, members.accept_cluster, secretariat)

    assert reload(group, newcomer).actor.cluster_id == accepted.cluster.id


def test_a_declined_cluster_goes_and_its_people_and_practices_stay(group, secretariat):
    first = group.join("UONE", proposed=LITHUANIA).caller
    second = group.join("UTWO", "2", proposed=LITHUANIA).caller
    idea = group.do(
        practices.share, first, nonce="n", idea=ShortFormAnswers(what="We call.")
    )

    decide(group, members.decline_cluster, secretariat)

    assert cluster_names(group) == ["Estonia", "Latvia"]
    for each in (reload(group, first), reload(group, second)):
        assert (each.actor.cluster_id, each.actor.role) == (None, Role.MEMBER)
    assert group.do(practices.read, first, practice_id=idea.id).cluster_id is None


def test_the_same_proposal_again_is_asked_once(group, secretariat):
    group.join("UNEW", proposed=LITHUANIA)
    group.join("UNEW", "other", proposed=LITHUANIA)

    assert len(group.messages("cluster_proposed")) == 2


@pytest.mark.parametrize(
    ("proposed", "field"),
    [
        (LITHUANIA | {"name": " "}, "name"),
        (LITHUANIA | {"country": "UK"}, "country"),
        (LITHUANIA | {"website": "ftp://x.example"}, "website"),
    ],
)
def test_what_is_no_cluster_stays_in_the_form(group, secretariat, proposed, field):
    with pytest.raises(InvalidInputError) as caught:
        group.join("UNEW", proposed=proposed)

    assert list(caught.value.fields) == [field]
    assert group.find("UNEW") is None
    assert group.messages() == []


def test_once_accepted_the_newcomer_speaks_for_it_and_hears_of_it(group, secretariat):
    newcomer = group.join("UNEW", proposed=LITHUANIA).caller

    first = decide(group, members.accept_cluster, secretariat)
    second = decide(group, members.accept_cluster, secretariat)

    assert first == second
    assert first.has_voice
    assert without_vote(group) == set()
    assert (first.cluster.name, first.cluster.country) == ("Health Lithuania", "LT")
    assert reload(group, newcomer).actor.cluster_id == first.cluster.id
    (told,) = group.messages("cluster_proposal_decided")
    assert told.recipient == "UNEW"
    assert news(group, "cluster_proposal_decided").has_voice
    assert news(group, "cluster_proposed") is None
    assert news(group, "cluster_proposal_refresh").decided_by == secretariat.person
    with group.database.read() as session:
        names = [c.name for c in cluster_rows.clusters(session, group.sig.id)]
    assert names == ["Estonia", "Latvia", "Health Lithuania"]


def test_a_question_is_brought_up_to_date_where_it_stands(group, secretariat):
    group.join("UNEW", proposed=LITHUANIA)
    decide(group, members.accept_cluster, secretariat)

    for row in group.messages("cluster_proposal_refresh"):
        with group.database.read() as session:
            message = by_key(session, row.key)
        asked = members.question_of(group.database, message)
        assert (asked.kind, asked.recipient) == ("cluster_proposed", row.recipient)


def test_one_of_two_with_the_same_proposal_becomes_alternate(group, secretariat):
    first = group.join("UONE", proposed=LITHUANIA).caller
    second = group.join("UTWO", "2", proposed=LITHUANIA | {"name": "health lithuania"})

    news = decide(group, members.accept_cluster, secretariat)

    assert reload(group, first).actor.role is Role.MEMBER
    assert reload(group, second.caller).actor.role is Role.ALTERNATE
    assert news.cluster.id == reload(group, first).actor.cluster_id


def test_after_a_no_another_cluster_can_be_proposed(group, secretariat):
    group.join("UNEW", proposed=LITHUANIA)

    news_of_no = decide(group, members.decline_cluster, secretariat)
    decide(group, members.decline_cluster, secretariat)
    group.join("UNEW", "2", proposed=LITHUANIA | {"name": "Vilnius valley"})

    assert news_of_no.cluster is None
    assert cluster_names(group) == ["Estonia", "Latvia", "Vilnius valley"]
    assert len(group.messages("cluster_proposal_decided")) == 1
    assert len(group.messages("cluster_proposed")) == 4
    with pytest.raises(
        StaleVersionError, match="Please use the latest message about it"
    ):
        decide(group, members.accept_cluster, secretariat)
    accepted = decide(group, members.accept_cluster, secretariat, version=3)
    assert accepted.cluster.name == "Vilnius valley"


def test_a_yes_after_a_no_and_a_no_after_a_yes_change_nothing(group, secretariat):
    group.join("UONE", proposed=LITHUANIA)
    group.join("UTWO", "2", proposed=LITHUANIA | {"name": "Vilnius valley"})
    decide(group, members.decline_cluster, secretariat, 1)
    decide(group, members.accept_cluster, secretariat, 2)

    with pytest.raises(
        InvalidTransitionError,
        match="Health Lithuania has already been declined, so nothing has changed",
    ):
        decide(group, members.accept_cluster, secretariat, 1)
    with pytest.raises(
        InvalidTransitionError,
        match="Vilnius valley has already been confirmed, so nothing has changed",
    ):
        decide(group, members.decline_cluster, secretariat, 2)


def test_only_those_who_lead_this_group_decide(group, secretariat, database):
    member = group.add(Role.EDITOR, "UEDIT")
    other = Group(database, channel="COTHER").add(Role.CHAIR, "UELSE")
    group.join("UNEW", proposed=LITHUANIA)

    for use_case in (members.accept_cluster, members.decline_cluster):
        with pytest.raises(NotAllowedError):
            decide(group, use_case, member)
        with pytest.raises(NotFoundError):
            decide(group, use_case, other)


def test_without_secretariat_and_chair_the_vice_chair_is_asked(group):
    group.add(Role.VICE_CHAIR, "UVICE")
    group.join("UNEW", proposed=LITHUANIA)

    assert question(group, "UVICE").kind == "cluster_proposed"


def test_whoever_chose_another_cluster_meanwhile_keeps_it(group, secretariat, chair):
    group.join("UNEW", proposed=LITHUANIA)
    group.change(chair, "UNEW", Role.MEMBER, group.latvia, version=1)

    news = decide(group, members.accept_cluster, secretariat)

    assert not news.has_voice
    assert group.find("UNEW").actor.cluster_id == group.latvia.id
