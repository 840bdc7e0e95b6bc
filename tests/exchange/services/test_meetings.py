"""Meetings and decisions made in Slack are exported and survive an import."""

import copy
import csv
from dataclasses import fields, replace
from datetime import UTC, date, datetime

import pytest
import sqlalchemy as sa

from bot.domain.group.models import Sig
from bot.domain.meetings import (
    AgendaItem,
    AgendaState,
    Decision,
    DecisionStatus,
    MeetingStatus,
    MinutesStatus,
)
from bot.domain.minutes import Note
from storage import scheduling as agendas
from storage.group import members, sigs
from storage.meetings import decisions
from storage.meetings import records as meetings
from storage.minutes import records as minutes
from storage.tables import ActionItemRow, AgendaItemRow, MeetingNoteRow, MinutesRow

from support.exchange.exchange_files import (
    export_json,
    find_record,
    import_errors,
    import_json,
    read_errors,
    seed_database,
)
from support.exchange.exchange_full import (
    COMMENTS,
    MEETING_FIELDS,
    SERIES,
    WRITTEN_DECISION,
    full_group,
)
from support.exchange.exchange_small import (
    export_to,
    paper_of,
    small_group,
    with_comments,
    with_minutes,
)

pytestmark = pytest.mark.extended

UID = "3f0c4a52-2f0e-4f6e-a5b6-b5a0a2d7f001"
BEGAN = datetime(2026, 11, 20, 9, 2, 7, tzinfo=UTC)
ENDED = datetime(2026, 11, 20, 10, 31, tzinfo=UTC)
MEETING = "M-2021-12"


def hold_in_slack(database):
    """Hold the sample's last meeting as if in Slack."""
    with database.begin() as session:
        meeting = meetings.find(session, 1, 12)
        chair = members.members_with(session, 1, ["chair"])[0]
        first = replace(meeting.agenda[0], state=AgendaState.DONE, network="cebr")
        agendas.change(session, 1, first)
        proposed = AgendaItem(
            position=len(meeting.agenda) + 1,
            kind="discussion",
            title="Proposed in Slack",
            minutes=10,
            proposed_by=chair.id,
            carried_from_id=first.id,
        )
        agendas.add(session, 1, meeting, item=proposed)
        note = Note(meeting_id=meeting.id, text="Said.", agenda_item_id=first.id)
        minutes.add_note(session, note, source="note-1")
        held = replace(
            meeting,
            status=MeetingStatus.HELD,
            minutes_status=MinutesStatus.CIRCULATED,
            uid=UID,
            sequence=3,
            join_url="https://example.org/room",
            place="Room 2",
            began_at=BEGAN,
            ended_at=ENDED,
            guests=("A guest",),
            thread_channel_id="C1",
            thread_ts="1.2",
        )
        meetings.change(session, 1, held)
        decision = Decision(
            number=0,
            text="Decided in Slack.",
            kind="consensus",
            status=DecisionStatus.ADOPTED,
            dissent="One cluster objected.",
            decided_on=date(2026, 11, 20),
            quorum_met=True,
            agenda_item_id=first.id,
            author_id=chair.id,
        )
        decisions.add(session, 1, decision, meeting_id=meeting.id, source="decision-1")


def load_meeting(database, number=12):
    """Return a meeting and its notes, without versions, which an import may raise."""
    with database.read() as session:
        meeting = meetings.find(session, 1, number)
        agenda = tuple(replace(item, version=0) for item in meeting.agenda)
        meeting_decisions = tuple(
            replace(item, version=0) for item in meeting.decisions
        )
        notes = minutes.list_notes(session, meeting.id)
    return replace(
        meeting, version=0, agenda=agenda, decisions=meeting_decisions
    ), notes


