"""Export and import meetings, decisions and actions with their child rows.

Conflicts were resolved when the document was merged, so only the missing values of an
existing row are written.
"""

from collections.abc import Iterable, Mapping
from typing import Any

from bot.domain.common.references import RecordKind
from bot.domain.common.text import digest
from bot.domain.exchange.activities import ActionRecord, CarryRecord, SeriesRecord
from bot.domain.exchange.agendas import AgendaItemRecord, AgendaItemRef
from bot.domain.exchange.documents import ExchangeDocument
from bot.domain.exchange.meetings import (
    ApprovalRecord,
    BallotRecord,
    DecisionRecord,
    MeetingRecord,
    MinutesFeedbackRecord,
    MinutesVersionRecord,
    NoteRecord,
)
from bot.domain.exchange.rules import index_by, sorted_by
from bot.domain.meetings import AgendaItem, Decision
from storage import actions, meetings
from storage.exchange.rows import GroupRows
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
_Taken = Mapping[str, Mapping[int, list[Any]]]


def _coverable_rows(rows: GroupRows) -> _Taken:
    """Return each meeting's rows that minutes can cover, ordered by id.

    A file stores how many are covered; the database stores the highest id.
    """
    return {name: rows.by_parent(link) for name, (_, link) in _COVERED.items()}


def load_meetings(rows: GroupRows) -> dict[str, list[Any]]:
    """Return the meetings with their child records, and decisions outside meetings."""
    notes = rows.by_parent(MeetingNoteRow.meeting_id, "position")
    texts = rows.by_parent(MinutesRow.meeting_id, "revision")
    answers = rows.parts(MinutesFeedbackRecord, MinutesAnswerRow.meeting_id)
    approvals = rows.parts(ApprovalRecord, MinutesApprovalRow.meeting_id)
    ballots = rows.parts(BallotRecord, BallotRow.decision_id)
    taken = _coverable_rows(rows) if texts else {}

    def point(item: AgendaItem) -> AgendaItemRecord:
        before = rows.names("point").get(item.carried_from_id or 0)
        start = AgendaItemRef(meeting=before[0], point=before[1]) if before else None
        return rows.record(AgendaItemRecord, item, carried_from=start)

    def version(row: MinutesRow) -> MinutesVersionRecord:
        counts = {}
        for name, (column, _) in _COVERED.items():
            last = row.takes_in.get(column, 0)
            counts[name] = sum(each.id <= last for each in taken[name][row.meeting_id])
        return rows.record(MinutesVersionRecord, row, **counts)

    def note(row: MeetingNoteRow, meeting: int) -> NoteRecord:
        place = rows.place(row.agenda_item_id, meeting)
        return rows.record(NoteRecord, row, point=place)

    def decision(one: Decision, meeting: int | None = None) -> DecisionRecord:
        cast = sorted_by(ballots[one.id], "cluster")
        place = rows.place(one.agenda_item_id, meeting)
        return rows.record(DecisionRecord, one, point=place, ballots=cast)

    held = [
        rows.record(
            MeetingRecord,
            each,
            agenda=tuple(map(point, each.agenda)),
            decisions=tuple(decision(one, each.number) for one in each.decisions),
            notes=tuple(note(row, each.number) for row in notes[each.id]),
            minutes=tuple(map(version, texts[each.id])),
            answers=answers[each.id],
            approval=next(iter(approvals[each.id]), None),
        )
        for each in meetings.all_meetings(rows.session, rows.sig_id, who=rows.who)
    ]
    outside = meetings.decisions_outside(rows.session, rows.sig_id)
    return {"meetings": held, "decisions": list(map(decision, outside))}


def load_actions(rows: GroupRows) -> list[ActionRecord]:
    """Return a group's action items with their carry-overs, by number."""
    carries = rows.parts(CarryRecord, ActionCarryRow.action_id)
    people = rows.who.people
    return [
        rows.record(
            ActionRecord,
            each,
            point=rows.place(each.agenda_item, each.meeting),
            recorder=people.get(each.recorded_by or 0),
            doer=people.get(each.done_by or 0),
            carries=sorted_by(carries[each.id], "meeting"),
        )
        for each in actions.all_actions(rows.session, rows.sig_id, who=rows.who)
    ]


