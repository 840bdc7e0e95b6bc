"""What people of the group are credited with in the paper, and correcting it."""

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

_NOBODY = "I do not know this person in this group. Name them like this: @name"


@reads(Permission.READ_WHITEPAPER)
def to_correct(work: Asked, *, text: str = "") -> Crediting:
    """Return somebody's roles for the form; without a name the caller's own."""
    if not text.strip():
        return _theirs(work, work.caller.person.id)
    account = account_in(text.strip()) or ""
    found = member_rows.in_group(work.session, work.sig.id, user_id=account)
    return _theirs(work, only(found, _NOBODY).id)


@saves(Permission.READ_WHITEPAPER)
def correct(
    work: Asked, *, person_id: int, version: int, chosen: Collection[str]
) -> Crediting:
    """Keep the roles that were chosen; the counted ones count on as things are done.

    Where somebody else chose others since ``version``, those stay and the answer has
    both.
    """
    known = _theirs(work, person_id)
    roles = in_order(chosen)
    try:
        rows.correct(
            work.session,
            work.sig.id,
            person_id,
            version=version,
            roles=None if roles == known.counted else roles,
            by=work.caller.person.id,
            now=work.now,
        )
    except StaleVersionError:
        found = _crediting(work, person_id)
        # The same form may arrive twice.
        return found if found.roles == roles else replace(found, refused=roles)
    work.log("credited", "person", person_id)
    return _crediting(work, person_id)


def _theirs(work: Asked, person_id: int) -> Crediting:
    """Return somebody's roles; only editors see and correct those of others."""
    if person_id != work.caller.person.id:
        work.require(Permission.CREDIT_CONTRIBUTORS)
    return _crediting(work, person_id)


def _crediting(work: Asked, person_id: int) -> Crediting:
    everybody = rows.contributors(work.session, work.sig.id)
    found = only([each for each in everybody if each.person_id == person_id], _NOBODY)
    known = (each.practice for each in outlines(work.session, work.sig.id))
    traced = {
        practice.number or 0
        for practice in printable(known, work.sig.licence)
        if practice.cluster_id and attribution(practice) is not Attribution.ANONYMOUS
    }
    return Crediting(
        person_id=person_id,
        user_id=member_rows.person(work.session, person_id).user_id or "",
        counted=in_order(found.counted(traced)),
        roles=in_order(found.roles(traced)),
        is_own=person_id == work.caller.person.id,
        version=found.version,
    )
