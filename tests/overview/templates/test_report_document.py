"""The annual report as a document for the network's board."""

import re
import sys
from dataclasses import replace
from datetime import date
from io import BytesIO

import pytest
from docx import Document
from pypdf import PdfReader

from bot.domain.group.clusters import Cluster
from bot.domain.overview.reports import (
    PublishedEdition,
    ReportData,
    SharedPractice,
    build_report,
)
from bot.domain.practices import Attribution, Visibility
from bot.domain.practices.models import PracticeLabel
from bot.domain.surveys import Survey, SurveyAnswer, SurveyView
from bot.domain.whitepaper.assembly import assemble
from templates.overview import report_charts, report_document
from templates.overview import reports as report_views

from support.factories import NOW
from support.paper.factories_paper import (
    corpus_snapshot,
    make_consent,
    make_decision,
    make_meeting,
    make_practice,
    make_recommendation,
    make_snapshot,
)

pytestmark = pytest.mark.extended

TODAY = date(2022, 2, 1)
DAY = date(2021, 5, 1)
EDITION = PublishedEdition(version="1.0", published_on=DAY, title="Our paper")
RESULT = "Admissions fell by 31% in six months."


def report_of(snapshot, year=2021, surveys=()):
    meetings = [replace(m, id=index) for index, m in enumerate(snapshot.meetings)]
    records = ReportData(
        group=snapshot.group_name,
        zone="Europe/Brussels",
        meetings=meetings,
        present={},
        practices=[
            SharedPractice(practice=p, given_on=DAY) for p in snapshot.practices
        ],
        recommendations=snapshot.recommendations,
        decided_in={d.number: m.id for m in meetings for d in m.decisions},
        heirs={},
        surveys=surveys,
        editions=(EDITION,),
        paper=assemble(snapshot, as_of=TODAY),
    )
    return build_report(records, year, today=TODAY)


def text_of(year=2021, **changes):
    report = report_of(make_snapshot(**changes), year)
    return report_document.markdown(report, report.contents, ())


def test_report_names_only_the_records_of_its_year():
    records = {
        "meetings": (make_meeting(decisions=(make_decision(),)),),
        "practices": (make_practice(evidence=RESULT),),
        "recommendations": (make_recommendation(decision=1),),
    }

    text = text_of(**records)

    assert "**Our paper**, version 1.0, published on 1 May 2021" in text
    assert "**Recommendation 1.** They should." in text
    assert "| 12 January 2021 | Meeting 1 |\n" in text
    assert "| 12 January 2021 | Decision 1. |" in text
    assert RESULT in text
    assert re.findall("## (.*)", text_of(2022, **records)) == ["The year in brief"]


@pytest.mark.parametrize(
    "changes",
    [{"consent": make_consent(publish=False)}, {"visibility": Visibility.SIG_ONLY}],
)
def test_unpublishable_practice_is_only_counted(changes):
    text = text_of(
        practices=(make_practice(title="Alder", evidence=RESULT, **changes),)
    )

    assert "accepted one practice" in text
    assert not re.search("Alder|Admissions", text)


def test_clusters_appear_only_in_the_list_of_members():
    cluster = Cluster(key="a", name="Alder", country="EE")
    practice = make_practice(
        evidence=RESULT,
        cluster_key="a",
        organisation="Alder",
        attribution=Attribution.ANONYMOUS,
    )

    body, members = text_of(clusters=(cluster,), practices=(practice,)).split(
        "## Members"
    )

    assert "Alder" not in body
    assert "Alder (Estonia)." in members


def test_internal_decisions_and_numbers_are_left_out():
    decisions = (
        make_decision(1, text="Hidden, as it was replaced."),
        make_decision(2, text="Meet monthly.", supersedes=1),
        make_decision(3, text="Hidden: close A-4."),
        make_decision(4, text="Hidden: ask <@U123>."),
        make_decision(5, text="Hidden ruling.", kind="chair_ruling"),
        make_decision(6, text="The last minutes were approved."),
    )

    text = text_of(
        meetings=(make_meeting(title="Hidden: P-9", decisions=decisions),),
        practices=(make_practice(3, title="Alder"),),
        recommendations=(make_recommendation(decision=2, statement="Copy P-3."),),
    )

    assert "Meet monthly." in text
    assert "were approved" not in text
    assert "Copy “Alder”." in text
    assert "Hidden" not in text


def test_lessons_learnt_are_not_presented_as_a_success():
    failure = make_practice(evidence=RESULT, label=PracticeLabel.LESSONS_LEARNT)

    assert not re.search("Good practices|Admissions", text_of(practices=(failure,)))


def test_reservations_and_dissent_are_mentioned():
    text = text_of(
        practices=(make_practice(evidence=RESULT, label=PracticeLabel.PROMISING),),
        meetings=(make_meeting(decisions=(make_decision(1),)),),
        recommendations=(make_recommendation(decision=1, dissent="Too early."),),
    )

    assert "(Promising practice) Admissions" in text
    assert "A dissenting opinion was recorded." in text


def test_texts_are_quoted_whole_or_not_at_all():
    long = "Pay for it. " * 40 + "But only after a trial."
    texts = dict(enumerate(["Endless. " * 400, long, "Endless. " * 400], start=1))
    decisions = tuple(make_decision(n, text=text) for n, text in texts.items())

    text = text_of(
        meetings=(make_meeting(decisions=decisions),),
        recommendations=tuple(
            make_recommendation(n, statement=text, decision=1)
            for n, text in texts.items()
        ),
    )

    assert text.count(long) == 2
    assert "Endless" not in text


