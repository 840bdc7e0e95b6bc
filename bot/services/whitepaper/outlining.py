"""Use cases for the outline: its sections, their owners and their states."""

from collections.abc import Iterable, Mapping
from dataclasses import asdict, replace

from bot.domain import names
from bot.domain.errors import (
    InvalidInputError,
    InvalidTransitionError,
    StaleVersionError,
)
from bot.domain.permissions import Permission, Role
from bot.domain.registers.typed import Typed, Values
from bot.domain.whitepaper import Section, SectionMode, SectionState
from bot.domain.whitepaper import outline as outlines
from bot.domain.whitepaper.outline import Additions, Card, Outline, Settings, Template
from bot.domain.whitepaper.sections import TITLE_LIMIT, Kept, require_step
from bot.domain.whitepaper.values import TITLE_PAGE
from bot.services.members.people import place_of
from bot.services.whitepaper.common import (
    ensure,
    find,
    is_writer,
    listed,
    owner_words,
    people,
    reads_outline,
    rearrange,
    require_writer,
    set_title,
)
from bot.services.work import Asked, reads, saves
from storage import members as member_rows
from storage.whitepaper import sections as rows


@reads_outline(Permission.READ_WHITEPAPER)
def outline(work: Asked) -> Outline:
    """Return the outline, creating the default one if there is none."""
    return _outline(work)


def _outline(work: Asked) -> Outline:
    labels, present = people(work), listed(work)
    return Outline(
        cards=tuple(_card(work, stored, labels) for stored in present),
        removed=listed(work, is_removed=True),
        may_change=work.may(Permission.OUTLINE_WHITEPAPER),
    )


@reads(Permission.READ_WHITEPAPER)
def card(work: Asked, *, section_id: int) -> Card:
    """Return one section of the outline."""
    return _card(work, find(work, section_id), people(work))


def _card(work: Asked, kept: Kept, known: Mapping[int, str]) -> Card:
    return Card(
        kept=kept,
        owner=owner_words(kept, known) if kept.section.owner else "",
        may_write=is_writer(work, kept),
        is_overdue=kept.section.is_overdue(work.today),
    )


@saves(Permission.OUTLINE_WHITEPAPER)
def start(work: Asked, *, template: Template) -> Outline:
    """Switch to a template; no text is lost, and dropped sections can be restored."""
    paper_id = ensure(work.session, work.sig)
    rearrange(work.session, work.sig, paper_id, template)
    work.log("started", "outline", paper_id)
    return _outline(work)


@saves(Permission.OUTLINE_WHITEPAPER)
def move(work: Asked, *, section_id: int, place: int, step: int) -> Outline:
    """Move a section up (-1) or down (1) from the position that the user saw.

    A repeated click moves it only once.
    """
    stored = _found(work, section_id)
    order = [each.id for each in listed(work)]
    if stored.id in order and order.index(stored.id) + 1 == place:
        rows.reorder(work.session, outlines.moved(order, stored.id, step))
        work.log("moved", "section", stored.id)
    return _outline(work)


def _found(work: Asked, section_id: int) -> Kept:
    """Lock the outline and return a section."""
    ensure(work.session, work.sig)
    return find(work, section_id)


def _changed(work: Asked, kept: Kept, verb: str, **values: object) -> Kept:
    """Update a section and return the result."""
    rows.change(work.session, kept, **values)
    work.log(verb, "section", kept.id)
    return find(work, kept.id)


@saves(Permission.OUTLINE_WHITEPAPER)
def remove(work: Asked, *, section_id: int) -> Kept:
    """Remove a section from the paper, keeping its text and comments."""
    stored = _found(work, section_id)
    if stored.section.key == TITLE_PAGE:
        raise InvalidTransitionError("The title page can't be removed.")
    if stored.section.locked:
        message = f"{stored.section.title} is locked. Unlock it first."
        raise InvalidTransitionError(message)
    if stored.section.is_removed:
        return stored
    return _changed(work, stored, "removed", removed_at=work.now)


