"""Importing an edited draft or a group's own paper: preview, then all or nothing."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import timedelta

from sqlmodel import Session

from bot.domain.clock import Clock
from bot.domain.errors import InvalidTransitionError
from bot.domain.permissions import Permission
from bot.domain.sigs import Sig
from bot.domain.whitepaper import Section, SectionMode
from bot.domain.whitepaper.conflicts import (
    MOST_REMARKS,
    Choice,
    Chosen,
    Conflict,
    ConflictState,
    ImportState,
    PaperImport,
    nonce,
    parted,
    preview_of,
    remark,
)
from bot.domain.whitepaper.manuscripts import Manuscript, plan_chapters
from bot.domain.whitepaper.markers import decoded, read
from bot.domain.whitepaper.outline import first_paper, has_default_title
from bot.domain.whitepaper.roundtrip import UNPLACED, GeneratedEdit, Plan, plan
from bot.domain.whitepaper.sections import REASON_LIMIT, Kept, StaleTextError
from bot.domain.whitepaper.values import THEME_PREFIX, TITLE_PAGE
from bot.services.callers import Caller, require_permission
from bot.services.whitepaper import bases, windows
from bot.services.whitepaper.commenting import say
from bot.services.whitepaper.common import ensure, listed, set_title, write
from bot.services.work import Asked, Work, reads, saves
from storage import sigs
from storage import whitepaper as papers
from storage.database import Database
from storage.whitepaper import editions as rows
from storage.whitepaper import sections

# Long enough for a holiday; what nobody wanted then is not kept any longer.
_KEPT = timedelta(days=60)


@dataclass(frozen=True, slots=True, kw_only=True)
class Looked:
    """What an edited draft would change; ``is_taken`` when that is done already."""

    import_id: int
    name: str
    plan: Plan
    is_taken: bool = False


def look(
    db: Database,
    clock: Clock,
    caller: Caller,
    *,
    file_name: str,
    data: bytes,
    notes: Sequence[GeneratedEdit] = (),
) -> Looked:
    """Read an edited draft and keep it until somebody says yes to what it changes.

    ``notes`` are what it says beside its text, if it was a Word file.

    Raises:
        ImportRejectedError: it is no draft of this group, or its markers are broken.
        NotAllowedError: the caller may not.
    """
    require_permission(clock, caller, Permission.IMPORT_WHITEPAPER)
    by = caller.person.id
    return look_for(db, caller.sig, file_name=file_name, data=data, notes=notes, by=by)


def look_for(
    db: Database,
    sig: Sig,
    *,
    file_name: str,
    data: bytes,
    notes: Sequence[GeneratedEdit] = (),
    by: int | None = None,
) -> Looked:
    """Read an edited draft; without a person it is the operator who brings it.

    Raises:
        ImportRejectedError: it is no draft of this group, or its markers are broken.
    """
    with db.begin() as session:
        ensure(session, sig)  # a first draft is made before an outline is stored
    # Nobody waits for a large draft to be compared: that is before the writing begins.
    with db.read() as session:
        found = planned(session, sig.id, data, notes)
    new = PaperImport(
        person_id=by,
        name=file_name,
        text=decoded(data),
        preview=preview_of(found),
        notes=tuple(notes),
    )
    with db.begin() as session:
        import_id = rows.add_import(session, sig.id, new)
    return Looked(import_id=import_id, name=file_name, plan=found)


def take(db: Database, clock: Clock, caller: Caller, *, import_id: int) -> Looked:
    """Change what the preview said, all of it or nothing; twice is once.

    If the paper was changed since, nothing is done and the result is a new preview:
    ``is_taken`` is False.

    Raises:
        InvalidTransitionError: it was discarded.
        NotAllowedError: the caller may not.
        NotFoundError: it is not kept any more.
    """
    require_permission(clock, caller, Permission.IMPORT_WHITEPAPER)
    return take_for(db, clock, caller.sig, import_id=import_id, by=caller.person.id)


def take_for(
    db: Database, clock: Clock, sig: Sig, *, import_id: int, by: int | None = None
) -> Looked:
    """Change what the preview said; without a person it is the operator who does."""

    def once() -> Looked:
        with db.begin() as session:
            work = Work(session=session, sig=sig, now=clock(), actor_id=by)
            return _take(work, import_id)

    try:
        return once()
    except StaleTextError:
        # Somebody saved a text just then: the second look finds it.
        return once()


@saves(Permission.IMPORT_WHITEPAPER)
def discard(work: Asked, *, import_id: int) -> str:
    """Say no to an edited draft, unless it was taken already; return its name."""
    kept = rows.lock(work.session, work.sig.id, import_id)
    if kept.state is ImportState.TAKEN:
        raise InvalidTransitionError(f"{kept.name} is in the paper already.")
    rows.change(work.session, kept, state=ImportState.DISCARDED)
    return kept.name


def forget_old(db: Database, clock: Clock) -> int:
    """Delete files that nobody said yes to for a long time; return how many."""
    with db.begin() as session:
        return rows.forget_before(session, clock() - _KEPT)


def planned(
    session: Session, sig_id: int, data: bytes, notes: Sequence[GeneratedEdit] = ()
) -> Plan:
    """Return what an edited draft would change in the paper of today.

    Raises:
        ImportRejectedError: it is no draft of this group, or its markers are broken.
    """
    notes, losses = parted(notes)
    if manuscript := Manuscript.from_stored(data):
        sig = sigs.get(session, sig_id)
        paper = papers.paper(session, sig_id, with_removed=True) or first_paper(sig)
        has_title = not has_default_title(paper, sig.name)
        found = plan_chapters(manuscript, paper, notes, has_title=has_title)
        return replace(found, losses=(*losses, *found.losses))
    incoming = read(data)
    edition, is_exact = bases.find(session, sig_id, incoming)
    found = plan(incoming, edition, bases.writable(session, sig_id), is_exact=is_exact)
    generated = (*found.generated, *notes)
    return replace(found, generated=generated, losses=(*losses, *found.losses))


def kept_file(work: Work, import_id: int) -> tuple[PaperImport, Plan]:
    """Return an edited draft that nobody else takes or discards, and what it changes.

    Raises:
        InvalidTransitionError: it was discarded.
        NotFoundError: it is not kept any more.
    """
    kept = rows.lock(work.session, work.sig.id, import_id)
    if kept.state is ImportState.DISCARDED:
        message = f"{kept.name} was discarded. Add it again: /whitepaper import"
        raise InvalidTransitionError(message)
    return kept, planned(work.session, work.sig.id, kept.text.encode(), kept.notes)


def _take(work: Work, import_id: int) -> Looked:
    kept, found = kept_file(work, import_id)
    looked = Looked(import_id=kept.id, name=kept.name, plan=found)
    if kept.state is not ImportState.TAKEN:
        if preview_of(found) != kept.preview:
            rows.change(work.session, kept, preview=preview_of(found))
            return looked
        _store(work, kept, found)
    return replace(looked, is_taken=True)


def _store(work: Work, kept: PaperImport, found: Plan) -> None:
    edited = [each.key for each in found.taken if not each.chapter]
    paper_id = ensure(work.session, work.sig, written=edited)
    _change_outline(work, paper_id, found)
    there = {each.section.key: each for each in listed(work)}
    source = f"Edited draft {found.version}:" if found.version else "Imported from"
    reason = f"{source} {kept.name}"[:REASON_LIMIT]
    for edit in found.taken:
        write(work, there[edit.key], edit.result, edit.revision, reason)
    waiting = rows.conflicts(work.session, work.sig.id) if found.conflicts else ()
    for edit in found.conflicts:
        if any((e.key, e.edited) == (edit.key, edit.edited) for e in waiting):
            continue  # the same file once more
        section_id = there[edit.key].id if edit.key in there else None
        rows.add_conflict(work.session, work.sig.id, kept.id, edit, section_id)
    if found.unplaced:
        room = there.get(UNPLACED) or _make_room(work, paper_id)
        text = "\n\n".join(filter(None, [room.body, found.unplaced]))
        write(work, room, text, room.section.revision, reason)
    rows.change(work.session, kept, state=ImportState.TAKEN)
    work.log("imported", "paper_import", kept.id)


def _change_outline(work: Work, paper_id: int, found: Plan) -> None:
    """Make room for the chapters of a paper that the group wrote elsewhere."""
    if (found.title or found.subtitle) and (
        paper := papers.paper(work.session, work.sig.id)
    ):
        set_title(work, found.title or paper.title, found.subtitle or paper.subtitle)
    if not found.sections:
        return
    held = {e.section.key: e for e in listed(work) + listed(work, is_removed=True)}
    ids = {key: each.id for key, each in held.items()}
    for new in found.sections:
        if (old := held.get(new.key)) is None:
            ids[new.key] = sections.add(work.session, paper_id, new)
        elif old.section.is_removed or old.section.mode is not new.mode:
            values = {"title": new.title, "mode": new.mode, "removed_at": None}
            sections.change(work.session, old, **values)
    sections.reorder(work.session, [ids[key] for key in found.order])


def _make_room(work: Work, paper_id: int) -> Kept:
    """Return the section for text that stood nowhere, last in the outline."""
    for kept in listed(work, is_removed=True):
        if kept.section.key == UNPLACED:
            sections.change(work.session, kept, removed_at=None)
            return kept
    last = max((each.section.position for each in listed(work)), default=0)
    by_hand = SectionMode.HANDWRITTEN
    new = Section(key=UNPLACED, title="Unplaced text", position=last + 1, mode=by_hand)
    return Kept(section=replace(new, id=sections.add(work.session, paper_id, new)))


@reads(Permission.IMPORT_WHITEPAPER)
def waiting(work: Asked) -> tuple[Conflict, ...]:
    """Return the sections for which nobody has chosen a text yet."""
    return rows.conflicts(work.session, work.sig.id)


@reads(Permission.IMPORT_WHITEPAPER)
def to_settle(work: Asked, *, conflict_id: int) -> Choice:
    """Return both texts, for the form, unless somebody chose already."""
    return _choice(work, conflict_id)


def _choice(work: Asked, conflict_id: int) -> Choice:
    found = rows.conflict(work.session, work.sig.id, conflict_id)
    found.require_open()
    kept = next((each for each in listed(work) if each.section.key == found.key), None)
    return Choice(conflict=found, kept=kept)


@saves(Permission.IMPORT_WHITEPAPER)
def settle(work: Asked, *, chosen: Chosen) -> Choice:
    """Make a text the section's newest and close the conflict.

    What the section says already is kept without a new revision, also where it takes
    none because it is locked or out of the paper. If the section has a newer text than
    the person looked at, nothing is done and the result is not settled.
    """
    choice = _choice(work, chosen.conflict_id)
    if choice.revision != chosen.base_revision:
        return choice
    body, state = chosen.text_of(choice), ConflictState.KEPT
    if choice.kept is not None and body != choice.current:
        state = ConflictState.TAKEN
        write(work, choice.kept, body, choice.revision, "Chosen between two texts")
    rows.choose(
        work.session, choice.conflict, state=state, person_id=work.caller.person.id
    )
    work.log("settled", "section_conflict", choice.conflict.id)
    return replace(choice, is_settled=True)


@dataclass(frozen=True, slots=True, kw_only=True)
class Remarked:
    """The sections that have comments now, and how many edits were too many."""

    titles: tuple[str, ...]
    left: int


@saves(Permission.IMPORT_WHITEPAPER)
def keep_as_comments(
    work: Asked, *, import_id: int, most: int = MOST_REMARKS
) -> Remarked:
    """Make a comment of each edit that an import does not take; twice is once."""
    kept, found = kept_file(work, import_id)
    ensure(work.session, work.sig)
    here, titles = listed(work), []
    there = {each.section.key: each for each in here}
    for edit in found.generated[:most]:
        # A section that was taken out since has no comments any more.
        parent = "practices" if edit.section.startswith(THEME_PREFIX) else TITLE_PAGE
        about = there.get(edit.section) or there.get(parent) or here[0]
        said = remark(edit, file_name=kept.name)
        made = say(work, about, said=said, nonce=nonce(edit, version=found.version))
        windows.pass_on(work, made, anchor=edit.anchor)
        titles.append(about.section.title)
    left = max(0, len(found.generated) - most)
    return Remarked(titles=tuple(dict.fromkeys(titles)), left=left)
