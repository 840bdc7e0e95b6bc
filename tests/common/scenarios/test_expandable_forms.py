"""Expandable forms: their initial fields, defaults and full versions."""

from datetime import timedelta

import pytest
from sqlmodel import select

from bot.domain.meetings.decisions import DecisionKind
from bot.services.group.form_drafts import delete_expired
from storage.group import sigs
from storage.meetings import records as meetings
from storage.tables import UnsentFormRow

from support.groups import TEAM, ensure_cluster
from support.meetings.scenarios_meetings import add_meeting_now, posted
from support.slack.forms import expand_form, input_names, required_inputs

pytestmark = [pytest.mark.extended, pytest.mark.time_machine("2026-11-24T09:00+00:00")]
CHANNEL = "CSIG"
COLLAPSED_FIELDS = ["title", "day", "time", "join_url", "repeats"]


@pytest.fixture
def chair(slack, convenor):
    return slack.person("UCHAIR")


def open_modal(slack, person, text):
    assert person.command("/meeting", text, channel=CHANNEL).ok
    slack.wait_until(lambda: person.view is not None)
    return person.view


def add_meeting(convenor, **details):
    """Store a meeting, which supplies the defaults for the next one."""
    db = convenor.deps.db
    with db.read() as session:
        sig = sigs.by_channel(session, TEAM, CHANNEL)
    return add_meeting_now(db, sig.id, convenor.deps.clock(), **details)


def latest_meeting(convenor):
    with convenor.deps.db.read() as session:
        sig = sigs.by_channel(session, TEAM, CHANNEL)
        return meetings.last(session, sig.id)


@pytest.mark.slow
def test_collapsed_form_reuses_previous_meeting_details(slack, convenor, chair):
    add_meeting(convenor, duration_minutes=45, join_url="https://example.org/room")

    view = open_modal(slack, chair, "schedule")

    assert input_names(view) == COLLAPSED_FIELDS
    assert "Details: UTC time, 45 minutes, Online" in str(view["blocks"])
    chair.fill({"day": "2027-02-09", "time": "14:00", "repeats": "once"})
    assert chair.submit().errors == {}
    slack.wait_until(lambda: chair.view["title"]["text"] == "Preview")
    assert chair.submit().errors == {}
    slack.wait_until(lambda: latest_meeting(convenor).number == 2)
    meeting = latest_meeting(convenor)
    assert (meeting.duration_minutes, meeting.zone) == (45, "UTC")
    assert meeting.join_url == "https://example.org/room"


def test_more_options_keeps_input(slack, chair):
    open_modal(slack, chair, "schedule")
    chair.fill({"title": "Kick-off", "day": "2027-02-09", "repeats": "weeks"})

    expand_form(slack, chair)

    assert len(input_names(chair.view)) == 16
    state = chair.view["state"]["values"]
    assert state["title"]["value"]["value"] == "Kick-off"
    assert state["day"]["value"]["selected_date"] == "2027-02-09"
    assert state["repeats"]["value"]["selected_option"]["value"] == "weeks"
    assert state["duration"]["value"]["value"] == "90"


def test_error_in_hidden_field_expands_form(slack, convenor, chair):
    add_meeting(convenor, duration_minutes=1)  # invalid, but possible in an old import
    open_modal(slack, chair, "schedule")
    chair.fill({"title": "Kick-off", "day": "2020-02-09", "time": "14:00"})

    chair.submit()

    blocks = chair.view["blocks"]
    names = [block["block_id"] for block in blocks]
    for name in ("duration", "day"):
        assert ":warning:" in str(blocks[names.index(name) - 1])
    assert chair.view["state"]["values"]["title"]["value"]["value"] == "Kick-off"
    chair.fill({"duration": "60"})
    chair.submit()
    assert str(chair.view["blocks"]).count(":warning:") == 1
    chair.fill({"day": "2027-02-09"})
    assert chair.submit().errors == {}
    slack.wait_until(lambda: chair.view["title"]["text"] == "Preview")


def test_expanded_form_detects_concurrent_edit(slack, convenor, chair):
    add_meeting(convenor)
    open_modal(slack, chair, "move M-1")
    assert "duration" not in input_names(chair.view)
    chair.fill({"title": "Mine"})
    with convenor.deps.db.begin() as session:
        session.connection().exec_driver_sql(
            "UPDATE meeting SET title = 'Theirs', version = version + 1"
        )

    expand_form(slack, chair)
    chair.fill({"duration": "30"})
    assert chair.submit().errors == {}

    slack.wait_until(lambda: "while you were typing" in str(chair.view))
    state = chair.view["state"]["values"]
    assert state["title"]["value"]["value"] == "Mine"
    assert state["duration"]["value"]["value"] == "30"
    assert latest_meeting(convenor).title == "Theirs"


