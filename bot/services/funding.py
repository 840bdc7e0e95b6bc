"""The register of funding schemes."""

from bot.domain.common.form_input import ENDS_BEFORE_START, FormReader
from bot.domain.common.permissions import Permission
from bot.domain.funding import FundingScheme, SchemeCard, sort_schemes
from bot.services.group.registers import RegisterSpec
from bot.services.group.unit_of_work import UserUnitOfWork
from storage import funding as funding_rows


def _check_dates(
    _: UserUnitOfWork, form: FormReader, scheme: FundingScheme
) -> FundingScheme:
    if scheme.starts_on and scheme.ends_on and scheme.ends_on < scheme.starts_on:
        form.add_error("ends_on", ENDS_BEFORE_START)
    return scheme


def _cards(work: UserUnitOfWork) -> list[SchemeCard]:
    schemes = funding_rows.ROWS.all(work.session, work.sig.id)
    may_manage = work.may(Permission.MANAGE_SCHEMES)
    return [
        SchemeCard(record=scheme, today=work.today, may_manage=may_manage)
        for scheme in sort_schemes(schemes, work.today)
    ]


REGISTER = RegisterSpec(
    rows=funding_rows.ROWS,
    blank=FundingScheme(slug="", name=""),
    manage=Permission.MANAGE_SCHEMES,
    read_extra=_check_dates,
    cards=_cards,
)