@pytest.mark.slow
def test_older_file_keeps_data_added_in_slack(database, corpus):
    seed_database(database, corpus)
    hold_in_slack(database)
    before, notes = load_meeting(database)
    find_record(corpus, "meetings", MEETING)["note"] = "Changed in the file."

    report = import_json(database, corpus)

    assert report.changed["meetings"] == (MEETING,)
    after, notes_after = load_meeting(database)
    assert after == replace(before, note="Changed in the file.")
    assert notes_after == notes
    assert notes[0].agenda_item_id == after.agenda[0].id
    assert import_json(database, corpus).is_empty


def test_reordered_agenda_items_are_matched_by_title(database, corpus):
    seed_database(database, corpus)
    hold_in_slack(database)
    before, _ = load_meeting(database)
    agenda = find_record(corpus, "meetings", MEETING)["agenda"]
    new = {"position": 1, "kind": "aob", "title": "Put first", "minutes": 5}
    moved = [item | {"position": item["position"] + 1} for item in agenda]
    find_record(corpus, "meetings", MEETING)["agenda"] = [new, *moved]

    import_json(database, corpus)

    after, _ = load_meeting(database)
    ids = {item.title: item.id for item in after.agenda}
    assert [item.title for item in after.agenda] == [
        "Put first",
        *(item.title for item in before.agenda),
    ]
    assert all(ids[item.title] == item.id for item in before.agenda)
    assert after.agenda[1].state is AgendaState.DONE
    assert import_json(database, corpus).is_empty


@pytest.mark.slow
def test_renamed_agenda_item_is_matched_by_position_and_keeps_notes(database, corpus):
    seed_database(database, corpus)
    hold_in_slack(database)
    before, notes = load_meeting(database)
    find_record(corpus, "meetings", MEETING)["agenda"][0]["title"] = "Another title"
    dropped = find_record(corpus, "meetings", MEETING)["agenda"].pop()

    import_json(database, corpus)

    after, notes_after = load_meeting(database)
    assert after.agenda[0] == replace(before.agenda[0], title="Another title")
    assert notes_after == notes
    assert dropped["title"] not in {item.title for item in after.agenda}
    assert after.agenda[-1].title == "Proposed in Slack"
    assert import_json(database, corpus).is_empty


def test_import_corrects_attendance(database, corpus, tmp_path):
    seed_database(database, corpus)
    attendance = find_record(corpus, "meetings", "M-2021-01")["attendance"]
    absentee = attendance["present"].pop()
    attendance["absent"] = [*attendance["absent"], absentee]

    import_json(database, corpus)

    data = find_record(export_json(database, tmp_path), "meetings", "M-2021-01")
    assert data["attendance"] == attendance


@pytest.mark.slow
def test_meeting_held_in_slack_round_trips(database, second_database, corpus, tmp_path):
    seed_database(database, corpus)
    hold_in_slack(database)
    data = export_json(database, tmp_path / "first")

    import_json(second_database, data)

    export_json(second_database, tmp_path / "second")
    for first in sorted((tmp_path / "first").iterdir()):
        assert first.read_bytes() == (tmp_path / "second" / first.name).read_bytes()
    assert find_record(data, "meetings", MEETING)["began_at"] == "2026-11-20T09:02:07Z"
    assert import_json(database, data).is_empty


@pytest.mark.slow
def test_meeting_and_decision_fields_round_trip(database, tmp_path):
    group = full_group()
    find_record(group, "recommendations", "R-12")["decision"] = "D-21"
    seed_database(database, group)

    data = export_json(database, tmp_path / "out")

    assert data["meetings"] == group["meetings"]
    assert find_record(data, "meetings", MEETING).items() >= MEETING_FIELDS.items()
    assert data["decisions"] == [WRITTEN_DECISION]
    assert find_record(data, "recommendations", "R-12")["decision"] == "D-21"
    assert import_json(database, data).is_empty


