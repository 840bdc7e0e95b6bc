"""Use cases for the outline: its sections, their owners and their states."""

from collections.abc import Iterable, Mapping
from dataclasses import asdict, replace

from bot.domain.common import names
from bot.domain.common.errors import (
    InvalidInputError,
    InvalidTransitionError,
    StaleVersionError,
)
from bot.domain.common.form_input import FormReader, FormValues
from bot.domain.common.permissions import Permission, Role
from bot.domain.whitepaper import Section, SectionMode, SectionState, colours
from bot.domain.whitepaper import outline as outlines
from bot.domain.whitepaper.models import TITLE_PAGE
from bot.domain.whitepaper.outline import (
    NewSectionOptions,
    OutlineTemplate,
    OutlineView,
    SectionCard,
    SectionSettings,
)
from bot.domain.whitepaper.sections import (
    TITLE_LIMIT,
    StoredSection,
    require_transition,
)
from bot.services.group.members.queries import membership_of
from bot.services.group.unit_of_work import UserUnitOfWork, command, query
from bot.services.whitepaper.sections import (
    ensure_paper,
    find,
    is_writer,
    list_sections,
    member_labels,
    outline_query,
    owner_label,
    require_writer,
    set_title,
    switch_template,
)
from storage.group import members as member_rows
from storage.whitepaper import sections as section_rows


@outline_query(Permission.READ_WHITEPAPER)
def outline(work: UserUnitOfWork) -> OutlineView:
    """Return the outline, creating the default one if there is none."""
    return _outline(work)


def _outline(work: UserUnitOfWork) -> OutlineView:
    labels = member_labels(work)
    present = list_sections(work)
    return OutlineView(
        cards=tuple(_card(work, stored, labels) for stored in present),
        removed=list_sections(work, is_removed=True),
        may_change=work.may(Permission.OUTLINE_WHITEPAPER),
        sig_id=work.sig.id,
    )


@query(Permission.READ_WHITEPAPER)
def card(work: UserUnitOfWork, *, section_id: int) -> SectionCard:
    """Return one section of the outline."""
    return _card(work, find(work, section_id), member_labels(work))


def _card(
    work: UserUnitOfWork, section: StoredSection, labels: Mapping[int, str]
) -> SectionCard:
    return SectionCard(
        stored=section,
        owner=owner_label(section, labels) if section.section.owner else "",
        may_write=is_writer(work, section),
        is_overdue=section.section.is_overdue(work.today),
    )


@command(Permission.OUTLINE_WHITEPAPER)
def apply_template(work: UserUnitOfWork, *, template: OutlineTemplate) -> OutlineView:
    """Switch to a template; no text is lost, and dropped sections can be restored."""
    paper_id = ensure_paper(work.session, work.sig)
    switch_template(work.session, work.sig, paper_id, template)
    work.audit("started", "outline", paper_id)
    return _outline(work)


@command(Permission.OUTLINE_WHITEPAPER)
def move(
    work: UserUnitOfWork, *, section_id: int, position: int, step: int
) -> OutlineView:
    """Move a section up (-1) or down (1) from the position that the user saw.

    A repeated click moves it only once.
    """
    stored = _lock_and_find(work, section_id)
    order = [other.id for other in list_sections(work)]
    if stored.id in order and order.index(stored.id) + 1 == position:
        section_rows.reorder(
            work.session, outlines.move_section(order, stored.id, step)
        )
        work.audit("moved", "section", stored.id)
    return _outline(work)


def _lock_and_find(work: UserUnitOfWork, section_id: int) -> StoredSection:
    """Lock the outline and return a section."""
    ensure_paper(work.session, work.sig)
    return find(work, section_id)


def _update(
    work: UserUnitOfWork, section: StoredSection, verb: str, **values: object
) -> StoredSection:
    """Update a section and return the result."""
    section_rows.update(work.session, section, **values)
    work.audit(verb, "section", section.id)
    return find(work, section.id)


@command(Permission.OUTLINE_WHITEPAPER)
def remove(work: UserUnitOfWork, *, section_id: int) -> StoredSection:
    """Remove a section from the paper, keeping its text and comments."""
    stored = _lock_and_find(work, section_id)
    if stored.section.key == TITLE_PAGE:
        raise InvalidTransitionError("The title page can't be removed.")
    if stored.section.locked:
        message = f"{stored.section.title} is locked. Unlock it first."
        raise InvalidTransitionError(message)
    if stored.section.is_removed:
        return stored
    return _update(work, stored, "removed", removed_at=work.now)


