"""Sentences in forms and messages."""

import pytest

from templates.common.messages import PROBLEM, Post, with_error

from support.scenarios_buttons import bare_view


def test_a_sentence_on_top_of_a_form_takes_no_field_away():
    view = bare_view("any")
    view["blocks"][0]["block_id"] = "problem"  # what a practice is about

    told = with_error(view, "Not <now>.")

    assert [block["block_id"] for block in told["blocks"]] == [PROBLEM, "problem"]
    assert told["blocks"][0]["text"]["text"] == ":warning: Not &lt;now&gt;."


def test_a_second_sentence_takes_the_place_of_the_first():
    once = with_error(bare_view("any"), "One.")

    twice = with_error(once, "Two.")

    assert [block["block_id"] for block in twice["blocks"]] == [PROBLEM, "forged"]
    assert "Two." in twice["blocks"][0]["text"]["text"]


@pytest.mark.parametrize("word", ["Καλημέρα ", "Здравствуйте ", "🎉🇪🇺 ", "plain "])
def test_a_changed_message_says_as_much_as_slack_takes(word):
    post = Post(text=word * 800)

    changed = post.content()["text"]

    assert 3900 < len(changed.encode()) <= 4000
    assert set(changed.removesuffix("…").split()) == {word.strip()}
    assert post.arguments()["text"] == post.text
