"""The editor's check, and how short texts are judged."""

from dataclasses import replace

import pytest
from factories_paper import AS_OF, a_recommendation, a_section, corpus_snapshot
from young_group import short_practice, young_group

from bot.domain.whitepaper import Paper, assemble, prose
from bot.domain.whitepaper.checks import Problem, check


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
    assert problems(young_group()) == [Problem.DEFAULT_TITLE, Problem.NO_SUMMARY]


def test_a_finished_paper_has_no_finding():
    assert problems(finished()) == []


@pytest.mark.parametrize(
    ("changes", "problem"),
    [
        ({"title": "https://example.org/project"}, Problem.TITLE_IS_LINK),
        ({"title": "Final_report_v2.docx"}, Problem.TITLE_IS_LINK),
        ({"title": "We opened two wards to…"}, Problem.TITLE_CUT_OFF),
        ({"title": "A test bed for the"}, Problem.TITLE_CUT_OFF),
        ({"title": "Word " * 19 + "cutof"}, Problem.TITLE_CUT_OFF),
        ({"description": "Wir testen das mit den Kliniken."}, Problem.OTHER_LANGUAGE),
        ({"evidence": "Visits fell because"}, Problem.UNFINISHED),
        ({"description": "A long text. " * 500}, Problem.TOO_LONG),
    ],
)
def test_what_is_wrong_with_a_practice_is_found(changes, problem):
    group = finished()
    practices = (short_practice(1, **changes), *group.practices[1:])

    assert problems(replace(group, practices=practices)) == [problem]


@pytest.mark.parametrize(
    ("body", "problem"),
    [
        ("We met and", Problem.UNFINISHED),
        ("TODO: ask the chair.", Problem.NOTE_TO_SELF),
        ("See P-1 and P-9.", Problem.NOT_PRINTED),
        ("We collected seven practices.", Problem.WRONG_COUNT),
        (
            "Good.\n\nNous avons testé la solution dans les hôpitaux.",
            Problem.OTHER_LANGUAGE,
        ),
    ],
)
def test_what_is_wrong_with_a_hand_written_text_is_found(body, problem):
    assert problems(finished(body)) == [problem]


def test_the_most_important_comes_first():
    practices = (short_practice(1), short_practice(2, title="www.example.org"))
    advice = (a_recommendation(1, evidence=(1,), rationale=""), a_recommendation(2))

    assert problems(finished("", practices=practices, recommendations=advice)) == [
        *(Problem.TITLE_IS_LINK, Problem.NO_EVIDENCE),
        *(Problem.NO_SUMMARY, Problem.NO_REASON),
    ]


def test_the_practices_of_the_sample_raise_no_false_alarm():
    alarms = {Problem.TITLE_CUT_OFF, Problem.TITLE_IS_LINK, Problem.UNFINISHED}

    assert not {*alarms, Problem.OTHER_LANGUAGE} & set(problems(corpus_snapshot()))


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
