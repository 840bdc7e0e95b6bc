"""The annual report, for members and the administrator."""

from dataclasses import replace

from bot.domain.common.clock import Clock
from bot.domain.common.permissions import Permission
from bot.domain.common.personal_data.privacy import full_names
from bot.domain.group.models import Sig
from bot.domain.overview.reports import YearReport, build_report, parse_year
from bot.domain.practices.images import LOGO
from bot.domain.whitepaper.assembly import assemble
from bot.domain.whitepaper.document import Document
from bot.services.group.owners import SlackNames
from bot.services.group.unit_of_work import UnitOfWork, UserUnitOfWork, query
from bot.services.surveys import views_of
from storage import surveys as survey_rows
from storage.common.database import Database
from storage.group import sigs as sig_rows
from storage.overview import reports as report_rows
from storage.practices import images as image_rows
from storage.whitepaper import papers as paper_rows


@query(Permission.READ_STATUS)
def read(
    work: UserUnitOfWork, *, year: str = "", names: SlackNames | None = None
) -> YearReport:
    """Return the report for the year entered, or the current year."""
    return _load_report(work, year, names or {})


def read_for(db: Database, clock: Clock, *, sig: Sig, year: str = "") -> YearReport:
    """Return a year's report without a permission check, for the command line.

    Raises:
        NotFoundError: The group does not exist.
        InvalidInputError: The year is invalid or in the future.
    """
    with db.read() as session:
        return _load_report(UnitOfWork(session=session, sig=sig, now=clock()), year, {})


def _load_report(work: UnitOfWork, year: str, names: SlackNames) -> YearReport:
    number = parse_year(year, work.today)
    records = report_rows.records(work.session, sig_rows.get(work.session, work.sig.id))
    # If the bot is not running, past meetings have not been marked as held.
    meetings = tuple(meeting.at(work.now) for meeting in records.meetings)
    records = replace(
        records,
        meetings=meetings,
        surveys=views_of(work, survey_rows.list_surveys(work.session, work.sig.id)),
        paper=_load_paper(work),
        member_names={*names.values(), *_stored_names(work)},
    )
    return build_report(records, number, today=work.today)


def _stored_names(work: UnitOfWork) -> list[str]:
    people = [member.person for member in work.roster()]
    entered = [person.display_name for person in people if not person.key]
    # An imported person's name may be only a role, such as Secretariat.
    imported = [person.display_name for person in people if person.key]
    return entered + full_names(imported, common=[work.sig.name])


def _load_paper(work: UnitOfWork) -> Document:
    snapshot = paper_rows.snapshot(work.session, work.sig.id, with_pictures=False)
    logo = image_rows.get_by_names(work.session, work.sig.id, [LOGO])
    return assemble(replace(snapshot, pictures=logo), as_of=work.today)
