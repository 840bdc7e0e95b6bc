"""Use cases for viewing and overriding contributors' roles in the paper."""

from collections.abc import Collection
from dataclasses import replace

from bot.domain.common.errors import StaleVersionError
from bot.domain.common.permissions import Permission
from bot.domain.group.members import mentioned_user
from bot.domain.practices import Attribution
from bot.domain.whitepaper.credit import ContributorRoles, sort_roles
from bot.domain.whitepaper.selection import attribution, printable
from bot.services.group.unit_of_work import UserUnitOfWork, command, query
from storage.common.queries import first_or_raise
from storage.group import members as member_rows
from storage.practices.summaries import list_summaries
from storage.whitepaper import arrangement as arrangement_rows
from storage.whitepaper import credit as credit_rows

_UNKNOWN_PERSON = (
    "I can't find that person in this group. Please mention them as @name."
)


@query(Permission.READ_WHITEPAPER)
def roles_form_data(work: UserUnitOfWork, *, text: str = "") -> ContributorRoles:
    """Return a person's roles for the modal, by default the caller's own."""
    if not text.strip():
        return _authorised_roles(work, work.caller.person.id)
    account = mentioned_user(text.strip()) or ""
    members = member_rows.in_group(work.session, work.sig.id, user_id=account)
    return _authorised_roles(work, first_or_raise(members, _UNKNOWN_PERSON).id)


@command(Permission.READ_WHITEPAPER)
def save_roles(
    work: UserUnitOfWork, *, person_id: int, version: int, chosen: Collection[str]
) -> ContributorRoles:
    """Save a role selection; one equal to the derived roles clears the override.

    If someone else has saved since ``version``, their selection stays and the result
    has both.
    """
    current = _authorised_roles(work, person_id)
    roles = sort_roles(chosen)
    try:
        credit_rows.save_override(
            work.session,
            work.sig.id,
            person_id,
            version=version,
            roles=None if roles == current.derived else roles,
            by=work.caller.person.id,
            now=work.now,
        )
    except StaleVersionError:
        latest = _load_roles(work, person_id)
        # The same modal may be submitted twice.
        return latest if latest.roles == roles else replace(latest, unsaved=roles)
    work.audit("credited", "person", person_id)
    return _load_roles(work, person_id)


def _authorised_roles(work: UserUnitOfWork, person_id: int) -> ContributorRoles:
    """Return a person's roles; only editors may access other people's."""
    if person_id != work.caller.person.id:
        work.require(Permission.CREDIT_CONTRIBUTORS)
    return _load_roles(work, person_id)


def _load_roles(work: UserUnitOfWork, person_id: int) -> ContributorRoles:
    contributors = credit_rows.contributors(work.session, work.sig.id)
    contributor = first_or_raise(
        [person for person in contributors if person.person_id == person_id],
        _UNKNOWN_PERSON,
    )
    practices = (entry.practice for entry in list_summaries(work.session, work.sig.id))
    left_out = arrangement_rows.left_out(work.session, work.sig.id)
    # Credit for an anonymous practice would reveal which cluster it came from.
    attributed = {
        practice.number or 0
        for practice in printable(practices, work.sig.licence, left_out=left_out)
        if practice.cluster_id and attribution(practice) is not Attribution.ANONYMOUS
    }
    return ContributorRoles(
        person_id=person_id,
        user_id=member_rows.person(work.session, person_id).user_id or "",
        derived=sort_roles(contributor.derived_roles(attributed)),
        roles=sort_roles(contributor.roles(attributed)),
        is_own=person_id == work.caller.person.id,
        version=contributor.version,
    )
