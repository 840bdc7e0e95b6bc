"""The check finds prose that rests on a record that was dropped or has changed."""

from dataclasses import replace
from datetime import UTC, datetime
from functools import cache

import pytest

from bot.domain.practices import PracticeStatus
from bot.domain.recommendations import RecommendationStatus
from bot.domain.whitepaper import Paper
from bot.domain.whitepaper.assembly import assemble
from bot.domain.whitepaper.editors_check.checks import PaperProblem, check
from bot.domain.whitepaper.models import EditionState
from templates.whitepaper.documents import drafts

from support.paper.factories_paper import AS_OF, make_recommendation, make_section
from support.paper.young_group import short_practice, young_group

ACCEPTED = datetime(2021, 1, 4, tzinfo=UTC)
SENSORS = {
    "title": "DripStop: leak sensors on loan",
    "country": "DK",
    "nuts_name": "Aarhus",
    "organisation": "Jutland Food Hub",
    "description": "The cluster lends acoustic sensors to small factories.",
    "evidence": "The sensors found 213 leaks in 37 factories.",
}
BRINE = {
    "title": "Shared brine plant",
    "country": "ES",
    "nuts_name": "Seville",
    "organisation": "Aceituna Sur",
    "description": "Twelve olive packers built one plant that regenerates brine.",
    "evidence": "Salt discharge fell by 62%.",
}
DEMANDS = {
    "Pay for audits": "Regions should pay for audits in factories with <50 employees.",
    "Permits within 90 days": "Regions should decide on reuse permits within 90 days.",
    "Tax groundwater": "Regions should tax groundwater.",
}
SECTIONS = [make_section(key, "generated") for key in ("recommendations", "practices")]


@cache
def published(brine_title=BRINE["title"]):
    snapshot = replace(
        young_group(paper=Paper(title="Less water", sections=tuple(SECTIONS))),
        practices=(
            replace(short_practice(1, **SENSORS), accepted_at=ACCEPTED),
            short_practice(2, **BRINE | {"title": brine_title}),
        ),
        recommendations=tuple(
            make_recommendation(number, title=title, statement=statement)
            for number, (title, statement) in enumerate(DEMANDS.items(), start=1)
        ),
    )
    edition = drafts.build_draft(snapshot, as_of=AS_OF).edition
    return replace(snapshot, editions=(replace(edition, state=EditionState.PUBLISHED),))


def changed(snapshot, ref, **changes):
    name = "practices" if ref.startswith("P") else "recommendations"
    records = tuple(
        replace(record, **changes) if record.ref == ref else record
        for record in getattr(snapshot, name)
    )
    return replace(snapshot, **{name: records})


def after_drops():
    snapshot = changed(published(), "P-1", status=PracticeStatus.WITHDRAWN)
    return changed(snapshot, "R-3", status=RecommendationStatus.PROPOSED)


def reworded(old, new):
    (item,) = [item for item in published().recommendations if old in item.statement]
    return changed(published(), item.ref, statement=item.statement.replace(old, new))


def with_result(snapshot, evidence):
    content = replace(snapshot.practices[1].content, evidence=evidence)
    return changed(snapshot, "P-2", content=content)


def untrue(snapshot, text=""):
    """Return the findings on untrue text: those of the introduction, if it has any."""
    section = make_section("introduction", "handwritten", body=text)
    paper = replace(snapshot.paper, sections=(section, *SECTIONS))
    snapshot = replace(snapshot, paper=paper)
    return [
        (finding.problem.name, *finding.refs)
        for finding in check(assemble(snapshot, as_of=AS_OF), snapshot)
        if finding.problem.value < PaperProblem.DEFAULT_TITLE.value
        and (not text or isinstance(finding.subject, type(section)))
    ]


