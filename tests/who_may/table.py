"""The permission table: every use case needs an entry, or a test fails."""

from who_may import (
    table_actions,
    table_group,
    table_imports,
    table_matching,
    table_meetings,
    table_minutes,
    table_overview,
    table_polls,
    table_practices,
    table_privacy,
    table_recommendations,
    table_surveys,
    table_whitepaper,
)
from who_may.rules import Table

TABLE: Table = (
    table_group.RULES
    | table_practices.RULES
    | table_meetings.RULES
    | table_minutes.RULES
    | table_actions.RULES
    | table_polls.RULES
    | table_surveys.RULES
    | table_matching.RULES
    | table_recommendations.RULES
    | table_whitepaper.RULES
    | table_imports.RULES
    | table_privacy.RULES
    | table_overview.RULES
)