def load_series(rows: GroupRows) -> list[SeriesRecord]:
    """Return the meeting series, oldest first."""
    names = rows.names("series")
    # Files have no ids or versions, and their records are compared with these.
    own = {"id": 0, "version": 1, "replaces_id": None}
    return [
        rows.record(
            SeriesRecord,
            row,
            key=names[row.id],
            replaces=names.get(row.replaces_id),
            **own,
        )
        for row in rows.all(MeetingSeriesRow)
    ]


def save_series(rows: GroupRows, document: ExchangeDocument) -> None:
    """Store the meeting series, unless the group already has some."""
    ids: dict[str | None, int] = {}
    for each in () if rows.names("series") else document.all(SeriesRecord):
        values = rows.values(each, MeetingSeriesRow)
        values |= {"sig_id": rows.sig_id, "replaces_id": ids.get(each.replaces)}
        row = MeetingSeriesRow(**values)
        rows.session.add(row)
        rows.session.flush()
        ids[each.key] = row.id


def save_parts(rows: GroupRows, document: ExchangeDocument) -> None:
    """Store the child rows of meetings, decisions and actions already saved."""
    listed = document.all(MeetingRecord)
    places = _agenda_item_ids(rows, listed)
    held, points = rows.by(MeetingRow, "number"), rows.by(AgendaItemRow, "id")
    for meeting in listed:
        number, row = meeting.number, held[meeting.number]
        rows.fill_missing(row, meeting)
        for place, item in enumerate(meeting.agenda, start=1):
            start = item.carried_from
            before = start and places.get((start.meeting, start.point))
            rows.fill_missing(
                points[places[number, place]], item, carried_from_id=before
            )
        for note in meeting.notes:
            at = {
                "meeting_id": row.id,
                "agenda_item_id": places.get((number, note.point)),
            }
            rows.row(MeetingNoteRow, note, "meeting_id", "position", **at)
    by_number = rows.by(DecisionRow, "number")
    for number, decision in document.decisions().items():
        row = by_number[number]
        point = rows.names(RecordKind.MEETING).get(row.meeting_id), decision.point
        rows.fill_missing(row, decision, agenda_item_id=places.get(point))
        for ballot in decision.ballots:
            rows.row(BallotRow, ballot, decision_id=row.id)
    by_number = rows.by(ActionItemRow, "number")
    for action in document.all(ActionRecord):
        row, point = by_number[action.number], (action.meeting, action.point)
        rows.fill_missing(row, action, agenda_item_id=places.get(point))
        for carry in action.carries:
            rows.row(ActionCarryRow, carry, action_id=row.id)
    taken = _coverable_rows(rows) if any(each.minutes for each in listed) else {}
    for meeting in listed:
        _save_minutes(rows, held[meeting.number].id, meeting, taken)


def _agenda_item_ids(
    rows: GroupRows, listed: Iterable[MeetingRecord]
) -> dict[Any, int]:
    """Return agenda item ids by meeting number and position in the file."""
    item_ids = dict(rows.ids("point"))
    for each in listed:
        number, agenda = each.number, each.agenda
        # A file's order may differ from that of the positions.
        order = sorted(range(len(agenda)), key=lambda at: agenda[at].position)
        ids = [item_ids[number, place] for place in range(1, len(agenda) + 1)]
        for place, at in enumerate(order):
            item_ids[number, at + 1] = ids[place]
    return item_ids


def _save_minutes(
    rows: GroupRows, owner: int, meeting: MeetingRecord, taken: _Taken
) -> None:
    """Store a meeting's minutes versions, feedback and approval."""
    for text in meeting.minutes:
        takes_in = {}
        for name, (column, _) in _COVERED.items():
            covered = taken[name][owner][: getattr(text, name)]
            takes_in[column] = covered[-1].id if covered else 0
        more = {"meeting_id": owner, "sha256": digest(text.body), "takes_in": takes_in}
        rows.row(MinutesRow, text, "meeting_id", "revision", **more)
    for known_as, each in index_by(meeting.answers, "name").items():
        more = {"meeting_id": owner, "source": f"file:{owner}:{digest(str(known_as))}"}
        rows.row(MinutesAnswerRow, each, "meeting_id", "revision", "text", **more)
    if meeting.approval:
        rows.row(MinutesApprovalRow, meeting.approval, meeting_id=owner)
