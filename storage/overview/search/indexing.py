"""Applies the queue of changed records to the search index.

A document has one token per distinct word: the digit of the word's zone, then the word.
"""

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime
from typing import Any

import sqlalchemy as sa
from sqlalchemy.dialects import postgresql, sqlite
from sqlmodel import Session, col

from bot.domain.overview.search import RecordKind, SearchRecord
from bot.domain.overview.search.similarity import fragments
from bot.domain.practices import Practice
from bot.domain.practices.search import PracticeState
from storage.overview.search import records, vectors
from storage.tables import (
    ClusterRow,
    PracticeNetworkRow,
    PracticeRevisionRow,
    PracticeRow,
    PracticeThemeRow,
)
from storage.tables.search import DOCUMENT, FTS_TABLES, QUEUE, THEME_KIND, WORD

# Small enough that other writers to SQLite wait a fraction of a second at most.
_BATCH_SIZE = 100
# Any fixed number that the other advisory locks do not use.
_LOCK = 7_270_833
# The state of a draft, which only its author may read.
_PRIVATE = "private"
# A tsvector holds less than 1 MB.
_MAX_WORDS = 15_000
_PENDING = sa.select(QUEUE.c.source).limit(1)
_REVISIONS = sa.select(col(PracticeRevisionRow.practice_id))
# Changes to these reach the index through the practices that show their names.
_INDIRECT: Mapping[str, tuple[Any, Any]] = {
    "revision": (_REVISIONS, PracticeRevisionRow.id),
    "theme": (_REVISIONS.join(PracticeThemeRow), PracticeThemeRow.theme_id),
    "network": (_REVISIONS.join(PracticeNetworkRow), PracticeNetworkRow.network_id),
    "organisation": (
        sa.select(col(PracticeRow.id)).join(ClusterRow),
        ClusterRow.organisation_id,
    ),
}


def is_pending(session: Session) -> bool:
    """Whether any change has yet to be indexed."""
    return session.connection().scalar(_PENDING) is not None


def refresh(session: Session) -> None:
    """Index every queued change in this transaction."""
    session.flush()
    while index_batch(session):
        pass


def index_batch(session: Session) -> bool:
    """Index some of the queued changes; return False if there were none.

    Queue entries are deleted before their records are read. A change that commits in
    between leaves a new entry, so none is missed.
    """
    connection = session.connection()
    if connection.dialect.name == "postgresql":
        connection.execute(sa.select(sa.func.pg_advisory_xact_lock(_LOCK)))
    sources = set(connection.scalars(sa.select(QUEUE.c.source).distinct()))
    if not sources:
        return False
    source = min(sources & _INDIRECT.keys() or sources)
    in_source = QUEUE.c.source == source
    queued = sa.select(QUEUE.c.record_id).where(in_source).distinct()
    ids = connection.scalars(
        queued.order_by(QUEUE.c.record_id).limit(_BATCH_SIZE)
    ).all()
    connection.execute(QUEUE.delete().where(in_source, QUEUE.c.record_id.in_(ids)))
    if source == THEME_KIND:
        vectors.reset(session, source, ids, vectors.theme_texts(session, ids))
    if source in _INDIRECT:
        practices, link = _INDIRECT[source]
        kind = sa.literal(RecordKind.PRACTICE.value)
        rows = practices.add_columns(kind).where(link.in_(ids))
        connection.execute(QUEUE.insert().from_select(["record_id", "source"], rows))
    else:
        _index(session, RecordKind(source), ids)
    return True


def state_name(state: PracticeState) -> str:
    """Return a practice's status and visibility as stored in the index."""
    return " ".join(state)


def _state_of(practice: Practice | None) -> str:
    if practice is None:
        return ""
    state = practice.status, practice.audience
    return state_name(state) if practice.number else _PRIVATE


def _document(record: SearchRecord, newest: SearchRecord) -> dict[str, Any]:
    zones = list(record.zones().items())[-_MAX_WORDS:]
    when = record.when
    return {
        "sig_id": record.sig_id,
        "kind": record.kind.value,
        "record_id": record.id,
        "revision": record.revision,
        "day": when.date() if isinstance(when, datetime) else when,
        "is_retired": record.is_retired,
        "size": len(zones),
        "state": _state_of(record.practice),
        "newer_state": "" if newest is record else _state_of(newest.practice),
        "tokens": {f"{zone}{word}" for word, zone in zones},
    }


