"""Error notices in modals, and the text limit of updated messages."""

import pytest

from templates.common.messages import PROBLEM, Post, with_error

from support.slack.interactions import bare_view


def test_error_notice_keeps_field_named_problem():
    view = bare_view("any")
    view["blocks"][0]["block_id"] = "problem"  # a field of the practice form

    updated = with_error(view, "Not <now>.")

    assert [block["block_id"] for block in updated["blocks"]] == [PROBLEM, "problem"]
    assert updated["blocks"][0]["text"]["text"] == ":warning: Not &lt;now&gt;."


def test_second_error_replaces_first():
    once = with_error(bare_view("any"), "One.")

    twice = with_error(once, "Two.")

    assert [block["block_id"] for block in twice["blocks"]] == [PROBLEM, "forged"]
    assert "Two." in twice["blocks"][0]["text"]["text"]


@pytest.mark.parametrize("word", ["Καλημέρα ", "Здравствуйте ", "🎉🇪🇺 ", "plain "])
def test_update_text_is_truncated_to_byte_limit(word):
    post = Post(text=word * 800)

    text = post.content()["text"]

    assert 3900 < len(text.encode()) <= 4000
    assert set(text.removesuffix("…").split()) == {word.strip()}
    assert post.arguments()["text"] == post.text
