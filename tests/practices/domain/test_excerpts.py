"""Choosing sentences of a description, and showing each of them once."""

from dataclasses import replace

import pytest

from bot.domain.common.errors import InvalidInputError
from bot.domain.common.sentences import split
from bot.domain.practices import PracticeContent
from bot.domain.practices.excerpts import (
    sentence_choices,
    with_chosen,
    without_excerpts,
)

RESULT = "Visits fell by 38 %."
CONTENT = PracticeContent(description=f"We call patients. {RESULT} Nurses are few.")


@pytest.mark.parametrize(
    "sentences",
    [
        ["Admissions fell from 40 to 12.", "Costs rose."],
        ["It took approx. 12 weeks.", "Dr. Kask led it."],
        ["we call them.", "visits fell."],
        ["We call patients.", "visits fell."],
        ["The dept. of surgery began on 3. Oktober."],
        ["We sort waste.", "[…] paid for it."],
        ["It works.[1]", "€5 was saved."],
    ],
)
def test_sentences_end_where_a_reader_would_stop(sentences):
    assert split(" ".join(sentences)) == sentences


@pytest.mark.parametrize(
    ("description", "rest"),
    [
        ("We call. {} It ran.", "We call. It ran."),
        ("We call. {}\nIt ran.", "We call.\nIt ran."),
        ("We call.\n{}\nIt ran.", "We call.\nIt ran."),
        ("We call.\n- {}\n- It ran", "We call.\n- It ran"),
        ("We call.\n\nAdvice\n{}", "We call."),
        ("We call.\n\nResults\n{}", "We call."),
        ("We call. visits fell by 38%", "We call. visits fell by 38%"),
        ("We call.\nvisits fell by 38%", "We call."),
        ("We doubt that {}", f"We doubt that {RESULT}"),
    ],
)
def test_only_a_whole_copied_sentence_leaves_the_description(description, rest):
    content = PracticeContent(description=description.format(RESULT), evidence=RESULT)

    assert without_excerpts(content) == replace(content, description=rest)


def test_chosen_sentence_keeps_its_link_and_the_rest_its_formatting():
    text = "We **call**. Visits [fell](https://a.example/r) a lot.\n\n- at *home* too"
    content = PracticeContent(description=text, formatted=("description",))
    _, result, _ = sentence_choices(content, "evidence")

    printed = without_excerpts(
        with_chosen(content, "evidence", [result], before=content)
    )

    assert printed.evidence == "Visits fell (https://a.example/r) a lot."
    assert printed.description == "We **call**.\n\n- at *home* too"


def test_choice_keeps_typed_text_and_can_be_repeated():
    *_, last = sentence_choices(CONTENT, "difficulties")

    once = with_chosen(
        replace(CONTENT, difficulties="Money."), "difficulties", [last], before=CONTENT
    )

    assert once.difficulties == "Money.\nNurses are few."
    assert once.description == CONTENT.description
    assert with_chosen(once, "difficulties", [last], before=once) == once
    assert last not in sentence_choices(once, "transfer")


def test_sentence_that_was_edited_since_is_refused():
    with pytest.raises(InvalidInputError, match="choose it again"):
        with_chosen(CONTENT, "evidence", ["0123456789"], before=CONTENT)


def test_sentence_can_be_chosen_for_only_one_field():
    _, result, _ = sentence_choices(CONTENT, "transfer")

    with pytest.raises(InvalidInputError, match="already under “Results”"):
        with_chosen(
            replace(CONTENT, evidence=RESULT), "transfer", [result], before=CONTENT
        )


def test_difficulty_can_be_taken_from_the_challenge():
    content = PracticeContent(problem="Nurses are few.", description="We call them.")
    ids = sentence_choices(content, "difficulties")

    moved = without_excerpts(with_chosen(content, "difficulties", ids, before=content))

    assert moved == replace(content, problem="", difficulties="Nurses are few.")
