"""Three groups in one database, each with a unique marker word in all its text.

Two share a workspace. The third is in another workspace but has the first group's name,
channel id and account ids, as can happen in shared channels.
"""

import json
from collections.abc import Iterator
from functools import cache
from typing import Any

import sqlalchemy as sa
from sqlmodel import AutoString

from storage.tables import metadata

from who_may.scene import Scene
from who_may.seed import seed_scene

OTHER_TEAM = "TELSEWHERE"
# Columns without free text: identifiers, codes, kinds and timestamps.
NON_TEXT_COLUMNS = {
    *("key", "slug", "nonce", "submission_nonce", "sha256", "fingerprint", "label"),
    *("team_id", "user_id", "channel_id", "configured_channel_id", "ts", "recipient"),
    *("chairs_channel_id", "claimed_by", "notice_version", "policy_version"),
    *("zone", "language", "licence", "country", "nuts", "nuts_version", "horizon"),
    *("kind", "relation", "scope", "mode", "status", "state", "verb", "object_kind"),
    *("listed_as", "priority", "excellence_label", "source", "head", "words"),
    *("members_as_of", "strategy_period", "start", "end", "valid_as_of"),
    *("choice", "answer", "cadence", "on_holiday", "uid", "form"),
    *("thread_channel_id", "thread_ts", "thread_key"),
}
# These tables belong to no group or are derived from other text.
_UNOWNED_TABLES = {"inbound", "practice_search"}
_Owners = dict[tuple[str, int], int]


def build_three_groups(database) -> tuple[Scene, Scene, Scene]:
    """Build the groups and add the marker word to any text that lacks it."""
    scenes = (
        seed_scene(Scene(database, marker="alphaword"), "Group"),
        seed_scene(
            Scene(database, marker="bravoword", channel="CBRAVO", prefix="UB"),
            "Second group",
        ),
        seed_scene(Scene(database, marker="charlieword", team=OTHER_TEAM), "Group"),
    )
    words = {scene.sig.id: scene.marker for scene in scenes}
    with database.begin() as session:
        connection = session.connection()
        for table, row, sig_id in rows_with_group(connection):
            _mark(connection, table, row, words[sig_id])
    return scenes


def unmarked_columns(database, scene: Scene) -> set[str]:
    """Return the text columns in which a group's marker word is missing."""
    seen: dict[str, bool] = {}
    with database.read() as session:
        for table, row, sig_id in rows_with_group(session.connection()):
            for column in _text_columns(table):
                name = f"{table.name}.{column.name}"
                is_marked = scene.marker in json.dumps(row[column.name])
                if sig_id == scene.sig.id:
                    seen[name] = seen.get(name, False) or is_marked
    return {name for name, is_marked in seen.items() if not is_marked}


def rows_with_group(connection) -> Iterator[tuple[sa.Table, dict[str, Any], int]]:
    """Yield every row with its group, resolved through its parent rows."""
    rows = (
        (table, row._asdict())
        for table in metadata.sorted_tables
        for row in connection.execute(sa.select(table)).all()
    )
    yield from _with_owners(rows, {}, _groups_of_people(connection))


class ChangeTracker:
    """Tracks which group owns each row and whose rows have changed."""

    def __init__(self, connection) -> None:
        self._rows = _raw_rows(connection)
        self._people = _groups_of_people(connection)
        self._owners: _Owners = {}
        for _ in _with_owners(self._in_order(self._rows), self._owners, self._people):
            pass

    def touched(self, connection) -> set[int]:
        """Return the groups with an inserted, deleted or updated row."""
        current = _raw_rows(connection)
        people = self._people | _groups_of_people(connection)
        removed = self._in_order(
            {name: self._rows[name] - current[name] for name in current}
        )
        added = self._in_order(
            {name: current[name] - self._rows[name] for name in current}
        )
        owners = dict(self._owners)
        return {
            sig_id
            for rows in (removed, added)
            for _, _, sig_id in _with_owners(rows, owners, people)
        }

    def _in_order(self, rows) -> Iterator[tuple[sa.Table, dict[str, Any]]]:
        """Yield parents before their children."""
        for table in metadata.sorted_tables:
            for row in rows[table.name]:
                yield table, dict(zip(table.columns.keys(), row, strict=True))


def _raw_rows(connection) -> dict[str, frozenset[tuple[Any, ...]]]:
    """Return all rows as raw driver values, which is several times faster."""
    rows = {}
    for table in metadata.sorted_tables:
        names = ", ".join(f'"{column.name}"' for column in table.columns)
        query = sa.text(f"SELECT {names} FROM {table.name}")  # noqa: S608 - our own tables
        rows[table.name] = frozenset(map(tuple, connection.execute(query).all()))
    return rows


def _with_owners(
    rows, owners: _Owners, people
) -> Iterator[tuple[sa.Table, dict[str, Any], int]]:
    for table, row in rows:
        if table.name in _UNOWNED_TABLES:
            continue
        sig_id = _owner(table, row, owners, people)
        if sig_id is not None:
            owners[table.name, row.get("id", 0)] = sig_id
            yield table, row, sig_id


def _groups_of_people(connection) -> dict[int, int]:
    rows = connection.execute(
        sa.text(
            "SELECT person_id, sig_id FROM membership "
            "UNION SELECT person_id, sig_id FROM former_member"
        )
    )
    return dict(rows.all())


def _owner(table, row, owners, people) -> int | None:
    if table.name == "sig":
        return row["id"]
    if table.name == "person":
        return people.get(row["id"])
    if row.get("sig_id"):
        return row["sig_id"]
    for name, parent in _parents(table):
        owner = owners.get((parent, row[name]))
        if owner is not None:
            return owner
    return None


@cache
def _parents(table) -> list[tuple[str, str]]:
    """Return the foreign key columns and the tables they refer to."""
    return [
        (column.name, key.column.table.name)
        for column in table.columns
        for key in column.foreign_keys
        if key.column.table.name != "person"
    ]


def _text_columns(table) -> list[sa.Column]:
    return [
        column
        for column in table.columns
        if column.name not in NON_TEXT_COLUMNS
        and (_is_text(column) or isinstance(column.type, sa.JSON))
    ]


def _is_text(column) -> bool:
    return isinstance(column.type, AutoString)


def _mark(connection, table, row, word) -> None:
    changes = {}
    for column in _text_columns(table):
        value = row[column.name]
        if column.name == "extra":
            value = {"remark": word} | (value or {})
        if value is None and _is_text(column):
            is_address = column.name.endswith(("website", "url"))
            value = "https://example.org" if is_address else "Filled in"
        marked = _with_marker(value, word, is_text=_is_text(column))
        if marked != row[column.name]:
            changes[column.name] = marked
    if changes:
        key = [column == row[column.name] for column in table.primary_key]
        connection.execute(sa.update(table).where(*key).values(changes))


def _with_marker(value: Any, word: str, *, is_text: bool) -> Any:
    """Add the marker word to every text in a value; in JSON, only to prose."""
    if isinstance(value, dict):
        return {
            key: _with_marker(item, word, is_text=False) for key, item in value.items()
        }
    if isinstance(value, list):
        return [_with_marker(item, word, is_text=False) for item in value]
    if not isinstance(value, str) or word in value:
        return value
    if value.startswith("http"):
        return f"{value}/{word}"
    return f"{value} {word}" if is_text or " " in value else value
