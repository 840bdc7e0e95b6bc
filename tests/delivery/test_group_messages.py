"""Group direct messages: opened, posted once, and looked up if delivery is unclear."""

from datetime import timedelta

import pytest

from bot.domain.common.outbox import MessageState
from bot.domain.common.permissions import Role
from bot.domain.matching import OfferKind
from bot.services import matching
from storage import matching as matching_rows

from support.factories_matching import make_offer_input, seed_two_clusters
from support.groups import add_caller, remove_membership
from support.outbox_worker import make_worker, message_state

pytestmark = pytest.mark.extended

PEOPLE = ("UNEED", "UHAS")


@pytest.fixture
def slack(slack):
    """Slack with two more users and the scopes for group messages."""
    workspace = slack.workspace
    for user in PEOPLE:
        workspace.add_user(id=user)
    slack.installation.scopes |= {"mpim:write", "mpim:history"}
    return slack


@pytest.fixture
def accepted(database, clock, worker):
    """An introduction that both accepted: group id, introduction id, person ids."""
    sig, one, other = seed_two_clusters(database)
    seeker = add_caller(database, sig, Role.MEMBER, "UNEED", cluster_id=one)
    provider = add_caller(database, sig, Role.MEMBER, "UHAS", cluster_id=other)
    add_caller(database, sig, Role.CHAIR, "UCHAIR")
    for caller, kind in ((seeker, OfferKind.NEED), (provider, OfferKind.OFFER)):
        matching.create_offer(
            database,
            clock,
            caller=caller,
            nonce=kind,
            values=make_offer_input(kind=kind, text="Test <beds> & @channel"),
        )
    (match,) = matching.list_matches(database, clock, caller=seeker)
    need_id = match.pair.need.id
    offer_id = match.pair.offer.id
    matching.propose(
        database, clock, caller=provider, need_id=need_id, offer_id=offer_id
    )
    worker.deliver_due()
    with database.read() as session:
        (introduction,) = matching_rows.introductions(session, sig.id).values()
    for caller in (seeker, provider):
        matching.answer(
            database, clock, caller=caller, introduction_id=introduction.id, yes=True
        )
    return (
        sig.id,
        introduction.id,
        {"UNEED": seeker.person.id, "UHAS": provider.person.id},
    )


def group_messages(slack):
    """Return the messages in the pair's group conversation."""
    channels = [c for c in slack.workspace.channels.values() if c.is_mpim]
    return [
        message for c in channels for message in slack.person("UNEED").messages(c.id)
    ]


def direct_messages(slack, user, words):
    return [m for m in slack.person(user).direct_messages() if words in m.text]


def introduction_state(database, introduction_id):
    return message_state(database, f"introduction:{introduction_id}:together")


def test_introduction_is_posted_once_and_mentions_both(
    slack, database, worker, accepted
):
    worker.deliver_due()
    worker.deliver_due()

    (message,) = group_messages(slack)
    text = message.blocks[0]["text"]["text"]
    assert "<@UNEED>" in text
    assert "<@UHAS>" in text
    assert "Test &lt;beds&gt; &amp; @\u200bchannel" in text
    assert introduction_state(database, accepted[1]) is MessageState.SENT
    assert direct_messages(slack, "UNEED", "You both agreed")


def test_lost_response_is_looked_up_in_conversation(
    slack, database, worker, accepted, clock
):
    slack.faults.lose_answer(method="chat.postMessage")

    worker.deliver_due()
    assert introduction_state(database, accepted[1]) is MessageState.CLAIMED
    clock.moment += timedelta(seconds=61)
    make_worker(slack, database, clock, "second").deliver_due()

    assert len(group_messages(slack)) == 1
    assert introduction_state(database, accepted[1]) is MessageState.SENT


@pytest.mark.parametrize("method", ["conversations.open", "chat.postMessage"])
def test_failed_post_is_retried_after_lookup(slack, worker, accepted, method):
    slack.faults.server_error(method=method)

    worker.deliver_due()
    assert group_messages(slack) == []
    worker.clock.moment += timedelta(seconds=61)
    worker.deliver_due()

    assert len(group_messages(slack)) == 1


def test_rate_limited_open_is_retried(slack, database, worker, accepted, clock):
    slack.faults.rate_limit(retry_after=30, method="conversations.open")

    worker.deliver_due()
    assert introduction_state(database, accepted[1]) is MessageState.PENDING
    clock.moment += timedelta(seconds=31)
    worker.deliver_due()

    assert len(group_messages(slack)) == 1


def test_missing_scope_falls_back_to_direct_messages(slack, database, worker, accepted):
    slack.installation.scopes.discard("mpim:write")

    worker.deliver_due()
    worker.deliver_due()

    assert group_messages(slack) == []
    assert len(direct_messages(slack, "UNEED", "<@UHAS>")) == 1
    assert len(direct_messages(slack, "UHAS", "<@UNEED>")) == 1
    assert introduction_state(database, accepted[1]) is MessageState.CANCELLED
    assert slack.person("UCHAIR").direct_messages() == []


def test_post_is_not_repeated_without_history_scope(
    slack, database, worker, accepted, clock
):
    slack.installation.scopes.discard("mpim:history")
    slack.faults.lose_answer(method="chat.postMessage")

    worker.deliver_due()
    clock.moment += timedelta(seconds=61)
    worker.deliver_due()

    assert len(group_messages(slack)) == 1
    assert len(direct_messages(slack, "UNEED", "<@UHAS>")) == 1


@pytest.mark.essential
def test_deactivated_account_is_reported(slack, database, worker, accepted):
    slack.workspace.users["UHAS"].deleted = True

    worker.deliver_due()

    (message,) = direct_messages(slack, "UNEED", "<@UHAS>")
    assert "one of the two accounts can't be reached" in message.text
    assert group_messages(slack) == []


def test_member_who_left_is_not_named(slack, database, worker, accepted):
    sig_id, _, people = accepted
    with database.begin() as session:
        remove_membership(session, sig_id, people["UHAS"])

    worker.deliver_due()

    assert group_messages(slack) == []
    assert direct_messages(slack, "UNEED", "UHAS") == []
    (message,) = direct_messages(slack, "UNEED", "the other person has since left")
    assert "Lisbon Health Cluster" in message.text
    assert direct_messages(slack, "UHAS", "You both agreed") == []


def test_two_workers_post_once(slack, database, worker, accepted, clock):
    for sender in (worker, make_worker(slack, database, clock, "second")):
        sender.deliver_due()

    assert len(group_messages(slack)) == 1
