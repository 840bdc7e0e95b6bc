"""Meetings, decisions and actions of a document, with what belongs to them.

What is known here was settled when the document was completed: of a row that is there
only what it does not say yet is written.
"""

from bisect import bisect_right
from collections.abc import Collection, Iterable, Mapping
from typing import Any

from bot.domain.actions import ActionItem
from bot.domain.exchange.meetings import (
    AnswerRecord,
    ApprovalRecord,
    BallotRecord,
    DecisionRecord,
    FromPoint,
    MeetingRecord,
    NoteRecord,
    PointRecord,
    VersionRecord,
)
from bot.domain.exchange.rules import named
from bot.domain.exchange.work import ActionRecord, CarryRecord, SeriesRecord
from bot.domain.meetings import AgendaItem, Decision
from bot.domain.minutes import digest
from bot.domain.references import Kind
from storage import actions, meetings
from storage.exchange.rows import Rows, add_to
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

# What a text of minutes takes in: its fields, their names in a row, and where it is.
_TAKEN = {
    "notes": ("note", MeetingNoteRow.meeting_id),
    "decisions": ("decision", DecisionRow.meeting_id),
    "actions": ("action", ActionItemRow.meeting_id),
}
_Places = Mapping[tuple[int | None, int | None], int]


def _ids_taken_in(rows: Rows) -> dict[str, Mapping[int, list[Any]]]:
    """Return the rows of meetings that minutes can take in, in the order of their ids.

    A file says how many of them, a row up to which id.
    """
    return {name: rows.owned(link, "id") for name, (_, link) in _TAKEN.items()}


def load_meetings(rows: Rows) -> dict[str, list[Any]]:
    """Return meetings with all that belongs to them, and decisions outside of them."""
    notes = rows.owned(MeetingNoteRow.meeting_id, "position", "id")
    texts = rows.owned(MinutesRow.meeting_id, "revision")
    answers = rows.parts(AnswerRecord, MinutesAnswerRow.meeting_id, "id")
    approvals = rows.parts(ApprovalRecord, MinutesApprovalRow.meeting_id)
    ballots = rows.parts(BallotRecord, BallotRow.decision_id)
    taken = _ids_taken_in(rows) if texts else {}

    def point(item: AgendaItem) -> PointRecord:
        before = rows.names("point").get(item.carried_from_id or 0)
        start = FromPoint(meeting=before[0], point=before[1]) if before else None
        return rows.record(PointRecord, item, carried_from=start)

    def version(row: MinutesRow) -> VersionRecord:
        counts = {
            name: bisect_right(
                [each.id for each in taken[name].get(row.meeting_id, ())],
                row.takes_in.get(column, 0),
            )
            for name, (column, _) in _TAKEN.items()
        }
        return rows.record(VersionRecord, row, **counts)

    def note(row: MeetingNoteRow, meeting: int) -> NoteRecord:
        place = rows.place(row.agenda_item_id, meeting)
        return rows.record(NoteRecord, row, point=place)

    def decision(one: Decision, meeting: int | None = None) -> DecisionRecord:
        cast = sorted(ballots[one.id], key=lambda each: each.cluster)
        place = rows.place(one.agenda_item_id, meeting)
        return rows.record(DecisionRecord, one, point=place, ballots=tuple(cast))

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


def load_actions(rows: Rows) -> list[ActionRecord]:
    """Return a group's action items with the meetings that had them, by number."""
    carries = rows.parts(CarryRecord, ActionCarryRow.action_id)
    people = rows.who.people
    return [
        rows.record(
            ActionRecord,
            each,
            point=rows.place(each.agenda_item, each.meeting),
            recorder=people.get(each.recorded_by or 0),
            doer=people.get(each.done_by or 0),
            carries=tuple(sorted(carries[each.id], key=lambda carry: carry.meeting)),
        )
        for each in actions.all_actions(rows.session, rows.sig_id, who=rows.who)
    ]


def load_series(rows: Rows) -> list[SeriesRecord]:
    """Return the rules of series, the oldest first."""
    names = rows.names("series")
    # A file knows no ids and versions, and what it says is compared with this.
    own = {"id": 0, "version": 1, "replaces_id": None}
    return [
        rows.record(
            SeriesRecord,
            row,
            key=names[row.id],
            replaces=names.get(row.replaces_id),
            **own,
        )
        for row in rows.all(MeetingSeriesRow, "id")
    ]


def save_series(rows: Rows, series: Iterable[SeriesRecord]) -> None:
    """Store the rules of series in a group that has none."""
    ids: dict[str | None, int] = {}
    for each in () if rows.names("series") else series:
        values = rows.values(each, MeetingSeriesRow)
        values |= {"sig_id": rows.sig_id, "replaces_id": ids.get(each.replaces)}
        row = MeetingSeriesRow(**values)
        rows.session.add(row)
        rows.session.flush()
        ids[each.key] = row.id


