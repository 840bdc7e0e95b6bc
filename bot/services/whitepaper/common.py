"""What all steps of writing the paper share: its sections, and who is who."""

from collections.abc import Callable, Mapping
from dataclasses import replace

from sqlmodel import Session

from bot.domain.clock import Clock
from bot.domain.errors import NotAllowedError
from bot.domain.permissions import Permission
from bot.domain.sigs import Sig
from bot.domain.whitepaper.outline import DEFAULT_SECTIONS, first_paper
from bot.domain.whitepaper.sections import Kept, may_write, named
from bot.services.callers import Caller, require_permission
from bot.services.work import Asked, Does, P, T, UseCase, Work, reads
from bot.services.work import named as called
from storage import sigs
from storage import whitepaper as paper_rows
from storage.database import Database
from storage.whitepaper import sections as rows

SOMEBODY = "somebody who left"


def ensure(session: Session, sig: Sig) -> int:
    """Return the id of the group's paper; without one it gets the default outline.

    Nobody else changes the outline until the commit.
    """
    sigs.lock_gently(session, sig.id)
    known = paper_rows.paper(session, sig.id)
    if known is None:
        new = replace(first_paper(sig), sections=DEFAULT_SECTIONS)
        known = paper_rows.add_paper(session, sig.id, new)
    elif not known.sections and not rows.listed(session, sig.id, is_removed=True):
        for section in DEFAULT_SECTIONS:
            rows.add(session, known.id, section)
    return known.id


def reads_outline(permission: Permission) -> Callable[[Does[P, T]], UseCase[P, T]]:
    """Do as ``reads``; a group that has no outline yet gets the default one first."""

    def make(does: Does[P, T]) -> UseCase[P, T]:
        read = reads(permission)(does)

        def run(
            db: Database,
            clock: Clock,
            caller: Caller,
            *args: P.args,
            **kwargs: P.kwargs,
        ) -> T:
            require_permission(clock, caller, permission)
            with db.read() as session:
                is_there = bool(rows.listed(session, caller.sig.id))
            if not is_there:
                with db.begin() as session:
                    ensure(session, caller.sig)
            return read(db, clock, caller, *args, **kwargs)

        return called(run, does)

    return make


def find(work: Asked, name: str | int) -> Kept:
    """Return a section by its id, or by what somebody typed.

    Raises:
        InvalidInputError: several are called that.
        NotFoundError: there is none.
    """
    if isinstance(name, int):
        return rows.find(work.session, work.sig.id, name)
    return named(name, listed(work))


def listed(work: Work, *, is_removed: bool = False) -> tuple[Kept, ...]:
    """Return the sections of the paper in order, or those taken out of it."""
    return rows.listed(work.session, work.sig.id, is_removed=is_removed)


def write(work: Work, kept: Kept, body: str, base: int, reason: str) -> int:
    """Store a text that was made from the revision ``base``, and return its number."""
    return rows.write(
        work.session,
        kept.id,
        body,
        author_id=work.actor_id,
        reason=reason,
        base_revision=base,
        now=work.now,
    )


def is_writer(work: Asked, kept: Kept) -> bool:
    """Whether the caller may write this section today."""
    return work.may(Permission.WRITE_SECTION) and may_write(work.caller.actor, kept)


def require_writer(work: Asked, kept: Kept) -> None:
    """Let editors pass, and whoever the section is given to.

    Raises:
        NotAllowedError: it is somebody else's.
    """
    if may_write(work.caller.actor, kept):
        return
    who = owner_words(kept, people(work))
    raise NotAllowedError(
        f"{kept.section.title} is written by {who} and the editors. You can say what "
        f"you think of it: /whitepaper comment {kept.section.key}"
    )


def owner_words(kept: Kept, known: Mapping[int, str]) -> str:
    """Return who should write a section, by role or cluster and never by name."""
    if kept.owner_person_id is not None and not kept.has_lost_owner:
        return known.get(kept.owner_person_id, SOMEBODY)
    return kept.section.owner_name or "nobody yet"


def people(work: Asked) -> Mapping[int, str]:
    """Return what everybody of the group is, by cluster and role."""
    names = {e.id: e.name for e in work.clusters()}
    found = {}
    for each in work.roster():
        role = each.place.role.replace("_", " ")
        name = names.get(each.place.cluster_id or 0)
        found[each.person.id] = f"{name} ({role})" if name else f"the {role}"
    return found
