"""The annual report as text, CSV and chart."""

import csv
import io
import os
import struct
import sys
from datetime import UTC, date, datetime

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.domain.common.permissions import Role
from bot.domain.overview.reports import (
    ClusterYear,
    Figures,
    PublishedEdition,
    YearReport,
)
from bot.services.overview import reports as services
from templates.common.files import UploadOutcome
from templates.common.messages import SECTION_LIMIT
from templates.overview import report_charts
from templates.overview import reports as report_views

from support.groups import add_caller, import_sample_group
from support.paths import DATA

pytestmark = pytest.mark.extended

GOLDEN = DATA / "golden"
NOW = datetime(2021, 11, 15, 12, tzinfo=UTC)
FIGURES = Figures(attended=3, submitted=2, accepted=1, closed_late=1, recommendations=1)


def make_row(name="Cluster", **changes):
    return ClusterYear(
        **({"name": name, "country": "EE", "figures": FIGURES} | changes)
    )


def make_report(*rows, **changes):
    values = {
        "group": "Group",
        "year": 2021,
        "until": None,
        "held": 4,
        "clusters": rows or (make_row(),),
        "others": Figures(),
        "total": FIGURES,
    }
    return YearReport(**(values | changes))


@pytest.fixture
def sample(sqlite_database):
    sig = import_sample_group(sqlite_database)
    caller = add_caller(sqlite_database, sig, Role.MEMBER)
    return services.read(sqlite_database, lambda: NOW, caller=caller, year="2021")


def read_table(report):
    text = report_views.table(report).decode("utf-8-sig")
    return list(csv.reader(io.StringIO(text, newline="")))


def size_of(png):
    """Return the width and height from a PNG header."""
    assert png.startswith(b"\x89PNG\r\n\x1a\n")
    return struct.unpack(">II", png[16:24])


def test_sample_report_matches_golden_files(sample):
    forms = {
        "report.txt": report_views.summary(sample).text + "\n",
        # Line endings are tested below; git may change those of a golden file.
        "report.csv": report_views.table(sample)
        .decode("utf-8-sig")
        .replace("\r\n", "\n"),
    }
    for name, content in forms.items():
        path = GOLDEN / name
        if os.environ.get("UPDATE_GOLDEN"):
            path.write_text(content, encoding="utf-8")
        assert content == path.read_text(encoding="utf-8")


def test_plain_text_has_no_slack_markup(sample):
    plain = report_views.plain_text(sample)

    assert "*" not in plain
    assert "\n10 meetings, attended by 6.9 clusters" in plain


def test_empty_year_says_so():
    report = make_report(held=0, total=Figures())

    assert report_views.summary(report).text == (
        "No meetings, practices or action items were recorded in 2021."
    )


def test_many_clusters_fit_message_and_all_are_in_csv():
    rows = [make_row(f"{number} " + "<&*" * 300) for number in range(100)]

    post = report_views.summary(make_report(*rows, others=FIGURES, undated=2))

    assert len(post.blocks) <= 50
    for block in post.blocks:
        assert len(block.to_dict()["text"]["text"]) <= SECTION_LIMIT
    assert post.text == report_views.summary(make_report(undated=2)).text
    assert len(read_table(make_report(*rows))) == 1 + 100 + 2


def test_former_cluster_names_successor():
    merged = make_row("Old", is_former=True, now_part_of=("New",))
    closed = make_row("Closed", is_former=True)

    names = [row[1] for row in read_table(make_report(merged, closed))]

    assert names[1:3] == ["Old (now part of New)", "Closed (no longer active)"]


def test_csv_has_bom_quoting_and_crlf():
    content = report_views.table(make_report(make_row('Health, "North"')))

    assert content.startswith(b"\xef\xbb\xbfYear,")
    assert b'2021,"Health, ""North""",Estonia,3,4,2,1,0,1,1,4\r\n' in content
    assert content.count(b"\n") == content.count(b"\r\n") == 4


@pytest.mark.parametrize("sign", ["=", "+", "-", "@", "\t=", " =", "\uff1d"])
def test_csv_escapes_formulas(sign):
    cell = read_table(make_report(make_row(f"{sign}HYPERLINK()")))[1][1]

    assert cell.lstrip().startswith("'")


@given(st.lists(st.text(st.characters(exclude_categories=("Cs",))), max_size=5))
def test_csv_survives_any_name(names):
    rows = read_table(make_report(*map(make_row, names)))

    assert all(len(row) == 11 for row in rows)
    assert len(rows) == len(names or ["Cluster"]) + 3


def chart(report):
    return report_charts.by_quarter(report).content


def test_chart_is_deterministic(sample):
    assert chart(sample) == chart(sample)


@pytest.mark.parametrize(
    "names",
    [
        pytest.param(["$x$ and $\\frac{1}$", "$"], id="dollar signs"),
        pytest.param(["健康クラスター", "صحة", "👩\u200d⚕️ health"], id="scripts"),
        pytest.param(["x" * 400, "\n\n", ""], id="lengths"),
        pytest.param([f"Cluster {number}" for number in range(100)], id="many"),
    ],
)
def test_chart_renders_any_names(names):
    themes = [(name, 1) for name in names]

    width, height = size_of(report_charts.by_theme(themes, accent="").content)

    assert width == 1400
    assert 300 < height < 2**13


def test_chart_renders_all_zeros():
    row = make_row(figures=Figures())

    assert size_of(chart(make_report(row, held=0, total=Figures(submitted=1))))


def test_no_chart_without_activity():
    files = report_views.files(make_report(held=0, total=Figures(accepted=1)))

    assert [file.name for file in files.files] == ["report-2021.csv"]


def test_alt_text_describes_chart_within_limit(sample):
    text = report_charts.describe_quarters(sample)

    assert "Meetings held: 3, 3, 2, 2." in text
    assert "Actions completed: 10, 7, 2, 1." in text
    long = make_report(group="x" * 3000)
    assert len(report_charts.describe_quarters(long)) <= 1000


def test_missing_typesetter_gives_csv_and_advice(monkeypatch, sample):
    monkeypatch.setitem(sys.modules, "typst", None)

    files = report_views.files(make_report(quarters=sample.quarters))

    assert [file.name for file in files.files] == ["report-2021.csv"]
    assert "convenor doctor shows how" in files.warning
    text = (
        report_views.sending(make_report())
        .delivered(UploadOutcome.DONE, warning=files.warning)
        .text
    )
    assert "convenor doctor" in text


def test_current_year_shows_cutoff_date():
    report = make_report(until=date(2021, 11, 15))

    assert (
        "*Group in 2021*, up to 15 November 2021" in report_views.summary(report).text
    )


def test_summary_names_editions_and_unrecorded_attendance():
    edition = PublishedEdition(version="1.0", published_on=date(2021, 6, 1))

    partly = report_views.summary(make_report(unrecorded=1, editions=(edition,))).text
    never = report_views.summary(make_report(unrecorded=4)).text

    assert "White paper published: edition 1.0 on 1 June 2021." in partly
    assert "attended by 1.0 clusters on average" in partly
    assert "Attendance wasn't recorded for 1 meeting," in partly
    assert "on average" not in never
