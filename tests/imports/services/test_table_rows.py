"""Parsing rows as written by Excel, Outlook and people."""

from datetime import date, datetime, time
from io import BytesIO

import docx
import pytest
from openpyxl.cell.rich_text import CellRichText, TextBlock
from openpyxl.cell.text import InlineFont
from openpyxl.styles import Font
from typer.testing import CliRunner

from bot.cli import application as cli
from bot.domain.common.errors import InvalidInputError
from bot.domain.common.files import tables
from bot.domain.imports import meetings as imported_meetings
from bot.domain.imports.spreadsheets.rows import RowReader
from bot.services.imports.spreadsheets import apply_plan
from bot.settings import DEFAULT_ZONE
from bot.uploads import spreadsheets, workbooks
from templates.imports.spreadsheets import plain_text

from support.exchange.sample_tables import bytes_of, tables_of, to_file, workbook

pytestmark = pytest.mark.extended

OUTLOOK = (
    "Subject,Start Date,Start Time,End Date,End Time,All day event,Reminder on/off,"
    "Reminder Date,Reminder Time,Meeting Organizer,Required Attendees,Categories,"
    "Description,Location,Priority,Private,Show time as\n"
    "Call,3/15/2027,2:00:00 PM,3/15/2027,3:30:00 PM,False,True,3/14/2027,1:45:00 PM,"
    "Anna Berg,Piet,Blue,Join <https://teams.microsoft.com/l/meetup-join/1>,"
    "Microsoft Teams Meeting,Normal,False,2"
)


@pytest.fixture
def plan(db, clock, chair):
    def make_plan(data):
        data = data if isinstance(data, bytes) else data.encode()
        assert workbooks.is_table(data)
        return spreadsheets.plan(db, clock, chair, data)

    return make_plan


@pytest.mark.parametrize(
    ("text", "starts_at", "minutes"),
    [
        ("Date;Time (UTC)\n16.6.2027;14:00", "2027-06-16 16:00", None),
        ("Date;Time;Time zone\n16.6.2027;14:00;EET", "2027-06-16 13:00", None),
        ("All times are UK time\nDate;Time\n16.6.2027;9:00", "2027-06-16 10:00", None),
        ("Date;Time\n16.6.2027;23:00 UTC", "2027-06-17 01:00", None),
        ("Date;End;Start\n16.6.2027;11:00;09:00", "2027-06-16 09:00", 120),
        ("Datum;Von;Bis\n16.6.2027;9:00;9:45", "2027-06-16 09:00", 45),
        (
            "Title;Start;End\nA;2027-06-16T12:00Z;2027-06-16T13:00Z",
            "2027-06-16 14:00",
            60,
        ),
        ("Title;Start;End\nA;16.6.2027 23:00;17.6.2027 01:00", "2027-06-16 23:00", 120),
        ("Meeting;Date;Time\nA;46461;0.583333", "2027-03-15 14:00", None),
        ("Meeting;Date\nA;46461.375", "2027-03-15 09:00", None),
        ("Date;Time;Minutes\n14./15.06.2027;10:00;10", "2027-06-14 10:00", 10),
        ("Date;Time\n30 December - 2 January 2028;10:00", "2027-12-30 10:00", None),
        ("Date;Time\r16.6.2027;14:00\r", "2027-06-16 14:00", None),
        (
            "Summary;Start;End;Location\nA;20270616T120000Z;20270616T130000Z;Zoom",
            "2027-06-16 14:00",
            60,
        ),
        ("Réunion;Date\nA;4 juin 2027 à 14h", "2027-06-04 14:00", None),
        (OUTLOOK, "2027-03-15 14:00", 90),
    ],
)
def test_meeting_start_and_duration_are_parsed(clock, text, starts_at, minutes):
    (table,) = tables_of(text.encode())
    (row,) = table.rows
    reader = RowReader(table, row, clock().date())

    values = imported_meetings.read(reader, zone=DEFAULT_ZONE)

    assert f"{values['day']} {values['time']}" == starts_at
    assert values.get("duration") == (str(minutes) if minutes else None)