def test_meetings_with_one_title_have_a_row_each():
    calls = [make_meeting(month, title="Call") for month in (1, 3, 4)]

    text = text_of(meetings=(*calls, make_meeting(2)))

    assert "| 12 April 2021 | Call |\n" in text
    assert text.count("Call") == 3
    assert "| 12 February 2021 | Meeting 2 |" in text


def test_chart_starts_with_the_first_active_quarter():
    meetings = (make_meeting(4), make_meeting(10))
    report = report_of(make_snapshot(meetings=meetings, practices=(make_practice(),)))

    assert report_charts.describe_quarters(report).endswith(
        "starting with April to June. Meetings held: 1, 0, 1."
    )


def test_one_bar_makes_no_chart():
    report = report_of(make_snapshot(meetings=(make_meeting(),)))

    batch = report_views.files(replace(report, contents=None))

    assert [file.name for file in batch.files] == ["report-2021.csv"]


def test_word_file_needs_no_typesetter(monkeypatch):
    monkeypatch.setitem(sys.modules, "typst", None)

    batch = report_views.files(report_of(make_snapshot(meetings=(make_meeting(),))))

    assert [file.name for file in batch.files] == [
        "report-2021.docx",
        "report-2021.csv",
    ]
    assert "PDF" in batch.warning


def busy_year():
    long = "<b>Home</b> | monitoring #x *for* all the regions " * 40
    decisions = tuple(make_decision(number, text=long) for number in range(1, 60))
    meetings = [make_meeting(month, title=long[:150]) for month in range(1, 13)] * 3
    return replace(
        corpus_snapshot(),
        objectives=long,
        meetings=(make_meeting(decisions=decisions), *meetings),
        recommendations=tuple(
            make_recommendation(number, statement=long, decision=1)
            for number in range(1, 40)
        ),
    )


@pytest.mark.slow
@pytest.mark.parametrize("snapshot", [corpus_snapshot, busy_year])
def test_report_has_two_to_four_pages_and_two_charts(snapshot):
    pdf, word, *_ = report_views.files(report_of(snapshot())).files

    pages = PdfReader(BytesIO(pdf.content)).pages
    assert 2 <= len(pages) <= 4
    assert not re.search(r"\b[PRMAD]-\d", "".join(p.extract_text() for p in pages))
    assert len(Document(BytesIO(word.content)).inline_shapes) == 2


def test_practices_are_named_if_no_result_can_be_quoted():
    assert "- Alder" in text_of(
        practices=(make_practice(title="Alder", evidence="OK"),)
    )


def test_mean_attendance_is_not_rounded_up():
    report = report_of(make_snapshot(meetings=(make_meeting(1), make_meeting(2))))
    report = replace(report, unrecorded=0, total=replace(report.total, attended=7))

    text = report_document.markdown(report, report.contents, ())

    assert "On average, 3.5 clusters took part" in text


def test_decision_on_a_printed_record_names_it_by_title():
    decisions = (
        make_decision(1, text="We will film P-3."),
        make_decision(2, text="Hidden: adopt R-1."),
        make_decision(3, text="Hidden: film P-3 and P-9."),
        make_decision(4, text="R-1 is reopened: Hidden"),
    )

    text = text_of(
        meetings=(make_meeting(decisions=decisions),),
        practices=(make_practice(3, title="Alder"),),
        recommendations=(make_recommendation(decision=2),),
    )

    assert "We will film “Alder”." in text
    assert "Hidden" not in text


def survey_of(text, *answers, **fields):
    return SurveyView(
        sig_id=1,
        survey=Survey(nonce="n", text=text, opened_at=NOW, closes_at=NOW, **fields),
        last_day=DAY,
        is_open=False,
        answers=tuple(
            SurveyAnswer(cluster="Hidden", text=answer, said_at=NOW)
            for answer in answers
        ),
    )


@pytest.mark.essential
def test_closed_surveys_are_reported_without_names_or_free_text():
    surveys = (
        survey_of("Allowed?", "Yes", "Yes", choices=("Yes", "No")),
        survey_of("How many?", "Hidden"),
        survey_of("Hidden, as nobody answered"),
        survey_of("Hidden", "Yes", is_withdrawn=True),
        survey_of("Hidden", "", is_for_practices=True),
        survey_of("Hidden", "P-9", choices=("P-9", "None")),
        replace(survey_of("Hidden", "Yes"), is_open=True),
        replace(survey_of("Hidden", "Yes"), last_day=TODAY),
    )
    report = report_of(make_snapshot(), surveys=surveys)

    text = report_document.markdown(report, report.contents, ())

    assert "**Allowed?** Two clusters replied: Yes (2); No (0)." in text
    assert "**How many?** One cluster replied." in text
    assert "Hidden" not in text
    assert [chart.name for chart in report_charts.select(report)] == ["survey.png"]


def test_attendance_is_charted_if_nothing_else_is():
    report = report_of(make_snapshot(meetings=(make_meeting(1), make_meeting(2))))
    meetings = [replace(meeting, clusters=3) for meeting in report.contents.meetings]
    report = replace(report, contents=replace(report.contents, meetings=meetings))

    (chart,) = report_charts.select(report)

    assert chart.alt.endswith("12 January 2021: 3; 12 February 2021: 3.")
