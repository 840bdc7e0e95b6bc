"""Add statements, and derive them from the changes that saved notes had recorded.

No action or decision changes. What people have changed since the notes were saved is
found by comparison, when an action's statements are next used.
"""

from collections.abc import Iterator
from datetime import UTC, date, datetime, timedelta
from typing import Any

import sqlalchemy as sa
from alembic import op

from storage.migrations import ddl

revision = "0034"
down_revision = "0033"
_BEGINNING = datetime(2000, 1, 1, tzinfo=UTC)
_STATUSES = "open in_progress blocked done cancelled"
_TEXTS = ("text", "reason", "read_text", "owner_text", "due_text")
_LISTS = ("fields", "co_owners", "read_owners")
_FLAGS = ("is_withdrawn", "is_partial", "is_added_by_hand")
_FIELDS = {
    "text": ("text",),
    "owners": ("owner", "co_owners"),
    "due": ("due_on",),
    "status": ("status",),
}
_Values = dict[str, Any]


def upgrade() -> None:
    with ddl.create_table("statement") as table:
        table.fk_cascade("sig")
        table.fk_cascade("action_item", "action_id", nullable=True)
        table.fk_cascade("decision", nullable=True)
        table.fk_cascade("meeting", nullable=True)
        table.fk_set_null("person")
        table.choice("kind", "created minuted changed")
        table.choice("status", _STATUSES)
        table.choice("read_status", _STATUSES, nullable=True)
        table.required(ddl.TIMESTAMP, "at")
        table.required(sa.Integer(), "revision")
        table.nullable(sa.Integer(), "replaced_by")
        table.required(sa.String(), *_TEXTS)
        table.nullable(sa.String(), "owner", "row")
        table.required(sa.JSON(), *_LISTS)
        table.required(sa.Boolean(), *_FLAGS)
        table.nullable(sa.Date(), "due_on", "day", "read_due")
        for name in ("sig_id", "action_id", "decision_id", "meeting_id"):
            table.index(name)
    if op.get_bind().scalar(sa.text("SELECT count(*) FROM minutes")):
        _Converter().run()


def downgrade() -> None:
    ddl.drop_tables("statement")


def _table(name: str) -> sa.Table:
    return sa.Table(name, sa.MetaData(), autoload_with=op.get_bind(), resolve_fks=False)


def _rows(name: str) -> list[Any]:
    table = _table(name)
    return [*op.get_bind().execute(sa.select(table).order_by(table.c.id))]


def _day(text: str | None) -> date | None:
    return date.fromisoformat(text) if text else None


def _state(state: _Values) -> _Values:
    is_long = state["title"].endswith("…") and state["detail"]
    return {
        "text": state["detail"].partition("\n\n")[0] if is_long else state["title"],
        "owner": state["owner"],
        "co_owners": state["co_owners"],
        "due_on": _day(state["due_on"]),
        "status": state["status"],
    }


def _differences(old: _Values, new: _Values) -> list[str]:
    return [
        name
        for name, columns in _FIELDS.items()
        if any(old.get(column) != new[column] for column in columns)
    ]