@saves(Permission.OUTLINE_WHITEPAPER)
def put_back(work: Asked, *, section_id: int) -> Kept:
    """Restore a removed section, with its text, to its former position."""
    stored = _found(work, section_id)
    if stored.section.is_removed:
        rows.change(work.session, stored, removed_at=None)
        order = [each.id for each in listed(work)]
        rows.reorder(work.session, order)
        work.log("put back", "section", stored.id)
    return find(work, section_id)


@saves(Permission.OUTLINE_WHITEPAPER)
def retitle(work: Asked, *, typed: Values) -> str:
    """Store the title, subtitle and contact of the paper, and return the title."""
    form, limit = Typed(typed), outlines.PAPER_TITLE_LIMIT
    title = form.line("title", limit, missing="Please enter a title.") or ""
    subtitle, contact = form.line("subtitle", limit), form.line("contact", limit)
    form.require()
    set_title(work, title, subtitle or "", contact=contact)
    work.log("retitled", "sig", work.sig.id)
    return title


_SENT = "This form has already been submitted. See /whitepaper outline."


@reads(Permission.OUTLINE_WHITEPAPER)
def additions(work: Asked) -> Additions:
    """Return the options for the new section modal."""
    present = listed(work)
    keys = {each.section.key for each in present}
    available = tuple(each for key, each in outlines.KNOWN.items() if key not in keys)
    return Additions(known=available, sections=present)


@saves(Permission.OUTLINE_WHITEPAPER)
def add(work: Asked, *, nonce: str, typed: Values) -> Kept:
    """Add a standard or custom section; idempotent by nonce."""
    paper_id, form = ensure(work.session, work.sig), Typed(typed)
    present, standard = listed(work), outlines.KNOWN.get(form.raw("known"))
    title = form.line("title", TITLE_LIMIT) or (standard.title if standard else "")
    if not work.is_first("section", nonce):
        if added := _called(title, present):
            return added
        raise InvalidInputError({"title": _SENT})
    if not names.keys(title):
        form.complain("title", "Please enter a title or select a standard section.")
    _check_title(form, title, present)
    mode = form.choice("mode", list(SectionMode)) or SectionMode.HANDWRITTEN
    form.require()
    by_key = {e.section.key: e for e in present + listed(work, is_removed=True)}
    new = Section(
        key=standard.key if standard else outlines.new_key(title, [*by_key]),
        title=title,
        position=len(by_key) + 1,
        mode=standard.mode if standard else SectionMode(mode),
        template=None if standard else form.raw("template") or None,
    )
    if before := by_key.get(new.key):  # restore a removed section
        rows.change(work.session, before, title=title, removed_at=None)
    section_id = before.id if before else rows.add(work.session, paper_id, new)
    order = [each.id for each in present]
    places = {str(each.id): place for place, each in enumerate(present, start=1)}
    order.insert(places.get(form.raw("after"), len(order)), section_id)
    rows.reorder(work.session, order)
    work.log("added", "section", section_id)
    return find(work, section_id)


def _called(title: str, sections: Iterable[Kept]) -> Kept | None:
    return names.same_as(title, [(each.section.title, each) for each in sections])


def _check_title(form: Typed, title: str, others: Iterable[Kept]) -> None:
    if duplicate := _called(title, others):
        message = (
            f"There's already a section called {duplicate.section.title}. Please "
            "choose another title."
        )
        form.complain("title", message)


_ASIDE = (
    "This section has text of its own, which won't appear if you switch to automatic. "
    "Confirm below that it should be hidden, or select “Automatic, plus your own "
    "text”."
)
_REWRITTEN = (
    "{} has been edited since you opened it, so nothing was changed. Please read the "
    "new version first."
)
_NOT_HERE = "Please select a member of this group (see /sig members)."


