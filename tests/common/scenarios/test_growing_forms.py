"""Expandable forms: their initial fields, defaults and full versions."""

from datetime import timedelta

import pytest
from sqlmodel import select

from bot.services.group.form_drafts import delete_expired
from storage import meetings
from storage.group import sigs
from storage.tables import UnsentFormRow

from support.groups import TEAM
from support.scenarios_forms import asked_in, unfold
from support.scenarios_meetings import a_planned_meeting, posted

pytestmark = pytest.mark.time_machine("2026-11-24T09:00+00:00")
CHANNEL = "CSIG"
SMALL = ["title", "day", "time", "join_url", "repeats"]


@pytest.fixture
def chair(slack, convenor):
    return slack.person("UCHAIR")


def opened(slack, person, text):
    assert person.command("/meeting", text, channel=CHANNEL).ok
    slack.wait_until(lambda: person.view is not None)
    return person.view


def last_time(convenor, **details):
    """Store a meeting, which supplies the defaults for the next one."""
    db = convenor.deps.db
    with db.read() as session:
        sig = sigs.by_channel(session, TEAM, CHANNEL)
    return a_planned_meeting(db, sig.id, convenor.deps.clock(), **details)


def newest(convenor):
    with convenor.deps.db.read() as session:
        sig = sigs.by_channel(session, TEAM, CHANNEL)
        return meetings.last(session, sig.id)


def test_collapsed_form_reuses_previous_meeting_details(slack, convenor, chair):
    last_time(convenor, duration_minutes=45, join_url="https://example.org/room")

    view = opened(slack, chair, "schedule")

    assert asked_in(view) == SMALL
    assert "Details: UTC time, 45 minutes, Online" in str(view["blocks"])
    chair.fill({"day": "2027-02-09", "time": "14:00", "repeats": "once"})
    assert chair.submit().errors == {}
    slack.wait_until(lambda: chair.view["title"]["text"] == "Preview")
    assert chair.submit().errors == {}
    slack.wait_until(lambda: newest(convenor).number == 2)
    meeting = newest(convenor)
    assert (meeting.duration_minutes, meeting.zone) == (45, "UTC")
    assert meeting.join_url == "https://example.org/room"


def test_more_options_keeps_input(slack, chair):
    opened(slack, chair, "schedule")
    chair.fill({"title": "Kick-off", "day": "2027-02-09", "repeats": "weeks"})

    unfold(slack, chair)

    assert len(asked_in(chair.view)) == 15
    state = chair.view["state"]["values"]
    assert state["title"]["value"]["value"] == "Kick-off"
    assert state["day"]["value"]["selected_date"] == "2027-02-09"
    assert state["repeats"]["value"]["selected_option"]["value"] == "weeks"
    assert state["duration"]["value"]["value"] == "90"


def test_error_in_hidden_field_expands_form(slack, convenor, chair):
    last_time(convenor, duration_minutes=1)  # invalid, but possible in an old import
    opened(slack, chair, "schedule")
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
    last_time(convenor)
    opened(slack, chair, "move M-1")
    assert "duration" not in asked_in(chair.view)
    chair.fill({"title": "Mine"})
    with convenor.deps.db.begin() as session:
        session.connection().exec_driver_sql(
            "UPDATE meeting SET title = 'Theirs', version = version + 1"
        )

    unfold(slack, chair)
    chair.fill({"duration": "30"})
    assert chair.submit().errors == {}

    slack.wait_until(lambda: "while you were typing" in str(chair.view))
    state = chair.view["state"]["values"]
    assert state["title"]["value"]["value"] == "Mine"
    assert state["duration"]["value"]["value"] == "30"
    assert newest(convenor).title == "Theirs"


def test_poll_form_shows_only_title_and_times(slack, convenor, chair):
    view = opened(slack, chair, "poll")

    assert asked_in(view) == ["title", "times"]
    assert "Details: 1 h, Online" in str(view["blocks"])
    chair.fill({"title": "Kick-off"})
    assert chair.submit().errors == {}
    question = posted(slack, chair, "Poll 1: Kick-off")
    assert len([block for block in question.blocks if "<!date^" in str(block)]) == 5


def typed_in(person, name):
    (state,) = person.view["state"]["values"][name].values()
    return state.get("value") or state.get("selected_date")


def test_closed_form_offers_draft_restore(slack, convenor, chair):
    opened(slack, chair, "schedule")
    chair.fill({"title": "Kick-off", "day": "2027-02-09"})
    unfold(slack, chair)
    chair.fill({"place": "Riga"})
    chair.close_view()
    view = opened(slack, chair, "schedule")
    assert "Kick-off, 2027-02-09, Riga" in str(view["blocks"][0])
    assert typed_in(chair, "title") != "Kick-off"

    assert chair.press(view, "Restore draft").ok
    slack.wait_until(lambda: "place" in asked_in(chair.view))

    values = [typed_in(chair, name) for name in ("title", "day", "place")]
    assert values == ["Kick-off", "2027-02-09", "Riga"]
    chair.fill({"time": "14:00"})
    assert chair.submit().errors == {}
    slack.wait_until(lambda: chair.view["title"]["text"] == "Preview")
    assert chair.submit().errors == {}
    posted(slack, chair, "has been scheduled")
    slack.wait_until(lambda: unsent(convenor) == [{}])
    assert "an unsaved draft" not in str(opened(slack, chair, "schedule"))


def unsent(convenor):
    with convenor.deps.db.read() as session:
        return [row.typed for row in session.exec(select(UnsentFormRow))]


def test_draft_belongs_to_one_meeting(slack, convenor, chair):
    last_time(convenor)
    last_time(convenor, title="Second")
    opened(slack, chair, "move M-1")
    chair.fill({"title": "Mine"})
    chair.close_view()

    other = opened(slack, chair, "move M-2")
    assert "an unsaved draft" not in str(other)
    chair.close_view()
    assert "an unsaved draft" in str(opened(slack, chair, "move M-1"))


def test_drafts_expire_after_thirty_days(slack, convenor, chair):
    opened(slack, chair, "schedule")
    chair.fill({"title": "Kick-off"})
    slack.wait_until(lambda: unsent(convenor))
    db, now = convenor.deps.db, convenor.deps.clock()

    for days, remaining in ((29, 1), (31, 0)):
        delete_expired(db, lambda days=days: now + timedelta(days=days))
        assert len(unsent(convenor)) == remaining
