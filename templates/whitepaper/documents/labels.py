"""What groups' own templates see as ``labels``; these names are fixed."""

from bot.domain.practices.content import LABELS as PARTS
from templates.group.labels import LICENCES, ROLES
from templates.practices.labels import (
    ACCEPTED_AS,
    EVIDENCE_LEVELS,
    SCOPES,
    STAGES,
    STATUSES,
    TRANSFER_READINESS,
    TRL,
    TYPES,
    country,
    flag,
)
