"""Use cases for themes: list with usage, add, edit, merge and remove."""

from collections.abc import Iterable
from dataclasses import replace

from bot.domain import names
from bot.domain.clusters import Theme
from bot.domain.errors import InvalidInputError, InvalidTransitionError
from bot.domain.permissions import Permission
from bot.domain.registers import Edited
from bot.domain.registers import themes as rules
from bot.domain.registers.themes import ThemeCard, ThemeUse
from bot.domain.registers.typed import Typed, Values, read_form
from bot.services.registers import Register, added_before
from bot.services.work import Asked, reads, saves
from storage import themes as rows
from storage.database import alone

_SLUG = 40


@reads(Permission.READ_GROUP)
def listed(work: Asked) -> tuple[Theme, ...]:
    """Return the themes in their order, without those that were merged."""
    return rows.themes(work.session, work.sig.id)


@saves(Permission.MANAGE_THEMES)
def add(work: Asked, *, nonce: str, typed: Values) -> Theme:
    """Add a theme; ``nonce`` makes this idempotent."""
    alone(work.session)
    form, session, sig_id = Typed(typed), work.session, work.sig.id
    new = read_form(form, rules.BLANK)
    existing = rows.all_themes(session, sig_id)
    if not work.is_first("theme", nonce):
        return added_before("theme", new.label, existing, field="label")
    _check_name(form, new, existing)
    slug = names.slug(new.label, _SLUG, between="_") or "theme"
    slug = names.unused(slug, {each.slug for each in existing}, between="_")
    active = [each for each in existing if each.merged_into is None]
    order = rules.read_place(form, [*active, replace(new, slug=slug)], slug)
    form.require()
    added = rows.add_theme(session, sig_id, replace(new, slug=slug))
    rows.reorder(session, sig_id, order)
    work.log("added", "theme", added.id)
    return rows.lock(session, sig_id, added.id)


@saves(Permission.MANAGE_THEMES)
def edit(work: Asked, *, record_id: int, version: int, typed: Values) -> Edited[Theme]:
    """Save a theme's name, description and position; links to it are unaffected."""
    alone(work.session)
    form, session, sig_id = Typed(typed), work.session, work.sig.id
    stored = rows.lock(session, sig_id, record_id)
    changed = read_form(form, stored)
    _check_name(form, changed, rows.all_themes(session, sig_id))
    active = rows.themes(session, sig_id)
    order = rules.read_place(form, active, stored.slug)
    form.require()
    if changed != stored:
        if stored.version != version:
            return Edited(stored=stored, typed=changed)
        rows.save_words(session, changed)
        work.log("edited", "theme", changed.id)
    if stored.merged_into is None and order != tuple(each.slug for each in active):
        rows.reorder(session, sig_id, order)
        work.log("moved", "theme", changed.id)
    return Edited(stored=rows.lock(session, sig_id, record_id))


@saves(Permission.MANAGE_THEMES)
def merge(work: Asked, *, record_id: int, into: str) -> ThemeCard:
    """Merge a theme into another; idempotent.

    Practices, recommendations and offers move. The old slug resolves to the new theme.
    """
    alone(work.session)
    theme = rows.lock(work.session, work.sig.id, record_id)
    if theme.merged_into is None:
        rows.merge(work.session, theme, _target(work, theme, into))
        work.log("merged", "theme", theme.id)
    elif theme.merged_into != into:
        raise InvalidTransitionError(
            f"{theme.label} has already been merged. Undo that first: /sig themes "
            f"show {theme.slug}."
        )
    return _card(work, record_id)


@saves(Permission.MANAGE_THEMES)
def undo_merge(work: Asked, *, record_id: int) -> ThemeCard:
    """Restore a merged theme with its position and links; idempotent."""
    alone(work.session)
    theme = rows.lock(work.session, work.sig.id, record_id)
    if theme.merged_into is not None:
        _require_parting(work, theme)
        rows.part(work.session, theme)
        work.log("parted", "theme", theme.id)
    return _card(work, record_id)


@saves(Permission.MANAGE_THEMES)
def remove(work: Asked, *, record_id: int) -> Theme:
    """Remove an unused theme."""
    alone(work.session)
    theme = rows.lock(work.session, work.sig.id, record_id)
    if _card(work, record_id).use.is_used or theme.merged_into is not None:
        raise InvalidTransitionError(
            f"{theme.label} is in use, so it can't be removed. You can merge it into "
            "another theme instead."
        )
    if rows.themes(work.session, work.sig.id) == (theme,):
        raise InvalidTransitionError(
            "You can't remove the last theme, but you can rename it."
        )
    rows.remove(work.session, theme)
    work.log("removed", "theme", theme.id)
    return theme


def _cards(work: Asked) -> list[ThemeCard]:
    """Return all themes, with merged ones last."""
    existing = {each.slug: each for each in rows.all_themes(work.session, work.sig.id)}
    uses = rows.uses(work.session, work.sig.id)
    return [
        ThemeCard(
            record=theme,
            use=uses.get(theme.id, ThemeUse()),
            successor=existing.get(theme.merged_into or ""),
            may_manage=work.may(Permission.MANAGE_THEMES),
        )
        for theme in sorted(existing.values(), key=lambda each: bool(each.merged_into))
    ]


def _card(work: Asked, theme_id: int) -> ThemeCard:
    return next(each for each in _cards(work) if each.record.id == theme_id)


def _target(work: Asked, theme: Theme, into: str) -> Theme:
    existing = {each.slug: each for each in rows.themes(work.session, work.sig.id)}
    target = existing.get(into)
    if target is None:
        message = "This theme no longer exists. Please select another one."
        raise InvalidInputError({"into": message})
    if target.id == theme.id:
        message = "A theme can't be merged into itself. Please select another one."
        raise InvalidInputError({"into": message})
    return target


def _require_parting(work: Asked, theme: Theme) -> None:
    existing = {each.slug: each for each in rows.all_themes(work.session, work.sig.id)}
    into = existing[theme.merged_into or ""]
    if into.merged_into is not None:
        raise InvalidTransitionError(
            f"{into.label} has since been merged too. Undo that first: /sig themes "
            f"show {into.slug}."
        )
    if changed := rows.written_since_merge(work.session, theme):
        refs = ", ".join(f"P-{number}" for number in sorted(changed))
        raise InvalidTransitionError(
            f"This merge can't be undone, because of later edits to {refs} under "
            f"{into.label}. You can add a new theme instead."
        )


def _check_name(form: Typed, theme: Theme, existing: Iterable[Theme]) -> None:
    others = [(each.label, each) for each in existing if each.id != theme.id]
    if duplicate := names.same_as(theme.label, others):
        merged = " (merged)" if duplicate.merged_into else ""
        message = f"There's already a theme called {duplicate.label}{merged}."
        form.complain("label", f"{message} See /sig themes show {duplicate.slug}.")


REGISTER = Register(
    rows=rows.ROWS, blank=rules.BLANK, manage=Permission.MANAGE_THEMES, cards=_cards
)
