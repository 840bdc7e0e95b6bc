"""Small groups in a real database, ready for a test."""

from dataclasses import replace

from bot.domain.common.outbox import MessageKind, OutboxMessage
from bot.domain.common.permissions import Role
from bot.domain.common.personal_data.privacy import NOTICE_VERSION
from bot.domain.group.clusters import Cluster
from bot.domain.group.models import Membership, Person, Sig
from bot.services import exchange
from bot.services.group.members import Caller
from storage.common import outbox
from storage.common.database import open_database
from storage.group import clusters, members, sigs
from storage.practices import records as practices
from storage.tables import MembershipRow

from support.databases import database_cache
from support.exchange.exchange_files import CORPUS
from support.factories import NOW, make_content, make_practice

TEAM = "T0PLAYGROUND"


def add_submitted_practice(database, *, channel, chair):
    """Store a group with a chair who has submitted P-1."""
    with database.begin() as session:
        sig = sigs.add(session, Sig(name="Group"))
        sigs.bind(session, sig.id, team_id=TEAM, channel_id=channel)
        person = members.add_person(session, Person(team_id=TEAM, user_id=chair))
        membership = Membership(sig_id=sig.id, person_id=person.id, role=Role.CHAIR)
        members.set_membership(session, membership)
        draft = make_practice(
            id=0,
            sig_id=sig.id,
            number=None,
            status="draft",
            content=make_content(themes=()),
            consent=None,
            author_id=person.id,
        )
        draft = practices.add_draft(session, draft, "nonce")
        return practices.submit(session, draft.submit(1, NOW), "nonce")


def onboard(database, channel, *user_ids, team=TEAM):
    """Add members to the channel's group who have already seen the privacy notice."""
    with database.begin() as session:
        sig = sigs.by_channel(session, team, channel)
        if sig is None:
            return
        for user_id in user_ids:
            existing = members.find_person(session, team, user_id)
            person = existing or members.add_person(
                session, Person(team_id=team, user_id=user_id)
            )
            notice = {"notice_version": NOTICE_VERSION, "notice_seen_at": NOW}
            members.save_person(session, replace(person, **notice))
            if members.any_membership(session, sig.id, person.id) is None:
                membership = Membership(
                    sig_id=sig.id, person_id=person.id, role=Role.MEMBER
                )
                members.set_membership(session, membership)


def enqueue(database, practice, key="first", *, recipient, due_at=NOW, **changes):
    """Put a message about the practice into the outbox."""
    message = OutboxMessage(
        key=key,
        kind=changes.pop("kind", MessageKind.PRACTICE_SUBMITTED),
        sig_id=practice.sig_id,
        object_id=practice.id,
        recipient=recipient,
        due_at=due_at,
        **changes,
    )
    with database.begin() as session:
        outbox.enqueue(session, message)


def import_sample_group(database):
    """Import the 2021 sample group and return it."""

    def fill():
        return exchange.import_file(database, lambda: NOW, CORPUS).sig

    return database_cache.populate_cached(database, "the sample group", fill)


def import_sample_group_at(url):
    """Import the sample group into the database that a bot will start with."""
    database = open_database(url)
    import_sample_group(database)
    database.close()


def add_caller(database, sig, role, user="UCALLER", **fields):
    """Add a member to a group and return them as a caller."""
    with database.begin() as session:
        person = members.add_person(session, Person(team_id=TEAM, user_id=user))
        members.set_membership(
            session, Membership(sig_id=sig.id, person_id=person.id, role=role, **fields)
        )
        actor = members.actor(session, sig.id, person.id)
    return Caller(sig=sig, person=person, actor=actor)


def ensure_cluster(database, sig_id, country):
    """Get or create a country's cluster and return its id."""
    with database.begin() as session:
        for cluster in clusters.clusters(session, sig_id):
            if cluster.country == country:
                return cluster.id
        new = Cluster(
            key=f"cl-{country.lower()}", name=f"Cluster {country}", country=country
        )
        return clusters.add_cluster(session, sig_id, new).id


def assign_role(database, channel, user_id, role, country=None, *, team=TEAM):
    """Give someone a role in the channel's group and a cluster to represent."""
    onboard(database, channel, user_id, team=team)
    with database.read() as session:
        sig = sigs.by_channel(session, team, channel)
    cluster_id = ensure_cluster(database, sig.id, country) if country else None
    with database.begin() as session:
        person = members.find_person(session, team, user_id)
        membership = Membership(
            sig_id=sig.id, person_id=person.id, role=role, cluster_id=cluster_id
        )
        members.set_membership(session, membership)


def remove_membership(session, sig_id, person_id):
    """Remove a membership, as when someone leaves the group."""
    session.delete(session.get_one(MembershipRow, (sig_id, person_id)))
    session.flush()