def test_full_group_sets_every_meeting_and_decision_field(database):
    """Ensure that a field added later is also added to the exchange format."""
    seed_database(database, full_group())

    with database.read() as session:
        meeting = meetings.find(session, 1, 12)
        decision = meetings.find(session, 1, 1).decisions[0]
        (written,) = meetings.decisions_outside(session, 1)
    assert _empty_fields(meeting) == {
        *("decisions", "note", "moved_from"),  # set by other sample meetings
        *("series_id", "thread_channel_id", "thread_ts"),  # local ids and Slack state
    }
    assert _empty_fields(meeting.agenda[0]) == {
        "practice",
    }
    assert _empty_fields(decision) & _empty_fields(written) <= {"votes"}
    assert decision.quorum_met is False


def _empty_fields(value):
    return {
        field.name
        for field in fields(value)
        if getattr(value, field.name) in (None, "", (), 0)
        and getattr(value, field.name) is not False
    }


def test_null_clears_optional_fields(database, tmp_path):
    seed_database(database, full_group())
    changes = dict.fromkeys(MEETING_FIELDS)
    item = {"position": 1, "title": "Welcome, apologies, agenda", "state": None}

    import_json(database, {"meetings": [{"id": MEETING, "agenda": [item], **changes}]})

    data = find_record(export_json(database, tmp_path), "meetings", MEETING)
    # Calendars identify the meeting by these two.
    expected = {"uid": MEETING_FIELDS["uid"], "sequence": 3}
    assert {name: data[name] for name in MEETING_FIELDS if data[name]} == expected
    assert data["agenda"][0]["network"] == "cebr"
    assert data["agenda"][0]["state"] is None


@pytest.mark.slow
def test_written_procedure_keeps_unknown_keys(database, tmp_path):
    group = full_group()
    group["decisions"][0]["colour"] = ["blue"]
    seed_database(database, group)

    report = import_json(
        database, {"decisions": [{"id": "D-21", "text": "Another text."}]}
    )

    assert dict(report.changed) == {"decisions": ("D-21",)}
    (data,) = export_json(database, tmp_path)["decisions"]
    assert data == WRITTEN_DECISION | {"text": "Another text.", "colour": ["blue"]}


def test_csv_and_markdown_include_written_procedures(sqlite_database, tmp_path):
    seed_database(sqlite_database, full_group())
    export_json(sqlite_database, tmp_path)

    with (tmp_path / "decisions.csv").open(encoding="utf-8", newline="") as table:
        last = list(csv.DictReader(table))[-1]

    assert (last["meeting"], last["id"]) == ("", "D-21")
    text = (tmp_path / "convenor.md").read_text("utf-8")
    assert "\n- **D&#45;21** Decided by written procedure. proposed\n" in text


def test_older_file_does_not_reopen_decision_and_warns(database):
    seed_database(database, full_group())
    older = adopt_written_procedure(database)

    report = import_json(database, older)

    assert report.is_empty
    assert report.warnings == (
        "D-21 remains adopted, although the file says proposed.",
    )
    with database.read() as session:
        (after,) = meetings.decisions_outside(session, 1)
    assert after.status is DecisionStatus.ADOPTED
    assert after.decided_on == date(2026, 11, 20)


def test_decision_moved_to_new_meeting_stays_adopted(database):
    seed_database(database, full_group())
    meeting = {"id": "M-99", "title": "Later", "starts_local": "2026-12-01T10:00"}
    meeting |= {"status": "held", **adopt_written_procedure(database)}

    report = import_json(database, {"meetings": [meeting]})

    assert "D-21 remains adopted, although the file says proposed." in report.warnings
    with database.read() as session:
        (after,) = meetings.find(session, 1, 99).decisions
    assert after.status is DecisionStatus.ADOPTED


def adopt_written_procedure(database):
    """Adopt the written procedure, and return a file from before that."""
    with database.begin() as session:
        decision = decisions.find(session, 1, 21).decision
        adopted = replace(
            decision, status=DecisionStatus.ADOPTED, decided_on=date(2026, 11, 20)
        )
        decisions.save(session, 1, adopted)
    return {"decisions": [WRITTEN_DECISION]}


