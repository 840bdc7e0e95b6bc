"""What all steps of writing the paper share: its sections, and who is who."""

from collections.abc import Callable, Collection, Mapping
from dataclasses import replace
from typing import Any

from sqlmodel import Session

from bot.domain.clock import Clock
from bot.domain.errors import NotAllowedError
from bot.domain.permissions import Permission
from bot.domain.sigs import Sig
from bot.domain.whitepaper import Section, SectionMode, outline
from bot.domain.whitepaper.outline import DEFAULT_SECTIONS, Template, first_paper
from bot.domain.whitepaper.sections import Kept, may_write, named
from bot.domain.whitepaper.values import opening_key
from bot.services.callers import Caller, require_permission
from bot.services.work import Asked, Does, P, T, UseCase, Work, reads
from bot.services.work import named as called
from storage import sigs, themes
from storage import whitepaper as paper_rows
from storage.database import Database
from storage.whitepaper import sections as rows

SOMEBODY = "somebody who left"


def ensure(session: Session, sig: Sig, written: Collection[str] = ()) -> int:
    """Return the id of the group's paper, with the standard outline unless it chose.

    Nobody else changes the outline until the commit. ``written`` are the keys of
    sections that are about to get a text: the opening of a theme is added, and an empty
    section that was dropped from the outline comes back.
    """
    sigs.lock_gently(session, sig.id)
    known = paper_rows.paper(session, sig.id)
    if known is None:
        new = replace(first_paper(sig), sections=DEFAULT_SECTIONS)
        known = paper_rows.add_paper(session, sig.id, new)
    elif not known.sections or outline.is_former_default(known.sections):
        rearrange(session, sig, known.id, Template.STANDARD)
    if written:
        _make_room(session, sig, known.id, written)
    return known.id


def rearrange(session: Session, sig: Sig, paper_id: int, template: Template) -> None:
    """Switch to a template: no text is lost, and what is dropped can be put back."""
    held = {each.id: each for each in _all(session, sig)}
    wanted, gone = outline.arranged(template, [each.section for each in held.values()])
    for each in wanted:
        if not each.id:
            rows.add(session, paper_id, each)
        elif each != held[each.id].section:
            values = {"title": each.title, "mode": each.mode, "position": each.position}
            rows.change(session, held[each.id], removed_at=None, **values)
    for each in gone:
        rows.remove(session, held[each.id])


def _all(session: Session, sig: Sig) -> tuple[Kept, ...]:
    return rows.listed(session, sig.id) + rows.listed(session, sig.id, is_removed=True)


def _make_room(
    session: Session, sig: Sig, paper_id: int, keys: Collection[str]
) -> None:
    held = {each.section.key: each for each in _all(session, sig)}
    here = [each.section for each in held.values() if not each.section.is_removed]
    new = [
        Section(key=key, title=theme.label, position=0, mode=SectionMode.HANDWRITTEN)
        for theme in themes.themes(session, sig.id)
        if (key := opening_key(theme)) in keys and key not in held
    ]
    added = [rows.add(session, paper_id, each) for each in new]
    for kept in (held[key] for key in keys if key in held):
        if kept.section.is_removed and kept.section.body is None:
            rows.change(session, kept, removed_at=None)
            added.append(kept.id)
    if added:
        order = [each.id for each in here]
        near = (
            place
            for place, each in enumerate(here, start=1)
            if each.key == "practices" or each.is_opening
        )
        place = max(near, default=len(order))
        rows.reorder(session, [*order[:place], *added, *order[place:]])


def set_title(work: Work, title: str, subtitle: str, **more: str | None) -> None:
    """Store the paper's title and subtitle, and any other of its fields."""
    ensure(work.session, work.sig)
    known = paper_rows.paper(work.session, work.sig.id) or first_paper(work.sig)
    facts: dict[str, Any] = {"title": title, "subtitle": subtitle, **more}
    paper_rows.update_paper(
        work.session, work.sig.id, replace(known, sections=(), **facts)
    )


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
                here = [each.section for each in rows.listed(session, caller.sig.id)]
            if not here or outline.is_former_default(here):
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