def test_poll_form_shows_only_title_and_times(slack, convenor, chair):
    view = open_modal(slack, chair, "poll")

    assert input_names(view) == ["title", "times"]
    assert "Details: 1 h, Online" in str(view["blocks"])
    chair.fill({"title": "Kick-off"})
    assert chair.submit().errors == {}
    question = posted(slack, chair, "Poll 1: Kick-off")
    (table,) = (block for block in question.blocks if block["type"] == "table")
    assert len(table["rows"][1:]) == 4


def test_written_vote_shows_its_last_day_as_required(slack, convenor, chair):
    with convenor.deps.db.read() as session:
        sig = sigs.by_channel(session, TEAM, CHANNEL)
    ensure_cluster(convenor.deps.db, sig.id, "EE")
    chair.command("/decision", "We adopt the plan.", channel=CHANNEL)
    slack.wait_until(lambda: chair.view is not None)

    chair.fill({"kind": DecisionKind.WRITTEN})

    slack.wait_until(lambda: "ends_on" in required_inputs(chair))
    assert input_names(chair.view) == ["text", "kind", "ends_on"]
    assert chair.view["submit"]["text"] == "Start vote"
    chair.fill({"ends_on": "2026-12-01"})
    assert chair.submit().errors == {}
    assert chair.view is None


@pytest.mark.parametrize("method", ["vote", "written vote:", "Written procedure on"])
def test_asking_for_a_vote_presets_the_method(slack, chair, method):
    chair.command("/decision", f"{method} the new logo", channel=CHANNEL)
    slack.wait_until(lambda: chair.view is not None)

    assert input_value(chair, "text") == "the new logo"
    assert "ends_on" in required_inputs(chair)
    assert chair.view["submit"]["text"] == "Start vote"
    expand_form(slack, chair)
    assert chair.view["submit"]["text"] == "Start vote"
    chair.fill({"kind": "By the chair"})
    slack.wait_until(lambda: chair.view["submit"]["text"] == "Record")


def input_value(person, name):
    (state,) = person.view["state"]["values"][name].values()
    return state.get("value") or state.get("selected_date")


def saved_drafts(convenor):
    with convenor.deps.db.read() as session:
        return [row.typed for row in session.exec(select(UnsentFormRow))]


def close_once_saved(slack, convenor, person, text):
    """Close a form, whose draft is saved only after the acknowledgement."""
    person.close_view()
    slack.wait_until(lambda: text in str(saved_drafts(convenor)))


@pytest.mark.slow
def test_closed_form_offers_draft_restore(slack, convenor, chair):
    open_modal(slack, chair, "schedule")
    chair.fill({"title": "Kick-off", "day": "2027-02-09"})
    expand_form(slack, chair)
    chair.fill({"place": "Riga"})
    close_once_saved(slack, convenor, chair, "Riga")
    view = open_modal(slack, chair, "schedule")
    assert input_value(chair, "title") != "Kick-off"

    assert chair.press(view, "Restore draft: Kick-off").ok
    slack.wait_until(lambda: "place" in input_names(chair.view))

    values = [input_value(chair, name) for name in ("title", "day", "place")]
    assert values == ["Kick-off", "2027-02-09", "Riga"]
    chair.fill({"time": "14:00"})
    assert chair.submit().errors == {}
    slack.wait_until(lambda: chair.view["title"]["text"] == "Preview")
    assert chair.submit().errors == {}
    posted(slack, chair, "has been scheduled")
    slack.wait_until(lambda: saved_drafts(convenor) == [{}, {}])
    assert "Restore draft" not in str(open_modal(slack, chair, "schedule"))


def test_draft_is_not_named_after_a_persons_id(slack, convenor, chair):
    def open_invitation():
        assert chair.command("/sig", "members invite", channel=CHANNEL).ok
        return slack.wait_until(lambda: chair.view)

    with convenor.deps.db.read() as session:
        sig = sigs.by_channel(session, TEAM, CHANNEL)
    ensure_cluster(convenor.deps.db, sig.id, "EE")
    open_invitation()
    chair.fill({"person": "UMEMBER", "organisation": "North Hospital"})
    close_once_saved(slack, convenor, chair, "North Hospital")

    assert "Restore draft: North Hospital" in str(open_invitation())


def test_draft_belongs_to_one_meeting(slack, convenor, chair):
    add_meeting(convenor)
    add_meeting(convenor, title="Second")
    open_modal(slack, chair, "move M-1")
    chair.fill({"title": "Mine"})
    close_once_saved(slack, convenor, chair, "Mine")

    other = open_modal(slack, chair, "move M-2")
    assert "Restore draft" not in str(other)
    chair.close_view()
    assert "Restore draft" in str(open_modal(slack, chair, "move M-1"))


def test_drafts_expire_after_thirty_days(slack, convenor, chair):
    open_modal(slack, chair, "schedule")
    chair.fill({"title": "Kick-off"})
    slack.wait_until(lambda: saved_drafts(convenor))
    db = convenor.deps.db
    now = convenor.deps.clock()

    for days, remaining in ((29, 1), (31, 0)):
        delete_expired(db, lambda days=days: now + timedelta(days=days))
        assert len(saved_drafts(convenor)) == remaining
