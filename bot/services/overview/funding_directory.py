"""Reads the directory of funding schemes."""

from bot.domain.common.errors import NotFoundError
from bot.domain.common.permissions import Permission
from bot.domain.funding import FundingDirectory, sort_schemes
from bot.services.group.unit_of_work import UserUnitOfWork, query
from storage import funding as funding_rows
from storage.whitepaper import papers as paper_rows


@query(Permission.READ_GROUP)
def read(work: UserUnitOfWork) -> FundingDirectory:
    """Return today's directory.

    Raises:
        NotFoundError: The group has no schemes.
    """
    schemes = funding_rows.ROWS.all(work.session, work.sig.id)
    if not schemes:
        raise NotFoundError("There are no funding schemes at the moment.")
    paper = paper_rows.paper(work.session, work.sig.id)
    return FundingDirectory(
        group_name=work.sig.name,
        today=work.today,
        schemes=sort_schemes(schemes, work.today),
        accent=paper.accent if paper else None,
    )
