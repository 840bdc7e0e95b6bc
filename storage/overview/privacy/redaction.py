"""Removes a person's name from all texts, in batches for short transactions."""

import json
import re
from collections.abc import Callable, Collection, Iterator, Sequence
from contextlib import suppress
from functools import partial
from typing import Any, NamedTuple

import sqlalchemy as sa
from sqlmodel import Session

from bot.domain.common.personal_data.privacy import (
    ERASED_IN_KEY,
    PersonIdentifiers,
    map_texts,
)
from bot.domain.common.text import digest
from bot.domain.whitepaper import EditionState
from storage.common import personal_data
from storage.common.personal_data import Condition
from storage.common.statements import delete_rows
from storage.overview.search import indexing
from storage.tables import PracticeSearchRow
from storage.tables.personal import DataClass

# Columns whose hash is stored in a ``sha256`` column of the same row.
_HASHED = {"body", "markdown"}
# Keeps each transaction short, so that others can save forms during an erasure.
_ROWS_PER_BATCH = 100
_WHOLE_PAPERS = {"edition", "paper_import"}  # one row is a batch


class RowVersion(NamedTuple):
    """Identifies a row at one point in time; redaction does not change this."""

    table: str
    key: tuple[Any, ...]
    updated_at: Any


class RedactionBatch(NamedTuple):
    table: sa.Table
    rows: Sequence[RowVersion]


def batches(
    session: Session, sig_id: int, *, without: Collection[RowVersion] = ()
) -> Iterator[RedactionBatch]:
    """Yield the group's rows that contain user-written text."""
    for table in personal_data.tables():
        if not personal_data.columns_holding(table, DataClass.USER_TEXT):
            continue
        query = sa.select(table.c.updated_at, *table.primary_key.columns)
        result = session.connection().execute(query.where(_editable(table, sig_id)))
        versions = (RowVersion(table.name, (*key,), at) for at, *key in result.all())
        rows = [version for version in versions if version not in without]
        size = 1 if table.name in _WHOLE_PAPERS else _ROWS_PER_BATCH
        for start in range(0, len(rows), size):
            yield RedactionBatch(table, rows[start : start + size])


def has_traces(
    session: Session, batch: RedactionBatch, identifiers: PersonIdentifiers
) -> bool:
    """Whether any text of the batch names the person."""
    query = sa.select(
        *personal_data.columns_holding(batch.table, DataClass.USER_TEXT)
    ).where(_within(batch))
    rows = session.connection().execute(query).all()
    values = (value for row in rows for value in row)
    return any(_edited(batch.table, v, identifiers.redact) != v for v in values)


def redact(
    session: Session, sig_id: int, batch: RedactionBatch, identifiers: PersonIdentifiers
) -> None:
    """Remove the person from the batch's texts and from the search index."""
    edit_texts(session, sig_id, batch, identifiers.redact)


def load_rows(session: Session, batch: RedactionBatch) -> Sequence[sa.RowMapping]:
    """Return a batch's keys and texts, newest row first."""
    table = batch.table
    columns = [c for c in table.c if not isinstance(c.type, sa.LargeBinary)]
    newest_first = (column.desc() for column in table.primary_key.columns)
    query = sa.select(*columns).where(_within(batch)).order_by(*newest_first)
    return session.connection().execute(query).mappings().all()


def edit_texts(
    session: Session, sig_id: int, batch: RedactionBatch, edit: Callable[[Any], Any]
) -> None:
    """Edit the batch's texts and bring the search index up to date."""
    table = batch.table
    where = _within(batch) & _editable(table, sig_id)
    changed = _replace(session, table, DataClass.USER_TEXT, where, edit)
    if changed and table.name == "practice_revision":
        # The previous release may have indexed them during a rolling update.
        practices = {row["practice_id"] for row in changed}
        delete_rows(session, PracticeSearchRow, practice_id=practices)
    if changed:
        indexing.refresh(session)


