"""The register of funding schemes."""

from bot.domain.common.form_input import ENDS_BEFORE_START, FormReader
from bot.domain.common.permissions import Permission
from bot.domain.funding import FundingScheme
from bot.services.group.registers import RegisterSpec
from bot.services.group.unit_of_work import UserUnitOfWork
from storage import funding as funding_rows


def _check_dates(
    _: UserUnitOfWork, form: FormReader, scheme: FundingScheme
) -> FundingScheme:
    if scheme.starts_on and scheme.ends_on and scheme.ends_on < scheme.starts_on:
        form.add_error("ends_on", ENDS_BEFORE_START)
    return scheme


REGISTER = RegisterSpec(
    rows=funding_rows.ROWS,
    blank=FundingScheme(slug="", name=""),
    manage=Permission.MANAGE_SCHEMES,
    read_extra=_check_dates,
)
