"""Survey messages and views."""

from dataclasses import replace
from datetime import date, timedelta

import pytest

from bot.domain.surveys import Survey, SurveyAnswer, SurveyPractice, SurveyView
from templates.surveys import files
from templates.surveys import messages as survey_messages

from support.factories import NOW

LONG = "We need somebody who knows the rules of procurement in our region, and time."


def make_view(*texts, is_open=False, named=(), choices=None, **changes):
    """Return a survey view with these answers and one silent cluster."""
    answers = tuple(
        SurveyAnswer(
            cluster=f"c{number}",
            text=text,
            said_at=NOW + timedelta(minutes=number),
            person_id=number,
            is_named=number in named,
        )
        for number, text in enumerate(texts)
    )
    return SurveyView(
        sig_id=1,
        survey=Survey(
            id=7,
            nonce="n",
            text="What next?",
            choices=choices,
            opened_at=NOW,
            closes_at=NOW,
        ),
        last_day=date(2026, 12, 4),
        is_open=is_open,
        answers=answers,
        unanswered=("silent",),
        names={f"c{number}": f"Cluster {number}" for number in range(len(texts))},
        accounts={number: f"U{number}" for number in named},
        **changes,
    )


def text_of(post):
    return "\n".join(
        block.text.text for block in post.blocks if getattr(block, "text", None)
    )


def test_free_text_is_quoted_by_cluster_and_not_charted():
    view = make_view("Money", "money.", LONG, "", named=(1,))

    text = text_of(survey_messages.result(view))

    assert "4 of 5 clusters answered." in text
    assert "*Cluster 0; Cluster 1: <@U1>*\n>Money" in text
    assert f"*Cluster 2*\n>{LONG}" in text
    assert "_Nothing this time:_ Cluster 3" in text
    assert "%" not in text
    assert "silent" not in text
    assert [file.name for file in files.files(view)] == ["answers-7.csv"]


def test_every_choice_is_counted_in_the_order_asked():
    view = make_view("No", "", "No", "Yes", choices=("Yes", "Soon", "No"))

    assert text_of(survey_messages.result(view)).endswith(
        "*Yes:* 1 cluster (25 %)\n>Cluster 3\n"
        "*Soon:* 0 clusters\n"
        "*No:* 2 clusters (50 %)\n>Cluster 0; Cluster 2\n"
        "*Nothing this time:* 1 cluster (25 %)\n>Cluster 1"
    )


def test_choices_without_answers_have_no_counts_or_files():
    view = make_view(choices=("Yes", "No"))

    assert "Yes" not in text_of(survey_messages.result(view))
    assert files.files(view) == ()


def test_alt_text_states_chart_counts():
    view = make_view("Money", "Money", "", choices=("Money", "Time"))

    text = "Money: 2; Time: 0; Nothing this time: 1."
    assert files.alt_text(view) == f"3 of 4 clusters answered. {text}"


@pytest.mark.parametrize(
    ("choices", "row"),
    [
        (None, "'=SUM(A1),1,,Cluster 0"),
        (("=SUM(A1)", "No"), "'=SUM(A1),1,100,Cluster 0"),
    ],
)
def test_table_escapes_formulas(choices, row):
    table = files.table(make_view("=SUM(A1)", choices=choices)).decode("utf-8-sig")

    assert table.splitlines()[1] == row


@pytest.mark.parametrize("has_choices", [False, True])
@pytest.mark.parametrize("hostile", ["<!channel>", "<@U9>", "*a* _b_ <https://a.org>"])
def test_answers_are_escaped(hostile, has_choices):
    view = make_view(hostile, choices=(hostile, "No") if has_choices else None)

    for render in (
        survey_messages.result,
        survey_messages.card,
        survey_messages.question,
    ):
        assert hostile not in text_of(render(view))


def test_interim_results_are_for_leaders_only():
    view = make_view("Money", is_open=True)
    leader_view = make_view("Money", is_open=True, may_lead=True)

    assert "Money" not in text_of(survey_messages.card(view))
    assert "Money" in text_of(survey_messages.card(leader_view))


def test_practices_are_listed_without_percentages():
    view = make_view("", "")
    practice = SurveyPractice(number=7, title="A <b> test", cluster="c1", shared_at=NOW)
    survey = replace(view.survey, is_for_practices=True, practices=(practice,))
    view = replace(view, survey=survey)

    text = text_of(survey_messages.result(view))

    assert "Practices about What next?" in text
    assert "• *P-7* A &lt;b&gt; test (Cluster 1)" in text
    assert "_Nothing this time:_ Cluster 0" in text
    assert "%" not in text
    assert files.files(view) == ()


def test_hundred_long_answers_fit_one_message():
    view = make_view(*(f"{number} {'&' * 990}" for number in range(100)))

    post = survey_messages.result(view)

    assert len(post.blocks) <= 50
    assert all(len(block.text.text) <= 3000 for block in post.blocks)


def test_chart_shows_the_whole_question_and_the_group_and_date():
    view = make_view("Yes", choices=("Yes", "No"))
    changes = [
        {},
        {"group_name": "Ports"},
        {"last_day": date(2027, 1, 1)},
        *({"survey": replace(view.survey, text=LONG * 3 + end)} for end in "AB"),
    ]

    assert len({files.chart(replace(view, **change)) for change in changes}) == 5