@reads(Permission.OUTLINE_WHITEPAPER)
def settings(work: Asked, *, section_id: int) -> Settings:
    """Return the data for a section's settings modal."""
    stored = find(work, section_id)
    clusters = work.active_clusters()
    return Settings(kept=stored, clusters=clusters, user_id=_account(work, stored))


def _account(work: Asked, kept: Kept) -> str | None:
    """Return the Slack user id of a section's owner, if there is one."""
    if kept.owner_person_id is None or kept.has_lost_owner:
        return None
    return member_rows.person(work.session, kept.owner_person_id).user_id


@saves(Permission.OUTLINE_WHITEPAPER)
def change(work: Asked, *, section_id: int, version: int, typed: Values) -> Kept:
    """Update a section's title, mode, owner and due date; its key never changes.

    A mode that would hide existing text needs confirmation.
    """
    ensure(work.session, work.sig)
    stored, form = rows.lock(work.session, work.sig.id, section_id), Typed(typed)
    part, title = stored.section, form.title("title", TITLE_LIMIT)
    _check_title(form, title, (each for each in listed(work) if each.id != stored.id))
    mode = SectionMode(form.choice("mode", list(SectionMode)) or part.mode)
    is_lost = mode is SectionMode.GENERATED and part.is_protected and part.has_words
    if is_lost and form.raw("aside") != "yes":
        form.complain("mode", _ASIDE)
    person, cluster = _owner(work, form, stored)
    values: dict[str, object] = {
        "title": title,
        "mode": mode,
        "due_on": form.day("due"),
    }
    values |= {"owner_person_id": person, "owner_cluster_id": cluster}
    form.require()
    current = asdict(part) | asdict(stored)
    if all(current[name] == value for name, value in values.items()):
        return stored  # unchanged, or a duplicate submission
    return _changed(work, replace(stored, version=version), "changed", **values)


def _owner(work: Asked, form: Typed, kept: Kept) -> tuple[int | None, int | None]:
    """Parse the selected owner: a member or a cluster."""
    user_id, chosen = form.raw("person"), form.raw("cluster")
    if user_id and chosen:
        form.complain("cluster", "Select either a person or a cluster, not both.")
    if chosen:
        active = work.active_clusters()
        cluster_ids = {str(each.id): each.id for each in active}
        if chosen not in cluster_ids:
            form.complain("cluster", "Please select a cluster from the list.")
        return None, cluster_ids.get(chosen)
    if not user_id:
        # Keep an owner who has no Slack account, as the user menu cannot show them.
        stays = not kept.has_lost_owner and not _account(work, kept)
        return kept.owner_person_id if stays else None, None
    membership = place_of(work, user_id)
    if membership is None or membership.role is Role.EXTERNAL:
        form.complain("person", _NOT_HERE)
        return None, None
    return membership.person_id, None


@saves(Permission.OUTLINE_WHITEPAPER)
def lock(work: Asked, *, section_id: int, locked: bool) -> Kept:
    """Lock or unlock a section's text."""
    stored = rows.lock(work.session, work.sig.id, section_id)
    if stored.section.locked is locked:
        return stored
    return _changed(work, stored, "locked" if locked else "unlocked", locked=locked)


@saves(Permission.WRITE_SECTION)
def step(work: Asked, *, section_id: int, revision: int, state: SectionState) -> Kept:
    """Change a section's state; only the chair or secretariat can mark it agreed.

    ``revision`` is the one the user saw, so that no one agrees to a text unseen.
    """
    if state is SectionState.AGREED:
        work.require(Permission.OUTLINE_WHITEPAPER)
    stored = rows.lock(work.session, work.sig.id, section_id)
    require_writer(work, stored)
    if stored.section.state is state:
        return stored
    if stored.section.revision != revision:
        raise StaleVersionError(_REWRITTEN.format(stored.section.title))
    require_step(stored, state)
    return _changed(work, stored, state, state=state)
