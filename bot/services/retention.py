"""Nothing is kept for longer than needed: what is over goes, and so can a group."""

from collections.abc import Mapping
from datetime import datetime, timedelta

from bot.domain.clock import Clock
from bot.domain.externals import LEADERS
from bot.domain.outbox import MessageKind
from bot.domain.permissions import Role
from bot.domain.privacy import Keeping, Period
from bot.domain.sigs import Sig
from bot.services.privacy import forget
from bot.services.work import Work
from storage import inbound, members, sigs
from storage.database import Database
from storage.privacy import erasing

Over = Mapping[Sig, Mapping[Period, int]]


def over(db: Database, clock: Clock, keeping: Keeping) -> Over:
    """Return how much of each group has been kept long enough."""
    with db.read() as session:
        return {
            sig: {
                period: erasing.count_over(session, sig.id, period, before)
                for period, before in _limits(keeping, clock()).items()
            }
            for sig in sigs.all_sigs(session)
        }


def sweep(db: Database, clock: Clock, keeping: Keeping) -> Over:
    """Delete that, and return what it was."""
    found, limits = over(db, clock, keeping), _limits(keeping, clock())
    for sig, counts in found.items():
        if total := sum(counts.values()):
            with db.begin() as session:
                work = Work(
                    session=session, sig=sigs.lock(session, sig.id), now=clock()
                )
                _delete(work, limits)
                _tell(work, total)
    return found


def rows_of(db: Database, sig: Sig) -> Mapping[str, int]:
    """Return how many rows a group has in each table."""
    with db.read() as session:
        return erasing.of_group(session, sig.id)


def erase_group(db: Database, sig: Sig) -> None:
    """Delete a group with everything that belongs to it."""
    with db.begin() as session:
        sigs.lock(session, sig.id)
        erasing.erase_group(session, sig.id)
    db.compact()


def _limits(keeping: Keeping, now: datetime) -> Mapping[Period, datetime]:
    return {each: now - timedelta(days) for each, days in keeping.days.items() if days}


def _delete(work: Work, limits: Mapping[Period, datetime]) -> None:
    for period, before in limits.items():
        erasing.delete_over(work.session, work.sig.id, period, before)
    if Period.LOG in limits:
        inbound.forget_before(work.session, limits[Period.LOG])
    if Period.FORMER in limits:
        for each in erasing.gone(work.session, work.sig.id, limits[Period.FORMER]):
            forget(work, members.person(work.session, each))


def _tell(work: Work, total: int) -> None:
    """Tell the secretariat, else the chair; once in a month."""
    sig = work.sig
    if reader := members.first_with(work.session, sig.id, [Role.SECRETARIAT], LEADERS):
        key = f"retention:{sig.id}:{work.today:%Y-%m}"
        due = sig.when_awake(work.now, reader.zone)
        work.send(MessageKind.RETENTION, total, to=reader.user_id, key=key, due=due)
