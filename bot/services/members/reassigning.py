"""When somebody leaves, those who lead the group are asked who does their work now."""

from collections.abc import Iterator
from contextlib import contextmanager

from bot.domain.externals import LEADERS
from bot.domain.outbox import MessageKind
from bot.services.work import Work
from storage import actions as rows
from storage import members as member_rows


def ask_for_owners(work: Work, reason: str) -> None:
    """Ask, once for each ``reason``, who takes what has no owner now; never guess."""
    for person in member_rows.members_with(work.session, work.sig.id, LEADERS):
        key = f"actions:{work.sig.id}:owners:{reason}:{person.user_id}"
        kind = MessageKind.ACTIONS_TO_ASSIGN
        work.send(kind, work.sig.id, to=person.user_id, key=key)


@contextmanager
def asking_for_owners(work: Work, reason: str) -> Iterator[None]:
    """Ask who takes what has an owner before a change, and none after it."""
    before = rows.unowned(work.session, work.sig.id)
    yield
    if rows.unowned(work.session, work.sig.id) - before:
        ask_for_owners(work, reason)


def owner_gone(work: Work, person_id: int) -> None:
    """Ask who takes over from a person who has left, where they had something open."""
    if rows.open_of(work.session, work.sig.id, person_id=person_id):
        ask_for_owners(work, f"person:{person_id}:{int(work.now.timestamp())}")
