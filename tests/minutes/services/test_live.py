"""Starting a meeting, taking notes and ending it: validation and idempotency."""

from dataclasses import replace
from datetime import timedelta

import pytest

from bot.domain.common.errors import (
    InvalidInputError,
    InvalidTransitionError,
    NotAllowedError,
    NotFoundError,
)
from bot.domain.meetings import AgendaState, MeetingStatus
from bot.services.minutes import live
from storage.common import outbox
from storage.meetings import records as meetings

from support.databases.queries import record_statements
from support.factories import NOW
from support.meetings.live_meeting import make_meeting_group
from support.meetings.meeting_group import add_meeting
from support.meetings.scenarios_meetings import add_meeting_now

pytestmark = pytest.mark.extended


@pytest.fixture
def group(database):
    return make_meeting_group(database)


def queued_message(group, key):
    with group.database.read() as session:
        return outbox.by_key(session, key)


def test_meeting_starts_once(group):
    started = group.start()

    with pytest.raises(InvalidTransitionError, match="M-1 is in progress"):
        group.start()
    assert started.status is MeetingStatus.IN_PROGRESS
    assert started.began_at == NOW
    assert queued_message(group, f"meeting:{started.id}:started").recipient == "CSIG"


def test_meeting_ends_once(group):
    group.start()
    group.moment = NOW + timedelta(hours=1)

    ended = group.end()

    with pytest.raises(InvalidTransitionError, match="M-1 has already ended"):
        group.end()
    assert ended.ended_at == group.moment
    summary = queued_message(group, f"meeting:{ended.id}:ended")
    assert summary.thread_key == f"meeting:{ended.id}:started"
    with pytest.raises(InvalidTransitionError, match="M-1 has ended"):
        group.start()


def test_future_meeting_cannot_end(group):
    later = add_meeting(group.database, group.sig.id)

    with pytest.raises(InvalidTransitionError, match="hasn't taken place yet"):
        group.do(live.end, "chair", text=later.ref)


def test_cancelled_meeting_cannot_start(group):
    with group.database.begin() as session:
        meeting = meetings.find(session, group.sig.id, 1)
        cancelled = replace(meeting, status=MeetingStatus.CANCELLED)
        meetings.change(session, group.sig.id, cancelled)

    with pytest.raises(InvalidTransitionError, match="reopen M-1"):
        group.start()


def test_running_meeting_blocks_another_until_stale(group):
    group.start()
    second = add_meeting_now(group.database, group.sig.id, NOW + timedelta(hours=2))

    with pytest.raises(InvalidTransitionError, match="M-1 is still in progress"):
        group.do(live.start, "chair", text=second.ref)
    group.moment = NOW + timedelta(hours=13)
    assert group.do(live.start, "chair", text=second.ref).number == 2


def test_meeting_on_another_day_cannot_start(group):
    later = add_meeting_now(group.database, group.sig.id, NOW + timedelta(days=20))

    with pytest.raises(
        InvalidTransitionError,
        match="If it's taking place today, reschedule it first with /meeting move M-2",
    ):
        group.do(live.start, "chair", text=later.ref)


@pytest.mark.parametrize("name", ["member", "editor", "observer", "guest"])
def test_only_leaders_start_and_end(group, name):
    for step in (live.start, live.end):
        with pytest.raises(NotAllowedError):
            group.do(step, name, text="M-1")


@pytest.mark.parametrize("text", ["M-7", "M-99"])
def test_unknown_meeting_is_not_found(group, text):
    with pytest.raises(NotFoundError):
        group.do(live.start, "chair", text=text)


def test_unfinished_items_move_to_next_meeting(group):
    add_meeting_now(group.database, group.sig.id, NOW + timedelta(days=7))
    group.start()

    group.end()

    with group.database.read() as session:
        first, second = meetings.all_meetings(session, group.sig.id)
    assert {item.state for item in first.agenda} == {AgendaState.DEFERRED}
    assert {"Licence", "Figures"} <= {item.title for item in second.agenda}


def test_notes_keep_their_order(group):
    group.start()
    texts = [f"Note {number}" for number in range(12)]
    for text in texts:
        group.note(text)

    assert [note.text for note in group.record().notes] == texts


def test_note_is_idempotent_on_source(group):
    group.start()

    for _ in range(2):
        group.note("Said once.", source="form:1")

    assert len(group.record().notes) == 1


def test_note_after_end_is_flagged_late(group):
    group.start()
    assert not group.note("Early").is_late
    group.end()

    assert group.note("Late").is_late
    assert [note.text for note in group.record().notes] == ["Early", "Late"]


def test_note_before_any_meeting_is_rejected(group):
    group.moment = NOW - timedelta(days=1)

    with pytest.raises(InvalidTransitionError, match="no meeting to add this to"):
        group.note("Too early")


@pytest.mark.parametrize("name", ["observer", "guest"])
def test_observer_and_guest_cannot_take_notes(group, name):
    group.start()

    with pytest.raises(NotAllowedError):
        group.note("No", name)


@pytest.mark.parametrize("text", ["", "x" * 3001])
def test_empty_or_overlong_note_is_rejected(group, text):
    group.start()

    with pytest.raises(InvalidInputError):
        group.note(text, source="one")
    assert group.record().notes == ()


def edit_note(group, note, text, name="member"):
    return group.do(
        live.edit_note, name, note_id=note.id, version=note.version, text=text
    )


def test_only_author_and_leaders_edit_note(group):
    group.start()
    note = group.note("First").note

    with pytest.raises(
        NotAllowedError,
        match="Only a note's author, the chair and the secretariat can edit it",
    ):
        edit_note(group, note, "Not mine", "other")
    second = edit_note(group, note, "Second").stored
    assert edit_note(group, second, "Third", "chair").stored.text == "Third"


def test_conflicting_note_edit_returns_both_texts(group):
    group.start()
    note = group.note("First").note
    edit_note(group, note, "Theirs", "chair")

    edited = edit_note(group, note, "Mine")

    assert (edited.stored.text, edited.unsaved.text) == ("Theirs", "Mine")
    assert group.record().notes[0].text == "Theirs"


def test_warm_up_prepares_the_queries_of_a_record(group, database):
    with record_statements(database) as sent:
        live.warm_up(database, lambda: NOW)

    assert any("FROM minutes" in statement for statement, _ in sent)
