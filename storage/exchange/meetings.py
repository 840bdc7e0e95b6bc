"""Export and import meetings, decisions and actions with their child rows.

Conflicts were resolved when the document was merged, so only the missing values of an
existing row are written.
"""

import uuid
from collections import defaultdict
from collections.abc import Iterable, Mapping
from dataclasses import asdict, replace
from typing import Any

from bot.domain.common.references import RecordKind
from bot.domain.common.text import digest
from bot.domain.exchange.activities import ActionRecord, CarryRecord, SeriesRecord
from bot.domain.exchange.documents import ExchangeDocument
from bot.domain.exchange.meetings import (
    AgendaItemRecord,
    AgendaItemRef,
    ApprovalRecord,
    BallotRecord,
    DecisionRecord,
    MeetingRecord,
    MinutesFeedbackRecord,
    MinutesVersionRecord,
    NoteRecord,
    StatementRecord,
    Statements,
)
from bot.domain.exchange.rules import index_by, sorted_by
from bot.domain.meetings import AgendaItem, Decision
from storage.actions import records as action_rows
from storage.actions import statements as statement_rows
from storage.common import epochs
from storage.common.conditions import Not
from storage.exchange.rows import GroupRows
from storage.meetings import records as meeting_rows
from storage.tables import (
    ActionCarryRow,
    ActionItemRow,
    AgendaItemRow,
    BallotRow,
    DecisionRow,
    MeetingNoteRow,
    MeetingRow,
    MeetingSeriesRow,
    MinutesAnswerRow,
    MinutesApprovalRow,
    MinutesRow,
)

# What a minutes version covers: exchange field, key in the row, and foreign key.
_COVERED = {
    "notes": ("note", MeetingNoteRow.meeting_id),
    "decisions": ("decision", DecisionRow.meeting_id),
    "actions": ("action", ActionItemRow.meeting_id),
}
_CoverableRows = Mapping[str, Mapping[int, list[Any]]]


def _coverable_rows(rows: GroupRows) -> _CoverableRows:
    """Return each meeting's rows that minutes can cover, ordered by id.

    A file stores how many are covered; the database stores the highest id.
    """
    return {name: rows.by_parent(link) for name, (_, link) in _COVERED.items()}


def _statements(rows: GroupRows, link: str, **where: Any) -> Mapping[int, Statements]:
    """Return statements by the number of the record that a file lists them under."""
    grouped: dict[int, Statements] = defaultdict(tuple)
    for each in statement_rows.all_statements(rows.session, rows.sig_id, **where):
        values = asdict(each.with_parties(rows.directory.names))
        values["person"] = rows.directory.people.get(each.person_id or 0)
        values |= {"id": 0, "person_id": None, link: None}
        grouped[getattr(each, link)] += (StatementRecord(**values),)
    return grouped


def _save_statements(rows: GroupRows, document: ExchangeDocument) -> None:
    """Store the statements of the records that have none here."""
    parents: dict[str, Iterable[Any]] = {
        "meeting": document.all(MeetingRecord),
        "action": document.all(ActionRecord),
        "decision": document.decisions().values(),
    }
    stored = statement_rows.all_statements(rows.session, rows.sig_id)
    taken = {(link, getattr(each, link)) for each in stored for link in parents}
    new = []
    for link, records in parents.items():
        for record in records:
            values = {"action": None, "decision": None, link: record.number}
            for each in () if (link, record.number) in taken else record.statements:
                person_id = rows.directory.find(each.person)[0]
                new.append(replace(each, person_id=person_id, **values))
    statement_rows.save(rows.session, rows.sig_id, new)