@pytest.mark.parametrize(("end", "minutes"), [("", "90"), ("14:45", "45")])
def test_meeting_is_planned_in_the_groups_zone(plan, end, minutes):
    (row,) = plan(f"Date;Start (UTC);End\n16.6.2027;14:00;{end}").rows()

    assert row.refusal == ""
    assert (row.values["day"], row.values["time"]) == ("2027-06-16", "16:00")
    assert row.values["duration"] == minutes


def test_outlook_teams_meeting_is_online_with_join_link(plan):
    (row,) = plan(OUTLOOK).rows()

    assert (row.values["title"], row.values["mode"]) == ("Call", "online")
    assert row.values["join_url"] == "https://teams.microsoft.com/l/meetup-join/1"


@pytest.mark.parametrize(
    ("text", "reason"),
    [
        ("Meeting;Date;Time;Status\nA;16.6.2027;9:00;postponed", "“postponed”"),
        ("Meeting;Date;Time;Notes\nA;16.6.2027;9:00;abgesagt", "“abgesagt”"),
        ("Meeting;Date;Time;Cancelled\nA;16.6.2027;9:00;x", "“Cancelled”"),
        ("Meeting;Date;Time\nCanceled: Board;16.6.2027;9:00", "“Canceled”"),
        ("Meeting;Date;Time\nBoard (cancelled);16.6.2027;9:00", "“cancelled”"),
        ("Date;Time;Time zone\n16.6.2027;9:00;Moon", "time zone Moon"),
        ("Task;Due;Done\nWrite;16.6.2027;✓", "already done"),
        ("Task;Due;Done\nWrite;16.6.2027;TRUE", "already done"),
        ("Task;Due;Completed on\nWrite;16.6.2027;2.11.2026", "already done"),
        ("Meeting;Date;Time\nCANCELLED Board;16.6.2027;9:00", "“CANCELLED”"),
        ("Task;Due;Status\nWrite;16.6.2027;Completed on 3 Nov", "already done"),
        ("Task;Status;Erledigt\nWrite;open;x", "already done"),
        ("Task;Due;% complete\nWrite;16.6.2027;100%", "already done"),
        ("Task;Due\n~~Write~~;16.6.2027", "crossed out"),
        ("Cluster;Country;Membership\nIsland Health;Malta;former", "“former”"),
    ],
)
def test_cancelled_or_finished_row_is_skipped(plan, text, reason):
    (row,) = plan(text).rows()

    assert reason in row.refusal


@pytest.mark.parametrize(
    "text",
    [
        "Task;To be completed by\nWrite;16.6.2027",
        "Task;Completion date\nWrite;16.6.2027",
        "Task;Due;Done\nWrite;16.6.2027;FALSE",
        "Task;Due;Notes\nRebook the cancelled room;16.6.2027;Cancelled flights too",
    ],
)
def test_row_that_only_sounds_finished_is_imported(plan, text):
    (row,) = plan(text).rows()

    assert row.values["due_on"] == "2027-06-16"


def test_excel_visible_content_is_used_and_hidden_is_reported(plan):
    day = date(2027, 3, 15)
    book = workbook(
        [
            ["Meeting", "Date", "Time", "Link", "Internal"],
            ["Spring_x000D_\ncall", day, time(14), "Join", "Secret"],
            ["Moved", "", datetime.combine(day, time(9))],
            ["Dropped", day, time(16)],
        ]
    )
    sheet = book.active
    sheet["D2"].hyperlink = "https://example.org/spring"
    sheet["D3"] = '=HYPERLINK("https://example.org/moved","Join")'
    old = TextBlock(InlineFont(strike=True), "1.4.2027")
    sheet["B3"] = CellRichText(old, " 8.4.2027")
    sheet["C3"].number_format = "h:mm"
    sheet["A4"].font = Font(strike=True)
    sheet.column_dimensions["E"].hidden = True

    result = plan(bytes_of(book))

    spring, moved, dropped = result.rows()
    assert spring.summary.startswith("Spring call: 15 March 2027, 14:00")
    assert spring.values["join_url"] == "https://example.org/spring"
    assert moved.summary.startswith("Moved: 8 April 2027, 09:00")
    assert moved.values["join_url"] == "https://example.org/moved"
    assert moved.doubts == ("Date “1.4.2027” is crossed out",)
    assert (dropped.summary, dropped.refusal) == ("Dropped", "It's crossed out.")
    assert result.notes == ("Hidden columns were skipped: “Internal”.",)