def replace_account(session: Session, sig_id: int, account: str, by: str) -> None:
    """Replace a Slack id in system-written text by a pseudonym, keeping keys unique."""
    identifiers = PersonIdentifiers(account=account)
    for table in personal_data.tables():
        if conditions := [
            sa.cast(column, sa.Text).icontains(account, autoescape=True)
            for column in personal_data.columns_holding(table, DataClass.SYSTEM_TEXT)
        ]:
            where = _editable(table, sig_id) & sa.or_(*conditions)
            _replace(
                session,
                table,
                DataClass.SYSTEM_TEXT,
                where,
                lambda text: identifiers.redact(text, by),
            )


def rename_keys(session: Session, sig_id: int, identifiers: PersonIdentifiers) -> None:
    """Remove a name from keys such as ``interview_anna_berg``, wherever they occur."""
    for table in personal_data.tables():
        for column in personal_data.columns_holding(table, DataClass.NAMED_KEY):
            query = sa.select(table.c.id, column).where(_editable(table, sig_id))
            for row_id, key in session.connection().execute(query).all():
                new = identifiers.redact(key, f"{ERASED_IN_KEY}{row_id}")
                if new != key:
                    _rename_key(session, sig_id, key, new)


def _rename_key(session: Session, sig_id: int, old: str, new: str) -> None:
    # The id of a heading has hyphens where its key has underscores.
    forms = {old.replace("_", "-"): new.replace("_", "-"), old: new}
    options = "|".join(map(re.escape, forms))
    pattern = re.compile(rf"(?<![^\W_])(?:{options})(?![^\W_]|@)")
    edit = partial(map_texts, edit=partial(pattern.sub, lambda key: forms[key[0]]))
    for table in personal_data.tables():
        for kind in (DataClass.NAMED_KEY, DataClass.SYSTEM_TEXT, DataClass.USER_TEXT):
            _replace(session, table, kind, _editable(table, sig_id), edit)


def update_keeping_timestamp(
    session: Session, table: sa.Table, where: Condition, /, **new: Any
) -> None:
    """Update rows but not ``updated_at``, which decides whose vote came last."""
    statement = (
        sa.update(table).where(where).values(updated_at=table.c.updated_at, **new)
    )
    session.connection().execute(statement)


def _replace(
    session: Session,
    table: sa.Table,
    kind: DataClass,
    where: Condition,
    edit: Callable[[Any], Any],
) -> list[sa.RowMapping]:
    """Edit all columns of one kind; return the changed rows with their old values."""
    columns = personal_data.columns_holding(table, kind)
    key = table.primary_key.columns
    owner = [c for c in table.c if c.name == "practice_id"]
    query = sa.select(*{*key, *owner, *columns}).where(where).with_for_update(of=table)
    changed = []
    for row in session.connection().execute(query).mappings().all():
        after = {c.name: _edited(table, row[c], edit) for c in columns}
        if new := {name: value for name, value in after.items() if value != row[name]}:
            for name in _HASHED & new.keys() if "sha256" in table.c else ():
                new["sha256"] = digest(new[name])
            update_keeping_timestamp(
                session, table, sa.and_(*(c == row[c] for c in key)), **new
            )
            changed.append(row)
    return changed


def _edited(table: sa.Table, value: Any, edit: Callable[[Any], Any]) -> Any:
    """Edit a value. A manuscript is JSON, in which an escape can run into a name."""
    if table.name == "paper_import" and isinstance(value, str) and value[:1] == "{":
        with suppress(json.JSONDecodeError):
            return json.dumps(edit(json.loads(value)), ensure_ascii=False)
    return edit(value)


def _within(batch: RedactionBatch) -> Condition:
    key = batch.table.primary_key.columns
    if len(key) == 1:
        return key[0].in_([row.key[0] for row in batch.rows])
    return sa.tuple_(*key).in_([row.key for row in batch.rows])


def _editable(table: sa.Table, sig_id: int) -> Condition:
    of_group = personal_data.of_group(table, sig_id)
    if table.name == "edition":  # a published edition cannot be recalled
        return of_group & (table.c.state != EditionState.PUBLISHED)
    return of_group
