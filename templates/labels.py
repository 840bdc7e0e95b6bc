"""Words for the slugs of the domain, the same in Slack and in the paper."""

from collections.abc import Mapping

from bot.domain.permissions import Role
from bot.domain.practices import (
    STATUS_WORDS,
    EvidenceLevel,
    Label,
    PracticeType,
    Scope,
    Stage,
    TransferReadiness,
)

STAGES = {each: each.word for each in Stage}
# Templates read these two by name: ours, and those that groups wrote after them.
EVIDENCE_LEVELS = {each: each.word for each in EvidenceLevel}
TRANSFER_READINESS = {each: each.word for each in TransferReadiness}
STATUSES = STATUS_WORDS
SCOPES = {each: each.word for each in Scope}
TYPES = {each: each.word for each in PracticeType}
# The nine levels of the European Commission's General Annexes, in short.
TRL: Mapping[int, str] = {
    1: "1: basic principles observed",
    2: "2: concept formulated",
    3: "3: proof of concept",
    4: "4: validated in the laboratory",
    5: "5: validated in a relevant environment",
    6: "6: demonstrated in a relevant environment",
    7: "7: prototype in an operational environment",
    8: "8: complete and qualified",
    9: "9: proven in operation",
}
ROLES: Mapping[str, str] = {
    Role.CHAIR: "Chair",
    Role.VICE_CHAIR: "Vice chair",
    Role.SECRETARIAT: "Secretariat",
    Role.EDITOR: "Editor",
    Role.REVIEWER: "Reviewer",
    Role.MEMBER: "Member",
    Role.ALTERNATE: "Alternate",
    Role.OBSERVER: "Observer",
    Role.EXTERNAL: "External",
}
LICENCES: Mapping[str, str] = {
    "CC-BY-4.0": "CC BY 4.0",
    "CC-BY-SA-4.0": "CC BY-SA 4.0",
    "CC0-1.0": "CC0 1.0",
}

ACCEPTED_AS = {each: each.word for each in Label}
