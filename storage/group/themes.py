"""Storage of themes; the slug of a merged theme resolves to its successor.

References to a theme are discovered through the foreign keys, so that merging and
undoing also cover tables that are added later.
"""

from collections.abc import Collection, Iterable, Iterator, Sequence
from typing import Any

import sqlalchemy as sa
from sqlmodel import Session, col, select

from bot.domain.group.clusters import Theme
from bot.domain.group.themes import ThemeUsage, successors
from storage.common.conditions import Not
from storage.common.queries import column, columns
from storage.common.statements import insert_new, lock_rows, revise_rows
from storage.group.registers import RegisterTable, ids_of
from storage.tables import (
    PracticeRevisionRow,
    PracticeRow,
    PracticeStatus,
    PracticeThemeRow,
    ThemeRow,
    metadata,
)
from storage.tables.columns import Json

ROWS = RegisterTable(
    Theme, ThemeRow, "theme", merged_into=(ThemeRow.merged_into_id, ThemeRow.slug)
)
all_themes = ROWS.all
lock = ROWS.lock
add_theme = ROWS.add
remove = ROWS.remove
_Link = sa.Column[Any]
_UNCOUNTED = (PracticeStatus.DRAFT, PracticeStatus.WITHDRAWN, PracticeStatus.REJECTED)
_POSITION = "position"


def themes(session: Session, sig_id: int) -> tuple[Theme, ...]:
    """Return the group's themes in their order, without those that were merged."""
    stored = all_themes(session, sig_id)
    return tuple(theme for theme in stored if theme.merged_into is None)


def ensure_themes(session: Session, sig_id: int, defaults: Iterable[Theme]) -> None:
    """Add the themes that the group lacks, leaving existing ones unchanged."""
    for theme in defaults:
        values = {"slug": theme.slug, "label": theme.label}
        insert_new(session, ThemeRow, sig_id=sig_id, position=theme.position, **values)


def save_successors(session: Session, sig_id: int, themes: Iterable[Theme]) -> None:
    """Store which themes were merged into others, without moving references.

    Themes that form a cycle are left unmerged.
    """
    stored = {theme.slug: theme for theme in all_themes(session, sig_id)}
    ids = {theme.slug: theme.id for theme in stored.values()}
    imported = {theme.slug: theme for theme in themes}
    last = successors(list((stored | imported).values()))
    for slug, theme in imported.items():
        is_acyclic = (stored | imported)[last[slug]].merged_into is None
        if theme.merged_into and theme.merged_into in ids and is_acyclic:
            session.get_one(ThemeRow, ids[slug]).merged_into_id = ids[theme.merged_into]
    session.flush()


def save_details(session: Session, theme: Theme) -> None:
    """Update the name and description of a theme, which must be locked."""
    values = {"label": theme.label, "description": theme.description}
    revise_rows(session, ThemeRow, values, id=theme.id)


def reorder(session: Session, sig_id: int, slugs: Sequence[str]) -> None:
    """Put the themes in this order, followed by any that are not listed."""
    positions = {slug: position for position, slug in enumerate(slugs, start=1)}
    query = select(ThemeRow).where(ThemeRow.sig_id == sig_id)
    for row in session.exec(query.order_by(col(ThemeRow.position))):
        row.position = positions.setdefault(row.slug, len(positions) + 1)
    session.flush()


def merge(session: Session, theme: Theme, into: Theme) -> None:
    """Merge a theme into another, moving all references to it."""
    values = {"moved": _move(session, theme.id, into.id), "merged_into_id": into.id}
    revise_rows(session, ThemeRow, values, id=theme.id)


def edited_since_merge(session: Session, theme: Theme) -> tuple[int, ...]:
    """Return the numbers of the practices edited since the theme was merged."""
    (moved,) = column(session, ThemeRow.moved, id=theme.id)
    revisions = dict(moved["newest"]) if moved else {}
    selected = PracticeRow.id, PracticeRow.number, PracticeRow.revision
    rows = columns(session, *selected, id=[*revisions], number=Not(None))
    return tuple(
        number
        for practice_id, number, revision in rows
        if revision != revisions[practice_id]
    )


def unmerge(session: Session, theme: Theme) -> None:
    """Undo a merge, moving the references back."""
    row = session.get_one(ThemeRow, theme.id)
    if row.moved and row.merged_into_id:
        _undo_move(session, row.moved, old_id=theme.id, new_id=row.merged_into_id)
    row.merged_into_id = row.moved = None
    row.version += 1
    session.flush()


def theme_ids(session: Session, sig_id: int, slugs: Iterable[str]) -> list[int]:
    """Return the ids of themes, resolving merged ones to their successor.

    Raises:
        InvalidInputError: One of them is unknown.
    """
    slug_list = list(slugs)
    if not slug_list:
        return []
    return ids_of("theme", slug_list, known=ids_by_slug(session, sig_id))


def ids_by_slug(session: Session, sig_id: int) -> dict[str, int]:
    """Map each slug to its current theme id, for a write that refers to it.

    A shared lock serialises that write with any merge.
    """
    lock_rows(session, ThemeRow, shared=True, sig_id=sig_id)
    stored = all_themes(session, sig_id)
    ids = {theme.slug: theme.id for theme in stored}
    return {slug: ids[last] for slug, last in successors(stored).items()}


