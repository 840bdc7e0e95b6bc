"""Group direct messages: opened, posted once, and looked up if delivery is unclear."""

from datetime import timedelta

import pytest

from bot.domain.common.outbox import MessageState
from bot.domain.common.permissions import Role
from bot.domain.matching import OfferKind
from bot.services import matching
from storage import matching as matching_rows

from support.factories_matching import a_statement, two_clusters
from support.groups import a_caller, remove_membership
from support.outbox_worker import a_worker, state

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
    sig, one, other = two_clusters(database)
    seeker = a_caller(database, sig, Role.MEMBER, "UNEED", cluster_id=one)
    provider = a_caller(database, sig, Role.MEMBER, "UHAS", cluster_id=other)
    a_caller(database, sig, Role.CHAIR, "UCHAIR")
    for caller, kind in ((seeker, OfferKind.NEED), (provider, OfferKind.OFFER)):
        matching.state(
            database,
            clock,
            caller=caller,
            nonce=kind,
            values=a_statement(kind=kind, text="Test <beds> & @channel"),
        )
    (match,) = matching.matches(database, clock, caller=seeker)
    need_id, offer_id = match.pair.need.id, match.pair.offer.id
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


def together(slack):
    """Return the messages in the pair's group conversation."""
    channels = [c for c in slack.workspace.channels.values() if c.is_mpim]
    return [
        message for c in channels for message in slack.person("UNEED").messages(c.id)
    ]


def told(slack, user, words):
    return [m for m in slack.person(user).direct_messages() if words in m.text]


def of_introduction(database, introduction_id):
    return state(database, f"introduction:{introduction_id}:together")


def test_introduction_is_posted_once_and_mentions_both(
    slack, database, worker, accepted
):
    worker.deliver_due()
    worker.deliver_due()

    (message,) = together(slack)
    text = message.blocks[0]["text"]["text"]
    assert "<@UNEED>" in text
    assert "<@UHAS>" in text
    assert "Test &lt;beds&gt; &amp; @\u200bchannel" in text
    assert of_introduction(database, accepted[1]) is MessageState.SENT
    assert told(slack, "UNEED", "You both agreed")


def test_lost_response_is_looked_up_in_conversation(
    slack, database, worker, accepted, clock
):
    slack.faults.lose_answer(method="chat.postMessage")

    worker.deliver_due()
    assert of_introduction(database, accepted[1]) is MessageState.CLAIMED
    clock.moment += timedelta(seconds=61)
    a_worker(slack, database, clock, "second").deliver_due()

    assert len(together(slack)) == 1
    assert of_introduction(database, accepted[1]) is MessageState.SENT


@pytest.mark.parametrize("method", ["conversations.open", "chat.postMessage"])
def test_failed_post_is_retried_after_lookup(slack, worker, accepted, method):
    slack.faults.server_error(method=method)

    worker.deliver_due()
    assert together(slack) == []
    worker.clock.moment += timedelta(seconds=61)
    worker.deliver_due()

    assert len(together(slack)) == 1


def test_rate_limited_open_is_retried(slack, database, worker, accepted, clock):
    slack.faults.rate_limit(retry_after=30, method="conversations.open")

    worker.deliver_due()
    assert of_introduction(database, accepted[1]) is MessageState.PENDING
    clock.moment += timedelta(seconds=31)
    worker.deliver_due()

    assert len(together(slack)) == 1


def test_missing_scope_falls_back_to_direct_messages(slack, database, worker, accepted):
    slack.installation.scopes.discard("mpim:write")

    worker.deliver_due()
    worker.deliver_due()

    assert together(slack) == []
    assert len(told(slack, "UNEED", "<@UHAS>")) == 1
    assert len(told(slack, "UHAS", "<@UNEED>")) == 1
    assert of_introduction(database, accepted[1]) is MessageState.CANCELLED
    assert slack.person("UCHAIR").direct_messages() == []


def test_post_is_not_repeated_without_history_scope(
    slack, database, worker, accepted, clock
):
    slack.installation.scopes.discard("mpim:history")
    slack.faults.lose_answer(method="chat.postMessage")

    worker.deliver_due()
    clock.moment += timedelta(seconds=61)
    worker.deliver_due()

    assert len(together(slack)) == 1
    assert len(told(slack, "UNEED", "<@UHAS>")) == 1


def test_deactivated_account_is_reported(slack, database, worker, accepted):
    slack.workspace.users["UHAS"].deleted = True

    worker.deliver_due()

    (message,) = told(slack, "UNEED", "<@UHAS>")
    assert "one of the two accounts can't be reached" in message.text
    assert together(slack) == []


def test_member_who_left_is_not_named(slack, database, worker, accepted):
    sig_id, _, people = accepted
    with database.begin() as session:
        remove_membership(session, sig_id, people["UHAS"])

    worker.deliver_due()

    assert together(slack) == []
    assert told(slack, "UNEED", "UHAS") == []
    (message,) = told(slack, "UNEED", "the other person has since left")
    assert "Lisbon Health Cluster" in message.text
    assert told(slack, "UHAS", "You both agreed") == []


def test_two_workers_post_once(slack, database, worker, accepted, clock):
    for sender in (worker, a_worker(slack, database, clock, "second")):
        sender.deliver_due()

    assert len(together(slack)) == 1