def load_meetings(rows: GroupRows) -> dict[str, list[Any]]:
    """Return the meetings with their child records, and decisions outside meetings."""
    notes = rows.by_parent(MeetingNoteRow.meeting_id, "position")
    texts = rows.by_parent(MinutesRow.meeting_id, "revision")
    answers = rows.parts(MinutesFeedbackRecord, MinutesAnswerRow.meeting_id)
    approvals = rows.parts(ApprovalRecord, MinutesApprovalRow.meeting_id)
    ballots = rows.parts(BallotRecord, BallotRow.decision_id)
    coverable = _coverable_rows(rows) if texts else {}
    unmatched = _statements(rows, "meeting", action_id=None, decision_id=None)
    wordings = _statements(rows, "decision", decision_id=Not(None))

    def point(item: AgendaItem) -> AgendaItemRecord:
        source = rows.names("point").get(item.carried_from_id or 0)
        ref = AgendaItemRef(meeting=source[0], point=source[1]) if source else None
        return rows.record(AgendaItemRecord, item, carried_from=ref)

    def version(row: MinutesRow) -> MinutesVersionRecord:
        counts = {}
        for name, (column, _) in _COVERED.items():
            last = row.takes_in.get(column, 0)
            counts[name] = sum(
                meeting.id <= last for meeting in coverable[name][row.meeting_id]
            )
        return rows.record(MinutesVersionRecord, row, **counts)

    def note(row: MeetingNoteRow, meeting: int) -> NoteRecord:
        position = rows.item_position(row.agenda_item_id, meeting)
        return rows.record(NoteRecord, row, point=position)

    def decision(d: Decision, meeting: int | None = None) -> DecisionRecord:
        votes = sorted_by(ballots[d.id], "cluster")
        position = rows.item_position(d.agenda_item_id, meeting)
        return rows.record(
            DecisionRecord,
            d,
            point=position,
            ballots=votes,
            statements=wordings[d.number],
        )

    records = [
        rows.record(
            MeetingRecord,
            r,
            agenda=tuple(map(point, r.agenda)),
            decisions=tuple(decision(d, r.number) for d in r.decisions),
            notes=tuple(note(row, r.number) for row in notes[r.id]),
            minutes=tuple(map(version, texts[r.id])),
            answers=answers[r.id],
            statements=unmatched[r.number],
            approval=next(iter(approvals[r.id]), None),
        )
        for r in meeting_rows.all_meetings(
            rows.session, rows.sig_id, parties=rows.directory
        )
    ]
    outside = meeting_rows.decisions_outside(rows.session, rows.sig_id)
    return {"meetings": records, "decisions": list(map(decision, outside))}


def load_actions(rows: GroupRows) -> list[ActionRecord]:
    """Return a group's action items with their carry-overs, by number."""
    carries = rows.parts(CarryRecord, ActionCarryRow.action_id)
    people = rows.directory.people
    statements = _statements(rows, "action", action_id=Not(None))
    return [
        rows.record(
            ActionRecord,
            action,
            point=rows.item_position(action.agenda_item, action.meeting),
            recorder=people.get(action.recorded_by or 0),
            doer=people.get(action.done_by or 0),
            carries=sorted_by(carries[action.id], "meeting"),
            statements=statements[action.number],
        )
        for action in action_rows.all_actions(
            rows.session, rows.sig_id, parties=rows.directory
        )
    ]


def load_series(rows: GroupRows) -> list[SeriesRecord]:
    """Return the meeting series, oldest first."""
    names = rows.names("series")
    # Files have no ids or versions, and their records are compared with these.
    defaults = {"id": 0, "version": 1, "replaces_id": None}
    return [
        rows.record(
            SeriesRecord,
            row,
            key=names[row.id],
            replaces=names.get(row.replaces_id),
            **defaults,
        )
        for row in rows.all(MeetingSeriesRow)
    ]


def save_series(rows: GroupRows, document: ExchangeDocument) -> None:
    """Store the meeting series, unless the group already has some."""
    ids: dict[str | None, int] = {}
    for series in () if rows.names("series") else document.all(SeriesRecord):
        values = rows.values(series, MeetingSeriesRow)
        values |= {"sig_id": rows.sig_id, "replaces_id": ids.get(series.replaces)}
        row = MeetingSeriesRow(**values)
        rows.session.add(row)
        rows.session.flush()
        ids[series.key] = row.id


