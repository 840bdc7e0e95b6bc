"""The register of funding schemes."""

from bot.domain.permissions import Permission
from bot.domain.registers.typed import ENDS_FIRST, Typed
from bot.domain.schemes import Scheme
from bot.services.registers import Register
from bot.services.work import Asked
from storage import schemes as rows


def _in_order(_: Asked, form: Typed, scheme: Scheme) -> Scheme:
    if scheme.starts_on and scheme.ends_on and scheme.ends_on < scheme.starts_on:
        form.complain("ends_on", ENDS_FIRST)
    return scheme


REGISTER = Register(
    rows=rows.ROWS,
    blank=Scheme(slug="", name=""),
    manage=Permission.MANAGE_SCHEMES,
    also=_in_order,
)
