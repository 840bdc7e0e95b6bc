"""Applies changes to the outline, and reads the values that an import can change."""

from collections import defaultdict
from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace

from bot.domain.common.permissions import Permission
from bot.domain.common.text import shorten
from bot.domain.group.clusters import Theme
from bot.domain.practices.images import ALT_LIMIT, Picture, image_name, pasted_name
from bot.domain.whitepaper import SectionMode
from bot.domain.whitepaper.models import opening_key
from bot.domain.whitepaper.outline import initial_paper
from bot.domain.whitepaper.paper_import.outline_changes import (
    YES,
    Aspect,
    OutlineChange,
)
from bot.domain.whitepaper.paper_import.record_fields import (
    ADDRESSED_TO,
    FIELDS,
    PRACTICE,
    FieldKey,
    RecordKey,
)
from bot.domain.whitepaper.paper_import.reimport import (
    BodyEdit,
    Loss,
    LossKind,
    PaperImportPlan,
)
from bot.domain.whitepaper.states import MergeOutcome
from bot.services.group.unit_of_work import UnitOfWork, UserUnitOfWork
from bot.services.practices.corrections import notify_of_picture
from bot.services.whitepaper import arrangement as arrangement_service
from bot.services.whitepaper.paper_import import records as import_records
from bot.services.whitepaper.sections import (
    change_paper,
    reorder_sections,
    sections_by_key,
)
from storage.group import themes as theme_rows
from storage.practices import images as image_rows
from storage.practices import records as practice_rows
from storage.practices import themes as practice_themes
from storage.practices.queries import load
from storage.whitepaper import papers as paper_rows
from storage.whitepaper import sections as section_rows

# Values by aspect and key. One that is absent is empty.
PaperState = dict[tuple[Aspect, str], str]


def is_leader(work: UnitOfWork) -> bool:
    """Whether the person may change the title and outline; the operator may."""
    return not isinstance(work, UserUnitOfWork) or work.may(
        Permission.OUTLINE_WHITEPAPER
    )


def with_held_changes(work: UnitOfWork, plan: PaperImportPlan) -> PaperImportPlan:
    """Return a plan as it applies to the person who imports it."""
    return plan if is_leader(work) else for_editor(work, plan)


def for_editor(work: UnitOfWork, plan: PaperImportPlan) -> PaperImportPlan:
    """Hold back the changes that only the chair or secretariat may make.

    An editor may still empty a chapter, so that joined text is not printed twice.
    """
    plan = _keep_title_and_order(work, replace(plan, is_for_leader=False))
    if not any(change.needs_leader for change in plan.changes):
        return plan
    stored = sections_by_key(work.session, work.sig)
    removed = [stored[c.key].section for c in plan.changes if c.is_removal]
    emptied = (
        BodyEdit(
            key=section.key,
            title=section.title,
            fate=MergeOutcome.CHANGED,
            base=section.body or "",
            current=section.body or "",
            edited="",
            result="",
            revision=section.revision,
        )
        for section in removed
        if section.has_words and section.is_protected
    )
    changes = (replace(change, is_held=change.needs_leader) for change in plan.changes)
    return replace(plan, bodies=(*plan.bodies, *emptied), changes=tuple(changes))


def _keep_title_and_order(work: UnitOfWork, plan: PaperImportPlan) -> PaperImportPlan:
    """Let a paper written elsewhere add sections, but not move any or set the title."""
    titles = (
        Loss(LossKind.TITLE, text) for text in (plan.title, plan.subtitle) if text
    )
    plan = replace(plan, title="", subtitle="", losses=(*plan.losses, *titles))
    if not any(edit.chapter for edit in plan.bodies):
        return plan
    paper = paper_rows.paper(work.session, work.sig.id) or initial_paper(work.sig)
    existing = [section.key for section in paper.sections]
    in_order = iter(existing)
    order = (next(in_order) if key in existing else key for key in plan.order)
    return replace(plan, order=tuple(order))


def read_state(work: UnitOfWork, keys: Collection[RecordKey]) -> PaperState:
    """Return the paper's outline and texts, and the values of these records."""
    session = work.session
    paper = paper_rows.paper(session, work.sig.id, with_removed=True)
    paper = paper or initial_paper(work.sig)
    themes = theme_rows.themes(session, work.sig.id)
    state = {
        (Aspect.TITLE, ""): paper.title,
        (Aspect.SUBTITLE, ""): paper.subtitle,
        (Aspect.CHAPTER_ORDER, ""): " ".join(s.key for s in paper.sections),
        (Aspect.THEME_ORDER, ""): " ".join(theme.slug for theme in themes),
        (Aspect.RECORD_ORDER, ""): " ".join(paper.order),
    }
    for section in paper.sections:
        state[Aspect.CHAPTER_TITLE, section.key] = section.title
        state[Aspect.CHAPTER_MODE, section.key] = section.mode.value
        state[Aspect.REMOVED, section.key] = YES if section.is_removed else ""
        state[Aspect.TEXT, section.key] = section.body or ""
    state |= {(Aspect.THEME_LABEL, theme.slug): theme.label for theme in themes}
    state |= {(Aspect.LEFT_OUT, ref): YES for ref in paper.left_out}
    state |= _practice_values(work, [key for key in keys if key.kind == PRACTICE])
    state |= _other_values(work, [key for key in keys if key.kind != PRACTICE])
    return state


