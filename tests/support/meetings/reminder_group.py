"""A group with action items, for testing reminders as time passes."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta

from sqlmodel import select

from bot.domain.actions import ActionItem
from bot.domain.common.outbox import MessageState
from bot.domain.common.permissions import Role
from bot.domain.group.models import Membership, Person, Sig
from bot.features.registry import RENDERERS, UPDATES
from bot.services.actions import jobs as action_jobs
from bot.services.group.unit_of_work import UnitOfWork
from storage.actions import records as actions
from storage.common import outbox
from storage.group import members, sigs
from storage.group.directory import directory
from storage.tables import OutboxRow

from support.groups import TEAM, ensure_cluster

CHANNEL = "CSIG"
# A Wednesday; the next digest is due on Monday 23 November at 8:00 UTC.
START = datetime(2026, 11, 18, 12, tzinfo=UTC)
MONDAY = datetime(2026, 11, 23, 8, tzinfo=UTC)
LEASE = timedelta(seconds=60)
WORKER = "postman"


def add_group(database, name="Group", channel=CHANNEL):
    with database.begin() as session:
        sig = sigs.add(session, Sig(name=name))
        return sigs.bind(session, sig.id, team_id=TEAM, channel_id=channel)


def add_member(database, sig, user_id, role=Role.MEMBER, country=None, **terms):
    """Add a member and return their key."""
    zone = terms.pop("zone", "Europe/Brussels")
    cluster_id = ensure_cluster(database, sig.id, country) if country else None
    with database.begin() as session:
        new = Person(team_id=TEAM, user_id=user_id, zone=zone)
        person = members.add_person(session, new)
        membership = Membership(
            sig_id=sig.id,
            person_id=person.id,
            role=role,
            cluster_id=cluster_id,
            **terms,
        )
        members.set_membership(session, membership)
        return directory(session, sig.id).people[person.id]


def update_person(database, user_id, **changes):
    """Change a person's time zone or whether their account is active."""
    with database.begin() as session:
        person = members.find_person(session, TEAM, user_id)
        members.save_person(session, replace(person, **changes))


def add_action(database, sig, owner=None, due_on=None, *, now=START, **changes):
    """Record an action and schedule its reminders."""
    title = changes.pop("title", "Send the figures")
    new = ActionItem(number=0, title=title, owner=owner, due_on=due_on, **changes)
    with database.begin() as session:
        added = actions.add(session, sig.id, new)
        action_jobs.replan(
            UnitOfWork(session=session, sig=sig, now=now), [added.number]
        )
    return added


def change(database, sig, action, *, now=START, **changes):
    """Update an action."""
    with database.begin() as session:
        stored = actions.find(session, sig.id, action.number)
        changed = actions.change(session, sig.id, replace(stored, **changes))
        action_jobs.replan(
            UnitOfWork(session=session, sig=sig, now=now), [action.number]
        )
    return changed


def deliver(database, now, *, dies=False):
    """Deliver the due messages to in-memory inboxes, as the worker would.

    With ``dies`` the worker is killed after sending the first message, before recording
    it as sent.
    """
    sent = []
    while True:
        with database.begin() as session:
            message = outbox.claim(session, now, LEASE, WORKER)
        if message is None:
            return sent
        if message.kind in UPDATES and UPDATES[message.kind](database, message) is None:
            raise AssertionError(message)
        post = RENDERERS[message.kind](database, message)
        is_over = message.not_after is not None and message.not_after < now
        if post is not None and not is_over:
            sent.append((message.recipient, post))
        if dies:
            return sent
        with database.begin() as session:
            if post is None or is_over:
                state = MessageState.MISSED if post else MessageState.CANCELLED
                outbox.finish(session, message, state=state, worker=WORKER, reason="")
            else:
                outbox.confirm(
                    session, message, worker=WORKER, ts="1", channel_id="D1", now=now
                )


def run_between(database, since, until, *, step=timedelta(hours=12)):
    """Advance time with the bot running; return what was sent and when.

    Starting at noon, it checks at noon and at midnight.
    """
    sent = []
    now = since
    while now <= until:
        action_jobs.plan_all(database, lambda now=now: now)
        sent += [(f"{now:%F %R}", *delivery) for delivery in deliver(database, now)]
        now += step
    return sent


def outbox_rows(database):
    with database.read() as session:
        rows = session.exec(select(OutboxRow).order_by(OutboxRow.key))
        return [
            (row.key, row.recipient, row.state, row.due_at, row.not_after)
            for row in rows
        ]


def planned(database, kind="action"):
    """Return the recipient and due time of each pending message of a kind."""
    return [
        (recipient, f"{due_at:%F %R}")
        for key, recipient, state, due_at, _ in outbox_rows(database)
        if state is MessageState.PENDING and key.startswith(kind)
    ]


def text_of(post):
    """Return all the text of a post, including its blocks."""
    texts = [post.text]
    for block in post.blocks:
        content = getattr(block, "text", None)
        texts.append(content.text if content else "")
    return "\n".join(texts)
