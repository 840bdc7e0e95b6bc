"""The words of practices, stored in the transaction that stores their texts."""

from collections.abc import Sequence
from functools import cache
from typing import Any

import sqlalchemy as sa
from sqlmodel import Session, col

from bot.domain.practices import Practice
from bot.domain.practices.search import Labels, Terms, terms_of
from storage.practices.loading import SHOWN, texts
from storage.statements import delete_rows, insert
from storage.tables import NetworkRow, PracticeRow, PracticeSearchRow, ThemeRow
from storage.tables.practices import MARKS, WORDS

_CHUNK = 500
# On SQLite, whose ids have 63 bits, the ids of texts are in the order of practices.
_REVISION_BITS = 20
_PLACES = ("title", "summary", "facts", "rest")
_INTO_WORDS = sa.insert(sa.table(WORDS, *map(sa.column, ("rowid", *_PLACES))))


def index(session: Session, practice: Practice, *, is_new: bool = False) -> None:
    """Store the words of a text as it was read; those that nobody is shown now go."""
    if not is_new:
        this = {"id": practice.id, "at": practice.revision}
        session.connection().execute(_older(), this)
    is_linked = practice.content.themes or practice.content.networks
    labels = labels_of(session, practice.sig_id) if is_linked else Labels({}, {})
    _add(session, [practice], labels)


def reindex(session: Session, sig_id: int) -> None:
    """Store the words of all texts of a group anew, as after an import.

    What a text is found by also stands elsewhere: names of themes, networks, clusters.
    """
    session.flush()
    of_sig = sa.select(col(PracticeRow.id)).where(col(PracticeRow.sig_id) == sig_id)
    stored = col(PracticeSearchRow.practice_id).in_(of_sig)
    session.connection().execute(sa.delete(PracticeSearchRow).where(stored))
    index_missing(session)


def index_missing(session: Session) -> int:
    """Store the words of every text that has none yet; say of how many practices.

    After a migration those are all practices, later usually none.
    """
    is_its = col(PracticeSearchRow.practice_id) == PracticeRow.id
    revision = col(PracticeSearchRow.revision)
    query = (
        sa.select(col(PracticeRow.sig_id), col(PracticeRow.id))
        .where(sa.or_(*(~sa.exists().where(is_its, revision == e) for e in SHOWN)))
        .order_by(col(PracticeRow.sig_id), col(PracticeRow.id))
    )
    by_sig: dict[int, list[int]] = {}
    for sig_id, practice_id in session.connection().execute(query):
        by_sig.setdefault(sig_id, []).append(practice_id)
    for sig_id, ids in by_sig.items():
        labels = labels_of(session, sig_id)
        for chunk in (ids[at : at + _CHUNK] for at in range(0, len(ids), _CHUNK)):
            delete_rows(session, PracticeSearchRow, practice_id=chunk)
            _add(session, [*texts(session, chunk).values()], labels)
    return sum(map(len, by_sig.values()))


def labels_of(session: Session, sig_id: int) -> Labels:
    """Return the names that the group's themes and networks have now."""
    found: tuple[dict[str, str], ...] = ({}, {})
    values = {"sig_id": sig_id}
    for slug, name, is_theme in session.connection().execute(_labels(), values):
        found[is_theme][slug] = name
    return Labels(themes=found[1], networks=found[0])


@cache
def _labels() -> Any:
    of_group: Any = sa.bindparam("sig_id")
    themes = sa.select(col(ThemeRow.slug), col(ThemeRow.label), sa.literal(1))
    networks = sa.select(col(NetworkRow.slug), col(NetworkRow.name), sa.literal(0))
    return sa.union_all(
        themes.where(col(ThemeRow.sig_id) == of_group),
        networks.where(col(NetworkRow.sig_id) == of_group),
    )


@cache
def _older() -> sa.Executable:
    text = PracticeSearchRow
    shown = sa.exists().where(
        col(PracticeRow.id) == text.practice_id, col(text.revision).in_(SHOWN)
    )
    goes = (col(text.revision) == sa.bindparam("at")) | ~shown
    return sa.delete(text).where(col(text.practice_id) == sa.bindparam("id"), goes)


def _add(session: Session, practices: Sequence[Practice], labels: Labels) -> None:
    connection = session.connection()
    is_sqlite = connection.dialect.name == "sqlite"
    rows, words = [], []
    for each in practices:
        terms = terms_of(each, labels)
        row_id = (each.id << _REVISION_BITS) + each.revision
        row = {"practice_id": each.id, "revision": each.revision}
        own = {"id": row_id} if is_sqlite else {"words": _vector(terms)}
        rows.append({**row, **own, "visibility": each.content.visibility})
        places = {name: " ".join(getattr(terms, name)) for name in _PLACES}
        words.append({**places, "rowid": row_id})
    if rows:
        connection.execute(insert(session, PracticeSearchRow), rows)
    if rows and is_sqlite:
        connection.execute(_INTO_WORDS, words)


def _vector(terms: Terms) -> str:
    """Return all words as a tsvector is written, those of a weighty place marked too.

    The marks are those of ``search``: each place has the words of those before it.
    Marks and not weights, because an index alone cannot tell weights apart.
    """
    places = (terms.title, terms.summary, terms.facts, terms.rest)
    words: dict[str, None] = {}
    for at, mark in enumerate(MARKS):
        so_far = (word for known in places[: at + 1] for word in known)
        words |= dict.fromkeys(f"{mark}{word}" for word in so_far)
    return " ".join(f"'{word}'" for word in words)
