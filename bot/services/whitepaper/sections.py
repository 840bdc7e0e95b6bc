"""The paper's sections: creating and finding them, and editing their text."""

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import replace
from typing import Any

from sqlmodel import Session

from bot.domain.common.clock import Clock
from bot.domain.common.comparing.diff import diff_texts
from bot.domain.common.comparing.merging import merge_order
from bot.domain.common.errors import (
    InvalidInputError,
    InvalidTransitionError,
    NotAllowedError,
    NotFoundError,
)
from bot.domain.common.permissions import Permission, require_confirmed
from bot.domain.common.text import normalise_line
from bot.domain.group.models import Sig
from bot.domain.whitepaper import Section, SectionMode, SectionState
from bot.domain.whitepaper import outline as outlines
from bot.domain.whitepaper.coverage import structure_warnings
from bot.domain.whitepaper.models import ANALYSIS, SUMMARY, opening_key
from bot.domain.whitepaper.outline import (
    DEFAULT_SECTIONS,
    OutlineTemplate,
    initial_paper,
)
from bot.domain.whitepaper.sections import (
    REASON_LIMIT,
    RevisionDiff,
    SectionEditView,
    SectionHistory,
    SectionSaveResult,
    StaleTextError,
    StoredSection,
    UnsavedText,
    find_section,
    is_storable,
    may_write,
    require_writable,
)
from bot.paper_import.automatic_text import analysis_to_save, summary_to_save
from bot.services.group.callers import Caller, require_permission
from bot.services.group.unit_of_work import (
    UnitOfWork,
    UseCase,
    UseCaseBody,
    UserUnitOfWork,
    as_use_case,
    command,
    query,
)
from storage.common.database import Database
from storage.group import sigs as sig_rows
from storage.group import themes as theme_rows
from storage.whitepaper import automatic_text
from storage.whitepaper import papers as paper_rows
from storage.whitepaper import sections as section_rows

_TOO_LONG = "Please shorten the reason to {} characters. It has {}."

FORMER_MEMBER = "a former member"


# --- The outline, owners and permissions, shared with the other use cases ---


def ensure_paper(session: Session, sig: Sig, keys: Collection[str] = ()) -> int:
    """Return the id of the group's paper, creating the standard outline if needed.

    The outline is locked until the commit. ``keys`` are those of sections about to get
    text: a theme introduction is added, and a dropped empty section is restored.
    """
    sig_rows.lock_weakly(session, sig.id)
    paper = paper_rows.paper(session, sig.id)
    if paper is None:
        new = replace(initial_paper(sig), sections=DEFAULT_SECTIONS)
        paper = paper_rows.add_paper(session, sig.id, new)
    elif not paper.sections or outlines.is_former_default(paper.sections):
        switch_template(session, sig, paper.id, OutlineTemplate.STANDARD)
    if keys:
        _add_missing_sections(session, sig, paper.id, keys)
    return paper.id


def switch_template(
    session: Session, sig: Sig, paper_id: int, template: OutlineTemplate
) -> None:
    """Switch to a template; no text is lost, and dropped sections can be restored."""
    by_key = sections_by_key(session, sig)
    sections, dropped = outlines.apply_template(
        template, [stored.section for stored in by_key.values()]
    )
    for section in sections:
        if not section.id:
            section_rows.add(session, paper_id, section)
        elif section != by_key[section.key].section:
            values = {
                "title": section.title,
                "mode": section.mode,
                "position": section.position,
            }
            section_rows.update(session, by_key[section.key], removed_at=None, **values)
    for section in dropped:
        section_rows.remove(session, by_key[section.key])


def sections_by_key(session: Session, sig: Sig) -> dict[str, StoredSection]:
    """Return the paper's sections in order, followed by the removed ones."""
    return {
        stored.section.key: stored
        for is_removed in (False, True)
        for stored in section_rows.list_sections(session, sig.id, is_removed=is_removed)
    }


