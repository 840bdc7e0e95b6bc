"""Use cases for themes: list with usage, add, edit, merge and remove."""

from collections.abc import Iterable
from dataclasses import replace

from bot.domain.common import names
from bot.domain.common.errors import InvalidInputError, InvalidTransitionError
from bot.domain.common.form_input import FormReader, FormValues, read_form
from bot.domain.common.permissions import Permission
from bot.domain.group import themes as theme_rules
from bot.domain.group.clusters import Theme
from bot.domain.group.registers import EditResult
from bot.domain.group.themes import ThemeCard, ThemeUsage
from bot.services.group.registers import RegisterSpec, find_already_added
from bot.services.group.unit_of_work import UserUnitOfWork, command, query
from storage.common.database import lock_globally
from storage.group import themes as theme_rows


@query(Permission.READ_GROUP)
def list_themes(work: UserUnitOfWork) -> tuple[Theme, ...]:
    """Return the themes in their order, without those that were merged."""
    return theme_rows.themes(work.session, work.sig.id)


@command(Permission.MANAGE_THEMES)
def add(work: UserUnitOfWork, *, nonce: str, typed: FormValues) -> Theme:
    """Add a theme; ``nonce`` makes this idempotent."""
    lock_globally(work.session)
    form = FormReader(typed)
    session = work.session
    sig_id = work.sig.id
    new = read_form(form, theme_rules.BLANK)
    existing = theme_rows.all_themes(session, sig_id)
    if not work.claim_idempotency_key("theme", nonce):
        return find_already_added("theme", new.label, existing, field="label")
    _check_name(form, new, existing)
    slug = theme_rules.new_slug(new.label, {t.slug for t in existing})
    active = [t for t in existing if t.merged_into is None]
    order = theme_rules.read_order(form, [*active, replace(new, slug=slug)], slug)
    form.raise_errors()
    added = theme_rows.add_theme(session, sig_id, replace(new, slug=slug))
    theme_rows.reorder(session, sig_id, order)
    work.audit("added", "theme", added.id)
    return theme_rows.lock(session, sig_id, added.id)


@command(Permission.MANAGE_THEMES)
def edit(
    work: UserUnitOfWork, *, record_id: int, version: int, typed: FormValues
) -> EditResult[Theme]:
    """Save a theme's name, description and position; links to it are unaffected."""
    lock_globally(work.session)
    form = FormReader(typed)
    session = work.session
    sig_id = work.sig.id
    stored = theme_rows.lock(session, sig_id, record_id)
    updated = read_form(form, stored)
    _check_name(form, updated, theme_rows.all_themes(session, sig_id))
    active = theme_rows.themes(session, sig_id)
    order = theme_rules.read_order(form, active, stored.slug)
    form.raise_errors()
    if updated != stored:
        if stored.version != version:
            return EditResult(stored=stored, unsaved=updated)
        theme_rows.save_details(session, updated)
        work.audit("edited", "theme", updated.id)
    if stored.merged_into is None and order != tuple(t.slug for t in active):
        theme_rows.reorder(session, sig_id, order)
        work.audit("moved", "theme", updated.id)
    return EditResult(stored=theme_rows.lock(session, sig_id, record_id))


@command(Permission.MANAGE_THEMES)
def merge(work: UserUnitOfWork, *, record_id: int, into: str) -> ThemeCard:
    """Merge a theme into another; idempotent.

    Practices, recommendations and offers move. The old slug resolves to the new theme.
    """
    lock_globally(work.session)
    theme = theme_rows.lock(work.session, work.sig.id, record_id)
    if theme.merged_into is None:
        theme_rows.merge(work.session, theme, _target(work, theme, into))
        work.audit("merged", "theme", theme.id)
    elif theme.merged_into != into:
        raise InvalidTransitionError(
            f"{theme.label} has already been merged. Undo that first: /sig themes "
            f"show {theme.slug}."
        )
    return _card(work, record_id)


@command(Permission.MANAGE_THEMES)
def undo_merge(work: UserUnitOfWork, *, record_id: int) -> ThemeCard:
    """Restore a merged theme with its position and links; idempotent."""
    lock_globally(work.session)
    theme = theme_rows.lock(work.session, work.sig.id, record_id)
    if theme.merged_into is not None:
        _require_undoable(work, theme)
        theme_rows.unmerge(work.session, theme)
        work.audit("parted", "theme", theme.id)
    return _card(work, record_id)


@command(Permission.MANAGE_THEMES)
def remove(work: UserUnitOfWork, *, record_id: int) -> Theme:
    """Remove an unused theme."""
    lock_globally(work.session)
    theme = theme_rows.lock(work.session, work.sig.id, record_id)
    if _card(work, record_id).use.is_used or theme.merged_into is not None:
        raise InvalidTransitionError(
            f"{theme.label} is in use, so it can't be removed. You can merge it into "
            "another theme instead."
        )
    if theme_rows.themes(work.session, work.sig.id) == (theme,):
        raise InvalidTransitionError(
            "You can't remove the last theme, but you can rename it."
        )
    theme_rows.remove(work.session, theme)
    work.audit("removed", "theme", theme.id)
    return theme


def _cards(work: UserUnitOfWork) -> list[ThemeCard]:
    """Return all themes, with merged ones last."""
    existing = {t.slug: t for t in theme_rows.all_themes(work.session, work.sig.id)}
    uses = theme_rows.usage(work.session, work.sig.id)
    return [
        ThemeCard(
            record=theme,
            use=uses.get(theme.id, ThemeUsage()),
            successor=existing.get(theme.merged_into or ""),
            may_manage=work.may(Permission.MANAGE_THEMES),
        )
        for theme in sorted(existing.values(), key=lambda t: bool(t.merged_into))
    ]


def _card(work: UserUnitOfWork, theme_id: int) -> ThemeCard:
    return next(card for card in _cards(work) if card.record.id == theme_id)


def _target(work: UserUnitOfWork, theme: Theme, into: str) -> Theme:
    existing = {t.slug: t for t in theme_rows.themes(work.session, work.sig.id)}
    target = existing.get(into)
    if target is None:
        message = "This theme no longer exists. Please select another one."
        raise InvalidInputError({"into": message})
    if target.id == theme.id:
        message = "A theme can't be merged into itself. Please select another one."
        raise InvalidInputError({"into": message})
    return target


def _require_undoable(work: UserUnitOfWork, theme: Theme) -> None:
    existing = {t.slug: t for t in theme_rows.all_themes(work.session, work.sig.id)}
    into = existing[theme.merged_into or ""]
    if into.merged_into is not None:
        raise InvalidTransitionError(
            f"{into.label} has since been merged too. Undo that first: /sig themes "
            f"show {into.slug}."
        )
    if numbers := theme_rows.edited_since_merge(work.session, theme):
        refs = ", ".join(f"P-{number}" for number in sorted(numbers))
        raise InvalidTransitionError(
            f"This merge can't be undone, because of later edits to {refs} under "
            f"{into.label}. You can add a new theme instead."
        )


def _check_name(form: FormReader, theme: Theme, existing: Iterable[Theme]) -> None:
    others = [(t.label, t) for t in existing if t.id != theme.id]
    if duplicate := names.same_as(theme.label, others):
        merged = " (merged)" if duplicate.merged_into else ""
        message = f"There's already a theme called {duplicate.label}{merged}."
        form.add_error("label", f"{message} See /sig themes show {duplicate.slug}.")


REGISTER = RegisterSpec(
    rows=theme_rows.ROWS,
    blank=theme_rules.BLANK,
    manage=Permission.MANAGE_THEMES,
    cards=_cards,
)
