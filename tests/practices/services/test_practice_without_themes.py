"""Practices can be shared in a group that has no themes yet."""

import pytest

from bot.playground import validation as playground_validation
from bot.services import practices
from templates.practices import form, offline_form
from templates.practices.fields import PracticeFormContext
from templates.practices.form import PracticeModalState

from support.factories import a_content
from support.review_board import DECLARED, Board


@pytest.fixture
def board(database):
    board = Board(database)
    with database.begin() as session:
        session.connection().exec_driver_sql("DELETE FROM theme")
    return board


def test_the_form_opens_and_says_why_there_is_no_menu(board):
    found = practices.choices(board.database, board.clock, board.people["author"])
    assert found.themes == ()

    view = form.step_1(
        PracticeModalState(nonce="n"), a_content(), PracticeFormContext(themes=())
    ).to_dict()

    playground_validation.check_view(view, kind="modal")
    assert "themes" not in {block.get("block_id") for block in view["blocks"]}
    assert "This group has no themes yet" in str(view["blocks"])
    assert offline_form.markdown(offline_form.questions(()), group="Group")


def test_a_practice_without_a_theme_goes_all_the_way(board):
    author = board.people["author"]
    content = a_content(themes=())
    who = {"db": board.database, "clock": board.clock, "caller": author}
    asked = practices.submission_warnings(
        **who, nonce="n", change=lambda _: content, declaration=DECLARED
    )
    assert not asked

    practice = board.submit(themes=())
    edited = board.edit("author", practice, title="Another title")

    assert edited.practice.content.title == "Another title"
    board.decide(practices.accept, "chair", practice)


def test_where_there_are_themes_they_are_optional(database):
    assert Board(database).submit(themes=()).number == 1
