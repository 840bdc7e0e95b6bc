"""The editor's check, and the heuristics for short texts."""

from dataclasses import replace

import pytest

from bot.domain.whitepaper import Paper, prose
from bot.domain.whitepaper.assembly import assemble
from bot.domain.whitepaper.editors_check.checks import PaperProblem, check

from support.mail.wrapped_links import safe_link
from support.paper.factories_paper import (
    AS_OF,
    corpus_snapshot,
    make_recommendation,
    make_section,
)
from support.paper.young_group import short_practice, young_group


def problems(snapshot):
    return [finding.problem for finding in check(assemble(snapshot, as_of=AS_OF))]


def finished_snapshot(body="All is said.", **changes):
    sections = (
        make_section("executive_summary", "mixed", body=body),
        *(make_section(key, "generated") for key in ("practices", "about")),
    )
    paper = Paper(title="Our title", contact="office@example.org", sections=sections)
    group = young_group(paper=paper)
    practices = tuple(themed_practice(number) for number in range(1, 6))
    endorsed = tuple(
        replace(item, endorsed_by=("fjord",)) for item in group.recommendations
    )
    return replace(
        group, **{"practices": practices, "recommendations": endorsed} | changes
    )


def themed_practice(number, **changes):
    return short_practice(number, **{"themes": ("t1",)} | changes)


def test_first_draft_lacks_title_support_themes_and_summary():
    assert problems(young_group()) == [
        PaperProblem.DEFAULT_TITLE,
        PaperProblem.NO_SUPPORT,
        PaperProblem.NO_SUPPORT,
        PaperProblem.NO_THEME,
        PaperProblem.NO_SUMMARY,
    ]


def test_summary_is_not_called_drafted_without_any_records():
    found = problems(finished_snapshot("", practices=(), recommendations=()))

    assert PaperProblem.NO_SUMMARY not in found


def test_finished_paper_has_no_findings():
    assert problems(finished_snapshot()) == []


@pytest.mark.parametrize(
    ("changes", "problem"),
    [
        ({"title": "https://example.org/project"}, PaperProblem.TITLE_IS_LINK),
        ({"title": "Final_report_v2.docx"}, PaperProblem.TITLE_IS_LINK),
        ({"title": "We opened two wards to…"}, PaperProblem.TITLE_CUT_OFF),
        ({"title": "A test bed for the"}, PaperProblem.TITLE_CUT_OFF),
        ({"title": "Word " * 19 + "cutof"}, PaperProblem.TITLE_CUT_OFF),
        (
            {"description": "Wir testen das mit den Kliniken."},
            PaperProblem.OTHER_LANGUAGE,
        ),
        ({"evidence": "Visits fell because"}, PaperProblem.UNFINISHED),
        ({"description": "A long text. " * 500}, PaperProblem.TOO_LONG),
        ({"transfer": "Ask ann@example.org."}, PaperProblem.CONTACT_DETAILS),
        ({"resources": "Call +45 12 34 56 78."}, PaperProblem.CONTACT_DETAILS),
        ({"links": (safe_link(),)}, PaperProblem.WRAPPED_LINK),
        (
            {"transfer": "See https://protect-eu.mimecast.com/s/A."},
            PaperProblem.WRAPPED_LINK,
        ),
        ({"transfer": "It builds on P-9."}, PaperProblem.NOT_PRINTED),
        ({"themes": ()}, PaperProblem.NO_THEME),
        ({"country": None}, PaperProblem.NO_COUNTRY),
        (
            {"description": "It is for the nurses. " * 4 + "Wir testen das mit ihnen."},
            PaperProblem.FOREIGN_SENTENCE,
        ),
    ],
)
def test_practice_problems_are_found(changes, problem):
    group = finished_snapshot()
    practices = (themed_practice(1, **changes), *group.practices[1:])

    assert problems(replace(group, practices=practices)) == [problem]


@pytest.mark.parametrize(
    ("body", "problem"),
    [
        ("We met and", PaperProblem.UNFINISHED),
        (f"See [the report]({safe_link()}).", PaperProblem.WRAPPED_LINK),
        ("TODO: ask the chair.", PaperProblem.NOTE_TO_SELF),
        ("Ask […] for the timetable.", PaperProblem.DELETED_NAME),
        ("See P-1 and P-9.", PaperProblem.NOT_PRINTED),
        ("We collected seven practices.", PaperProblem.WRONG_COUNT),
        (
            "Unlike the last edition, this one has nine practices.",
            PaperProblem.WRONG_COUNT,
        ),
        ("Visits fell by 13% (P-1).", PaperProblem.WRONG_FIGURE),
        ("P-1 says “nobody has to travel”.", PaperProblem.WRONG_QUOTATION),
        ("Phone 030 1234567 for more.", PaperProblem.CONTACT_DETAILS),
        ("In 2020 the group will meet buyers.", PaperProblem.OUTDATED_PLAN),
        ("A guide will be published by June 2020.", PaperProblem.OUTDATED_PLAN),
        ("A survey is planned for the end of 2020.", PaperProblem.OUTDATED_PLAN),
        ("We plan a survey for spring 2020.", PaperProblem.OUTDATED_PLAN),
        ("Our next conference is in June 2020.", PaperProblem.OUTDATED_PLAN),
        ("See Recommendation 2.", PaperProblem.FIXED_NUMBER),
        (
            "Good.\n\nNous avons testé la solution dans les hôpitaux.",
            PaperProblem.OTHER_LANGUAGE,
        ),
    ],
)
def test_section_text_problems_are_found(body, problem):
    assert problems(finished_snapshot(body)) == [problem]


