"""Plans the private reminders of action items, once, whatever happens meanwhile.

What is planned are rows of the outbox, each with a key that names the action, the day
it is about and whom it is for. So planning again changes nothing, a restart loses
nothing, and an action that is due on another day gets new ones.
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
# What people read longer ago is not brought up to date any more.
_READ = timedelta(days=14)
_DAY = timedelta(days=1)
_REMINDER, _DIGEST = MessageKind.ACTION_REMINDER, MessageKind.ACTION_DIGEST


def replan(work: Work, numbers: Collection[int] | None = None) -> None:
    """Plan the reminders of the group's actions anew, after any change of them.

    Of the actions with these ``numbers``, or of all. What their owners have read
    already says then what is true now. Called in the transaction of the change;
    calling it again changes nothing.
    """
    members = work.roster()
    tasks = rows.tasks(work.session, work.sig.id, numbers=numbers)
    about = None if numbers is None else [each.id for each in tasks]
    carry_out(work.session, _reminders(work, tasks, members, about))
    if numbers is not None:
        _refresh(work, tasks, members)


def replan_digests(work: Work) -> None:
    """Plan the weekly summaries of a group anew, after somebody paused theirs."""
    carry_out(work.session, _digests(work, work.roster()))


def plan_all(db: Database, clock: Clock, only: Collection[Sig] = ()) -> None:
    """Plan for these groups, or all, what time alone brings: reminders, summaries.

    Writes only where something changes.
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
    # A day more: it may be tomorrow already where somebody lives, or still yesterday.
    last = work.today + rules.PLANNED_AHEAD + rules.REMINDED_BEFORE + _DAY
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
    """Plan a summary for each person; what it says is seen when it is sent."""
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
    """Let what the owners have read about actions say what is true now.

    Each change has a row of its own: one that waits already may be rendered before
    this change is saved.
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
