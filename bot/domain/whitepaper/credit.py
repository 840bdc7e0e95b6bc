"""Contributor roles for the paper, following CRediT (ANSI/NISO Z39.104-2022).

Roles are derived from people's activity and reported by organisation, because naming a
person needs their consent. See https://credit.niso.org.
"""

from collections.abc import Collection
from dataclasses import dataclass

from bot.domain.common.permissions import Role
from bot.domain.common.records import LabelledEnum


class CreditRole(LabelledEnum):
    """The fourteen roles, in the standard's order and spelling."""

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


# Submitting a practice means having selected and researched it.
PRACTICE_AUTHOR_ROLES = frozenset(
    {CreditRole.CONCEPTUALIZATION, CreditRole.INVESTIGATION}
)
_BY_GROUP_ROLE = {
    Role.CHAIR: CreditRole.SUPERVISION,
    Role.VICE_CHAIR: CreditRole.SUPERVISION,
    Role.SECRETARIAT: CreditRole.PROJECT_ADMINISTRATION,
}


@dataclass(frozen=True, slots=True, kw_only=True)
class Contributor:
    """One person's contributions; nothing printed identifies them.

    ``practices`` are the numbers of those they submitted. ``override`` replaces the
    derived roles, unless it is None. ``version`` is that of the override, or 0.
    """

    person_id: int
    role: Role
    cluster: str | None = None
    practices: frozenset[int] = frozenset()
    has_drafted: bool = False
    has_edited: bool = False
    has_reviewed: bool = False
    has_taken_minutes: bool = False
    override: frozenset[CreditRole] | None = None
    version: int = 0

    def derived_roles(self, attributed: Collection[int]) -> frozenset[CreditRole]:
        """Return the roles derived from the person's activity.

        ``attributed`` are the practices that are printed with attribution.
        """
        activity = {
            CreditRole.WRITING_DRAFT: self.has_drafted,
            CreditRole.WRITING_EDITING: self.has_edited,
            CreditRole.VALIDATION: self.has_reviewed,
            CreditRole.PROJECT_ADMINISTRATION: self.has_taken_minutes,
        }
        roles = {role for role, applies in activity.items() if applies}
        if self.role in _BY_GROUP_ROLE:
            roles.add(_BY_GROUP_ROLE[self.role])
        if not self.practices.isdisjoint(attributed):
            roles |= PRACTICE_AUTHOR_ROLES
        return frozenset(roles)

    def roles(self, attributed: Collection[int]) -> frozenset[CreditRole]:
        """Return the overridden roles if there are any, otherwise the derived ones."""
        return (
            self.derived_roles(attributed) if self.override is None else self.override
        )


def sort_roles(roles: Collection[str]) -> tuple[CreditRole, ...]:
    """Sort roles into the standard's order."""
    return tuple(role for role in CreditRole if role in roles)


@dataclass(frozen=True, slots=True, kw_only=True)
class ContributorRoles:
    """One person's derived and effective roles.

    ``unsaved`` is a selection that was not saved because someone else saved first.
    ``version`` is that of the override, or 0.
    """

    person_id: int
    user_id: str
    derived: tuple[CreditRole, ...]
    roles: tuple[CreditRole, ...]
    is_own: bool
    version: int = 0
    unsaved: tuple[CreditRole, ...] | None = None
