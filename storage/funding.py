"""Funding schemes of a group."""

from bot.domain.funding import FundingScheme
from storage.group.registers import RegisterTable
from storage.tables import SchemeRow

ROWS = RegisterTable(FundingScheme, SchemeRow, "scheme")
