"""Use cases for viewing and overriding contributors' roles in the paper."""

from collections.abc import Collection
from dataclasses import replace

from bot.domain.errors import StaleVersionError
from bot.domain.members import account_in
from bot.domain.permissions import Permission
from bot.domain.practices import Attribution
from bot.domain.whitepaper.credit import Crediting, in_order
from bot.domain.whitepaper.selection import attribution, printable
from bot.services.work import Asked, reads, saves
from storage import members as member_rows
from storage.practices.outlines import outlines
from storage.queries import only
from storage.whitepaper import credit as rows

_NOBODY = "I can't find that person in this group. Please mention them as @name."


@reads(Permission.READ_WHITEPAPER)
def to_correct(work: Asked, *, text: str = "") -> Crediting:
    """Return a person's roles for the modal, by default the caller's own."""
    if not text.strip():
        return _theirs(work, work.caller.person.id)
    account = account_in(text.strip()) or ""
    members = member_rows.in_group(work.session, work.sig.id, user_id=account)
    return _theirs(work, only(members, _NOBODY).id)


@saves(Permission.READ_WHITEPAPER)
def correct(
    work: Asked, *, person_id: int, version: int, chosen: Collection[str]
) -> Crediting:
    """Save a role selection; one equal to the derived roles clears the override.

    If someone else has saved since ``version``, their selection stays and the result
    has both.
    """
    current = _theirs(work, person_id)
    roles = in_order(chosen)
    try:
        rows.correct(
            work.session,
            work.sig.id,
            person_id,
            version=version,
            roles=None if roles == current.counted else roles,
            by=work.caller.person.id,
            now=work.now,
        )
    except StaleVersionError:
        latest = _crediting(work, person_id)
        # The same modal may be submitted twice.
        return latest if latest.roles == roles else replace(latest, refused=roles)
    work.log("credited", "person", person_id)
    return _crediting(work, person_id)


def _theirs(work: Asked, person_id: int) -> Crediting:
    """Return a person's roles; only editors may access other people's."""
    if person_id != work.caller.person.id:
        work.require(Permission.CREDIT_CONTRIBUTORS)
    return _crediting(work, person_id)


def _crediting(work: Asked, person_id: int) -> Crediting:
    contributors = rows.contributors(work.session, work.sig.id)
    contributor = only(
        [each for each in contributors if each.person_id == person_id], _NOBODY
    )
    practices = (each.practice for each in outlines(work.session, work.sig.id))
    traced = {
        practice.number or 0
        for practice in printable(practices, work.sig.licence)
        if practice.cluster_id and attribution(practice) is not Attribution.ANONYMOUS
    }
    return Crediting(
        person_id=person_id,
        user_id=member_rows.person(work.session, person_id).user_id or "",
        counted=in_order(contributor.counted(traced)),
        roles=in_order(contributor.roles(traced)),
        is_own=person_id == work.caller.person.id,
        version=contributor.version,
    )