class _Converter:
    """Replays the imports of notes in the order in which they were saved."""

    def __init__(self) -> None:
        self._meetings = {row.id: row for row in _rows("meeting")}
        self._actions = {(row.sig_id, row.number): row for row in _rows("action_item")}
        self._decisions = {(row.sig_id, row.number): row for row in _rows("decision")}
        self._statements: list[_Values] = []
        self._in_force: dict[tuple[int, str, int], _Values] = {}
        self._states: dict[int, _Values] = {}

    def run(self) -> None:
        for version in _rows("minutes"):
            if version.notes_import:
                self._convert_actions(version)
                self._convert_decisions(version)
        if not self._statements:
            return
        table = _table("statement")
        blank: _Values = dict.fromkeys(set(table.c.keys()) - {"id"})
        blank |= dict.fromkeys(_TEXTS, "") | dict.fromkeys(_LISTS, ())
        blank |= dict.fromkeys(_FLAGS, False) | {"status": "open", "revision": 0}
        op.get_bind().execute(table.insert(), [blank | s for s in self._statements])

    def _add(self, version: Any, **values: Any) -> _Values:
        statement = {
            "sig_id": self._meetings[version.meeting_id].sig_id,
            "created_at": version.created_at,
            "updated_at": version.created_at,
            **values,
        }
        self._statements.append(statement)
        return statement

    def _add_minuted(self, version: Any, link: str, record_id: int) -> _Values:
        """Add a statement that repeats and replaces the meeting's earlier one."""
        meeting = self._meetings[version.meeting_id]
        ends_at = meeting.starts_at + timedelta(minutes=meeting.duration_minutes)
        key = meeting.id, link, record_id
        earlier = self._in_force.get(key, {"fields": [], "is_added_by_hand": True})
        statement = self._add(version, **earlier)
        statement |= {
            link: record_id,
            "kind": "minuted",
            "at": min(ends_at, meeting.ended_at or ends_at),
            "day": meeting.starts_local.date(),
            "meeting_id": meeting.id,
            "revision": version.revision,
            "person_id": version.author_id,
            "is_withdrawn": version.notes_import.get("is_undone", False),
        }
        if not statement["is_withdrawn"]:
            earlier["replaced_by"] = version.revision
            self._in_force[key] = statement
        return statement

    def _mentions(self, version: Any, name: str) -> Iterator[tuple[Any, Any, Any]]:
        """Yield each action or decision with the item and the change, if any."""
        record = version.notes_import
        rows = self._decisions if name == "decisions" else self._actions
        items: dict[int, Any] = {}
        for item in record.get("items", ()):
            if (item["kind"] == "decision") == (name == "decisions"):
                items |= dict.fromkeys(item["numbers"], item["read"])
        changes = {change["number"]: change for change in record.get(name, ())}
        for number in sorted({*items, *changes}):
            if row := rows.get((self._meetings[version.meeting_id].sig_id, number)):
                yield row, items.get(number), changes.get(number)

    def _convert_actions(self, version: Any) -> None:
        for action, read, change in self._mentions(version, "actions"):
            known = self._states.get(action.id)
            is_new = change and not change["before"]
            is_undone = version.notes_import.get("is_undone")
            if not is_new and (is_undone or not (known or change)):
                continue
            is_correction = (
                version.meeting_id,
                "action_id",
                action.id,
            ) in self._in_force
            statement = self._add_minuted(version, "action_id", action.id)
            after = _state(change["after"]) if change else known or {}
            before = _state(change["before"]) if change and not is_new else after
            if not is_new:
                self._keep_before(version, statement, known, before)
            changed = _differences(before, after)
            for name in changed if is_correction else _FIELDS:
                statement |= {column: after[column] for column in _FIELDS[name]}
            stated = {*statement["fields"], *changed}
            if read:
                stated |= {name for name, value in read.items() if value}
                statement["read_text"] = read["text"]
                statement["read_owners"] = read["owners"]
                if "due" in changed or not is_correction:
                    statement["read_due"] = _day(read["due"])
                statement["is_added_by_hand"] = False
            statement["fields"] = [name for name in _FIELDS if name in stated]
            is_cancelled = statement["status"] == "cancelled"
            statement["reason"] = action.reason if is_cancelled else ""
            self._states[action.id] = after
            if "due" in changed:
                # A copied date used to apply as well. It does until its withdrawal.
                self._add_if_copied(version, statement)

    def _add_if_copied(self, version: Any, statement: _Values) -> None:
        earlier = [
            each
            for each in self._in_force.values()
            if each.get("action_id") == statement["action_id"]
            and each["at"] < statement["at"]
        ]
        if any(each.get("read_due") == statement["due_on"] for each in earlier):
            self._add(version, **statement | {"kind": "changed", "fields": ["due"]})

    def _keep_before(
        self, version: Any, minuted: _Values, known: _Values | None, before: _Values
    ) -> None:
        """Record what people had made of an action, which a withdrawal returns to."""
        values = {"action_id": minuted["action_id"], **before}
        if known is None:
            fields = ["text", "status"]
            self._add(version, kind="created", at=_BEGINNING, fields=fields, **values)
        elif fields := _differences(known, before):
            at = minuted["at"] - timedelta(seconds=1)
            self._add(version, kind="changed", at=at, fields=fields, **values)

    def _convert_decisions(self, version: Any) -> None:
        for decision, read, change in self._mentions(version, "decisions"):
            key = version.meeting_id, "decision_id", decision.id
            is_new = change and change["before"] is None
            is_undone = version.notes_import.get("is_undone")
            if not is_new and (is_undone or not (change or key in self._in_force)):
                continue
            if not is_new and key not in self._in_force:
                # No version can withdraw revision 0, which is the earlier wording.
                earlier = self._add_minuted(version, "decision_id", decision.id)
                earlier |= {"revision": 0, "fields": ["text"], "text": change["before"]}
            if change and change.get("is_withdrawn"):
                self._in_force.pop(key)["replaced_by"] = version.revision
                continue
            statement = self._add_minuted(version, "decision_id", decision.id)
            statement |= {"fields": ["text"], "is_added_by_hand": not read}
            statement["read_text"] = read["text"] if read else ""
            if change:
                statement["text"] = change["after"]