def _add_missing_sections(
    session: Session, sig: Sig, paper_id: int, keys: Collection[str]
) -> None:
    by_key = sections_by_key(session, sig)
    present = [
        stored.section for stored in by_key.values() if not stored.section.is_removed
    ]
    added = []
    for theme in theme_rows.themes(session, sig.id):
        key = opening_key(theme)
        if key in keys and key not in by_key:
            opening = Section(
                key=key, title=theme.label, position=0, mode=SectionMode.HANDWRITTEN
            )
            section_rows.add(session, paper_id, opening)
            added.append(key)
    for stored in (by_key[key] for key in keys if key in by_key):
        if stored.section.is_removed and stored.section.body is None:
            section_rows.update(session, stored, removed_at=None)
            added.append(stored.section.key)
    if added:
        order = [section.key for section in present]
        positions = (
            position
            for position, section in enumerate(present, start=1)
            if section.key == "practices" or section.is_opening
        )
        position = max(positions, default=len(order))
        reorder_sections(session, sig, [*order[:position], *added, *order[position:]])


def reorder_sections(session: Session, sig: Sig, keys: Sequence[str]) -> None:
    """Put sections in this order. A removed one keeps its place among the others."""
    by_key = sections_by_key(session, sig)
    before = sorted(by_key, key=lambda key: by_key[key].section.position)
    after = [key for key in keys if key in by_key]
    placed = [key for key in before if key in after and by_key[key].section.position]
    order = merge_order(placed, before, after)
    section_rows.reorder(session, [by_key[key].id for key in order])


def set_title(work: UnitOfWork, title: str, subtitle: str, **extra: str | None) -> None:
    """Store the paper's title and subtitle, and any other of its fields."""
    change_paper(work, title=title, subtitle=subtitle, **extra)


def change_paper(work: UnitOfWork, **values: Any) -> None:
    """Store some of the paper's own fields, leaving its sections unchanged."""
    ensure_paper(work.session, work.sig)
    paper = paper_rows.paper(work.session, work.sig.id) or initial_paper(work.sig)
    changed = replace(paper, sections=(), **values)
    paper_rows.update_paper(work.session, work.sig.id, changed)


def find(work: UserUnitOfWork, name: str | int) -> StoredSection:
    """Find a section by id or by user input.

    Raises:
        InvalidInputError: The input is ambiguous.
        NotFoundError: Nothing matches.
    """
    if isinstance(name, int):
        return section_rows.find(work.session, work.sig.id, name)
    return find_section(name, list_sections(work))


def list_sections(
    work: UnitOfWork, *, is_removed: bool = False
) -> tuple[StoredSection, ...]:
    """Return the paper's sections in order, or the removed ones."""
    return section_rows.list_sections(work.session, work.sig.id, is_removed=is_removed)


def write_revision(
    work: UnitOfWork, section: StoredSection, body: str, base: int, reason: str
) -> int:
    """Save a text based on revision ``base``, and return the new revision number."""
    return section_rows.write(
        work.session,
        section.id,
        body,
        author_id=work.actor_id,
        reason=reason,
        base_revision=base,
        now=work.now,
    )


def record_edit(
    work: UnitOfWork, key: str, body: str, *, is_from_form: bool = False
) -> str:
    """Record the automatic text that an edit starts from; return the text to save."""
    if key not in {SUMMARY, ANALYSIS} or not body.strip():
        return body
    paper_id = ensure_paper(work.session, work.sig)
    snapshot = paper_rows.snapshot(work.session, work.sig.id, with_pictures=False)
    if key == ANALYSIS:
        body, known = analysis_to_save(snapshot, body)
    else:
        body, known = summary_to_save(snapshot, body, is_from_form=is_from_form)
    automatic_text.add(work.session, paper_id, known)
    return body


def is_writer(work: UserUnitOfWork, section: StoredSection) -> bool:
    """Whether the caller may write this section."""
    return work.may(Permission.WRITE_SECTION) and may_write(work.caller.actor, section)