def save_parts(rows: GroupRows, document: ExchangeDocument) -> None:
    """Store the child rows of meetings, decisions and actions already saved."""
    records = document.all(MeetingRecord)
    item_ids = _agenda_item_ids(rows, records)
    meeting_rows = rows.by(MeetingRow, "number")
    items = rows.by(AgendaItemRow, "id")
    lineage = epochs.lineage(rows.session)
    restored_at = lineage.epochs[-1].started_at if lineage.stamp else None
    for meeting in records:
        number = meeting.number
        row = meeting_rows[meeting.number]
        rows.fill_missing(row, meeting)
        if restored_at and row.uid is None and row.created_at >= restored_at:
            # One derived from its id may be a lost meeting's.
            row.uid = str(uuid.uuid4())
        for position, item in enumerate(meeting.agenda, start=1):
            ref = item.carried_from
            source_id = ref and item_ids.get((ref.meeting, ref.point))
            rows.fill_missing(
                items[item_ids[number, position]], item, carried_from_id=source_id
            )
        for note in meeting.notes:
            parents = {
                "meeting_id": row.id,
                "agenda_item_id": item_ids.get((number, note.point)),
            }
            rows.get_or_add(MeetingNoteRow, note, "meeting_id", "position", **parents)
    by_number = rows.by(DecisionRow, "number")
    for number, decision in document.decisions().items():
        row = by_number[number]
        point = rows.names(RecordKind.MEETING).get(row.meeting_id), decision.point
        rows.fill_missing(row, decision, agenda_item_id=item_ids.get(point))
        for ballot in decision.ballots:
            rows.get_or_add(BallotRow, ballot, decision_id=row.id)
    by_number = rows.by(ActionItemRow, "number")
    for action in document.all(ActionRecord):
        row = by_number[action.number]
        point = (action.meeting, action.point)
        rows.fill_missing(row, action, agenda_item_id=item_ids.get(point))
        for carry in action.carries:
            rows.get_or_add(ActionCarryRow, carry, action_id=row.id)
    coverable = _coverable_rows(rows) if any(m.minutes for m in records) else {}
    for meeting in records:
        _save_minutes(rows, meeting_rows[meeting.number].id, meeting, coverable)
    _save_statements(rows, document)


def _agenda_item_ids(
    rows: GroupRows, records: Iterable[MeetingRecord]
) -> dict[Any, int]:
    """Return agenda item ids by meeting number and position in the file."""
    item_ids = dict(rows.ids("point"))
    for meeting in records:
        number = meeting.number
        agenda = meeting.agenda
        # A file's order may differ from that of the positions.
        order = sorted(range(len(agenda)), key=lambda index: agenda[index].position)
        ids = [item_ids[number, rank] for rank in range(1, len(agenda) + 1)]
        for rank, index in enumerate(order):
            item_ids[number, index + 1] = ids[rank]
    return item_ids


def _save_minutes(
    rows: GroupRows, meeting_id: int, meeting: MeetingRecord, coverable: _CoverableRows
) -> None:
    """Store a meeting's minutes versions, feedback and approval."""
    for text in meeting.minutes:
        takes_in = {}
        for name, (column, _) in _COVERED.items():
            covered = coverable[name][meeting_id][: getattr(text, name)]
            takes_in[column] = covered[-1].id if covered else 0
        values = {
            "meeting_id": meeting_id,
            "sha256": digest(text.body),
            "takes_in": takes_in,
        }
        rows.get_or_add(MinutesRow, text, "meeting_id", "revision", **values)
    for key, feedback in index_by(meeting.answers, "name").items():
        values = {
            "meeting_id": meeting_id,
            "source": f"file:{meeting_id}:{digest(str(key))}",
        }
        rows.get_or_add(
            MinutesAnswerRow, feedback, "meeting_id", "revision", "text", **values
        )
    if meeting.approval:
        rows.get_or_add(MinutesApprovalRow, meeting.approval, meeting_id=meeting_id)