@command(Permission.OUTLINE_WHITEPAPER)
def restore_section(work: UserUnitOfWork, *, section_id: int) -> StoredSection:
    """Restore a removed section, with its text, to its former position."""
    stored = _lock_and_find(work, section_id)
    if stored.section.is_removed:
        section_rows.update(work.session, stored, removed_at=None)
        order = [other.id for other in list_sections(work)]
        section_rows.reorder(work.session, order)
        work.audit("put back", "section", stored.id)
    return find(work, section_id)


_UNKNOWN_COLOUR = (
    "Please enter a colour code such as #00666B, or one of these: "
    f"{', '.join(colours.NAMED)}."
)


@command(Permission.OUTLINE_WHITEPAPER)
def update_title(work: UserUnitOfWork, *, values: FormValues) -> str:
    """Store the paper's title, subtitle, contact and colour, and return the title."""
    form = FormReader(values)
    limit = outlines.PAPER_TITLE_LIMIT
    title = form.line("title", limit, missing="Please enter a title.") or ""
    subtitle = form.line("subtitle", limit)
    contact = form.line("contact", limit)
    accent = form.line("accent", colours.LIMIT)
    if accent and colours.parse(accent) is None:
        form.add_error("accent", _UNKNOWN_COLOUR)
    form.raise_errors()
    set_title(work, title, subtitle or "", contact=contact, accent=accent)
    work.audit("retitled", "sig", work.sig.id)
    return title


_ALREADY_SUBMITTED = "This form has already been submitted. See /whitepaper outline."


@query(Permission.OUTLINE_WHITEPAPER)
def new_section_options(work: UserUnitOfWork) -> NewSectionOptions:
    """Return the options for the new section modal."""
    present = list_sections(work)
    keys = {stored.section.key for stored in present}
    available = tuple(
        section
        for key, section in outlines.STANDARD_SECTIONS.items()
        if key not in keys
    )
    return NewSectionOptions(standard=available, sections=present)


@command(Permission.OUTLINE_WHITEPAPER)
def add(work: UserUnitOfWork, *, nonce: str, values: FormValues) -> StoredSection:
    """Add a standard or custom section; idempotent by nonce."""
    paper_id = ensure_paper(work.session, work.sig)
    form = FormReader(values)
    present = list_sections(work)
    standard = outlines.STANDARD_SECTIONS.get(form.raw("known"))
    title = form.line("title", TITLE_LIMIT) or (standard.title if standard else "")
    if not work.claim_idempotency_key("section", nonce):
        if added := _with_title(title, present):
            return added
        raise InvalidInputError({"title": _ALREADY_SUBMITTED})
    if not names.keys(title):
        form.add_error("title", "Please enter a title or select a standard section.")
    _check_title(form, title, present)
    mode = form.choice("mode", list(SectionMode)) or SectionMode.HANDWRITTEN
    form.raise_errors()
    removed = list_sections(work, is_removed=True)
    by_key = {stored.section.key: stored for stored in present + removed}
    new = Section(
        key=standard.key if standard else outlines.new_key(title, [*by_key]),
        title=title,
        position=len(by_key) + 1,
        mode=standard.mode if standard else SectionMode(mode),
        template=None if standard else form.raw("template") or None,
    )
    if before := by_key.get(new.key):  # restore a removed section
        section_rows.update(work.session, before, title=title, removed_at=None)
    section_id = before.id if before else section_rows.add(work.session, paper_id, new)
    order = [stored.id for stored in present]
    positions = {
        str(stored.id): position for position, stored in enumerate(present, start=1)
    }
    order.insert(positions.get(form.raw("after"), len(order)), section_id)
    section_rows.reorder(work.session, order)
    work.audit("added", "section", section_id)
    return find(work, section_id)


def _with_title(title: str, sections: Iterable[StoredSection]) -> StoredSection | None:
    return names.same_as(title, [(stored.section.title, stored) for stored in sections])


def _check_title(form: FormReader, title: str, others: Iterable[StoredSection]) -> None:
    if duplicate := _with_title(title, others):
        message = (
            f"There's already a section called {duplicate.section.title}. Please "
            "choose another title."
        )
        form.add_error("title", message)