@pytest.mark.parametrize(
    ("sentence", "ref"),
    [
        ("Danish sensors found 213 leaks.", "P-1"),
        ("Sensors found over 200 leaks.", "P-1"),
        ("One cluster lends acoustic sensors to factories.", "P-1"),
        ("The Danish example shows that it pays.", "P-1"),
        ("Aarhus lends sensors.", "P-1"),
        ("**DripStop** shows the way.", "P-1"),
        ("We also call for a tax on groundwater.", "R-3"),
        ("Groundwater must be taxed.", "R-3"),
        ("- Tax groundwater", "R-3"),
    ],
)
def test_prose_on_a_dropped_record_is_flagged(sentence, ref):
    assert untrue(published(), sentence) == []
    assert untrue(after_drops(), sentence) == [("DROPPED_RECORD", ref)]


@pytest.mark.parametrize(
    "sentence",
    [
        "Denmark has many small factories.",
        "The group met in Aarhus.",
        "Leaks are common in small factories.",
        "Olive packers in Spain cut salt discharge by 62%.",
        "Regions should protect groundwater.",
        "Some countries tax groundwater.",
        "We no longer call for a tax on groundwater.",
        "The first edition described DripStop.",
        "This edition drops the recommendation “Tax groundwater”.",
    ],
)
def test_other_prose_passes(sentence):
    assert untrue(after_drops(), sentence) == []


def test_rationale_on_a_dropped_practice_is_flagged():
    snapshot = changed(after_drops(), "R-1", rationale="Sensors found 213 leaks.")

    assert untrue(snapshot) == [("DROPPED_RECORD", "P-1")]


def test_call_that_a_printed_recommendation_makes_too_passes():
    snapshot = changed(after_drops(), "R-1", statement="States should tax groundwater.")

    assert untrue(snapshot, "We call for a tax on groundwater.") == []


def test_proposal_that_was_never_printed_is_not_dropped():
    assert untrue(replace(after_drops(), editions=()), "Tax groundwater.") == []


@pytest.mark.parametrize(
    ("old", "new", "sentence", "ref"),
    [
        ("90", "30", "We call for reuse permits within three months.", "R-2"),
        ("90", "30", "We ask busy officials to issue permits in 90 days.", "R-2"),
        ("90", "30", "Factories deserve reuse permits in 90 days.", "R-2"),
        ("90", "30", "The limit is 90 days (R-2).", "R-2"),
        ("<", ">", "Regions must pay for audits below 50 employees.", "R-1"),
        ("should tax", "should not tax", "We urge a groundwater tax.", "R-3"),
        ("tax", "meter", "We urge a groundwater tax.", "R-3"),
    ],
)
def test_call_for_a_former_wording_is_flagged(old, new, sentence, ref):
    assert untrue(published(), sentence) == []
    assert untrue(reworded(old, new), sentence) == [("OUTDATED_LINE", ref)]


@pytest.mark.parametrize(
    "sentence",
    [
        "We call for reuse permits within 30 days.",
        "Regions should decide on reuse permits quickly.",
        "Reuse permits take 90 days today.",
        "Regions should decide on reuse permits in 30 days instead of 90 days.",
    ],
)
def test_prose_that_fits_the_new_wording_passes(sentence):
    assert untrue(reworded("90", "30"), sentence) == []


@pytest.mark.parametrize(
    ("result", "problem"),
    [("It is too early.", "OUTDATED_LINE"), ("Discharge fell by 48%.", "WRONG_FIGURE")],
)
def test_former_result_is_flagged_once(result, problem):
    snapshot = with_result(published(), result)

    assert untrue(snapshot, "Seville cut salt discharge by 62%.") == [(problem, "P-2")]


def test_title_that_kept_a_former_wording_is_flagged():
    unpublished = replace(reworded("90", "30"), editions=())
    practice = with_result(published("62% less salt"), "Salt fell by 48%.")

    for snapshot in (unpublished, reworded("tax", "meter"), practice):
        assert untrue(snapshot) == [("OUTDATED_TITLE",)]
    assert untrue(reworded("90 days", "three months")) == []
    assert untrue(reworded("groundwater", "groundwater, but not rain")) == []
    assert untrue(reworded("decide", "rule")) == []


def test_every_sentence_on_a_dropped_record_is_flagged():
    text = "Danish sensors found 213 leaks. DripStop shows the way."

    assert untrue(after_drops(), text) == [("DROPPED_RECORD", "P-1")] * 2
