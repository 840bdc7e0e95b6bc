"""Two invariants of spreadsheet import, checked on seeded random tables."""

# ruff: noqa: S311 - seeded on purpose

import re
from datetime import date, datetime, timedelta
from random import Random

import pytest
from openpyxl.comments import Comment
from openpyxl.styles import Font

from bot.services.imports.spreadsheets import apply_plan
from bot.uploads import spreadsheets
from templates.imports.spreadsheets import plain_text

from support.exchange.sample_tables import bytes_of, to_file, workbook
from support.meetings.meeting_group import add_meeting as plan_meeting
from who_may.checker import dump

pytestmark = pytest.mark.extended

SEEDS = range(8)
FORMATS = ["xlsx", "docx", "csv;", "csv,", "tsv utf-16", "markdown"]
MODES = {"online": "online", "in_person": "in person", "hybrid": "hybrid"}


def run_import(db, clock, chair, data, meanwhile=lambda: None):
    """Preview a file, store the plan as Slack does, save it, and return the preview."""
    plan = spreadsheets.plan(db, clock, chair, data)
    stored = spreadsheets.to_json(plan)
    meanwhile()
    result = apply_plan(db, clock, chair, plan=spreadsheets.from_json(stored))
    assert result == plan
    return plain_text(plan)


def section_lines(preview, heading):
    sections = re.findall(rf"(?m)^{heading}\n((?:  .*\n?)*)", preview)
    return [line.strip() for text in sections for line in text.splitlines()]


def random_day(random):
    day = date(2027, 2, 1) + timedelta(random.randrange(300))
    serial = str((day - date(1899, 12, 30)).days)
    formats = (f"{day}", f"{day:%d.%m.%Y}", f"{day:%-d %B %Y}", f"{day:%a %d/%m/%Y}")
    return random.choice([*formats, *formats, serial, "soon"])


def random_meeting(random, at):
    hour = random.randrange(7, 16)
    times = ["{}:00", "{}:30-17:00", "{}:00 UTC", "{}h", "{}:15 UK time", "{}:00 tbc"]
    return [
        random.choice([f"Call {at}", f"Board {at}", ""]),
        random_day(random),
        random.choice(times).format(hour),
        random.choice(["", "", "30 min", "2 h"]),
        random.choice(["", "", "Ghent", "online", "Tartu and Teams"]),
        random.choice(["", "", f"https://meet.example.org/{at}"]),
    ]


def describe(meeting):
    start = datetime.fromisoformat(meeting.starts_local)
    facts = (
        f"{meeting.title}: {start:%-d %B %Y, %H:%M} Brussels time",
        f"{meeting.duration_minutes} minutes",
        *(MODES[meeting.mode], meeting.place, meeting.join_url),
    )
    return ", ".join(filter(None, facts))


def random_action(random, at):
    return [
        f"Write report {at}",
        random.choice(["Chair", "", "Somebody else"]),
        random.choice([random_day(random), "tomorrow", "next week", ""]),
        random.choice(["", "open", "done", "waiting"]),
    ]


@pytest.mark.parametrize("seed", SEEDS)
def test_meetings_are_saved_as_previewed(db, clock, chair, seed):
    random = Random(seed)
    rows = [["Meeting", "Date", "Time", "Duration", "Place", "Link"]]
    rows += [random_meeting(random, at) for at in range(12)]

    def meanwhile():
        plan_meeting(db, chair.sig.id, title="Other", place="Elsewhere")
        clock.advance(days=1)

    preview = run_import(
        db, clock, chair, to_file(rows, random.choice(FORMATS)), meanwhile
    )

    stored = [describe(row) for row in dump(db)["meeting"] if row.title != "Other"]
    assert stored
    assert sorted(stored) == sorted(section_lines(preview, "Will be saved"))