_WOULD_HIDE_TEXT = (
    "This section has text of its own, which won't appear if you switch to automatic. "
    "Confirm below that it should be hidden, or select “Automatic, plus your own "
    "text”."
)
_REWRITTEN = (
    "{} has been edited since you opened it, so nothing was changed. Please read the "
    "new version first."
)
_NOT_A_MEMBER = "Please select a member of this group (see /sig members)."


@query(Permission.OUTLINE_WHITEPAPER)
def settings(work: UserUnitOfWork, *, section_id: int) -> SectionSettings:
    """Return the data for a section's settings modal."""
    stored = find(work, section_id)
    clusters = work.active_clusters()
    return SectionSettings(
        stored=stored, clusters=clusters, user_id=_owner_user_id(work, stored)
    )


def _owner_user_id(work: UserUnitOfWork, section: StoredSection) -> str | None:
    """Return the Slack user id of a section's owner, if there is one."""
    if section.owner_person_id is None or section.has_lost_owner:
        return None
    return member_rows.person(work.session, section.owner_person_id).user_id


@command(Permission.OUTLINE_WHITEPAPER)
def update_settings(
    work: UserUnitOfWork, *, section_id: int, version: int, values: FormValues
) -> StoredSection:
    """Update a section's title, mode, owner and due date; its key never changes.

    A mode that would hide existing text needs confirmation.
    """
    ensure_paper(work.session, work.sig)
    stored = section_rows.lock(work.session, work.sig.id, section_id)
    form = FormReader(values)
    part = stored.section
    title = form.title("title", TITLE_LIMIT)
    _check_title(
        form, title, (other for other in list_sections(work) if other.id != stored.id)
    )
    mode = SectionMode(form.choice("mode", list(SectionMode)) or part.mode)
    is_lost = mode is SectionMode.GENERATED and part.is_protected and part.has_words
    if is_lost and form.raw("aside") != "yes":
        form.add_error("mode", _WOULD_HIDE_TEXT)
    person, cluster = _owner(work, form, stored)
    changes: dict[str, object] = {
        "title": title,
        "mode": mode,
        "due_on": form.day("due"),
    }
    changes |= {"owner_person_id": person, "owner_cluster_id": cluster}
    form.raise_errors()
    current = asdict(part) | asdict(stored)
    if all(current[name] == value for name, value in changes.items()):
        return stored  # unchanged, or a duplicate submission
    return _update(work, replace(stored, version=version), "changed", **changes)


def _owner(
    work: UserUnitOfWork, form: FormReader, section: StoredSection
) -> tuple[int | None, int | None]:
    """Parse the selected owner: a member or a cluster."""
    user_id = form.raw("person")
    chosen = form.raw("cluster")
    if user_id and chosen:
        form.add_error("cluster", "Select either a person or a cluster, not both.")
    if chosen:
        active = work.active_clusters()
        cluster_ids = {str(cluster.id): cluster.id for cluster in active}
        if chosen not in cluster_ids:
            form.add_error("cluster", "Please select a cluster from the list.")
        return None, cluster_ids.get(chosen)
    if not user_id:
        # Keep an owner who has no Slack account, as the user menu cannot show them.
        stays = not section.has_lost_owner and not _owner_user_id(work, section)
        return section.owner_person_id if stays else None, None
    membership = membership_of(work, user_id)
    if membership is None or membership.role is Role.EXTERNAL:
        form.add_error("person", _NOT_A_MEMBER)
        return None, None
    return membership.person_id, None


@command(Permission.OUTLINE_WHITEPAPER)
def lock(work: UserUnitOfWork, *, section_id: int, locked: bool) -> StoredSection:
    """Lock or unlock a section's text."""
    stored = section_rows.lock(work.session, work.sig.id, section_id)
    if stored.section.locked is locked:
        return stored
    return _update(work, stored, "locked" if locked else "unlocked", locked=locked)


@command(Permission.WRITE_SECTION)
def change_state(
    work: UserUnitOfWork, *, section_id: int, revision: int, state: SectionState
) -> StoredSection:
    """Change a section's state; only the chair or secretariat can mark it agreed.

    ``revision`` is the one the user saw, so that no one agrees to a text unseen.
    """
    if state is SectionState.AGREED:
        work.require(Permission.OUTLINE_WHITEPAPER)
    stored = section_rows.lock(work.session, work.sig.id, section_id)
    require_writer(work, stored)
    if stored.section.state is state:
        return stored
    if stored.section.revision != revision:
        raise StaleVersionError(_REWRITTEN.format(stored.section.title))
    require_transition(stored, state)
    return _update(work, stored, state, state=state)