def _practice_values(
    work: UnitOfWork, keys: Sequence[RecordKey]
) -> Iterator[tuple[tuple[Aspect, str], str]]:
    if not keys:
        return
    refs = {image_name(key.number): key.ref for key in keys}
    for picture in image_rows.get_by_names(work.session, work.sig.id, refs):
        yield (Aspect.PICTURE, refs[picture.name]), pasted_name(picture.content)
    numbers = tuple(key.number for key in keys)
    for practice in load(work.session, sig_id=work.sig.id, number=numbers):
        yield (Aspect.PRACTICE_THEMES, practice.ref), " ".join(practice.content.themes)
        yield (Aspect.REVISION, practice.ref), str(practice.revision)


def _other_values(
    work: UnitOfWork, keys: Sequence[RecordKey]
) -> Iterator[tuple[tuple[Aspect, str], str]]:
    records = import_records.load_records(work.session, work.sig.id, keys)
    for record in (records[key] for key in keys if key in records):
        names = [*FIELDS[record.key.kind]]
        if stored := record.recommendation:
            names.append(ADDRESSED_TO)
            is_outdated = stored.has_outdated_replies
            yield (Aspect.OUTDATED, record.key.ref), YES if is_outdated else ""
        for name in names:
            yield (Aspect.TEXT, str(FieldKey(record.key, name))), record.text(name)


def apply_changes(
    work: UnitOfWork, changes: Sequence[OutlineChange], *, batch: str
) -> None:
    """Give each aspect its new value; the caller has locked the outline."""
    by_aspect = defaultdict[Aspect, list[OutlineChange]](list)
    for change in changes:
        if not change.is_held:
            by_aspect[change.aspect].append(change)
    for aspect in Aspect:
        for change in by_aspect[aspect]:
            _apply(work, change)
    _set_pictures(work, by_aspect[Aspect.PICTURE], batch)
    for value in (YES, ""):
        if refs := [c.key for c in by_aspect[Aspect.LEFT_OUT] if c.after == value]:
            arrangement_service.set_left_out(
                work, refs, is_left_out=bool(value), batch=batch
            )


def _apply(work: UnitOfWork, change: OutlineChange) -> None:
    session = work.session
    match change.aspect:
        case Aspect.TITLE | Aspect.SUBTITLE:
            change_paper(work, **{change.aspect.value: change.after})
        case Aspect.CHAPTER_TITLE | Aspect.CHAPTER_MODE | Aspect.REMOVED:
            _update_section(work, change)
        case Aspect.CHAPTER_ORDER:
            reorder_sections(session, work.sig, change.after.split())
        case Aspect.THEME_LABEL:
            _set_theme_label(work, change.key, change.after)
        case Aspect.THEME_ORDER:
            theme_rows.reorder(session, work.sig.id, change.after.split())
        case Aspect.PRACTICE_THEMES:
            found = practice_rows.get(session, work.sig.id, _number(change))
            practice = practice_rows.lock(session, found.id)
            practice_themes.assign(session, practice, change.after.split())
            work.audit("set themes of", "practice", practice.id)
        case Aspect.RECORD_ORDER:
            arrangement_service.set_order(work, change.after.split())


def _number(change: OutlineChange) -> int:
    return int(change.key.partition("-")[2])


def _update_section(work: UnitOfWork, change: OutlineChange) -> None:
    stored = sections_by_key(work.session, work.sig)[change.key]
    if change.aspect is Aspect.REMOVED:
        removed_at = work.now if change.after else None
        section_rows.update(work.session, stored, removed_at=removed_at)
    elif change.aspect is Aspect.CHAPTER_MODE:
        section_rows.update(work.session, stored, mode=SectionMode(change.after))
    else:
        section_rows.update(work.session, stored, title=change.after)
    work.audit("changed", "section", stored.id)


def _set_theme_label(work: UnitOfWork, slug: str, label: str) -> None:
    """Add or rename a theme."""
    existing = theme_rows.all_themes(work.session, work.sig.id)
    theme = next((theme for theme in existing if theme.slug == slug), None)
    if theme is None:
        position = max((theme.position for theme in existing), default=0) + 1
        new = Theme(slug=slug, label=label, position=position)
        work.audit(
            "added", "theme", theme_rows.add_theme(work.session, work.sig.id, new).id
        )
    else:
        locked = theme_rows.lock(work.session, work.sig.id, theme.id)
        theme_rows.save_details(work.session, replace(locked, label=label))
        work.audit("edited", "theme", theme.id)
        if opening := sections_by_key(work.session, work.sig).get(opening_key(theme)):
            section_rows.update(work.session, opening, title=label)


def _set_pictures(
    work: UnitOfWork, changes: Sequence[OutlineChange], batch: str
) -> None:
    """Give practices new pictures. An old one is kept, so that undoing restores it."""
    if not changes:
        return
    own = {change.key: image_name(_number(change)) for change in changes}
    names = [*own.values(), *(change.after for change in changes)]
    # Read them all first, since a picture may move from one practice to another.
    found = image_rows.get_by_names(work.session, work.sig.id, names)
    pictures = {picture.name: picture for picture in found}
    for change in changes:
        name = own[change.key]
        new = pictures.get(change.after)
        if change.after and new is None:
            continue  # a Markdown file only names it, and the check says so
        if old := pictures.get(name):
            kept = replace(old, name=pasted_name(old.content))
            image_rows.save(work.session, work.sig.id, kept)
            image_rows.remove(work.session, work.sig.id, name)
        if new:
            alt = shorten("".join(change.details) or new.alt, ALT_LIMIT)
            picture = Picture(name=name, alt=alt, content=new.content)
            image_rows.save(work.session, work.sig.id, picture)
        notify_of_picture(work, _number(change), batch=batch)