def test_older_file_does_not_reschedule_held_meeting(database, corpus):
    seed_database(database, corpus)
    hold_in_slack(database)

    report = import_json(database, corpus)

    assert report.is_empty
    assert report.warnings == (
        "M-2021-12 remains held, although the file says scheduled.",
        "The minutes of M-2021-12 will stay circulated, although the file says none.",
    )


@pytest.mark.parametrize(
    ("change", "expected"),
    [
        ({"join_url": "ftp://example.org"}, "join_url: Please enter an address"),
        ({"place": "x" * 201}, "place: That's 201 characters; the limit is 200."),
        ({"uid": "two words"}, "uid: Use up to 255"),
        ({"sequence": -1}, "sequence: Enter a number from 0"),
        ({"cancelled_reason": 7}, "cancelled_reason: This must be text"),
        ({"began_at": "2021-12-14T13:00"}, "began_at: Enter a time such as"),
        (
            {"began_at": "2021-12-14T13:00Z", "ended_at": "2021-12-14T12:59Z"},
            "ended_at: The end date can't be before the start date.",
        ),
        ({"guests": [7]}, "guests[0]: This must be text"),
        ({"guests": ["x"] * 21}, "guests: List no more than 20 guests."),
        ({"occurs_on": "soon"}, "occurs_on: Enter a date such as"),
        (
            {"agenda": [{"title": "T", "state": "later"}]},
            "agenda[0].state: Choose one of",
        ),
        (
            {"agenda": [{"title": "T", "network": "nowhere"}]},
            "agenda[0].network: Unknown reference: nowhere.",
        ),
        (
            {"decisions": [WRITTEN_DECISION | {"id": "D-22", "quorum_met": "yes"}]},
            "decisions[0].quorum_met: This must be true or false.",
        ),
        (
            {"decisions": [WRITTEN_DECISION | {"id": "D-22", "dissent": "x" * 2001}]},
            "decisions[0].dissent: That's 2001 characters; the limit is 2000.",
        ),
    ],
)
def test_invalid_meeting_field_is_reported(change, expected):
    group = full_group()
    find_record(group, "meetings", MEETING).update(change)

    (problem,) = read_errors(group)

    assert problem.startswith(f"meetings[11] {MEETING}: {expected}")


def test_invalid_meeting_is_not_imported(sqlite_database):
    group = full_group()
    find_record(group, "meetings", MEETING).update(sequence=-1)

    assert import_errors(sqlite_database, group) == read_errors(group)


@pytest.mark.parametrize(
    ("change", "expected"),
    [
        ({"due_at": "tomorrow"}, "due_at: Enter a time such as"),
        ({"decided_on": "2026-02-30"}, "decided_on: Enter a date such as"),
        ({"supersedes": "D-99"}, "supersedes: Unknown reference: D-99."),
        ({"id": "D-2021-01"}, "id: D-2021-01 appears twice"),
    ],
)
def test_invalid_written_procedure_field_is_reported(sqlite_database, change, expected):
    group = full_group()
    group["decisions"][0] |= change

    (problem,) = import_errors(sqlite_database, group)

    assert problem.startswith(f"decisions[0] {group['decisions'][0]['id']}: {expected}")


def test_invalid_quorum_is_reported(sqlite_database):
    (problem,) = import_errors(sqlite_database, {"sig": {"quorum_percent": 101}})

    assert problem == "sig.quorum_percent: Enter a number from 1 to 100."


@pytest.fixture
def file():
    return small_group()