def usage(session: Session, sig_id: int) -> dict[int, ThemeUsage]:
    """Return the usage of each of a group's themes, by id.

    A practice counts under each theme of its latest revision.
    """
    ids = column(session, ThemeRow.id, sig_id=sig_id)
    links = (*_links(), metadata.tables["theme"].c.merged_into_id)
    by_table = {link.table.name: _count_links(session, link, ids) for link in links}
    theme = col(PracticeThemeRow.theme_id)
    shared = _select_latest(theme, sa.func.count()).where(
        col(PracticeRow.sig_id) == sig_id,
        col(PracticeRow.number).is_not(None),
        col(PracticeRow.status).not_in(_UNCOUNTED),
    )
    counts = session.connection().execute(shared.group_by(theme))
    practices = {row[0]: row[1] for row in counts}
    return {
        theme_id: ThemeUsage(
            practices=practices.get(theme_id, 0),
            recommendations=by_table["recommendation_theme"].get(theme_id, 0),
            offers=by_table["offer"].get(theme_id, 0),
            is_used=any(theme_id in counts for counts in by_table.values()),
        )
        for theme_id in ids
    }


def _move(session: Session, old_id: int, new_id: int) -> Json:
    """Repoint all references to another theme; return the data to undo that."""
    texts = _select_latest(PracticeRow.id, PracticeRow.revision).where(
        col(PracticeThemeRow.theme_id) == old_id
    )
    newest = [
        list(row)
        for row in session.connection().execute(texts.order_by(col(PracticeRow.id)))
    ]
    moved: Json = {"links": {}, "doubled": {}, "newest": newest}
    for link in _links():
        keys = _keys(session, link, old_id)
        target_keys = _keys(session, link, new_id)
        doubled = (
            [key for key in keys if key in target_keys] if link.primary_key else []
        )
        name = link.table.name
        moved["doubled"][name] = [
            [list(key), _merge_links(session, link, key, old_id=old_id, new_id=new_id)]
            for key in doubled
        ]
        moved["links"][name] = [list(key) for key in keys if key not in doubled]
        statement = sa.update(link.table).where(link == old_id)
        session.connection().execute(statement.values({link.name: new_id}))
    return moved


def _undo_move(session: Session, moved: Json, *, old_id: int, new_id: int) -> None:
    """Undo a move; links deleted since then are not restored."""
    for link in _links():
        name = link.table.name
        for key in moved["links"].get(name, ()):
            statement = sa.update(link.table).where(
                _key_matches(link, key), link == new_id
            )
            session.connection().execute(statement.values({link.name: old_id}))
        for key, positions in moved["doubled"].get(name, ()):
            _split_link(session, link, key, positions=positions, ids=(old_id, new_id))


def _links() -> Iterator[_Link]:
    for table in metadata.sorted_tables:
        for key in table.foreign_keys:
            if key.column.table.name == "theme" != table.name:
                yield key.parent


def _select_latest(*selected: Any) -> sa.Select[*tuple[Any, ...]]:
    """Return a query over the themes of each practice's latest revision."""
    text = PracticeRevisionRow
    return (
        sa.select(*selected)
        .join_from(PracticeThemeRow, text, col(text.id) == PracticeThemeRow.revision_id)
        .join(PracticeRow, col(PracticeRow.id) == text.practice_id)
        .where(col(PracticeRow.revision) == text.revision)
    )


def _count_links(session: Session, link: Any, ids: Collection[int]) -> dict[int, int]:
    query = sa.select(link, sa.func.count()).where(link.in_(ids)).group_by(link)
    return {row[0]: row[1] for row in session.connection().execute(query)}


def _other_key_columns(link: _Link) -> list[_Link]:
    return [column for column in link.table.primary_key if column is not link]


def _keys(session: Session, link: _Link, theme_id: int) -> list[tuple[int, ...]]:
    keys = _other_key_columns(link)
    query = sa.select(*keys).where(link == theme_id).order_by(*keys)
    return [tuple(row) for row in session.connection().execute(query)]


def _key_matches(link: _Link, key: Sequence[int]) -> Any:
    pairs = zip(_other_key_columns(link), key, strict=True)
    return sa.and_(*(column == value for column, value in pairs))


def _merge_links(
    session: Session, link: _Link, key: Sequence[int], *, old_id: int, new_id: int
) -> list[int]:
    """Merge two links into one at the earlier position; return both positions."""
    table = link.table
    connection = session.connection()
    position = table.c[_POSITION]
    query = sa.select(link, position).where(
        _key_matches(link, key), link.in_((old_id, new_id))
    )
    positions = {row[0]: row[1] for row in connection.execute(query)}
    connection.execute(sa.delete(table).where(_key_matches(link, key), link == old_id))
    update = sa.update(table).where(_key_matches(link, key), link == new_id)
    connection.execute(update.values({_POSITION: min(positions.values())}))
    return [positions[old_id], positions[new_id]]


def _split_link(
    session: Session,
    link: _Link,
    key: Sequence[int],
    *,
    positions: Sequence[int],
    ids: tuple[int, int],
) -> None:
    table = link.table
    connection = session.connection()
    (old_id, new_id) = ids
    (old_position, new_position) = positions
    update = sa.update(table).where(_key_matches(link, key), link == new_id)
    if connection.execute(update.values({_POSITION: new_position})).rowcount:
        names = [column.name for column in _other_key_columns(link)]
        values = dict(zip(names, key, strict=True)) | {link.name: old_id}
        connection.execute(sa.insert(table).values(values | {_POSITION: old_position}))
