"""Who did what for the paper, in the terms of CRediT (ANSI/NISO Z39.104-2022).

The roles are counted from what people did and told by organisation: naming somebody
needs that person's consent. See https://credit.niso.org.
"""

from collections.abc import Collection
from dataclasses import dataclass

from bot.domain.permissions import Role
from bot.domain.records import Worded


class CreditRole(Worded):
    """The fourteen roles, in the order of the standard and as it spells them."""

    CONCEPTUALIZATION = "conceptualization", "Conceptualization"
    DATA_CURATION = "data_curation", "Data curation"
    FORMAL_ANALYSIS = "formal_analysis", "Formal analysis"
    FUNDING_ACQUISITION = "funding_acquisition", "Funding acquisition"
    INVESTIGATION = "investigation", "Investigation"
    METHODOLOGY = "methodology", "Methodology"
    PROJECT_ADMINISTRATION = "project_administration", "Project administration"
    RESOURCES = "resources", "Resources"
    SOFTWARE = "software", "Software"
    SUPERVISION = "supervision", "Supervision"
    VALIDATION = "validation", "Validation"
    VISUALIZATION = "visualization", "Visualization"
    WRITING_DRAFT = "writing_draft", "Writing \u2013 original draft"
    WRITING_EDITING = "writing_editing", "Writing \u2013 review & editing"


# Whoever submits a practice found it worth telling, and found out about it.
OF_A_PRACTICE = frozenset({CreditRole.CONCEPTUALIZATION, CreditRole.INVESTIGATION})
_OF_A_PLACE = {
    Role.CHAIR: CreditRole.SUPERVISION,
    Role.VICE_CHAIR: CreditRole.SUPERVISION,
    Role.SECRETARIAT: CreditRole.PROJECT_ADMINISTRATION,
}


@dataclass(frozen=True, slots=True, kw_only=True)
class Contributor:
    """What one person of the group did; nothing that is printed tells who it is.

    ``practices`` are the numbers of what they submitted. ``corrected`` are the roles
    that they, or an editor, chose instead of the counted ones; None: nobody did.
    ``version`` is that of the correction, 0 for none.
    """

    person_id: int
    role: Role
    cluster: str | None = None
    practices: frozenset[int] = frozenset()
    has_drafted: bool = False
    has_edited: bool = False
    has_reviewed: bool = False
    has_kept_minutes: bool = False
    corrected: frozenset[CreditRole] | None = None
    version: int = 0

    def counted(self, traced: Collection[int]) -> frozenset[CreditRole]:
        """Return the roles that follow from what they did.

        ``traced`` are the practices that the paper prints and says whose they are.
        """
        found = {
            CreditRole.WRITING_DRAFT: self.has_drafted,
            CreditRole.WRITING_EDITING: self.has_edited,
            CreditRole.VALIDATION: self.has_reviewed,
            CreditRole.PROJECT_ADMINISTRATION: self.has_kept_minutes,
        }
        roles = {role for role, is_theirs in found.items() if is_theirs}
        if self.role in _OF_A_PLACE:
            roles.add(_OF_A_PLACE[self.role])
        if not self.practices.isdisjoint(traced):
            roles |= OF_A_PRACTICE
        return frozenset(roles)

    def roles(self, traced: Collection[int]) -> frozenset[CreditRole]:
        """Return the roles as they were corrected, else as they are counted."""
        return self.counted(traced) if self.corrected is None else self.corrected


def in_order(roles: Collection[str]) -> tuple[CreditRole, ...]:
    """Return roles in the order of the standard."""
    return tuple(role for role in CreditRole if role in roles)


@dataclass(frozen=True, slots=True, kw_only=True)
class Crediting:
    """One person's roles: as they are counted, and as they stand now.

    ``refused`` are roles that were chosen and not kept, because somebody else had
    chosen others meanwhile; ``version`` is that of the choice, 0 for none.
    """

    person_id: int
    user_id: str
    counted: tuple[CreditRole, ...]
    roles: tuple[CreditRole, ...]
    is_own: bool
    version: int = 0
    refused: tuple[CreditRole, ...] | None = None