def test_agenda_and_minutes_references_are_remapped_per_group(database, file):
    with database.begin() as session:
        first, second = (sigs.add(session, Sig()).id for _ in range(2))
    import_json(database, with_minutes(file), sig_id=first)
    # A file may list agenda items in a different order from their positions.
    agenda = [{"title": "Two", "position": 2}, {"title": "One", "position": 1}]
    file["meetings"][0]["agenda"] = agenda
    file["meetings"][0]["notes"][0]["point"] = 1
    file["action_items"][0]["point"] = 2

    import_json(database, file, sig_id=second)

    def stored(session, table, *ids):
        return [session.get_one(table, row_id) for row_id in ids]

    with database.read() as session:
        notes = stored(session, MeetingNoteRow, 1, 3)
        note_items = [
            session.get_one(AgendaItemRow, row.agenda_item_id) for row in notes
        ]
        actions = stored(session, ActionItemRow, 1, 2)
        action_items = [
            session.get_one(AgendaItemRow, row.agenda_item_id) for row in actions
        ]
        minutes = stored(session, MinutesRow, 1, 2)
        covered = [row.takes_in for row in minutes]
    assert [row.title for row in note_items] == ["Two", "Two"]
    assert [row.title for row in action_items] == ["One", "One"]
    assert covered == [
        {"note": 2, "decision": 0, "action": 1},
        {"note": 4, "decision": 0, "action": 2},
    ]


def test_existing_notes_minutes_and_ballots_are_not_overwritten(
    database, file, tmp_path
):
    import_json(database, with_minutes(file))
    before = export_to(database, tmp_path, "before")
    file["meetings"][0]["notes"][0]["text"] = "Another note."
    file["meetings"][0]["minutes"][0]["body_md"] = "Another text."
    file["meetings"][0]["approval"]["approved_on"] = "2026-11-11"
    file["decisions"][0]["ballots"][0]["choice"] = "against"

    report = import_json(database, file)

    assert report.is_empty
    assert export_to(database, tmp_path, "after") == before
    suffix = "differs from the version in the file, which wasn't imported."
    assert report.warnings == (
        f"A version of the minutes of M-1 {suffix}",
        f"Note 1 of M-1 {suffix}",
        f"The vote of c on D-1 {suffix}",
    )


@pytest.mark.essential
def test_series_are_imported_only_if_group_has_none(database, file, tmp_path):
    file["meeting_series"] = SERIES
    file["meetings"][0] |= {"series": "S-1", "occurs_on": "2026-11-03"}
    report = import_json(database, file)
    assert "  new: the meeting series" in report.lines
    assert "  unchanged: 1 record" in report.lines
    before = export_to(database, tmp_path, "before")
    assert before["meeting_series"] == SERIES
    file["meeting_series"] = [SERIES[0] | {"title": "Weekly"}]
    new = file["meetings"][0] | {"id": "M-2", "title": "Next"}
    file["meetings"].append(new | {"occurs_on": "2026-11-10"})

    report = import_json(database, file)

    after = export_to(database, tmp_path, "after")
    assert after["meeting_series"] == SERIES
    assert "series" not in after["meetings"][1]
    assert report.warnings == (
        (
            "The group already has its own meeting series, so those in the file "
            "weren't imported."
        ),
    )


def test_two_series_meetings_on_one_day_are_rejected(database, file):
    file["meeting_series"] = SERIES
    first = file["meetings"][0]
    first |= {"series": "S-1", "occurs_on": "2026-11-03"}
    file["meetings"].append(first | {"id": "M-2"})

    assert import_errors(database, file) == [
        "meetings[1] M-2: occurs_on: S-1 already has a meeting on that day.",
    ]


def count_statements(database, function):
    """Return the number of SQL statements that a function executes."""
    sent = []

    def note(*_arguments):
        sent.append(1)

    event = database._engine, "before_cursor_execute", note
    sa.event.listen(*event)
    try:
        function()
    finally:
        sa.event.remove(*event)
    return len(sent)


def test_export_query_count_does_not_grow_with_records(database, file, tmp_path):
    import_json(database, with_minutes(with_comments(file)))
    baseline = count_statements(database, lambda: export_to(database, tmp_path, "few"))
    larger = copy.deepcopy(file)
    for number in range(20):
        note = {"position": number + 3, "text": "A note."}
        larger["meetings"][0]["notes"].append(note)
        comment = COMMENTS[1] | {"id": f"more-{number}"}
        paper_of(larger)["comments"].append(comment)
    import_json(database, larger)

    assert (
        count_statements(database, lambda: export_to(database, tmp_path, "many"))
        == baseline
    )