@pytest.mark.parametrize(
    "body",
    [
        "Write to office@example.org.",
        "It serves 10 000 000 people under grant 101095654.",
        "It ran in the last period (2014-2020).",
        "In 2021 the group will meet buyers.",
        "From 2020 to 2023 the group will grow.",
        "Founded in 2019, the group will grow.",
        "We will repeat the survey carried out in 2019.",
        "This edition adds three practices and four recommendations.",
        "The first edition described nine practices.",
        "The first edition of this paper had nine practices.",
        "Each gown is washed 75 times.",
        "Patients die in transit, and few die in bed.",
        "It follows Recommendation 2019/243.",
    ],
)
def test_harmless_numbers_and_the_papers_contact_pass(body):
    assert problems(finished_snapshot(body)) == []


@pytest.mark.parametrize(
    "sentence",
    [
        "Die Ergebnisse wurden in drei Kliniken bestätigt.",
        "*Diese Lösung spart Zeit und Geld.*",
        "„Krankenhäuser müssen mehr in Schulungen investieren.“",
    ],
)
def test_german_sentence_in_an_english_paragraph_is_found(sentence):
    english = "It is one of the best ways to care for the people that are over 65."
    body = f"{english} {sentence} {english}"

    assert problems(finished_snapshot(body)) == [PaperProblem.FOREIGN_SENTENCE]


def with_section(snapshot, section):
    sections = (*snapshot.paper.sections, section)
    return replace(snapshot, paper=replace(snapshot.paper, sections=sections))


def test_emptied_unplaced_text_need_not_be_written():
    section = make_section("unplaced", body="")

    assert problems(with_section(finished_snapshot(), section)) == []


@pytest.mark.parametrize(
    ("body", "details"),
    [
        ("Three practices show how.", []),
        ("Three of the five practices show how.", []),
        ("Four practices show how.", ["“Four practices”, but the theme has 3"]),
        ("This paper has three practices.", ["“three practices”, but the paper has 5"]),
    ],
)
def test_count_in_a_theme_is_compared_with_the_theme(body, details):
    practices = tuple(
        themed_practice(number, themes=(theme,))
        for number, theme in enumerate(["t1", "t1", "t1", "t2", "t2"], start=1)
    )
    section = make_section("theme-t1", body=body)
    snapshot = with_section(finished_snapshot(practices=practices), section)

    assert [item.detail for item in check(assemble(snapshot, as_of=AS_OF))] == details


def test_findings_are_sorted_by_importance():
    practices = (themed_practice(1), themed_practice(2, title="www.example.org"))
    recommendations = (
        make_recommendation(1, evidence=(1,), rationale="", endorsed_by=("fjord",)),
        make_recommendation(2, endorsed_by=("fjord",)),
    )

    assert problems(
        finished_snapshot("", practices=practices, recommendations=recommendations)
    ) == [
        *(PaperProblem.TITLE_IS_LINK, PaperProblem.NO_EVIDENCE),
        *(PaperProblem.NO_SUMMARY, PaperProblem.NO_REASON),
    ]


def test_sample_practices_raise_no_false_alarms():
    alarms = {
        PaperProblem.CONTACT_DETAILS,
        PaperProblem.WRONG_FIGURE,
        PaperProblem.WRONG_QUOTATION,
        PaperProblem.TITLE_CUT_OFF,
        PaperProblem.TITLE_IS_LINK,
        PaperProblem.UNFINISHED,
    }

    assert not {*alarms, PaperProblem.OTHER_LANGUAGE} & set(problems(corpus_snapshot()))


@pytest.mark.parametrize(
    "text",
    ["n/a", "N.A.", "No idea!", "-", "???", "I don\u2019t know yet", "tbd", "k.A."],
)
def test_non_answer_is_recognised(text):
    assert not prose.is_answer(text)


@pytest.mark.parametrize("text", ["No extra staff.", "0", "Two nurses", "None failed."])
def test_short_answer_is_accepted(text):
    assert prose.is_answer(text)


def test_sentences_do_not_end_at_abbreviations_or_decimals():
    text = "Approx. 3.5 days were saved, e.g. By Dr. Example. It rose in 2020. 4 left."

    assert prose.sentences(text) == [
        "Approx. 3.5 days were saved, e.g. By Dr. Example.",
        *("It rose in 2020.", "4 left."),
    ]


def test_place_with_an_accent_does_not_make_a_sentence_foreign():
    assert not prose.is_foreign("Kraków treats 130 tonnes per month.", "en")