def save_parts(
    rows: Rows,
    listed: Collection[MeetingRecord],
    outside: Iterable[DecisionRecord],
    worked: Collection[ActionRecord],
) -> None:
    """Store what belongs to meetings, decisions and actions that are stored already."""
    ids, places = rows.ids(Kind.MEETING), _places(rows, listed)
    held = {ids[each.number]: each for each in listed}
    _save_agendas(rows, held, places)
    rows.add_new(
        MeetingNoteRow.meeting_id,
        {owner: each.notes for owner, each in held.items()},
        ("position",),
        more=lambda owner, note: {
            "agenda_item_id": places.get((held[owner].number, note.point))
        },
    )
    _save_answers(rows, held)
    decided = [*(one for each in listed for one in each.decisions), *outside]
    known = {row.number: row for row in rows.all(DecisionRow)}
    for one in decided:
        row = known[one.number]
        own = rows.values(one, DecisionRow, leave=Decision.__dataclass_fields__)
        meeting = rows.names(Kind.MEETING).get(row.meeting_id)
        add_to(row, own | {"agenda_item_id": places.get((meeting, one.point))})
    ballots = {known[each.number].id: each.ballots for each in decided}
    rows.add_new(BallotRow.decision_id, ballots, ("cluster_id",))
    known = {row.number: row for row in rows.all(ActionItemRow)}
    for each in worked:
        row = known[each.number]
        own = rows.values(each, ActionItemRow, leave=ActionItem.__dataclass_fields__)
        add_to(row, own | {"agenda_item_id": places.get((each.meeting, each.point))})
    carries = {known[each.number].id: each.carries for each in worked}
    rows.add_new(ActionCarryRow.action_id, carries, ("meeting_id",))
    _save_minutes(rows, held)


def _places(rows: Rows, listed: Iterable[MeetingRecord]) -> _Places:
    """Return the ids of points by meeting and by their place in a file."""
    found = dict(rows.ids("point"))
    for each in listed:
        number, agenda = each.number, each.agenda
        # A file may list them in another order than that of their positions.
        in_order = sorted(range(len(agenda)), key=lambda at: agenda[at].position)
        ids = [found[number, place] for place in range(1, len(agenda) + 1)]
        for place, at in enumerate(in_order):
            found[number, at + 1] = ids[place]
    return found


def _save_agendas(
    rows: Rows, held: Mapping[int, MeetingRecord], places: _Places
) -> None:
    """Store the series of meetings, who proposed points, and what these go on from."""
    known = {row.id: row for row in rows.all(MeetingRow)}
    agendas, series = rows.owned(AgendaItemRow.meeting_id), rows.ids("series")
    for owner, meeting in held.items():
        add_to(known[owner], {"series_id": series.get(meeting.series)})
        points = {row.id: row for row in agendas[owner]}
        for place, item in enumerate(meeting.agenda, start=1):
            row, start = points[places[meeting.number, place]], item.carried_from
            before = (start.meeting, start.point) if start else (None, None)
            leave = AgendaItem.__dataclass_fields__
            own = rows.values(item, AgendaItemRow, leave=leave)
            add_to(row, own | {"carried_from_id": places.get(before)})


def _save_answers(rows: Rows, held: Mapping[int, MeetingRecord]) -> None:
    there = rows.parts(AnswerRecord, MinutesAnswerRow.meeting_id)
    for owner, meeting in held.items():
        known = named(there[owner], "name")
        for name, each in named(meeting.answers, "name").items():
            if name not in known:
                values = rows.values(each, MinutesAnswerRow) | {"meeting_id": owner}
                values["source"] = f"file:{owner}:{digest(str(name))}"
                rows.session.add(MinutesAnswerRow(**values))


def _save_minutes(rows: Rows, held: Mapping[int, MeetingRecord]) -> None:
    texts = {owner: each.minutes for owner, each in held.items()}
    taken = _ids_taken_in(rows) if any(texts.values()) else {}

    def more(owner: int, text: VersionRecord) -> dict[str, Any]:
        takes_in = {}
        for name, (column, _) in _TAKEN.items():
            those = taken[name].get(owner, [])[: getattr(text, name)]
            takes_in[column] = those[-1].id if those else 0
        return {"sha256": digest(text.body), "takes_in": takes_in}

    link = MinutesRow.meeting_id
    rows.add_new(link, texts, ("revision",), leave=_TAKEN, more=more)
    approvals = {owner: each.approval for owner, each in held.items()}
    said = {owner: (each,) for owner, each in approvals.items() if each}
    rows.add_new(MinutesApprovalRow.meeting_id, said, ("meeting_id",))
