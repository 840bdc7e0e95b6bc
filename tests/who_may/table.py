"""The permission table: every use case needs an entry, or a test fails."""

from who_may.rules import Table
from who_may.table_actions import ACTIONS, RECORDING
from who_may.table_group import GROUP, MEMBERS, REGISTERS
from who_may.table_matching import MATCHING
from who_may.table_meetings import AGENDAS, CALENDARS, MEETINGS
from who_may.table_minutes import MINUTES
from who_may.table_overview import DELIVERY, DIGESTS, HOME
from who_may.table_own import OWN
from who_may.table_polls import POLLS
from who_may.table_practices import READING, REVIEWING, WRITING
from who_may.table_recommendations import RECOMMENDATIONS
from who_may.table_surveys import SURVEYS
from who_may.table_whitepaper import (
    COVERAGE,
    EDITIONS,
    PAPER_EXPORTS,
    PAPER_IMPORTS,
    PAPER_WRITING,
)

TABLE: Table = (
    MEMBERS
    | REGISTERS
    | GROUP
    | READING
    | WRITING
    | REVIEWING
    | MATCHING
    | DELIVERY
    | MINUTES
    | AGENDAS
    | POLLS
    | SURVEYS
    | PAPER_WRITING
    | CALENDARS
    | MEETINGS
    | ACTIONS
    | RECORDING
    | DIGESTS
    | PAPER_IMPORTS
    | PAPER_EXPORTS
    | HOME
    | OWN
    | EDITIONS
    | COVERAGE
    | RECOMMENDATIONS
)
