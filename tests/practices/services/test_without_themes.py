"""Practices can be shared in a group that has no themes yet."""

import pytest

from bot.playground import validation as playground_validation
from bot.services import practices
from templates.practices import form, offline_form
from templates.practices.fields import PracticeFormContext
from templates.practices.form import PracticeModalState

from support.factories import make_content
from support.practices.review_group import DECLARED, ReviewGroup


@pytest.fixture
def group(database):
    group = ReviewGroup(database)
    with database.begin() as session:
        session.connection().exec_driver_sql("DELETE FROM theme")
    return group


def test_form_explains_missing_theme_menu(group):
    options = practices.form_options(
        group.database, group.clock, group.people["author"]
    )
    assert options.themes == ()

    view = form.step_1(
        PracticeModalState(nonce="n"), make_content(), PracticeFormContext(themes=())
    ).to_dict()

    playground_validation.check_view(view, kind="modal")
    assert "themes" not in {block.get("block_id") for block in view["blocks"]}
    assert "This group has no themes yet" in str(view["blocks"])
    assert offline_form.markdown(offline_form.questions(()), group="Group")


def test_practice_without_theme_can_be_accepted(group):
    author = group.people["author"]
    content = make_content(themes=())
    arguments = {"db": group.database, "clock": group.clock, "caller": author}
    warnings = practices.submission_warnings(
        **arguments, nonce="n", change=lambda _: content, declaration=DECLARED
    )
    assert not warnings

    practice = group.submit(themes=())
    edited = group.edit("author", practice, title="Another title")

    assert edited.practice.content.title == "Another title"
    group.run(practices.accept, "chair", practice)


def test_themes_are_optional(database):
    assert ReviewGroup(database).submit(themes=()).number == 1
