"""`convenor meeting import`, as an operator runs it."""

import json
from datetime import datetime, timedelta

import pytest
from typer.testing import CliRunner

from bot.cli.application import app
from bot.domain.common.permissions import Role
from bot.domain.meetings import MinutesStatus
from storage.actions import records as actions
from storage.meetings import records as meetings

from support.meetings.factories_meetings import make_meeting
from support.meetings.monthly_minutes import after_first_minutes
from support.people import Group

pytestmark = pytest.mark.extended

NOTES = """Monthly call, 10 March 2026
Present: Estonia, Zora Quill

Decision: The fee stays.
If needed, Latvia asks the board.

Actions:
- Estonia to send the slides by 20 March
- All: fill in the survey
- Zora to book the room
"""
EXPECTED = {
    "meeting": "M-1",
    "present": ["Estonia", "Zora Quill"],
    "decisions": [{"text": "The fee stays", "selected": True}],
    "actions": [
        {"text": text, "owner": owner, "due": due, "selected": selected}
        for text, owner, due, selected in [
            ("Send the slides", "Estonia", "2026-03-20", True),
            ("Fill in the survey", "all", "2099-01-13", True),
            ("Book the room", "Zora", "2099-01-13", True),
            ("Ask the board", "Latvia", "2099-01-13", False),
        ]
    ],
}


@pytest.fixture
def group(sqlite_database):
    group = Group(sqlite_database)
    group.add(Role.CHAIR, "UCHAIR")
    with sqlite_database.begin() as session:
        for start in ("2026-03-10T14:00", "2099-01-13T14:00"):
            meeting = make_meeting(datetime.fromisoformat(start))
            meetings.add(session, group.sig.id, meeting)
    return group


@pytest.fixture
def run(sqlite_url, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)

    def invoke(text, *options, stdin="", url=sqlite_url, encoding="utf-8"):
        (tmp_path / "notes.txt").write_text(text, encoding=encoding)
        args = ["meeting", "import", "notes.txt", "--database-url", url, *options]
        return CliRunner().invoke(app, args, input=stdin)

    return invoke


def stored(group, load, *args):
    with group.database.read() as session:
        return load(session, group.sig.id, *args)


@pytest.mark.essential
@pytest.mark.parametrize("options", [(), ("--dry-run",), ("--dry-run", "--yes")])
def test_json_output_saves_nothing(group, run, options):
    result = run(NOTES, "--json", *options)

    assert json.loads(result.stdout) == EXPECTED
    assert stored(group, actions.all_actions) == ()


@pytest.mark.slow
def test_import_previews_confirms_and_saves_once(group, run):
    declined = run(NOTES, stdin="n\n")
    assert "[x] Book the room (Zora - not in the group; due" in declined.stdout
    assert "[ ] Ask the board" in declined.stdout
    assert stored(group, actions.all_actions) == ()

    assert "1 new decision, 3 new actions" in run(NOTES, stdin="y\n").stdout
    assert "already up to date" in run(NOTES, "--yes").stdout

    owners = [a.owner for a in stored(group, actions.all_actions)]
    assert owners == ["ee", "ee", "lv", None]
    meeting = stored(group, meetings.find, 1)
    assert meeting.minutes_status is MinutesStatus.CIRCULATED
    assert (meeting.attendance.present, len(meeting.decisions)) == (("ee",), 1)


@pytest.mark.parametrize("has_group", [True, False])
def test_json_lists_a_new_action_marked_as_done(group, run, sqlite_url, has_group):
    url = sqlite_url if has_group else f"{sqlite_url}.none"
    result = run("ACTION: Estonia to send the budget ✅", "--json", url=url)

    (action,) = json.loads(result.stdout)["actions"]
    assert (action["text"], action["selected"]) == ("Send the budget", False)


def test_unscheduled_meeting_is_created(group, run):
    result = run(NOTES.replace("10 March", "10 February"), "--json", "--yes")

    assert json.loads(result.stdout)["meeting"] == "M-3"
    assert len(stored(group, meetings.find, 3).decisions) == 1


@pytest.mark.essential
def test_utf16_attendance_report_is_imported(group, run):
    report = "Name\tFirst Join\tLast Leave\nOlga Ersatz (Latvia)\t10:00\t11:00\n"

    result = run(report, "--meeting", "M-1", "--yes", encoding="utf-16")

    assert "Attendance saved for M-1: 1 cluster present." in result.stdout
    assert stored(group, meetings.find, 1).attendance.present == ("lv",)


@pytest.mark.parametrize(
    ("text", "options", "error"),
    [
        ("", (), "no text"),
        (NOTES, ("--meeting", "M-2"), "M-2 does not exist or has not taken"),
        (NOTES, ("--meeting", "M-9"), "M-9 does not exist or has not taken"),
        (f"Notes of M-2\n{NOTES}", (), "seem to be for M-2"),
    ],
)
def test_invalid_input_is_rejected_despite_yes(group, run, text, options, error):
    result = run(text, "--yes", *options)

    assert (result.exit_code, error in result.stderr) == (1, True)
    assert stored(group, actions.all_actions) == ()


def test_notes_with_a_future_date_do_not_replace_minutes(group, run):
    run(NOTES, "--yes")

    result = run("Meeting of 10 April 2027\n\nDecision: We stay", "--yes")

    assert (result.exit_code, "in the future" in result.stderr) == (1, True)


@pytest.mark.essential
def test_dry_run_works_without_group(run, tmp_path):
    url = f"sqlite:///{tmp_path}/none.db"

    output = json.loads(run(NOTES, "--dry-run", "--json", url=url).stdout)

    assert (output["meeting"], output["present"]) == (None, EXPECTED["present"])
    assert [action["owner"] for action in output["actions"]][:3] == [
        "Estonia",
        "All",
        "Zora",
    ]
    assert run(NOTES, "--yes", url=url).exit_code == 1
    assert not (tmp_path / "none.db").exists()


def test_template_is_written_once_and_can_be_imported(group, run, sqlite_url, tmp_path):
    args = ["meeting", "template", "--meeting", "M-1", "--output", "out"]
    args += ["--format", "md", "--database-url", sqlite_url]
    assert CliRunner().invoke(app, args).exit_code == 0
    file = tmp_path / "out" / "minutes-template-m-1.md"
    file.write_text(file.read_text().replace("Decision:** ", "Decision:** We stay"))

    assert CliRunner().invoke(app, args).exit_code != 0

    decisions = json.loads(run(file.read_text(), "--json").stdout)["decisions"]
    assert decisions == [{"text": "We stay", "selected": True}]


def test_preview_warns_of_edits_that_the_notes_replace(
    sqlite_database, run, time_machine
):
    group = after_first_minutes(sqlite_database, "The logo is green.")
    group.edit(1, "green", "blue")
    time_machine.move_to(group.record(1).meeting.starts_at + timedelta(days=1))

    result = run("The logo is red.", "--meeting", "M-1", "--dry-run")

    assert "These notes replace 1 edited line." in result.output