@pytest.mark.parametrize("seed", SEEDS)
def test_actions_are_saved_as_previewed(db, clock, chair, seed):
    random = Random(seed)
    rows = [["Action", "Owner", "Due", "Status"]]
    rows += [random_action(random, at) for at in range(12)]

    data = to_file(rows, random.choice(FORMATS))
    preview = run_import(db, clock, chair, data, lambda: clock.advance(days=1))

    lines = section_lines(preview, "Will be saved")
    stored = sorted(dump(db)["action_item"], key=lambda row: row.number)
    assert stored
    for line, item in zip(lines, stored, strict=True):
        title, owner, due = re.fullmatch(r"(.*): (.*?)(?:, due (.*))?", line).groups()
        assert (title, due) == (
            item.title,
            item.due_on and f"{date.fromisoformat(item.due_on):%-d %B %Y}",
        )
        assert (owner == "no owner yet") == (item.owner_person_id is None)


TABLES = {
    "meetings": {
        "Meeting": ["Call {}"],
        "Date": ["{day}", "{day} {}", "{}"],
        "Time": ["10:00", "10:00 {}"],
        "Place": ["", "Room {}"],
        "Link": ["", "https://example.org/{}", "{}"],
    },
    "actions": {
        "Action": ["Write to {}"],
        "Owner": ["Chair", "{}", "Chair and {}"],
        "Due": ["{day}", "{day} {}", "{}"],
        "Status": ["open", "open", "{}"],
        "Notes": ["", "See {}"],
    },
    "practices": {
        "Practice": ["Ward {}"],
        "Country": ["Malta", "Malta", "{}"],
        "Start": ["2021", "15.3.2021 {}", "{}"],
        "Budget": ["9000 €", "9000 €", "{}"],
        "Description": ["It helps {}"],
    },
    "members": {
        "Cluster": ["Health {}"],
        "Country": ["Malta"],
        "City": ["", "Town {}"],
        "Website": ["example.org", "example.org", "{}"],
    },
}
WORD = re.compile(r"qz[a-p]{4}")


def random_table(random, kind, word):
    columns = [*TABLES[kind].items()]
    extra = random.choices(["Xq", "Xq", ""], k=random.randrange(3))
    columns += [(heading, ["", "Something about {}"]) for heading in extra]
    rows = [[heading for heading, _ in columns]]
    for day in range(1, 9):
        # The first rows are regular, so that the columns match their headings.
        cells = (
            variants[0] if day < 5 else random.choice(variants)
            for _, variants in columns
        )
        rows.append([cell.format(word(), day=f"{day}.3.2027") for cell in cells])
    above = [[f"List {word()}"], []] * random.randrange(2)
    below = [[], [f"Footnote {word()}"]] * random.randrange(2)
    return [*above, *rows, *below], len(above)


def with_excel_features(random, rows, head, word):
    book = workbook(rows)
    sheet = book.active
    row, other, third = random.sample(range(head + 2, head + 10), 3)
    sheet.cell(row, 1).font = Font(strike=True)
    sheet.cell(other, 1).hyperlink = f"https://example.org/{word()}"
    sheet.cell(other, 2).comment = Comment("A remark", "Anna")
    sheet.row_dimensions[third].hidden = True
    return bytes_of(book)


@pytest.mark.slow
@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("kind", TABLES)
def test_every_word_is_saved_or_reported(db, clock, chair, kind, seed):
    random = Random(f"{kind} {seed}")

    def word():
        return "qz" + "".join(random.choices("abcdefghijklmnop", k=4))

    rows, head = random_table(random, kind, word)
    fmt = random.choice(["xlsx", "xlsx", "csv;", "docx"])
    is_excel = fmt == "xlsx"
    data = (
        with_excel_features(random, rows, head, word)
        if is_excel
        else to_file(rows, fmt)
    )

    preview = run_import(db, clock, chair, data)

    stored = str(dump(db))
    reported = " ".join(
        [*section_lines(preview, "Please check"), *section_lines(preview, "Skipped")]
    )
    skipped = "\n".join(section_lines(preview, "Skipped"))
    assert len(section_lines(preview, "Will be saved")) > 1
    assert ("Cell comments were skipped" in preview) is is_excel
    for number, row in enumerate(rows, start=1):
        for at, cell in enumerate(row):
            heading = rows[head][at] or f"Column {at + 1}"
            is_reported = re.search(
                rf"(?m)^Row {number}\b|row {number} is hidden", skipped
            )
            is_reported = is_reported or f"“{heading}”" in skipped.partition("\n")[0]
            for token in WORD.findall(cell):
                assert token in stored or token in reported or is_reported, (
                    cell,
                    preview,
                )