def require_writer(work: UserUnitOfWork, section: StoredSection) -> None:
    """Check that the caller is an editor or the section's owner.

    Raises:
        NotAllowedError: They are neither.
    """
    if may_write(work.caller.actor, section):
        return
    if section.owner_cluster_id == work.caller.actor.cluster_id:
        require_confirmed(work.caller.actor)
    owner = owner_label(section, member_labels(work))
    command = f"/whitepaper comment {section.section.key}"
    raise NotAllowedError(
        f"Only the editors and the owner ({owner}) can edit {section.section.title}. "
        f"You can comment with {command}",
        next_step=command,
    )


def owner_label(section: StoredSection, labels: Mapping[int, str]) -> str:
    """Describe a section's owner by role or cluster, never by name."""
    if section.owner_person_id is not None and not section.has_lost_owner:
        return labels.get(section.owner_person_id, FORMER_MEMBER)
    return section.section.owner_name or "unassigned"


def member_labels(work: UnitOfWork) -> Mapping[int, str]:
    """Return a label of cluster and role for each member, by person id."""
    names = {cluster.id: cluster.name for cluster in work.clusters()}
    labels = {}
    for member in work.roster():
        role = member.membership.role.replace("_", " ")
        name = names.get(member.membership.cluster_id or 0)
        labels[member.person.id] = f"{name} ({role})" if name else f"the {role}"
    return labels


def outline_query[**P, T](
    permission: Permission,
) -> Callable[[UseCaseBody[P, T]], UseCase[P, T]]:
    """Like ``query``, but first creates the default outline if there is none."""

    def make(body: UseCaseBody[P, T]) -> UseCase[P, T]:
        read = query(permission)(body)

        def run(
            db: Database,
            clock: Clock,
            caller: Caller,
            *args: P.args,
            **kwargs: P.kwargs,
        ) -> T:
            require_permission(clock, caller, permission)
            with db.read() as session:
                sections = [
                    stored.section
                    for stored in section_rows.list_sections(session, caller.sig.id)
                ]
            if not sections or outlines.is_former_default(sections):
                with db.begin() as session:
                    ensure_paper(session, caller.sig)
            return read(db, clock, caller, *args, **kwargs)

        return as_use_case(run, body, permission)

    return make


# --- A section's text ---


@outline_query(Permission.WRITE_SECTION)
def section_for_editing(work: UserUnitOfWork, *, name: str | int) -> SectionEditView:
    """Return a section for editing; ``name`` is its id, key, position or title."""
    stored = find(work, name)
    _require_writable(work, stored)
    unsaved = section_rows.unsaved(work.session, stored.id, work.caller.person.id)
    return SectionEditView(stored=stored, unsaved=unsaved)


def _require_writable(work: UserUnitOfWork, section: StoredSection) -> None:
    require_writer(work, section)
    # The chair and secretariat can unlock or restore a section themselves.
    is_leader = work.may(Permission.OUTLINE_WHITEPAPER)
    require_writable(section.section, is_leader=is_leader)


def save(
    db: Database,
    clock: Clock,
    caller: Caller,
    *,
    section_id: int,
    base_revision: int,
    body: str,
    reason: str = "",
) -> SectionSaveResult:
    """Save a new revision; a rejected text is kept for its author.

    If someone else has saved since, nothing is overwritten and the result has both
    versions.

    Raises:
        InvalidInputError: The text cannot be stored.
        InvalidTransitionError: The section is locked, removed or generated.
        NotAllowedError: The caller may not write this section.
        NotFoundError: There is no such section.
    """
    reason = normalise_line(reason)
    if len(reason) > REASON_LIMIT:
        raise InvalidInputError({"reason": _TOO_LONG.format(REASON_LIMIT, len(reason))})
    text = UnsavedText(body=body, reason=reason, base_revision=base_revision)
    try:
        return _save(db, clock, caller, section_id, text)
    except (InvalidTransitionError, InvalidInputError, StaleTextError) as error:
        stored = _keep_unsaved(db, clock, caller, section_id, text)
        if not isinstance(error, StaleTextError):
            raise
        return SectionSaveResult(stored=stored, unsaved=text)


