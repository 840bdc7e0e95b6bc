"""Plan action reminders and weekly digests as outbox rows.

Each row's key identifies the action, the date and the recipient. Replanning is
therefore idempotent, a restart loses nothing and a new due date gets new reminders.
"""

from collections.abc import Collection
from dataclasses import replace
from datetime import timedelta

from bot.domain.actions import reminders as rules
from bot.domain.actions.reminders import Task
from bot.domain.budget import WEEK
from bot.domain.clock import Clock
from bot.domain.members import Member
from bot.domain.outbox import MessageKind
from bot.domain.sigs import Sig
from bot.services.work import Work
from storage.actions import reminders as rows
from storage.database import Database
from storage.planning import Plan, carry_out
from storage.sigs import all_sigs

AGAIN = "|"
# Reminders older than this are no longer refreshed.
_READ = timedelta(days=14)
_DAY = timedelta(days=1)
_REMINDER, _DIGEST = MessageKind.ACTION_REMINDER, MessageKind.ACTION_DIGEST


def replan(work: Work, numbers: Collection[int] | None = None) -> None:
    """Replan the reminders of the actions with these ``numbers``, or of all actions.

    Reminders that were already delivered are refreshed. Call this in the transaction of
    the change; it is idempotent.
    """
    members = work.roster()
    tasks = rows.tasks(work.session, work.sig.id, numbers=numbers)
    about = None if numbers is None else [each.id for each in tasks]
    carry_out(work.session, _reminders(work, tasks, members, about))
    if numbers is not None:
        _refresh(work, tasks, members)


def replan_digests(work: Work) -> None:
    """Replan the group's weekly digests after someone pauses or resumes theirs."""
    carry_out(work.session, _digests(work, work.roster()))


def plan_all(db: Database, clock: Clock, only: Collection[Sig] = ()) -> None:
    """Plan upcoming reminders and digests for the given groups, or for all.

    Only opens a write transaction for groups where something changes.
    """
    now = clock()
    with db.read() as session:
        groups = [
            Work(session=session, sig=sig, now=now) for sig in only or all_sigs(session)
        ]
        changed = [work for work in groups if any(not p.is_empty for p in _plans(work))]
    for each in changed:
        with db.begin() as session:
            for plan in _plans(replace(each, session=session)):
                carry_out(session, plan)


def _plans(work: Work) -> tuple[Plan, Plan]:
    members = work.roster()
    # The margin covers a weekend, and members' local dates differing from the group's.
    last = work.today + rules.PLANNED_AHEAD + rules.REMINDED_BEFORE + 3 * _DAY
    tasks = rows.due_between(work.session, work.sig.id, work.today - _DAY, last)
    return _reminders(work, tasks, members), _digests(work, members)


def _reminders(
    work: Work,
    tasks: Collection[Task],
    members: Collection[Member],
    about: Collection[int] | None = None,
) -> Plan:
    kind, now = _REMINDER, work.now
    wanted = [
        due.message(kind, work.sig, task.id, member.person.user_id)
        for task in tasks
        for member in rules.owners(task, members)
        for due in rules.reminders(task, member, work.sig)
        if due.due_at <= now + rules.PLANNED_AHEAD and due.not_after > now
    ]
    return rows.plan(work.session, work.sig.id, wanted, kind=kind, about=about, now=now)


def _digests(work: Work, members: Collection[Member]) -> Plan:
    """Plan a digest for each member. Its content is loaded when it is sent."""
    sig, now = work.sig, work.now
    paused, kind = rows.pauses(work.session, sig.id), _DIGEST
    wanted = [
        due.message(kind, sig, member.person.id, member.person.user_id)
        for member in members
        if (due := rules.digest(member, sig, now))
        and not rules.is_paused(paused, member, sig, due.due_at)
    ]
    return rows.plan(work.session, sig.id, wanted, kind=kind, about=None, now=now)


def _refresh(work: Work, tasks: Collection[Task], members: Collection[Member]) -> None:
    """Enqueue refreshes of the reminders and digests that the owners have received.

    Each change gets its own row, because a pending one may be rendered before this
    change is committed.
    """
    group = work.session, work.sig.id
    for task in tasks:
        owners = [each.person.id for each in rules.owners(task, members)]
        for kind, about, age, refresh in (
            (_REMINDER, [task.id], _READ, MessageKind.ACTION_REMINDER_REFRESH),
            (_DIGEST, owners, WEEK, MessageKind.ACTION_DIGEST_REFRESH),
        ):
            for each in rows.told(*group, kind, about=about, since=work.now - age):
                key = f"{each.key}{AGAIN}{task.id}:{task.version}"
                work.send(refresh, each.object_id, to=each.recipient, key=key)