def _index(session: Session, kind: RecordKind, ids: Sequence[int]) -> None:
    """Replace the documents of these records, except those that have not changed."""
    connection = session.connection()
    loaded = sorted(
        records.load(session, kind, ids), key=lambda record: record.revision
    )
    vectors.reset(session, kind.value, ids, vectors.record_texts(loaded))
    newest = {record.id: record for record in loaded}
    new = {(r.id, r.revision): _document(r, newest[r.id]) for r in loaded}
    outdated = []
    usage: Counter[tuple[int, str]] = Counter()
    for old in _stored(connection, kind, ids):
        document_id = old.pop("id")
        key = (old["record_id"], old["revision"])
        if new.get(key) == old:
            del new[key]
        else:
            outdated.append(document_id)
            usage.subtract((old["sig_id"], token[1:]) for token in old["tokens"])
    for document in new.values():
        usage.update((document["sig_id"], token[1:]) for token in document["tokens"])
    if outdated:
        connection.execute(DOCUMENT.delete().where(DOCUMENT.c.id.in_(outdated)))
    _insert(connection, DOCUMENT, list(new.values()))
    _count_words(connection, {key: change for key, change in usage.items() if change})


def _stored(
    connection: sa.Connection, kind: RecordKind, ids: Sequence[int]
) -> list[dict[str, Any]]:
    tokens: Any = DOCUMENT.c.tokens
    if connection.dialect.name == "sqlite":
        fts = _fts(DOCUMENT)
        tokens = sa.select(fts.c.tokens).where(fts.c.rowid == DOCUMENT.c.id)
        tokens = tokens.scalar_subquery().label("tokens")
    query = sa.select(*(c for c in DOCUMENT.c if c.name != "tokens"), tokens)
    query = query.where(DOCUMENT.c.kind == kind.value, DOCUMENT.c.record_id.in_(ids))
    return [
        {**row, "tokens": set(row.tokens.replace("'", "").split())}
        for row in connection.execute(query).mappings()
    ]


def _count_words(
    connection: sa.Connection, changes: Mapping[tuple[int, str], int]
) -> None:
    """Update the vocabulary; a word that no document uses any more is deleted."""
    if not changes:
        return
    is_sqlite = connection.dialect.name == "sqlite"
    insert = (sqlite if is_sqlite else postgresql).insert(WORD)
    upsert = insert.on_conflict_do_update(
        index_elements=["word", "sig_id"],
        set_={"documents": WORD.c.documents + insert.excluded.documents},
    ).returning(WORD.c.id, WORD.c.sig_id, WORD.c.word, WORD.c.documents)
    values = [
        {"sig_id": sig_id, "word": word, "documents": change}
        | ({} if is_sqlite else {"tokens": _token_string(fragments(word))})
        for (sig_id, word), change in changes.items()
    ]
    rows = connection.execute(upsert, values).all()
    if unused := [{"unused": row.id} for row in rows if row.documents <= 0]:
        delete = WORD.delete().where(WORD.c.id == sa.bindparam("unused"))
        connection.execute(delete, unused)
    if is_sqlite:
        added = (r for r in rows if r.documents == changes[r.sig_id, r.word])
        _insert_fts(connection, WORD, {r.id: fragments(r.word) for r in added})


def _insert(
    connection: sa.Connection, table: sa.Table, rows: Sequence[dict[str, Any]]
) -> None:
    if not rows:
        return
    if connection.dialect.name == "sqlite":
        insert = table.insert().returning(table.c.id, sort_by_parameter_order=True)
        ids = connection.scalars(insert, [row | {"tokens": None} for row in rows])
        tokens = (row["tokens"] for row in rows)
        _insert_fts(connection, table, dict(zip(ids, tokens, strict=True)))
    else:
        values = [row | {"tokens": _token_string(row["tokens"])} for row in rows]
        connection.execute(table.insert(), values)


def _insert_fts(
    connection: sa.Connection, table: sa.Table, tokens: Mapping[int, Iterable[str]]
) -> None:
    rows = [
        {"rowid": key, "tokens": _token_string(tokens[key])} for key in sorted(tokens)
    ]
    if rows:
        connection.execute(_fts(table).insert(), rows)


def _fts(table: sa.Table) -> sa.TableClause:
    return sa.table(FTS_TABLES[table.name], sa.column("rowid"), sa.column("tokens"))


def _token_string(tokens: Iterable[str]) -> str:
    return " ".join(sorted(tokens))