def _write(
    work: UserUnitOfWork, section_id: int, text: UnsavedText, *, is_edit: bool = True
) -> SectionSaveResult:
    before = find(work, section_id)
    _require_writable(work, before)
    body = text.body
    if is_edit and text.base_revision == before.section.revision and is_storable(body):
        body = record_edit(work, before.section.key, body, is_from_form=True)
    number = write_revision(work, before, body, text.base_revision, text.reason)
    section_rows.delete_unsaved(work.session, section_id, work.caller.person.id)
    stored = find(work, section_id)
    is_new = number != before.section.revision
    if is_new:
        work.audit("wrote", "section", stored.id)
    was_agreed = is_new and before.section.state is SectionState.AGREED
    warnings = tuple(structure_warnings(stored.section))
    return SectionSaveResult(stored=stored, was_agreed=was_agreed, warnings=warnings)


_save = command(Permission.WRITE_SECTION)(_write)


@command(Permission.WRITE_SECTION)
def _keep_unsaved(
    work: UserUnitOfWork, section_id: int, text: UnsavedText
) -> StoredSection:
    """Keep a rejected text for its author, and return the current section."""
    stored = find(work, section_id)
    if is_storable(text.body):
        section_rows.save_unsaved(
            work.session, stored.id, work.caller.person.id, unsaved=text
        )
    return stored


@command(Permission.WRITE_SECTION)
def discard(work: UserUnitOfWork, *, section_id: int) -> StoredSection:
    """Discard the caller's unsaved text, leaving the section unchanged."""
    stored = find(work, section_id)
    section_rows.delete_unsaved(work.session, section_id, work.caller.person.id)
    return stored


@outline_query(Permission.READ_WHITEPAPER)
def history(work: UserUnitOfWork, *, name: str | int) -> SectionHistory:
    """Return a section with all its revisions."""
    stored = find(work, name)
    authors = member_labels(work)
    return SectionHistory(
        stored=stored,
        owner=owner_label(stored, authors),
        revisions=section_rows.revisions(work.session, stored.id),
        authors=authors,
        may_write=is_writer(work, stored),
        unsaved=section_rows.unsaved(work.session, stored.id, work.caller.person.id),
    )


@query(Permission.READ_WHITEPAPER)
def revision_diff(
    work: UserUnitOfWork, *, section_id: int, number: int
) -> RevisionDiff:
    """Return the diff between a revision and the previous one."""
    stored = find(work, section_id)
    texts = section_rows.revisions(work.session, section_id)
    later = next((revision for revision in texts if revision.number == number), None)
    if later is None:
        raise NotFoundError(f"{stored.section.title} has no revision {number}.")
    earlier = next(
        (revision.body for revision in texts if revision.number < number), ""
    )
    return RevisionDiff(
        stored=stored, revision=later, segments=diff_texts(earlier, later.body)
    )


@command(Permission.WRITE_SECTION)
def restore(
    work: UserUnitOfWork, *, section_id: int, number: int, base_revision: int
) -> SectionSaveResult:
    """Restore an older text as a new revision.

    It fails if someone has saved since the history was shown.
    """
    find(work, section_id)
    old = section_rows.revision(work.session, section_id, number)
    reason = f"Revision {number} restored"
    text = UnsavedText(body=old.body, reason=reason, base_revision=base_revision)
    return _write(work, section_id, text, is_edit=False)


@query(Permission.READ_WHITEPAPER)
def get_section(work: UserUnitOfWork, *, section_id: int) -> StoredSection:
    """Return a section for download."""
    return find(work, section_id)