def test_word_table_with_form_headings_is_a_table(plan):
    rows = [["Title", "Summary", "Problem", "Description", "Country"]]
    rows += [[title, "Short", "Far", "Long", "Malta"] for title in ("Ward", "Bus")]

    _, data = workbooks.to_original_format("list.docx", to_file(rows, "docx"))

    assert [row.practice.title for row in plan(data).rows()] == ["Ward", "Bus"]


def test_unconfirmed_table_kind_is_flagged_as_guess(plan):
    result = plan("Name;Date of birth;Status\nAnna Berg;15.3.1980;active")

    assert "so I've assumed" in plain_text(result)
    assert "Date of birth →" not in plain_text(result)
    assert "so I've assumed" not in plain_text(plan("Task;Due\nWrite;15.3.2027"))


def test_resumed_import_counts_rows_already_saved(db, chair, plan, clock):
    result = plan("Task;Due\nWrite;15.3.2027")
    started = clock()
    apply_plan(db, clock, chair, plan=result)
    clock.advance(minutes=5)

    assert (
        apply_plan(db, clock, chair, plan=result, since=started).importable_count == 1
    )
    assert (
        apply_plan(db, clock, chair, plan=result, since=clock()).importable_count == 0
    )
    assert apply_plan(db, clock, chair, plan=result).importable_count == 0


@pytest.mark.parametrize(
    ("content", "expected"),
    [
        ("Action,Due\rWrite,2027-03-15\r", "Saved: 1 row"),
        ("Meeting,Date,Time\n", "at least one row below them"),
        (
            "Action,Due\n" + "Write,2027-03-15\n" * 150_000,
            "(2.6 MB). The limit is 2 MB",
        ),
        (
            "Action,Due\n" + "Write,2027-03-15\n" * 4_800_000,
            "(81.7 MB). The limit is 80 MB",
        ),
    ],
    ids=["carriage returns", "no rows", "large", "larger than any file"],
)
def test_cli_import(db, sqlite_url, tmp_path, content, expected):
    file = tmp_path / "actions.csv"
    file.write_bytes(content.encode())

    arguments = ["import", str(file), "--yes", "--database-url", sqlite_url]
    result = CliRunner().invoke(cli.app, arguments)

    assert expected in f"{result.output}{result.exception}"


def test_paper_containing_table_is_not_a_table():
    document = docx.Document(
        BytesIO(to_file([["Title", "Country"], ["Ward", "Malta"]], "docx"))
    )
    assert workbooks.is_table(bytes_of(document))
    for heading in ("Summary", "Recommendations"):
        document.add_heading(heading)
        document.add_paragraph("Our clusters compared how they buy digital care.")

    assert not workbooks.is_table(bytes_of(document))


def test_hidden_word_text_is_skipped_and_reported(plan):
    document = docx.Document(
        BytesIO(to_file([["Title", "Country"], ["Ward", "Malta"]], "docx"))
    )
    document.tables[0].cell(1, 0).paragraphs[0].add_run(" internal").font.hidden = True

    result = plan(bytes_of(document))

    assert [row.practice.title for row in result.rows()] == ["Ward"]
    assert result.notes == ("Hidden text was skipped.",)


def test_form_parser_bounds_empty_cells_and_lines():
    names = {"Title", "Summary"}.__contains__
    text = "Title,Summary" + "," * 8000 + "\nWard,Short" + "\n" * 8000

    assert tables.read(text, names).rows == [("Title", "Ward"), ("Summary", "Short")]
    with pytest.raises(InvalidInputError, match="8,001 rows"):
        tables.read("Title,Summary" + ",x" * 8000 + "\nx" * 8000, names)
