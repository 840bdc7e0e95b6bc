"""The editor's check, and how short texts are judged."""

from dataclasses import replace

import pytest

from bot.domain.whitepaper import Paper, assemble, prose
from bot.domain.whitepaper.checks import PaperProblem, check

from support.factories_paper import AS_OF, a_recommendation, a_section, corpus_snapshot
from support.young_group import short_practice, young_group


def problems(snapshot):
    return [each.problem for each in check(assemble(snapshot, as_of=AS_OF))]


def finished(body="All is said.", **changes):
    sections = (
        a_section("executive_summary", "mixed", body=body),
        *(a_section(key, "generated") for key in ("practices", "about")),
    )
    paper = Paper(title="Our title", contact="office@example.org", sections=sections)
    return replace(young_group(paper=paper), **changes)


def test_a_first_draft_asks_for_its_title_and_its_summary():
    assert problems(young_group()) == [
        PaperProblem.DEFAULT_TITLE,
        PaperProblem.NO_SUMMARY,
    ]


def test_a_finished_paper_has_no_finding():
    assert problems(finished()) == []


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
    ],
)
def test_what_is_wrong_with_a_practice_is_found(changes, problem):
    group = finished()
    practices = (short_practice(1, **changes), *group.practices[1:])

    assert problems(replace(group, practices=practices)) == [problem]


@pytest.mark.parametrize(
    ("body", "problem"),
    [
        ("We met and", PaperProblem.UNFINISHED),
        ("TODO: ask the chair.", PaperProblem.NOTE_TO_SELF),
        ("See P-1 and P-9.", PaperProblem.NOT_PRINTED),
        ("We collected seven practices.", PaperProblem.WRONG_COUNT),
        (
            "Good.\n\nNous avons testé la solution dans les hôpitaux.",
            PaperProblem.OTHER_LANGUAGE,
        ),
    ],
)
def test_what_is_wrong_with_a_hand_written_text_is_found(body, problem):
    assert problems(finished(body)) == [problem]


def test_the_most_important_comes_first():
    practices = (short_practice(1), short_practice(2, title="www.example.org"))
    advice = (a_recommendation(1, evidence=(1,), rationale=""), a_recommendation(2))

    assert problems(finished("", practices=practices, recommendations=advice)) == [
        *(PaperProblem.TITLE_IS_LINK, PaperProblem.NO_EVIDENCE),
        *(PaperProblem.NO_SUMMARY, PaperProblem.NO_REASON),
    ]


def test_the_practices_of_the_sample_raise_no_false_alarm():
    alarms = {
        PaperProblem.TITLE_CUT_OFF,
        PaperProblem.TITLE_IS_LINK,
        PaperProblem.UNFINISHED,
    }

    assert not {*alarms, PaperProblem.OTHER_LANGUAGE} & set(problems(corpus_snapshot()))


@pytest.mark.parametrize(
    "text",
    ["n/a", "N.A.", "No idea!", "-", "???", "I don\u2019t know yet", "tbd", "k.A."],
)
def test_a_non_answer_is_recognised(text):
    assert not prose.is_answer(text)


@pytest.mark.parametrize("text", ["No extra staff.", "0", "Two nurses", "None failed."])
def test_a_short_answer_is_an_answer(text):
    assert prose.is_answer(text)


def test_sentences_do_not_end_at_abbreviations_or_decimals():
    text = "Approx. 3.5 days were saved, e.g. By Dr. Example. It rose in 2020. 4 left."

    assert prose.sentences(text) == [
        "Approx. 3.5 days were saved, e.g. By Dr. Example.",
        *("It rose in 2020.", "4 left."),
    ]
