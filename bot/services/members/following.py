"""What follows when the people of a group change.

A week before an external's access ends, whoever answers for them hears of it. When
somebody leaves, those who lead the group are asked who does their work now.
"""

from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from datetime import date, datetime

from sqlmodel import Session

from bot.domain.externals import LEADERS, warned, warning_due
from bot.domain.members import Guest, Member
from bot.domain.outbox import Message, MessageKind, MessageState
from bot.domain.permissions import Role
from bot.domain.sigs import Sig
from bot.services.members import people
from bot.services.members.people import Group
from bot.services.told import tells
from bot.services.work import Work
from storage import actions as action_rows
from storage import externals as external_rows
from storage import members as member_rows
from storage.planning import let_wait, still_waiting

# Somebody heard of it already, or is about to.
_BEGUN = (MessageState.CLAIMED, MessageState.SENT, MessageState.MISSED)


def note(work: Work, verb: str, person_id: int) -> None:
    """Note what was done to somebody's place, and plan the warnings anew."""
    work.log(verb, "person", person_id)
    replan(work.session, work.sig, work.now)


def replan(session: Session, sig: Sig, now: datetime) -> None:
    """Plan the warnings of a group anew, after any change of its people.

    They are rows of the outbox that are due on that day: a restart loses nothing,
    and none is sent twice for the same last day, whoever gets it.
    """
    group, known = people.load(session, sig), external_rows.warnings(session, sig.id)
    begun = {_about(key) for key, state in known.items() if state in _BEGUN}
    wanted = [
        each
        for external in group.members
        for each in _warnings(group, external, known, now)
        if _about(each.key) not in begun
    ]
    waiting = still_waiting(session, sig.id, [MessageKind.EXTERNAL_ENDING])
    planned = [row for row in waiting if _about(row.key) not in begun]
    let_wait(session, wanted, planned, now=now)


@tells
def ending_for_message(work: Work, message: Message) -> Guest | None:
    """Return what a warning speaks of, or None when its reason is gone.

    It is gone when the last day is another one by now, or the external is no longer
    in the group.
    """
    entry = people.entry(work, message.object_id)
    holds = _last_day(entry.member) and _about(message.key) == _prefix(entry.member)
    return Guest(sig=work.sig, entry=entry) if holds else None


def _last_day(member: Member) -> date | None:
    is_external = member.place.role is Role.EXTERNAL
    return member.place.expires_on if is_external and member.is_active else None


def _warnings(
    group: Group, external: Member, known: Iterable[str], now: datetime
) -> Iterator[Message]:
    """Yield the warnings for one external, to each who is to hear of it.

    Nobody is warned of a last day that they have only just given.
    """
    last, prefix = _last_day(external), _prefix(external)
    if last is None or group.sig.end_of(last) <= now:
        return
    was_planned = any(key.startswith(prefix) for key in known)
    for reader in warned(group.members, external.place):
        due = warning_due(group.sig, reader, last)
        if due > now or was_planned:
            yield Message(
                key=f"{prefix}{reader.id}",
                kind=MessageKind.EXTERNAL_ENDING,
                sig_id=group.sig.id,
                object_id=external.person.id,
                recipient=str(reader.user_id),
                due_at=max(due, now),
                not_after=group.sig.end_of(last),
            )


def _prefix(external: Member) -> str:
    place = external.place
    return f"external:{place.sig_id}:{place.person_id}:{place.expires_on}:"


def _about(key: str) -> str:
    """Return the part of a key that says which last day of whom it is about."""
    return f"{key.rpartition(':')[0]}:"


def ask_for_owners(work: Work, reason: str) -> None:
    """Ask, once for each ``reason``, who takes what has no owner now; never guess."""
    for person in member_rows.members_with(work.session, work.sig.id, LEADERS):
        key = f"actions:{work.sig.id}:owners:{reason}:{person.user_id}"
        kind = MessageKind.ACTIONS_TO_ASSIGN
        work.send(kind, work.sig.id, to=person.user_id, key=key)


@contextmanager
def asking_for_owners(work: Work, reason: str) -> Iterator[None]:
    """Ask who takes what has an owner before a change, and none after it."""
    before = action_rows.unowned(work.session, work.sig.id)
    yield
    if action_rows.unowned(work.session, work.sig.id) - before:
        ask_for_owners(work, reason)


def owner_gone(work: Work, person_id: int) -> None:
    """Ask who takes over from a person who has left, where they had something open."""
    if action_rows.open_of(work.session, work.sig.id, person_id=person_id):
        ask_for_owners(work, f"person:{person_id}:{int(work.now.timestamp())}")
