"""Funding schemes of a group."""

from bot.domain.schemes import Scheme
from storage.registers import Rows
from storage.tables import SchemeRow

ROWS = Rows(Scheme, SchemeRow, "scheme")
