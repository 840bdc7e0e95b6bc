"""Imports an edited draft or an existing paper: preview, then apply atomically."""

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

# The retention period for unconfirmed imports: long enough for a holiday.
_KEPT = timedelta(days=60)


@dataclass(frozen=True, slots=True, kw_only=True)
class Looked:
    """An import and its plan; ``is_taken`` means it has been applied."""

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
    """Plan an import and store it until it is confirmed.

    ``notes`` are a Word file's suggestions and losses.

    Raises:
        ImportRejectedError: It is not this group's draft, or its markers are broken.
        NotAllowedError: The caller lacks permission.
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
    """Plan and store an import; without ``by`` it comes from the operator.

    Raises:
        ImportRejectedError: It is not this group's draft, or its markers are broken.
    """
    with db.begin() as session:
        ensure(session, sig)  # the first draft may predate the stored outline
    # Compare outside the write transaction, so that a large draft blocks no one.
    with db.read() as session:
        import_plan = planned(session, sig.id, data, notes)
    new = PaperImport(
        person_id=by,
        name=file_name,
        text=decoded(data),
        preview=preview_of(import_plan),
        notes=tuple(notes),
    )
    with db.begin() as session:
        import_id = rows.add_import(session, sig.id, new)
    return Looked(import_id=import_id, name=file_name, plan=import_plan)


def take(db: Database, clock: Clock, caller: Caller, *, import_id: int) -> Looked:
    """Apply a previewed import, atomically and idempotently.

    If the paper has changed since the preview, nothing is applied and the result is a
    new preview with ``is_taken`` False.

    Raises:
        InvalidTransitionError: The import was discarded.
        NotAllowedError: The caller lacks permission.
        NotFoundError: The import has expired.
    """
    require_permission(clock, caller, Permission.IMPORT_WHITEPAPER)
    return take_for(db, clock, caller.sig, import_id=import_id, by=caller.person.id)


def take_for(
    db: Database, clock: Clock, sig: Sig, *, import_id: int, by: int | None = None
) -> Looked:
    """Apply a previewed import; without ``by`` the operator does so."""

    def once() -> Looked:
        with db.begin() as session:
            work = Work(session=session, sig=sig, now=clock(), actor_id=by)
            return _take(work, import_id)

    try:
        return once()
    except StaleTextError:
        # Someone saved a text concurrently; the retry takes it into account.
        return once()


@saves(Permission.IMPORT_WHITEPAPER)
def discard(work: Asked, *, import_id: int) -> str:
    """Discard an import that has not been applied, and return its file name."""
    stored = rows.lock(work.session, work.sig.id, import_id)
    if stored.state is ImportState.TAKEN:
        raise InvalidTransitionError(f"{stored.name} has already been imported.")
    rows.change(work.session, stored, state=ImportState.DISCARDED)
    return stored.name


def forget_old(db: Database, clock: Clock) -> int:
    """Delete expired unconfirmed imports, and return how many."""
    with db.begin() as session:
        return rows.forget_before(session, clock() - _KEPT)


def planned(
    session: Session, sig_id: int, data: bytes, notes: Sequence[GeneratedEdit] = ()
) -> Plan:
    """Plan a file's import against the current paper.

    Raises:
        ImportRejectedError: It is not this group's draft, or its markers are broken.
    """
    notes, losses = parted(notes)
    if manuscript := Manuscript.from_stored(data):
        sig = sigs.get(session, sig_id)
        paper = papers.paper(session, sig_id, with_removed=True) or first_paper(sig)
        has_title = not has_default_title(paper, sig.name)
        import_plan = plan_chapters(manuscript, paper, notes, has_title=has_title)
        return replace(import_plan, losses=(*losses, *import_plan.losses))
    incoming = read(data)
    edition, is_exact = bases.find(session, sig_id, incoming)
    import_plan = plan(
        incoming, edition, bases.writable(session, sig_id), is_exact=is_exact
    )
    generated = (*import_plan.generated, *notes)
    return replace(
        import_plan, generated=generated, losses=(*losses, *import_plan.losses)
    )


def kept_file(work: Work, import_id: int) -> tuple[PaperImport, Plan]:
    """Lock a stored import and return it with its current plan.

    Raises:
        InvalidTransitionError: The import was discarded.
        NotFoundError: The import has expired.
    """
    stored = rows.lock(work.session, work.sig.id, import_id)
    if stored.state is ImportState.DISCARDED:
        message = (
            f"{stored.name} has been discarded. Upload it again with /whitepaper "
            "import."
        )
        raise InvalidTransitionError(message)
    return stored, planned(
        work.session, work.sig.id, stored.text.encode(), stored.notes
    )


def _take(work: Work, import_id: int) -> Looked:
    stored, import_plan = kept_file(work, import_id)
    result = Looked(import_id=stored.id, name=stored.name, plan=import_plan)
    if stored.state is not ImportState.TAKEN:
        if preview_of(import_plan) != stored.preview:
            rows.change(work.session, stored, preview=preview_of(import_plan))
            return result
        _store(work, stored, import_plan)
    return replace(result, is_taken=True)


def _store(work: Work, kept: PaperImport, import_plan: Plan) -> None:
    edited = [each.key for each in import_plan.taken if not each.chapter]
    paper_id = ensure(work.session, work.sig, written=edited)
    _change_outline(work, paper_id, import_plan)
    by_key = {each.section.key: each for each in listed(work)}
    source = (
        f"Edited draft {import_plan.version}:"
        if import_plan.version
        else "Imported from"
    )
    reason = f"{source} {kept.name}"[:REASON_LIMIT]
    for edit in import_plan.taken:
        write(work, by_key[edit.key], edit.result, edit.revision, reason)
    open_conflicts = (
        rows.conflicts(work.session, work.sig.id) if import_plan.conflicts else ()
    )
    for edit in import_plan.conflicts:
        if any((e.key, e.edited) == (edit.key, edit.edited) for e in open_conflicts):
            continue  # the same file again
        section_id = by_key[edit.key].id if edit.key in by_key else None
        rows.add_conflict(work.session, work.sig.id, kept.id, edit, section_id)
    if import_plan.unplaced:
        unplaced = by_key.get(UNPLACED) or _make_room(work, paper_id)
        text = "\n\n".join(filter(None, [unplaced.body, import_plan.unplaced]))
        write(work, unplaced, text, unplaced.section.revision, reason)
    rows.change(work.session, kept, state=ImportState.TAKEN)
    work.log("imported", "paper_import", kept.id)


def _change_outline(work: Work, paper_id: int, import_plan: Plan) -> None:
    """Apply the title and outline changes from a paper written outside Convenor."""
    if (import_plan.title or import_plan.subtitle) and (
        paper := papers.paper(work.session, work.sig.id)
    ):
        set_title(
            work,
            import_plan.title or paper.title,
            import_plan.subtitle or paper.subtitle,
        )
    if not import_plan.sections:
        return
    by_key = {e.section.key: e for e in listed(work) + listed(work, is_removed=True)}
    ids = {key: each.id for key, each in by_key.items()}
    for new in import_plan.sections:
        if (old := by_key.get(new.key)) is None:
            ids[new.key] = sections.add(work.session, paper_id, new)
        elif old.section.is_removed or old.section.mode is not new.mode:
            values = {"title": new.title, "mode": new.mode, "removed_at": None}
            sections.change(work.session, old, **values)
    sections.reorder(work.session, [ids[key] for key in import_plan.order])


def _make_room(work: Work, paper_id: int) -> Kept:
    """Create or restore the section for unplaced text, at the end of the outline."""
    for stored in listed(work, is_removed=True):
        if stored.section.key == UNPLACED:
            sections.change(work.session, stored, removed_at=None)
            return stored
    last = max((each.section.position for each in listed(work)), default=0)
    by_hand = SectionMode.HANDWRITTEN
    new = Section(key=UNPLACED, title="Unplaced text", position=last + 1, mode=by_hand)
    return Kept(section=replace(new, id=sections.add(work.session, paper_id, new)))


@reads(Permission.IMPORT_WHITEPAPER)
def waiting(work: Asked) -> tuple[Conflict, ...]:
    """Return the unresolved conflicts."""
    return rows.conflicts(work.session, work.sig.id)


@reads(Permission.IMPORT_WHITEPAPER)
def to_settle(work: Asked, *, conflict_id: int) -> Choice:
    """Return an unresolved conflict, for its modal."""
    return _choice(work, conflict_id)


def _choice(work: Asked, conflict_id: int) -> Choice:
    conflict = rows.conflict(work.session, work.sig.id, conflict_id)
    conflict.require_open()
    stored = next(
        (each for each in listed(work) if each.section.key == conflict.key), None
    )
    return Choice(conflict=conflict, kept=stored)


@saves(Permission.IMPORT_WHITEPAPER)
def settle(work: Asked, *, chosen: Chosen) -> Choice:
    """Resolve a conflict by saving the chosen text.

    Keeping the current text creates no revision, so it also works for a locked or
    removed section. If the section has changed since the user saw it, nothing is saved
    and the conflict stays open.
    """
    choice = _choice(work, chosen.conflict_id)
    if choice.revision != chosen.base_revision:
        return choice
    body, state = chosen.text_of(choice), ConflictState.KEPT
    if choice.kept is not None and body != choice.current:
        state = ConflictState.TAKEN
        write(work, choice.kept, body, choice.revision, "Import conflict resolved")
    rows.choose(
        work.session, choice.conflict, state=state, person_id=work.caller.person.id
    )
    work.log("settled", "section_conflict", choice.conflict.id)
    return replace(choice, is_settled=True)


@dataclass(frozen=True, slots=True, kw_only=True)
class Remarked:
    """The sections that received comments, and the number of edits over the limit."""

    titles: tuple[str, ...]
    left: int


@saves(Permission.IMPORT_WHITEPAPER)
def keep_as_comments(
    work: Asked, *, import_id: int, most: int = MOST_REMARKS
) -> Remarked:
    """Save the edits that an import does not apply as comments; idempotent."""
    stored, import_plan = kept_file(work, import_id)
    ensure(work.session, work.sig)
    present, titles = listed(work), []
    by_key = {each.section.key: each for each in present}
    for edit in import_plan.generated[:most]:
        # A section that has since been removed cannot take comments.
        parent = "practices" if edit.section.startswith(THEME_PREFIX) else TITLE_PAGE
        target = by_key.get(edit.section) or by_key.get(parent) or present[0]
        content = remark(edit, file_name=stored.name)
        comment = say(
            work, target, said=content, nonce=nonce(edit, version=import_plan.version)
        )
        windows.pass_on(work, comment, anchor=edit.anchor)
        titles.append(target.section.title)
    left = max(0, len(import_plan.generated) - most)
    return Remarked(titles=tuple(dict.fromkeys(titles)), left=left)
