"""The figures of a year, for members and for the operator."""

from dataclasses import replace

from bot.domain.clock import Clock
from bot.domain.permissions import Permission
from bot.domain.reports import YearReport, count_year, read_year
from bot.domain.sigs import Sig
from bot.services.work import Asked, Work, reads
from storage import reports as rows
from storage import sigs as sig_rows
from storage.database import Database


@reads(Permission.READ_STATUS)
def read(work: Asked, *, year: str = "") -> YearReport:
    """Return the figures of a year, as it was typed; of the present one without."""
    return _counted(work, year)


def read_for(db: Database, clock: Clock, *, sig: Sig, year: str = "") -> YearReport:
    """Return the figures of a year, for the operator.

    Raises:
        NotFoundError: there is no such group.
        InvalidInputError: that is no year, or not yet.
    """
    with db.read() as session:
        return _counted(Work(session=session, sig=sig, now=clock()), year)


def _counted(work: Work, year: str) -> YearReport:
    wanted = read_year(year, work.today)
    records = rows.records(work.session, sig_rows.get(work.session, work.sig.id))
    # Where no bot is running, nothing has marked past meetings as held.
    meetings = tuple(each.at(work.now) for each in records.meetings)
    return count_year(replace(records, meetings=meetings), wanted, today=work.today)
