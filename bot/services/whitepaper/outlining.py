"""The outline of the paper: its sections, whose they are, and how far."""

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
    """Return the outline; a group without a paper gets the default one now."""
    return _outline(work)


def _outline(work: Asked) -> Outline:
    known, here = people(work), listed(work)
    return Outline(
        cards=tuple(_card(work, kept, known) for kept in here),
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
    """Start from a template: no text is lost, and what is taken out can come back."""
    paper_id = ensure(work.session, work.sig)
    rearrange(work.session, work.sig, paper_id, template)
    work.log("started", "outline", paper_id)
    return _outline(work)


@saves(Permission.OUTLINE_WHITEPAPER)
def move(work: Asked, *, section_id: int, place: int, step: int) -> Outline:
    """Move a section one place up (-1) or down (1) from where the reader saw it.

    The same click twice moves it once.
    """
    kept = _found(work, section_id)
    order = [each.id for each in listed(work)]
    if kept.id in order and order.index(kept.id) + 1 == place:
        rows.reorder(work.session, outlines.moved(order, kept.id, step))
        work.log("moved", "section", kept.id)
    return _outline(work)


def _found(work: Asked, section_id: int) -> Kept:
    """Return a section while nobody else changes the outline."""
    ensure(work.session, work.sig)
    return find(work, section_id)


def _changed(work: Asked, kept: Kept, verb: str, **values: object) -> Kept:
    """Store facts of a section, and return it as it is then."""
    rows.change(work.session, kept, **values)
    work.log(verb, "section", kept.id)
    return find(work, kept.id)


@saves(Permission.OUTLINE_WHITEPAPER)
def remove(work: Asked, *, section_id: int) -> Kept:
    """Take a section out of the paper; its texts and comments are kept."""
    kept = _found(work, section_id)
    if kept.section.key == TITLE_PAGE:
        raise InvalidTransitionError("Every paper has its title page; it stays.")
    if kept.section.locked:
        message = f"{kept.section.title} is locked. Unlock it first."
        raise InvalidTransitionError(message)
    if kept.section.is_removed:
        return kept
    return _changed(work, kept, "removed", removed_at=work.now)


@saves(Permission.OUTLINE_WHITEPAPER)
def put_back(work: Asked, *, section_id: int) -> Kept:
    """Put a section back that was taken out, with its texts, at its place."""
    kept = _found(work, section_id)
    if kept.section.is_removed:
        rows.change(work.session, kept, removed_at=None)
        order = [each.id for each in listed(work)]
        rows.reorder(work.session, order)
        work.log("put back", "section", kept.id)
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


_SENT = "This form was sent already: look at /whitepaper outline."


@reads(Permission.OUTLINE_WHITEPAPER)
def additions(work: Asked) -> Additions:
    """Return what the form of a new section offers."""
    here = listed(work)
    keys = {each.section.key for each in here}
    known = tuple(each for key, each in outlines.KNOWN.items() if key not in keys)
    return Additions(known=known, sections=here)


@saves(Permission.OUTLINE_WHITEPAPER)
def add(work: Asked, *, nonce: str, typed: Values) -> Kept:
    """Add a section, a known one or one with a new title; the same nonce adds one."""
    paper_id, form = ensure(work.session, work.sig), Typed(typed)
    here, known = listed(work), outlines.KNOWN.get(form.raw("known"))
    title = form.line("title", TITLE_LIMIT) or (known.title if known else "")
    if not work.is_first("section", nonce):
        if added := _called(title, here):
            return added
        raise InvalidInputError({"title": _SENT})
    if not names.keys(title):
        form.complain("title", "Please give the section a title, or choose one above.")
    _check_title(form, title, here)
    mode = form.choice("mode", list(SectionMode)) or SectionMode.HANDWRITTEN
    form.require()
    held = {e.section.key: e for e in here + listed(work, is_removed=True)}
    new = Section(
        key=known.key if known else outlines.new_key(title, [*held]),
        title=title,
        position=len(held) + 1,
        mode=known.mode if known else SectionMode(mode),
        template=None if known else form.raw("template") or None,
    )
    if before := held.get(new.key):  # it was taken out, and comes back
        rows.change(work.session, before, title=title, removed_at=None)
    section_id = before.id if before else rows.add(work.session, paper_id, new)
    order = [each.id for each in here]
    places = {str(each.id): place for place, each in enumerate(here, start=1)}
    order.insert(places.get(form.raw("after"), len(order)), section_id)
    rows.reorder(work.session, order)
    work.log("added", "section", section_id)
    return find(work, section_id)


def _called(title: str, sections: Iterable[Kept]) -> Kept | None:
    return names.same_as(title, [(each.section.title, each) for each in sections])


def _check_title(form: Typed, title: str, others: Iterable[Kept]) -> None:
    if found := _called(title, others):
        said = f"This reads the same as {found.section.title}; choose another title."
        form.complain("title", said)


_ASIDE = (
    "People have written in this section. If it is only generated, their text is not "
    "printed. Choose below to keep it aside, or leave the section mixed."
)
_REWRITTEN = (
    "{} was written anew since you looked at it, so nothing was changed. Please read "
    "it first."
)
_NOT_HERE = "Please choose a member of this group: /sig members shows who is in it."


@reads(Permission.OUTLINE_WHITEPAPER)
def settings(work: Asked, *, section_id: int) -> Settings:
    """Return what the form about a section shows."""
    kept = find(work, section_id)
    clusters = work.active_clusters()
    return Settings(kept=kept, clusters=clusters, user_id=_account(work, kept))


def _account(work: Asked, kept: Kept) -> str | None:
    """Return the account of whoever should write it, if they have one."""
    if kept.owner_person_id is None or kept.has_lost_owner:
        return None
    return member_rows.person(work.session, kept.owner_person_id).user_id


@saves(Permission.OUTLINE_WHITEPAPER)
def change(work: Asked, *, section_id: int, version: int, typed: Values) -> Kept:
    """Store title, mode, owner and due date; the key stays for ever.

    It asks whether a text should be kept aside that would not be printed any more.
    """
    ensure(work.session, work.sig)
    kept, form = rows.lock(work.session, work.sig.id, section_id), Typed(typed)
    part, title = kept.section, form.title("title", TITLE_LIMIT)
    _check_title(form, title, (each for each in listed(work) if each.id != kept.id))
    mode = SectionMode(form.choice("mode", list(SectionMode)) or part.mode)
    is_lost = mode is SectionMode.GENERATED and part.is_protected and part.has_words
    if is_lost and form.raw("aside") != "yes":
        form.complain("mode", _ASIDE)
    person, cluster = _owner(work, form, kept)
    values: dict[str, object] = {
        "title": title,
        "mode": mode,
        "due_on": form.day("due"),
    }
    values |= {"owner_person_id": person, "owner_cluster_id": cluster}
    form.require()
    held = asdict(part) | asdict(kept)
    if all(held[name] == value for name, value in values.items()):
        return kept  # nothing new, or the same save twice
    return _changed(work, replace(kept, version=version), "changed", **values)


def _owner(work: Asked, form: Typed, kept: Kept) -> tuple[int | None, int | None]:
    """Read who should write it: somebody of the group, or a cluster."""
    user_id, chosen = form.raw("person"), form.raw("cluster")
    if user_id and chosen:
        form.complain("cluster", "Choose a person or a cluster, not both.")
    if chosen:
        active = work.active_clusters()
        known = {str(each.id): each.id for each in active}
        if chosen not in known:
            form.complain("cluster", "Choose one of the list.")
        return None, known.get(chosen)
    if not user_id:
        # An owner known by role only stays: no menu of accounts could show them.
        stays = not kept.has_lost_owner and not _account(work, kept)
        return kept.owner_person_id if stays else None, None
    place = place_of(work, user_id)
    if place is None or place.role is Role.EXTERNAL:
        form.complain("person", _NOT_HERE)
        return None, None
    return place.person_id, None


@saves(Permission.OUTLINE_WHITEPAPER)
def lock(work: Asked, *, section_id: int, locked: bool) -> Kept:
    """Lock a section against changes of its text, or unlock it."""
    kept = rows.lock(work.session, work.sig.id, section_id)
    if kept.section.locked is locked:
        return kept
    return _changed(work, kept, "locked" if locked else "unlocked", locked=locked)


@saves(Permission.WRITE_SECTION)
def step(work: Asked, *, section_id: int, revision: int, state: SectionState) -> Kept:
    """Say how far a section is; that it is agreed only those who lead the group.

    ``revision`` is the text that the reader has seen: nobody agrees to another one.
    """
    if state is SectionState.AGREED:
        work.require(Permission.OUTLINE_WHITEPAPER)
    kept = rows.lock(work.session, work.sig.id, section_id)
    require_writer(work, kept)
    if kept.section.state is state:
        return kept
    if kept.section.revision != revision:
        raise StaleVersionError(_REWRITTEN.format(kept.section.title))
    require_step(kept, state)
    return _changed(work, kept, state, state=state)
