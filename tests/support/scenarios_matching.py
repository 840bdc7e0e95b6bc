"""Helpers for scenario tests of offers and requests."""

from bot.domain.common.permissions import Role
from bot.domain.group.models import Membership
from storage.group import members, sigs
from storage.tables import SigRow

from support.factories_matching import add_two_clusters
from support.groups import TEAM
from support.slack.forms import messages_with

CHANNEL = "CSIG"
TEXT = "A hospital that tries our remote ECG service for six months"
MATCHING_TEXT = "Test beds for remote monitoring in two hospitals, nurses included"
MATCHES = "Matching offers and requests"


def seed_members(slack, convenor):
    """Return a member of each of two clusters, and a chair without a cluster."""
    with convenor.deps.db.begin() as session:
        sig = sigs.by_channel(session, TEAM, CHANNEL)
        # Otherwise quiet hours would delay the questions when tests run at night.
        row = session.get(SigRow, sig.id)
        row.quiet_until = row.quiet_from
        clusters = add_two_clusters(session, sig.id)
        for user, cluster_id in zip(("UMEMBER", "UOTHER"), clusters, strict=True):
            person = members.find_person(session, TEAM, user)
            members.set_membership(
                session,
                Membership(
                    sig_id=sig.id,
                    person_id=person.id,
                    role=Role.MEMBER,
                    cluster_id=cluster_id,
                ),
            )
    return tuple(slack.person(user) for user in ("UMEMBER", "UOTHER", "UCHAIR"))


def open_offer(slack, person):
    assert person.command("/sig", "offer", channel=CHANNEL).ok
    slack.wait_until(lambda: person.view is not None)


def create_offer(slack, person, kind, text, **values):
    def confirmations():
        return len(messages_with(person, CHANNEL, "Saved and open until"))

    before = confirmations()
    open_offer(slack, person)
    person.fill({"kind": kind, "theme": "telehealth", "text": text} | values)
    outcome = person.submit()
    assert outcome.errors == {}
    slack.wait_until(lambda: confirmations() > before)


def list_matches(slack, person):
    before = len(messages_with(person, CHANNEL, MATCHES))
    person.command("/sig", "match", channel=CHANNEL)
    slack.wait_until(lambda: len(messages_with(person, CHANNEL, MATCHES)) > before)
    return messages_with(person, CHANNEL, MATCHES)[-1]
