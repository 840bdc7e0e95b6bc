"""Survey messages and views."""

from dataclasses import replace
from datetime import date, timedelta

import pytest

from bot.domain.surveys import Survey, SurveyAnswer, SurveyPractice, SurveyView
from templates.surveys import files
from templates.surveys import messages as survey_messages

from support.factories import NOW

LONG = "We need somebody who knows the rules of procurement in our region, and time."


def a_standing(*said, is_open=False, named=(), **more):
    """Return a call that so many clusters answered, and one did not."""
    answers = tuple(
        SurveyAnswer(
            cluster=f"c{number}",
            text=text,
            said_at=NOW + timedelta(minutes=number),
            person_id=number,
            is_named=number in named,
        )
        for number, text in enumerate(said)
    )
    return SurveyView(
        sig_id=1,
        call=Survey(id=7, nonce="n", text="What next?", opened_at=NOW, closes_at=NOW),
        last_day=date(2026, 12, 4),
        is_open=is_open,
        said=answers,
        silent=("silent",),
        names={f"c{number}": f"Cluster {number}" for number in range(len(said))},
        named={number: f"U{number}" for number in named},
        **more,
    )


def text_of(post):
    return "\n".join(
        block.text.text for block in post.blocks if getattr(block, "text", None)
    )


def test_the_same_words_are_counted_and_long_answers_listed():
    found = a_standing("Money", "money.", LONG, "", named=(1,))

    said = text_of(survey_messages.result(found))

    assert "4 of 5 clusters answered." in said
    assert "*50 %* Money (Cluster 0, Cluster 1: <@U1>)" in said
    assert "*25 %* _Nothing this time_ (Cluster 3)" in said
    assert f"• {LONG} (Cluster 2)" in said
    assert "silent" not in said


def test_the_picture_says_the_same_in_words():
    found = a_standing("Money", "money.", LONG, "")

    said = "50 % Money; 25 % Nothing this time; 25 % Longer answers."
    assert files.alt_text(found) == f"4 of 5 clusters answered. {said}"


def test_no_cell_of_the_table_is_a_formula():
    table = files.table(a_standing("=SUM(A1)")).decode("utf-8-sig")

    assert table.splitlines()[1] == "'=SUM(A1),1,100,Cluster 0"


@pytest.mark.parametrize("hostile", ["<!channel>", "<@U9>", "*a* _b_ <https://a.org>"])
def test_what_people_write_stays_text(hostile):
    found = a_standing(hostile)

    for view in (survey_messages.result, survey_messages.card):
        assert hostile not in text_of(view(found))


def test_what_came_in_so_far_is_for_those_who_lead():
    found = a_standing("Money", is_open=True)
    leads = a_standing("Money", is_open=True, may_lead=True)

    assert "Money" not in text_of(survey_messages.card(found))
    assert "Money" in text_of(survey_messages.card(leads))


def test_practices_are_listed_with_their_numbers_and_nothing_is_counted():
    found = a_standing("", "")
    one = SurveyPractice(number=7, title="A <b> test", cluster="c1", said_at=NOW)
    call = replace(found.call, is_for_practices=True, practices=(one,))
    found = replace(found, call=call)

    said = text_of(survey_messages.result(found))

    assert "Practices about What next?" in said
    assert "• *P-7* A &lt;b&gt; test (Cluster 1)" in said
    assert "_Nothing this time:_ Cluster 0" in said
    assert "%" not in said
    assert files.files(found) == ()


def test_a_hundred_long_answers_fit_into_one_message():
    found = a_standing(*(f"{number} {'&' * 990}" for number in range(100)))

    post = survey_messages.result(found)

    assert len(post.blocks) <= 50
    assert all(len(block.text.text) <= 3000 for block in post.blocks)
