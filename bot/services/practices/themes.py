"""Use cases for setting the themes and kinds of difficulty of accepted practices.

They only decide where a practice is printed or quoted, so setting them needs no review
and does not notify the author.
"""

from collections.abc import Mapping, Sequence

from bot.domain.common.errors import InvalidInputError
from bot.domain.common.permissions import Permission
from bot.domain.group.clusters import Theme
from bot.domain.practices import Practice
from bot.domain.practices.difficulties import DIFFICULTY_KINDS
from bot.domain.practices.models import DECIDED
from bot.domain.practices.theme_suggestions import closest_themes
from bot.domain.practices.validation import MAX_THEMES
from bot.embeddings.model import search_model
from bot.services.group.unit_of_work import UserUnitOfWork, command, query
from bot.services.practices.queries import lock_editable
from storage.group import themes as theme_rows
from storage.practices import records as practice_rows
from storage.practices import theme_vectors
from storage.practices import themes as practice_themes


@query(Permission.MANAGE_THEMES)
def form_data(
    work: UserUnitOfWork, *, number: int | None = None
) -> tuple[Sequence[Practice], Sequence[Theme]]:
    """Return the group's themes, and one practice or all accepted ones.

    Practices without a theme come first.
    """
    themes = theme_rows.themes(work.session, work.sig.id)
    if number is not None:
        return [practice_rows.get(work.session, work.sig.id, number)], themes
    practices = sorted(_accepted(work), key=lambda item: bool(item.content.themes))
    return practices, themes


@query(Permission.MANAGE_THEMES)
def suggest(
    work: UserUnitOfWork, *, practices: Sequence[Practice]
) -> dict[int, list[Theme]]:
    """Return likely themes by practice id, from vectors that are already stored."""
    model = search_model.name
    if not model:
        return {}
    themes = theme_rows.themes(work.session, work.sig.id)
    own = [practice for practice in practices if practice.sig_id == work.sig.id]
    return closest_themes(
        theme_vectors.of_practices(work.session, own, model),
        theme_vectors.of_themes(work.session, themes, model),
    )


@command(Permission.MANAGE_THEMES)
def add(work: UserUnitOfWork, *, practice_id: int, slug: str) -> tuple[Practice, str]:
    """Give a practice one more theme; return the practice and the theme's label."""
    practice = lock_editable(work, practice_id)
    _set(work, practice, [*dict.fromkeys([*practice.content.themes, slug])])
    themes = theme_rows.all_themes(work.session, work.sig.id)
    return practice, next(theme.label for theme in themes if theme.slug == slug)


@command(Permission.MANAGE_THEMES)
def assign(work: UserUnitOfWork, *, chosen: Mapping[int, Sequence[str]]) -> int:
    """Set themes by practice id; return how many accepted practices still have none."""
    for practice_id, slugs in sorted(chosen.items()):
        _set(work, lock_editable(work, practice_id), slugs)
    return sum(not practice.content.themes for practice in _accepted(work))


@command(Permission.MANAGE_THEMES)
def assign_difficulty_kinds(
    work: UserUnitOfWork, *, chosen: Mapping[int, Sequence[str]]
) -> None:
    """Set the kinds of difficulty by practice id."""
    for practice_id, selected in sorted(chosen.items()):
        practice = lock_editable(work, practice_id)
        kinds = [kind for kind in DIFFICULTY_KINDS if kind in selected]
        practice_themes.assign_difficulty_kinds(work.session, practice, kinds)
        work.audit("set difficulties of", "practice", practice.id)


def _set(work: UserUnitOfWork, practice: Practice, slugs: Sequence[str]) -> None:
    if len(slugs) > MAX_THEMES:
        message = f"Select up to {MAX_THEMES} themes."
        raise InvalidInputError({str(practice.id): message})
    practice_themes.assign(work.session, practice, slugs)
    work.audit("set themes of", "practice", practice.id)


def _accepted(work: UserUnitOfWork) -> list[Practice]:
    numbered = practice_rows.list_numbered(work.session, work.sig.id)
    return [practice for practice in numbered if practice.status in DECIDED]
